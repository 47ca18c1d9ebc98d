"""Reads the remote tier with the current librdkafka and kafka-python, kcat, the Java consumers and
ripariumctl, also while the store is slow, unavailable or damaged.
"""

import collections
import json
import subprocess
import sys
import time
import unittest

from harness import registries

try:
    sys.path.insert(0, str(registries.toolchain('python-clients')))
except registries.Unreachable as unreachable:
    registries.skip_or_fail(unreachable)

import confluent_kafka
import confluent_kafka.admin
from confluent_kafka import TopicPartition

from harness import apache_kafka
from harness.clients import Confluent, KafkaPython, Kcat
from harness.server import CTL, Server
from harness.tiered_storage import (
    await_offloaded,
    create_tiered_topic,
    fill,
    remote_segments,
    tiered_server,
    until,
)

KEYS = [str(n) for n in range(350)]


class Reader:
    """A librdkafka consumer that collects the keys of each partition, and the names of its errors."""

    def __init__(self, test, *partitions, stats_cb=lambda _: None, **config):
        self.keys, self.errors = collections.defaultdict(list), set()
        self.consumer = confluent_kafka.Consumer(
            {
                'bootstrap.servers': test.server.bootstrap,
                'group.id': 'unused',
                'enable.auto.commit': False,
                'log_level': 0,
                'stats_cb': stats_cb,
                'auto.offset.reset': 'error',
                'check.crcs': True,
                **{key.replace('_', '.'): value for key, value in config.items()},
            }
        )
        test.addCleanup(self.consumer.close)
        self.consumer.assign([TopicPartition(topic, partition, 0) for topic, partition in partitions])

    def poll_until(self, condition):
        def probe():
            for message in self.consumer.consume(1000, 0.05):
                if message.error():
                    self.errors.add(message.error().name())
                else:
                    self.keys[message.topic(), message.partition()].append(message.key().decode())
            return condition()

        until(probe, 'the consumer has got far enough')

    def read(self, topic, count=len(KEYS), partition=0):
        self.poll_until(lambda: len(self.keys[topic, partition]) >= count)
        return self.keys[topic, partition]


class TieredCase(unittest.TestCase):
    preset = 'single'

    @classmethod
    def setUpClass(cls):
        cls.server = tiered_server(preset=cls.preset).start()
        cls.addClassCleanup(cls.server.__exit__, None)
        cls.records = cls.offloaded('orders')

    @classmethod
    def offloaded(cls, topic):
        create_tiered_topic(cls.server, topic)
        records = fill(cls.server, topic)
        await_offloaded(cls.server, topic)
        return records

    def set_store(self, *state):
        self.server.ctl('fault', 'remote-store', *state)
        self.addCleanup(self.server.ctl, 'fault', 'remote-store', 'ok')

    def consume(self, topic, *options):
        return self.server.ctl('consume', topic, '--format', '%k\n', *options).split()

    def java(self, tool, topic, count, *options):
        """Returns the keys that one of Kafka's console consumers prints."""
        command = apache_kafka.java(
            f'org.apache.kafka.tools.consumer.{tool}',
            '--bootstrap-server',
            self.server.bootstrap,
            '--topic',
            topic,
            '--max-messages',
            str(count),
            '--timeout-ms',
            '90000',
            '--formatter-property',
            'print.key=true',
            '--formatter-property',
            'print.value=false',
            *options,
        )
        output = subprocess.run(command, capture_output=True, text=True, timeout=200, check=True).stdout
        return [line for line in output.splitlines() if line.isdigit()]


class OneBroker(TieredCase):
    def test_every_client_reads_both_tiers(self):
        for client in (Confluent, KafkaPython):
            self.assertTrue(
                client.consume(self.server, 'orders', 343, offset=7) == self.records[7:], client.name
            )
        self.assertEqual(
            Kcat.run(self.server, '-C', '-t', 'orders', '-o', 's@1', '-e', '-f', '%k\n').decode().split(),
            KEYS,
        )
        self.assertEqual(self.consume('orders', '--since', '60min'), KEYS)
        self.assertEqual(self.consume('orders', '--tail', '300'), KEYS[50:])
        self.assertEqual(self.consume('orders', '--group', 'ctl'), KEYS)

    def test_more_partitions_than_the_buffer_of_a_connection_holds(self):
        create_tiered_topic(self.server, 'wide', 40)
        for partition in range(40):
            fill(self.server, 'wide', partition=partition)
        for partition in range(40):
            await_offloaded(self.server, 'wide', partition=partition)

        for max_bytes in (1 << 20, 50 << 20):
            reader = Reader(
                self, *(('wide', partition) for partition in range(40)), fetch_max_bytes=max_bytes
            )
            for partition in range(40):
                self.assertEqual(reader.read('wide', partition=partition), KEYS)
        self.assertCountEqual(self.consume('wide'), 40 * KEYS)

    def test_aborted_records_are_hidden_from_consumers_and_share_groups(self):
        create_tiered_topic(self.server, 'payments', local_retention_bytes=500000)

        producer = confluent_kafka.Producer(
            {'bootstrap.servers': self.server.bootstrap, 'transactional.id': 't'}
        )
        producer.init_transactions(60)

        for first in (
            0,
            350,
        ):  # The first marker ends up in a later remote segment, and the second stays local.
            producer.begin_transaction()
            producer.produce('payments', b'aborted', b'99999', 0)
            producer.flush(60)
            fill(self.server, 'payments', first=first)
            producer.abort_transaction(60)
        await_offloaded(self.server, 'payments', 500)

        committed = [str(n) for n in range(700)]
        self.assertEqual(Reader(self, ('payments', 0)).read('payments', 700), committed)
        self.assertEqual(
            Reader(self, ('payments', 0), isolation_level='read_uncommitted')
            .read('payments', 702)
            .count('99999'),
            2,
        )
        self.assertEqual(self.consume('payments', '--read-committed'), committed)
        self.assertEqual(
            self.java(
                'ConsoleConsumer', 'payments', 700, '--from-beginning', '--isolation-level', 'read_committed'
            ),
            committed,
        )

        for group, reset in (('first', 'earliest'), ('recent', 'by_duration:PT1H')):
            apache_kafka.tool(
                self.server.bootstrap,
                'kafka.admin.ConfigCommand',
                '--alter',
                '--group',
                group,
                '--add-config',
                f'share.auto.offset.reset={reset},share.isolation.level=read_committed',
            )
            self.assertCountEqual(
                self.java('ConsoleShareConsumer', 'payments', 700, '--group', group), committed
            )

    def test_readers_progress_if_the_store_is_slower_than_the_fetch_wait(self):
        self.offloaded('slow')
        self.set_store('slow', '--delay', '3s')
        self.assertEqual(self.consume('slow', '--max-messages', '5'), KEYS[:5])

        self.set_store('slow', '--delay', '700ms')
        self.assertEqual(Reader(self, ('slow', 0)).read('slow'), KEYS)
        self.assertEqual(self.consume('slow', '--group', 'slow'), KEYS)

        with Server('--preset', 'single') as target:
            subprocess.run(
                [
                    CTL,
                    'copy',
                    '--from',
                    self.server.ready['data_dir'],
                    '--to',
                    target.ready['data_dir'],
                    '--topic',
                    'slow',
                ],
                capture_output=True,
                timeout=120,
                check=True,
            )
            self.assertEqual(target.ctl('consume', 'slow', '--format', '%k\n').split(), KEYS)

    def test_local_partitions_flow_during_an_outage_and_remote_ones_resume(self):
        self.server.ctl('topic', 'create', 'local')
        fill(self.server, 'local')
        self.set_store('unavailable')
        reader = Reader(self, ('orders', 0), ('local', 0))
        self.assertEqual(reader.read('local'), KEYS)
        self.assertEqual(reader.keys['orders', 0], [])
        self.set_store('ok')
        self.assertEqual(reader.read('orders'), KEYS)
        self.assertEqual(reader.errors, set())

    def test_the_remote_fetch_quota_slows_consumers_down(self):
        quota = 'remote.log.manager.fetch.max.bytes.per.second'
        self.server.ctl('config', 'set', 'cluster', f'{quota}=400000')
        self.addCleanup(self.server.ctl, 'config', 'set', 'cluster', f'{quota}={2**63 - 1}')
        started = time.monotonic()
        self.assertEqual(self.consume('orders'), KEYS)
        self.assertGreater(time.monotonic() - started, 2)

    def test_a_damaged_segment_stops_readers_until_it_is_restored(self):
        self.offloaded('damaged')
        first, second = remote_segments(self.server, 'damaged')[:2]
        intact = second.read_bytes()
        damages = {
            'missing': None,
            'truncated': intact[:500000],
            'swapped': first.read_bytes(),
            'altered': intact[:500000] + b'altered' + intact[500007:],
        }

        for name, content in damages.items():
            with self.subTest(name):
                second.unlink(missing_ok=True)
                if content:
                    second.write_bytes(content)

                reader = Reader(self, ('damaged', 0))
                reader.poll_until(lambda: reader.errors)
                self.assertEqual(reader.errors, {'INVALID_MSG' if content else 'UNKNOWN'})
                until(
                    lambda: second.name in self.server.ctl('status', '-o', 'json', '--partitions'),
                    'the status names the segment',
                )
                self.assertIn(second.name, self.server.stderr())

                done = subprocess.run(
                    [CTL, 'consume', 'damaged', '--format', '%k\n', '-b', self.server.bootstrap],
                    capture_output=True,
                    text=True,
                    timeout=120,
                    check=False,
                )
                self.assertNotEqual(done.returncode, 0)
                self.assertIn(f'cannot read offset {len(done.stdout.split())} of partition 0', done.stderr)

                second.write_bytes(intact)
                self.assertEqual(reader.read('damaged'), KEYS)


class ThreeBrokers(TieredCase):
    preset = 'ha'

    def leader(self):
        return Reader(self).consumer.list_topics('orders', 60).topics['orders'].partitions[0].leader

    def test_a_follower_serves_remote_records_to_its_rack(self):
        self.server.ctl(
            'config',
            'set',
            '--rolling',
            'replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector',
        )
        client = confluent_kafka.admin.AdminClient({'bootstrap.servers': self.server.bootstrap})
        for node in client.describe_cluster().result(60).nodes:
            received = collections.Counter()

            def on_statistics(text, into=received):
                for broker in json.loads(text)['brokers'].values():
                    into[broker['nodeid']] = broker['rxbytes']

            reader = Reader(
                self, ('orders', 0), client_rack=node.rack, stats_cb=on_statistics, statistics_interval_ms=100
            )
            self.assertEqual(reader.read('orders'), KEYS)
            reader.poll_until(lambda: received[node.id] > 2000000)

    def test_a_consumer_continues_when_the_leader_dies_during_a_read(self):
        leader = str(self.leader())
        self.set_store('slow', '--delay', '700ms')
        reader = Reader(self, ('orders', 0))
        reader.read('orders', 1)
        self.server.ctl('fault', 'broker', 'kill', leader)
        self.addCleanup(self.server.ctl, 'fault', 'broker', 'start', leader)
        self.assertEqual(reader.read('orders'), KEYS)


if __name__ == '__main__':
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
