"""Checks that real linters accept the exports, and that the exported scripts create the same cluster in
another account.
"""

import base64
import json
import os
import pathlib
import subprocess
import sys
import unittest

from harness import aws, registries
from harness.raw_client import ctl_output
from harness.server import Folder
from harness.waiting import until

SPECIAL_CHARACTERS = 'it\'s "$(odd)" ${x} `y`'


class Export(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        aws.serve(cls)

        configuration = cls.kafka.create_configuration(Name='own', ServerProperties=b'num.partitions=5')[
            'Arn'
        ]
        request = aws.provisioned(
            ConfigurationInfo={'Arn': configuration, 'Revision': 1},
            ClientAuthentication={'Sasl': {'Scram': {'Enabled': True}}},
        )
        request['BrokerNodeGroupInfo']['SecurityGroups'] = ['sg-1']
        cls.arn = cls.account.create('drawn', Provisioned=request, Tags={'on': SPECIAL_CHARACTERS})

        cls.kafka.create_topic(
            ClusterArn=cls.arn,
            TopicName='orders.v1',
            PartitionCount=4,
            ReplicationFactor=2,
            Configs=base64.b64encode(b'cleanup.policy=compact').decode(),
        )
        cls.kafka.batch_associate_scram_secret(
            ClusterArn=cls.arn, SecretArnList=[cls.account.secret('AmazonMSK_a', 'a', 'kept')]
        )
        ctl_output(
            cls.account.data_dir('drawn'),
            'acl',
            'allow',
            '--principal',
            'a',
            '--operation',
            'write',
            '--topic',
            'orders.v1',
        )

        cls.serverless = cls.account.create('less', Serverless=aws.SERVERLESS)

    def exported(self, tool, arn):
        text = self.account.call_raw('ExportCluster', clusterArn=arn, tool=tool)['text']
        self.assertNotIn('kept', text)
        file = pathlib.Path(self.account.folder, tool)
        file.write_text(text)
        return file

    def run_tool(self, *command, **options):
        done = subprocess.run(command, capture_output=True, text=True, timeout=200, check=False, **options)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def lint(self, code, file):
        return self.run_tool(
            sys.executable,
            '-c',
            code,
            file,
            env={**os.environ, 'PYTHONPATH': str(registries.toolchain('linters'))},
        )

    def test_cfn_lint_has_no_findings(self):
        for arn in self.arn, self.serverless:
            self.lint('from cfnlint.runner import main; main()', self.exported('cloudformation', arn))

    def test_an_hcl_parser_finds_the_resources(self):
        for arn, expected in (
            (self.arn, ('aws_msk_cluster', 'aws_msk_configuration', 'orders.v1')),
            (self.serverless, ('aws_msk_serverless_cluster',)),
        ):
            read = self.lint(
                'import hcl2, sys; print(hcl2.load(open(sys.argv[1]))["resource"])',
                self.exported('terraform', arn),
            )
            self.assertEqual([item for item in expected if item not in read], [])

    def test_what_msk_does_not_support_is_listed_as_omitted(self):
        arn, folder = (
            self.account.create('by-hand', Provisioned=aws.provisioned(**aws.PLAIN)),
            self.account.data_dir('by-hand'),
        )
        self.addCleanup(self.kafka.delete_cluster, ClusterArn=arn)
        self.assertNotIn('unclean', self.exported('cli', arn).read_text())
        ctl_output(folder, 'config', 'set', '--rolling', 'group.consumer.session.timeout.ms=50000')
        ctl_output(folder, 'config', 'set', 'broker', 1, 'log.cleaner.threads=2')
        expected = 'Not exported: group.consumer.session.timeout.ms', 'Not exported: log.cleaner.threads'
        until(lambda: all(item in self.exported('cli', arn).read_text() for item in expected), 'the settings')

    def test_the_scripts_make_the_same_cluster(self):
        for tool, program, listed in ('boto3', sys.executable, ','.join), ('cli', 'sh', json.dumps):
            with self.subTest(tool), Folder() as folder, aws.Account(folder) as other:
                environment = {
                    **other.environment_of(),
                    'SUBNETS': listed(aws.SUBNETS[:2]),
                    'SECURITY_GROUPS': listed(['sg-1']),
                    'PATH': f'{aws.WHEELS}/bin:{os.environ["PATH"]}',
                }
                self.run_tool(program, self.exported(tool, self.arn), env=environment, cwd=folder)
                arn = other.kafka.list_clusters()['ClusterInfoList'][0]['ClusterArn']
                self.assertEqual(other.info(arn)['Tags'], {'on': SPECIAL_CHARACTERS})
                self.assertIn(
                    b'"cleanup.policy":"compact"',
                    base64.b64decode(
                        other.kafka.describe_topic(ClusterArn=arn, TopicName='orders.v1')['Configs']
                    ),
                )
                self.assertEqual(len(other.kafka.list_scram_secrets(ClusterArn=arn)['SecretArnList']), 1)

    def test_what_the_cli_describes_is_imported(self):
        text = self.run_tool(
            aws.WHEELS / 'bin/aws',
            'kafka',
            'describe-cluster-v2',
            '--cluster-arn',
            self.arn,
            env=self.account.environment_of(),
        )
        info = self.account.active(self.account.call_raw('ImportCluster', text=text)['clusterArn'])
        self.assertEqual(
            (info['ClusterName'], info['Tags'], info['Provisioned']['NumberOfBrokerNodes']),
            ('drawn-2', {'on': SPECIAL_CHARACTERS}, 2),
        )
        self.assertTrue(self.account.brokers(info['ClusterArn'], 'SaslScram'))

    def test_terraform_import_restores_topics_and_acls_and_skips_an_invalid_topic(self):
        text = self.exported('terraform', self.arn).read_text().replace('"drawn"', '"again"')
        text += (
            'resource "kafka_topic" "odd" {\n name = "odd"\n partitions = 1\n config = { "retention.ms" = '
            '"long" }\n}\n'
        )
        arn = self.account.active(self.account.call_raw('ImportCluster', text=text)['clusterArn'])[
            'ClusterArn'
        ]
        topic = self.kafka.describe_topic(ClusterArn=arn, TopicName='orders.v1')
        self.assertEqual(
            (topic['PartitionCount'], b'"cleanup.policy":"compact"' in base64.b64decode(topic['Configs'])),
            (4, True),
        )
        self.assertEqual(
            *(ctl_output(self.account.data_dir(name), 'acl', 'list') for name in ('drawn', 'again'))
        )
        self.assertIn('The topic odd was left out', self.account.call_raw('GetAccount')['notes'][-1]['text'])


if __name__ == '__main__':
    try:
        registries.toolchain('linters')
    except registries.Unreachable as reason:
        registries.skip_or_fail(reason)
    unittest.main(warnings='ignore')
