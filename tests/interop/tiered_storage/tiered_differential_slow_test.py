"""The same requests for tiered topics go to Riparium and to Apache Kafka with LocalTieredStorage. Offsets and
errors must be equal.
"""

import itertools
import random
import struct
import subprocess
import time
import unittest

from kafka.record import MemoryRecords

from harness import apache_cluster, apache_kafka, server
from harness.coordinators import await_coordinators
from harness.differential.comparison import Broker, Comparison, values_of

LATEST, EARLIEST, MAX_TIMESTAMP, EARLIEST_LOCAL, LATEST_TIERED, EARLIEST_PENDING_UPLOAD = (
    SPECIAL_TIMESTAMPS
) = range(-1, -7, -1)
# A batch has 5 records and 300 kB, so a segment has 3 batches and 15 records.
BATCH = {'count': 5, 'value_bytes': 60_000}
TIERED = {'remote.storage.enable': 'true', 'segment.bytes': 1 << 20, 'local.retention.bytes': 1}
METADATA_TOPIC = '__remote_log_metadata'
HOUR_MS = 3_600_000
YESTERDAY_MS = int(time.time() * 1000) - 24 * HOUR_MS
TOPIC_RESOURCE, DELETE_CONFIG = 2, 1


class FirstBatchBroker(Broker):
    """A broker may choose how many batches it returns, so a Fetch response is reduced to its first batch and
    whether that was aborted.
    """

    def normalized(self, tree, name=''):
        if isinstance(tree, dict) and 'aborted_transactions' in tree:
            tree = dict(tree, first_batch=None)
            aborted = tree.pop('aborted_transactions') or []
            if tree['records']:
                offset, size, epoch, attributes, producer = struct.unpack_from('>qii5xh20xq', tree['records'])
                tree['first_batch'] = {
                    'offset': offset,
                    'size': size,
                    'epoch': epoch,
                    'attributes': attributes,
                    'aborted': any(
                        entry['producer_id'] == producer and entry['first_offset'] <= offset
                        for entry in aborted
                    ),
                }

        if name == 'timestamp' and tree > YESTERDAY_MS + 24 * HOUR_MS:
            return 'the time of a transaction marker'
        return super().normalized(tree, name)


def config_entries(configs):
    return [
        {'name': key, 'config_operation': DELETE_CONFIG}
        if value is None
        else {'name': key, 'value': str(value)}
        for key, value in configs.items()
    ]


def fetch_request(topic, partition, offset, max_wait_ms=500):
    return {
        'max_wait_ms': max_wait_ms,
        'min_bytes': 1,
        'topics': [
            {
                **topic,
                'partitions': [
                    {'partition': partition, 'fetch_offset': offset, 'partition_max_bytes': 400_000}
                ],
            }
        ],
    }


def decoded_metadata(broker, topic):
    """The topic's records in __remote_log_metadata, as Apache Kafka's classes decode them."""
    partitions = len(
        broker.call('Metadata', 12, {'topics': [{'name': METADATA_TOPIC}]})['topics'][0]['partitions']
    )

    lines = []
    for partition in range(partitions):
        batches = MemoryRecords(
            values_of(
                broker.call('Fetch', 12, fetch_request({'topic': METADATA_TOPIC}, partition, 0, 0)), 'records'
            )[0]
            or b''
        )
        lines += [
            f'{partition} {record.value.hex()}\n'
            for batch in iter(batches.next_batch, None)
            for record in batch
        ]

    done = subprocess.run(
        apache_kafka.java(apache_kafka.PEERS / 'java-tiered/ReadRemoteLogMetadata.java', str(partitions)),
        input=''.join(lines),
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    return [line for line in done.stdout.splitlines() if line.startswith(topic + ' ')]


class TieredDifferential(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        ours = cls.enterClassContext(server.Server('--preset', 'single', '--tiered-storage'))
        theirs = cls.enterClassContext(apache_cluster.TieredApacheCluster(racks=['a']))
        cls.addresses = ours.address(), (theirs.hosts[1], apache_cluster.PLAINTEXT)
        for address in cls.addresses:
            await_coordinators(address)

    def setUp(self):
        self.both = Comparison(self.addresses, random.Random(1), lambda difference: False, FirstBatchBroker)
        self.addCleanup(self.both.close)
        self.topic, self.topic_id = self.both.prefix + 'tiered', None

    def creation(self, configs):
        return [
            {
                'name': self.topic,
                'num_partitions': 1,
                'replication_factor': 1,
                'configs': config_entries(configs),
            }
        ]

    def alteration(self, configs):
        return [
            {'resource_type': TOPIC_RESOURCE, 'resource_name': self.topic, 'configs': config_entries(configs)}
        ]

    def create(self, configs):
        self.both.learn(
            'CreateTopics',
            [
                broker.call('CreateTopics', 7, {'topics': self.creation(configs)})
                for broker in self.both.brokers
            ],
        )
        self.await_offset(LATEST, 0)
        (self.topic_id,) = self.both.brokers[0].originals

    def alter(self, configs):
        self.assertEqual(
            values_of(
                self.both.administer('IncrementalAlterConfigs', resources=self.alteration(configs)),
                'error_code',
            ),
            [0],
        )

    def produce(self, hours, transactional_id=None, **producer):
        """Writes one batch for each of `hours`, with a timestamp that many hours after YESTERDAY_MS."""
        for hour in hours:
            records = {**BATCH, 'timestamp': YESTERDAY_MS + hour * HOUR_MS, **producer}
            response = self.both.write(
                'Produce',
                12,
                acks=-1,
                timeout_ms=30_000,
                transactional_id=transactional_id,
                topic_data=[{'name': self.topic, 'partition_data': [{'records': records}]}],
            )
            self.assertEqual(values_of(response, 'error_code'), [0])

    def delete_records(self, offset):
        self.both.write(
            'DeleteRecords',
            timeout_ms=30_000,
            topics=[{'name': self.topic, 'partitions': [{'offset': offset}]}],
        )

    def offset_request(self, timestamp):
        return {
            'replica_id': -1,
            'timeout_ms': 30_000,
            'topics': [{'name': self.topic, 'partitions': [{'timestamp': timestamp}]}],
        }

    def await_offset(self, timestamp, offset):
        for broker in self.both.brokers:
            broker.poll(
                'ListOffsets',
                11,
                self.offset_request(timestamp),
                lambda response: values_of(response, 'offset') == [offset],
            )

    def compare(self, api, version, **request):
        with self.subTest(api):
            self.both.read(api, version, **request)

    def compare_reads(self):
        (end,) = values_of(self.both.read('ListOffsets', 11, **self.offset_request(LATEST)), 'offset')
        times = [YESTERDAY_MS + hour * HOUR_MS + delta for hour in range(-1, 13) for delta in (0, 3)]

        for timestamp, version in itertools.product(SPECIAL_TIMESTAMPS, range(6, 11)):
            self.compare('ListOffsets', version, **self.offset_request(timestamp))
        for isolation_level in (0, 1):
            for timestamp in [*SPECIAL_TIMESTAMPS, *times]:
                self.compare(
                    'ListOffsets', 11, isolation_level=isolation_level, **self.offset_request(timestamp)
                )
            for offset in range(end + 2):
                self.compare(
                    'Fetch',
                    None,
                    isolation_level=isolation_level,
                    **fetch_request({'topic': self.topic, 'topic_id': self.topic_id}, 0, offset),
                )

        self.compare(
            'OffsetForLeaderEpoch', None, topics=[{'topic': self.topic, 'partitions': [{'leader_epoch': 0}]}]
        )

    def compare_errors(self, api, version, request):
        ours, theirs = (
            [
                values_of(broker.call(api, version, {**request, 'validate_only': True}), field)
                for field in ('error_code', 'error_message')
            ]
            for broker in self.both.brokers
        )
        with self.subTest(api, request=request):
            self.assertEqual(ours, theirs)

    def offload_three_segments(self, hours=range(10)):
        self.create(TIERED)
        self.produce(hours)
        self.await_offset(EARLIEST_LOCAL, 45)

    def test_before_any_copy(self):
        self.create(TIERED)
        self.compare_reads()
        self.produce([0])
        self.compare_reads()

    def test_segments_in_both_tiers(self):
        self.create({**TIERED, 'local.retention.bytes': 1_000_000})
        self.produce(range(10))
        self.await_offset(LATEST_TIERED, 44)
        self.await_offset(EARLIEST_LOCAL, 30)
        self.compare_reads()

    def test_timestamps_out_of_order(self):
        self.offload_three_segments([3, 1, 2, 0, 11, 4, 9, 5, 6, 7])
        self.compare_reads()

    def test_local_retention_rolls_the_active_segment(self):
        self.offload_three_segments()
        self.alter({'local.retention.ms': 1000})
        self.await_offset(EARLIEST_LOCAL, 50)
        self.compare_reads()

    def test_delete_records(self):
        self.offload_three_segments()
        for offset in (7, 30, 47):
            with self.subTest(offset=offset):
                self.delete_records(offset)
                self.compare_reads()

    def test_retention_by_size_and_time(self):
        self.offload_three_segments()
        self.alter({'retention.bytes': 2_000_000})
        self.await_offset(EARLIEST, 15)
        self.compare_reads()
        self.alter({'retention.ms': 18 * HOUR_MS})
        self.await_offset(EARLIEST, 30)
        self.compare_reads()

    def test_transactions(self):
        def begin(name, hour):
            response = self.both.write(
                'InitProducerId', 5, transactional_id=self.topic + name, transaction_timeout_ms=600_000
            )
            self.produce(
                [hour],
                self.topic + name,
                producer_id=response['producer_id'],
                epoch=0,
                sequence=0,
                transactional=True,
            )
            return {
                'transactional_id': self.topic + name,
                'producer_id': response['producer_id'],
                'producer_epoch': 0,
            }

        def end(transaction, committed, log_end):
            self.both.write('EndTxn', 5, **transaction, committed=committed)
            self.await_offset(LATEST, log_end)

        self.create(TIERED)
        end(begin('marker in the same segment', 0), False, 6)
        end(begin('committed', 1), True, 12)
        remote_marker, local_marker = begin('marker in a later segment', 2), begin('local marker', 3)
        self.produce(range(4, 7))
        end(remote_marker, False, 38)
        self.produce(range(7, 10))
        self.await_offset(EARLIEST_LOCAL, 17)  # The open transaction holds back the other segments.
        self.compare_reads()
        end(local_marker, False, 54)
        self.await_offset(EARLIEST_LOCAL, 48)
        self.compare_reads()

    def test_disabling_copies(self):
        self.offload_three_segments()
        self.alter({'remote.log.copy.disable': 'true', 'local.retention.bytes': -2})
        self.produce(range(10, 14))
        self.compare_reads()

    def test_turning_off_and_on(self):
        self.offload_three_segments()
        self.alter({'remote.storage.enable': 'false', 'remote.log.delete.on.disable': 'true'})
        self.await_offset(EARLIEST, 45)
        self.compare_reads()
        self.produce(range(10, 14))
        self.alter({'remote.storage.enable': 'true'})
        self.await_offset(EARLIEST_LOCAL, 60)
        self.compare_reads()

    def test_metadata_records(self):
        self.offload_three_segments()
        ours, theirs = (decoded_metadata(broker, self.topic) for broker in self.both.brokers)
        self.assertEqual(len(theirs), 6)
        self.assertEqual(ours, theirs)

    def test_config_errors(self):
        choices = {
            'remote.storage.enable': ['true', 'true', 'false'],
            'cleanup.policy': ['delete', 'compact', 'compact,delete', ''],
            'remote.log.copy.disable': ['true', 'false'],
            'remote.log.delete.on.disable': ['true', 'false'],
            **{f'retention.{unit}': [-1, 0, 1000] for unit in ('ms', 'bytes')},
            **{f'local.retention.{unit}': [-2, -1, 0, 1000, 2000] for unit in ('ms', 'bytes')},
        }

        def configs(*more):
            return {
                key: self.both.draw.choice([*values, *more])
                for key, values in choices.items()
                if self.both.draw.random() < 0.4
            }

        for _ in range(300):
            self.compare_errors(
                'CreateTopics', 4, {'topics': self.creation({'remote.storage.enable': 'true', **configs()})}
            )
        self.create(TIERED)
        for _ in range(300):
            self.compare_errors('IncrementalAlterConfigs', 1, {'resources': self.alteration(configs(None))})
            self.compare_errors('AlterConfigs', 2, {'resources': self.alteration(configs())})


if __name__ == '__main__':
    if reason := apache_kafka.missing() or apache_kafka.missing(apache_cluster.TIERED):
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
