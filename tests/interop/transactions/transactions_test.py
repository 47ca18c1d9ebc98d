"""Tests librdkafka's transactional producer: committed records are read, aborted ones are not, and a
transactional copy of a topic is exact while brokers are killed.

COPY_RUNS sets the number of topics to copy. COPY_SEED seeds the broker kills and is printed.
"""

import os
import random
import threading
import time
import unittest

import confluent_kafka

from harness import clients, fault_harness
from harness.control import await_settled
from harness.server import serve
from harness.transactions import TIMEOUT, producer, read

PARTITIONS = 3
RUNS = int(os.environ.get('COPY_RUNS', '1'))
SEED = int(os.environ.get('COPY_SEED', random.randrange(1 << 32)))


class Copy(threading.Thread):
    """Copies a topic. Each transaction contains the output records and the input offsets."""

    def __init__(self, case, source, target, total):
        super().__init__(daemon=True)
        self.server, self.source, self.target, self.total = case.server, source, target, total
        self.copied, self.starts, self.failed = 0, 0, None
        self.progress = threading.Condition()
        self.start()

    def run(self):
        deadline = time.monotonic() + 4 * TIMEOUT
        while self.copied < self.total and time.monotonic() < deadline:
            self.starts += 1
            try:
                self.copy(deadline)
            except confluent_kafka.KafkaException as error:
                self.failed = str(
                    error
                )  # The next producer fences this one and resumes from its last commit.

    def copy(self, deadline):
        consumer = confluent_kafka.Consumer(
            {
                'bootstrap.servers': self.server.bootstrap,
                'group.id': f'copy-{self.source}',
                'auto.offset.reset': 'earliest',
                'enable.auto.commit': False,
                'isolation.level': 'read_committed',
                'log_level': 0,
            }
        )

        try:
            parts = [confluent_kafka.TopicPartition(self.source, number) for number in range(PARTITIONS)]
            writer = producer(self.server, f'copy-{self.source}')

            begin = consumer.committed(parts, timeout=TIMEOUT)
            self.copied = sum(max(0, part.offset) for part in begin)
            for part in begin:
                part.offset = max(0, part.offset)
            consumer.assign(begin)

            while self.copied < self.total and time.monotonic() < deadline:
                messages = [item for item in consumer.consume(50, 0.2) if not item.error()]
                if messages:
                    self.commit(consumer, writer, messages)
        finally:
            consumer.close()

    def commit(self, consumer, writer, messages):
        writer.begin_transaction()
        for message in messages:
            writer.produce(self.target, message.value(), partition=message.partition())

        ends = {message.partition(): message.offset() + 1 for message in messages}
        writer.send_offsets_to_transaction(
            [confluent_kafka.TopicPartition(self.source, part, offset) for part, offset in ends.items()],
            consumer.consumer_group_metadata(),
            TIMEOUT,
        )
        writer.commit_transaction(TIMEOUT)

        with self.progress:
            self.copied += len(messages)
            self.progress.notify_all()

    def await_more(self, count):
        with self.progress:
            target = min(self.copied + count, self.total)
            return self.progress.wait_for(lambda: self.copied >= target or not self.is_alive(), 2 * TIMEOUT)


class Transactions(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls)

    def test_committed_records_are_read_and_aborted_ones_are_not(self):
        fault_harness.create(self.server, 'ledger', 1, 3)
        writer = producer(self.server, 'clerk')

        for number in range(10):  # The transactions run back to back.
            writer.begin_transaction()
            writer.produce('ledger', b'%d' % number, partition=0)
            if number % 3 == 2:
                writer.flush(TIMEOUT)
                writer.abort_transaction(TIMEOUT)
            else:
                writer.commit_transaction(TIMEOUT)

        kept = [b'%d' % number for number in range(10) if number % 3 != 2]
        self.assertEqual(read(self.server, 'ledger', 0, 10), kept)
        self.assertEqual(len(read(self.server, 'ledger', 0, 10, committed=False)), 10)

    def test_the_second_producer_fences_the_first(self):
        fault_harness.create(self.server, 'fenced', 1, 3)

        first = producer(self.server, 'one')
        first.begin_transaction()
        first.produce('fenced', b'first', partition=0)
        first.flush(TIMEOUT)

        second = producer(self.server, 'one')
        with self.assertRaises(confluent_kafka.KafkaException):
            first.commit_transaction(TIMEOUT)

        second.begin_transaction()
        second.produce('fenced', b'second', partition=0)
        second.commit_transaction(TIMEOUT)
        self.assertEqual(read(self.server, 'fenced', 0, 2), [b'second'])

    def test_a_copy_in_transactions_is_exact_while_brokers_are_killed(self):
        print(f'COPY_SEED={SEED}', flush=True)
        rng = random.Random(SEED)
        for run in range(RUNS):
            with self.subTest(run=run):
                started = time.monotonic()
                starts = self.copy_while_brokers_are_killed(f'input-{run}', f'output-{run}', rng)
                print(
                    f'copy {run + 1} of {RUNS}: exact, {starts} starts, {time.monotonic() - started:.0f} s',
                    flush=True,
                )

    def copy_while_brokers_are_killed(self, source, target, rng):
        each = 3000
        fault_harness.create(self.server, source, PARTITIONS, 3)
        fault_harness.create(self.server, target, PARTITIONS, 3)
        for partition in range(PARTITIONS):
            records = [(None, b'%d' % number, []) for number in range(each)]
            clients.Confluent.produce(self.server, source, records, partition=partition)

        copy = Copy(self, source, target, PARTITIONS * each)
        for broker in rng.sample('123', 3) + [rng.choice('123')]:
            self.assertTrue(copy.await_more(rng.randrange(1000)), copy.failed)
            fault_harness.run_ctl(self, self.data_dir, 'fault', 'broker', 'kill', broker)
            self.assertTrue(copy.await_more(rng.randrange(1000)), copy.failed)
            fault_harness.run_ctl(self, self.data_dir, 'fault', 'broker', 'start', broker)
            await_settled(self.data_dir)

        copy.join(4 * TIMEOUT)
        self.assertEqual(copy.copied, PARTITIONS * each, copy.failed)

        for partition in range(PARTITIONS):
            values = read(self.server, target, partition, each)
            self.assertEqual(
                [int(value) for value in values], list(range(each)), f'{copy.starts} starts, {copy.failed}'
            )
        return copy.starts


if __name__ == '__main__':
    unittest.main(warnings='ignore')
