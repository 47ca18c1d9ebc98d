"""Runs the client contract (contract.py) with the current releases of confluent-kafka (librdkafka) and
kafka-python.
"""

import subprocess
import sys
import unittest

from harness import clients, registries
from harness.contract import Contract
from harness.peer import Peer
from harness.server import Server


class Current(Contract):
    @classmethod
    def start(cls):
        return Peer(
            sys.executable,
            '-B',
            registries.PEERS / 'pythons.py',
            cls.name,
            cls.server.bootstrap,
            env=registries.python_environment(registries.PEERS.parent),
        )


class Librdkafka(Current, unittest.TestCase):
    name = 'librdkafka-current'


class KafkaPython(Current, unittest.TestCase):
    name = 'kafka-python-current'


class Resubscribe(unittest.TestCase):
    def test_a_kip_848_consumer_survives_resubscribing(self):
        with Server('--preset', 'single') as server:
            topics = [clients.create_topic(server, name, 4) for name in ('orders', 'payments')]
            done = subprocess.run(
                [sys.executable, '-B', registries.PEERS / 'resubscriber.py', server.bootstrap, *topics],
                env=registries.python_environment(),
                capture_output=True,
                text=True,
                timeout=120,
                check=False,
            )
            self.assertEqual(done.returncode, 0, done.stderr)


if __name__ == '__main__':
    try:
        registries.python_environment()
    except registries.Unreachable as reason:
        registries.skip_or_fail(reason)
    unittest.main(warnings='ignore')
