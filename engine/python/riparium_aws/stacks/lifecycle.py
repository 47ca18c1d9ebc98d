"""Runs each stack operation on a thread of its own, and leaves a true status however it ends. Called with
store.lock."""

import asyncio
import contextvars
import threading
import traceback
from collections.abc import Coroutine, Iterable

from riparium_aws.adapter.cloudformation import engine
from riparium_aws.adapter.cloudformation.engine import Stack, StackKey
from riparium_aws.adapter.patching import Original
from riparium_aws.json_types import Json, JsonObject

from . import ledger, operation, rollback, secret_values, store

INTERRUPTED = (
    'Riparium or its AWS emulator stopped during the operation. Deploy the stack again, or delete it.'
)

# The engine creates one resource at a time. Templates rely on AWS's timing instead of DependsOn: the quick
# resources exist before a cluster does, and a wait condition does not block the resource that signals it. So
# these types come last, in this order.
LATE_TYPES = (
    ('AWS::Lambda::Function',),  # AWS retries until the role has its policies.
    ('AWS::MSK::Cluster', 'AWS::MSK::ServerlessCluster'),
    ('Custom', 'AWS::CloudFormation::CustomResource'),
    (
        'AWS::Lambda::EventInvokeConfig',
        'AWS::Lambda::EventSourceMapping',
        'AWS::KafkaConnect::Connector',
        'AWS::KinesisFirehose::DeliveryStream',
        'AWS::MSK::Replicator',
    ),
    ('AWS::CloudFormation::WaitCondition',),
)

running: dict[str, operation.Operation] = {}  # The latest Operation that has not ended, by stack ID.


def start(current: operation.Operation) -> None:
    """Starts the work that the engine has prepared for a request. Only a deletion can find another operation
    running."""
    previous = running.get(current.stack['StackId'])
    if previous:
        previous.is_abandoned = True

    running[current.stack['StackId']] = current
    current.thread = threading.Thread(
        target=contextvars.copy_context().run, args=(run, current, previous), daemon=True
    )
    current.thread.start()


def run(current: operation.Operation, previous: operation.Operation | None) -> None:
    if previous and previous.thread:
        previous.thread.join()

    assert current.work
    stack = current.stack
    with store.lock:
        try:
            asyncio.run(current.work)
        except operation.Abandoned:
            pass
        except operation.Interrupted:
            fail(stack, INTERRUPTED)
        except Exception as error:
            traceback.print_exc()
            fail(stack, f'The operation failed: {error}')

        if not current.is_abandoned:
            del running[stack['StackId']]
            settle(stack)
            report_skipped(stack, current.skipped)
            store.save_if_possible(stack)


def fail(stack: Stack, reason: str) -> None:
    """Ends an operation that cannot continue. Its credentials are gone, so a rollback has to be requested."""
    if names := [entry['logical_id'] for entry in ledger.entries(stack) if ledger.is_in_doubt(entry)]:
        reason += f' Check the status of these resources first: [{", ".join(names)}].'
    stack.update(StackStatus=stack['StackStatus'].partition('_')[0] + '_FAILED', StackStatusReason=reason)
    operation.add_stack_event(stack, reason)

    for change_set in store.change_sets_of(stack).values():
        if change_set['ExecutionStatus'] == 'EXECUTE_IN_PROGRESS':
            change_set['ExecutionStatus'] = 'EXECUTE_FAILED'

    ledger.correct_records(stack)
    if plan := stack.pop('_rollback_plan', None):
        stack[StackKey.FAILED_OPERATION] = {
            **plan,
            'created': touched_resources(stack, plan['previous_stack']),
        }


def touched_resources(stack: Stack, previous_stack: Stack | None) -> list[str]:
    """What a rollback reverts or deletes: everything but the predecessors of replacements, which it
    restores."""
    previous = previous_stack[StackKey.RESOURCES] if previous_stack else {}
    previous_ids = {(record['ResourceType'], record['PhysicalResourceId']) for record in previous.values()}
    return [
        name
        for name, record in stack[StackKey.RESOURCES].items()
        if name in previous or (record['ResourceType'], record['PhysicalResourceId']) not in previous_ids
    ]


def settle(stack: Stack) -> None:
    """Corrects what the engine leaves behind after an operation."""
    stack.pop('_rollback_plan', None)
    if stack['StackStatus'] == 'DELETE_COMPLETE':
        stack.update(_ledger=[], Outputs=[])
    if stack['StackStatus'].startswith('UPDATE_ROLLBACK'):
        rollback.verify(stack)
    ledger.correct_records(stack)

    if stack['StackStatus'] == 'ROLLBACK_COMPLETE' and stack[StackKey.RESOURCES]:
        engine.drop_last_event(stack)
        fail(stack, f'The following resource(s) failed to delete: [{", ".join(stack[StackKey.RESOURCES])}].')

    stack[StackKey.CONDITIONS] = engine.evaluate_conditions(
        stack[StackKey.TEMPLATE], stack[StackKey.PARAMETERS]
    )
    stack['Description'] = str(stack[StackKey.TEMPLATE].get('Description') or '')
    publish_exports(stack)
    if stack['StackStatus'] == 'DELETE_COMPLETE':
        secret_values.forget(stack)


def report_skipped(stack: Stack, names: list[str]) -> None:
    if names:
        skipped = (
            f'These resources were not deleted, and may still exist: [{", ".join(names)}]. '
            'Their events have the reason.'
        )
        stack['StackStatusReason'] = f'{stack.get("StackStatusReason") or ""} {skipped}'.strip()


def exports_of(stack: Stack) -> JsonObject:
    return {
        name: export
        for name, export in engine.exports_by_name.items()
        if export['StackId'] == stack['StackId']
    }


def publish_exports(stack: Stack) -> None:
    for name in exports_of(stack):
        del engine.exports_by_name[name]
    for output in stack['Outputs']:
        if name := output.get('ExportName'):
            engine.exports_by_name[name] = {
                'StackId': stack['StackId'],
                'Name': name,
                'Value': output['OutputValue'],
            }


def restore() -> None:
    for stack in store.load():
        publish_exports(stack)
        if stack['StackStatus'].endswith('_IN_PROGRESS') and stack['StackStatus'] != 'REVIEW_IN_PROGRESS':
            fail(stack, INTERRUPTED)
            store.save_if_possible(stack)


def release_retained_leftovers(stack: Stack, declared: Iterable[str]) -> None:
    """The engine finds no policy for what a failed operation has left outside of the template."""
    for name, record in list(stack[StackKey.RESOURCES].items()):
        entry = ledger.find(stack, name, record['PhysicalResourceId'])
        if name not in declared and entry and entry['is_retained']:
            engine.add_event(
                stack,
                name,
                record['ResourceType'],
                'DELETE_SKIPPED',
                physical_id=record['PhysicalResourceId'],
            )
            del stack[StackKey.RESOURCES][name]


def defer_work(_original: Original, work: Coroutine[None, None, None], stack: Stack, _stack_id: str) -> None:
    current = operation.current.get()
    current.work = work
    current.stack = stack


async def deploy(
    original: Original,
    name: str,
    stack_id: str,
    template: JsonObject,
    parameters: JsonObject,
    *more: Json,
    **options: Json,
) -> None:
    current = operation.current.get()
    stack = current.stack
    current.check_abandoned()
    current.template = template
    current.parameters = parameters
    current.added = template['Resources'].keys() - stack[StackKey.RESOURCES].keys()

    previous = options.get('previous_stack')
    if not previous:  # The deletion of a failed stack needs the dependencies and the policies.
        stack.update({StackKey.TEMPLATE: template, StackKey.PARAMETERS: parameters})
    release_retained_leftovers(
        stack, {*template['Resources'], *stack[StackKey.TEMPLATE].get('Resources', ())}
    )

    stack['_rollback_plan'] = engine.rollback_plan(stack, previous, template, parameters)
    rollback.remember_nested_stacks(stack)
    await original(name, stack_id, template, parameters, *more, **options)


async def delete(original: Original, *arguments: Json, **options: Json) -> None:
    stack = operation.current.get().stack
    ledger.correct_records(stack)
    release_retained_leftovers(stack, stack[StackKey.TEMPLATE].get('Resources', ()))
    await original(*arguments, **options)


def add_event(
    original: Original,
    stack_id: str,
    stack_name: str,
    logical_id: str,
    resource_type: str,
    status: str,
    reason: str = '',
    physical_id: str = '',
) -> None:
    stack = engine.stacks_by_name[stack_name]
    current = running.get(stack_id)
    if physical_id != stack_id:
        is_unproven = current and (logical_id, physical_id) in current.unproven
        if status == 'DELETE_SKIPPED' and not is_unproven:
            ledger.remove(stack, ledger.find(stack, logical_id, physical_id))
        if status == 'DELETE_COMPLETE' and is_unproven:
            return
        if current and logical_id in current.unchanged and status == 'UPDATE_COMPLETE':
            return
        if current and logical_id in current.added:
            status = status.replace('UPDATE', 'CREATE')

    if status in ('CREATE_FAILED', 'UPDATE_FAILED') and not stack['StackStatusReason']:
        stack['StackStatusReason'] = f'{logical_id}: {reason}'
    original(stack_id, stack_name, logical_id, resource_type, status, reason, physical_id)


def creation_order(original: Original, resources: JsonObject, conditions: dict[str, bool]) -> list[str]:
    ranks: dict[str, int] = {}
    for name in original(resources, conditions):
        kind = resources[name]['Type']
        own = [
            rank
            for rank, types in enumerate(LATE_TYPES, 1)
            if kind in types or kind.partition('::')[0] in types
        ]
        ranks[name] = max(
            own + [ranks[other] for other in engine.dependencies(resources[name], ranks)], default=0
        )
    return sorted(ranks, key=ranks.__getitem__)


def resolve_outputs(original: Original, *arguments: Json) -> tuple[list[JsonObject], JsonObject]:
    """The engine would let a stack overwrite the export of another, or change one that is in use."""
    current = operation.current.get()
    current.check_cancelled()  # The engine misses a cancellation during the last resource.

    stack = current.stack
    outputs, exports = original(*arguments)

    for name in exports.keys() - exports_of(stack).keys():
        if name in engine.exports_by_name:
            owner = engine.exports_by_name[name]['StackId'].split('/')[1]
            raise ValueError(f'Export with name {name} is already exported by stack {owner}.')

    for name in [name for name, export in exports_of(stack).items() if exports.get(name) != export]:
        for other in engine.stacks_by_name.values():
            if other[StackKey.RESOURCES] and name in engine.imported_names(other, other['StackName']):
                raise ValueError(
                    f'Export {name} cannot be changed or deleted as it is in use by {other["StackName"]}.'
                )

    return outputs, exports
