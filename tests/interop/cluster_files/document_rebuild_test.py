"""Dump and apply with Lambda mappings, Firehose streams and SQL."""

import json
import subprocess
import unittest

from harness import aws
from harness.document_case import DocumentTest
from harness.lambda_case import create_cluster
from harness.server import CTL
from harness.streaming_sql import SqlCluster
from harness.waiting import until


class Rebuilding(DocumentTest):
    def apply(self, document, *options, code=0):
        done = self.ctl(
            'apply', '-f', self.write('a.json', document), '--yes', *self.cluster, *options, code=code
        )
        return done.stdout + done.stderr

    def test_pipelines_are_rebuilt_in_another_account_and_a_command_waits_for_approval(self):
        first, second = (self.enterContext(aws.Account(str(self.folder / name))) for name in 'ab')
        for account in first, second:
            create_cluster(account, 'shop', **aws.PLAIN)
        self.cluster = '-d', second.data_dir('shop')
        self.ctl('topic', 'create', 't', '-d', first.data_dir('shop'))
        self.ctl('aws', 'function', 'create', 'f', '--command', 'cat > event.json', '--account', 'a')
        source = '--cluster', 'shop', '--account', 'a'
        self.ctl(
            'aws',
            'mapping',
            'create',
            'f',
            't',
            '--from-time',
            '1h',
            '--filter',
            '{"value": {"n": [1]}}',
            *source,
        )
        self.ctl(
            'aws',
            'firehose',
            'create',
            'lake',
            '--topic',
            't',
            '--bucket',
            'lake',
            '--from-beginning',
            '--newline',
            *source,
        )
        self.write('dump.yaml', self.ctl('dump', '-d', first.data_dir('shop')).stdout)
        self.ctl('apply', '-f', 'dump.yaml', '--dry-run', *self.cluster)
        self.assertEqual(second.call_raw('DescribePipelines')['pipelines'], [])
        self.assertIn('approval grant', self.ctl('apply', '-f', 'dump.yaml', '--yes', *self.cluster).stdout)
        self.ctl('cluster', 'compare', first.data_dir('shop'), second.data_dir('shop'))

        self.ctl('produce', 't', *self.cluster, stdin='{"n": 1}\n')
        until(
            lambda: 'approv' in self.ctl('aws', 'mapping', 'describe', 'f', '--account', 'b').stdout,
            'the function is blocked',
        )
        self.assertFalse((self.folder / 'event.json').exists())
        self.ctl('approval', 'grant', 'b', '--yes')
        until((self.folder / 'event.json').exists, 'the function has run')

        document = json.loads(self.ctl('dump', '-o', 'json', *self.cluster).stdout)
        mapping = document['mappings'][0]
        mapping['BatchSize'] = 7
        document['firehose'][0]['ExtendedS3DestinationConfiguration']['Prefix'] = 'new/'
        self.assertIn('2 to update', self.apply(document))
        self.assertIn('No changes', self.apply(document, '--prune'))
        self.assertIn(
            'cannot change StartingPosition',
            self.apply({'mappings': [{**mapping, 'StartingPosition': 'LATEST'}]}, code=1),
        )
        self.assertIn(
            'BatchSise is an unknown key', self.apply({'mappings': [{**mapping, 'BatchSise': 1}]}, code=1)
        )
        self.assertIn(
            'cannot change command', self.apply({'functions': [{'name': 'f', 'command': 'other'}]}, code=1)
        )
        self.assertIn(
            'local AWS account',
            self.ctl('run', '--preset', 'single', '-f', 'a.json', '--', 'true', code=None).stderr,
        )
        self.assertIn(
            'Firehose streams were left out',
            self.ctl('cluster', 'clone', '--from', second.data_dir('shop'), 'twin.yaml').stderr,
        )
        self.assertNotIn('mappings', (self.folder / 'twin.yaml').read_text())
        self.apply({'mappings': [], 'firehose': []}, '--prune')
        self.assertEqual(second.call_raw('DescribePipelines')['pipelines'], [])

    def test_each_insert_runs_once_and_a_dump_has_the_properties_of_queries(self):
        server = self.enterContext(SqlCluster('--preset', 'single'))
        self.cluster = '-d', server.ready['data_dir']
        stream = (
            "CREATE STREAM s (n INT) WITH (KAFKA_TOPIC = 's', PARTITIONS = 1, VALUE_FORMAT = 'DELIMITED');"
        )
        rows = lambda *numbers: {
            'sql': [{'text': stream}, *({'text': f'INSERT INTO s VALUES ({n});'} for n in numbers)]
        }
        self.apply(rows(1))
        server.execute('INSERT INTO s VALUES (8); INSERT INTO s VALUES (9);')
        command = [CTL, 'apply', '-f', self.write('a.json', rows(2, 1, 3)), *self.cluster]
        for job in [subprocess.Popen(command, cwd=self.folder, stdout=subprocess.DEVNULL) for _ in range(3)]:
            job.wait(120)
        self.assertIn('No changes', self.apply(rows(2, 1, 3)))
        self.assertEqual(self.values('s', *self.cluster), list('12389'))

        server.ctl('topic', 'delete', 's', '--yes')
        server.ctl('topic', 'create', 's:1')
        server.ctl('produce', 's', stdin='1\n')  # As if the topic was copied.
        self.assertRegex(self.apply(rows(1, 2)), r'Skipped INSERT VALUES\n.*\n.*VALUES \(1\)')
        self.assertIn('No changes', self.apply(rows(1, 2)))
        self.assertEqual(self.values('s', *self.cluster), ['1', '2'])

        server.execute('CREATE STREAM c AS SELECT * FROM s;', {'commit.interval.ms': '1234'})
        dump = server.ctl('dump')
        self.assertIn("SET 'auto.offset.reset' = 'latest'; SET 'commit.interval.ms' = '1234';", dump)
        self.assertIn('No changes', self.apply(dump))
        self.assertIn('another commit.interval.ms', self.apply(dump.replace('1234', '5678'), code=1))


if __name__ == '__main__':
    unittest.main(warnings='ignore')
