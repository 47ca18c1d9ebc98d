"""A command logs in once on each broker, takes few round trips, and does not wait for a broker that it does
not need.
"""

import os
import pathlib
import unittest
from unittest import mock

from harness import ctl_case, large_cluster
from harness.distant_link import DistantLink
from harness.server import Folder, serve, temporary_state_dir

BROKERS = 3
# A client that is descheduled may send after an unrelated answer, which then counts as a round trip.
TOLERANCE = 2
# The round trips in plaintext, and the most connections.
BUDGETS = {
    'status': (9, BROKERS),
    'topic list': (7, BROKERS),
    'topic describe wide': (7, BROKERS),
    'group list': (8, BROKERS),
    'group describe group-0000': (13, BROKERS),  # It also reads the next record, for its age.
    'dump': (4, 1),
    'acl list': (3, 1),
    'produce wide': (9, BROKERS),
    'consume wide --tail 3': (8, BROKERS),
}


class DistantCluster(ctl_case.CtlTest):
    @classmethod
    def setUpClass(cls):
        cls.enterClassContext(mock.patch.dict(os.environ, XDG_CONFIG_HOME=temporary_state_dir()))
        serve(cls, '--preset', 'ha', '--listeners', 'plaintext,scram')
        large_cluster.populate(cls.server.bootstrap, 6, 6)
        cls.server.ctl('topic', 'create', 'wide:60')
        cls.server.ctl('produce', 'wide', stdin='a\nb\nc\n')

        folder = cls.enterClassContext(Folder())
        cls.server.ctl('user', 'create', 'alice', '--password-stdin', stdin='secret')
        cls.server.ctl(*f'client config --user alice --password-stdin --out {folder}'.split(), stdin='secret')
        cls.login = pathlib.Path(folder, 'client.properties')

    def setUp(self):
        self.link = self.enterContext(DistantLink(0.04))
        self.route = f'--socks-proxy {self.link.socks_proxy()}'
        self.first = self.server.bootstrap.split(',')[0]

    def far(self, line):
        self.link.reset()
        return self.ctl(f'{line} {self.route}', stdin='record\n')

    def test_commands_keep_to_their_round_trips_and_connections(self):
        for line, (round_trips, connections) in BUDGETS.items():
            with self.subTest(line):
                self.far(f'{line} -b {self.first}')
                self.assertLessEqual(self.link.round_trips, round_trips + TOLERANCE)
                self.assertLessEqual(len(self.link.connections), connections)

    def test_a_command_logs_in_once_on_each_broker(self):
        for line in ('status', 'topic list', 'produce wide', 'consume wide --tail 3'):
            with self.subTest(line):
                self.far(f'{line} --command-config {self.login}')
                self.assertCountEqual(self.link.connections, set(self.link.connections))

    def test_a_hanging_bootstrap_server_delays_nothing(self):
        self.link.hanging = {self.server.address(0)}
        self.assertIn('wide', self.far(f'topic list --names -b {self.server.bootstrap} --timeout 4s').stdout)
        self.far(f'topic create beside-hanging -b {self.server.bootstrap} --timeout 4s')

    def test_a_long_wait_shows_on_a_terminal(self):
        self.link.hanging = {self.server.address(0)}
        code, shown = self.on_terminal(f'acl list -b {self.first} {self.route} --timeout 1500ms', '')
        self.assertEqual((code, 'Waiting for the cluster (1 s)' in shown), (1, True), shown)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
