"""What a cluster exposes to other local users and to web pages: its files, its Prometheus ports, unsigned
tokens.
"""

import http.client
import os
import pathlib
import stat
import unittest

from harness.raw_client import ctl_output
from harness.server import Folder, Server

PROMETHEUS_PORTS = (11001, 11002)


def mode_of(path):
    return stat.S_IMODE(path.stat().st_mode)


class Exposure(unittest.TestCase):
    def setUp(self):
        self.addCleanup(os.umask, os.umask(0o022))
        self.data = pathlib.Path(self.enterContext(Folder()))

    def serve(self, *arguments):
        return self.enterContext(Server('--data-dir', str(self.data), '--preset', 'single', *arguments))

    def scrape(self, server, port, host=None):
        """Returns the HTTP status."""
        connection = http.client.HTTPConnection(server.address()[0], port, timeout=60)
        self.addCleanup(connection.close)
        connection.request('GET', '/metrics', headers={'Host': f'{host}:{port}'} if host else {})
        return connection.getresponse().status

    def test_an_existing_data_folder_becomes_private(self):
        self.data.chmod(0o755)
        self.serve()
        self.assertEqual(mode_of(self.data), 0o700)

    def test_a_shared_folder_keeps_its_mode_and_the_logs_in_it_are_private(self):
        self.data.chmod(0o1777)
        server = self.serve()
        self.assertEqual(mode_of(self.data), 0o1777)
        self.assertEqual({mode_of(path) for path in self.data.iterdir() if path.is_dir()}, {0o700})
        self.assertEqual({mode_of(path) for path in self.data.glob('*/*/*.log')}, {0o600})
        self.assertIn('Other users can access', server.stderr())

    def test_the_prometheus_ports_refuse_a_foreign_host_header(self):
        server = self.serve('--metrics')
        for port in PROMETHEUS_PORTS:
            for host in (None, 'localhost', '[::1]'):
                self.assertIn(self.scrape(server, port, host), (200, 503))  # 503 until the first sample
            for host in ('rebind.example', '127.0.0.1.rebind.example', 'localhost.example'):
                self.assertEqual(self.scrape(server, port, host), 403)

    def test_network_rules_apply_to_the_prometheus_ports(self):
        server = self.serve('--metrics')
        ctl_output(str(self.data), 'cluster', 'firewall', 'set', '127.0.0.0/8:11002')
        self.assertRaises(ConnectionError, self.scrape, server, 11001)
        self.assertIn(self.scrape(server, 11002), (200, 503))

    def test_oauthbearer_without_signing_keys_logs_a_warning(self):
        server = self.serve(
            '--listeners', 'scram', '--config', 'sasl.enabled.mechanisms=SCRAM-SHA-512,OAUTHBEARER'
        )
        self.assertIn('accepts unsigned tokens', server.stderr())

    def test_scram_alone_logs_no_warning_about_tokens(self):
        self.assertNotIn('unsigned', self.serve('--listeners', 'scram').stderr())


if __name__ == '__main__':
    unittest.main(warnings='ignore')
