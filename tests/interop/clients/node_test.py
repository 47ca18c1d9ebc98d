"""Runs the client contract (contract.py) with kafkajs and @platformatic/kafka."""

import unittest

from harness import registries
from harness.contract import Contract
from harness.peer import Peer


class Node(Contract):
    @classmethod
    def start(cls):
        program, environment = registries.node()
        return Peer(program, registries.PEERS / f'{cls.name}.js', cls.server.bootstrap, env=environment)


class Kafkajs(Node, unittest.TestCase):
    name = 'kafkajs'


class Platformatic(Node, unittest.TestCase):
    name = 'platformatic'


if __name__ == '__main__':
    try:
        registries.node()
    except registries.Unreachable as reason:
        registries.skip_or_fail(reason)
    unittest.main(warnings='ignore')
