"""Corrects the cases in which the engine would silently read a template differently from AWS. Errors are
ValueError."""

import re
from collections.abc import Callable

from riparium_aws.adapter.cloudformation import engine, parsing
from riparium_aws.adapter.patching import Original
from riparium_aws.json_types import Json, JsonObject

from . import limits, lookups, operation, provisioning, schemas, shapes, validation
from .resources import placeholder
from .sizes import nodes

SECTIONS = ('Parameters', 'Mappings', 'Conditions', 'Rules', 'Resources', 'Outputs')
PSEUDO_PARAMETERS = {
    f'AWS::{name}'
    for name in 'AccountId NotificationARNs NoValue Partition Region StackId StackName URLSuffix'.split()
}
FUNCTIONS = {
    f'Fn::{name}'
    for name in (
        'And Base64 Cidr Equals FindInMap GetAtt GetAZs GetStackOutput If ImportValue Join Not Or '
        'Select Split Sub ToJsonString'
    ).split()
}
TEMPLATE_KEYS = f'AWSTemplateFormatVersion Description Hooks Metadata Transform {" ".join(SECTIONS)}'
PARAMETER_KEYS = (
    'Type AllowedPattern AllowedValues ConstraintDescription Default Description MaxLength MaxValue '
    'MinLength MinValue NoEcho'
)
RESOURCE_KEYS = (
    'Type Properties Condition DependsOn Metadata CreationPolicy DeletionPolicy UpdatePolicy '
    'UpdateReplacePolicy Version Description'
)
OUTPUT_KEYS = 'Value Condition Description Export'
PARAMETER_TYPE = re.compile(r'String|Number|CommaDelimitedList|List<(String|Number|AWS::.+)>|AWS::.+')
POLICIES = ('Delete', 'Snapshot', *provisioning.RETAINING_POLICIES)


def rewrite(value: Json, change: Callable[[Json], Json]) -> Json:
    """A copy with text keys, in which change() has been applied to each node after its children."""
    if isinstance(value, dict):
        value = {shapes.text(key): rewrite(item, change) for key, item in value.items()}
    elif isinstance(value, list):
        value = [rewrite(item, change) for item in value]
    return change(value)


def spell_boolean(value: Json) -> Json:
    """The engine would compare and print Python's "True"."""
    return shapes.text(value) if isinstance(value, bool) else value


def parse(_original: Original, body: str) -> JsonObject:
    parsed = limits.expand(parsing.parse_template, body)
    template = {name: section for name, section in parsed.items() if section is not None}
    for name in template.keys() & SECTIONS:
        if not isinstance(template[name], dict):
            raise ValueError(f'{name} must be an object.')
        template[name] = rewrite(
            template[name], (lambda value: value) if name == 'Resources' else spell_boolean
        )
    return template


def transform(
    original: Original, template: JsonObject, provided: Json = None, previous: JsonObject | None = None
) -> JsonObject:
    """The engine gives SAM no parameter values, and hides its errors."""
    if engine.SAM_TRANSFORM not in engine.declared_transforms(template):
        return original(template, provided, previous)

    template = original(engine.without_transform(template, engine.SAM_TRANSFORM), provided, previous)
    if engine.transform_error(template) or template.get('Transform'):
        return template
    return translate_sam(template, engine.transform_parameters(template, provided, previous))


def translate_sam(template: JsonObject, parameters: JsonObject) -> JsonObject:
    for name, resource in template.get('Resources', {}).items():
        if resource.get('Type') == 'AWS::Serverless::Application' and 'ApplicationId' in str(
            resource.get('Properties', {}).get('Location')
        ):
            raise ValueError(
                f'{name} is from the Serverless Application Repository, which Riparium lacks. '
                'Set Location to a copy of its template.'
            )

    return limits.expand(parsing.translate_sam, template, parameters, engine.region())


def check_parameter(name: str, definition: JsonObject, resolved: JsonObject) -> None:
    """Constraints apply to the name of an SSM parameter, and to each item of a list. The engine tests the
    whole resolved value."""
    kind, value = resolved['Type'], resolved.get('SsmName') or resolved['Value']
    items = (
        [item.strip() for item in value.split(',')]
        if kind.startswith(('CommaDelimitedList', 'List<'))
        else [value]
    )

    allowed = list(map(shapes.text, definition.get('AllowedValues') or ()))
    if allowed and not set(items) <= set(allowed):
        raise ValueError(f"Parameter '{name}' must be one of AllowedValues: {', '.join(allowed)}")
    limits.check_constraints(name, definition, kind, value)


def resolve_parameters(
    original: Original, template: JsonObject, provided: Json, previous: JsonObject | None = None
) -> JsonObject:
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


def evaluate_conditions(original: Original, template: JsonObject, parameters: JsonObject) -> dict[str, bool]:
    """The engine resolves neither pseudo parameters nor most functions in the operands of Fn::Equals."""
    stack_name = operation.current.get().stack_name

    def resolve_operands(node: Json) -> Json:
        if not isinstance(node, dict) or 'Fn::Equals' not in node:
            return {'true': True, 'false': False}.get(node, node) if isinstance(node, str) else node
        operands = [
            engine.resolve(operand, {}, parameters, {}, template.get('Mappings', {}), stack_name, '')
            for operand in rewrite(node['Fn::Equals'], spell_boolean)
        ]
        return {
            'Fn::Equals': ['' if operand is engine.NO_VALUE else shapes.text(operand) for operand in operands]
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


def resolve(original: Original, value: Json, resources: JsonObject, *scope: Json) -> Json:
    function = next(iter(value)) if isinstance(value, dict) and len(value) == 1 else None
    if function == 'Fn::GetStackOutput':
        return lookups.read_stack_output(original(value[function], resources, *scope))

    if function in ('Fn::Join', 'Fn::Sub'):
        value = rewrite(value, spell_boolean)
    if function in ('Fn::GetAtt', 'Fn::Sub'):
        for name, attribute in engine.references(value):
            attributes = resources.get(name, {}).get('Attributes', {})
            if (
                attribute
                and attribute not in attributes
                and (invented := placeholder.attribute(attributes, attribute)) is not None
            ):
                attributes[attribute] = invented

    return original(value, resources, *scope)


def active(section: JsonObject, conditions: dict[str, bool]) -> JsonObject:
    """The resources or outputs whose conditions hold, without the branches of Fn::If that do not apply."""

    def holds(name: str) -> bool:
        if not isinstance(name, str) or name not in conditions:
            raise ValueError(f'Template format error: Unresolved condition dependency {name}')
        return conditions[name]

    def choose_branch(node: Json) -> Json:
        if not isinstance(node, dict) or 'Fn::If' not in node:
            return node
        name, if_true, if_false = node['Fn::If']
        return if_true if holds(name) else if_false

    return {
        name: rewrite(item, choose_branch)
        for name, item in section.items()
        if 'Condition' not in item or holds(item['Condition'])
    }


def check_keys(path: str, value: Json, allowed: str, required: str) -> None:
    if not isinstance(value, dict) or value.get(required) is None:
        raise ValueError(f'Template format error: [{path}] This object must contain a {required} member.')
    if unknown := sorted(map(str, value.keys() - allowed.split())):
        raise ValueError(
            f"Template format error: [{path}] Invalid key '{unknown[0]}'. Use one of: {allowed}."
        )


def check_structure(template: JsonObject) -> None:
    check_keys('/', template, TEMPLATE_KEYS, required='Resources')

    for name, parameter in template.get('Parameters', {}).items():
        check_keys(f'/Parameters/{name}', parameter, PARAMETER_KEYS, required='Type')
        if not PARAMETER_TYPE.fullmatch(str(parameter['Type'])):
            raise ValueError(f'Template format error: Unrecognized parameter type: {parameter["Type"]}')

    for name, resource in template['Resources'].items():
        check_resource(name, resource)
    for name, output in template.get('Outputs', {}).items():
        check_keys(f'/Outputs/{name}', output, OUTPUT_KEYS, required='Value')


def check_resource(name: str, resource: Json) -> None:
    check_keys(f'/Resources/{name}', resource, RESOURCE_KEYS, required='Type')
    if not name.isalnum() or not isinstance(resource['Type'], str):
        raise ValueError(
            f'Template format error: {name} needs an alphanumeric name, and a string as its Type.'
        )

    # In YAML, a key whose lines are commented out is null. It must not pass for an absent property.
    objects = [node for node in nodes(resource.get('Properties')) if isinstance(node, dict)]
    if any(None in node.values() and not limits.is_function(node) for node in objects):
        raise ValueError(
            f"[/Resources/{name}/Properties] 'null' values are not allowed in templates. "
            'Give each key a value, or remove it.'
        )

    for key in ('DeletionPolicy', 'UpdateReplacePolicy'):
        if isinstance(resource.get(key), str) and resource[key] not in POLICIES:
            raise ValueError(
                f'Template format error: Unrecognized {key} {resource[key]} for resource {name}.'
            )


def check_references(template: JsonObject, resources: JsonObject, outputs: JsonObject | None) -> None:
    """The engine would take an unknown name as text, and pass on an unknown function as a value."""
    values = [outputs, *(resource.get('Properties') for resource in resources.values())]
    for node in filter(limits.is_function, nodes(values)):
        keys = ', '.join(map(str, node))
        if len(node) > 1:
            raise ValueError(f'Template error: A function must be the only key of its object: {keys}')
        if keys not in (*FUNCTIONS, 'Ref'):
            raise ValueError(f'Template error: Encountered unsupported function: {keys}')

    for name, attribute in engine.references(values):
        kind = resources.get(name, {}).get('Type')
        if (
            attribute
            and kind
            and not provisioning.real_handler(kind)
            and not schemas.has_attribute(kind, attribute)
        ):
            raise ValueError(f'Template error: {name} of type {kind} has no attribute {attribute}.')

    unresolved = {name for name, _ in engine.references(values)} - {
        *resources,
        *template.get('Parameters', ()),
        *PSEUDO_PARAMETERS,
    }
    for resource in resources.values():
        unresolved |= {name for name in nodes(resource.get('DependsOn')) if isinstance(name, str)} - template[
            'Resources'
        ].keys()
    if names := ', '.join(sorted(unresolved)):
        raise ValueError(f'Template format error: Unresolved resource dependencies [{names}] in the template')


def validate(
    original: Original, template: JsonObject, conditions: dict[str, bool], params: JsonObject | None = None
) -> None:
    """`params` is None for ValidateTemplate, which neither transforms the template nor knows its
    conditions."""
    if error := engine.transform_error(template):
        raise ValueError(error)
    if not template.get('Resources'):
        raise ValueError('Template format error: At least one Resources member must be defined.')

    # With a transform, the engine leaves the types to us.
    original({**template, 'Transform': True}, conditions, params)
    macros = engine.declared_transforms(template)
    if params is None and (macros or any(map(engine.is_include, nodes(template)))):
        return
    if macros:
        raise ValueError(
            f'Riparium cannot run the transform {", ".join(macros)}. '
            'It has SAM, AWS::LanguageExtensions and Fn::Transform with AWS::Include.'
        )

    check_structure(template)
    if params is None:
        check_references(template, template['Resources'], template.get('Outputs'))
        return

    resources = active(template['Resources'], conditions)
    check_references(template, resources, active(template.get('Outputs', {}), conditions))
    engine.check_no_cycle(template['Resources'], conditions)

    validation.check_template(template, resources, params, conditions)


def resolve_for_change_set(
    original: Original, template: JsonObject, parameters: JsonObject, *more: Json
) -> JsonObject:
    """The engine would compare resources whose condition is false, and miss a condition that changes."""
    resources = active(template.get('Resources', {}), engine.evaluate_conditions(template, parameters))
    return original({**template, 'Resources': resources}, parameters, *more)
