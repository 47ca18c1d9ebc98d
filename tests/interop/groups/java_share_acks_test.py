"""Tests the Java share consumer's explicit acknowledgements (KIP-932, KIP-1222): accept, release, reject and
renew. Also tests read_committed share groups.

The test is skipped (exit code 77) if Java, Maven or the network is unavailable. In CI (CI=true), it fails
instead.
"""

import subprocess
import unittest

from harness import apache_kafka, clients, fault_harness
from harness.peer import Peer
from harness.server import serve
from harness.transactions import producer


class JavaShareAcks(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls)

    def member(self, group, *settings):
        peer = Peer(
            *apache_kafka.java('ShareMember', self.server.bootstrap, group, 'of-' + group, *settings),
            stderr=subprocess.DEVNULL,
        )
        self.addCleanup(peer.close)
        return peer

    def test_each_acknowledgement_type_takes_effect(self):
        fault_harness.create(self.server, 'of-words', 1, 3)
        clients.Confluent.produce(
            self.server, 'of-words', [(None, b'%d' % number, []) for number in range(4)]
        )

        first = self.member('words')
        self.assertEqual(first.call('take'), ['0:0:1', '0:1:1', '0:2:1', '0:3:1'])

        first.call('accept', '0:0')
        first.call('release', '0:1')
        first.call('reject', '0:2')
        first.call('release', '0:3')
        self.assertEqual(first.call('commit'), [])
        self.assertEqual(first.call('take'), ['0:1:2', '0:3:2'])

        first.call('renew', '0:1')
        first.call('accept', '0:3')
        self.assertEqual(first.call('commit'), [])

        first.call('leave')  # The renewed record is still unacknowledged.
        second = self.member('words')
        self.assertEqual([record.rsplit(':', 1)[0] for record in second.call('take')], ['0:1'])
        second.call('accept', '0:1')
        self.assertEqual(second.call('commit'), [])
        self.assertEqual(second.call('take'), [])
        second.call('leave')

    def test_a_read_committed_group_gets_no_aborted_records(self):
        fault_harness.create(self.server, 'of-committed', 1, 3)
        writer = producer(self.server, 'share-writer')

        for number in range(4):
            writer.begin_transaction()
            writer.produce('of-committed', b'%d' % number, partition=0)
            writer.flush()
            if number % 2:
                writer.abort_transaction()
            else:
                writer.commit_transaction()

        member = self.member('committed', 'share.isolation.level=read_committed')
        seen = []
        while taken := [record.rsplit(':', 1)[0] for record in member.call('take')]:
            seen += taken
            member.call('accept', *taken)
            self.assertEqual(member.call('commit'), [])

        self.assertEqual(seen, ['0:0', '0:4'])  # Markers and aborted records lie between them.
        member.call('leave')


if __name__ == '__main__':
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
