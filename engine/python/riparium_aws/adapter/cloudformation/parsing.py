"""The steps of reading a template that stacks/isolation.py runs in its process, where the engine has no
hooks."""

import functools
from collections.abc import Callable

import yaml

from riparium_aws.json_types import Json, JsonObject
from riparium_aws.stacks import sizes

from .engine import SAM_TRANSFORM, language


def construct_number(loader: yaml.SafeLoader, node: yaml.Node) -> float | str:
    """Keeps the spelling of the account 000000000000 and the version 3.10."""
    number = (
        loader.construct_yaml_int(node) if node.tag.endswith('int') else loader.construct_yaml_float(node)
    )
    return number if str(number) == node.value else node.value


def construct_document(loader: yaml.SafeLoader, root: yaml.Node) -> Json:
    """Measures a template or an included file first, because PyYAML expands merge keys while it constructs
    one."""
    size, pending = 0, [root]
    while pending:
        node = pending.pop()
        if isinstance(node, yaml.ScalarNode):
            size += len(node.value)
        else:
            children = (
                node.value
                if isinstance(node, yaml.SequenceNode)
                else [child for pair in node.value for child in pair]
            )
            size += sizes.NODE_BYTES * len(children)
            pending += children
        if size > sizes.MAX_TEMPLATE_BYTES:
            raise ValueError(sizes.TOO_LARGE)

    return yaml.constructor.BaseConstructor.construct_document(loader, root)


@functools.cache
def configure_yaml() -> None:
    yaml.SafeLoader.construct_document = construct_document
    for kind in ('int', 'float'):
        language.CfnLoader.add_constructor(f'tag:yaml.org,2002:{kind}', construct_number)
    language.CfnLoader.add_multi_constructor(
        '!', lambda loader, name, node: language._construct_cfn_tag(f'Fn::{name}')(loader, node)
    )


def measured(step: Callable[..., Json], *arguments: Json) -> Json:
    configure_yaml()
    result = step(*arguments)
    sizes.measure(result)
    return result


def parse_template(body: str) -> JsonObject:
    return language._parse_template(body)


def parse_snippet(text: str) -> Json:
    return language._parse_snippet(text)


def extend_language(template: JsonObject, parameters: dict[str, str]) -> JsonObject:
    return language.language_extensions.apply(template, parameters)


def check_constraints(name: str, definition: JsonObject, kind: str, value: str) -> None:
    language._check_parameter_constraints(name, definition, kind, value)


def translate_sam(template: JsonObject, parameters: dict[str, str], region: str) -> JsonObject:
    import boto3
    from samtranslator.model.exceptions import InvalidDocumentException
    from samtranslator.parser.parser import Parser
    from samtranslator.translator.translator import Translator

    translator = Translator(None, Parser(), boto_session=boto3.Session(region_name=region))
    try:
        return translator.translate(template, parameters, passthrough_metadata=True)
    except InvalidDocumentException as error:
        causes = ' '.join(cause.message for cause in error.causes)
        raise ValueError(f'Transform {SAM_TRANSFORM} failed with: {error.message} {causes}') from None
