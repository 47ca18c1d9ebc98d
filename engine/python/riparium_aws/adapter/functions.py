"""Connects MiniStack's Lambda service to the gateway."""

import collections
import contextvars
import http.client
import json
import threading
import time
import urllib.parse
import uuid

from riparium_aws import function_runtime, placeholders
from riparium_aws.adapter.patching import replaces
from riparium_aws.gateway import GatewayError, region_of

PLACEHOLDER_FUNCTION_HINT = (
    'If no mapping needs the function, start the endpoint with --placeholders instead.'
)
RENEW_SECONDS = 3600  # A worker is replaced this long before its credentials expire. A function runs for at most 15 minutes.

# Runs before a Python handler is imported. The librdkafka in confluent-kafka's wheels ignores SSL_CERT_FILE.
CONFLUENT_KAFKA_TRUST = """
import importlib.machinery, os, sys

def with_default_ca(client):
    def __init__(self, *arguments, **options):
        config = dict(*arguments, **options)
        has_own_ca = config.get('ssl.ca.pem') or config.get('ssl.ca.location') not in (None, 'probe')
        if not has_own_ca and 'SSL_CERT_FILE' in os.environ and 'ssl' in str(config.get('security.protocol')).lower():
            config['ssl.ca.location'] = os.environ['SSL_CERT_FILE']
        client.__init__(self, config)
    return type(client.__name__, (client,), {'__init__': __init__})

class ConfluentKafkaLoader(importlib.machinery.ExtensionFileLoader):
    @classmethod
    def find_spec(cls, name, path=None, target=None):
        spec = importlib.machinery.PathFinder.find_spec(name, path) if name == 'confluent_kafka.cimpl' else None
        if spec:
            spec.loader = cls(name, spec.origin)
        return spec

    def exec_module(self, module):
        super().exec_module(module)
        for name in {'Producer', 'Consumer', '_AdminClientImpl'} & vars(module).keys():
            setattr(module, name, with_default_ca(getattr(module, name)))

sys.meta_path.insert(0, ConfluentKafkaLoader)
"""


def worker_environment(config, session):
    """Adds the function's place in the VPC to its session's variables. Without a VpcConfig, it has no subnet and no group."""
    own = (config.get('Environment') or {}).get('Variables') or {}
    variables = {
        name: value
        for name, value in session['environment'].items()
        if name.startswith('AWS_') or name not in own
    }

    vpc = config.get('VpcConfig') or {}
    variables['RIPARIUM_SUBNET'] = (vpc.get('SubnetIds') or [''])[0]
    variables['RIPARIUM_SECURITY_GROUPS'] = ','.join(vpc.get('SecurityGroupIds') or [])
    return variables


def without_keys(session):
    """Returns what is the same in two sessions unless the role or the trusted CAs have changed."""
    return session['arn'], {
        name: value for name, value in session['environment'].items() if not name.startswith('AWS_')
    }


def use_execution_roles(gateway, lambda_service):
    """Starts each worker with the credentials of its function's role, its security groups and the brokers' CAs."""
    from ministack.core import lambda_runtime

    lambda_runtime.execution_credentials = lambda_service.execution_credentials = lambda config: (
        worker_environment(config, gateway.session(config))
    )
    lambda_runtime._PYTHON_WORKER_SCRIPT = CONFLUENT_KAFKA_TRUST + lambda_runtime._PYTHON_WORKER_SCRIPT
    acquire_worker = lambda_service.acquire_worker

    def acquire_with_current_role(name, config, *arguments, **options):
        # MiniStack keeps its workers when a function's role is updated.
        worker, reason = acquire_worker(name, config, *arguments, **options)
        if worker:
            worker.config = {**worker.config, 'Role': config.get('Role')}
        return worker, reason

    lambda_service.acquire_worker = acquire_with_current_role

    def renew_sessions(worker_class):
        spawn, invoke = worker_class._spawn, worker_class.invoke

        def spawn_with_session(worker, *arguments, **options):
            session = gateway.session(worker.config)
            worker.session = without_keys(session), time.time() + session['expiresInSeconds'] - RENEW_SECONDS
            return spawn(worker, *arguments, **options)

        def invoke_with_session(worker, *arguments, **options):
            # A worker's environment cannot change, and its role or a cluster's CA may have been replaced since it started.
            started_with, renew_at = getattr(worker, 'session', (None, None))
            if started_with and (
                time.time() > renew_at or started_with != without_keys(gateway.session(worker.config))
            ):
                worker.kill()
            return invoke(worker, *arguments, **options)

        worker_class._spawn, worker_class.invoke = spawn_with_session, invoke_with_session

    renew_sessions(lambda_runtime.Worker)
    renew_sessions(lambda_runtime.ProvidedWorker)


class FunctionLogs:
    """Sends the output of functions to the gateway's CloudWatch Logs, with the permissions of their roles."""

    def __init__(self, gateway):
        self.gateway, self.stream_id = gateway, uuid.uuid4().hex
        self.invocations = collections.deque(
            maxlen=1000
        )  # The oldest are dropped if the gateway cannot keep up.
        threading.Thread(target=self.send_periodically, daemon=True).start()

    def add(self, function, request_id, output, _failed, duration_ms, **_):
        config = function.get('config') or function
        lines = [
            f'START RequestId: {request_id} Version: {config.get("Version", "$LATEST")}',
            *(output or '')[-256_000:].splitlines(),
            f'END RequestId: {request_id}',
            f'REPORT RequestId: {request_id}\tDuration: {duration_ms} ms',
        ]
        self.invocations.append((config, int(time.time() * 1000), lines))

    def send_periodically(self):
        while True:
            time.sleep(1)

            by_function = {}
            for _ in range(len(self.invocations)):
                config, now, lines = self.invocations.popleft()
                _, events = by_function.setdefault(
                    (config['FunctionArn'], config.get('Version')), (config, [])
                )
                events += [
                    {
                        'timestamp': now,
                        'message': line.encode(errors='replace')[:8000].decode(errors='ignore'),
                    }
                    for line in lines
                    if line
                ]

            for config, events in by_function.values():
                try:
                    self.send(config, sorted(events, key=lambda event: event['timestamp']))
                except (GatewayError, OSError, ValueError, http.client.HTTPException) as error:
                    print(
                        f'The log of {config["FunctionName"]} was not sent to CloudWatch Logs: {error}',
                        flush=True,
                    )

    def send(self, config, events):
        keys = self.gateway.session(config)['environment']
        group = (config.get('LoggingConfig') or {}).get('LogGroup') or f'/aws/lambda/{config["FunctionName"]}'
        stream = (
            time.strftime('%Y/%m/%d/', time.gmtime())
            + f'[{config.get("Version", "$LATEST")}]{self.stream_id}'
        )

        def call(operation, **parameters):
            """Returns False if the group or the stream does not exist."""
            try:
                self.gateway.call(
                    keys,
                    'logs',
                    region_of(config),
                    f'Logs_20140328.{operation}',
                    logGroupName=group,
                    **parameters,
                )
            except GatewayError as error:
                if not error.code.endswith('ResourceNotFoundException'):
                    raise
                return False
            return True

        for first in range(0, len(events), 100):  # A request holds 1 MiB.
            batch = {'logStreamName': stream, 'logEvents': events[first : first + 100]}
            if call('PutLogEvents', **batch):
                continue
            if not call('CreateLogStream', logStreamName=stream):
                call('CreateLogGroup')
                call('CreateLogStream', logStreamName=stream)
            call('PutLogEvents', **batch)


def connect_functions(lambda_service, gateway):
    # MiniStack's own Logs and CloudWatch would grow with each invocation, and no client can read them.
    lambda_service._emit_lambda_logs = lambda_service._emit_lambda_metrics = lambda *_, **__: None
    if gateway:
        use_execution_roles(gateway, lambda_service)
        function_runtime.install()
        lambda_service._emit_lambda_logs = FunctionLogs(gateway).add


def why_function_cannot_run(name, config, has_code=True):
    """Returns the cause and the next step, or None. `config` is a function's configuration, or a change to it."""
    runtime = config.get('Runtime')
    if config.get('ImageUri') or config.get('PackageType') == 'Image':
        cause = 'container images'
    elif config.get('DurableConfig'):
        cause = 'durable functions'
    elif runtime is not None and not runtime.startswith(('python', 'nodejs', 'provided')):
        cause = f'the runtime {runtime}'
    else:
        return (
            None
            if has_code
            else f'The function {name} has no code. Give it a ZipFile, or an S3 object that exists.'
        )

    return (
        f"Riparium's AWS emulator cannot run {cause}. Run the handler as a local command or behind a local URL: "
        f'`ripariumctl aws function create {name} --command COMMAND`, or `--url URL`. Kafka mappings and Firehose then use it.'
    )


def refuse_functions_that_cannot_run(service):
    """MiniStack responds to their invocations with a successful "Mock response", so their events would be lost."""
    has_local_function = contextvars.ContextVar('has_local_function', default=False)
    allows_placeholders = contextvars.ContextVar('allows_placeholders', default=False)

    def problem_of(function):
        config = function and (function.get('config') or function)
        return config and why_function_cannot_run(
            config.get('FunctionName'), config, function.get('code_zip')
        )

    def problem_of_stored(name, qualifier):
        return problem_of(service._get_func_record_for_qualifier(name, qualifier)[0])

    def problem_of_change(name, data, has_code=True):
        return not has_local_function.get() and why_function_cannot_run(name, data, has_code)

    def placeholder_functions():
        return {
            ('Lambda::Function', name)
            for name, function in service._functions.items()
            if function.get('is_placeholder') and problem_of(function)
        }

    def refusal(problem, code='InvalidParameterValueException'):
        return problem and service.error_response_json(code, problem, 400)

    @replaces(service, 'handle_request')
    async def handle_request(original, method, path, headers, *more, **options):
        has_local_function.set('x-riparium-local-function' in headers)
        allows_placeholders.set('x-riparium-allow-placeholders' in headers)
        if method != 'GET' and not path.endswith('/invocations'):
            original = placeholders.reporting(original, placeholder_functions)
        return await original(method, path, headers, *more, **options)

    def create_placeholder(original, data):
        response = original(data)
        if response[0] == 201:
            service._functions[json.loads(response[2])['FunctionName']]['is_placeholder'] = True
        return response

    @replaces(service, '_create_function')
    def create(original, data):
        code = data.get('Code') or {}
        if problem := problem_of_change(data.get('FunctionName'), {**data, **code}):
            return (
                create_placeholder(original, data)
                if allows_placeholders.get()
                else refusal(f'{problem} {PLACEHOLDER_FUNCTION_HINT}')
            )

        has_code = code.get('ZipFile') or service._fetch_code_from_s3(
            code.get('S3Bucket'), code.get('S3Key'), code.get('S3ObjectVersion')
        )
        return refusal(problem_of_change(data.get('FunctionName'), {**data, **code}, has_code)) or original(
            data
        )

    @replaces(service, '_update_code', '_update_config')
    def update(original, name, data):
        # A function that runs never becomes a placeholder, because a mapping may use it.
        if ('Lambda::Function', name) in placeholder_functions():
            return original(name, data)
        return refusal(problem_of_change(name, data)) or original(name, data)

    @replaces(service, '_resolve_existing_esm_function')
    def resolve_mapping_function(original, reference):
        name, qualifier, error = original(reference)
        return name, qualifier, error or refusal(problem_of_stored(name, qualifier))

    @replaces(service, '_get_function_config')
    def get_configuration(original, name, qualifier=None):
        status, headers, body = original(name, qualifier)
        if problem := problem_of_stored(name, qualifier):  # The gateway's mappings read this header.
            headers = {**headers, 'x-riparium-cannot-run': urllib.parse.quote(problem)}
        return status, headers, body

    @replaces(service, '_invoke')
    async def invoke(original, name, event, headers, path_qualifier=None, query_params=None):
        # This is not a function error, so mappings and Firehose keep their records and do not use up their retries.
        problem = problem_of_stored(
            name, path_qualifier or service._qp_first(query_params or {}, 'Qualifier') or None
        )
        return refusal(problem, 'InvalidRuntimeException') or await original(
            name, event, headers, path_qualifier, query_params
        )

    @replaces(service, '_execute_function_dispatch')
    def execute(original, function, *more):
        if problem := problem_of(function):  # MiniStack's own triggers do not go through Invoke.
            print(problem, flush=True)
            return {'body': {'errorType': 'Runtime.InvalidRuntime', 'errorMessage': problem}, 'error': True}
        return original(function, *more)
