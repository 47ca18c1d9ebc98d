"""Tests each of Apache Kafka's command-line tools, all in one JVM. See java_groups_test.py and
java_transactions_test.py for the rest.
"""

import functools
import json
import pathlib
import re
import subprocess
import unittest

from harness import apache_kafka, clients, fault_harness
from harness.control import await_settled
from harness.server import serve

RECORDS = 100


class Tools(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls)

    def tool(self, name, *args, stdin=''):
        return apache_kafka.tool(self.server.bootstrap, name, *args, stdin=stdin)

    def topic(self, name, partitions=1, replicas=3):
        fault_harness.create(self.server, name, partitions, replicas)
        for partition in range(partitions):
            clients.Confluent.produce(
                self.server,
                name,
                [(b'k', b'%d' % number, []) for number in range(RECORDS)],
                partition=partition,
            )
        return name

    def write(self, name, content):
        """Writes a JSON input file for a tool and returns its path."""
        path = pathlib.Path(self.data_dir, name)
        path.write_text(json.dumps(content))
        return path

    def expect(self, query, pattern, found=True):
        await_settled(self.data_dir)
        (self.assertRegex if found else self.assertNotRegex)(query(), pattern)

    def offsets(self, name, *args):
        return dict(
            line.rsplit(':', 1) for line in self.tool('GetOffsetShell', '--topic', name, *args).split()
        )

    def test_topics(self):
        describe = functools.partial(self.tool, 'TopicCommand', '--describe', '--topic', 'made')
        self.tool(
            'TopicCommand',
            '--create',
            '--topic',
            'made',
            '--partitions',
            '2',
            '--config',
            'retention.ms=1000000',
        )
        self.expect(describe, r'PartitionCount: 2\s+ReplicationFactor: 3\s+Configs: .*retention.ms=1000000')
        self.tool('TopicCommand', '--alter', '--topic', 'made', '--partitions', '5')
        self.expect(describe, r'Partition: 4\s+Leader: \d\s+Replicas: \d,\d,\d\s+Isr: \d,\d,\d')
        self.tool('TopicCommand', '--delete', '--topic', 'made')
        self.expect(functools.partial(self.tool, 'TopicCommand', '--list'), r'(?m)^made$', found=False)

    def test_users_and_their_passwords(self):
        user = functools.partial(
            self.tool, 'kafka.admin.ConfigCommand', '--entity-type', 'users', '--entity-name', 'alice'
        )
        user('--alter', '--add-config', 'SCRAM-SHA-256=[iterations=8192,password=secret]')
        self.expect(functools.partial(user, '--describe'), 'SCRAM-SHA-256=iterations=8192')
        user('--alter', '--delete-config', 'SCRAM-SHA-256')
        self.expect(functools.partial(user, '--describe'), 'SCRAM-SHA-256', found=False)

    def test_configs(self):
        name = self.topic('configured')
        for entity_type, key in (
            ('topics', 'retention.bytes'),
            ('brokers', 'log.cleaner.threads'),
            ('clients', 'producer_byte_rate'),
        ):
            entity = [
                '--entity-type',
                entity_type,
                '--entity-name',
                {'topics': name, 'brokers': '2', 'clients': 'billing'}[entity_type],
            ]
            describe = functools.partial(self.tool, 'kafka.admin.ConfigCommand', '--describe', *entity)
            self.tool('kafka.admin.ConfigCommand', '--alter', '--add-config', f'{key}=3', *entity)
            self.expect(describe, rf'{key}=3')
            self.tool('kafka.admin.ConfigCommand', '--alter', '--delete-config', key, *entity)
            self.expect(describe, f'{key}=3', found=False)

    def test_acls(self):
        acls = functools.partial(self.tool, 'AclCommand')
        acls(
            '--add',
            '--allow-principal',
            'User:alice',
            '--producer',
            '--topic',
            'shop-',
            '--resource-pattern-type',
            'prefixed',
        )
        self.expect(
            functools.partial(acls, '--list', '--topic', 'shop-orders', '--resource-pattern-type', 'match'),
            r'(?s)patternType=PREFIXED.*principal=User:alice, host=\*, operation=WRITE, permissionType=ALLOW',
        )
        acls('--remove', '--force', '--topic', 'shop-', '--resource-pattern-type', 'prefixed')
        self.expect(functools.partial(acls, '--list'), 'alice', found=False)

    def test_replicas_are_reassigned_and_their_preferred_leader_elected(self):
        name = self.topic('moved', replicas=1)
        for replicas in ([1, 2], [2, 1]):  # Broker 1 still leads, although broker 2 is now preferred.
            plan = self.write(
                'plan.json',
                {'version': 1, 'partitions': [{'topic': name, 'partition': 0, 'replicas': replicas}]},
            )
            reassign = functools.partial(
                self.tool, 'reassign.ReassignPartitionsCommand', '--reassignment-json-file', plan
            )
            reassign('--execute')
            self.expect(
                functools.partial(reassign, '--verify'), f'Reassignment of partition {name}-0 is completed'
            )
        self.tool(
            'LeaderElectionCommand', '--election-type', 'preferred', '--topic', name, '--partition', '0'
        )
        self.expect(
            lambda: self.tool('TopicCommand', '--describe', '--topic', name), r'Leader: 2\s+Replicas: 2,1'
        )

    def test_the_reassignment_tool_and_ripariumctl_read_each_other_s_plans(self):
        name = self.topic('planned', replicas=1)
        reassign = functools.partial(self.tool, 'reassign.ReassignPartitionsCommand')

        ours = json.loads(
            self.server.ctl('reassign', 'plan', '--replication-factor', '3', '--topic', name, '-o', 'json')
        )
        path = self.write('ours.json', {**ours, 'add_brokers': [], 'remove_brokers': []})
        reassign('--reassignment-json-file', path, '--execute')
        self.expect(lambda: reassign('--reassignment-json-file', path, '--verify'), f'{name}-0 is completed')

        topics = self.write('topics.json', {'version': 1, 'topics': [{'topic': self.topic('generated')}]})
        theirs = reassign(
            '--generate', '--topics-to-move-json-file', topics, '--broker-list', '1,2,3'
        ).split()[-1]
        self.server.ctl('cluster', 'what-if', '--plan', '-', stdin=theirs)

    def test_records_are_deleted_and_offsets_listed(self):
        name = self.topic('shortened', 2)
        offsets = {'version': 1, 'partitions': [{'topic': name, 'partition': 1, 'offset': 40}]}
        self.assertIn(
            'low_watermark: 40',
            self.tool('DeleteRecordsCommand', '--offset-json-file', self.write('delete.json', offsets)),
        )
        self.assertEqual(self.offsets(name), {f'{name}:0': '100', f'{name}:1': '100'})
        self.assertEqual(self.offsets(name, '--time', 'earliest'), {f'{name}:0': '0', f'{name}:1': '40'})

    def test_log_directories_are_described(self):
        name = self.topic('weighed')
        output = self.tool('LogDirsCommand', '--describe', '--topic-list', name)
        brokers = json.loads(next(line for line in output.splitlines() if line.startswith('{')))['brokers']
        sizes = [
            part['size']
            for broker in brokers
            for folder in broker['logDirs']
            for part in folder['partitions']
        ]
        self.assertEqual(len(sizes), 3)
        self.assertGreater(min(sizes), RECORDS)

    def test_the_quorum_and_the_features_are_described(self):
        self.assertRegex(self.tool('MetadataQuorumCommand', 'describe', '--status'), r'LeaderId:\s+\d+')
        self.assertRegex(
            self.tool('MetadataQuorumCommand', 'describe', '--replication'),
            r'\d+\s+\S+\s+\d+\s+0\s+\d+\s+\d+\s+Leader',
        )
        self.assertRegex(
            self.tool('FeatureCommand', 'describe'),
            r'Feature: transaction.version\s+SupportedMinVersion: 0\s+SupportedMaxVersion: 2',
        )

    def test_the_cluster_reports_its_id_and_api_versions(self):
        code, output, stderr = apache_kafka.run(
            'org.apache.kafka.tools.ClusterTool', 'cluster-id', '--bootstrap-server', self.server.bootstrap
        )
        self.assertEqual(code, 0, stderr)
        self.assertIn('Cluster ID: ', output)
        versions = self.tool('BrokerApiVersionsCommand')
        self.assertEqual(
            len(re.findall(r'^127\S+ \(id: \d+ rack: \S+ isFenced: false\) -> \($', versions, re.M)),
            3,
            versions[:500],
        )
        self.assertNotIn('ERROR', versions)

    def test_the_producer_and_the_consumer_of_the_console(self):
        name = self.topic('typed')
        self.tool(
            'ConsoleProducer',
            '--topic',
            name,
            '--reader-property',
            'parse.key=true',
            '--reader-property',
            'key.separator=:',
            stdin='a:one\nb:two words\n',
        )
        output = self.tool(
            'consumer.ConsoleConsumer',
            '--topic',
            name,
            '--partition',
            '0',
            '--offset',
            str(RECORDS),
            '--max-messages',
            '2',
            '--formatter-property',
            'print.key=true',
            '--formatter-property',
            'print.offset=true',
        )
        self.assertEqual(
            output.splitlines()[:2], [f'Offset:{RECORDS}\ta\tone', f'Offset:{RECORDS + 1}\tb\ttwo words']
        )

    def test_the_verifiable_producer_and_consumer(self):
        name = 'verified'
        fault_harness.create(self.server, name, 1, 3)
        producer = apache_kafka.java(
            'org.apache.kafka.tools.VerifiableProducer',
            '--bootstrap-server',
            self.server.bootstrap,
            '--topic',
            name,
            '--max-messages',
            '500',
        )  # It flushes the last records when its process exits.
        output = subprocess.run(producer, capture_output=True, text=True, timeout=60, check=True).stdout
        self.assertEqual(output.count('"name":"producer_send_success"'), 500)
        output = self.tool(
            'VerifiableConsumer',
            '--topic',
            name,
            '--group-id',
            name,
            '--max-messages',
            '500',
            '--reset-policy',
            'earliest',
        )
        consumed = [json.loads(line) for line in output.splitlines() if '"name":"records_consumed"' in line]
        self.assertEqual(sum(item['count'] for item in consumed), 500)

    def test_the_performance_tests_of_producer_and_consumer(self):
        name = 'measured'
        fault_harness.create(self.server, name, 3, 3)
        code, output, stderr = apache_kafka.run(
            'org.apache.kafka.tools.ProducerPerformance',
            '--topic',
            name,
            '--num-records',
            '20000',
            '--record-size',
            '100',
            '--throughput',
            '-1',
            '--producer-props',
            f'bootstrap.servers={self.server.bootstrap}',
            'compression.type=lz4',
        )
        self.assertEqual(code, 0, stderr)
        self.assertRegex(output, r'20000 records sent, [\d.]+ records/sec')
        output = self.tool('ConsumerPerformance', '--topic', name, '--num-records', '20000')
        self.assertEqual(output.splitlines()[-1].split(', ')[4], '20000')


if __name__ == '__main__':
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
