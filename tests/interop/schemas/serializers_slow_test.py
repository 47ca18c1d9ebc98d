"""Confluent's serializers for Python, JavaScript and Go, and ripariumctl, read each other's records in all
three formats.
"""

import itertools
import unittest

from harness import registries, serializers
from harness.serializers import ORDER, TYPES
from harness.server import serve


class AcrossLanguages(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls, '--preset', 'single', '--schema-registry')
        node, environment = registries.node('node-serializers')
        cls.peers = {
            'go': serializers.Program(cls.server, registries.go_program('go-serializers', cgo=True)),
            'javascript': serializers.Program(
                cls.server, node, registries.PEERS / 'node-serializers/main.js', environment=environment
            ),
            'python': serializers.Python(cls.server),
            'ripariumctl': serializers.Ripariumctl(cls.server, cls.data_dir),
        }

    def test_every_peer_reads_every_other_and_all_share_one_version(self):
        for kind in TYPES:
            topic, records = self.peers['ripariumctl'].create_topic(kind), {}
            for writer, peer in self.peers.items():
                with self.subTest(kind, writer=writer):
                    records[writer] = peer.write(kind, topic, ORDER)
            for writer, reader in itertools.product(records, self.peers):
                with self.subTest(kind, writer=writer, reader=reader):
                    self.assertEqual(self.peers[reader].read(kind, topic, records[writer]), ORDER)
            self.assertEqual(self.peers['python'].client().get_versions(f'{topic}-value'), [1], kind)


if __name__ == '__main__':
    try:
        registries.node('node-serializers')
        registries.go_program('go-serializers', cgo=True)
    except registries.Unreachable as reason:
        registries.skip_or_fail(reason)
    unittest.main(warnings='ignore')
