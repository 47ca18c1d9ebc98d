"""Tests of `ripariumctl group`, `quota` and `transaction` that run against any Kafka cluster. A subclass sets
`server`.
"""

import json
import os
import re
import signal
import subprocess

from harness import clients
from harness.server import CTL, ripariumctl
from harness.waiting import until, until_equal


class ClientCommands:
    server = None

    @classmethod
    def environment(cls):
        return {**os.environ, 'KAFKA_BOOTSTRAP_SERVERS': cls.server.bootstrap}

    def ctl(self, *args, stdin='', code=0):
        return ripariumctl(*args, code=code, stdin=stdin, env=self.environment())

    def create_filled_topic(self, name):
        self.ctl('topic', 'create', name + ':1')
        for number in range(10):
            self.ctl('produce', name, '--json', stdin=json.dumps({'value': 'x', 'timestamp': 1000 + number}))

    def test_groups_are_listed_described_reset_and_deleted(self):
        self.create_filled_topic('read')
        consumer = clients.confluent_kafka.Consumer(
            {
                'bootstrap.servers': self.server.bootstrap,
                'group.id': 'readers',
                'auto.offset.reset': 'earliest',
                'enable.auto.commit': False,
            }
        )
        consumer.subscribe(['read'])
        self.assertEqual(len(consumer.consume(3, 30)), 3)
        self.assertIn('lag not known', self.ctl('group', 'describe', 'readers'))

        consumer.commit(asynchronous=False)
        self.assertRegex(self.ctl('group', 'list'), r'(?m)^readers +Stable +classic +1 +7$')
        self.assertRegex(self.ctl('group', 'describe', 'readers'), r'(?m)^read +0 +3 +10 +7  \S+ /127')

        self.assertIn(
            'has members. Stop them first',
            self.ctl('group', 'reset', 'readers', '--to-earliest', '--yes', code=1),
        )
        self.assertIn('has members. Stop them first', self.ctl('group', 'delete', 'readers', '--yes', code=1))

        consumer.close()
        self.reset('readers')
        self.ctl('group', 'delete', 'readers', '--yes')
        self.assertIn('There is no group readers', self.ctl('group', 'describe', 'readers', code=1))

        self.ctl('group', 'reset', 'fresh', '--topic', 'read', '--to-offset', '4', '--yes')
        self.assertEqual(json.loads(self.ctl('group', 'describe', 'fresh', '-o', 'json'))[0]['lag'], 6)

    def test_a_group_resumes_from_its_committed_offsets(self):
        self.create_filled_topic('jobs')
        for args, records in ((['--max-messages', '4'], 4), ([], 6), ([], 0)):
            self.assertEqual(self.ctl('consume', 'jobs', '--group', 'nightly', *args), 'x\n' * records)
        self.ctl('produce', 'jobs', stdin='new\n')
        self.assertRegex(self.ctl('group', 'list'), r'(?m)^nightly +Empty .* 1$')
        self.assertEqual(self.ctl('consume', 'jobs', '--group', 'nightly'), 'new\n')
        self.assertIn(
            'cannot be combined with a start option',
            self.ctl('consume', 'jobs', '--group', 'nightly', '--tail', '1', code=2),
        )
        self.assertIn('topic nowhere', self.ctl('consume', 'nowhere', '--group', 'nightly', code=1))

    def test_a_reader_of_committed_records_waits_for_offsets_in_a_transaction(self):
        self.create_filled_topic('pending')
        self.ctl('group', 'reset', 'patient', '--topic', 'pending', '--to-datetime', '1960-01-01', '--yes')

        kafka, where = clients.confluent_kafka, {'bootstrap.servers': self.server.bootstrap}
        producer = kafka.Producer({**where, 'transactional.id': 'patient'})
        producer.init_transactions(60)

        producer.begin_transaction()
        group = kafka.Consumer({**where, 'group.id': 'patient'}).consumer_group_metadata()
        producer.send_offsets_to_transaction([kafka.TopicPartition('pending', 0, 8)], group, 60)
        with subprocess.Popen(
            [CTL, 'consume', 'pending', '--group', 'patient', '--read-committed'],
            env=self.environment(),
            stdout=subprocess.PIPE,
            text=True,
        ) as reader:
            until(
                lambda: reader.poll() is not None or re.search('patient +Stable', self.ctl('group', 'list')),
                'the reader has joined',
            )
            producer.commit_transaction(60)
            self.assertEqual(reader.stdout.read(), 'x\n' * 2)

    def test_two_readers_of_a_group_share_its_partitions(self):
        self.ctl('topic', 'create', 'shared:2')
        readers = [
            subprocess.Popen(
                [CTL, 'consume', 'shared', '--group', 'team', '--follow'],
                env=self.environment(),
                stdout=subprocess.PIPE,
                text=True,
            )
            for _ in range(2)
        ]
        for reader in readers:
            self.addCleanup(reader.stdout.close)
            self.addCleanup(reader.kill)
        until(lambda: 'team' in self.ctl('group', 'list', '-o', 'json'), 'the group exists')
        until_equal(
            lambda: len(
                {
                    item['member']
                    for item in json.loads(self.ctl('group', 'describe', 'team', '-o', 'json'))[0][
                        'partitions'
                    ]
                }
                - {None}
            ),
            2,
        )

        for partition in ('0', '1'):
            self.ctl('produce', 'shared', '--partition', partition, stdin=f'to {partition}\n')
        self.assertEqual(sorted(reader.stdout.readline() for reader in readers), ['to 0\n', 'to 1\n'])

        for reader in readers:
            reader.send_signal(signal.SIGINT)
            self.assertEqual(reader.wait(60), 0)
        self.assertEqual(json.loads(self.ctl('group', 'describe', 'team', '-o', 'json'))[0]['lag'], 0)

    def reset(self, group):
        shown = self.ctl('group', 'reset', group, '--to-latest', '--dry-run')
        self.assertTrue(re.search(r'(?m)^read +0 +3 +10$', shown), shown)

        before = 3
        for args, after in (
            (['--to-latest'], 10),
            (['--to-earliest'], 0),
            (['--to-offset', '6'], 6),
            (['--shift-by', '-2'], 4),
            (['--shift-by', '-99'], 0),
            (['--to-datetime', '1970-01-01T00:00:01.005Z'], 5),
            (['--to-datetime', '1min'], 10),
            (['--to-offset', '99', '--topic', 'read'], 10),
        ):
            response = json.loads(self.ctl('group', 'reset', group, *args, '-o', 'json', '--yes'))
            offsets = {'before': before, 'after': after, 'skipped': after - before}
            self.assertEqual(response, [{'topic': 'read', 'partition': 0, **offsets}], args)
            before = after

        self.assertIn('requires exactly one of', self.ctl('group', 'reset', group, '--yes', code=2))

    def test_quotas_are_set_listed_and_removed(self):
        self.assertIn('There are no quotas', self.ctl('quota', 'list'))
        self.ctl(
            'quota',
            'set',
            '--client-id',
            'billing',
            '--user',
            '',
            'producer_byte_rate=10MB/s',
            'consumer_byte_rate=5000',
        )
        self.assertRegex(
            self.ctl('quota', 'list'), r'(?m)^all other users, client billing  producer_byte_rate +10000000$'
        )
        self.ctl('quota', 'unset', '--client-id', 'billing', '--user', '', 'producer_byte_rate')
        self.assertEqual(
            json.loads(self.ctl('quota', 'list', '-o', 'json')),
            [{'entity': {'client-id': 'billing', 'user': None}, 'limits': {'consumer_byte_rate': 5000}}],
        )
        self.ctl('quota', 'unset', '--client-id', 'billing', '--user', '', 'consumer_byte_rate')
        self.assertIn('requires an entity', self.ctl('quota', 'set', 'producer_byte_rate=1', code=2))
        self.assertIn('nonsense', self.ctl('quota', 'set', '--user', 'x', 'nonsense=1', code=1))

    def test_an_open_transaction_is_listed_and_aborted(self):
        self.ctl('topic', 'create', 'paid')
        producer = clients.confluent_kafka.Producer(
            {'bootstrap.servers': self.server.bootstrap, 'transactional.id': 'till'}
        )
        producer.init_transactions(30)

        producer.begin_transaction()
        producer.produce('paid', b'never')
        self.assertEqual(producer.flush(30), 0)

        self.assertRegex(self.ctl('transaction', 'list', '--open'), r'till +Ongoing +\d+/\d+ +20.* paid-0\n')
        self.assertEqual(self.ctl('consume', 'paid', '--read-committed'), '')
        self.assertEqual(
            self.ctl('transaction', 'find-hanging'), 'There are no hanging transactions.\n'
        )  # The coordinator still tracks it.
        self.assertIn(
            'no hanging transaction in paid-0',
            self.ctl('transaction', 'abort-hanging', 'paid', '0', '--yes', code=1),
        )

        self.ctl('transaction', 'abort', 'till', '--yes')
        with self.assertRaises(clients.confluent_kafka.KafkaException):
            producer.commit_transaction(30)
        self.assertNotIn('Ongoing', self.ctl('transaction', 'list'))
        self.assertIn(
            'The transactional ID nobody does not exist',
            self.ctl('transaction', 'abort', 'nobody', '--yes', code=1),
        )

    def test_a_workload_reports_its_record_counts(self):
        self.ctl('topic', 'create', 'load:3')
        response = self.ctl(
            'workload', 'run', 'load', '--rate', '200', '--consumers', '2', '--duration', '8s', '-o', 'json'
        )
        last = json.loads(response.splitlines()[-1])
        self.assertGreater(last['written'], 1000)
        self.assertGreater(last['read'], 0)
        self.assertEqual((last['failed'], last['missing'], last['read_twice']), (0, 0, 0))
