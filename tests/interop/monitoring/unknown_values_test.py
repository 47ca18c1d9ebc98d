"""During an outage, ripariumctl reports the true value, says that it is unknown,
or refuses (decision 0147).
"""

import json
import pathlib
import re
import unittest

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

from harness import other_tool
from harness.server import Folder, Server, run_cli
from harness.waiting import until

COMMITS = {
    'beyond': {'orders': 500},
    'partial': {'orders': 1, 'offline': 0},
    'uncertain': {'orders': 3, 'offline': 0},
}


class Outage(unittest.TestCase):
    """Runs three brokers in three AZs, and stops broker 3 after prepare()."""

    settings = ()

    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(Folder()))
        cls.server = cls.enterClassContext(
            Server('--preset', 'ha', '--data-dir', cls.folder / 'data', *cls.settings)
        )
        cls.context = cls.__name__.lower()
        run_cli('context', 'create', cls.context, '-b', cls.server.bootstrap)
        cls.addClassCleanup(run_cli, 'context', 'delete', cls.context, '--yes')

        cls.admin = AdminClient({'bootstrap.servers': cls.server.bootstrap, 'log_level': 0})
        replicas = {'orders': [1, 2, 3], 'denied': [1, 3], 'offline': [3], 'moving': [1]}
        for created in cls.admin.create_topics(
            [NewTopic(name, 1, replica_assignment=[ids]) for name, ids in replicas.items()]
        ).values():
            created.result()
        cls.server.ctl('produce', 'orders', stdin='a\nb\nc\n')
        cls.prepare()

        cls.server.ctl('fault', 'broker', 'stop', 3)
        until(lambda: '1 offline' in cls.ctl('topic', 'list').stdout, 'the brokers know of the outage')

    @classmethod
    def prepare(cls):
        for group, offsets in COMMITS.items():
            consumer = Consumer(
                {'bootstrap.servers': cls.server.bootstrap, 'group.id': group, 'log_level': 0}
            )
            positions = [TopicPartition(topic, 0, offset) for topic, offset in offsets.items()]
            consumer.committed(positions, 60)  # This waits until the coordinator has loaded.
            consumer.commit(offsets=positions, asynchronous=False)
            consumer.close()

    @classmethod
    def ctl(cls, *words, **options):
        return run_cli(*words, '--context', cls.context, **options)

    def json(self, *words):
        return json.loads(self.ctl(*words, '-o', 'json').stdout)


class DeadBroker(Outage):
    @classmethod
    def prepare(cls):
        super().prepare()
        cls.server.ctl('acl', 'allow', '--principal', 'ANONYMOUS', '--operation', 'read', '--topic', 'denied')
        cls.server.ctl(
            'topic', 'alter', 'moving', '--config', 'min.insync.replicas=1'
        )  # It accepts writes while a replica is added.

    def test_a_denied_min_isr_is_unknown(self):
        self.assertRegex(
            self.ctl('status').stdout, '(?s)an unknown number under min ISR.*-0 may refuse writes'
        )
        self.assertNotIn('UnderMinIsr', self.ctl('metrics').stdout)
        self.assertIsNone(self.json('topic', 'describe', 'denied')[0]['config'])

    def test_topics_show_partitions_under_min_isr(self):
        self.server.ctl('topic', 'alter', 'orders', '--config', 'min.insync.replicas=3')
        self.addCleanup(self.server.ctl, 'topic', 'alter', 'orders', '--delete-config', 'min.insync.replicas')

        for words in ('topic', 'list'), ('topic', 'describe', 'orders'):
            for read in (lambda: self.ctl(*words).stdout, lambda: self.server.ctl(*words)):
                until(lambda: re.search('orders.*1 under min ISR', read()), 'the state is shown')
        self.assertRegex(self.ctl('topic', 'list').stdout, 'denied.*min ISR not known')
        self.assertIsNone(self.json('topic', 'describe', 'denied')[0]['under_min_isr'])

    def test_unread_values_are_null(self):
        status = self.json('status', '--partitions')
        topics = {topic['name']: topic for topic in status['topics']}
        partitions = {partition['topic']: partition for partition in status['partition_details']}

        self.assertEqual(
            (topics['orders']['records'], topics['offline']['records'], topics['offline']['size']),
            (3, None, None),
        )
        self.assertIsNone(partitions['offline']['high_watermark'])
        self.assertIsNone(partitions['denied']['min_insync_replicas'])
        self.assertIsNone(status['partitions']['under_min_isr'])
        self.assertIsNone(status['brokers'][2]['disk_used'])

    def test_a_lag_is_zero_only_if_the_group_has_caught_up(self):
        lags = {
            group['group']: (group['lag'], group['lag_is_partial']) for group in self.json('group', 'list')
        }
        self.assertEqual(lags, {'beyond': (None, True), 'partial': (2, True), 'uncertain': (None, True)})
        self.assertRegex(
            self.ctl('group', 'describe', 'beyond').stdout, '(?s)lag not known.*beyond the end of the log'
        )
        self.assertIn('at least 2 records behind', self.ctl('group', 'describe', 'partial').stdout)

    def test_the_list_of_groups_says_why_a_lag_is_unknown(self):
        causes = {group['group']: group['unknown_lag_causes'] for group in self.json('group', 'list')}
        self.assertEqual(causes['beyond'], ['commit beyond the end of the log'])
        self.assertEqual(causes['partial'], ['end offset not available'])
        self.assertRegex(
            self.ctl('group', 'list').stdout, r'beyond .* - \(commit beyond the end of the log\)'
        )

    def test_a_commit_beyond_the_end_has_no_lag_metric(self):
        for read in (
            lambda: self.ctl('metrics', 'top', '--once').stdout,
            lambda: self.server.ctl('metrics', 'top', '--once'),
        ):
            until(
                lambda: 'partial' in (page := read()) and 'beyond' not in page, 'only the known lag is shown'
            )

    def test_a_dump_and_a_clone_keep_the_broker_and_the_replication_factors(self):
        other_tool.reassign(self.server.address(), 'moving', 0, [3])
        until(
            lambda: self.json('topic', 'describe', 'moving')[0]['partition_details'][0]['adding'],
            'the reassignment waits for the dead broker',
        )

        clone = self.folder / 'clone.json'
        run_cli('cluster', 'clone', '--from', self.context, clone)

        for document in self.json('dump'), json.loads(clone.read_text()):
            self.assertEqual([az['name'] for az in document['azs']], ['a', 'b', 'c'])
            factors = {topic['name']: topic['replication_factor'] for topic in document['topics']}
            self.assertEqual(factors, {'orders': 3, 'denied': 2, 'offline': 1, 'moving': 1})

    def test_a_clone_with_the_records_of_an_offline_partition_is_refused(self):
        refused = run_cli(
            'cluster', 'clone', '--from', self.context, self.folder / 'records', '--records', 5, code=1
        )
        self.assertIn('offline-0 cannot be read', refused.stderr)
        self.assertFalse((self.folder / 'records').exists())

    def test_a_dump_and_a_clone_without_the_schemas_are_refused(self):
        run_cli(
            'context',
            'create',
            'registry',
            '-b',
            self.server.bootstrap,
            '--schema-registry-url',
            'http://127.0.0.1:1',
        )
        self.addCleanup(run_cli, 'context', 'delete', 'registry', '--yes')

        self.assertEqual(run_cli('dump', '--context', 'registry', code=1).stdout, '')
        self.assertIn(
            'schemas cannot be read', run_cli('dump', '--context', 'registry', '--allow-incomplete').stderr
        )
        self.assertIn(
            'schemas cannot be read', run_cli('cluster', 'compare', 'registry', self.context, code=2).stderr
        )
        self.assertIn(
            'No clone was created',
            run_cli('cluster', 'clone', '--from', 'registry', self.folder / 'refused', code=1).stderr,
        )
        self.assertFalse((self.folder / 'refused').exists())


class DeadCoordinator(Outage):
    settings = (
        '--config',
        'offsets.topic.replication.factor=1',
        '--config',
        'transaction.state.log.replication.factor=1',
        '--config',
        'transaction.state.log.min.isr=1',
    )

    @classmethod
    def prepare(cls):
        super().prepare()
        Producer(
            {'bootstrap.servers': cls.server.bootstrap, 'transactional.id': 'shop', 'log_level': 0}
        ).init_transactions(60)

    def test_an_incomplete_list_is_an_error(self):
        self.assertIn('__consumer_offsets is offline', self.ctl('group', 'list', code=1).stderr)
        self.assertEqual(self.ctl('group', 'list', '-o', 'json', code=1).stdout, '')
        self.assertIn('__transaction_state is offline', self.ctl('transaction', 'list', code=1).stderr)


if __name__ == '__main__':
    unittest.main()
