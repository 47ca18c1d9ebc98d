"""Makes the engine call the package stacks. Importing this module installs the hooks."""

import contextvars
import functools
import re
import types
from collections.abc import Callable

from ministack.services import s3, secretsmanager, ssm

from riparium_aws.adapter.patching import replaces
from riparium_aws.stacks import (
    api,
    lifecycle,
    limits,
    lookups,
    provisioning,
    rollback,
    secret_values,
    shapes,
    templates,
)

from . import engine, parsing
from .engine import actions, change_sets, deployment, helpers, language, service


def override(name: str, hook: Callable[..., object]) -> None:
    """Like replaces(), in each module that defines or imports the function. A later hook wraps an earlier
    one."""
    modules = [
        module for module in (language, deployment, actions, change_sets, helpers) if name in vars(module)
    ]
    replacement = functools.partial(hook, getattr(modules[0], name))
    for module in modules:
        setattr(module, name, replacement)


def hook_limits() -> None:
    override('_parse_snippet', lambda _, text: limits.counted(limits.expand(parsing.parse_snippet, text)))
    override('_apply_include_transform', limits.include_files)
    replaces(language.language_extensions, 'apply')(
        lambda _, *arguments: limits.expand(parsing.extend_language, *arguments)
    )

    override('_resolve_refs', limits.resolve)
    override('_resolve_dynamic_references', limits.resolve_dynamic_references)
    override('_evaluate_rules', limits.evaluate_rules)
    override('_rule_param_value', limits.read_rule_parameter)

    reference = language._DYNAMIC_REFERENCE
    language._DYNAMIC_REFERENCE = types.SimpleNamespace(
        finditer=reference.finditer,
        fullmatch=reference.fullmatch,
        sub=functools.partial(limits.substitute, reference),
    )
    language.re = types.SimpleNamespace(**vars(re) | {'sub': limits.substitute, 'findall': limits.find_all})


def hook_provisioning() -> None:
    vars(deployment).update(
        _provision_resource=provisioning.create,
        _update_resource=provisioning.update,
        _delete_resource=provisioning.delete,
        _property_recreation=provisioning.recreation,
        _with_stack_tags=lambda _type, properties, tags, *_: {
            'properties': properties or {},
            'stack_tags': shapes.tag_map(tags),
        },
        _tag_map=shapes.tag_map,
        _RETAINING_POLICIES=provisioning.RETAINING_POLICIES,
        _RETAIN_REPLACED=engine.retains_replaced,
        _DEFERRED_PREDECESSOR_DELETES=engine.cleanup_calls,
        _NAME_SEED=contextvars.ContextVar('name_seed', default=''),
    )

    # Handlers validate and replace by themselves, a whole operation has its own thread, and only placeholders
    # have snapshots.
    for name in (
        '_fail_property_validation',
        '_custom_named_replacement_error',
        '_replacing_change',
        '_runs_on_worker_thread',
        '_snapshot_resource',
    ):
        override(name, lambda *_, **__: False)


def hook_lifecycle() -> None:
    override('_create_stack_task_in_region', lifecycle.defer_work)
    override('_deploy_stack_async', lifecycle.deploy)
    override('_delete_stack_async', lifecycle.delete)
    override('_sends_back_failed_update', rollback.reverts_failed_update)
    override('_continue_update_rollback_async', rollback.resume)
    override('_add_event', lifecycle.add_event)
    override('_topological_sort', lifecycle.creation_order)
    override('_resolve_stack_outputs', lifecycle.resolve_outputs)


def hook_lookups() -> None:
    replaces(s3, '_get_object_data')(functools.partial(lookups.only_for_stacks, lookups.read_object))
    replaces(ssm, 'resolve_parameter_value')(
        functools.partial(lookups.only_for_stacks, lookups.read_parameter)
    )
    replaces(secretsmanager, 'resolve_secret_string')(
        functools.partial(lookups.only_for_stacks, lookups.read_secret)
    )
    override('_resolve_document', lookups.read_document)
    override('_rule_account_records', lookups.list_for_rule)
    override('_rule_attribute', lookups.read_for_rule)


def hook_secret_values() -> None:
    override('_resolve_dynamic_references', secret_values.resolve_references)


def hook_templates() -> None:
    override('_parse_template', templates.parse)
    override('_apply_transforms', templates.transform)
    override('_resolve_parameters', templates.resolve_parameters)
    override('_evaluate_conditions', templates.evaluate_conditions)
    override('_resolve_refs', templates.resolve)
    override('validate_template_support', templates.validate)
    override('_resolve_props_for_diff', templates.resolve_for_change_set)


def hook_api() -> None:
    override('_resolve_stack', api.find_stack)
    override('_stack_drift_information_xml', api.describe_role)
    actions._capabilities_enforced = lambda: True
    service.wait_conditions.signal_resource = api.signal_resource


hook_limits()
hook_provisioning()
hook_lifecycle()
hook_lookups()
hook_secret_values()
hook_templates()
hook_api()
