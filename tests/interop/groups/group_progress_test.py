"""Compares what `group describe` and `client list` say with a workload whose true values the test knows."""

import collections
import json
import threading
import time
import unittest

import confluent_kafka

from harness import clients
from harness.server import ripariumctl, serve
from harness.waiting import simulate_delay, until

PARTITIONS, BACKLOG_EACH, READ_RATE, WRITE_RATE = 6, 700, 120, 20
VALUE = b'x' * 2000  # So that one fetch fills the client's queue from few partitions.


class Workload:
    """A new group that reads a backlog at a steady pace, one partition at a time, while records arrive."""

    def __init__(self, server):
        self.settings = {'bootstrap.servers': server.bootstrap}
        self.read, self.written = 0, collections.Counter()
        self.ending = threading.Event()
        self.threads = [threading.Thread(target=it, daemon=True) for it in (self.consume, self.produce)]
        for thread in self.threads:
            thread.start()

    def consume(self):
        consumer = confluent_kafka.Consumer(
            {**self.settings, 'group.id': 'billing', 'auto.offset.reset': 'earliest'}
        )
        consumer.subscribe(['orders'])
        began = None
        while not self.ending.is_set():
            if consumer.poll(0.1):
                began = began or time.monotonic()
                self.read += 1
                simulate_delay(began + self.read / READ_RATE)
        consumer.close()

    def produce(self):
        producer = confluent_kafka.Producer(
            {**self.settings, 'client.id': 'shop', 'acks': 1, 'compression.type': 'gzip'}
        )
        began = time.monotonic()
        while not self.ending.is_set():
            partition = 0 if self.written.total() % 20 else 1
            for _ in range(5):
                producer.produce('orders', VALUE, partition=partition)
            producer.flush()
            self.written[partition] += 5
            simulate_delay(began + self.written.total() / WRITE_RATE)

    def unread(self):
        return PARTITIONS * BACKLOG_EACH + self.written.total() - self.read

    def end(self):
        self.ending.set()
        for thread in self.threads:
            thread.join(60)


class GroupProgress(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls, '--preset', 'dev')

    def local(self):
        return json.loads(self.server.ctl('group', 'describe', 'billing', '-o', 'json'))[0]

    def external(self):
        return json.loads(
            ripariumctl('group', 'describe', 'billing', '-o', 'json', '-b', self.server.bootstrap)
        )[0]

    def assert_near(self, value, truth, share=0.1):
        self.assertAlmostEqual(value, truth, delta=share * truth)

    def predict_finish(self, describe, workload):
        """Checks the first measured figures, and returns when they were given and the time to catch up."""
        group = until(lambda: (it := describe())['catch_up_seconds'] and it, 'a time to catch up')
        now, unread = time.monotonic(), workload.unread()
        self.assertEqual(group['progress'], 'catching_up')
        self.assert_near(group['read_rate'], READ_RATE)
        self.assert_near(group['write_rate'], WRITE_RATE)

        # The commits are up to five seconds old.
        lag = group['estimated_lag'] or group['lag']
        self.assertTrue(unread - 2 * WRITE_RATE <= lag <= unread + 7 * READ_RATE, (unread, group))
        return now, group['catch_up_seconds']

    def test_a_steady_consumer_finishes_when_it_was_predicted_to(self):
        clients.create_topic(self.server, 'orders', PARTITIONS)
        for partition in range(PARTITIONS):
            records = [(None, VALUE, [])] * BACKLOG_EACH
            clients.Confluent.produce(self.server, 'orders', records, partition=partition)

        workload = Workload(self.server)
        self.addCleanup(workload.end)
        until(lambda: workload.read > 0 and self.local()['lag'], 'the first commit')
        predictions = [self.predict_finish(describe, workload) for describe in (self.external, self.local)]

        self.check_producer(workload)
        until(lambda: workload.unread() <= WRITE_RATE, 'the backlog is read', 120)
        finished = time.monotonic()
        for predicted_at, seconds in predictions:
            self.assert_near(seconds, finished - predicted_at, 0.15)

        for describe in (self.local, self.external):
            until(lambda describe=describe: describe()['progress'] == 'current', 'it is current')
        workload.end()
        until(lambda: self.local()['progress'] == 'stopped', 'it has stopped')
        self.assertEqual(self.external()['progress'], 'stopped')

    def check_producer(self, workload):
        client = json.loads(self.server.ctl('client', 'list', '--client-id', 'shop', '-o', 'json'))[0]
        stats = client['producer']
        self.assertEqual((stats['acks'], stats['compression'], stats['retries']), (1, ['gzip'], 0))
        self.assert_near(stats['record_rate'], WRITE_RATE)
        self.assert_near(stats['records'] / stats['batches'], 5)
        self.assertGreater(stats['latency_p99_us'], 0)
        first, second = stats['partition_records']['orders']
        self.assert_near(first / second, workload.written[0] / workload.written[1], 0.15)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
