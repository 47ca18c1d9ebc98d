"""Tests what clients see when an AZ is cut off: timeouts, as in a real network partition, and never a
protocol error.

Existing connections resume when the AZ is healed.
"""

import socket
import subprocess
import threading
import unittest

from harness import clients, fault_harness
from harness.server import Folder, Server


def kcat(address, *more):
    """Requests metadata from one broker with kcat and returns (exit code, output)."""
    done = subprocess.run(
        ['kcat', '-b', '%s:%d' % address, '-L', '-m', '5', *more],
        capture_output=True,
        timeout=60,
        check=False,
    )
    return done.returncode, (done.stdout + done.stderr).decode()


def api_versions(connection):
    """Sends an ApiVersions request without waiting for the response."""
    connection.sendall(b'\0\0\0\x0a' + b'\0\x12\0\0' + b'\0\0\0\x07' + b'\xff\xff')


class AzPartition(unittest.TestCase):
    def setUp(self):
        folder = Folder()
        self.addCleanup(folder.__exit__)
        self.folder = folder.path
        self.server = Server('--preset', 'ha', '--data-dir', self.folder).start()
        self.addCleanup(self.server.stop)
        self.cut_off = self.server.address(1)

    def cut(self, verb='cut'):
        fault_harness.run_ctl(self, self.folder, 'fault', 'az', verb, 'b')

    def test_a_new_connection_times_out_without_a_protocol_error(self):
        self.cut()
        code, output = kcat(self.cut_off, '-X', 'socket.connection.setup.timeout.ms=2000')
        self.assertNotEqual(code, 0)
        self.assertIn('timed out in state CONNECT', output)
        for misleading in ('ApiVersion', 'security.protocol', 'SSL'):
            self.assertNotIn(misleading, output)
        self.assertEqual(kcat(self.server.address(0))[0], 0)
        self.cut('heal')
        self.assertEqual(kcat(self.cut_off)[0], 0)

    def test_an_open_connection_stalls_and_resumes_when_the_az_heals(self):
        with socket.create_connection(self.cut_off, 20) as connection:
            api_versions(connection)
            self.assertTrue(connection.recv(65536))

            self.cut()
            api_versions(connection)
            connection.settimeout(0.5)
            with self.assertRaises(socket.timeout):
                connection.recv(1)

            self.cut('heal')
            connection.settimeout(20)
            self.assertTrue(connection.recv(65536))

    def test_a_pending_connection_completes_when_the_az_heals(self):
        self.cut()
        responses = []

        def connect():
            with socket.create_connection(self.cut_off, 20) as connection:
                api_versions(connection)
                responses.append(connection.recv(65536))

        waiting = threading.Thread(target=connect)
        waiting.start()
        waiting.join(0.5)
        self.assertTrue(waiting.is_alive())
        self.cut('heal')
        waiting.join(30)
        self.assertTrue(responses and responses[0])

    def test_a_client_with_all_bootstrap_brokers_keeps_working(self):
        fault_harness.create(self.server, 'orders', 3, 3)
        self.cut()
        records = [(b'k', b'%d' % i, []) for i in range(10)]
        for partition in range(3):
            clients.Confluent.produce(self.server, 'orders', records, partition=partition, acks='all')
            self.assertEqual(clients.Confluent.consume(self.server, 'orders', 10, partition), records)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
