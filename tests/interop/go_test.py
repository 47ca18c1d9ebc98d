#!/usr/bin/env python3
"""franz-go, sarama and kafka-go by the contract of all client libraries."""
import contextlib
import unittest

import registries
from contract import Contract, words
from peer import Peer
from server import Server


class Go(Contract):
    @classmethod
    def start(cls):
        return Peer(registries.KEPT / 'go-peers', cls.name, cls.server.bootstrap)


class FranzGo(Go, unittest.TestCase):
    name = 'franz-go'


class Sarama(Go, unittest.TestCase):
    name = 'sarama'


class KafkaGo(Go, unittest.TestCase):
    name = 'kafka-go'


class AutoCreatedTopic(unittest.TestCase):
    def test_a_kafka_go_reader_gets_the_topic_that_its_writer_creates(self):
        """kafka-go assigns partitions once, so the initial rebalance delay must outlast the creation of the topic (decision 0045)."""
        with Server('--preset', 'ha', '--config', 'auto.create.topics.enable=true') as server, \
                contextlib.closing(Peer(registries.KEPT / 'go-peers', 'kafka-go', server.bootstrap)) as peer:
            for topic in 'first', 'second', 'third':  # The first also waits for __consumer_offsets.
                peer.ask('subscribe', topic, topic, 1, 'classic')
                peer.ask('produce', topic, 0, 5, 'none', 'plain')
                self.assertEqual(set(peer.ask('read', 5)), words(0, 5))
                peer.ask('leave')


if __name__ == '__main__':
    try:
        registries.go_program()
    except registries.Unreachable as reason:
        registries.skip_or_fail(reason)
    unittest.main(warnings='ignore')
