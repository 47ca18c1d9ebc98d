#!/usr/bin/env python3
"""Runs the client contract (contract.py) with kcat, librdkafka and kafka-python."""
import os
import pathlib
import sys
import unittest

from contract import Contract
from peer import Peer

HERE = pathlib.Path(__file__).resolve().parent


class Python(Contract):
    @classmethod
    def start(cls):
        return Peer(sys.executable, '-B', HERE / 'peers/pythons.py', cls.name, cls.server.bootstrap,
                    env={**os.environ, 'PYTHONPATH': str(HERE)})


class Kcat(Python, unittest.TestCase):
    name = 'kcat'


class Librdkafka(Python, unittest.TestCase):
    name = 'librdkafka'


class KafkaPython(Python, unittest.TestCase):
    name = 'kafka-python'


if __name__ == '__main__':
    unittest.main(warnings='ignore')
