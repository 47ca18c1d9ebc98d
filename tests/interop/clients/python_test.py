"""Runs the client contract (contract.py) with kcat, librdkafka and kafka-python."""

import os
import sys
import unittest

from harness.contract import Contract
from harness.peer import Peer
from harness.registries import PEERS


class Python(Contract):
    @classmethod
    def start(cls):
        return Peer(
            sys.executable,
            '-B',
            PEERS / 'pythons.py',
            cls.name,
            cls.server.bootstrap,
            env={**os.environ, 'PYTHONPATH': str(PEERS.parent)},
        )


class Kcat(Python, unittest.TestCase):
    name = 'kcat'


class Librdkafka(Python, unittest.TestCase):
    name = 'librdkafka'


class KafkaPython(Python, unittest.TestCase):
    name = 'kafka-python'


if __name__ == '__main__':
    unittest.main(warnings='ignore')
