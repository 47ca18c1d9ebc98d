"""Keeps other programs and users from reaching the emulator without the gateway."""

import collections
import contextlib
import errno
import glob
import os
import socket
import socketserver
from typing import Any


def is_open_in_descendant(target: str) -> bool:
    """Whether a descendant of this process has a descriptor that links to `target`."""
    children = collections.defaultdict(list)
    for pid in filter(str.isdigit, os.listdir('/proc')):
        with contextlib.suppress(OSError, IndexError), open(f'/proc/{pid}/stat', 'rb') as stat:
            children[int(stat.read().rpartition(b')')[2].split()[1])].append(int(pid))

    descendants = children.pop(os.getpid(), [])
    for child in descendants:
        descendants += children.pop(child, [])
        for link in glob.glob(f'/proc/{child}/fd/*'):
            with contextlib.suppress(OSError):
                if os.readlink(link) == target:
                    return True

    return False


def restrict_ports() -> None:
    """Refuses TCP ports, except those of Lambda's Runtime API, which then serves only functions."""
    bind = socket.socket.bind

    def guarded_bind(self: socket.socket, address: Any) -> None:
        if self.family != socket.AF_UNIX and tuple(address) != ('127.0.0.1', 0):
            raise OSError(errno.EACCES, 'Riparium does not let the AWS emulator open network ports')
        bind(self, address)

    def is_function(server: socketserver.TCPServer, _request: object, client: Any) -> bool:
        ends = [f'0100007F:{port:04X}' for port in (client[1], server.server_address[1])]
        with open('/proc/net/tcp') as table:
            return any(
                row[1:3] == ends and is_open_in_descendant(f'socket:[{row[9]}]')
                for row in map(str.split, table)
            )

    setattr(socket.socket, 'bind', guarded_bind)
    setattr(socketserver.TCPServer, 'verify_request', is_function)
