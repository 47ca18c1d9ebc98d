"""Imports MiniStack's template engine without its resource handlers, which change the services' state with no
check of IAM."""

import contextvars
import importlib
import sys
import types
from collections.abc import Awaitable, Callable, Iterable, Iterator
from typing import TypeAlias

from ministack.core import concurrency, responses

from riparium_aws.adapter.patching import Response
from riparium_aws.json_types import Json, JsonObject

PACKAGE = 'ministack.services.cloudformation'


class EmptyModule(types.ModuleType):
    """Every name is None, so code that still uses the real module fails."""

    def __getattr__(self, name: str) -> None:
        return None


def _import_package() -> types.ModuleType:
    for name in (f'{PACKAGE}.provisioners', f'{PACKAGE}.drift'):
        sys.modules[name] = EmptyModule(name)

    # These are slow to load, and only serve the import of resources, which is refused.
    unused = {
        f'ministack.services.{name}' for name in ('apigateway_v1', 'cognito', 'iot')
    } - sys.modules.keys()
    sys.modules.update({name: EmptyModule(name) for name in unused})
    try:
        return importlib.import_module(PACKAGE)
    finally:
        for name in unused:
            del sys.modules[name]


service = _import_package()
language = service.engine  # Parsing, parameters, conditions and intrinsic functions.
deployment = service.stacks  # The order of an operation, and its rollback.
actions = service.handlers
change_sets = service.changesets
helpers = service.helpers


Stack: TypeAlias = JsonObject  # The members of DescribeStacks, and private ones that begin with "_".


class StackKey:
    """The engine's private members of a stack or a change set."""

    CANCEL_REQUESTED = '_cancel_requested'
    CONDITIONS = '_conditions'
    FAILED_OPERATION = '_failed_operation'
    PARAMETERS = '_resolved_params'
    REGION = '_region'
    RESOURCES = '_resources'
    TEMPLATE = '_template'


NO_VALUE: object = language._NO_VALUE
SAM_TRANSFORM: str = language._SAM_TRANSFORM
MAX_DOCUMENT_BYTES: int = helpers.TEMPLATE_URL_MAX_BYTES
ACTIONS: dict[str, Callable[[dict[str, str]], Response]] = actions._ACTION_HANDLERS

# The state of the current region.
stacks_by_name: dict[str, Stack] = service._stacks
events_by_stack_id: dict[str, list[JsonObject]] = service._stack_events
change_sets_by_arn: dict[str, JsonObject] = service._change_sets
exports_by_name: dict[str, JsonObject] = service._exports

request_token: contextvars.ContextVar[str] = deployment.CLIENT_REQUEST_TOKEN

# The engine sets these while it updates a resource.
retains_replaced = contextvars.ContextVar('retains_replaced', default=False)
cleanup_calls: contextvars.ContextVar[list[object] | None] = contextvars.ContextVar('cleanup', default=None)

# Functions without a hook.
region: Callable[[], str] = responses.get_region
set_region: Callable[[str], None] = responses.set_request_region
account: Callable[[], str] = responses.get_account_id
timestamp: Callable[[], str] = responses.now_iso
run_on_thread: Callable[..., Awaitable[Response]] = concurrency.run_reentrant
error_response: Callable[..., Response] = helpers._error
xml_response: Callable[[int, str, str], Response] = helpers._xml
find_change_set: Callable[[str | None, str], tuple[str, JsonObject]] = change_sets._find_change_set
imported_names: Callable[[Stack, str], set[str]] = actions._imported_export_names
dependencies: Callable[[JsonObject, Iterable[str]], set[str]] = language._extract_deps
references: Callable[[Json], Iterator[tuple[str, str | None]]] = language._intrinsic_references
is_include: Callable[[Json], bool] = language._is_include
declared_transforms: Callable[[JsonObject], list[str]] = language.declared_transforms
without_transform: Callable[[JsonObject, str], JsonObject] = language._without_transform
transform_parameters: Callable[[JsonObject, Json, Json], dict[str, str]] = language._transform_parameters
with_text_values: Callable[[JsonObject], JsonObject] = service.custom_resource._normalise_resource_properties
signal_timeout: Callable[[str | None, str], int] = service.wait_conditions.validate_resource_signal_timeout

# The others are looked up at each call, so that their hooks apply.


def parse(body: str) -> JsonObject:
    return language._parse_template(body)


def resolve(value: Json, *scope: Json) -> Json:
    """The scope is the resources, parameters, conditions, mappings, stack name and stack ID."""
    return language._resolve_refs(value, *scope)


def evaluate_conditions(template: JsonObject, parameters: JsonObject) -> dict[str, bool]:
    return language._evaluate_conditions(template, parameters)


def check_no_cycle(resources: JsonObject, conditions: dict[str, bool]) -> None:
    language._topological_sort(resources, conditions)


def find_stack(name_or_id: str) -> Stack | None:
    return actions._resolve_stack(name_or_id)


def add_event(
    stack: Stack, logical_id: str, resource_type: str, status: str, reason: str = '', physical_id: str = ''
) -> None:
    deployment._add_event(
        stack['StackId'], stack['StackName'], logical_id, resource_type, status, reason, physical_id
    )


def drop_last_event(stack: Stack) -> None:
    events_by_stack_id[stack['StackId']].pop()


def transform_error(template: JsonObject) -> str | None:
    return template.error if isinstance(template, language._TransformFailed) else None


def deletion_policy(stack: Stack, template: JsonObject, parameters: JsonObject, logical_id: str) -> str:
    definition = template.get('Resources', {}).get(logical_id)
    scope = stack['_conditions'], template.get('Mappings', {}), stack['StackName'], stack['StackId']
    return deployment._resource_policy(definition, 'DeletionPolicy', {}, parameters, *scope)


def rollback_plan(
    stack: Stack, previous: Stack | None, template: JsonObject, parameters: JsonObject
) -> JsonObject:
    """What RollbackStack needs, for an operation that has not changed anything yet."""
    return deployment._failed_operation(
        is_update=bool(previous),
        previous_stack=previous,
        created=[],
        failed_update=None,
        failed_logical_id=None,
        replaced_ids=[],
        cancelled=False,
        template=template,
        param_values=parameters,
        retain_except_on_create=False,
        stack_tags=stack['Tags'],
        previous_tags=previous and previous['Tags'],
    )


def pending_reverts(stack: Stack) -> JsonObject:
    """What ContinueUpdateRollback retries, by logical ID. A record without RevertTo is deleted."""
    return stack.setdefault('_rollback_failed', {})


def describe_pending_reverts(stack: Stack) -> str:
    return deployment._rollback_failure_reason(pending_reverts(stack))
