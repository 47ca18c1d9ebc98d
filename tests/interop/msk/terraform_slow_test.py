"""Applies the configurations in terraform/ and Riparium's own export with OpenTofu and the real AWS provider.

Each must plan without changes afterwards, and be destroyed. The provider gets only the environment that the
guide gives.
"""

import base64
import json
import os
import pathlib
import shutil
import subprocess
import unittest
import zipfile

from harness import aws, aws_emulator, kafka_connect, registries
from harness.raw_client import ctl_output
from harness.server import Folder
from harness.waiting import until

try:
    TOOLS = registries.opentofu()
except registries.Unreachable as reason:
    print(f'This cannot be tested here: {reason}')
    raise SystemExit(77)


class Terraform(unittest.TestCase):
    def setUp(self):
        os.environ['XDG_CACHE_HOME'] = aws_emulator.cache_home()
        self.root = pathlib.Path(self.enterContext(Folder()))
        self.account = self.enterContext(aws.Account(str(self.root / 'account')))
        shutil.copytree(pathlib.Path(__file__).with_name('terraform'), self.root, dirs_exist_ok=True)
        # With an override, OpenTofu neither contacts a registry nor copies the provider.
        provider = next(TOOLS.glob('plugins/*/hashicorp/aws/*/linux_*'))
        (self.root / 'tofurc').write_text(
            'provider_installation {\n  dev_overrides {\n    "hashicorp/aws" = "%s"\n  }\n}\n' % provider
        )

    def tofu(self, name, *arguments):
        environment = {
            key: value
            for key, value in self.account.environment_of().items()
            if not key.lower().endswith('_proxy')
        }
        # The provider reads a bucket's tags from the host 000000000000.127.0.0.1, which only a proxy can
        # reach.
        environment.update(
            HTTP_PROXY=self.account.endpoint,
            TF_CLI_CONFIG_FILE=str(self.root / 'tofurc'),
            AWS_MAX_ATTEMPTS='2',
        )
        done = subprocess.run(
            [TOOLS / 'bin/tofu', *arguments, '-no-color'],
            cwd=self.root / name,
            stdin=subprocess.DEVNULL,
            text=True,
            capture_output=True,
            timeout=900,
            check=False,
            env=environment,
        )
        self.assertEqual(done.returncode, 0, f'tofu {arguments[0]}:\n{done.stdout[-6000:]}{done.stderr}')

    def apply(self, name, **variables):
        (self.root / name / 'terraform.tfvars.json').write_text(json.dumps(variables))
        self.tofu(name, 'get')
        self.tofu(name, 'apply', '-auto-approve')
        self.tofu(name, 'plan', '-detailed-exitcode')

    def destroy(self, name):
        self.tofu(name, 'destroy', '-auto-approve')
        client = self.account.client
        self.assertEqual(self.account.kafka.list_clusters_v2()['ClusterInfoList'], [])
        self.assertEqual(client('iam').list_roles()['Roles'] + client('iam').list_users()['Users'], [])
        self.assertEqual(client('secretsmanager').list_secrets()['SecretList'], [])

    def test_the_resources_around_a_cluster_are_created_and_updated(self):
        self.apply('identities', revision=1)
        self.apply('identities', revision=2)
        role = self.account.client('iam').get_role(RoleName='client')['Role']
        self.assertEqual({tag['Key'] for tag in role['Tags']}, {'only-in-2', 'revision'})
        self.destroy('identities')

    def test_alarms_and_a_dashboard_are_created_and_updated(self):
        self.apply('alarms', revision=1)
        self.apply('alarms', revision=2)
        self.destroy('alarms')
        self.assertEqual(self.account.client('cloudwatch').describe_alarms()['MetricAlarms'], [])

    def test_glue_schemas_are_created_and_updated(self):
        self.apply('schemas', revision=1)
        self.apply('schemas', revision=2)
        glue = self.account.client('glue')
        self.assertEqual(
            glue.get_schema(SchemaId={'RegistryName': 'shop', 'SchemaName': 'avro'})['LatestSchemaVersion'], 2
        )
        self.destroy('schemas')
        self.assertEqual(glue.list_registries()['Registries'] + glue.list_schemas()['Schemas'], [])

    def test_a_cluster_with_its_network_logs_user_and_scaling(self):
        self.apply('cluster')
        arn = self.account.kafka.list_clusters_v2()['ClusterInfoList'][0]['ClusterArn']
        self.assertIsNone(
            aws.round_trip(
                self.account.brokers(arn, 'SaslScram'),
                'orders',
                **{
                    'security.protocol': 'SASL_SSL',
                    'sasl.mechanism': 'SCRAM-SHA-512',
                    'sasl.username': 'app',
                    'sasl.password': 'app-password',
                    'ssl.ca.location': self.account.ca_file,
                },
            )
        )
        self.destroy('cluster')

    def test_a_topic_feeds_a_function_and_a_firehose_stream(self):
        with zipfile.ZipFile(self.root / 'pipelines/handler.zip', 'w') as archive:
            archive.writestr('handler.py', 'def handle(event, context):\n    return {}\n')
        self.apply('pipelines')
        ctl_output(self.account.data_dir('events'), 'produce', 'clicks', stdin='{"kind": "click"}\n')
        mappings = self.account.client('lambda').list_event_source_mappings
        until(
            lambda: mappings()['EventSourceMappings'][0].get('LastProcessingResult') == 'OK',
            'the function has run',
        )
        until(
            lambda: self.account.client('s3').list_objects_v2(Bucket='click-archive', Prefix='clicks/')[
                'KeyCount'
            ],
            'an object is stored',
        )
        self.destroy('pipelines')

    def test_a_connector_is_created_and_updated(self):
        shutil.copy(
            next(pathlib.Path(kafka_connect.install()).rglob('*connect-file-*.jar')),
            self.root / 'connect/plugin.jar',
        )
        self.apply('connect', revision=1)
        self.apply('connect', revision=2)
        client = self.account.client('kafkaconnect')
        operations = client.list_connector_operations(
            connectorArn=client.list_connectors()['connectors'][0]['connectorArn']
        )['connectorOperations']
        self.assertEqual([it['connectorOperationState'] for it in operations], ['UPDATE_COMPLETE'] * 2)
        self.destroy('connect')
        self.assertEqual(
            client.list_connectors()['connectors'] + client.list_custom_plugins()['customPlugins'], []
        )

    def test_resources_that_cannot_run_become_placeholders(self):
        self.account.call_raw('PutSettings', placeholders=True)
        listed = lambda: {
            (it['type'], it['id']) for it in self.account.call_raw('ListPlaceholders')['placeholders']
        }
        self.apply('placeholders', revision=1)
        created = listed()
        self.assertEqual(
            {kind.split('::')[1] for kind, _ in created},
            {
                'ApiGateway',
                'ApiGatewayV2',
                'ApplicationAutoScaling',
                'AutoScaling',
                'Budgets',
                'CertificateManager',
                'EC2',
                'ECR',
                'ECS',
                'EFS',
                'EKS',
                'ElastiCache',
                'ElasticLoadBalancingV2',
                'Events',
                'RDS',
                'Route53',
                'ServiceDiscovery',
                'SNS',
            },
        )

        self.apply('placeholders', revision=2)
        self.assertEqual(listed(), created)
        self.destroy('placeholders')
        self.assertEqual(listed(), set())

    def test_the_export_of_a_cluster_creates_it_in_another_account(self):
        with aws.Account(str(self.root / 'original')) as original:
            configuration = original.kafka.create_configuration(
                Name='own', ServerProperties=b'num.partitions=5'
            )['Arn']
            arn = original.create(
                'drawn',
                Provisioned=aws.provisioned(
                    ConfigurationInfo={'Arn': configuration, 'Revision': 1},
                    ClientAuthentication={'Sasl': {'Scram': {'Enabled': True}}},
                ),
            )
            original.kafka.batch_associate_scram_secret(
                ClusterArn=arn, SecretArnList=[original.secret('AmazonMSK_a', 'a', 'old')]
            )
            original.kafka.create_topic(
                ClusterArn=arn,
                TopicName='orders',
                PartitionCount=2,
                ReplicationFactor=2,
                Configs=base64.b64encode(b'cleanup.policy=compact').decode(),
            )

            export = lambda: original.call_raw('ExportCluster', clusterArn=arn, tool='terraform')['text']
            text = until(lambda: 'aws_kms_key' in (exported := export()) and exported, 'the user is exported')

        (self.root / 'export').mkdir()
        (self.root / 'export/main.tf').write_text(text)

        self.apply(
            'export',
            subnets=aws.SUBNETS[:2],
            security_groups=['sg-00000000000000001'],
            passwords={'a': 'new'},
        )
        self.assertIn(
            'orders',
            [
                topic['TopicName']
                for topic in self.account.kafka.list_topics(
                    ClusterArn=self.account.kafka.list_clusters_v2()['ClusterInfoList'][0]['ClusterArn']
                )['Topics']
            ],
        )
        self.destroy('export')


if __name__ == '__main__':
    unittest.main(warnings='ignore')
