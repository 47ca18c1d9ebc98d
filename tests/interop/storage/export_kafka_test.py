"""Tests `ripariumctl cluster export-kafka`: Apache Kafka starts on a stopped cluster's folders and serves
every topic, config and record.

Groups resume from their offsets, and transactions stay committed, aborted or open. The test is skipped (exit
code 77) if Java, Maven or the network is unavailable. In CI (CI=true), it fails instead.
"""

import json
import pathlib
import re
import subprocess
import time
import unittest

from confluent_kafka import admin as confluent_admin

from harness import apache_kafka, clients, compaction, segments, transactions
from harness.control import ctl, status
from harness.exported_kafka import TIMEOUT, ApacheKafka
from harness.raw_client import ctl_output, first_address
from harness.server import Folder, Server
from harness.waiting import until, until_equal
from harness.word_count import STREAMS, WordCount


class ExportKafka(unittest.TestCase):
    def setUp(self):
        folder = Folder()
        self.addCleanup(folder.__exit__)
        self.folder = folder.path

    def topic(self, running, name, partitions, **config):
        config = {key.replace('_', '.'): str(value) for key, value in config.items()}
        expected = confluent_admin.NewTopic(name, partitions, replication_factor=self.replicas, config=config)
        client = clients.admin(running)
        client.create_topics([expected])[name].result(30)

    def populate(self, running):
        """Builds a history with changed configs, deleted records, a deleted topic and a killed broker."""
        rows = status(self.folder)
        self.replicas = rows['cluster']['default_replication_factor']
        self.records = [(b'k%d' % number, b'value %d' % number, [('h', b'1')]) for number in range(500)]

        self.topic(running, 'orders', 3, retention_ms=-1)
        self.topic(running, 'compacted', 1, cleanup_policy='compact')
        self.topic(running, 'gone', 2)

        for partition in range(3):
            clients.Confluent.produce(
                running, 'orders', self.records, 'zstd', partition, enable_idempotence=True
            )
        clients.Confluent.produce(running, 'compacted', self.records)

        if len(rows['brokers']) > 1:
            self.assertEqual(ctl(self.folder, 'fault', 'broker', 'kill', '2')[:2], (0, ''))
            self.assertEqual(ctl(self.folder, 'fault', 'broker', 'start', '2')[:2], (0, ''))

        client = clients.admin(running)
        client.delete_topics(['gone'])['gone'].result(60)
        resource = clients.confluent_kafka.admin.ConfigResource(
            'topic', 'orders', set_config={'retention.ms': '-1', 'max.message.bytes': '2000000'}
        )
        client.alter_configs([resource])[resource].result(60)

        expected = pathlib.Path(self.folder, 'delete.json')
        expected.write_text(
            json.dumps({'version': 1, 'partitions': [{'topic': 'orders', 'partition': 0, 'offset': 100}]})
        )
        apache_kafka.tool(running.bootstrap, 'DeleteRecordsCommand', '--offset-json-file', str(expected))
        clients.Confluent.produce(running, 'orders', self.records, 'lz4', 1, acks='all')

        if len(rows['brokers']) > 1:
            self.assertEqual(ctl(self.folder, 'reassign', 'compacted', '0', '3,1')[:2], (0, ''))
            self.assertEqual(self.replicas_of('compacted', 0), [3, 1])

        self.reader(running).commit(offsets=[self.reads(0, 111), self.reads(1, 123)], asynchronous=False)
        self.assertEqual(self.first_assigned(running.bootstrap, 500), 0)

        self.compact(running)
        self.transact(running)

    def compact(self, running):
        """Fills a compacted topic and waits until every replica is compacted."""
        clients.enable_eager_compaction(running)
        self.topic(
            running,
            'table',
            1,
            cleanup_policy='compact',
            segment_bytes=1 << 20,
            min_cleanable_dirty_ratio=0.01,
        )
        rows = [(b'key %d' % (number % 50), b'%d ' % number + b'x' * 1000, []) for number in range(6000)] + [
            (b'key 7', None, [])
        ]
        clients.Confluent.produce(running, 'table', rows)
        self.table = compaction.table((key, value) for key, value, _ in rows)
        until(
            lambda: max(segments.sizes(pathlib.Path(self.folder), 'table')) <= 2_500_000,
            'the table is compacted',
            TIMEOUT,
        )

    def transact(self, running):
        """Commits one transaction with offsets, aborts one, and leaves one open."""
        self.topic(running, 'ledger', 1)
        writer = transactions.producer(running, 'clerk')
        reader = self.reader(running)

        for value, offset, end in (
            (b'paid', 321, writer.commit_transaction),
            (b'taken back', 400, writer.abort_transaction),
            (b'open', 450, writer.flush),
        ):
            writer.begin_transaction()
            writer.produce('ledger', value, partition=0)
            writer.flush(TIMEOUT)
            writer.send_offsets_to_transaction(
                [self.reads(2, offset)], reader.consumer_group_metadata(), TIMEOUT
            )
            end(TIMEOUT)
        reader.close()

    @staticmethod
    def first_assigned(bootstrap, count):
        """Consumes `count` records in a KIP-848 group and returns the first offset."""
        done = subprocess.run(
            [
                'java',
                '-Xmx128m',
                '-XX:TieredStopAtLevel=1',
                '-cp',
                f'{apache_kafka.JARS}/*',
                'org.apache.kafka.tools.VerifiableConsumer',
                '--bootstrap-server',
                bootstrap,
                '--topic',
                'compacted',
                '--group-id',
                'assigned',
                '--group-protocol',
                'consumer',
                '--max-messages',
                str(count),
            ],
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            text=True,
            timeout=TIMEOUT,
            check=True,
        )
        events = [json.loads(line) for line in done.stdout.splitlines()]
        return min(
            part['minOffset']
            for item in events
            if item['name'] == 'records_consumed'
            for part in item['partitions']
        )

    @staticmethod
    def reader(running):
        return clients.confluent_kafka.Consumer(
            {
                'bootstrap.servers': running.bootstrap,
                'group.id': 'readers',
                'auto.offset.reset': 'error',
                'enable.auto.commit': False,
                'isolation.level': 'read_committed',
                'log_level': 0,
            }
        )

    @staticmethod
    def reads(partition, offset=0):
        return clients.confluent_kafka.TopicPartition('orders', partition, offset)

    def check_transactions(self, kafka):
        """Checks that the open transaction is aborted when its transactional ID is initialized again."""
        self.assertEqual(transactions.read(kafka, 'ledger', 0, 3), [b'paid'])
        successor = transactions.producer(kafka, 'clerk')
        successor.begin_transaction()
        successor.produce('ledger', b'after', partition=0)
        successor.commit_transaction(TIMEOUT)
        self.assertEqual(transactions.read(kafka, 'ledger', 0, 3), [b'paid', b'after'])

    def check_groups(self, kafka):
        """Checks that a group member resumes from the committed offsets."""
        reader = self.reader(kafka)
        reader.subscribe(['orders'])

        first, deadline = {}, time.monotonic() + TIMEOUT
        while len(first) < 3 and time.monotonic() < deadline:
            message = reader.poll(1)
            if message is not None:
                self.assertIsNone(message.error())
                first.setdefault(message.partition(), message.offset())

        reader.close()
        self.assertEqual(first, {0: 111, 1: 123, 2: 321})

    @staticmethod
    def rows(kafka):
        """Yields the keys and values of the compacted topic."""
        consumer = clients.confluent_kafka.Consumer(
            {
                'bootstrap.servers': kafka.bootstrap,
                'group.id': 'unused',
                'enable.partition.eof': True,
                'check.crcs': True,
            }
        )
        consumer.assign([clients.confluent_kafka.TopicPartition('table', 0, 0)])
        while (message := consumer.poll(30)) is not None and not message.error():
            yield message.key(), message.value()
        consumer.close()

    def replicas_of(self, topic, partition):
        code, out, error = ctl(self.folder, 'status', '-o', 'json', '--partitions')
        self.assertEqual(code, 0, error)
        return next(
            row['replicas']
            for row in json.loads(out)['partition_details']
            if (row['topic'], row['partition']) == (topic, partition)
            and not row['adding']
            and not row['removing']
        )

    def topic_ids(self, bootstrap):
        """Returns {topic: topic ID} from Kafka's TopicCommand."""
        described = apache_kafka.tool(bootstrap, 'TopicCommand', '--describe')
        found = re.findall(r'^Topic: (\S+)\s+TopicId: (\S+)', described, re.M)
        return {name: topic for name, topic in found if not name.startswith('__')}

    def export(self, preset):
        with Server('--preset', preset, '--data-dir', self.folder) as running:
            self.populate(running)
            rows = status(self.folder)
            self.ids = {topic['name']: topic['id'] for topic in rows['topics'] if not topic['internal']}
            code, _, error = ctl(self.folder, 'cluster', 'export-kafka')
            self.assertEqual(code, 1)
            self.assertIn('running', error)
            bootstrap = running.bootstrap
        code, out, error = ctl(self.folder, 'cluster', 'export-kafka')
        self.assertEqual(code, 0, error)
        files = [line for line in out.splitlines() if line.endswith('.properties')]
        self.assertEqual(len(files), len(rows['brokers']) + len(rows['controllers']))

        logs = Folder()
        self.addCleanup(logs.__exit__)
        self.apache = ApacheKafka(files, logs.path)
        self.addCleanup(self.apache.stop)
        return bootstrap, rows

    def check(self, preset):
        bootstrap, rows = self.export(preset)
        seen = self.apache.await_ready(bootstrap, rows)

        class Kafka:
            pass

        Kafka.bootstrap = bootstrap

        self.assertEqual(
            {name for name in seen.topics if not name.startswith('__')},
            {'orders', 'compacted', 'table', 'ledger'},
        )
        if len(rows['brokers']) > 1:
            self.assertEqual(list(seen.topics['compacted'].partitions[0].replicas), [3, 1])

        self.assertEqual(clients.Confluent.consume(Kafka, 'orders', 400, 0, 100), self.records[100:])
        self.assertEqual(clients.Confluent.consume(Kafka, 'orders', 1000, 1), self.records * 2)
        self.assertEqual(clients.Confluent.consume(Kafka, 'orders', 500, 2), self.records)
        self.assertEqual(clients.Confluent.consume(Kafka, 'compacted', 500), self.records)

        consumer = clients.confluent_kafka.Consumer({'bootstrap.servers': bootstrap, 'group.id': 'unused'})
        low, high = clients.watermarks(consumer, 'orders')
        consumer.close()
        self.assertEqual((low, high), (100, 500), 'deleted records stay deleted')

        resource = confluent_admin.ConfigResource('topic', 'orders')
        client = clients.admin(Kafka)  # The client must stay referenced until the result arrives.
        configs = client.describe_configs([resource])[resource].result(30)
        self.assertEqual(
            (configs['retention.ms'].value, configs['max.message.bytes'].value), ('-1', '2000000')
        )

        self.assertEqual(self.topic_ids(bootstrap), self.ids)
        self.assertEqual(compaction.table(self.rows(Kafka)), self.table)
        self.check_transactions(Kafka)
        self.check_groups(Kafka)

        clients.Confluent.produce(Kafka, 'compacted', self.records[:5])
        self.assertEqual(self.first_assigned(bootstrap, 5), 500, 'also those whose broker assigns')
        clients.Confluent.produce(Kafka, 'orders', self.records, 'zstd', 2, enable_idempotence=True)
        self.assertEqual(clients.Confluent.consume(Kafka, 'orders', 1000, 2), self.records * 2)

    def test_apache_kafka_accepts_the_same_logins_and_denies_the_same_requests(self):
        files = pathlib.Path(self.enterContext(Folder()))

        def java(client_name, tool, *args):
            """Uses Java, because librdkafka before 2.6.1 repeats its SCRAM nonce, which Kafka 4 rejects."""
            config = files / client_name / 'client.properties'
            bootstrap = re.search('^bootstrap.servers=(.*)', config.read_text(), re.M)[1]
            return apache_kafka.run(
                f'org.apache.kafka.tools.{tool}',
                '--bootstrap-server',
                bootstrap,
                '--command-config',
                str(config),
                *args,
                stdin='x\n',
            )

        def outcome(client_name):
            code, *output = java(
                client_name, 'ConsoleProducer', '--topic', 'orders', '--sync', '--max-block-ms', '15000'
            )
            denial = re.search('AuthorizationException|invalid credentials', ''.join(output))
            return denial[0] if denial else 'written' if code == 0 else output

        def tokens():
            return [
                re.search(
                    r'tokens : (\d+)', java('alice', 'DelegationTokenCommand', '--describe', *whose)[1]
                )[1]
                for whose in ([], ['--owner-principal', 'User:alice'])
            ]

        expected = {
            'alice': 'written',
            'app': 'written',
            'bob': 'AuthorizationException',
            'anybody': 'AuthorizationException',
            'guess': 'invalid credentials',
        }
        master = ('--master-key', str(files / 'master.key'))
        with Server(
            '--preset',
            'dev',
            '--data-dir',
            self.folder,
            '--listeners',
            'tls,mtls,scram',
            *master,
            '--config',
            'ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/',
            '--config',
            'delegation.token.secret.key=test',
        ):
            ctl_output(self.folder, 'topic', 'create', 'orders:1')
            ctl_output(self.folder, 'certificate', 'issue', '--name', 'CN=app', '--out', files)

            def configure(client_name, *args, stdin=None):
                ctl_output(self.folder, 'client', 'config', '--out', files / client_name, *args, stdin=stdin)

            for user in ('alice', 'bob'):
                configure(
                    user,
                    '--user',
                    user,
                    '--password-stdin',
                    stdin=ctl_output(self.folder, 'user', 'create', user),
                )
            configure('guess', '--user', 'alice')
            configure('app', '--certificate', files / 'app.pem')
            configure('anybody')
            for writer in ('alice', 'app'):
                ctl_output(
                    self.folder,
                    'acl',
                    'allow',
                    '--principal',
                    f'User:{writer}',
                    '--operation',
                    'write',
                    '--topic',
                    'orders',
                )
            ctl_output(
                self.folder,
                'acl',
                'allow',
                '--principal',
                'User:alice',
                '--operation',
                'describe',
                '--cluster',
            )  # From now on, the nodes need permissions too.
            java('alice', 'DelegationTokenCommand', '--create', '--max-life-time-period', '-1')
            self.assertEqual({client_name: outcome(client_name) for client_name in expected}, expected)
            ours = tokens()
        apache = ApacheKafka(
            [
                line
                for line in ctl_output(self.folder, 'cluster', 'export-kafka', *master, '--yes').split('\n')
                if line.endswith('.properties')
            ],
            files,
        )
        self.addCleanup(apache.stop)
        until_equal(lambda: self.assertIsNone(apache.exit_error()) or outcome('alice'), 'written', TIMEOUT)
        self.assertEqual({client_name: outcome(client_name) for client_name in expected}, expected)
        self.assertEqual(tokens(), ours)

    def test_a_running_streams_application_continues_on_apache_kafka(self):
        with Server('--preset', 'single', '--data-dir', self.folder) as running:
            app = WordCount(self, running, 'words', replicas=1)
            app.start(STREAMS)
            app.write()
            app.check()
            owners = app.owners()
        apache = ApacheKafka(
            [
                line
                for line in ctl_output(self.folder, 'cluster', 'export-kafka').split('\n')
                if line.endswith('.properties')
            ],
            self.enterContext(Folder()),
        )
        self.addCleanup(apache.stop)
        until(
            lambda: (
                self.assertIsNone(apache.exit_error())
                or apache_kafka.is_listening(first_address(running.bootstrap))
            ),
            'Kafka listens',
            TIMEOUT,
        )

        app.write()
        app.check()
        until_equal(lambda: app.summary()[:3], ('streams', 'Stable', 1), TIMEOUT)
        self.assertEqual(app.owners(), owners)

    def test_a_single_broker_is_exported(self):
        self.check('single')

    def test_three_azs_are_exported(self):
        self.check('ha')


if __name__ == '__main__':
    reason = apache_kafka.missing()
    if reason:
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
