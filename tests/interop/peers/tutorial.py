"""A typical MSK tutorial script. It is not adapted to Riparium, and its resource IDs do not exist in the
account.
"""

import boto3
from aws_msk_iam_sasl_signer import MSKAuthTokenProvider
from kafka import KafkaConsumer, KafkaProducer
from kafka.admin import KafkaAdminClient, NewTopic

SUBNETS, GROUPS = ['subnet-0a1b2c3d', 'subnet-1b2c3d4e', 'subnet-2c3d4e5f'], ['sg-0123456789abcdef0']
msk = boto3.client('kafka', region_name='us-east-1')


class Signer:
    def token(self):
        return MSKAuthTokenProvider.generate_auth_token('us-east-1')[0]


def brokers_of(arn):
    while msk.describe_cluster_v2(ClusterArn=arn)['ClusterInfo']['State'] != 'ACTIVE':
        pass
    return msk.get_bootstrap_brokers(ClusterArn=arn)


def greet(name, **access):
    KafkaAdminClient(**access).create_topics([NewTopic('greetings', 3, 3)])
    KafkaProducer(acks='all', retries=5, **access).send('greetings', b'hello').get(30)
    print(
        f'{name}:',
        next(
            KafkaConsumer('greetings', auto_offset_reset='earliest', consumer_timeout_ms=30000, **access)
        ).value.decode(),
    )


configuration = msk.create_configuration(
    Name='demo',
    KafkaVersions=['3.6.0'],
    ServerProperties=b"""
auto.create.topics.enable = true
default.replication.factor = 3
min.insync.replicas = 2
num.io.threads = 8
log.retention.hours = 168
zookeeper.session.timeout.ms = 18000
""",
)
cluster = msk.create_cluster(
    ClusterName='demo',
    KafkaVersion='3.6.0',
    NumberOfBrokerNodes=3,
    BrokerNodeGroupInfo={
        'InstanceType': 'kafka.m5.large',
        'BrokerAZDistribution': 'DEFAULT',
        'ClientSubnets': SUBNETS,
        'SecurityGroups': GROUPS,
        'StorageInfo': {'EbsStorageInfo': {'VolumeSize': 100}},
    },
    ConfigurationInfo={'Arn': configuration['Arn'], 'Revision': 1},
    EncryptionInfo={
        'EncryptionAtRest': {
            'DataVolumeKMSKeyId': 'arn:aws:kms:us-east-1:123456789012:key/'
            '12345678-1234-1234-1234-123456789012'
        },
        'EncryptionInTransit': {'ClientBroker': 'TLS', 'InCluster': True},
    },
    EnhancedMonitoring='PER_TOPIC_PER_BROKER',
    OpenMonitoring={
        'Prometheus': {'JmxExporter': {'EnabledInBroker': True}, 'NodeExporter': {'EnabledInBroker': True}}
    },
    LoggingInfo={
        'BrokerLogs': {
            'CloudWatchLogs': {'Enabled': True, 'LogGroup': '/msk/demo'},
            'Firehose': {'Enabled': False},
            'S3': {'Enabled': True, 'Bucket': 'my-msk-logs', 'Prefix': 'demo/'},
        }
    },
    Tags={'Environment': 'development'},
)
serverless = msk.create_cluster_v2(
    ClusterName='demo-serverless',
    Serverless={
        'VpcConfigs': [{'SubnetIds': SUBNETS, 'SecurityGroupIds': GROUPS}],
        'ClientAuthentication': {'Sasl': {'Iam': {'Enabled': True}}},
    },
)

greet(
    'demo',
    bootstrap_servers=brokers_of(cluster['ClusterArn'])['BootstrapBrokerStringTls'],
    security_protocol='SSL',
)
greet(
    'demo-serverless',
    bootstrap_servers=brokers_of(serverless['ClusterArn'])['BootstrapBrokerStringSaslIam'],
    security_protocol='SASL_SSL',
    sasl_mechanism='OAUTHBEARER',
    sasl_oauth_token_provider=Signer(),
)
