"""Dropped responses, login rules, bad records, `topic clean` and the load generators' commands."""

import json
import socket
import struct
import time
import unittest

import confluent_kafka

from harness import clients, segments, server
from harness.waiting import until, until_equal


class DeliveryFaults(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        server.serve(
            cls,
            '--preset',
            'ha',
            '--listeners',
            'plaintext,sasl_plaintext',
            '--config',
            'sasl.enabled.mechanisms=PLAIN',
            '--config',
            'connections.max.reauth.ms=60000',
            '--config',
            'log.cleaner.backoff.ms=3600000',
            '--config',
            'log.retention.check.interval.ms=3600000',
        )

    def ctl(self, line, code=0):
        return server.ripariumctl(*line.split(), '-d', self.data_dir, code=code)

    def query(self, line):
        return json.loads(self.ctl(line + ' -o json'))

    def add_rule(self, options):
        self.addCleanup(self.ctl, 'fault rule delete ' + self.ctl('fault rule create ' + options))

    def triggered(self):
        return self.query('fault rule list')[-1]['triggered']

    def producer(self, settings=()):
        return confluent_kafka.Producer(
            {'bootstrap.servers': self.server.bootstrap, 'log_level': 0, **dict(settings)}
        )

    def write(self, topic, *values, producer=None, **fields):
        producer, errors = self.producer() if producer is None else producer, []
        for value in values:
            producer.produce(topic, value, b'k', on_delivery=lambda error, _: errors.append(error), **fields)
        producer.flush(60)
        self.assertEqual(errors, [None] * len(values))

    def read(self, topic, partition=0):
        consumer = confluent_kafka.Consumer(
            {
                'bootstrap.servers': self.server.bootstrap,
                'group.id': 'unused',
                'log_level': 0,
                'fetch.wait.max.ms': 10,
                'enable.partition.eof': True,
                'enable.auto.commit': False,
                'isolation.level': 'read_uncommitted',
            }
        )
        consumer.assign([confluent_kafka.TopicPartition(topic, partition, confluent_kafka.OFFSET_BEGINNING)])
        while not (message := consumer.poll(60)).error():
            yield message
        consumer.close()

    def values(self, topic):
        return [message.value() for message in self.read(topic)]

    def clean(self, topic):
        [removed] = self.query('topic clean ' + topic)
        return removed['expired_offsets'], removed['compacted_records']

    def test_a_dropped_response_duplicates_a_record_unless_the_producer_is_idempotent(self):
        for topic, copies in (('plain', 2), ('idempotent', 1)):
            clients.create_topic(self.server, topic)
            producer = self.producer({'enable.idempotence': topic == 'idempotent', 'acks': 'all'})
            self.write(topic, b'first', producer=producer)

            self.add_rule(f'--api Produce --topic {topic} --drop-response --once')
            self.write(topic, b'second', producer=producer)
            self.assertEqual(self.triggered(), 1)
            self.assertEqual(self.values(topic), [b'first'] + [b'second'] * copies)

        self.add_rule(
            '--api Fetch --topic plain --drop-response --nth 2'
        )  # The second fetch waits in the broker.
        self.assertEqual((len(self.values('plain')), self.triggered()), (3, 1))

        self.assertIn(
            'only one of', self.ctl('fault rule create --api Produce --drop-response --close', code=2)
        )

    def test_a_handshake_rule_delays_logins_and_reauthentications(self):
        token = b'\0alice\0' + self.ctl('user create alice').strip().encode()
        self.add_rule('--api SaslHandshake --delay 100ms')

        address = self.server.ready['listeners']['sasl_plaintext'].split(',')[0].rsplit(':', 1)
        with (
            socket.create_connection(tuple(address), 60) as connection,
            connection.makefile('rb') as responses,
        ):
            for count in (1, 2):
                start = time.monotonic()
                for api, body in ((17, b'\0\5PLAIN'), (36, struct.pack('>i', len(token)) + token)):
                    connection.sendall(struct.pack('>ihhih', 10 + len(body), api, 1, 0, 0) + body)
                    self.assertEqual(responses.read(int.from_bytes(responses.read(4), 'big'))[4:6], b'\0\0')

                self.assertGreaterEqual(time.monotonic() - start, 0.1)
                self.assertEqual(self.triggered(), count)

    def test_bad_records_follow_the_newest_committed_record(self):
        self.ctl('topic create bad:4 -c cleanup.policy=compact')
        self.assertIn('no committed record', self.ctl('fault bad-record duplicate bad', code=1))
        self.assertEqual(
            self.query('fault bad-record corrupt bad -p 2'), {'topic': 'bad', 'partition': 2, 'offset': 0}
        )
        self.ctl('fault bad-record unknown-schema bad -p 0')

        producer = self.producer({'transactional.id': 'bad'})
        producer.init_transactions(60)
        for value, end in ((b'good', producer.commit_transaction), (b'aborted', producer.abort_transaction)):
            producer.begin_transaction()
            self.write('bad', value, producer=producer, partition=1, headers=[('h', b'1')])
            end(60)

        for kind in ('duplicate', 'corrupt', 'unknown-schema'):
            self.ctl(f'fault bad-record {kind} bad')
        self.assertEqual(
            [(each.key(), each.value(), each.headers()) for each in self.read('bad', 1)][2:],
            [
                (b'k', b'good', [('h', b'1')]),
                (b'k', b'\xff' * 3, None),
                (b'k', b'\0\x7f\xff\xff\xff\0\0', None),
            ],
        )

        self.assertIn('absent', self.ctl('fault bad-record corrupt absent', code=1))
        self.ctl('fault bad-record corrupt bad -p 4', code=1)

    def test_clean_compacts_every_replica_and_keeps_tombstones_for_their_retention(self):
        for topic, retention, left in (('brief', 0, []), ('lasting', 3600000, [None])):
            self.ctl(f'topic create {topic}:1:3 -c cleanup.policy=compact -c delete.retention.ms={retention}')
            self.write(topic, b'x' * 5000, b'y', None)
            self.assertEqual(self.clean(topic), (0, 2))
            sizes = [
                sum(log.stat().st_size for log in folder.glob('*.log'))
                for folder in segments.partition_folders(self.data_dir, topic)
            ]
            self.assertEqual([size < 1000 for size in sizes], [True] * 3)
            self.assertEqual(self.clean(topic), (0, 1 - len(left)))
            self.assertEqual(self.values(topic), left)

    def test_clean_spares_young_records_and_open_transactions(self):
        self.ctl('topic create young:1 -c cleanup.policy=compact -c min.compaction.lag.ms=3600000')
        self.write('young', b'1', b'2')
        self.assertEqual(self.clean('young'), (0, 0))

        self.ctl('topic create open:1 -c cleanup.policy=compact')
        producer = self.producer({'transactional.id': 'open'})
        producer.init_transactions(60)

        producer.begin_transaction()
        self.write('open', b'1', b'2', producer=producer)
        self.assertEqual(self.clean('open'), (0, 0))

        producer.commit_transaction(60)
        until_equal(lambda: self.clean('open'), (0, 1))

    def test_clean_applies_retention_by_time_and_size(self):
        self.ctl('topic create expiring:1 -c retention.ms=3600000 -c retention.bytes=1000')
        self.write('expiring', b'old', timestamp=1000)
        self.assertEqual(self.clean('expiring'), (1, 0))
        self.write('expiring', b'1', b'2')
        self.assertEqual(self.clean('expiring'), (0, 0))
        self.write('expiring', b'x' * 1000)
        self.assertEqual(self.clean('expiring'), (2, 0))
        self.assertEqual(self.values('expiring'), [b'x' * 1000])
        self.assertIn('no topic absent', self.ctl('topic clean absent', code=1))

    def test_clean_works_under_load_and_skips_a_frozen_broker(self):
        with server.Server('--preset', 'ha') as cluster:
            cluster.ctl('topic', 'create', 'busy:3', '-c', 'cleanup.policy=compact')
            cluster.ctl('workload', 'produce', 'busy', '--rate', 5000, '--keys', 10)
            until(
                lambda: json.loads(cluster.ctl('topic', 'clean', '-o', 'json'))[0]['compacted_records'],
                'a compaction',
            )

            cluster.ctl('topic', 'create', 'single:3:1')
            cluster.ctl('fault', 'broker', 'freeze', 2)

            clean = ['topic', 'clean', '-d', cluster.ready['data_dir']]
            self.assertIn('was not cleaned', server.ripariumctl(*clean, 'single', code=1))
            until(lambda: server.run_cli(*clean, 'busy', code=None).returncode == 0, 'the other brokers lead')
            cluster.ctl('fault', 'heal')

    def test_load_generators_are_started_listed_and_controlled(self):
        def generator(name):
            return next(each for each in self.query('workload list') if each['name'] == name)

        self.ctl('topic create load:4')
        self.ctl(
            'workload produce load --name shop --acks 1 --size 64 --keys 3 --rate 50 --timeout 30s -z lz4'
        )
        self.ctl('workload consume load --count 2 --group billing')

        self.assertEqual(
            generator('shop')['plan'],
            {
                'topic': 'load',
                'rate': 50,
                'size': 64,
                'keys': 3,
                'acks': 1,
                'compression': 'lz4',
                'delivery': 'plain',
                'timeout_ms': 30000,
                'template': '',
                'value_subject': '',
            },
        )
        until(lambda: generator('shop')['acknowledged'], 'an acknowledged record')
        until_equal(lambda: generator('consumer-2')['partitions'], 2)

        self.assertIn('Stop it first', self.ctl('workload delete shop', code=1))
        for action, state in (
            ('pause', 'paused'),
            ('resume', 'running'),
            ('kill', 'killed'),
            ('start', 'running'),
        ):
            self.ctl(f'workload {action} shop')
            until_equal(lambda: generator('shop')['state'], state)

        for name in ('shop', 'consumer-1', 'consumer-2'):
            self.ctl('workload stop ' + name)
            self.ctl('workload delete ' + name)

        self.assertIn('no load generator shop', self.ctl('workload stop shop', code=1))
        self.assertIn('--acks all', self.ctl('workload produce load --acks 1 --delivery idempotent', code=2))


if __name__ == '__main__':
    unittest.main()
