"""Corrects the cases in which the engine would silently read a template differently from AWS. Errors are ValueError."""

import yaml

from . import limits, lookups, operation, provisioning, shapes, store
from .resources import placeholder
from .template_engine import language, overrides

SECTIONS = ('Parameters', 'Mappings', 'Conditions', 'Rules', 'Resources', 'Outputs')
PSEUDO_PARAMETERS = {
    f'AWS::{name}'
    for name in 'AccountId NotificationARNs NoValue Partition Region StackId StackName URLSuffix'.split()
}
FUNCTIONS = {
    f'Fn::{name}'
    for name in 'And Base64 Cidr Equals FindInMap GetAtt GetAZs GetStackOutput If ImportValue Join Not Or Select Split Sub ToJsonString'.split()
}
RESOURCE_KEYS = set(
    'Type Properties Condition DependsOn Metadata CreationPolicy DeletionPolicy UpdatePolicy UpdateReplacePolicy Version Description'.split()
)
POLICIES = ('Delete', 'Snapshot', *provisioning.RETAINING_POLICIES)


def nodes(value):
    pending = [value]
    while pending:
        node = pending.pop()
        yield node
        if isinstance(node, (dict, list)):
            pending.extend(node.values() if isinstance(node, dict) else node)


def rewrite(value, change):
    """A copy with text keys, in which change() has been applied to each node after its children."""
    if isinstance(value, dict):
        value = {shapes.text(key): rewrite(item, change) for key, item in value.items()}
    elif isinstance(value, list):
        value = [rewrite(item, change) for item in value]
    return change(value)


def spell_boolean(value):
    """The engine would compare and print Python's "True"."""
    return shapes.text(value) if isinstance(value, bool) else value


def construct_number(loader, node):
    """Keeps the spelling of the account 000000000000 and the version 3.10."""
    number = (
        loader.construct_yaml_int(node) if node.tag.endswith('int') else loader.construct_yaml_float(node)
    )
    return number if str(number) == node.value else node.value


def construct_document(loader, root):
    """Measures a template or an included file first, because PyYAML expands merge keys while it constructs one."""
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
            size += limits.NODE_BYTES * len(children)
            pending += children
        if size > limits.MAX_TEMPLATE_BYTES:
            raise ValueError(limits.TOO_LARGE)

    return yaml.constructor.BaseConstructor.construct_document(loader, root)


def parse(original, body):
    template = {name: section for name, section in original(body).items() if section is not None}
    for name in template.keys() & SECTIONS:
        if not isinstance(template[name], dict):
            raise ValueError(f'{name} must be an object.')
        template[name] = rewrite(
            template[name], (lambda value: value) if name == 'Resources' else spell_boolean
        )
    return template


def transform(original, template, provided=None, previous=None):
    """The engine gives SAM no parameter values, and hides its errors."""
    if language._SAM_TRANSFORM not in language.declared_transforms(template):
        return original(template, provided, previous)

    template = original(language._without_transform(template, language._SAM_TRANSFORM), provided, previous)
    if isinstance(template, language._TransformFailed) or template.get('Transform'):
        return template
    return translate_sam(template, language._transform_parameters(template, provided, previous))


def translate_sam(template, parameters):
    import boto3
    from samtranslator.parser.parser import Parser
    from samtranslator.translator.translator import Translator

    for name, resource in template.get('Resources', {}).items():
        if resource.get('Type') == 'AWS::Serverless::Application' and 'ApplicationId' in str(
            resource.get('Properties', {}).get('Location')
        ):
            raise ValueError(
                f'{name} is from the Serverless Application Repository, which Riparium lacks. Set Location to a copy of its template.'
            )

    translator = Translator(None, Parser(), boto_session=boto3.Session(region_name=language.get_region()))
    return limits.expand(run_translator, translator, template, parameters)


def run_translator(translator, template, parameters):
    from samtranslator.model.exceptions import InvalidDocumentException

    try:
        return translator.translate(template, parameters, passthrough_metadata=True)
    except InvalidDocumentException as error:
        causes = ' '.join(cause.message for cause in error.causes)
        raise ValueError(
            f'Transform {language._SAM_TRANSFORM} failed with: {error.message} {causes}'
        ) from None


def check_parameter(name, definition, resolved):
    """Constraints apply to the name of an SSM parameter, and to each item of a list. The engine tests the whole resolved value."""
    kind, value = resolved['Type'], resolved.get('SsmName', resolved['Value'])
    items = (
        [item.strip() for item in value.split(',')]
        if kind.startswith(('CommaDelimitedList', 'List<'))
        else [value]
    )

    allowed = list(map(shapes.text, definition.get('AllowedValues') or ()))
    if allowed and not set(items) <= set(allowed):
        raise ValueError(f"Parameter '{name}' must be one of AllowedValues: {', '.join(allowed)}")
    language._check_parameter_constraints(name, definition, kind, value)


def resolve_parameters(original, template, provided, previous=None):
    definitions = template.get('Parameters', {})
    if unknown := sorted({parameter['Key'] for parameter in provided} - definitions.keys()):
        raise ValueError(f'Parameters: [{", ".join(unknown)}] do not exist in the template')

    unconstrained = {
        name: {key: definition[key] for key in definition.keys() & {'Type', 'Default', 'NoEcho'}}
        for name, definition in definitions.items()
    }
    resolved = original({**template, 'Parameters': unconstrained}, provided, previous)
    for name, definition in definitions.items():
        check_parameter(name, definition, resolved[name])
    return resolved


def evaluate_conditions(original, template, parameters):
    """The engine resolves neither pseudo parameters nor most functions in the operands of Fn::Equals."""
    stack_name = operation.current.get().stack_name

    def resolve_operands(node):
        if not isinstance(node, dict) or 'Fn::Equals' not in node:
            return {'true': True, 'false': False}.get(node, node) if isinstance(node, str) else node
        operands = [
            language._resolve_refs(operand, {}, parameters, {}, template.get('Mappings', {}), stack_name, '')
            for operand in rewrite(node['Fn::Equals'], spell_boolean)
        ]
        return {
            'Fn::Equals': [
                '' if operand is language._NO_VALUE else shapes.text(operand) for operand in operands
            ]
        }

    try:
        with limits.evaluation(limits.BUDGET_BYTES):  # A failed operation evaluates them again.
            return original(
                {'Conditions': rewrite(template.get('Conditions', {}), resolve_operands)}, parameters
            )
    except (KeyError, RecursionError) as error:
        raise ValueError(
            f'Template format error: Unresolved or circular condition dependency: {error}'
        ) from None


def resolve(original, value, resources, *scope):
    function = next(iter(value)) if isinstance(value, dict) and len(value) == 1 else None
    if function == 'Fn::GetStackOutput':
        return lookups.read_stack_output(original(value[function], resources, *scope))

    if function in ('Fn::Join', 'Fn::Sub'):
        value = rewrite(value, spell_boolean)
    if function in ('Fn::GetAtt', 'Fn::Sub'):
        for name, attribute in language._intrinsic_references(value):
            attributes = resources.get(name, {}).get('Attributes', {})
            if (
                attribute
                and attribute not in attributes
                and (invented := placeholder.attribute(attributes, attribute)) is not None
            ):
                attributes[attribute] = invented

    return original(value, resources, *scope)


def active(section, conditions):
    """The resources or outputs whose conditions hold, without the branches of Fn::If that do not apply."""

    def holds(name):
        if not isinstance(name, str) or name not in conditions:
            raise ValueError(f'Template format error: Unresolved condition dependency {name}')
        return conditions[name]

    def choose_branch(node):
        if not isinstance(node, dict) or 'Fn::If' not in node:
            return node
        name, if_true, if_false = node['Fn::If']
        return if_true if holds(name) else if_false

    return {
        name: rewrite(item, choose_branch)
        for name, item in section.items()
        if 'Condition' not in item or holds(item['Condition'])
    }


def check_resource(name, resource):
    if not isinstance(resource, dict) or not isinstance(resource.get('Type'), str):
        raise ValueError(
            f'Template format error: [/Resources/{name}] Every Resources object must contain a Type member.'
        )
    if not name.isalnum():
        raise ValueError(f'Template format error: Resource name {name} is non alphanumeric.')
    if unknown := sorted(resource.keys() - RESOURCE_KEYS):
        raise ValueError(f"Invalid template resource property '{unknown[0]}' in {name}.")

    for key in ('DeletionPolicy', 'UpdateReplacePolicy'):
        if isinstance(resource.get(key), str) and resource[key] not in POLICIES:
            raise ValueError(
                f'Template format error: Unrecognized {key} {resource[key]} for resource {name}.'
            )


def check_references(template, resources, outputs):
    """The engine would take an unknown name as text, and pass on an unknown function as a value."""
    values = [outputs, *(resource.get('Properties') for resource in resources.values())]
    functions = {
        key for node in nodes(values) if isinstance(node, dict) for key in node if str(key).startswith('Fn::')
    }
    if unknown := sorted(functions - FUNCTIONS):
        raise ValueError(f'Template error: Encountered unsupported function: {", ".join(unknown)}')

    unresolved = {name for name, _ in language._intrinsic_references(values)} - {
        *resources,
        *template.get('Parameters', ()),
        *PSEUDO_PARAMETERS,
    }
    for resource in resources.values():
        unresolved |= {name for name in nodes(resource.get('DependsOn')) if isinstance(name, str)} - template[
            'Resources'
        ].keys()
    if unresolved:
        raise ValueError(
            f'Template format error: Unresolved resource dependencies [{", ".join(sorted(unresolved))}] in the template'
        )


def validate(original, template, conditions, params=None):
    """`params` is None for ValidateTemplate, which neither transforms the template nor knows its conditions."""
    if isinstance(template, language._TransformFailed):
        raise ValueError(template.error)
    if not template.get('Resources'):
        raise ValueError('Template format error: At least one Resources member must be defined.')

    original(
        {**template, 'Transform': True}, conditions, params
    )  # With a transform, the engine leaves the types to us.
    macros = language.declared_transforms(template)
    if params is None and (macros or any(map(language._is_include, nodes(template)))):
        return
    if macros:
        raise ValueError(
            f'Riparium cannot run the transform {", ".join(macros)}. It has SAM, AWS::LanguageExtensions and Fn::Transform with AWS::Include.'
        )

    for name, resource in template['Resources'].items():
        check_resource(name, resource)
    if params is None:
        check_references(template, template['Resources'], template.get('Outputs'))
        return

    resources = active(template['Resources'], conditions)
    check_references(template, resources, active(template.get('Outputs', {}), conditions))
    language._topological_sort(template['Resources'], conditions)

    if types := sorted(
        {
            resource['Type']
            for resource in resources.values()
            if not provisioning.real_handler(resource['Type'])
        }
    ):
        with store.unlocked():
            operation.current.get().session.riparium(
                'CheckPlaceholders', types=list(map(placeholder.listed_type, types))
            )


def resolve_for_change_set(original, template, parameters, *more):
    """The engine would compare resources whose condition is false, and miss a condition that changes."""
    resources = active(template.get('Resources', {}), language._evaluate_conditions(template, parameters))
    return original({**template, 'Resources': resources}, parameters, *more)


def install():
    yaml.SafeLoader.construct_document = construct_document
    for kind in ('int', 'float'):
        language.CfnLoader.add_constructor(f'tag:yaml.org,2002:{kind}', construct_number)
    language.CfnLoader.add_multi_constructor(
        '!', lambda loader, name, node: language._construct_cfn_tag(f'Fn::{name}')(loader, node)
    )

    overrides('_parse_template')(parse)
    overrides('_apply_transforms')(transform)
    overrides('_resolve_parameters')(resolve_parameters)
    overrides('_evaluate_conditions')(evaluate_conditions)
    overrides('_resolve_refs')(resolve)
    overrides('validate_template_support')(validate)
    overrides('_resolve_props_for_diff')(resolve_for_change_set)
