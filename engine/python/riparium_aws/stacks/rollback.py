"""Lets the rollback of an update be complete only if nothing of the update is left. Called with
store.lock."""

import hashlib
import json
from collections.abc import Iterator

from riparium_aws.adapter.cloudformation import engine
from riparium_aws.adapter.cloudformation.engine import Stack, StackKey
from riparium_aws.adapter.patching import Original
from riparium_aws.json_types import JsonObject

from . import ledger, operation


def reverts_failed_update(original: Original, resource_type: str) -> bool:
    """The engine assumes that the resource whose update has failed is unchanged."""
    entries = ledger.entries(operation.current.get().stack)
    return original(resource_type) or any(
        entry['attempted'] and entry['type'] == resource_type for entry in entries
    )


def nested_digests(stack: Stack) -> dict[str, str]:
    """Identifies what each nested stack has deployed, by its ID."""
    digests = {}
    for entry in ledger.entries(stack):
        if entry['type'] == operation.STACK_TYPE and (child := engine.find_stack(entry['state']['id'])):
            is_stuck = child['StackStatus'] == 'UPDATE_ROLLBACK_FAILED'
            content = json.dumps(
                [child[StackKey.TEMPLATE], is_stuck, nested_digests(child)], sort_keys=True, default=str
            )
            digests[child['StackId']] = hashlib.sha256(content.encode()).hexdigest()
    return digests


def remember_nested_stacks(stack: Stack) -> None:
    """The old TemplateURL restores nothing if its object has been overwritten."""
    stack['_nested_digests'] = nested_digests(stack)


def leftovers(stack: Stack) -> Iterator[tuple[ledger.Entry, JsonObject]]:
    """What the engine's rollback overlooks, each with the record by which to retry it."""
    restored = [
        ledger.find(stack, name, record['PhysicalResourceId'])
        for name, record in stack[StackKey.RESOURCES].items()
    ]
    digests = nested_digests(stack)
    changed = {arn for arn, digest in stack.get('_nested_digests', {}).items() if digests.get(arn) != digest}

    for entry in ledger.entries(stack):
        record = {'PhysicalResourceId': entry['state']['id'], 'ResourceType': entry['type']}
        if entry not in restored:
            yield entry, record
        elif entry['state']['id'] in changed:
            yield entry, record | {'RevertFrom': None, 'RevertTo': ledger.settings_of(entry)}


def verify(stack: Stack) -> None:
    """Corrects the status after the rollback of an update. Call it before the records are corrected."""
    pending = engine.pending_reverts(stack)
    for entry, record in leftovers(stack):
        known = pending.setdefault(entry['logical_id'], record)
        if known['PhysicalResourceId'] != record['PhysicalResourceId']:
            pending[ledger.alias_of(entry)] = record

    if pending:
        reason = (
            f'{engine.describe_pending_reverts(stack)} Their changes may still be in force. '
            'Fix the cause and run continue-update-rollback, or accept them with its --resources-to-skip.'
        )
        stack.update(StackStatus='UPDATE_ROLLBACK_FAILED', StackStatusReason=reason)
        engine.drop_last_event(stack)
        operation.add_stack_event(stack, reason)


async def resume(original: Original, stack_name: str, stack_id: str, skipped: frozenset[str]) -> None:
    """As on AWS, a skipped resource counts as restored, so that later updates do not fail on it again."""
    stack = operation.current.get().stack
    for name in skipped:
        record = engine.pending_reverts(stack)[name]
        stack['_nested_digests'].pop(record['PhysicalResourceId'], None)
        if 'RevertTo' in record and (entry := ledger.find(stack, name, record['PhysicalResourceId'])):
            entry.update(record['RevertTo'] | {'attempted': None})
            stack[StackKey.RESOURCES][name].update(ResourceStatus='UPDATE_COMPLETE', ResourceStatusReason='')

    await original(stack_name, stack_id, skipped)
