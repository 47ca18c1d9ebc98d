"""Replication of tiered topics: followers restart from the remote tier, and the remote part survives every
crash.
"""

import pathlib
import struct
import time
import unittest

import confluent_kafka
from kafka.record.default_records import DefaultRecordBatchBuilder

from harness.raw_client import RawConnection, encode_string
from harness.server import Folder
from harness.tiered_storage import await_offloaded, create_tiered_topic, fill, read, tiered_server, until

TOPIC = 'orders'
EARLIEST, EARLIEST_LOCAL, LATEST_TIERED = -2, -4, -5
OUT_OF_ORDER_SEQUENCE_NUMBER = 45


class TieredReplicationTest(unittest.TestCase):
    def setUp(self):
        self.folder = self.enterContext(Folder())
        self.server = self.enterContext(
            tiered_server(
                '--data-dir', self.folder, '--config', 'auto.leader.rebalance.enable=false', preset='ha'
            )
        )

    def create(self, replicas, **config):
        create_tiered_topic(self.server, TOPIC, min_insync_replicas=1, **config)
        self.assign(*replicas)

    def metadata(self):
        """Returns the partition, or None, and the address of its leader."""
        client = confluent_kafka.Producer({'bootstrap.servers': self.server.bootstrap, 'log_level': 0})
        cluster = client.list_topics(TOPIC, 60)
        partition = cluster.topics[TOPIC].partitions.get(0)
        leader = partition and cluster.brokers.get(partition.leader)
        return partition, leader and f'{leader.host}:{leader.port}'

    def await_isr(self, *brokers):
        until(
            lambda: (now := self.metadata()[0]) and now.leader in brokers and set(now.isrs) == set(brokers),
            f'the ISR is {brokers}',
        )

    def assign(self, *brokers):
        self.server.ctl('reassign', TOPIC, '0', ','.join(map(str, brokers)))
        self.await_isr(*brokers)

    def ask_leader(self, call):
        """Repeats `call`, which returns (error code, value), while leadership is moving."""

        def attempt():
            address = self.metadata()[1]
            if not address:
                return None
            with RawConnection(address) as connection:
                result = call(connection)
            return result if result[0] not in (3, 5, 6, 9, 78) else None

        return until(attempt, 'the leader answers')

    def offset(self, timestamp):
        return self.ask_leader(
            lambda leader: leader.response_fields(
                'ListOffsets',
                9,
                ('error_code', 'offset'),
                replica_id=-1,
                name=TOPIC,
                timestamp=timestamp,
                current_leader_epoch=-1,
            )
        )[1]

    def epoch_end(self, epoch):
        return self.ask_leader(
            lambda leader: leader.response_fields(
                'OffsetForLeaderEpoch',
                3,
                ('error_code', 'end_offset'),
                topic=TOPIC,
                leader_epoch=epoch,
                current_leader_epoch=-1,
            )
        )[1]

    def produce_sequence(self, sequence):
        """Sends one record of a fixed producer. Returns the error code and the offset."""
        builder = DefaultRecordBatchBuilder(2, 0, False, 777777, 0, sequence, 1000)
        builder.append(0, int(time.time() * 1000), b'once', b'', [])
        batch = bytes(builder.build())
        body = (
            struct.pack('>hhii', -1, -1, 30000, 1)
            + encode_string(TOPIC.encode())
            + struct.pack('>iii', 1, 0, len(batch))
            + batch
        )
        return self.ask_leader(
            lambda leader: struct.unpack_from('>hq', leader.call(0, 3, body), 14 + len(TOPIC))
        )

    def local_start(self, broker):
        return min(
            (
                int(file.stem)
                for file in pathlib.Path(self.folder, f'broker-{broker}', f'{TOPIC}-0').glob('*.log')
            ),
            default=0,
        )

    def await_local_start(self, broker, offset):
        until(lambda: self.local_start(broker) >= offset, f'broker {broker} has offloaded up to {offset}')

    def keep_local_segments(self):
        """Stops local retention, so that a replica's first segment shows where it began."""
        self.server.ctl('topic', 'alter', TOPIC, '--config', 'local.retention.bytes=-2')

    def assert_holds(self, records, start=0):
        self.assertEqual(self.offset(EARLIEST), start)
        self.assertTrue(
            read(self.server, TOPIC, len(records) - start, start) == records[start:], 'the records differ'
        )

    def test_a_new_broker_copies_only_the_local_tier_and_serves_everything_as_leader(self):
        self.create([1])
        self.assertEqual(self.produce_sequence(0), (0, 0))
        records = [(b'once', b'', [])] + fill(self.server, TOPIC, 150)

        self.assign(2)
        records += fill(self.server, TOPIC, first=150)
        self.await_local_start(2, 350)

        self.keep_local_segments()
        first_epoch = next(epoch for epoch in range(20) if self.epoch_end(epoch) == 151)

        self.server.ctl('broker', 'create', 'a')
        self.assign(4)
        self.assertGreaterEqual(self.local_start(4), 350)
        self.assert_holds(records)

        self.assertEqual(self.epoch_end(first_epoch), 151)
        self.assertEqual(self.produce_sequence(0), (0, 0))
        self.assertEqual(self.produce_sequence(5)[0], OUT_OF_ORDER_SEQUENCE_NUMBER)

    def test_a_transaction_that_began_in_the_remote_tier_is_aborted_on_a_new_leader(self):
        self.create([1])
        aborting, committing = (
            confluent_kafka.Producer(
                {
                    'bootstrap.servers': self.server.bootstrap,
                    'transactional.id': name,
                    'transaction.timeout.ms': 600000,
                }
            )
            for name in 'ab'
        )

        def begin(producer, key):
            producer.init_transactions(60)
            producer.begin_transaction()
            producer.produce(TOPIC, b'', key)
            self.assertEqual(producer.flush(60), 0)

        begin(aborting, b'aborted')
        keys = [key for key, _, _ in fill(self.server, TOPIC)] + [b'committed']
        aborting.abort_transaction(60)
        begin(committing, b'committed')
        self.await_local_start(1, 245)
        self.assign(2)
        committing.commit_transaction(60)
        consumer = confluent_kafka.Consumer(
            {
                'bootstrap.servers': self.server.bootstrap,
                'group.id': 'unused',
                'enable.auto.commit': False,
                'isolation.level': 'read_committed',
            }
        )
        self.addCleanup(consumer.close)
        consumer.assign([confluent_kafka.TopicPartition(TOPIC, 0, 0)])
        self.assertEqual([message.key() for message in consumer.consume(len(keys), 60)], keys)

    def test_a_follower_that_waits_for_the_store_replicates_other_partitions(self):
        self.create([1, 2])
        self.server.ctl('topic', 'create', 'plain', '--partitions', '1')
        records = fill(self.server, TOPIC, 10)

        self.server.ctl('fault', 'broker', 'stop', '2')
        self.server.ctl('reassign', 'plain', '0', '1,3')
        records += fill(self.server, TOPIC, first=10)
        self.await_local_start(1, 245)

        self.server.ctl('fault', 'remote-store', 'unavailable')
        self.server.ctl('fault', 'broker', 'start', '2')
        self.server.ctl('reassign', 'plain', '0', '1,2')
        fill(self.server, 'plain', 10)
        self.assertEqual(self.metadata()[0].isrs, [1])

        self.server.ctl('fault', 'remote-store', 'ok')
        self.await_isr(1, 2)
        self.assign(2)
        self.assert_holds(records)

    def test_an_empty_follower_can_start_after_the_last_tiered_offset(self):
        self.server.ctl('config', 'set', 'cluster', 'follower.fetch.last.tiered.offset.enable=true')
        self.create([1], local_retention_bytes=4000000)
        records = fill(self.server, TOPIC, 750)
        self.await_local_start(1, 1)
        until(lambda: self.offset(LATEST_TIERED) >= 600, 'the closed segments are copied')
        self.assertLess(self.offset(EARLIEST_LOCAL), 400)
        self.assign(2)
        self.assertGreater(self.local_start(2), 600)
        self.assert_holds(records)

    def diverge(self, new_records):
        """Elects broker 2 uncleanly after broker 1 has offloaded records that only it had. Returns the
        surviving records.
        """
        self.create([1, 2], unclean_leader_election_enable='true')
        records = fill(self.server, TOPIC, 150)

        self.server.ctl('fault', 'broker', 'stop', '2')
        fill(self.server, TOPIC, first=1000)
        self.await_local_start(1, 350)

        self.server.ctl('fault', 'broker', 'kill', '1')
        self.server.ctl('fault', 'broker', 'start', '2')
        self.await_isr(2)
        records += fill(self.server, TOPIC, new_records, first=2000)
        self.await_local_start(2, len(records) - 105)

        self.server.ctl('fault', 'broker', 'start', '1')
        self.await_isr(1, 2)
        self.assign(1)
        return records

    def test_an_unclean_leader_with_a_shorter_log_replaces_the_remote_part_of_its_follower(self):
        self.assert_holds(self.diverge(10))

    def test_an_unclean_leader_with_a_longer_log_replaces_the_remote_part_of_its_follower(self):
        self.assert_holds(self.diverge(600))

    def test_the_remote_part_survives_restarts_and_power_loss_if_tiering_was_enabled_later(self):
        self.create([1, 2, 3], remote_storage_enable='false')
        self.assertEqual(self.produce_sequence(0), (0, 0))
        records = [(b'once', b'', [])] + fill(self.server, TOPIC)
        self.server.ctl(
            'topic',
            'alter',
            TOPIC,
            '--config',
            'remote.storage.enable=true',
            '--config',
            'local.retention.ms=1',
        )

        for crash, restart in (
            (
                lambda: self.server.ctl('fault', 'power-loss', '--yes'),
                lambda: self.server.ctl('fault', 'heal'),
            ),
            (self.server.kill, self.server.start),
            (self.server.stop, self.server.start),
        ):
            await_offloaded(self.server, TOPIC, len(records))
            crash()
            restart()

            self.await_isr(1, 2, 3)
            self.assert_holds(records)
            self.assertEqual(self.produce_sequence(0), (0, 0))

            records += fill(self.server, TOPIC, 20, first=len(records))

    def test_a_new_follower_learns_of_deleted_records_and_of_disabling(self):
        self.create([1])
        records = fill(self.server, TOPIC)
        self.await_local_start(1, 245)

        self.assertEqual(
            self.ask_leader(
                lambda leader: leader.response_fields(
                    'DeleteRecords', 1, 'error_code', name=TOPIC, offset=123, timeout_ms=30000
                )
            ),
            [0],
        )
        self.assign(2)
        self.assert_holds(records, 123)

        self.server.ctl('fault', 'broker', 'stop', '2')
        self.server.ctl(
            'topic',
            'alter',
            TOPIC,
            '--config',
            'remote.storage.enable=false',
            '--config',
            'remote.log.delete.on.disable=true',
        )
        self.server.ctl('fault', 'broker', 'start', '2')
        self.await_isr(2)
        self.assert_holds(records, self.local_start(2))


if __name__ == '__main__':
    unittest.main()
