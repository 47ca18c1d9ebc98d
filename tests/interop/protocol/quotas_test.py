"""Checks that a client over its quota gets a throttle time and has its connection muted, and that other
clients are unaffected.
"""

import subprocess
import time
import unittest

import confluent_kafka

from harness import clients, server


class Quotas(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        server.serve(cls)
        clients.create_topic(cls.server, 'limited')
        for client in ('slow writer', 'slow reader', 'hasty'):
            subprocess.run(
                [
                    server.CTL,
                    '--bootstrap-server',
                    cls.server.bootstrap,
                    'quota',
                    'set',
                    '--client-id',
                    client,
                    'producer_byte_rate=1000',
                    'consumer_byte_rate=1000',
                ],
                check=True,
                timeout=30,
                capture_output=True,
            )

    def producer(self, client, throttle_times):
        return confluent_kafka.Producer(
            {
                'bootstrap.servers': self.server.bootstrap,
                'client.id': client,
                'throttle_cb': lambda event: throttle_times.append(event.throttle_time),
            }
        )

    def test_a_producer_over_its_quota_is_throttled(self):
        throttle_times, others = [], []
        for client, times in (('slow writer', throttle_times), ('another', others)):
            producer = self.producer(client, times)
            producer.produce('limited', b'x' * 12000)  # The 10 s quota window plus 2 s.
            self.assertEqual(producer.flush(60), 0)
            producer.poll(0.1)

            started = time.monotonic()
            producer.produce('limited', b'y')
            self.assertEqual(producer.flush(60), 0)
            if client == 'slow writer':
                self.assertGreater(time.monotonic() - started, 1)

        self.assertGreater(max(throttle_times), 1)
        self.assertFalse(others)

    def test_a_load_generator_slows_down_instead_of_timing_out(self):
        self.server.ctl('quota', 'set', '--client-id', 'riparium-writer', 'producer_byte_rate=10000')
        self.server.ctl('topic', 'create', 'generated:1')
        self.server.ctl(
            'workload', 'run', 'generated', '--rate', '500', '--duration', '10s'
        )  # It fails if a record does.
        self.assertLess(len(self.server.ctl('consume', 'generated')), 500_000)

    def test_pipelined_produce_requests_are_throttled(self):
        started = time.monotonic()
        subprocess.run(
            [
                'kcat',
                '-Pb',
                self.server.bootstrap,
                '-t',
                'limited',
                '-p0',
                '-Xclient.id=hasty',
                '-Xbatch.num.messages=1',
            ],
            input=(b'x' * 4000 + b'\n') * 4,
            check=True,
            timeout=60,
        )
        self.assertGreater(time.monotonic() - started, 1)

    def test_a_consumer_over_its_quota_is_throttled(self):
        clients.create_topic(self.server, 'read')
        for _ in range(5):
            clients.Confluent.produce(self.server, 'read', [(None, b'x' * 12000, [])])

        throttle_times = []
        consumer = confluent_kafka.Consumer(
            {
                'bootstrap.servers': self.server.bootstrap,
                'client.id': 'slow reader',
                'group.id': 'unused',
                'throttle_cb': lambda event: throttle_times.append(event.throttle_time),
            }
        )
        consumer.assign([confluent_kafka.TopicPartition('read', 0, 0)])
        self.assertEqual(len(consumer.poll(60)), 12000)

        deadline = time.monotonic() + 60
        while not throttle_times:
            self.assertLess(time.monotonic(), deadline)
            consumer.poll(0.1)

        self.assertLess(throttle_times[0], 30, 'one answer holds what ten seconds allow, or one batch')
        consumer.close()


if __name__ == '__main__':
    unittest.main()
