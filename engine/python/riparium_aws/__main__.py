"""Runs MiniStack on a Unix socket, and saves its state after changes instead of only at shutdown.

Usage: python3 -m riparium_aws USE_LOCK SOCKET_NAME, in the folder of the socket. It uses internals of the pinned MiniStack version,
which tests/interop/aws_services/emulator_test.py and components_slow_test.py exercise. With AWS_ENDPOINT_URL and RIPARIUM_CREDENTIALS_FILE, which holds the
root's key, functions get their credentials from the gateway and send their logs to it.
"""

import asyncio
import collections
import contextlib
import contextvars
import errno
import fcntl
import glob
import json
import logging
import os
import re
import shutil
import signal
import socket
import socketserver
import sys
import time

from riparium_aws import (
    deliveries,
    networks,
    placeholders,
    routing,
    security_groups,
    stacks,
)
from riparium_aws.adapter.functions import connect_functions, refuse_functions_that_cannot_run
from riparium_aws.adapter.patching import replaces
from riparium_aws.gateway import Gateway

READ_ACTION = re.compile('Get|List|Describe|Query|Scan|BatchGet|TransactGet')
DATA_ACTION = re.compile(
    'SendMessage|ReceiveMessage|DeleteMessage|ChangeMessage|Publish|PutRecord|PutEvents|PutLogEvents|'
    '(Put|Update|Delete)Item|Batch|Transact|Execute'
)
DATA_SAVE_SECONDS = 2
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
            return any(
                row[1:3] == ends and is_open_in_descendant(f'socket:[{row[9]}]')
                for row in map(str.split, table)
            )

    socket.socket.bind = guarded_bind
    socketserver.TCPServer.verify_request = is_function


def change_made_by(service, method, path, headers, body, query):
    """Returns 'configuration', 'data' or None."""
    if service == 's3':
        if method in ('GET', 'HEAD'):
            return None
        return 'data' if '/' in path.strip('/') or 'delete' in query else 'configuration'
    if service == 'lambda' and re.search(
        '/(invocations|invoke-async|response-streaming-invocations)/?$', path
    ):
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
    wrapper = {'s3': '{}', 'ec2': '<Response><Errors>{}</Errors></Response>'}.get(
        service, '<ErrorResponse>{}</ErrorResponse>'
    )
    return 500, {'Content-Type': 'application/xml'}, wrapper.format(error).encode()


def note_write_error(record):
    """A log filter. MiniStack only logs a failed write, and would report success to the client."""
    errors = write_errors.get()
    if (
        errors is not None
        and record.levelno >= logging.WARNING
        and re.search('(?i)failed to (persist|save)', str(record.msg))
    ):
        errors.append(record.args[-1])
    return record.levelno >= logging.WARNING or record.name != 'persistence'


def keep_parent_shards(service):
    """Closes a shard that is split or merged, as Kinesis does. MiniStack deletes it with its records."""

    def open_shards(stream):
        return {
            name: shard for name, shard in stream['shards'].items() if 'ending_sequence_number' not in shard
        }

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
        return with_changes(
            original(data),
            lambda result: result['StreamDescriptionSummary'].update(
                OpenShardCount=len(open_shards(service._resolve_stream(data)[1]))
            ),
        )

    @replaces(service, '_get_records')
    def get_records(original, data):
        def end_closed_shard(result):
            iterator = service._shard_iterators[result['NextShardIterator']]
            stream, parent = service._streams[iterator['stream']], iterator['shard_id']
            if result['Records'] or parent in open_shards(stream):
                return
            del result['NextShardIterator']
            for name, shard in stream['shards'].items():
                parents = [
                    shard[key] for key in ('parent_shard_id', 'adjacent_parent_shard_id') if shard.get(key)
                ]
                if parent in parents:
                    result.setdefault('ChildShards', []).append(
                        {
                            'ShardId': name,
                            'ParentShards': parents,
                            'HashKeyRange': service._shard_out(name, shard)['HashKeyRange'],
                        }
                    )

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
            if (
                service == 'sqs' and 'x-riparium-forwarded' in headers
            ):  # Queue URLs are made from the host that the client called.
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
            for config in [
                function['config'],
                *(version['config'] for version in function.get('versions', {}).values()),
            ]:
                if config.get('State') == 'Pending':
                    config.update(
                        State='Active',
                        LastUpdateStatus='Successful',
                        StateReason='',
                        StateReasonCode='',
                        LastUpdateStatusReason='',
                        LastUpdateStatusReasonCode='',
                    )

    def save(self, services=None):
        if self.restored:
            loaded = self.app._build_persistence_save_dict()
            self.app.save_all(
                {name: state for name, state in loaded.items() if services is None or name in services}
            )

    async def save_periodically(self):
        seconds = 0
        while True:
            await asyncio.sleep(
                max(DATA_SAVE_SECONDS, 20 * seconds)
            )  # Saving a large state blocks all requests.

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
    url, credentials_file = (
        os.environ.get('AWS_ENDPOINT_URL'),
        os.environ.pop('RIPARIUM_CREDENTIALS_FILE', None),
    )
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
    await asyncio.gather(
        hypercorn.asyncio.serve(app.app, config, shutdown_trigger=asyncio.Event().wait),
        saver.save_periodically(),
    )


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
