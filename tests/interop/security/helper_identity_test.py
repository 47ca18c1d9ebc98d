"""A helper is not the owner, and an address is not an identity (.github/SECURITY.md). It runs a real worker
and SQL server.
"""

import contextlib
import os
import resource
import signal
import socket
import unittest
import urllib.parse

from harness import streaming_sql
from harness.impostors import IMPOSTOR, OTHER_UID, run_python
from harness.kafka_connect import ConnectServer
from harness.root import needs_root
from harness.server import HELPER_MARKS, RLIMIT_LOCKS, Folder, as_helper, temporary_state_dir
from harness.waiting import until

STATUS = """
import socket, sys
connection = socket.create_connection((sys.argv[1], int(sys.argv[2])), 60)
try:
    connection.sendall(f'GET {sys.argv[3]} HTTP/1.1\\r\\nHost: localhost\\r\\n\\r\\n'.encode())
    print(connection.recv(12)[9:].decode() or 'closed')
except ConnectionError:
    print('closed')
"""


def address_of(url):
    parts = urllib.parse.urlsplit(url)
    return parts.hostname, parts.port


def status(url, path, helper=None):
    """Sends a GET as the owner, or from a helper's daemon that has a new environment."""
    with as_helper(helper) if helper else contextlib.nullcontext():
        return (
            run_python(STATUS, *address_of(url), path, prefix=('setsid', '--fork', 'env', '-i'))
            .decode()
            .strip()
        )


class HelperIdentity(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        streaming_sql.install()
        cls.cluster = cls.enterClassContext(
            ConnectServer(
                '--sql',
                '--schema-registry',
                '--preset',
                'single',
                '--data-dir',
                cls.enterClassContext(Folder()),
                variables={'XDG_STATE_HOME': temporary_state_dir()},
            )
        )

    def test_a_rest_api_serves_only_the_owner_and_helpers_of_its_own_kind(self):
        for kind, server, path in (
            ('connect', self.cluster.workers()[0], '/'),
            ('sql', streaming_sql.SqlCluster.servers(self.cluster)[0], '/info'),
        ):
            self.assertEqual(resource.prlimit(server['pid'], RLIMIT_LOCKS)[0], HELPER_MARKS[kind])
            for helper in None, 'connect', 'sql', 'function':
                with self.subTest(server=kind, client=helper):
                    self.assertEqual(
                        status(server['url'], path, helper), '200' if helper in (None, kind) else '403'
                    )
                    self.assertEqual(
                        status(self.cluster.ready[kind], path, helper), 'closed' if helper else '200'
                    )

    def test_a_service_on_localhost_holds_both_addresses(self):
        hosts = ['127.0.0.1']
        with contextlib.suppress(OSError), socket.create_server(('::1', 0), family=socket.AF_INET6):
            hosts.append('[::1]')
        for host in hosts:
            for port, path in (8081, '/subjects'), (8083, '/'), (8088, '/info'):
                self.assertEqual(status(f'http://{host}:{port}', path), '200')

    @needs_root
    def test_as_root_nothing_is_sent_to_another_user_at_the_address_of_a_dead_broker_or_worker(self):
        self.cluster.ctl('fault', 'broker', 'kill', '1')
        try:
            self.assertEqual(run_python(IMPOSTOR, *self.cluster.address(), 30, OTHER_UID), b'')
        finally:
            self.cluster.ctl('fault', 'broker', 'start', '1')
        [worker] = until(
            lambda: [it for it in self.cluster.workers() if it['pid']], 'the worker has a process'
        )
        os.kill(worker['pid'], signal.SIGKILL)
        self.assertEqual(run_python(IMPOSTOR, *address_of(worker['url']), 1, OTHER_UID), b'')


if __name__ == '__main__':
    unittest.main()
