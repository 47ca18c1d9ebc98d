"""The list of everything that a stack may have created and has not deleted or retained. The caller holds
store.lock.

The engine keeps one record for each logical ID, written after the resource is complete. It forgets
half-created resources, the predecessors of replacements, and failed deletions. The ledger's entries are saved
before the creation and removed after the deletion.
"""

import copy
import typing

from riparium_aws.adapter.cloudformation import engine
from riparium_aws.adapter.cloudformation.engine import Stack, StackKey
from riparium_aws.json_types import JsonObject


class Settings(typing.TypedDict):
    """What a stack asks of a resource."""

    properties: JsonObject
    stack_tags: dict[str, str]


class Entry(Settings):
    logical_id: str
    type: str
    state: JsonObject  # A resource.State.
    is_complete: bool  # Whether the creation has succeeded.
    is_retained: bool  # Its DeletionPolicy, or its UpdateReplacePolicy once it has a successor.
    attempted: Settings | None  # Those of an update that may be partly in force.
    failure: str  # Why its deletion has failed.


def entries(stack: Stack) -> list[Entry]:
    """Oldest first."""
    return stack.setdefault('_ledger', [])


def settings_of(entry: Entry) -> Settings:
    return Settings(properties=entry['properties'], stack_tags=entry['stack_tags'])


def alias_of(entry: Entry) -> str:
    """The logical ID under which an entry is listed while another one has its own."""
    return entry['logical_id'] + entry['state']['token'][:8].upper()


def is_in_doubt(entry: Entry) -> bool:
    """Whether a call that creates or deletes the resource has an unknown outcome."""
    return not entry['state']['id'] or entry['state']['is_unconfirmed']


def doubt_of(entry: Entry) -> str:
    subject = f'{entry["type"]} {entry["state"]["name"] or entry["state"]["id"]}'.strip()
    return (
        f'A call for this {subject} got no response, so it may exist. '
        'A stack does not delete what it cannot prove to be its own. '
        'Look for it, and delete it if it is yours.'
    )


def find(stack: Stack, logical_id: str, physical_id: str) -> Entry | None:
    matches = [
        entry
        for entry in entries(stack)
        if logical_id in (entry['logical_id'], alias_of(entry)) and entry['state']['id'] == physical_id
    ]
    return matches[-1] if matches else None


def remove(stack: Stack, entry: Entry | None) -> None:
    stack['_ledger'] = [other for other in entries(stack) if other is not entry]


def record_of(entry: Entry, logical_id: str, status: str) -> JsonObject:
    """An entry in the engine's format."""
    return {
        'LogicalResourceId': logical_id,
        'PhysicalResourceId': entry['state']['id'],
        'ResourceType': entry['type'],
        'ResourceStatus': status,
        'Properties': entry['properties'],
        'Attributes': copy.copy(entry['state']['attributes']),
        'Timestamp': engine.timestamp(),
    }


def correct_records(stack: Stack) -> None:
    """Makes the engine's records list exactly the entries. Call it only between operations."""
    records = stack[StackKey.RESOURCES]
    for logical_id, record in list(records.items()):
        if record['ResourceStatus'].endswith('_IN_PROGRESS') or not find(
            stack, logical_id, record['PhysicalResourceId']
        ):
            del records[logical_id]

    listed = {
        id(find(stack, logical_id, record['PhysicalResourceId'])): record
        for logical_id, record in records.items()
    }
    for entry in entries(stack):
        record = listed.get(id(entry))
        if not record:
            logical_id = alias_of(entry) if entry['logical_id'] in records else entry['logical_id']
            record = records[logical_id] = record_of(entry, logical_id, 'CREATE_COMPLETE')

        record['Properties'] = (entry['attempted'] or entry)['properties']
        if entry['failure']:
            record.update(ResourceStatus='DELETE_FAILED', ResourceStatusReason=entry['failure'])
        elif is_in_doubt(entry):
            record.update(
                ResourceStatus='DELETE_FAILED' if entry['is_complete'] else 'CREATE_FAILED',
                ResourceStatusReason=doubt_of(entry),
            )
        elif not entry['is_complete']:
            record.update(ResourceStatus='CREATE_FAILED', ResourceStatusReason='The creation did not finish.')
        elif entry['attempted']:
            record.update(ResourceStatus='UPDATE_FAILED', ResourceStatusReason='The update did not finish.')
