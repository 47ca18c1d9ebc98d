"""Keeps other programs and users from reaching the emulator without the gateway."""

import contextlib
import errno
import glob
import os
import socket
import socketserver
from collections.abc import Iterator
from typing import Any


def is_connected_from_session(session_id: int, client_port: int, server_port: int) -> bool:
    """Whether a process of the POSIX session has the client's end of this loopback connection."""
    ends = [f'0100007F:{port:04X}' for port in (client_port, server_port)]
    with open('/proc/net/tcp') as table:
        sockets = {f'socket:[{row[9]}]' for row in map(str.split, table) if row[1:3] == ends}

    for pid in filter(str.isdigit, os.listdir('/proc')):
        with contextlib.suppress(OSError):
            if os.getsid(int(pid)) == session_id and sockets.intersection(open_files(pid)):
                return True
    return False


def open_files(pid: str) -> Iterator[str]:
    for link in glob.glob(f'/proc/{pid}/fd/*'):
        with contextlib.suppress(OSError):
            yield os.readlink(link)


def restrict_ports() -> None:
    """Refuses TCP ports, except those of Lambda's Runtime API, which checks its own clients."""
    bind = socket.socket.bind

    def guarded_bind(self: socket.socket, address: Any) -> None:
        if self.family != socket.AF_UNIX and tuple(address) != ('127.0.0.1', 0):
            raise OSError(errno.EACCES, 'Riparium does not let the AWS emulator open network ports')
        bind(self, address)

    setattr(socket.socket, 'bind', guarded_bind)
    setattr(socketserver.TCPServer, 'verify_request', lambda *_: False)
