"""Runs MiniStack on a Unix socket, and saves its state after changes instead of only at shutdown.

Usage: launcher.py USE_LOCK SOCKET_NAME, in the folder of the socket. It uses internals of the pinned MiniStack version,
which tests/interop/components_slow_test.py exercises.
"""
import asyncio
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

READ_ACTION = re.compile('Get|List|Describe|Query|Scan|BatchGet|TransactGet')
DATA_ACTION = re.compile('SendMessage|ReceiveMessage|DeleteMessage|ChangeMessage|Publish|PutRecord|PutEvents|PutLogEvents|'
                         '(Put|Update|Delete)Item|Batch|Transact|Execute')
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


def restrict_ports():
    """Refuses TCP ports, except the Runtime API that a `provided` function polls, which then serves only this user."""
    bind = socket.socket.bind

    def guarded_bind(self, address):
        if self.family != socket.AF_UNIX and tuple(address) != ('127.0.0.1', 0):
            raise OSError(errno.EACCES, 'Riparium does not let the AWS emulator open network ports')
        bind(self, address)

    def is_own_user(server, _request, client):
        ends = [f'0100007F:{port:04X}' for port in (client[1], server.server_address[1])]
        with open('/proc/net/tcp') as table:
            return any(row[1:3] == ends and row[7] == str(os.geteuid()) for row in map(str.split, table))

    socket.socket.bind = guarded_bind
    socketserver.TCPServer.verify_request = is_own_user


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


class StateSaver:
    """Saves configuration before the response is sent, and messages, records and items within seconds."""

    def __init__(self, app):
        self.app = app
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
            module.handle_request = self.saving(self.services.pop(name), module.handle_request)
        if name == 'lambda_svc':
            # MiniStack's own Logs and CloudWatch would grow with each invocation, and no client can read them.
            module._emit_lambda_logs = module._emit_lambda_metrics = lambda *_, **__: None
        return module

    def saving(self, service, handler):
        async def handle_request(method, path, headers, body, query_params, *more, **options):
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
        lambda_service = sys.modules.get('ministack.services.lambda_svc')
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

    saver = StateSaver(app)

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
