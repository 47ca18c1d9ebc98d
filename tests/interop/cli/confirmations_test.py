"""Without a terminal, every destructive command of ripariumctl needs --yes, whatever standard input says."""

import json
import pathlib
import re
import unittest

from harness.ctl_case import ContextTest
from harness.server import Folder, Server

# They have no --yes, because they remove only what one command brings back.
LOSE_NOTHING = {
    'approval revoke',
    'aws function delete',
    'components delete',
    'connect plugin delete',
    'fault rule delete',
    'workload delete',
}
# They ask only in a state that takes long to set up, so the tests of their features run them.
NEED_A_FEATURE = {
    'approval grant',
    'aws firehose delete',
    'aws mapping delete',
    'connector delete',
    'connector offsets',
    'lab run',
    'lab verify',
    'reassign cancel',
    'reassign revert',
    'scenario run',
    'topic send-back',
    'transaction abort-hanging',
}
ON_A_RUNNING_CLUSTER = {
    'acl delete': '--principal bob',
    'alarm delete': 'late',
    'apply': '-f {folder}/none.yaml --prune',
    'broker delete': '3',
    'certificate import': '{folder}/none.yaml {folder}/none.yaml',
    'certificate reset': '',
    'certificate revoke': '--name CN=app',
    'cluster key delete': '1 --master-key {folder}/key',
    'cluster snapshot delete': 'good',
    'cluster snapshot export': 'good {folder}/none.yaml',
    'cluster snapshot restore': 'good',
    'cluster tiered-storage enable': '',
    'cluster undo': '',
    'config set': 'topic _schemas cleanup.policy=delete',
    'config unset': 'topic _schemas cleanup.policy',
    'fault broker lose-volume': '1',
    'fault power-loss': '',
    'group delete': 'billing',
    'group delete-offsets': 'billing --topic orders',
    'group reset': 'billing --to-latest',
    'reassign execute': '{folder}/plan.json',
    'schema delete': 'orders-value',
    'sql': '-e DROP/**/STREAM/**/orders/**/delete/**/topic',
    'template delete': 'order',
    'topic alter': '_schemas --config cleanup.policy=delete',
    'topic delete': 'orders',
    'topic delete-records': 'orders --partition 0 --offset end',
    'topic elect-leaders': '--unclean',
    'transaction abort': 'checkout',
    'user delete': 'bob',
}
ON_A_STOPPED_CLUSTER = {
    'cluster decrypt': '--master-key {folder}/key -d {folder}/data',
    'cluster delete': '{folder}/data',
    'cluster export-kafka': '--master-key {folder}/key -d {folder}/data',
    'cluster tiered-storage take-over': '-d {folder}/data',
    'context delete': 'other',
}
ON_A_TEMPORARY_CLUSTER = {'cluster stop': ''}


class Confirmations(ContextTest):
    def setUp(self):
        super().setUp()
        self.folder = pathlib.Path(self.enterContext(Folder()))

    def assert_refused(self, commands, *selection):
        for command, arguments in commands.items():
            with self.subTest(command):
                line = f'{command} {arguments.format(folder=self.folder)}'
                self.assertRegex(
                    self.ctl(line, *selection, code=1, stdin='y\n').stderr,
                    r'(?s)\?.*Nothing was changed.*add --yes',
                )

    def test_every_destructive_command_is_listed(self):
        manual = self.ctl('man-page').stdout.replace('\\-', '-')
        sections = {
            re.match(r'"?(?:ripariumctl )?([a-z][a-z|-]*(?: [a-z][a-z|-]*)*)', section)[1]: section
            for section in manual.split('\n.SS ')[1:]
        }
        asking = {name for name, text in sections.items() if re.search(r'\.TP\n.*--yes', text)}
        destroying = {name for name in sections if re.search(r'\b(delete|reset|revoke|abort)\b', name)}

        listed = {*ON_A_RUNNING_CLUSTER, *ON_A_STOPPED_CLUSTER, *ON_A_TEMPORARY_CLUSTER, *NEED_A_FEATURE}
        self.assertEqual(asking, listed)
        self.assertEqual(destroying - asking, LOSE_NOTHING)

    def test_nothing_is_destroyed_without_yes(self):
        data = self.folder / 'data'
        (self.folder / 'none.yaml').write_text('topics: []\n')
        (self.folder / 'int.avsc').write_text('"int"')
        options = '--preset', 'dev', '--schema-registry', '--master-key', self.folder / 'key'

        with Server('--data-dir', data, *options) as server:
            for line in (
                'topic create orders:1 -r 3',
                'produce orders',
                'group reset billing -t orders --to-earliest --yes',
                f'schema register orders-value {self.folder}/int.avsc',
                'acl allow --principal bob --operation read -g other',
            ):
                server.ctl(*line.split(), stdin='record\n')

            [topic] = self.json('topic describe orders -d', data)
            replicas = topic['partition_details'][0]['replicas'][::-1]
            plan = {'version': 1, 'partitions': [{'topic': 'orders', 'partition': 0, 'replicas': replicas}]}
            (self.folder / 'plan.json').write_text(json.dumps(plan))

            server.ctl('cluster', 'snapshot', 'create', 'good')
            before = server.ctl('dump')
            self.assert_refused(ON_A_RUNNING_CLUSTER, '-d', data)
            self.assertEqual(server.ctl('dump'), before)
            self.assertEqual(server.ctl('consume', 'orders'), 'record\n')
            server.ctl('cluster', 'snapshot', 'delete', 'good', '--yes')

        self.ctl('context create other -b 127.0.0.1:1')
        self.assert_refused(ON_A_STOPPED_CLUSTER)
        self.assertIn('other', self.ctl('context list').stdout)
        self.assertNotIn(b'record', next(data.glob('broker-1/orders-0/*.log')).read_bytes())

        self.ctl('cluster delete --yes', data)
        self.assertFalse((data / 'broker-1').exists())

    def test_a_temporary_cluster_is_not_stopped_without_yes(self):
        with Server('--preset', 'single') as server:
            self.assert_refused(ON_A_TEMPORARY_CLUSTER, '-d', server.ready['data_dir'])
            server.ctl('topic', 'create', 'orders')


if __name__ == '__main__':
    unittest.main()
