"""Connects MiniStack's Lambda service to the gateway."""

import contextvars
import json
import time
import urllib.parse

from riparium_aws import placeholders
from riparium_aws.adapter.patching import Module, Original, Response, replaces
from riparium_aws.functions.logs import FunctionLogs
from riparium_aws.functions.runner import Runner, deployment_of, depth_of, new_trace_id
from riparium_aws.functions.runtime_api import Invocation, Outcome, failure
from riparium_aws.functions.runtimes import why_function_cannot_run
from riparium_aws.gateway import Gateway, GatewayError
from riparium_aws.json_types import Json, JsonObject

NO_SESSION = {'arn': '', 'environment': {}, 'expiresInSeconds': float('inf')}
PLACEHOLDER_FUNCTION_HINT = (
    'If no mapping needs the function, start the endpoint with --placeholders instead.'
)


def problem_of(function: JsonObject | None) -> str | None:
    if not function:
        return None
    config = function.get('config') or function
    return why_function_cannot_run(config['FunctionName'], config, bool(function.get('code_zip')))


def result_of(outcome: Outcome) -> JsonObject:
    try:
        body = json.loads(outcome.payload)
    except ValueError:
        body = outcome.payload
    return {'body': body, 'error': outcome.failed, 'log': outcome.log}


def response_of(result: JsonObject) -> Json:
    body = result.get('body')
    return body.decode(errors='replace') if isinstance(body, bytes) else body


def connect_functions(lambda_svc: Module, gateway: Gateway | None) -> None:
    """Replaces all of MiniStack's executors with the one runner."""
    runner, logs = Runner(), gateway and FunctionLogs(gateway)

    def run(function: JsonObject, config: JsonObject, invocation: Invocation) -> Outcome:
        if problem := problem_of(function):  # MiniStack's own triggers do not go through Invoke.
            print(problem, flush=True)
            return failure('Runtime.InvalidRuntime', problem)

        try:
            session = gateway.session(config) if gateway else NO_SESSION
        except GatewayError as error:  # A stall is raised instead, so it uses up no retry of a mapping.
            return failure('Runtime.Unknown', str(error))

        layers = [code for code in map(lambda_svc._resolve_layer_zip, config.get('Layers') or []) if code]
        return runner.invoke(deployment_of(config, function['code_zip'], layers, session), invocation)

    @replaces(lambda_svc, '_execute_function_dispatch')
    def execute(
        _original: Original,
        function: JsonObject,
        config: JsonObject,
        event: Json,
        request_id: str,
        started: float,
    ) -> JsonObject:
        trace_id, payload = new_trace_id(lambda_svc._invoke_depth.get()), json.dumps(event).encode()
        invocation = Invocation(request_id, config['FunctionArn'], trace_id, payload, int(config['Timeout']))
        outcome = run(function, config, invocation)

        if logs:
            logs.add(config, request_id, outcome.log, int((time.time() - started) * 1000))
        return result_of(outcome)

    @replaces(lambda_svc, '_inbound_invoke_depth')
    def inbound_depth(_original: Original, headers: dict[str, str]) -> int:
        return depth_of(headers.get('x-amzn-trace-id', ''))

    @replaces(lambda_svc, 'invalidate_worker')
    def close_environments(_original: Original, name: str, **_: object) -> None:
        runner.close_idle(lambda environment: environment.deployment.name == name)

    @replaces(lambda_svc, '_emit_lambda_metrics', 'ensure_spawned')
    def skip(*_: object, **__: object) -> None:
        """No client can read MiniStack's metrics, and SnapStart would start one of its workers."""


def refuse_functions_that_cannot_run(lambda_svc: Module) -> None:
    """Refuses to create, map or invoke them, so that they consume no events."""
    has_local_function = contextvars.ContextVar('has_local_function', default=False)
    allows_placeholders = contextvars.ContextVar('allows_placeholders', default=False)

    def problem_of_stored(name: str, qualifier: str | None) -> str | None:
        return problem_of(lambda_svc._get_func_record_for_qualifier(name, qualifier)[0])

    def problem_of_change(name: str, data: JsonObject, has_code: bool = True) -> str | None:
        return None if has_local_function.get() else why_function_cannot_run(name, data, has_code)

    def placeholder_functions() -> set[tuple[str, str]]:
        return {
            ('Lambda::Function', name)
            for name, function in lambda_svc._functions.items()
            if function.get('is_placeholder') and problem_of(function)
        }

    def refusal(problem: str | None, code: str = 'InvalidParameterValueException') -> Response | None:
        return lambda_svc.error_response_json(code, problem, 400) if problem else None

    @replaces(lambda_svc, 'handle_request')
    async def handle_request(
        original: Original,
        method: str,
        path: str,
        headers: dict[str, str],
        *more: object,
        **options: object,
    ) -> Response:
        has_local_function.set('x-riparium-local-function' in headers)
        allows_placeholders.set('x-riparium-allow-placeholders' in headers)
        if method != 'GET' and not path.endswith('/invocations'):
            original = placeholders.reporting(original, placeholder_functions)
        return await original(method, path, headers, *more, **options)

    def create_placeholder(original: Original, data: JsonObject) -> Response:
        response = original(data)
        if response[0] == 201:
            lambda_svc._functions[json.loads(response[2])['FunctionName']]['is_placeholder'] = True
        return response

    @replaces(lambda_svc, '_create_function')
    def create(original: Original, data: JsonObject) -> Response | None:
        name, code = data.get('FunctionName', ''), data.get('Code') or {}
        if problem := problem_of_change(name, {**data, **code}):
            return (
                create_placeholder(original, data)
                if allows_placeholders.get()
                else refusal(f'{problem} {PLACEHOLDER_FUNCTION_HINT}')
            )

        has_code = bool(code.get('ZipFile') or code.get('S3Bucket'))  # code_archives.py looks into S3.
        return refusal(problem_of_change(name, {**data, **code}, has_code)) or original(data)

    @replaces(lambda_svc, '_update_code', '_update_config')
    def update(original: Original, name: str, data: JsonObject) -> Response:
        # A function that runs never becomes a placeholder, because a mapping may use it.
        if ('Lambda::Function', name) in placeholder_functions():
            return original(name, data)
        return refusal(problem_of_change(name, data)) or original(name, data)

    @replaces(lambda_svc, '_resolve_existing_esm_function')
    def resolve_mapping_function(
        original: Original, reference: str
    ) -> tuple[str, str | None, Response | None]:
        name, qualifier, error = original(reference)
        return name, qualifier, error or refusal(problem_of_stored(name, qualifier))

    @replaces(lambda_svc, '_get_function_config')
    def get_configuration(original: Original, name: str, qualifier: str | None = None) -> Response:
        status, headers, body = original(name, qualifier)
        if problem := problem_of_stored(name, qualifier):  # The gateway's mappings read this header.
            headers = {**headers, 'x-riparium-cannot-run': urllib.parse.quote(problem)}
        return status, headers, body

    @replaces(lambda_svc, '_invoke')
    async def invoke(
        original: Original,
        name: str,
        event: Json,
        headers: dict[str, str],
        path_qualifier: str | None = None,
        query_params: JsonObject | None = None,
    ) -> Response:
        # This is not a function error, so mappings and Firehose keep their records and their retries.
        problem = problem_of_stored(
            name, path_qualifier or lambda_svc._qp_first(query_params or {}, 'Qualifier') or None
        )
        return refusal(problem, 'InvalidRuntimeException') or await original(
            name, event, headers, path_qualifier, query_params
        )
