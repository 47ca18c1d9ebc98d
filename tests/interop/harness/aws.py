"""Runs `ripariumctl aws serve` with a current boto3, and validates every JSON response against boto3's
service models.
"""

import configparser
import contextlib
import json
import os
import sys
import time

from harness import registries
from harness.server import USERS_CACHE_HOME, Folder, Server, temporary_state_dir
from harness.waiting import until

try:
    WHEELS = registries.toolchain('aws')
except registries.Unreachable as reason:
    registries.skip_or_fail(reason)
sys.path.insert(0, str(WHEELS))
import boto3  # noqa: E402
import botocore.config  # noqa: E402
from botocore import auth, awsrequest, credentials, httpsession  # noqa: E402
from botocore.exceptions import ClientError  # noqa: E402

REGION = 'us-east-1'
SUBNETS = [f'subnet-{number:017}' for number in (1, 2, 3)]
SERVICE_ROLE = 'arn:aws:iam::000000000000:role/services'  # Exists after Account.service_role().
PLAIN = {'EncryptionInfo': {'EncryptionInTransit': {'ClientBroker': 'PLAINTEXT', 'InCluster': False}}}
SERVERLESS = {
    'VpcConfigs': [{'SubnetIds': SUBNETS}],
    'ClientAuthentication': {'Sasl': {'Iam': {'Enabled': True}}},
}
TYPES = {
    'structure': dict,
    'map': dict,
    'list': list,
    'string': str,
    'blob': str,
    'boolean': bool,
    'integer': int,
    'long': int,
    'double': (int, float),
    'timestamp': (str, int, float),
}

# Never read the real AWS credentials of the user who runs the tests.
for name in [name for name in os.environ if name.startswith('AWS_')]:
    del os.environ[name]
os.environ.update(
    AWS_CONFIG_FILE=os.devnull,
    AWS_SHARED_CREDENTIALS_FILE=os.devnull,
    AWS_EC2_METADATA_DISABLED='true',
    AWS_REGION=REGION,
    AWS_DEFAULT_REGION=REGION,
    no_proxy='127.0.0.1',
)


def check_shape(value, shape, where):
    """Validates a value against its shape. Unlike the SDKs, it rejects unknown members."""
    assert isinstance(value, TYPES[shape.type_name]), f'{where} is no {shape.type_name}: {value!r}'

    if shape.type_name == 'structure':
        members = {
            member.serialization.get('name', name): (name, member) for name, member in shape.members.items()
        }
        for key, member in value.items():
            assert key in members, f'{where} has no member {key}'
            check_shape(member, members[key][1], f'{where}.{key}')

        missing = set(shape.required_members) - {members[key][0] for key in value}
        assert not missing, f'{where} lacks {missing}'
    elif shape.type_name in ('list', 'map'):
        for item in value if shape.type_name == 'list' else value.values():
            check_shape(item, shape.member if shape.type_name == 'list' else shape.value, where + '[]')
    elif shape.type_name == 'string' and shape.enum:
        assert value in shape.enum, f'{where} is none of {shape.enum}: {value}'


def check_response(http_response, parsed, model, **_):
    if 'json' not in http_response.headers.get('content-type', '') or not http_response.content:
        return
    if http_response.status_code < 300 and model.output_shape:
        check_shape(json.loads(http_response.content), model.output_shape, model.name)


def keys_of(credentials):
    """Converts credentials from CreateAccessKey, AssumeRole or GetSessionToken to environment variables."""
    names = {
        'AccessKeyId': 'AWS_ACCESS_KEY_ID',
        'SecretAccessKey': 'AWS_SECRET_ACCESS_KEY',
        'SessionToken': 'AWS_SESSION_TOKEN',
    }
    return {variable: credentials[name] for name, variable in names.items() if name in credentials}


def policy(*statements):
    return json.dumps(
        {
            'Version': '2012-10-17',
            'Statement': [
                {'Effect': effect, 'Action': action, 'Resource': resource}
                for effect, action, resource in statements
            ],
        }
    )


def expect_error(call, *args, **parameters):
    """Makes a call that must fail and returns (HTTP status, error code, message)."""
    try:
        call(*args, **parameters)
    except ClientError as error:
        return (
            error.response['ResponseMetadata']['HTTPStatusCode'],
            error.response['Error']['Code'],
            error.response['Error']['Message'],
        )
    raise AssertionError(f'not refused: {args} {parameters}')


def provisioned(brokers=2, volume=10, **more):
    return {
        'KafkaVersion': '3.9.x.kraft',
        'NumberOfBrokerNodes': brokers,
        'BrokerNodeGroupInfo': {
            'InstanceType': 'kafka.m5.large',
            'ClientSubnets': SUBNETS[: 3 if brokers % 3 == 0 else 2],
            'StorageInfo': {'EbsStorageInfo': {'VolumeSize': volume}},
        },
        **more,
    }


class Account(Server):
    command = 'aws serve'

    def __init__(self, folder, *arguments):
        super().__init__('--data-dir', folder, '--port', '0', *arguments)
        self.folder, self.ca_file = folder, f'{folder}/security/trusted.pem'
        self.session = boto3.Session(region_name=REGION)
        self.session.events.register('after-call', check_response)

    def start(self):
        # A component that the user has installed must not change a test's results.
        if self.environment is None and os.environ.get('XDG_CACHE_HOME') == USERS_CACHE_HOME:
            self.environment = {**os.environ, 'XDG_CACHE_HOME': temporary_state_dir()}
        super().start()
        parser = configparser.ConfigParser()
        parser.read(f'{self.folder}/credentials')
        self.endpoint, self.root = (
            self.ready['endpoint'],
            {name.upper(): value for name, value in parser['default'].items()},
        )
        self.kafka = self.client('kafka')
        return self

    def client(self, service, keys=None, region=REGION, **config):
        return self.session.client(
            service,
            region,
            endpoint_url=self.endpoint,
            **{name.lower(): value for name, value in (keys or self.root).items()},
            config=botocore.config.Config(retries={'total_max_attempts': 1}, **config),
        )

    def environment_of(self, keys=None):
        return {
            **os.environ,
            **(keys or self.root),
            'AWS_ENDPOINT_URL': self.endpoint,
            'PYTHONPATH': str(WHEELS),
        }

    def call_raw(self, operation, service='riparium', keys=None, **parameters):
        """Sends a signed request without an SDK, for operations that only Riparium has."""
        request = awsrequest.AWSRequest(
            'POST', self.endpoint, {'X-Amz-Target': f'Riparium.{operation}'}, json.dumps(parameters)
        )
        auth.SigV4Auth(credentials.Credentials(*(keys or self.root).values()), service, REGION).add_auth(
            request
        )
        response = httpsession.URLLib3Session().send(request.prepare())
        assert response.status_code == 200, response.text
        return json.loads(response.text)

    def stable_response(self, service, operation, parameters):
        """A response as plain JSON values, without the members that change by themselves."""
        response = (
            self.call_raw(operation, **parameters)
            if service == 'riparium'
            else getattr(self.client(service), operation)(**parameters)
        )
        changing = (
            'ResponseMetadata',
            'StateValue',
            'StateReason',
            'StateUpdatedTimestamp',
            'CertificateChain',
        )
        text = json.dumps(
            response, default=lambda value: value.decode() if isinstance(value, bytes) else value.timestamp()
        )
        return json.loads(
            text,
            object_hook=lambda members: {key: value for key, value in members.items() if key not in changing},
        )

    def info(self, arn):
        return self.kafka.describe_cluster_v2(ClusterArn=arn)['ClusterInfo']

    def active(self, arn):
        """Waits until the cluster is ACTIVE and returns its description."""
        info = until(
            lambda: (item := self.info(arn))['State'] in ('ACTIVE', 'FAILED') and item, f'{arn} is active'
        )
        assert info['State'] == 'ACTIVE', info['StateInfo']
        return info

    def create(self, name, **kind):
        return self.active(self.kafka.create_cluster_v2(ClusterName=name, **kind)['ClusterArn'])['ClusterArn']

    def brokers(self, arn, kind=''):
        return self.kafka.get_bootstrap_brokers(ClusterArn=arn)['BootstrapBrokerString' + kind]

    def service_role(self):
        """Creates SERVICE_ROLE if it is missing, and returns it. It allows everything, and every service may
        assume it.
        """
        iam = self.client('iam')
        services = [f'{name}.amazonaws.com' for name in ('firehose', 'kafka', 'kafkaconnect', 'lambda')]
        trust = {
            'Statement': [{'Effect': 'Allow', 'Action': 'sts:AssumeRole', 'Principal': {'Service': services}}]
        }
        with contextlib.suppress(iam.exceptions.EntityAlreadyExistsException):
            iam.create_role(RoleName='services', AssumeRolePolicyDocument=json.dumps(trust))
            iam.put_role_policy(
                RoleName='services', PolicyName='all', PolicyDocument=policy(('Allow', '*', '*'))
            )
        return SERVICE_ROLE

    def secret(self, name, user, password):
        key = self.client('kms').create_key()['KeyMetadata']['Arn']
        return self.client('secretsmanager').create_secret(
            Name=name, KmsKeyId=key, SecretString=json.dumps({'username': user, 'password': password})
        )['ARN']

    def data_dir(self, name):
        return f'{self.folder}/clusters/{name}.data'


def serve(test_class, *arguments):
    """Starts one account that all tests of a class share. Call it from setUpClass."""
    folder = Folder()
    test_class.addClassCleanup(folder.__exit__)
    test_class.account = Account(folder.path, *arguments).__enter__()
    test_class.addClassCleanup(test_class.account.__exit__, None)
    test_class.kafka = test_class.account.kafka


def round_trip(bootstrap, topic, **settings):
    """Produces a record with librdkafka and consumes it. Returns the error name, or None on success."""
    import confluent_kafka

    settings, results, value = (
        {'bootstrap.servers': bootstrap, 'log_level': 0, **settings},
        [],
        str(time.time()).encode(),
    )
    producer = confluent_kafka.Producer(
        {**settings, 'message.timeout.ms': 20000, 'error_cb': lambda error: results.append((error, None))}
    )
    producer.produce(topic, value, partition=0, on_delivery=lambda *result: results.append(result))
    error, written = until(lambda: producer.poll(0.05) and results or results, 'an answer')[0]
    if error:
        return error.name()

    consumer = confluent_kafka.Consumer({**settings, 'group.id': 'none', 'enable.auto.commit': False})
    consumer.assign([confluent_kafka.TopicPartition(topic, 0, written.offset())])
    read = consumer.poll(30)
    consumer.close()

    assert read.error() or read.value() == value
    return read.error() and read.error().name()
