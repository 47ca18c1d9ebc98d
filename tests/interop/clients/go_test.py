"""Runs the client contract (contract.py) with franz-go, sarama and kafka-go."""

import contextlib
import unittest

from harness import registries
from harness.contract import Contract, printed_records
from harness.peer import Peer
from harness.server import Server


class Go(Contract):
    @classmethod
    def start(cls):
        return Peer(registries.CACHE / 'go-peers', cls.name, cls.server.bootstrap)


class FranzGo(Go, unittest.TestCase):
    name = 'franz-go'


class Sarama(Go, unittest.TestCase):
    name = 'sarama'


class KafkaGo(Go, unittest.TestCase):
    name = 'kafka-go'


class AutoCreatedTopic(unittest.TestCase):
    def test_a_kafka_go_reader_gets_the_topic_that_its_writer_creates(self):
        """kafka-go assigns partitions once, so the initial rebalance delay must outlast the creation of the
        topic (decision 0045).
        """
        with (
            Server('--preset', 'ha', '--config', 'auto.create.topics.enable=true') as server,
            contextlib.closing(Peer(registries.CACHE / 'go-peers', 'kafka-go', server.bootstrap)) as peer,
        ):
            for topic in 'first', 'second', 'third':  # The first also waits for __consumer_offsets.
                peer.call('subscribe', topic, topic, 1, 'classic')
                peer.call('produce', topic, 0, 5, 'none', 'plain')
                self.assertEqual(set(peer.call('read', 5)), printed_records(0, 5))
                peer.call('leave')


if __name__ == '__main__':
    try:
        registries.go_program()
    except registries.Unreachable as reason:
        registries.skip_or_fail(reason)
    unittest.main(warnings='ignore')
