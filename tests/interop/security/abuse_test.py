#!/usr/bin/env python3
"""Unauthenticated clients abuse a secured cluster: none is admitted, memory stays bounded, and authenticated clients keep
working.

tests/bench/security.py measures the effect on latency.
"""
import contextlib
import random
import resource
import socket
import ssl
import struct
import time
import unittest

import server
from bad_input_test import frame
from raw_client import RawConnection, await_audit_entry, first_address, ctl_output

SERVER_ARGS = ('--preset', 'single', '--listeners', 'plaintext,tls,scram,sasl_plaintext',
               '--config', 'sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN,OAUTHBEARER')


def client_hello():
    written = ssl.MemoryBIO()
    with contextlib.suppress(ssl.SSLWantReadError):
        ssl.create_default_context().wrap_bio(ssl.MemoryBIO(), written, server_hostname='localhost').do_handshake()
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
        with connect_and_send(listeners['tls'], hello if number % 2 else hello[:number % len(hello)]) as connection:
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
                held.enter_context(connect_and_send(bootstrap, frame(b'\0', 500_000) if 'plaintext' in listener else hello[:40]))
        yield


class Abuse(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        server.serve(cls, *SERVER_ARGS)
        cls.listeners, cls.ca_file = cls.server.ready['listeners'], cls.server.ready['ca']
        cls.password = ctl_output(cls.data_dir, 'user', 'add', 'alice')

    def setUp(self):
        self.resident = self.server.resident_kb()
        self.authenticated = self.enterContext(self.tls_connection())
        self.assertTrue(self.authenticated.log_in_plain('alice', self.password))

    def tearDown(self):
        self.assertIsNotNone(self.authenticated.metadata())

    def tls_connection(self):
        return RawConnection(self.listeners['scram'], self.ca_file)

    def assert_grown_less_than(self, megabytes):
        self.assertLess(self.server.resident_kb() - self.resident, megabytes * 1024)

    def test_ten_thousand_aborted_handshakes_leak_no_memory(self):
        abort_handshakes(self.listeners, 10_000)
        self.assert_grown_less_than(16)

    def test_five_thousand_stalled_connections_block_no_login(self):
        with stalled_connections(self.listeners, 5000), self.tls_connection() as connection:
            self.assertTrue(connection.log_in_plain('alice', self.password))
            self.assert_grown_less_than(250)  # The frames announce 1,250 MB in total.

    def test_a_large_frame_before_authentication_closes_the_connection(self):
        for connection in (self.tls_connection(), RawConnection(self.listeners['sasl_plaintext'])):
            with connection:
                connection.socket.settimeout(15)  # Half of the authentication timeout.
                self.assertIsNone(connection.send(frame(b'', 512 * 1024 + 1)))

    def test_garbage_sasl_messages_are_rejected(self):
        draw = random.Random(14)
        for number in range(24):
            with RawConnection(self.listeners['sasl_plaintext'], source=(f'127.0.1.{number + 1}', 0)) as connection:
                mechanism = (b'PLAIN', b'SCRAM-SHA-512', b'OAUTHBEARER', draw.randbytes(3000))[number % 4]
                self.assertFalse(connection.log_in(mechanism, draw.choice([b'', b'n,,']) + draw.randbytes(draw.randrange(300)), b'\1'))
        self.assertLess(len(await_audit_entry(self.data_dir, cause='mechanism_off')['detail']), 300)

    def test_each_failed_login_is_delayed_longer(self):
        for min_delay in (0.1, 0.2, 0.4, 0.8):
            started = time.monotonic()
            with self.tls_connection() as connection:
                self.assertFalse(connection.log_in_plain('alice', 'guess'))
            self.assertGreaterEqual(time.monotonic() - started, min_delay)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
