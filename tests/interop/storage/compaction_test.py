"""Checks that a compacted topic shrinks on every replica and that real clients read the latest value of each
key.
"""

import json
import pathlib
import unittest

import confluent_kafka
import kafka
from confluent_kafka.admin import NewTopic

from harness import clients, segments, server
from harness.compaction import table
from harness.raw_client import ctl_output
from harness.waiting import until

KEYS = 50


class Compaction(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = server.Folder()
        cls.addClassCleanup(folder.__exit__)
        cls.folder = pathlib.Path(folder.path)
        cls.server = server.Server('--preset', 'ha', '--data-dir', folder.path)
        cls.enterClassContext(cls.server)
        admin = clients.admin(cls.server)
        clients.enable_eager_compaction(cls.server)
        config = {
            'cleanup.policy': 'compact',
            'segment.bytes': '1048576',
            'min.cleanable.dirty.ratio': '0.01',
        }
        admin.create_topics([NewTopic('table', 1, 3, config=config)])['table'].result(60)

    def read(self, reader):
        end = self.written
        return table((key, value) for offset, key, value in reader() if offset < end)

    def confluent(self):
        consumer = confluent_kafka.Consumer(
            {
                'bootstrap.servers': self.server.bootstrap,
                'group.id': 'unused',
                'enable.partition.eof': True,
                'check.crcs': True,
            }
        )
        consumer.assign([confluent_kafka.TopicPartition('table', 0, 0)])
        while (message := consumer.poll(30)) is not None:  # A tombstone message is falsy.
            if message.error():
                self.assertEqual(message.error().code(), confluent_kafka.KafkaError._PARTITION_EOF)
                break
            yield message.offset(), message.key(), message.value()
        consumer.close()

    def python(self):
        consumer = kafka.KafkaConsumer(bootstrap_servers=self.server.bootstrap, consumer_timeout_ms=10000)
        partition = kafka.TopicPartition('table', 0)
        consumer.assign([partition])
        consumer.seek(partition, 0)
        for message in consumer:
            yield message.offset, message.key, message.value
            if message.offset == self.written - 1:
                break
        consumer.close()

    def test_a_topic_is_compacted_on_every_replica_and_keeps_the_latest_values(self):
        records = [(b'key %d' % (number % KEYS), b'%d ' % number + b'x' * 1000, []) for number in range(8000)]
        records += [(b'key 7', None, []), (b'last', b'one', [])]
        clients.Confluent.produce(self.server, 'table', records, enable_idempotence=True)
        type(self).written = len(records)
        until(lambda: max(segments.sizes(self.folder, 'table')) <= 2_500_000, 'every replica is compacted')
        expected = table((key, value) for key, value, _ in records)
        self.assertEqual(self.read(self.confluent), expected)
        self.assertEqual(self.read(self.python), expected)

    def test_a_deleted_key_does_not_return_with_a_replica_that_was_offline(self):
        def ctl(*args, **options):
            return ctl_output(self.folder, *args, **options)

        settings = (
            'cleanup.policy=compact',
            'segment.ms=1',
            'delete.retention.ms=1',
            'min.cleanable.dirty.ratio=0.01',
        )
        ctl('topic', 'create', 'away:1:3', *(word for setting in settings for word in ('--config', setting)))
        ctl('produce', 'away', '--key', 'gone', stdin='x')

        ctl('fault', 'broker', 'stop', '3')
        ctl('produce', 'away', '--key', 'gone', '--tombstone')
        until(
            lambda: (
                ctl('produce', 'away', '--key', 'other', stdin='y')
                or self.server.stderr().count('away-0: compaction') > 10
            ),
            'rounds',
        )

        ctl('fault', 'heal')
        until(lambda: ', in sync' in ctl('topic', 'describe', 'away'), 'broker 3 is in sync')
        ctl('reassign', 'away', '0', '3,1')
        records = map(json.loads, ctl('consume', 'away', '-o', 'json').splitlines())
        self.assertEqual(table((item['key'], item['value']) for item in records), {'other': 'y'})


class Retention(unittest.TestCase):
    def test_retention_runs_on_a_log_that_always_has_a_write_in_flight(self):
        with (
            server.Folder() as folder,
            server.Server(
                '--preset', 'single', '--data-dir', folder, '--config', 'log.retention.check.interval.ms=500'
            ) as served,
        ):
            ctl_output(
                folder,
                'topic',
                'create',
                'busy:1',
                '--config',
                'retention.ms=200',
                '--config',
                'segment.ms=200',
            )
            ctl_output(folder, 'fault', 'disk', 'slow', 1, '--delay', '200ms')

            producer = confluent_kafka.Producer({'bootstrap.servers': served.bootstrap, 'linger.ms': 0})
            for _ in range(20_000):
                producer.produce('busy', b'x')
                producer.poll(0.001)
                if (passes := served.stderr().count('busy-0: retention deleted')) >= 4:
                    break

            self.assertGreaterEqual(passes, 4)
            self.assertIn('busy-0: retention', ctl_output(folder, 'logs', '--broker', 1))


if __name__ == '__main__':
    unittest.main()
