"""Unauthenticated clients abuse a secured cluster: none is admitted, memory stays bounded, and authenticated
clients keep working.

tests/bench/security.py measures the effect on latency.
"""

import random
import time
import unittest

from harness import server
from harness.abusive_clients import SERVER_ARGS, abort_handshakes, stalled_connections
from harness.framing import frame
from harness.raw_client import RawConnection, await_audit_entry, ctl_output


class Abuse(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        server.serve(cls, *SERVER_ARGS)
        cls.listeners, cls.ca_file = cls.server.ready['listeners'], cls.server.ready['ca']
        cls.password = ctl_output(cls.data_dir, 'user', 'create', 'alice')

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
            with RawConnection(
                self.listeners['sasl_plaintext'], source=(f'127.0.1.{number + 1}', 0)
            ) as connection:
                mechanism = (b'PLAIN', b'SCRAM-SHA-512', b'OAUTHBEARER', draw.randbytes(3000))[number % 4]
                self.assertFalse(
                    connection.log_in(
                        mechanism, draw.choice([b'', b'n,,']) + draw.randbytes(draw.randrange(300)), b'\1'
                    )
                )
        self.assertLess(len(await_audit_entry(self.data_dir, cause='mechanism_off')['detail']), 300)

    def test_each_failed_login_is_delayed_longer(self):
        for min_delay in (0.1, 0.2, 0.4, 0.8):
            started = time.monotonic()
            with self.tls_connection() as connection:
                self.assertFalse(connection.log_in_plain('alice', 'guess'))
            self.assertGreaterEqual(time.monotonic() - started, min_delay)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
