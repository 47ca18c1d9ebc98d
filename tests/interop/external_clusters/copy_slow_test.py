"""Copies 2 GB with groups while a source broker, a target broker and the copier are killed.

COPY_MEGABYTES sets another size. The two clusters need four times the size on disk.
"""

import os
import random
import unittest
import zlib

import confluent_kafka

from harness import copying
from harness.copying import Consumer, Copy
from harness.raw_client import ctl_output
from harness.server import Folder, Server
from harness.waiting import attempts

MEGABYTES = int(os.environ.get('COPY_MEGABYTES', 2000))
TOPIC, PARTITIONS, RECORD_BYTES = 'orders', 12, 1000
RECORDS = MEGABYTES * 1_000_000 // RECORD_BYTES
TRANSACTIONS = 200
TIMEOUT = 1200


class CopyUnderFaults(unittest.TestCase):
    def fill(self, bootstrap):
        """Writes RECORDS committed records, whose keys count them per partition, and some aborted ones."""
        noise, counts, failures = os.urandom(1 << 20), [0] * PARTITIONS, []
        producers = [
            confluent_kafka.Producer(
                {
                    'bootstrap.servers': bootstrap,
                    'transactional.id': codec,
                    'compression.type': codec,
                    'log_level': 0,
                    'delivery.report.only.error': True,
                    'on_delivery': lambda error, _: failures.append(error),
                }
            )
            for codec in ('none', 'lz4')
        ]
        for producer in producers:
            producer.init_transactions(120)

        for transaction in range(TRANSACTIONS):
            producer = producers[transaction % 2]
            if transaction % 20 == 7:
                producer.begin_transaction()
                for partition in range(PARTITIONS):
                    producer.produce(TOPIC, b'aborted', b'-1', partition)
                producer.flush(120)
                producer.abort_transaction(120)

            producer.begin_transaction()
            for number in range(RECORDS // TRANSACTIONS):
                partition, at = (
                    (number + transaction) % PARTITIONS,
                    random.randrange(len(noise) - RECORD_BYTES),
                )
                copying.produce(
                    producer,
                    TOPIC,
                    partition=partition,
                    key=b'%d' % counts[partition],
                    value=noise[at : at + RECORD_BYTES],
                    headers={'n': b'1'},
                )
                counts[partition] += 1
            producer.commit_transaction(120)

        self.assertEqual(failures, [])
        return counts

    def digest(self, bootstrap, isolation, wanted):
        """Checks that each partition counts up without a gap or a repetition. Returns the counts, the
        checksums and the offsets of the (partition, number) pairs in `wanted`.
        """
        counts, checksums, offsets = [0] * PARTITIONS, [0] * PARTITIONS, {}

        for message in copying.records(bootstrap, TOPIC, PARTITIONS, isolation):
            partition, number = message.partition(), int(message.key())
            if number != counts[partition]:
                self.fail(
                    f'partition {partition} has record {number} at offset {message.offset()}, instead of '
                    f'{counts[partition]}'
                )
            if (partition, number) in wanted:
                offsets[partition, number] = message.offset()

            counts[partition] += 1
            checksums[partition] = zlib.crc32(
                message.value(),
                zlib.crc32(repr((message.timestamp(), message.headers())).encode(), checksums[partition]),
            )

        return counts, checksums, offsets

    def test_nothing_is_lost_or_duplicated(self):
        folders = [self.enterContext(Folder()) for _ in range(2)]
        source, target = (
            self.enterContext(Server('--preset', 'ha', '--data-dir', folder)) for folder in folders
        )
        ctl_output(
            folders[0],
            'topic',
            'create',
            TOPIC,
            '--partitions',
            PARTITIONS,
            '--replication-factor',
            2,
            '--config',
            'min.insync.replicas=1',
        )
        counts = self.fill(source.bootstrap)
        self.assertEqual(sum(counts), RECORDS)
        positions = {
            f'group-{group}': [(partition, random.randrange(count)) for partition, count in enumerate(counts)]
            for group in range(5)
        }
        wanted = {position for group in positions.values() for position in group}
        _, checksums, source_offsets = self.digest(source.bootstrap, 'read_committed', wanted)
        for group, next_records in positions.items():
            copying.commit(
                source.bootstrap,
                group,
                TOPIC,
                {position[0]: source_offsets[position] for position in next_records},
            )

        # The throttle makes the copy last long enough for each fault to hit it while it runs.
        arguments = ('--topic', TOPIC, '--groups')
        start = lambda: self.enterContext(Copy(*folders, *arguments, '--throttle', f'{MEGABYTES / 30}MB/s'))
        copy, observer = start(), self.enterContext(Consumer(target.bootstrap))

        def await_share(share):
            for _ in attempts(lambda: f'stuck at {copied} records', TIMEOUT):
                if (copied := copying.total_end_offset(observer, TOPIC, PARTITIONS)) >= RECORDS * share:
                    break
                if copy.process.poll() is not None:
                    self.fail(f'the copy ended early: {copy.finish()}')
            self.assertLess(copied, RECORDS, 'the copy was complete before the fault')

        for folder, share in zip(folders, (0.1, 0.25)):
            await_share(share)
            ctl_output(folder, 'fault', 'broker', 'kill', 2)
        await_share(0.4)
        copy.kill()
        copy = start()
        await_share(0.55)
        copy.kill()
        for folder in folders:  # The brokers catch up and take over partitions during the last run.
            ctl_output(folder, 'fault', 'broker', 'start', 2)
        copy = self.enterContext(Copy(*folders, *arguments))
        summary = copy.finish(timeout=TIMEOUT)
        self.assertEqual(
            (summary['resumed'], summary['groups'], summary['topics'][0]['verification']),
            (True, len(positions), 'matches'),
        )

        target_counts, target_checksums, target_offsets = self.digest(
            target.bootstrap, 'read_uncommitted', wanted
        )
        self.assertEqual((target_counts, target_checksums), (counts, checksums))
        for group, next_records in positions.items():
            self.assertEqual(
                copying.committed(target.bootstrap, group, TOPIC, PARTITIONS),
                {position[0]: target_offsets[position] for position in next_records},
            )


if __name__ == '__main__':
    unittest.main(warnings='ignore')
