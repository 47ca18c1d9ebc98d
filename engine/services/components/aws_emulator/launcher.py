"""Runs MiniStack on a Unix socket, and saves its state after changes instead of only at shutdown.

Usage: launcher.py USE_LOCK SOCKET_NAME, in the folder of the socket. It uses internals of the pinned MiniStack version,
which tests/interop/aws_services/emulator_test.py and components_slow_test.py exercise. With AWS_ENDPOINT_URL and RIPARIUM_CREDENTIALS_FILE, which holds the
root's key, functions get their credentials from the gateway and send their logs to it.
"""
import asyncio
import collections
import configparser
import contextlib
import contextvars
import errno
import fcntl
import glob
import http.client
import json
import logging
import os
import re
import shutil
import signal
import socket
import socketserver
import sys
import threading
import time
import urllib.parse
import uuid

import deliveries
import function_runtime
import networks
import placeholders
import routing
import security_groups
import stacks
from patching import replaces

READ_ACTION = re.compile('Get|List|Describe|Query|Scan|BatchGet|TransactGet')
DATA_ACTION = re.compile('SendMessage|ReceiveMessage|DeleteMessage|ChangeMessage|Publish|PutRecord|PutEvents|PutLogEvents|'
                         '(Put|Update|Delete)Item|Batch|Transact|Execute')
PLACEHOLDER_FUNCTION_HINT = 'If no mapping needs the function, start the endpoint with --placeholders instead.'
DATA_SAVE_SECONDS = 2
RENEW_SECONDS = 3600  # A worker is replaced this long before its credentials expire. A function runs for at most 15 minutes.

# Runs before a Python handler is imported. The librdkafka in confluent-kafka's wheels ignores SSL_CERT_FILE.
CONFLUENT_KAFKA_TRUST = '''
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
'''

write_errors = contextvars.ContextVar('write_errors', default=None)


def lock(path, mode):
    """Holds the lock until this process ends. Child processes do not inherit it."""
    descriptor = os.open(path, os.O_RDONLY | os.O_CREAT, 0o600)
    try:
        fcntl.flock(descriptor, mode | fcntl.LOCK_NB)
    except BlockingIOError:
        print(f'Waiting for another process to release {path}', flush=True)
        fcntl.flock(descriptor, mode)


def is_open_in_descendant(target):
    """Whether a process that this one has started, directly or not, has a descriptor that links to `target`."""
    children = collections.defaultdict(list)
    for pid in filter(str.isdigit, os.listdir('/proc')):
        with contextlib.suppress(OSError, IndexError), open(f'/proc/{pid}/stat', 'rb') as stat:
            children[int(stat.read().rpartition(b')')[2].split()[1])].append(int(pid))

    descendants = children.pop(os.getpid(), [])
    for pid in descendants:
        descendants += children.pop(pid, [])
        for link in glob.glob(f'/proc/{pid}/fd/*'):
            with contextlib.suppress(OSError):
                if os.readlink(link) == target:
                    return True

    return False


def restrict_ports():
    """Refuses TCP ports, except the Runtime API that a `provided` function polls, which then serves only functions."""
    bind = socket.socket.bind

    def guarded_bind(self, address):
        if self.family != socket.AF_UNIX and tuple(address) != ('127.0.0.1', 0):
            raise OSError(errno.EACCES, 'Riparium does not let the AWS emulator open network ports')
        bind(self, address)

    def is_function(server, _request, client):
        ends = [f'0100007F:{port:04X}' for port in (client[1], server.server_address[1])]
        with open('/proc/net/tcp') as table:
            return any(row[1:3] == ends and is_open_in_descendant(f'socket:[{row[9]}]') for row in map(str.split, table))

    socket.socket.bind = guarded_bind
    socketserver.TCPServer.verify_request = is_function


def change_made_by(service, method, path, headers, body, query):
    """Returns 'configuration', 'data' or None."""
    if service == 's3':
        if method in ('GET', 'HEAD'):
            return None
        return 'data' if '/' in path.strip('/') or 'delete' in query else 'configuration'
    if service == 'lambda' and re.search('/(invocations|invoke-async|response-streaming-invocations)/?$', path):
        return None

    action = headers.get('x-amz-target', '').rpartition('.')[2] or ''.join(query.get('Action', ''))
    if not action and (match := re.search(rb'(?:^|&)Action=(\w+)', body or b'')):
        action = match[1].decode()

    if READ_ACTION.match(action) or (not action and method in ('GET', 'HEAD')):
        return None
    return 'data' if DATA_ACTION.match(action) else 'configuration'


def storage_failure(service, headers, cause):
    message = f'The AWS emulator could not write to its folder: {cause}. Free some disk space and try again.'
    if service == 'lambda' or 'x-amz-target' in headers:
        body = json.dumps({'__type': 'InternalFailure', 'message': message})
        return 500, {'Content-Type': 'application/json', 'x-amzn-ErrorType': 'InternalFailure'}, body.encode()
    from xml.sax.saxutils import escape
    error = f'<Error><Code>InternalError</Code><Message>{escape(message)}</Message></Error>'
    wrapper = {'s3': '{}', 'ec2': '<Response><Errors>{}</Errors></Response>'}.get(service, '<ErrorResponse>{}</ErrorResponse>')
    return 500, {'Content-Type': 'application/xml'}, wrapper.format(error).encode()


def note_write_error(record):
    """A log filter. MiniStack only logs a failed write, and would report success to the client."""
    errors = write_errors.get()
    if errors is not None and record.levelno >= logging.WARNING and re.search('(?i)failed to (persist|save)', str(record.msg)):
        errors.append(record.args[-1])
    return record.levelno >= logging.WARNING or record.name != 'persistence'


class GatewayError(Exception):
    def __init__(self, code, message):
        super().__init__(message)
        self.code = code


class Gateway:
    """Calls Riparium's AWS endpoint. The calls block, so the event loop must make none that is forwarded to the emulator."""

    def __init__(self, url, credentials_file):
        self.url = url
        parser = configparser.ConfigParser(interpolation=None)
        parser.read(credentials_file)
        self.root = {name.upper(): value for name, value in parser['default'].items()}

    def call(self, keys, service, region, target, **parameters):
        from botocore import auth, awsrequest, credentials

        body = json.dumps(parameters).encode()
        request = awsrequest.AWSRequest('POST', self.url, {'X-Amz-Target': target, 'Content-Type': 'application/x-amz-json-1.1'}, body)
        signer = credentials.Credentials(keys['AWS_ACCESS_KEY_ID'], keys['AWS_SECRET_ACCESS_KEY'], keys.get('AWS_SESSION_TOKEN'))
        auth.SigV4Auth(signer, service, region).add_auth(request)

        connection = http.client.HTTPConnection(urllib.parse.urlsplit(self.url).netloc, timeout=20)
        try:
            connection.request('POST', '/', body, dict(request.headers))
            response = connection.getresponse()
            result = json.loads(response.read() or '{}')
        finally:
            connection.close()

        if response.status != 200:
            raise GatewayError(result.get('__type', ''), result.get('message') or result.get('Message'))
        return result

    def session(self, config):
        """Returns the `arn`, `expiresInSeconds` and `environment` of a new session of a function's execution role."""
        return self.call(self.root, 'riparium', region_of(config), 'Riparium.GetFunctionCredentials',
                         functionName=config['FunctionName'], roleArn=config.get('Role') or '')


def region_of(config):
    return config['FunctionArn'].split(':')[3]


def worker_environment(config, session):
    """Adds the function's place in the VPC to its session's variables. Without a VpcConfig, it has no subnet and no group."""
    own = (config.get('Environment') or {}).get('Variables') or {}
    variables = {name: value for name, value in session['environment'].items() if name.startswith('AWS_') or name not in own}

    vpc = config.get('VpcConfig') or {}
    variables['RIPARIUM_SUBNET'] = (vpc.get('SubnetIds') or [''])[0]
    variables['RIPARIUM_SECURITY_GROUPS'] = ','.join(vpc.get('SecurityGroupIds') or [])
    return variables


def without_keys(session):
    """Returns what is the same in two sessions unless the role or the trusted CAs have changed."""
    return session['arn'], {name: value for name, value in session['environment'].items() if not name.startswith('AWS_')}


def use_execution_roles(gateway, lambda_service):
    """Starts each worker with the credentials of its function's role, its security groups and the brokers' CAs."""
    from ministack.core import lambda_runtime
    lambda_runtime.execution_credentials = lambda_service.execution_credentials = lambda config: worker_environment(config, gateway.session(config))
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
            if started_with and (time.time() > renew_at or started_with != without_keys(gateway.session(worker.config))):
                worker.kill()
            return invoke(worker, *arguments, **options)

        worker_class._spawn, worker_class.invoke = spawn_with_session, invoke_with_session

    renew_sessions(lambda_runtime.Worker)
    renew_sessions(lambda_runtime.ProvidedWorker)


class FunctionLogs:
    """Sends the output of functions to the gateway's CloudWatch Logs, with the permissions of their roles."""

    def __init__(self, gateway):
        self.gateway, self.stream_id = gateway, uuid.uuid4().hex
        self.invocations = collections.deque(maxlen=1000)  # The oldest are dropped if the gateway cannot keep up.
        threading.Thread(target=self.send_periodically, daemon=True).start()

    def add(self, function, request_id, output, _failed, duration_ms, **_):
        config = function.get('config') or function
        lines = [f'START RequestId: {request_id} Version: {config.get("Version", "$LATEST")}', *(output or '')[-256_000:].splitlines(),
                 f'END RequestId: {request_id}', f'REPORT RequestId: {request_id}\tDuration: {duration_ms} ms']
        self.invocations.append((config, int(time.time() * 1000), lines))

    def send_periodically(self):
        while True:
            time.sleep(1)

            by_function = {}
            for _ in range(len(self.invocations)):
                config, now, lines = self.invocations.popleft()
                _, events = by_function.setdefault((config['FunctionArn'], config.get('Version')), (config, []))
                events += [{'timestamp': now, 'message': line.encode(errors='replace')[:8000].decode(errors='ignore')} for line in lines if line]

            for config, events in by_function.values():
                try:
                    self.send(config, sorted(events, key=lambda event: event['timestamp']))
                except (GatewayError, OSError, ValueError, http.client.HTTPException) as error:
                    print(f'The log of {config["FunctionName"]} was not sent to CloudWatch Logs: {error}', flush=True)

    def send(self, config, events):
        keys = self.gateway.session(config)['environment']
        group = (config.get('LoggingConfig') or {}).get('LogGroup') or f'/aws/lambda/{config["FunctionName"]}'
        stream = time.strftime('%Y/%m/%d/', time.gmtime()) + f'[{config.get("Version", "$LATEST")}]{self.stream_id}'

        def call(operation, **parameters):
            """Returns False if the group or the stream does not exist."""
            try:
                self.gateway.call(keys, 'logs', region_of(config), f'Logs_20140328.{operation}', logGroupName=group, **parameters)
            except GatewayError as error:
                if not error.code.endswith('ResourceNotFoundException'):
                    raise
                return False
            return True

        for first in range(0, len(events), 100):  # A request holds 1 MiB.
            batch = {'logStreamName': stream, 'logEvents': events[first:first + 100]}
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
        return None if has_code else f'The function {name} has no code. Give it a ZipFile, or an S3 object that exists.'

    return (f"Riparium's AWS emulator cannot run {cause}. Run the handler as a local command or behind a local URL: "
            f'`ripariumctl aws function create {name} --command COMMAND`, or `--url URL`. Kafka mappings and Firehose then use it.')


def refuse_functions_that_cannot_run(service):
    """MiniStack responds to their invocations with a successful "Mock response", so their events would be lost."""
    has_local_function = contextvars.ContextVar('has_local_function', default=False)
    allows_placeholders = contextvars.ContextVar('allows_placeholders', default=False)

    def problem_of(function):
        config = function and (function.get('config') or function)
        return config and why_function_cannot_run(config.get('FunctionName'), config, function.get('code_zip'))

    def problem_of_stored(name, qualifier):
        return problem_of(service._get_func_record_for_qualifier(name, qualifier)[0])

    def problem_of_change(name, data, has_code=True):
        return not has_local_function.get() and why_function_cannot_run(name, data, has_code)

    def placeholder_functions():
        return {('Lambda::Function', name) for name, function in service._functions.items() if function.get('is_placeholder') and problem_of(function)}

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
            return create_placeholder(original, data) if allows_placeholders.get() else refusal(f'{problem} {PLACEHOLDER_FUNCTION_HINT}')

        has_code = code.get('ZipFile') or service._fetch_code_from_s3(code.get('S3Bucket'), code.get('S3Key'), code.get('S3ObjectVersion'))
        return refusal(problem_of_change(data.get('FunctionName'), {**data, **code}, has_code)) or original(data)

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
        problem = problem_of_stored(name, path_qualifier or service._qp_first(query_params or {}, 'Qualifier') or None)
        return refusal(problem, 'InvalidRuntimeException') or await original(name, event, headers, path_qualifier, query_params)

    @replaces(service, '_execute_function_dispatch')
    def execute(original, function, *more):
        if problem := problem_of(function):  # MiniStack's own triggers do not go through Invoke.
            print(problem, flush=True)
            return {'body': {'errorType': 'Runtime.InvalidRuntime', 'errorMessage': problem}, 'error': True}
        return original(function, *more)


def keep_parent_shards(service):
    """Closes a shard that is split or merged, as Kinesis does. MiniStack deletes it with its records."""

    def open_shards(stream):
        return {name: shard for name, shard in stream['shards'].items() if 'ending_sequence_number' not in shard}

    def with_changes(response, change):
        if response[0] != 200:
            return response
        result = json.loads(response[2])
        change(result)
        return service.json_response(result)

    @replaces(service, '_split_shard', '_merge_shards')
    def reshard(original, data):
        _, stream = service._resolve_stream(data)
        if not stream:
            return original(data)
        before, end = stream['shards'], service._next_sequence_number()
        stream['shards'] = open_shards(stream)
        try:
            return original(data)
        finally:
            for name in before.keys() - stream['shards'].keys():
                before[name].setdefault('ending_sequence_number', end)
            stream['shards'] = {**before, **stream['shards']}

    @replaces(service, '_route_to_shard')
    def route(original, hash_key, stream):
        return original(hash_key, {'shards': open_shards(stream)})

    @replaces(service, '_shard_out')
    def describe_shard(original, name, shard):
        result = original(name, shard)
        if 'ending_sequence_number' in shard:
            result['SequenceNumberRange']['EndingSequenceNumber'] = shard['ending_sequence_number']
        return result

    @replaces(service, '_describe_stream_summary')
    def describe_summary(original, data):
        return with_changes(original(data), lambda result: result['StreamDescriptionSummary'].update(
            OpenShardCount=len(open_shards(service._resolve_stream(data)[1]))))

    @replaces(service, '_get_records')
    def get_records(original, data):
        def end_closed_shard(result):
            iterator = service._shard_iterators[result['NextShardIterator']]
            stream, parent = service._streams[iterator['stream']], iterator['shard_id']
            if result['Records'] or parent in open_shards(stream):
                return
            del result['NextShardIterator']
            for name, shard in stream['shards'].items():
                parents = [shard[key] for key in ('parent_shard_id', 'adjacent_parent_shard_id') if shard.get(key)]
                if parent in parents:
                    result.setdefault('ChildShards', []).append(
                        {'ShardId': name, 'ParentShards': parents, 'HashKeyRange': service._shard_out(name, shard)['HashKeyRange']})
        return with_changes(original(data), end_closed_shard)


def default_to_managed_key(s3):
    """An upload with SSE-KMS and no key uses the AWS managed key. CDK uploads its assets so, and MiniStack refuses them."""
    @replaces(s3, '_resolve_sse_write_headers')
    def resolve(original, headers, bucket):
        return original({'x-amz-server-side-encryption-aws-kms-key-id': 'alias/aws/s3', **headers}, bucket)


class StateSaver:
    """Saves configuration before the response is sent, and messages, records and items within seconds."""

    def __init__(self, app, gateway):
        self.app, self.gateway = app, gateway
        self.has_functions = False
        self.unsaved = set()
        self.services = {module: service for service, module in app._state_map.items()}
        self.load_module, app._get_module = app._get_module, self.get_module
        self.load_state, app._load_persisted_state = app._load_persisted_state, self.restore
        self.restored = False
        for name in ('persistence', 's3'):
            logging.getLogger(name).addFilter(note_write_error)

    def get_module(self, name):
        module = self.load_module(name)
        if name in self.services and hasattr(module, 'handle_request'):
            if name == 'ec2':
                security_groups.install(module)
                networks.install(module)
            if name == 'apigateway':  # It calls this module without loading it through here.
                self.get_module('apigateway_v1')
            placeholders.install(name, module)
            deliveries.install(name, module, self.gateway)
            module.handle_request = self.saving(self.services.pop(name), module.handle_request)
            if name == 'kinesis':
                keep_parent_shards(module)
            if name == 's3':
                default_to_managed_key(module)

        if name == 'lambda_svc' and not self.has_functions:
            self.has_functions = True
            refuse_functions_that_cannot_run(module)
            connect_functions(module, self.gateway)

        return module

    def saving(self, service, handler):
        async def handle_request(method, path, headers, body, query_params, *more, **options):
            if service == 'sqs' and 'x-riparium-forwarded' in headers:  # Queue URLs are made from the host that the client called.
                headers = {**headers, 'host': headers['x-riparium-forwarded']}

            errors = []
            token = write_errors.set(errors)
            try:
                response = await handler(method, path, headers, body, query_params, *more, **options)

                change = change_made_by(service, method, path, headers, body, query_params)
                if change:
                    self.unsaved.update((service, 'sqs') if service == 'sns' else (service,))
                if change == 'configuration':
                    self.save({service})
            finally:
                write_errors.reset(token)

            return storage_failure(service, headers, errors[0]) if errors else response

        return handle_request

    def restore(self):
        self.load_state()
        self.restored = True
        # A function is saved while it is Pending, and the timer that activates it did not survive.
        lambda_service = 'ministack.services.lambda_svc' in sys.modules and self.get_module('lambda_svc')
        for function in lambda_service._functions._data.values() if lambda_service else ():
            for config in [function['config'], *(version['config'] for version in function.get('versions', {}).values())]:
                if config.get('State') == 'Pending':
                    config.update(State='Active', LastUpdateStatus='Successful', StateReason='', StateReasonCode='',
                                  LastUpdateStatusReason='', LastUpdateStatusReasonCode='')

    def save(self, services=None):
        if self.restored:
            loaded = self.app._build_persistence_save_dict()
            self.app.save_all({name: state for name, state in loaded.items() if services is None or name in services})

    async def save_periodically(self):
        seconds = 0
        while True:
            await asyncio.sleep(max(DATA_SAVE_SECONDS, 20 * seconds))  # Saving a large state blocks all requests.

            started = time.monotonic()
            services, self.unsaved = self.unsaved, set()

            errors = []
            write_errors.set(errors)
            self.save(services)
            if errors:  # The disk may have room again by the next time.
                self.unsaved |= services

            seconds = time.monotonic() - started


def remove_temporary_files():
    shutil.rmtree(os.environ['TMPDIR'], ignore_errors=True)
    for path in glob.glob('*.sock'):
        os.unlink(path)


async def serve(socket_name):
    import hypercorn.asyncio
    import hypercorn.config
    from ministack import app

    routing.install(app)
    stacks.install(app)
    placeholders.scaling.install(app)
    url, credentials_file = os.environ.get('AWS_ENDPOINT_URL'), os.environ.pop('RIPARIUM_CREDENTIALS_FILE', None)
    saver = StateSaver(app, Gateway(url, credentials_file) if url and credentials_file else None)

    def save_and_exit():
        # An orderly shutdown would first wait for running functions, and might be killed before it saves.
        saver.save()
        remove_temporary_files()
        os._exit(0)

    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, save_and_exit)
    config = hypercorn.config.Config()
    config.bind = [f'unix:{socket_name}']  # A relative path, because a socket address holds only 107 bytes.
    config.keep_alive_timeout = 3600
    config.keep_alive_max_requests = sys.maxsize
    config.errorlog = logging.getLogger('hypercorn')
    await asyncio.gather(hypercorn.asyncio.serve(app.app, config, shutdown_trigger=asyncio.Event().wait), saver.save_periodically())


def main(use_lock, socket_name):
    os.umask(0o077)
    lock(use_lock, fcntl.LOCK_SH)
    if not os.path.isdir(os.environ['PYTHONPATH']):
        sys.exit('The component was removed. Run: ripariumctl components install aws-emulator')
    lock(os.path.abspath('state.lock'), fcntl.LOCK_EX)

    remove_temporary_files()
    os.makedirs(os.environ['TMPDIR'], exist_ok=True)

    sys.modules['docker'] = None  # Importing it fails, even if the system has it.
    restrict_ports()

    asyncio.run(serve(socket_name))


if __name__ == '__main__':
    main(*sys.argv[1:])
