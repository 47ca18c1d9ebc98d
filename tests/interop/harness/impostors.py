"""Clients and servers that must not be trusted: those of another user, and an unrelated cluster."""

import os
import subprocess
import sys

from harness.server import ROOT, Server, temporary_state_dir

OTHER_UID = 65534
# Listens as another user as soon as the address is free, and prints what a number of connections send.
IMPOSTOR = """
import contextlib, os, socket, sys
from harness import waiting
for _ in waiting.attempts('the address is free'):
    os.setuid(int(sys.argv[4]))
    with contextlib.suppress(OSError):
        listener = socket.create_server((sys.argv[1], int(sys.argv[2])))
        break
listener.settimeout(60)
for _ in range(int(sys.argv[3])):
    with listener.accept()[0] as connection, contextlib.suppress(ConnectionError):
        sys.stdout.buffer.write(connection.recv(100))
"""
MADE_UP_KEYS = {'AWS_ACCESS_KEY_ID': 'test', 'AWS_SECRET_ACCESS_KEY': 'test'}
# Forwards one connection, so that the server sees a socket of the user who runs this.
RELAY = """
import select, socket, sys
listener = socket.create_server(('127.0.0.1', 0))
listener.settimeout(60)
print(listener.getsockname()[1], flush=True)
ends = [listener.accept()[0], socket.create_connection((sys.argv[1], int(sys.argv[2])))]
while (ready := select.select(ends, [], [], 60)[0]) and (data := ready[0].recv(65536)):
    ends[ready[0] is ends[0]].sendall(data)
"""
WRONG_CLUSTER = 'INCONSISTENT_CLUSTER_ID'


def run_python(code, *arguments, prefix=()):
    return subprocess.check_output(
        [*prefix, sys.executable, '-B', '-c', code, *map(str, arguments)],
        cwd=ROOT / 'tests/interop',
        timeout=120,
    )


def unrelated_server():
    """A cluster that knows nothing of the others, so it takes the first free addresses."""
    return Server('--preset', 'single', environment={**os.environ, 'XDG_STATE_HOME': temporary_state_dir()})
