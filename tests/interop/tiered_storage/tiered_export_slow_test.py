"""`ripariumctl cluster export-kafka` brings remote segments back, and Apache Kafka then serves every record
from every replica.
"""

import pathlib
import re
import unittest

from harness import apache_kafka, clients, transactions
from harness.control import status
from harness.exported_kafka import ApacheKafka
from harness.raw_client import ctl_output
from harness.server import Folder
from harness.tiered_storage import (
    await_offloaded,
    create_tiered_topic,
    fill,
    local_starts,
    read,
    tiered_server,
    until,
)

LOG_START = 13


class TieredExport(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(Folder()))
        self.data = self.root / 'data'

    def server(self, *arguments):
        # Kafka inherits these settings, so it would apply local retention during the test.
        return tiered_server(
            '--data-dir',
            self.data,
            '--remote-store',
            self.root / 'remote',
            '--config',
            'log.retention.check.interval.ms=500',
            '--config',
            'log.initial.task.delay.ms=0',
            *arguments,
            preset='ha',
        )

    def populate(self, server):
        """Builds a history with several leader epochs, replicas that fell behind, deleted records and
        transactions.
        """
        create_tiered_topic(server, 'orders')

        self.records = []
        for broker in '123':
            server.ctl('fault', 'broker', 'stop', broker)
            self.records += fill(server, 'orders', 250, first=len(self.records))
            until(
                lambda: sorted(local_starts(server, 'orders'))[1] >= len(self.records) - 110,
                'two replicas offload',
            )

            server.ctl('fault', 'broker', 'start', broker)
            await_offloaded(server, 'orders', len(self.records) - 110)
            admin = clients.admin(server)
            until(
                lambda: all(
                    len(part.isrs) == 3
                    for topic in admin.list_topics(timeout=30).topics.values()
                    for part in topic.partitions.values()
                ),
                'all replicas are in sync',
            )

        offsets = self.root / 'offsets.json'
        offsets.write_text(
            '{"version": 1, "partitions": [{"topic": "orders", "partition": 0, "offset": %d}]}' % LOG_START
        )
        apache_kafka.tool(server.bootstrap, 'DeleteRecordsCommand', '--offset-json-file', str(offsets))

        create_tiered_topic(server, 'ledger', local_retention_ms=1000)
        writer = transactions.producer(server, 'clerk')

        for value, end in (
            (b'a', writer.commit_transaction),
            (b'b', writer.abort_transaction),
            (b'c', writer.commit_transaction),
        ):
            writer.begin_transaction()
            for _ in range(3):
                writer.produce('ledger', value * 400000, partition=0)
                writer.flush(60)
            end(60)
        await_offloaded(server, 'ledger', 12)

    def check_records(self, server):
        self.assertTrue(
            read(server, 'orders', len(self.records) - LOG_START, LOG_START) == self.records[LOG_START:]
        )
        self.assertEqual(
            b''.join(value[:1] for value in transactions.read(server, 'ledger', 0, 9)), b'aaaccc'
        )
        consumer = clients.confluent_kafka.Consumer(
            {'bootstrap.servers': server.bootstrap, 'group.id': 'unused'}
        )
        self.assertEqual(clients.watermarks(consumer, 'orders'), (LOG_START, len(self.records)))
        consumer.close()

    def export(self, *arguments):
        output = ctl_output(self.data, 'cluster', 'export-kafka', *arguments)
        for topic in ('orders', 'ledger'):
            replicas = [
                b''.join(file.read_bytes() for file in sorted(folder.glob('*.log')))
                for folder in self.data.glob(f'broker-*/{topic}-0')
            ]
            self.assertEqual((len(replicas), len(set(replicas))), (3, 1), 'the replicas are identical')
        return [line for line in output.splitlines() if line.endswith('.properties')]

    def test_riparium_and_then_apache_kafka_serve_every_record(self):
        master = ('--master-key', self.root / 'master.key')
        with self.server(*master) as server:
            self.populate(server)
        self.export(*master, '--yes')
        server = self.server().start()
        self.addCleanup(server.kill)
        self.check_records(server)
        await_offloaded(server, 'orders', 600)
        rows = status(self.data)
        server.kill()

        self.apache = ApacheKafka(self.export(), self.root)
        self.addCleanup(self.apache.stop)
        self.apache.await_ready(server.bootstrap, rows)
        self.records += fill(server, 'orders', 10, first=len(self.records))
        self.check_records(server)
        commands = re.findall(r'kafka-configs\.sh (.*)', (self.data / 'kafka/README.md').read_text())
        self.assertEqual(len(commands), 2)
        for command in commands:
            code, *output = apache_kafka.run('kafka.admin.ConfigCommand', *command.split())
            self.assertEqual(code, 0, output)
        self.check_records(server)


if __name__ == '__main__':
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
