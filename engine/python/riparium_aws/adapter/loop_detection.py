"""Carries the number of invocations that have led to a request, for Lambda's detection of recursive loops."""

import contextvars

from riparium_aws.adapter.patching import Module, Original, Response, replaces
from riparium_aws.functions.runner import depth_of, new_trace_id
from riparium_aws.json_types import Json, JsonObject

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


def depth_of_batch(event: JsonObject) -> int:
    return max(depth_of(record['attributes'].get('AWSTraceHeader', '')) for record in event['Records'])


def invoke_unless_recursive(lambda_svc: Module, version: JsonObject, payload: Json, depth: int) -> JsonObject:
    """Returns MiniStack's result. That of a stopped loop is an error with `is_recursive`."""
    config = version['config']
    function = lambda_svc._get_base_func_record_for_ref(config['FunctionArn'])[0] or version
    if lambda_svc._recursive_loop_drop(config['FunctionName'], function, depth) is not None:
        body = {'errorMessage': 'Lambda has stopped a recursive loop.'}
        return {'error': True, 'is_recursive': True, 'body': body}

    lambda_svc._invoke_depth.set(depth)
    return lambda_svc._execute_function(version, payload)
