"""Real clients read each other's records, with every codec and with keys, headers, null, empty and 10 MB
values.
"""

import random
import struct
import unittest

from harness import clients, framing, segments, server
from harness.differential.protocol import record_batch
from harness.raw_client import RawConnection, encode_string

RECORDS = [
    (b'key', b'value', []),
    (None, b'without a key', []),
    (b'tombstone', None, []),
    (b'empty', b'', []),
    (b'', b'', []),
    (b'compresses', b'riparium ' * 500, []),
    (b'compresses', b'stream ' * 500, []),
    (b'with headers', b'h', [('a', b'1'), ('a', b'2'), ('empty', b''), ('null', None)]),
    ('khóa'.encode(), 'giá trị ✓'.encode(), []),
]


def writable_by(client):
    """Returns the records that a client can produce. kafka-python can read null header values but not write
    them.
    """
    if client.null_headers:
        return RECORDS
    return [
        (key, value, [header for header in headers if header[1] is not None])
        for key, value, headers in RECORDS
    ]


class Clients(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        server.serve(cls)

    def test_every_client_reads_what_every_client_wrote_in_every_codec(self):
        for writer in clients.ALL:
            for codec in clients.CODECS:
                topic = clients.create_topic(self.server, f'{writer.name}-{codec}', 2)
                records = writable_by(writer)
                writer.produce(self.server, topic, records, codec, partition=1)

                stored = {batch.codec for batch in segments.batches(self.data_dir, topic, 1)}
                self.assertIn(codec, stored, f'{writer.name} {codec}')

                for reader in clients.ALL:
                    with self.subTest(writer=writer.name, codec=codec, reader=reader.name):
                        self.assertEqual(
                            reader.consume(self.server, topic, len(records), partition=1), records
                        )

    def test_ten_megabyte_records(self):
        noise = random.Random(20).randbytes(2_600_000).hex().encode()
        records = [(b'large', noise * 2, []), (b'small', b'after', [])]
        for writer in clients.ALL:
            topic = clients.create_topic(
                self.server, f'{writer.name}-large', 1, max_message_bytes=clients.LARGE
            )
            for record in records:  # kafka-python hangs if a request is queued behind a partially sent one.
                writer.produce(self.server, topic, [record])
            for reader in clients.ALL:
                with self.subTest(writer=writer.name, reader=reader.name):
                    self.assertTrue(reader.consume(self.server, topic, 2) == records, 'records differ')

    def test_an_oversized_record_is_rejected_and_later_records_are_accepted(self):
        topic = clients.create_topic(self.server, 'limited', 1, max_message_bytes=2000)
        with self.assertRaises(AssertionError) as caught:
            clients.Confluent.produce(self.server, topic, [(b'k', random.Random(1).randbytes(5000), [])])
        self.assertIn('MSG_SIZE_TOO_LARGE', str(caught.exception))
        clients.Confluent.produce(self.server, topic, RECORDS[:1])
        self.assertEqual(clients.Confluent.consume(self.server, topic, 1), RECORDS[:1])

    def test_an_idempotent_producer_is_given_an_id_and_its_records_are_stored_once(self):
        topic = clients.create_topic(self.server, 'idempotent', 1)
        records = [(b'%d' % number, b'value', []) for number in range(5000)]
        clients.Confluent.produce(self.server, topic, records, enable_idempotence=True)
        self.assertEqual(clients.KafkaPython.consume(self.server, topic, 5000), records)
        self.assertNotIn(-1, {batch.producer_id for batch in segments.batches(self.data_dir, topic)})

    def test_acks_0_and_1_arrive(self):
        topic = clients.create_topic(self.server, 'acks', 1)
        records = writable_by(clients.KafkaPython)
        clients.KafkaPython.produce(self.server, topic, records, acks=0)
        clients.Confluent.produce(self.server, topic, RECORDS, acks=1)
        self.assertEqual(clients.Confluent.consume(self.server, topic, 2 * len(RECORDS)), records + RECORDS)

    def test_acks_0_arrives_from_a_client_that_sends_nothing_else_and_closes_at_once(self):
        topic = clients.create_topic(self.server, 'fire-and-forget', 1)
        clients.Confluent.produce(self.server, topic, RECORDS[:1])  # The leader is ready after this.

        batch = record_batch(1)
        header = struct.pack('>hhi', -1, 0, 1000)  # No transactional ID, acks and the timeout.
        topics = (
            struct.pack('>i', 1)
            + encode_string(topic.encode())
            + struct.pack('>iii', 1, 0, len(batch))
            + batch
        )
        for broker in self.server.bootstrap.split(','):  # Only the leader accepts it.
            with RawConnection(broker) as connection:
                connection.socket.sendall(framing.request(0, 3, 1, header + topics, client=b'sarama'))

        self.assertEqual(len(clients.Confluent.consume(self.server, topic, 2)), 2)

    def test_the_topics_compression_type_recompresses_batches(self):
        topic = clients.create_topic(self.server, 'recompressed', 1, compression_type='zstd')
        clients.Confluent.produce(self.server, topic, RECORDS, 'gzip')
        self.assertEqual({batch.codec for batch in segments.batches(self.data_dir, topic)}, {'zstd'})
        self.assertEqual(clients.Confluent.consume(self.server, topic, len(RECORDS)), RECORDS)


if __name__ == '__main__':
    unittest.main()
