"""Carries the number of invocations that have led to a request, for Lambda's detection of recursive loops."""

import contextvars
import time
from collections.abc import Iterator
from typing import NamedTuple

from riparium_aws.adapter.patching import Module, Original, Response, replaces
from riparium_aws.deliveries import MAX_DEPTH
from riparium_aws.functions.runner import depth_of, new_trace_id
from riparium_aws.json_types import JsonObject

MAX_INVOCATIONS = 16
DEPTH = 'RipariumDepth'  # A system attribute of an SQS message.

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
    """As on AWS, an SQS message gets an AWSTraceHeader, unless the sender has set one. That can be a copy
    of an earlier message's, so the depth is also kept where clients do not see it.
    """
    if depth:
        system_attributes.setdefault('AWSTraceHeader', new_trace_id(depth))
        system_attributes[DEPTH] = depth


class Generation(NamedTuple):
    """What decides whether an SQS message continues a loop."""

    depth: int
    is_dead_letter: bool


def generation_of(message: JsonObject) -> Generation:
    attributes = message.get('sys', {})
    depth = max(attributes.get(DEPTH, 0), depth_of(attributes.get('AWSTraceHeader', '')))
    return Generation(depth, depth > MAX_INVOCATIONS or 'DeadLetterQueueSourceArn' in attributes)


def continues_loop(lambda_svc: Module, version: JsonObject, generation: Generation) -> bool:
    """A dead letter has a higher limit, so that another function can handle the last event of a loop."""
    if generation.is_dead_letter and generation.depth < MAX_DEPTH:
        return False
    return is_recursive(lambda_svc, version, generation.depth + 1)


def next_of_generation(queue: JsonObject, generation: Generation | None = None) -> Iterator[JsonObject]:
    """Yields the messages that can be received now, and belong to `generation`, or else to that of the first.

    What a function sends cannot be traced to one message of its batch. With several generations in a batch,
    the lowest would hide a loop, and the highest would grow without one.
    """
    now = time.time()
    blocked_groups = set()
    if queue['is_fifo']:
        in_flight = (it for it in queue['messages'] if it['visible_at'] > now and it.get('receive_count'))
        blocked_groups = {message['group_id'] for message in in_flight}

    for message in queue['messages']:
        if message['visible_at'] > now or message.get('group_id') in blocked_groups:
            continue

        generation = generation or generation_of(message)
        if generation_of(message) == generation:
            yield message
        elif queue['is_fifo']:
            blocked_groups.add(message['group_id'])


def is_recursive(lambda_svc: Module, version: JsonObject, depth: int) -> bool:
    config = version['config']
    function = lambda_svc._get_base_func_record_for_ref(config['FunctionArn'])[0] or version
    return lambda_svc._recursive_loop_drop(config['FunctionName'], function, depth) is not None
