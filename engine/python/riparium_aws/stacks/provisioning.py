"""Creates, updates and deletes resources for the engine, and keeps the ledger. Called with store.lock, which
handlers run without."""

import contextlib
import dataclasses
from collections.abc import Iterator

from botocore.exceptions import (
    ClientError,
    ConnectionClosedError,
    EndpointConnectionError,
    ResponseStreamingError,
)

from riparium_aws.adapter.cloudformation import engine
from riparium_aws.adapter.cloudformation.engine import Stack, StackKey
from riparium_aws.json_types import JsonObject

from . import ledger, operation, schemas, secret_values, store
from .resource import HANDLERS, Context, Ownership, Resource, ResourceError, State, is_outcome_unknown
from .resources import placeholder
from .resources.cloudformation import CustomResource

RETAINING_POLICIES = ('Retain', 'RetainExceptOnCreate')
GATEWAY_STOPPED = (ConnectionClosedError, EndpointConnectionError, ResponseStreamingError)


def real_handler(resource_type: str) -> type[Resource] | None:
    """The subclass of Resource, or None if the type can at most be a placeholder."""
    return HANDLERS.get(
        resource_type,
        CustomResource if placeholder.listed_type(resource_type).startswith('Custom::') else None,
    )


def resource_of(entry: ledger.Entry, status: str) -> Resource:
    """The handler's object for an entry. Its warnings become events with this status."""
    current = operation.current.get()
    stack = current.stack

    def save(state: State | None) -> None:
        with store.lock:
            save_state(stack, entry, state)

    def warn(text: str) -> None:
        text = secret_values.masked(text)
        print(f'Stack {stack["StackName"]}, {entry["logical_id"]}: {text}', flush=True)
        with store.lock:
            engine.add_event(stack, entry['logical_id'], entry['type'], status, text, entry['state']['id'])

    context = Context(
        client=current.session.client,
        riparium=current.session.riparium,
        save=save,
        warn=warn,
        check_cancelled=current.check_cancelled,
        is_rollback=current.is_rollback,
        write_count=lambda: current.session.write_count,
        stack_name=stack['StackName'],
        stack_id=stack['StackId'],
        logical_id=entry['logical_id'],
        region=stack[StackKey.REGION],
        account=engine.account(),
    )
    handler = real_handler(entry['type']) or placeholder.handler_for(entry['type'])
    resource = handler(context, entry['properties'], State(**entry['state']), entry['stack_tags'])
    resource.type = placeholder.listed_type(entry['type'])
    return resource


def save_state(stack: Stack, entry: ledger.Entry, state: State | None) -> None:
    ledger.remove(stack, entry)
    if not state:
        store.save_if_possible(stack)
        return

    entry['state'] = dataclasses.asdict(state)
    ledger.entries(stack).append(entry)
    if entry['logical_id'] in operation.current.get().added:
        stack[StackKey.RESOURCES][entry['logical_id']] = ledger.record_of(
            entry, entry['logical_id'], 'CREATE_IN_PROGRESS'
        )
    store.save(stack)


def new_entry(resource_type: str, logical_id: str, desired: ledger.Settings) -> ledger.Entry:
    current = operation.current.get()
    policy = engine.deletion_policy(current.stack, current.template, current.parameters, logical_id)

    return ledger.Entry(
        logical_id=logical_id,
        type=resource_type,
        **desired,
        state=dataclasses.asdict(State()),
        is_complete=False,
        is_retained=policy in RETAINING_POLICIES,
        attempted=None,
        failure='',
    )


@contextlib.contextmanager
def removing_on_failure(entry: ledger.Entry) -> Iterator[None]:
    """The engine's rollback leaves out the resource that failed."""
    current = operation.current.get()
    current.check_abandoned()
    try:
        yield
    except GATEWAY_STOPPED as error:
        raise operation.Interrupted from error
    except Exception as failure:
        if entry in ledger.entries(current.stack):
            try:
                delete_entry(entry)
            except Exception as error:
                engine.add_event(
                    current.stack,
                    entry['logical_id'],
                    entry['type'],
                    'DELETE_FAILED',
                    str(error),
                    entry['state']['id'],
                )
        raise ResourceError(secret_values.masked(str(failure))) from None
    finally:
        current.check_abandoned()


def identify(entry: ledger.Entry) -> Ownership:
    """Returns the Ownership of an entry's resource, and records it if it is proven."""
    if not ledger.is_in_doubt(entry):
        return Ownership.OWN

    resource = resource_of(entry, 'CREATE_FAILED')
    with store.unlocked():
        ownership = resource.recover()
    if ownership is Ownership.OWN:
        entry['state'] = dataclasses.asdict(resource.state) | {'is_unconfirmed': False}
        if entry['is_complete']:
            entry.update({'is_complete': False, 'failure': 'The deletion did not finish.'})
    return ownership


def identify_all(stack: Stack) -> None:
    """Completes the list of resources after an interruption, as far as the caller may see them."""
    for entry in list(filter(ledger.is_in_doubt, ledger.entries(stack))):
        with contextlib.suppress(ClientError, ResourceError):
            if identify(entry) is Ownership.ABSENT:
                ledger.remove(stack, entry)
            ledger.correct_records(stack)
            store.save_if_possible(stack)


def delete_resource(stack: Stack, entry: ledger.Entry) -> None:
    """Saves the intent first, because somebody may reuse the name before an interrupted deletion is
    repeated."""
    resource = resource_of(entry, 'DELETE_IN_PROGRESS')
    entry['state']['is_unconfirmed'] = True
    store.save_if_possible(stack)

    try:
        with store.unlocked():
            resource.remove()
    except Exception as error:
        # Without a connection, the call was not sent. The handlers that poll after it have unique IDs.
        entry['state']['is_unconfirmed'] = is_outcome_unknown(error) and not isinstance(
            error, EndpointConnectionError
        )
        raise


def skip_unproven(entry: ledger.Entry) -> None:
    current = operation.current.get()
    physical_id = entry['state']['id']
    current.skipped.append(entry['logical_id'])
    current.unproven |= {(name, physical_id) for name in (entry['logical_id'], ledger.alias_of(entry))}
    engine.add_event(
        current.stack,
        entry['logical_id'],
        entry['type'],
        'DELETE_SKIPPED',
        ledger.doubt_of(entry),
        physical_id,
    )


def delete_entry(entry: ledger.Entry) -> None:
    stack = operation.current.get().stack
    try:
        ownership = identify(entry)
        if ownership is Ownership.OWN:
            delete_resource(stack, entry)
        elif ownership is Ownership.UNPROVEN:
            skip_unproven(entry)
    except GATEWAY_STOPPED as error:
        raise operation.Interrupted from error
    except Exception as error:
        entry['failure'] = str(error)
        raise

    ledger.remove(stack, entry)
    store.save_if_possible(stack)


def delete_for_engine(entry: ledger.Entry) -> None:
    stack = operation.current.get().stack
    # In the cleanup of an update, the previous state ceases to exist. A rollback would delete the only copy
    # that is left.
    if stack['StackStatus'] == 'UPDATE_IN_PROGRESS' and stack.pop('_rollback_plan', None):
        store.save(stack)
    delete_entry(entry)


def check_properties(resource_type: str, logical_id: str, desired: ledger.Settings) -> None:
    """Covers the values that validation.py could not know. A placeholder's are often invented, so they are
    not checked."""
    if not real_handler(resource_type):
        return

    try:
        schemas.check(
            {logical_id: {'Type': resource_type, 'Properties': desired['properties']}}, with_patterns=False
        )
    except ValueError as error:
        raise ResourceError(secret_values.masked(str(error))) from None


def create(
    resource_type: str, logical_id: str, desired: ledger.Settings, _stack_name: str = ''
) -> tuple[str, JsonObject]:
    check_properties(resource_type, logical_id, desired)

    entry = new_entry(resource_type, logical_id, desired)
    resource = resource_of(entry, 'CREATE_IN_PROGRESS')
    with removing_on_failure(entry), store.unlocked():
        resource.provision()

    entry.update({'state': dataclasses.asdict(resource.state), 'is_complete': True})
    return resource.id, resource.state.attributes


def update(
    resource_type: str,
    physical_id: str,
    _previous: JsonObject | None,
    desired: ledger.Settings,
    _stack_name: str,
    logical_id: str,
    _attributes: JsonObject,
) -> tuple[str, JsonObject]:
    stack = operation.current.get().stack
    old = ledger.find(stack, logical_id, physical_id)
    if old and old['type'] != resource_type:
        raise ResourceError(
            f'Update of resource type is not permitted. Give the new {resource_type} another logical ID.'
        )

    check_properties(resource_type, logical_id, desired)
    if old and old['is_complete'] and not ledger.is_in_doubt(old):
        if (
            desired == ledger.settings_of(old)
            and not old['attempted']
            and resource_type != operation.STACK_TYPE
        ):
            operation.current.get().unchanged.add(logical_id)
            engine.drop_last_event(stack)  # The engine has just announced an update.
        return update_entry(stack, old, new_entry(resource_type, logical_id, desired))

    if old:
        delete_entry(old)
    return create(resource_type, logical_id, desired)


def update_entry(stack: Stack, old: ledger.Entry, new: ledger.Entry) -> tuple[str, JsonObject]:
    # An interrupted update may have been applied, so going back to the old properties is a change.
    attempted = old['attempted']
    is_changed = ledger.settings_of(new) != ledger.settings_of(old)
    is_undoing = new['properties'] == old['properties']
    before = resource_of({**old, **attempted} if attempted and is_undoing else old, 'UPDATE_IN_PROGRESS')
    after = resource_of(new, 'UPDATE_IN_PROGRESS')

    try:
        if is_changed and not after.needs_replacement(before):
            old['attempted'] = ledger.settings_of(new)
            store.save(stack)
        with removing_on_failure(new), store.unlocked():
            is_replaced = after.change(before)
    except Exception:
        if not after.is_partly_changed:
            old['attempted'] = attempted
        raise

    new.update({'state': dataclasses.asdict(after.state), 'is_complete': True})
    if is_replaced:
        retire(old, has_same_id=after.id == before.id)
    else:
        old.update(new)
    return after.id, after.state.attributes


def retire(predecessor: ledger.Entry, has_same_id: bool) -> None:
    """The engine deletes or retains a predecessor in its cleanup, but recognizes it only by a different
    physical ID."""
    predecessor.update({'attempted': None, 'is_retained': engine.retains_replaced.get()})
    cleanup = engine.cleanup_calls.get()
    if has_same_id and cleanup is not None:
        cleanup.append((delete_for_engine, (predecessor,), {}))


def delete(_type: str, physical_id: str, _properties: JsonObject, _stack_name: str, logical_id: str) -> None:
    if entry := ledger.find(operation.current.get().stack, logical_id, physical_id):
        delete_for_engine(entry)


def recreation(resource_type: str, name: str) -> str:
    """RequiresRecreation of a top-level property, for change sets."""
    handler = real_handler(resource_type) or placeholder.handler_for(resource_type)
    if handler is CustomResource or any(path.startswith(name + '.') for path in handler.replaced_by):
        return 'Conditionally'
    return 'Always' if handler.is_replaced_by(name) else 'Never'
