"""Carries the number of invocations that have led to a request, for Lambda's detection of recursive loops."""

import contextvars

from riparium_aws.adapter.patching import Module, Original, Response, replaces
from riparium_aws.deliveries import MAX_DEPTH
from riparium_aws.functions.runner import depth_of, new_trace_id
from riparium_aws.json_types import JsonObject

MAX_INVOCATIONS = 16

# The Event.depth of what the current request or delivery causes.
current_depth = contextvars.ContextVar('current_depth', default=0)


def track_depth(service: Module) -> None:
    @replaces(service, 'handle_request')
    async def handle_request(
        original: Original, method: str, path: str, headers: dict[str, str], *more: object, **options: object
    ) -> Response:
        current_depth.set(depth_of(headers.get('x-amzn-trace-id', '')))
        return await original(method, path, headers, *more, **options)


def add_trace_header(system_attributes: JsonObject, depth: int) -> None:
    """As on AWS, an SQS message keeps its depth in AWSTraceHeader, unless the sender has set that."""
    if depth:
        system_attributes.setdefault('AWSTraceHeader', new_trace_id(depth))


def depth_of_message(message: JsonObject) -> int:
    return depth_of(message.get('sys', {}).get('AWSTraceHeader', ''))


def continues_loop(lambda_svc: Module, version: JsonObject, message: JsonObject) -> bool:
    """A dead letter has a higher limit, so that another function can handle the last event of a loop."""
    depth = depth_of_message(message)
    is_dead_letter = depth > MAX_INVOCATIONS or 'DeadLetterQueueSourceArn' in message.get('sys', {})
    if is_dead_letter and depth < MAX_DEPTH:
        return False
    return is_recursive(lambda_svc, version, depth + 1)


def without_loops(lambda_svc: Module, version: JsonObject, batch: list[JsonObject]) -> list[JsonObject]:
    """Leaves out the SQS messages that would continue a loop, and those behind them in a FIFO group."""
    allowed, blocked_groups = [], set()
    for message in batch:
        group = message.get('group_id')
        if continues_loop(lambda_svc, version, message):
            blocked_groups.add(group)
        elif not group or group not in blocked_groups:
            allowed.append(message)
    return allowed


def is_recursive(lambda_svc: Module, version: JsonObject, depth: int) -> bool:
    config = version['config']
    function = lambda_svc._get_base_func_record_for_ref(config['FunctionArn'])[0] or version
    return lambda_svc._recursive_loop_drop(config['FunctionName'], function, depth) is not None
