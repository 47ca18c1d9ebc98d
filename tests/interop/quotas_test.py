#!/usr/bin/env python3
"""A client beyond its quota is told to wait, and its connection rests meanwhile; others go on."""
import subprocess
import time
import unittest

import clients
import confluent_kafka
import server


class Quotas(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        server.serve(cls)
        clients.create_topic(cls.server, 'limited')
        for client in ('slow writer', 'slow reader', 'hasty'):
            subprocess.run([server.CTL, '--bootstrap', cls.server.bootstrap, 'quota', 'set', '--client', client,
                            'producer_byte_rate=1000', 'consumer_byte_rate=1000'], check=True, timeout=30, capture_output=True)

    def producer(self, client, told):
        return confluent_kafka.Producer({'bootstrap.servers': self.server.bootstrap, 'client.id': client,
                                         'throttle_cb': lambda event: told.append(event.throttle_time)})

    def test_a_writer_beyond_its_quota_is_told_and_held_back(self):
        told, others = [], []
        for client, heard in (('slow writer', told), ('another', others)):
            producer = self.producer(client, heard)
            producer.produce('limited', b'x' * 12000)  # ten seconds' worth and two more
            self.assertEqual(producer.flush(60), 0)
            producer.poll(0.1)
            begun = time.monotonic()
            producer.produce('limited', b'y')
            self.assertEqual(producer.flush(60), 0)
            if client == 'slow writer':
                self.assertGreater(time.monotonic() - begun, 1)
        self.assertGreater(max(told), 1)
        self.assertFalse(others)

    def test_so_is_one_that_does_not_wait_for_answers(self):
        begun = time.monotonic()
        subprocess.run(['kcat', '-Pb', self.server.bootstrap, '-t', 'limited', '-p0', '-Xclient.id=hasty', '-Xbatch.num.messages=1'],
                       input=(b'x' * 4000 + b'\n') * 4, check=True, timeout=60)
        self.assertGreater(time.monotonic() - begun, 1)

    def test_a_reader_beyond_its_quota_is_told(self):
        clients.create_topic(self.server, 'read')
        for _ in range(5):
            clients.Confluent.produce(self.server, 'read', [(None, b'x' * 12000, [])])
        told = []
        consumer = confluent_kafka.Consumer({'bootstrap.servers': self.server.bootstrap, 'client.id': 'slow reader', 'group.id': 'unused',
                                             'throttle_cb': lambda event: told.append(event.throttle_time)})
        consumer.assign([confluent_kafka.TopicPartition('read', 0, 0)])
        self.assertEqual(len(consumer.poll(60)), 12000)
        deadline = time.monotonic() + 60
        while not told:
            self.assertLess(time.monotonic(), deadline)
            consumer.poll(0.1)
        self.assertLess(told[0], 30, 'one answer holds what ten seconds allow, or one batch')
        consumer.close()


if __name__ == '__main__':
    unittest.main()
