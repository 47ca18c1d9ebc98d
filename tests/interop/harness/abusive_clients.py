"""Clients that stall or abort their connections to a secured cluster."""

import contextlib
import resource
import socket
import ssl
import struct

from harness.framing import frame
from harness.raw_client import first_address

SERVER_ARGS = (
    '--preset',
    'single',
    '--listeners',
    'plaintext,tls,scram,sasl_plaintext',
    '--config',
    'sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN,OAUTHBEARER',
)


def client_hello():
    written = ssl.MemoryBIO()
    with contextlib.suppress(ssl.SSLWantReadError):
        ssl.create_default_context().wrap_bio(
            ssl.MemoryBIO(), written, server_hostname='localhost'
        ).do_handshake()
    return written.read()


def connect_and_send(bootstrap, data):
    """Connects and sends `data`. Closing sends a TCP reset, which leaves no port in TIME_WAIT."""
    connection = socket.create_connection(first_address(bootstrap), timeout=60)
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', 1, 0))
    connection.sendall(data)
    return connection


def abort_handshakes(listeners, count):
    """Aborts TLS handshakes, alternately within the ClientHello and after the broker's response."""
    hello = client_hello()
    for number in range(count):
        with connect_and_send(
            listeners['tls'], hello if number % 2 else hello[: number % len(hello)]
        ) as connection:
            if number % 2:
                assert connection.recv(1)


@contextlib.contextmanager
def stalled_connections(listeners, count):
    """Holds connections to every listener. Each sends the start of a message and then stalls."""
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    hello = client_hello()
    with contextlib.ExitStack() as held:
        for listener, bootstrap in listeners.items():
            for _ in range(count // len(listeners)):
                held.enter_context(
                    connect_and_send(
                        bootstrap, frame(b'\0', 500_000) if 'plaintext' in listener else hello[:40]
                    )
                )
        yield
