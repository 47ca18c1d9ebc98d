"""The list of everything that a stack may have created and has not deleted or retained. The caller holds store.lock.

The engine keeps one record for each logical ID, written after the resource is complete. It forgets half-created resources, the
predecessors of replacements, and failed deletions. The ledger's entries are saved before the creation and removed after the deletion.
"""

import copy
import typing

from ministack.core.responses import now_iso


class Entry(typing.TypedDict):
    logical_id: str
    type: str
    properties: dict
    stack_tags: dict
    state: dict  # A resource.State.
    is_complete: bool  # Whether the creation has succeeded.
    is_retained: bool  # Its DeletionPolicy, or its UpdateReplacePolicy once it has a successor.
    attempted: dict | None  # The properties of an update whose outcome is unknown.
    failure: str  # Why its deletion has failed.


def entries(stack):
    """Oldest first."""
    return stack.setdefault('_ledger', [])


def alias_of(entry):
    """The logical ID under which an entry is listed while another one has its own."""
    return entry['logical_id'] + entry['state']['token'][:8].upper()


def is_in_doubt(entry):
    """Whether a call that creates or deletes the resource has an unknown outcome."""
    return not entry['state']['id'] or entry['state']['is_unconfirmed']


def doubt_of(entry):
    subject = f'{entry["type"]} {entry["state"]["name"] or entry["state"]["id"]}'.strip()
    return (
        f'A call for this {subject} got no response, so it may exist. A stack does not delete what it cannot prove to be its own. '
        'Look for it, and delete it if it is yours.'
    )


def find(stack, logical_id, physical_id):
    matches = [
        entry
        for entry in entries(stack)
        if logical_id in (entry['logical_id'], alias_of(entry)) and entry['state']['id'] == physical_id
    ]
    return matches[-1] if matches else None


def remove(stack, entry):
    stack['_ledger'] = [other for other in entries(stack) if other is not entry]


def record_of(entry, logical_id, status):
    """An entry in the engine's format."""
    return {
        'LogicalResourceId': logical_id,
        'PhysicalResourceId': entry['state']['id'],
        'ResourceType': entry['type'],
        'ResourceStatus': status,
        'Properties': entry['properties'],
        'Attributes': copy.copy(entry['state']['attributes']),
        'Timestamp': now_iso(),
    }


def correct_records(stack):
    """Makes the engine's records list exactly the entries. Call it only between operations."""
    records = stack['_resources']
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

        record['Properties'] = entry['attempted'] or entry['properties']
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
