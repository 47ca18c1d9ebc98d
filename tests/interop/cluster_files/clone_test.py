"""A clone keeps the brokers, the placement and the groups' lag of the cluster behind a context."""

import json
import pathlib
import unittest

from confluent_kafka.admin import AdminClient, NewTopic

from harness import clone_case, other_tool
from harness.server import Folder, Server, run_cli
from harness.waiting import until, until_equal

IDS = [2, 5, 7, 40]
LAYOUT = {
    'name': 'shop',
    'azs': [
        {'name': 'west', 'brokers': [{'id': 2}, {'id': 7}]},
        {'name': 'east', 'brokers': [{'id': 5}, {'id': 40}]},
    ],
    'broker_config': {
        'min.insync.replicas': '2',
        'offsets.topic.num.partitions': '4',
        'offsets.topic.replication.factor': '3',
        'transaction.state.log.num.partitions': '2',
    },
}


class CloneThroughAContext(clone_case.CloneCase):
    @classmethod
    def setUpClass(cls):
        file = pathlib.Path(cls.enterClassContext(Folder())) / 'shop.json'
        file.write_text(json.dumps(LAYOUT))
        cls.source = cls.enterClassContext(Server(str(file)))

        original = clone_case.Observer(cls.source.bootstrap, IDS)
        cls.fill(original)
        admin = AdminClient(original.settings)
        shares = NewTopic('__share_group_state', 2, replica_assignment=[[7, 5], [7, 2]])
        admin.create_topics([shares])[shares.topic].result()
        cls.source.ctl('topic', 'alter', '__consumer_offsets', '--config', 'min.insync.replicas=1', '--yes')
        original.await_recovery()
        cls.clone(original, IDS)

    def test_a_clone_has_the_lags_and_the_min_isr_of_the_original(self):
        self.assert_same_lags()
        self.assertIn('30 records, with the offsets of 2 groups', self.notes)

        status = json.loads(self.server.ctl('status', '--partitions', '-o', 'json'))
        minimums = {it['topic']: it['min_insync_replicas'] for it in status['partition_details']}
        self.assertEqual((minimums['__consumer_offsets'], minimums['single']), (1, 2))

    def test_a_plan_of_the_clone_fits_the_original(self):
        file = self.folder / 'plan.json'
        file.write_text(self.server.ctl('reassign', 'plan', '--drain', 40, '-o', 'json'))
        original = self.source.ready['data_dir']
        unconfirmed = run_cli('reassign', 'execute', file, '--from-clone', '-d', original, code=None)
        self.assertRegex(unconfirmed.stderr, '(?s)pairs.*--yes')

    def test_compare_shows_the_placement_on_request(self):
        self.assertIn('No differences.', self.compare('--placement').stderr)
        self.assertNotIn('replicas:', (self.folder / 'twin.yaml').read_text().replace('insync.replicas', ''))

        self.move_in_clone([40, 7, 5])
        self.addCleanup(self.move_in_clone, [40, 7, 2])
        self.assertIn('The placement of 1 partition differs', self.compare().stderr)
        self.assertEqual(
            self.compare('--placement', code=1).stdout.splitlines()[2:],
            ['~ topic orders', '    ~ replicas.0 = 40,7,2 -> 40,7,5'],
        )

        refused = run_cli('cluster', 'compare', 'original', self.folder / 'twin.yaml', '--placement', code=2)
        self.assertIn('a file has no placement', refused.stderr)

    def move_in_clone(self, replicas):
        other_tool.reassign(self.server.address(), 'orders', 0, replicas)
        until_equal(lambda: self.twin.partitions()['orders', 0][1], [IDS.index(it) for it in replicas])

    def test_stopping_a_broker_has_the_same_effect_and_a_clone_of_the_outage_lists_it(self):
        for server in self.source, self.server:
            server.ctl('fault', 'broker', 'stop', 40)
        self.assert_same_effect_of_losing(3)

        other_tool.reassign(self.source.address(), 'single', 2, [40])
        until(lambda: self.original.partitions()['single', 2][1] == [3, 0], 'the reassignment waits')

        file = self.folder / 'outage.yaml'
        notes = run_cli('cluster', 'clone', '--from', 'original', file).stderr
        for note in (
            'run in the clone until you stop them: 40.',
            'offline in the original, but not in the clone: single-0, single-1.',
            'does not move them: single-2.',
            'groups are left out, because no records are copied',
        ):
            self.assertIn(note, notes)

        with Server(str(file)) as server:
            partitions = clone_case.Observer(server.bootstrap, IDS).partitions()
        for topic, lists in self.REPLICAS.items():
            self.assertEqual([partitions[topic, index][1] for index in range(len(lists))], lists)


if __name__ == '__main__':
    unittest.main()
