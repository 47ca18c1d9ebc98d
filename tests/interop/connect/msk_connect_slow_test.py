"""Runs connectors through boto3 with real workers, the AWS emulator and MySQL. Only the faults are injected
by other means.
"""

import contextlib
import gzip
import io
import json
import os
import pathlib
import signal
import sys
import time
import unittest
import zipfile

from harness import apache_kafka, aws, aws_emulator, database_servers, kafka_connect, msk_connect, registries
from harness.msk_connect import FILE_SINK, create_plugin, eventually, settled
from harness.raw_client import ctl_output
from harness.server import Folder

registries.OPTIONAL_WHEELS['pyarrow'] = 'pyarrow==27.0.0'
apache_kafka.OPTIONAL_ARTIFACTS.update(
    {
        'older-aws-sdk': [f'software.amazon.awssdk:{it}:2.29.52' for it in ('secretsmanager', 'ssm')],
        'debezium-1': ['io.debezium:debezium-connector-mysql:1.9.7.Final'],
    }
)
MSK_PROVIDERS = os.environ.get(
    'RIPARIUM_MSK_CONFIG_PROVIDERS'
)  # The jar of aws-samples/msk-config-providers, which is not on Maven Central.
IAM_LOGIN = {
    'security.protocol': 'SASL_SSL',
    'sasl.mechanism': 'AWS_MSK_IAM',
    'sasl.jaas.config': 'software.amazon.msk.auth.iam.IAMLoginModule required;',
    'sasl.client.callback.handler.class': 'software.amazon.msk.auth.iam.IAMClientCallbackHandler',
}


def history_login(prefix):
    """Returns the settings of AWS's tutorial for Debezium's history clients. They name no trust store."""
    return {
        f'{prefix}.{client}.{key}': value
        for client in ('producer', 'consumer')
        for key, value in IAM_LOGIN.items()
    }


def zipped(jars):
    """Returns a plugin as a ZIP file, as its vendor would ship it."""
    with zipfile.ZipFile(buffer := io.BytesIO(), 'w') as archive:
        for jar in jars:
            archive.writestr(f'plugin/{jar.name}', jar.read_bytes())
    return buffer.getvalue()


def downloaded(folder):
    if reason := apache_kafka.missing(folder):
        registries.skip_or_fail(reason)
    return list((apache_kafka.FOLDER / folder).glob('*.jar'))


class MySql8(database_servers.MySql):
    """Debezium 1.x cannot read newer servers."""

    packages = 'mysql-server=8.0.33'

    def options(self):
        return [*super().options(), '--default-authentication-plugin=mysql_native_password']


class WithAccount(unittest.TestCase):
    cluster_settings, listener, plugins, options = aws.PLAIN, '', (), ()

    def setUp(self):
        aws_emulator.cache_home()
        os.environ['XDG_CACHE_HOME'] = kafka_connect.install(*self.plugins)
        self.root = pathlib.Path(self.enterContext(Folder()))
        self.account = self.enterContext(aws.Account(str(self.root / 'account'), *self.options))
        self.cluster = self.account.create('shop', Provisioned=aws.provisioned(3, **self.cluster_settings))
        self.client, self.s3 = self.account.client('kafkaconnect'), self.account.client('s3')
        self.account.kafka.create_topic(
            ClusterArn=self.cluster, TopicName='orders', PartitionCount=4, ReplicationFactor=3
        )

    def ctl(self, *arguments, **options):
        return ctl_output(self.account.data_dir('shop'), *arguments, **options)

    def create(self, name, plugin, config, state='RUNNING', **changes):
        request = msk_connect.connector_request(
            self.account,
            name,
            plugin,
            self.account.brokers(self.cluster, self.listener),
            config,
            bool(self.listener),
            **changes,
        )
        connector = settled(self.client, self.client.create_connector(**request)['connectorArn'])
        self.assertEqual(connector['connectorState'], state, connector.get('stateDescription'))
        return connector['connectorArn']

    def upload(self, jars):
        self.s3.create_bucket(Bucket='lake')
        self.s3.put_object(Bucket='lake', Key='plugin.zip', Body=zipped(jars))
        return create_plugin(self.client, 'uploaded', 'plugin.zip', 'lake')

    def upload_probe(self, sdk=None):
        """The plugin has peers/connect_plugin and the jars `sdk`, by default an older AWS SDK than the
        worker's.
        """
        downloaded(apache_kafka.VERSION)
        sdk, classes = sdk or downloaded('older-aws-sdk'), self.root / 'classes'
        sources = (apache_kafka.PEERS / 'connect_plugin').glob('*.java')
        apache_kafka.compile_java(classes, sources, sdk, ['--release', '17'])  # MSK Connect runs on Java 17.
        with zipfile.ZipFile(self.root / 'probe.jar', 'w') as jar:
            for file in classes.iterdir():
                jar.write(file, file.name)
        return self.upload([self.root / 'probe.jar', *sdk])

    def worker_configuration(self, name, content):
        arn = self.client.create_worker_configuration(
            name=name, propertiesFileContent=msk_connect.encoded(content)
        )['workerConfigurationArn']
        return {'workerConfigurationArn': arn, 'revision': 1}

    def worker_pids(self, arn):
        """A worker's last argument is its properties file, where the internal topics have the
        connector's ID.
        """
        pids = []
        for file in pathlib.Path('/proc').glob('[0-9]*/cmdline'):
            with contextlib.suppress(OSError):
                words = file.read_text(errors='replace').rstrip('\0').split('\0')
                if (
                    words[0].endswith('java')
                    and words[-1].endswith('worker.properties')
                    and arn.split('/')[-1] in pathlib.Path(words[-1]).read_text()
                ):
                    pids.append(int(file.parent.name))
        return pids

    def objects(self, prefix):
        keys = [it['Key'] for it in self.s3.list_objects_v2(Bucket='lake', Prefix=prefix).get('Contents', [])]
        return {key: self.s3.get_object(Bucket='lake', Key=key)['Body'].read() for key in keys}


class ChangeDataCapture(WithAccount):
    cluster_settings, listener, plugins = (
        msk_connect.IAM_CLUSTER,
        'SaslIam',
        ('debezium-mysql', 'riparium-connectors'),
    )

    def common_settings(self):
        """The role has only the Kafka permissions that the guide lists."""

        def allow(actions, kind, *names):
            return (
                'Allow',
                [f'kafka-cluster:{it}' for it in actions.split()],
                [self.cluster.replace(':cluster/', f':{kind}/') + it for it in names],
            )

        role = msk_connect.create_role(
            self.account,
            'connector',
            allow('Connect DescribeCluster', 'cluster', ''),
            allow(
                'CreateTopic DescribeTopic ReadData WriteData',
                'topic',
                '/__amazon_msk_connect_*',
                '/orders',
                '/db*',
            ),
            allow(
                'DescribeGroup AlterGroup',
                'group',
                '/__amazon_msk_connect_*',
                '/connect-*',
                '/db-schemahistory',
            ),
            allow('DescribeClusterDynamicConfiguration WriteDataIdempotently', 'cluster', ''),
            allow('*Transactional*', 'transactional-id', '/*'),
            ('Allow', 's3:*', 'arn:aws:s3:::lake*'),
        )

        return {
            'serviceExecutionRoleArn': role,
            'workerConfiguration': self.worker_configuration(
                'json', msk_connect.CONVERTERS + 'exactly.once.source.support=enabled\n'
            ),
        }

    def create_pipeline(self, mysql):
        common = self.common_settings()
        source = self.create(
            'source',
            self.upload(
                next(kafka_connect.CACHE_HOME.rglob('*debezium-connector-mysql*.jar')).parent.glob('*.jar')
            ),
            {
                'connector.class': 'io.debezium.connector.mysql.MySqlConnector',
                'tasks.max': '1',
                'database.hostname': mysql.host,
                'database.port': str(mysql.port),
                'database.user': mysql.user,
                'database.password': mysql.password,
                'database.server.id': '7',
                'database.server.name': 'db',
                'table.include.list': 'shop.orders',
                'include.schema.changes': 'false',
                'schema.history.internal.kafka.topic': 'db-history',
                **history_login('schema.history.internal'),
                'schema.history.internal.kafka.bootstrap.servers': self.account.brokers(
                    self.cluster, self.listener
                ),
                'transforms': 'row,route',
                'transforms.row.type': 'io.debezium.transforms.ExtractNewRecordState',
                'transforms.route.type': 'org.apache.kafka.connect.transforms.RegexRouter',
                'transforms.route.regex': r'db\.shop\.(.*)',
                'transforms.route.replacement': '$1',
            },
            **common,
        )

        sink = self.create(
            'sink',
            create_plugin(self.client, 's3', 'riparium-connectors'),
            {
                'connector.class': 'io.confluent.connect.s3.S3SinkConnector',
                'tasks.max': '1',
                'topics': 'orders',
                's3.bucket.name': 'lake',
                's3.region': aws.REGION,
                'format.class': 'io.confluent.connect.s3.format.parquet.ParquetFormat',
                'flush.size': '100',
                'rotate.schedule.interval.ms': '5000',
                'partitioner.class': 'io.confluent.connect.storage.partitioner.TimeBasedPartitioner',
                'path.format': "'year'=YYYY/'month'=MM/'day'=dd",
                'partition.duration.ms': '86400000',
                'locale': 'en-US',
                'timezone': 'UTC',
                'timestamp.extractor': 'Record',
                'consumer.override.isolation.level': 'read_committed',
            },
            **common,
        )

        return source, sink

    def test_mysql_rows_reach_s3_exactly_once_although_a_broker_and_both_workers_are_killed(self):
        sys.path.append(str(registries.toolchain('pyarrow')))
        from pyarrow import parquet

        database_servers.download(database_servers.MySql)
        mysql, written = self.enterContext(database_servers.MySql()), []

        def insert():
            rows = [(number, f'item {number}') for number in range(len(written), len(written) + 450)]
            mysql.sql(*(f'INSERT INTO orders VALUES {row}' for row in rows))
            written.extend(rows)

        def stored():
            tables = [
                parquet.ParquetFile(io.BytesIO(body)).read() for body in self.objects('topics/').values()
            ]
            return sorted((row['id'], row['item']) for table in tables for row in table.to_pylist())

        mysql.sql('CREATE TABLE orders (id INT PRIMARY KEY, item VARCHAR(20))')
        insert()
        connectors = self.create_pipeline(mysql)
        eventually(lambda: stored() == written, 'the snapshot is stored')
        insert()
        self.ctl('fault', 'broker', 'kill', 1)
        for arn in connectors:
            insert()
            eventually(lambda: stored()[-1][0] >= len(written) - 450, 'new rows arrive')
            insert()
            os.kill(*self.worker_pids(arn), signal.SIGKILL)
        insert()
        eventually(lambda: set(stored()) == set(written), 'all rows are stored')
        for arn in connectors:
            msk_connect.delete_connector(self.client, arn)
            self.assertEqual(self.worker_pids(arn), [])
        self.assertTrue(stored() == written, f'{len(stored())} rows instead of {len(written)}')
        for key in self.objects('topics/'):
            self.assertRegex(key, r'^topics/orders/year=\d{4}/month=\d\d/day=\d\d/[^/]+\.parquet$')


class UploadedPlugins(WithAccount):
    cluster_settings, listener = msk_connect.IAM_CLUSTER, 'SaslIam'

    def config_providers(self):
        """Returns a plugin, its worker properties, and references to a secret and a parameter. The providers
        are AWS's if they are given.
        """
        self.account.client('secretsmanager').create_secret(
            Name='first', SecretString='{"password":"secret"}' if MSK_PROVIDERS else 'secret'
        )
        self.account.client('ssm').put_parameter(Name='second', Value='parameter', Type='String')

        if not MSK_PROVIDERS:
            return (
                self.upload_probe(),
                'config.providers=aws\nconfig.providers.aws.class=AwsProvider\n',
                '${aws:secret:first} ${aws:ssm:second} ',
            )

        properties = 'config.providers=secretsmanager,ssm\n'
        for name, service in (
            ('secretsmanager', 'SecretsManager'),
            ('ssm', 'SsmParamStore'),
        ):  # Their SDK is too old for AWS_ENDPOINT_URL.
            properties += (
                f'config.providers.{name}.class='
                f'com.amazonaws.kafka.config.providers.{service}ConfigProvider\n'
                f'config.providers.{name}.param.endpoint={self.account.endpoint}\n'
            )
        return (
            self.upload_probe([pathlib.Path(MSK_PROVIDERS)]),
            properties,
            '${secretsmanager:first:password} ${ssm::second} ',
        )

    def test_a_plugin_uses_its_own_aws_sdk_and_does_not_see_the_workers(self):
        plugin, properties, references = self.config_providers()

        iam, trust = (
            self.account.client('iam'),
            {'Effect': 'Allow', 'Action': 'sts:AssumeRole', 'Principal': {'AWS': '000000000000'}},
        )
        writer = iam.create_role(
            RoleName='writer',
            AssumeRolePolicyDocument=json.dumps({'Version': '2012-10-17', 'Statement': [trust]}),
        )['Role']['Arn']
        iam.put_role_policy(
            RoleName='writer',
            PolicyName='access',
            PolicyDocument=aws.policy(('Allow', 'kafka-cluster:*', '*')),
        )

        own, file = 'org/apache/http/HttpHost.class', self.root / 'report'
        self.create(
            'probe',
            plugin,
            {
                'connector.class': 'ProbeSource',
                'topic': 'orders',
                'file': str(file),
                'text': references,
                'resources': f'{own},software/amazon/awssdk/services/sts/StsClient.class,org/apache/hc/'
                'core5/http/HttpHost.class,'
                'software/amazon/msk/auth/iam/internals/IAMSaslClient.class',
                # The worker's SDK calls STS in a thread of the plugin.
                'producer.override.sasl.jaas.config': 'software.amazon.msk.auth.iam.IAMLoginModule '
                f'required awsRoleArn="{writer}" '
                'awsAddDefaultProviders="false";',
            },
            serviceExecutionRoleArn=msk_connect.create_role(self.account, 'connector', ('Allow', '*', '*')),
            workerConfiguration=self.worker_configuration('aws', msk_connect.CONVERTERS + properties),
        )
        self.assertEqual(
            eventually(lambda: file.exists() and file.read_text(), 'a record is written'),
            f'secret parameter [{own}]',
        )

    def test_debezium_1_writes_its_history_and_reads_it_after_a_restart(self):
        database_servers.download(MySql8)
        mysql = self.enterContext(MySql8())
        mysql.sql(
            'CREATE TABLE orders (id INT PRIMARY KEY, item VARCHAR(20))',
            "INSERT INTO orders VALUES (1, 'snapshot')",
        )

        arn = self.create(
            'source',
            self.upload(downloaded('debezium-1')),
            {
                'connector.class': 'io.debezium.connector.mysql.MySqlConnector',
                'database.hostname': mysql.host,
                'database.port': str(mysql.port),
                'database.user': mysql.user,
                'database.password': mysql.password,
                'database.server.id': '7',
                'database.server.name': 'db',
                'table.include.list': 'shop.orders',
                'include.schema.changes': 'false',
                'database.history.kafka.topic': 'history',
                'database.history.kafka.bootstrap.servers': self.account.brokers(self.cluster, self.listener),
                **history_login('database.history'),
                'transforms': 'route',
                'transforms.route.type': 'org.apache.kafka.connect.transforms.RegexRouter',
                'transforms.route.regex': '.*',
                'transforms.route.replacement': 'orders',
            },
        )
        eventually(lambda: 'item=snapshot' in self.ctl('consume', 'orders'), 'the snapshot arrives')

        self.client.restart_connector(connectorArn=arn)
        self.assertNotIn('stateDescription', settled(self.client, arn))

        mysql.sql("INSERT INTO orders VALUES (2, 'change')")
        eventually(lambda: 'item=change' in self.ctl('consume', 'orders'), 'the change arrives')
        self.assertEqual(self.ctl('consume', 'orders').count('item=snapshot'), 1)


class StrictMode(WithAccount):
    plugins, options = ('riparium-converters',), ('--strict',)

    def test_nothing_is_substituted_or_repaired_and_the_failure_says_so(self):
        plugin, role = (
            self.upload_probe(),
            {'serviceExecutionRoleArn': msk_connect.create_role(self.account, 'connector')},
        )
        config, avro = (
            {'connector.class': 'ProbeSource', 'topic': 'missing', 'file': str(self.root / 'report')},
            'io.confluent.connect.avro.AvroConverter',
        )
        workers = {
            'workerConfiguration': self.worker_configuration(
                'avro', f'key.converter={avro}\nvalue.converter={avro}\n'
            )
        }

        for name, settings, changes, state, cause in (
            (
                'class',
                {'connector.class': 'io.confluent.connect.s3.S3SinkConnector'},
                {},
                'FAILED',
                'do not have the class io.confluent.connect.s3',
            ),
            (
                'own',
                {'value.converter': 'io.riparium.connect.converters.AvroConverter'},
                {},
                'FAILED',
                'could not be found',
            ),
            ('worker', {}, workers, 'FAILED', f'{avro} could not be found'),
            ('topic', {}, {}, 'RUNNING', 'topic.creation'),
        ):
            with self.subTest(name):
                arn = self.create(name, plugin, {**config, **settings}, state, **role, **changes)
                message = eventually(
                    lambda arn=arn: settled(self.client, arn).get('stateDescription'), 'it has a diagnosis'
                )['message']
                self.assertIn(cause, message)
                self.assertIn('Strict mode is on', message)

        self.assertFalse((self.root / 'report').exists())


class FileSink(WithAccount):
    def setUp(self):
        super().setUp()
        self.file, self.produced = self.root / 'orders.txt', 0
        self.config = {
            'connector.class': FILE_SINK,
            'tasks.max': '1',
            'topics': 'orders',
            'file': str(self.file),
        }
        self.plugin = create_plugin(self.client, 'file', 'file')

    def produce(self, count):
        self.ctl(
            'produce',
            'orders',
            stdin=''.join(f'{number}\n' for number in range(self.produced, self.produced + count)),
        )
        self.produced += count

    def assert_delivers(self):
        self.produce(10)
        eventually(
            lambda: (
                self.file.exists()
                and set(map(int, self.file.read_text().split())) == set(range(self.produced))
            ),
            'no record is missing',
        )

    def assert_ends_as(self, state, response):
        settled(self.client, response['connectorArn'])
        operation = self.client.describe_connector_operation(
            connectorOperationArn=response['connectorOperationArn']
        )
        self.assertEqual(operation['connectorOperationState'], state, operation.get('errorInfo'))
        return operation

    def update(self, arn, **changes):
        return self.client.update_connector(
            connectorArn=arn, currentVersion=settled(self.client, arn)['currentVersion'], **changes
        )

    def metric(self, name):
        points = self.account.client('cloudwatch').get_metric_statistics(
            Namespace='AWS/KafkaConnect',
            MetricName=name,
            Dimensions=[{'Name': 'ConnectorName', 'Value': 'sink'}],
            StartTime=time.time() - 60,
            EndTime=time.time() + 1,
            Period=1,
            Statistics=['Maximum'],
        )['Datapoints']
        return max(points, key=lambda point: point['Timestamp'])['Maximum'] if points else None

    def test_a_stack_creates_updates_and_deletes_a_connector(self):
        stacks = self.account.client('cloudformation')
        cluster = {
            'BootstrapServers': self.account.brokers(self.cluster),
            'Vpc': {'Subnets': aws.SUBNETS, 'SecurityGroups': []},
        }
        properties = {
            'ConnectorName': 'stacked',
            'KafkaConnectVersion': '3.7.x',
            'KafkaCluster': {'ApacheKafkaCluster': cluster},
            'KafkaClusterClientAuthentication': {'AuthenticationType': 'NONE'},
            'KafkaClusterEncryptionInTransit': {'EncryptionType': 'PLAINTEXT'},
            'Plugins': [
                {'CustomPlugin': {'CustomPluginArn': self.plugin['customPluginArn'], 'Revision': '1'}}
            ],
            'ServiceExecutionRoleArn': msk_connect.create_role(self.account, 'stacked'),
        }

        for operation, workers in (stacks.create_stack, 1), (stacks.update_stack, 2):
            file = self.root / f'{workers}.txt'
            properties |= {
                'Capacity': {'ProvisionedCapacity': {'McuCount': 1, 'WorkerCount': workers}},
                'ConnectorConfiguration': {**self.config, 'file': str(file)},
            }
            operation(
                StackName='sink',
                TemplateBody=json.dumps(
                    {
                        'Resources': {
                            'Sink': {'Type': 'AWS::KafkaConnect::Connector', 'Properties': properties}
                        }
                    }
                ),
            )
            eventually(
                lambda: (
                    not stacks.describe_stacks(StackName='sink')['Stacks'][0]['StackStatus'].endswith(
                        'IN_PROGRESS'
                    )
                ),
                'the stack has settled',
            )

            [connector] = self.client.list_connectors()['connectors']
            self.assertEqual(
                (connector['connectorState'], connector['capacity']['provisionedCapacity']['workerCount']),
                ('RUNNING', workers),
            )
            self.produce(1)
            eventually(lambda: file.exists() and file.read_text(), 'the record is in the file')

        stacks.delete_stack(StackName='sink')
        eventually(lambda: not self.client.list_connectors()['connectors'], 'the connector is deleted')

    def test_operations_survive_kill_9_and_a_bad_update_is_rolled_back(self):
        arn = self.create('sink', self.plugin, self.config)
        self.assert_delivers()
        self.assertIn('connect-mcu-hour', self.ctl('aws', 'cost', '--details'))

        broken = self.update(arn, connectorConfiguration={**self.config, 'file': '/no/such/folder'})
        self.assertIn(
            '/no/such/folder', self.assert_ends_as('ROLLBACK_COMPLETE', broken)['errorInfo']['message']
        )
        self.assert_delivers()

        self.assert_ends_as('PAUSE_COMPLETE', self.client.pause_connector(connectorArn=arn))
        self.produce(1)

        update = self.update(arn, capacity=msk_connect.fixed(1, mcus=2), skipHealthValidation=True)
        self.account.kill()
        self.client = self.account.start().client('kafkaconnect')
        self.assert_ends_as('UPDATE_COMPLETE', update)
        self.assertNotIn(str(self.produced - 1), self.file.read_text().split())

        self.assert_ends_as('RESUME_COMPLETE', self.client.resume_connector(connectorArn=arn))
        self.assert_ends_as('RESTART_COMPLETE', self.client.restart_connector(connectorArn=arn))
        self.assert_delivers()
        self.assertEqual(len(self.worker_pids(arn)), 1)

        self.ctl('fault', 'az', 'cut', 'use1-az2')
        eventually(
            lambda: 'use1-az2' in str(settled(self.client, arn).get('stateDescription')),
            'the AZ takes its worker with it',
        )
        self.ctl('fault', 'az', 'heal', 'use1-az2')
        self.assert_delivers()

        self.account.active(self.cluster)
        self.account.kafka.delete_cluster(ClusterArn=self.cluster)
        eventually(
            lambda: settled(self.client, arn)['connectorState'] == 'FAILED', 'it fails without its cluster'
        )
        msk_connect.delete_connector(self.client, arn)

    def test_a_failed_connector_delivers_its_logs_to_all_destinations(self):
        self.s3.create_bucket(Bucket='lake')
        self.account.client('firehose').create_delivery_stream(
            DeliveryStreamName='logs',
            ExtendedS3DestinationConfiguration={
                'BucketARN': 'arn:aws:s3:::lake',
                'RoleARN': self.account.service_role(),
                'Prefix': 'stream/',
                'BufferingHints': {'IntervalInSeconds': 0, 'SizeInMBs': 1},
            },
        )

        arn = self.create(
            'sink',
            self.plugin,
            {**self.config, 'connector.class': 'example.Missing'},
            'FAILED',
            logDelivery={
                'workerLogDelivery': {
                    'cloudWatchLogs': {'enabled': True, 'logGroup': 'workers'},
                    's3': {'enabled': True, 'bucket': 'lake', 'prefix': 'logs'},
                    'firehose': {'enabled': True, 'deliveryStream': 'logs'},
                }
            },
        )
        self.assertIn('example.Missing', settled(self.client, arn)['stateDescription']['message'])
        eventually(lambda: not self.worker_pids(arn), 'its worker ends')

        logs = self.account.client('logs')
        for read in (
            lambda: '\n'.join(
                it['message'] for it in logs.filter_log_events(logGroupName='workers')['events']
            ),
            lambda: gzip.decompress(
                b''.join(self.objects('logs/AWSLogs/000000000000/KafkaConnectLogs/').values())
            ).decode(),
            lambda: b''.join(self.objects('stream/').values()).decode(),
        ):
            eventually(lambda: 'Kafka Connect stopped' in read(), 'the last lines are delivered')
            self.assertRegex(read(), r'^\[Worker-[0-9a-f]{17}\] \[[-\d :,]+\] [A-Z]+ ')
            self.assertEqual(read().count('Kafka Connect started'), 1)

    def test_autoscaling_adds_a_worker_under_load_and_removes_it_without_loss(self):
        # The regular expression backtracks, so that few records keep a worker busy.
        costly = {
            'transforms': 'busy',
            'transforms.busy.type': 'org.apache.kafka.connect.transforms.RegexRouter',
            'transforms.busy.regex': '.*' * 14 + '!',
            'transforms.busy.replacement': 'unused',
        }
        arn = self.create(
            'sink', self.plugin, {**self.config, **costly}, capacity=msk_connect.scaling(10, 20)
        )
        eventually(
            lambda: self.produce(1000) or self.assert_delivers() or self.metric('RunningTaskCount') == 4,
            'it scales out',
        )
        self.assertEqual((len(self.worker_pids(arn)), self.metric('WorkerCount')), (2, 2))
        self.produce(1000)
        eventually(
            lambda: len(self.worker_pids(arn)) == 1 and self.metric('RunningTaskCount') == 2, 'it scales in'
        )
        self.assert_delivers()


if __name__ == '__main__':
    unittest.main(warnings='ignore')
