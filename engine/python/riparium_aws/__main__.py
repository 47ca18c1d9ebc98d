"""Runs the AWS emulator on a Unix socket.

Usage: python3 -m riparium_aws USE_LOCK SOCKET_NAME, in the folder of the socket.
AWS_ENDPOINT_URL names the gateway, and RIPARIUM_CREDENTIALS_FILE holds the root's key. Both are unset while
the endpoint is off.
"""

import asyncio
import fcntl
import glob
import logging
import os
import shutil
import signal
import sys

from riparium_aws.gateway import Gateway
from riparium_aws.ports import restrict_ports


def lock(path: str, mode: int) -> None:
    """Holds the lock until this process ends. Child processes do not inherit it."""
    descriptor = os.open(path, os.O_RDONLY | os.O_CREAT, 0o600)
    try:
        fcntl.flock(descriptor, mode | fcntl.LOCK_NB)
    except BlockingIOError:
        print(f'Waiting for another process to release {path}', flush=True)
        fcntl.flock(descriptor, mode)


def remove_temporary_files() -> None:
    shutil.rmtree(os.environ['TMPDIR'], ignore_errors=True)
    for path in glob.glob('*.sock'):
        os.unlink(path)


def find_gateway() -> Gateway | None:
    url = os.environ.get('AWS_ENDPOINT_URL')
    credentials_file = os.environ.pop('RIPARIUM_CREDENTIALS_FILE', None)
    return Gateway(url, credentials_file) if url and credentials_file else None


async def serve(socket_name: str) -> None:
    # The component's packages may be imported only once main() holds its lock.
    import hypercorn.asyncio
    import hypercorn.config

    from riparium_aws.adapter.emulator import Emulator

    try:
        emulator = Emulator(find_gateway())
    except OSError as error:
        sys.exit(str(error))

    def save_and_exit() -> None:
        # An orderly shutdown would first wait for running functions, and might be killed before it saves.
        emulator.state.save_all()
        remove_temporary_files()
        os._exit(0)

    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, save_and_exit)

    config = hypercorn.config.Config()
    config.bind = [f'unix:{socket_name}']  # A relative path, because a socket address holds only 107 bytes.
    config.keep_alive_timeout = 3600
    config.keep_alive_max_requests = sys.maxsize
    config.errorlog = logging.getLogger('hypercorn')
    await hypercorn.asyncio.serve(emulator.application, config, shutdown_trigger=asyncio.Event().wait)


def main(use_lock: str, socket_name: str) -> None:
    os.umask(0o077)
    lock(use_lock, fcntl.LOCK_SH)
    if not os.path.isdir(os.environ['PYTHONPATH']):
        sys.exit('The component was removed. Run: ripariumctl components install aws-emulator')
    lock(os.path.abspath('state.lock'), fcntl.LOCK_EX)

    remove_temporary_files()
    os.makedirs(os.environ['TMPDIR'], exist_ok=True)

    # Importing docker then fails, even if the system has it.
    sys.modules['docker'] = None  # type: ignore[assignment]
    restrict_ports()

    asyncio.run(serve(socket_name))


if __name__ == '__main__':
    main(*sys.argv[1:])
