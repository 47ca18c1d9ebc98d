"""Runs MSK to Lambda and MSK to Firehose to S3 with the real AWS emulator. boto3 alone creates everything."""

import gzip
import io
import json
import os
import pathlib
import signal
import unittest
import zipfile

import confluent_kafka

from harness import aws, aws_emulator, registries
from harness.aws import Account, policy
from harness.raw_client import ctl_output
from harness.server import Folder
from harness.waiting import until

RECORDS, PARTITIONS, TIMEOUT = 100_000, 6, 600

# It appends what Powertools has parsed to a journal. While the file `hang` exists, it waits to be killed
# instead.
HANDLER = """
import json, os, pathlib, signal
from aws_lambda_powertools.utilities.data_classes import KafkaEvent

def handle(raw, context):
    folder, event = pathlib.Path(os.environ['JOURNAL']), KafkaEvent(raw)
    assert event.event_source == 'aws:kafka' and event.event_source_arn == os.environ['CLUSTER'] and event.decoded_bootstrap_servers
    if (folder / 'hang').exists():
        (folder / 'hang').unlink()
        (folder / 'pid').write_text(f'{os.getpid()}\\n')
        signal.pause()
    seen = []
    for record in event.records:
        partition, number = record.json_value
        assert (record.topic, record.partition, record.decoded_key) == ('orders', partition, str(number).encode())
        assert record.decoded_headers == {'trace': b'\\xff\\x01'} and record.timestamp > 0
        seen.append([partition, number])
    with open(folder / 'journal', 'a') as journal:
        journal.write('\\n' + json.dumps(seen))
"""


def eventually(probe, what):
    return until(probe, what, TIMEOUT)


def function_package():
    packages, buffer = registries.toolchain('powertools'), io.BytesIO()
    with zipfile.ZipFile(buffer, 'w', zipfile.ZIP_DEFLATED) as package:
        package.writestr('handler.py', HANDLER)
        for path in packages.rglob('*.py'):
            package.write(path, path.relative_to(packages))
    return buffer.getvalue()


class Pipelines(unittest.TestCase):
    def setUp(self):
        os.environ['XDG_CACHE_HOME'] = aws_emulator.cache_home()
        self.journal = pathlib.Path(self.enterContext(Folder()))
        self.account = self.enterContext(Account(self.enterContext(Folder())))

        self.cluster = self.account.create(
            'shop',
            Provisioned=aws.provisioned(
                3,
                ClientAuthentication={
                    'Sasl': {'Iam': {'Enabled': True}},
                    'Unauthenticated': {'Enabled': True},
                },
                EncryptionInfo={'EncryptionInTransit': {'ClientBroker': 'TLS_PLAINTEXT', 'InCluster': True}},
            ),
        )
        self.account.kafka.create_topic(
            ClusterArn=self.cluster, TopicName='orders', PartitionCount=PARTITIONS, ReplicationFactor=3
        )
        self.account.client('s3').create_bucket(Bucket='lake')

        self.producer = confluent_kafka.Producer(
            {
                'bootstrap.servers': self.account.brokers(self.cluster),
                'enable.idempotence': True,
                'log_level': 0,
            }
        )
        self.objects = {}

    def role(self, service, *actions):
        iam = self.account.client('iam')
        trust = {
            'Version': '2012-10-17',
            'Statement': [
                {
                    'Effect': 'Allow',
                    'Action': 'sts:AssumeRole',
                    'Principal': {'Service': f'{service}.amazonaws.com'},
                }
            ],
        }
        arn = iam.create_role(RoleName=service, AssumeRolePolicyDocument=json.dumps(trust))['Role']['Arn']
        reading = [
            'kafka:DescribeClusterV2',
            'kafka:GetBootstrapBrokers',
            'ec2:Describe*',
            *(
                f'kafka-cluster:{action}'
                for action in ('Connect', 'DescribeTopic', 'ReadData', 'DescribeGroup')
            ),
        ]
        iam.put_role_policy(
            RoleName=service,
            PolicyName='pipeline',
            PolicyDocument=policy(('Allow', [*reading, *actions], '*')),
        )
        return arn

    def create_stream(self, source=None, **destination):
        role = self.role('firehose', 's3:PutObject')
        self.account.client('firehose').create_delivery_stream(
            DeliveryStreamName='orders',
            DeliveryStreamType='MSKAsSource',
            MSKSourceConfiguration={
                'MSKClusterARN': self.cluster,
                'TopicName': 'orders',
                **(source or {}),
                'AuthenticationConfiguration': {'RoleARN': role, 'Connectivity': 'PRIVATE'},
            },
            ExtendedS3DestinationConfiguration={
                'RoleARN': role,
                'BucketARN': 'arn:aws:s3:::lake',
                'BufferingHints': {'SizeInMBs': 5, 'IntervalInSeconds': 1},
                **destination,
            },
        )

    def create_mapping(self):
        functions = self.account.client('lambda')
        functions.meta.events.unregister(
            'after-call', aws.check_response
        )  # The emulator's responses are not exact.
        functions.create_function(
            FunctionName='orders',
            Runtime='python3.12',
            Handler='handler.handle',
            Timeout=120,
            Role=self.role('lambda', 'kafka-cluster:AlterGroup'),
            Code={'ZipFile': function_package()},
            Environment={'Variables': {'JOURNAL': str(self.journal), 'CLUSTER': self.cluster}},
        )
        functions.create_event_source_mapping(
            FunctionName='orders',
            EventSourceArn=self.cluster,
            Topics=['orders'],
            StartingPosition='TRIM_HORIZON',
            BatchSize=1000,
        )

    def produce(self, start, end):
        """Produces the records from `start` to `end` percent. A value is its partition and its position
        there.
        """
        for index in range(RECORDS * start // 100, RECORDS * end // 100):
            number, partition = divmod(index, PARTITIONS)
            self.producer.produce(
                'orders',
                json.dumps([partition, number]),
                str(number),
                partition,
                headers={'trace': b'\xff\x01'},
            )

    def in_function(self):
        journal = self.journal / 'journal'
        lines = journal.read_text().splitlines() if journal.exists() else []
        return [tuple(record) for line in lines if line.endswith(']]') for record in json.loads(line)]

    def in_bucket(self):
        s3 = self.account.client('s3')
        keys = [
            item['Key']
            for page in s3.get_paginator('list_objects_v2').paginate(Bucket='lake')
            for item in page.get('Contents', [])
        ]
        for key in set(keys) - set(self.objects):
            self.objects[key] = gzip.decompress(s3.get_object(Bucket='lake', Key=key)['Body'].read())
        return [tuple(json.loads(line)) for key in keys for line in self.objects[key].splitlines()]

    def statuses(self):
        return self.account.call_raw('DescribePipelines')['pipelines']

    def test_every_record_arrives_in_order_despite_faults(self):
        self.create_mapping()
        self.create_stream(
            CompressionFormat='GZIP',
            ProcessingConfiguration={'Enabled': True, 'Processors': [{'Type': 'AppendDelimiterToRecord'}]},
        )

        self.produce(0, 25)
        eventually(lambda: self.in_function() and self.in_bucket(), 'both pipelines deliver')

        self.produce(25, 50)
        ctl_output(self.account.data_dir('shop'), 'fault', 'broker', 'kill', 2)

        (self.journal / 'hang').touch()
        self.produce(50, 70)
        pid = self.journal / 'pid'
        os.kill(
            int(eventually(lambda: pid.exists() and pid.read_text(), 'the function hangs')), signal.SIGKILL
        )

        handled = len(self.in_function())
        eventually(lambda: len(self.in_function()) > handled, 'the function runs again')
        self.assertEqual(self.producer.flush(TIMEOUT), 0)

        self.produce(70, 90)
        self.assertEqual(self.producer.flush(TIMEOUT), 0)
        self.account.kill()
        self.account.start()

        self.produce(90, 100)
        self.assertEqual(self.producer.flush(TIMEOUT), 0)

        for name, read in ('the function', self.in_function), ('the bucket', self.in_bucket):
            eventually(lambda: len(set(read())) == RECORDS, f'all records reach {name}')

            # A redelivery goes back, but nothing may skip ahead.
            records, last = read(), [-1] * PARTITIONS
            for partition, number in records:
                self.assertLessEqual(number, last[partition] + 1, f'partition {partition} in {name}')
                last[partition] = max(last[partition], number)
            print(f'{name}: {len(records) - RECORDS} duplicates')

        eventually(
            lambda: [(status.get('lag'), status['problem']) for status in self.statuses()] == [(0, '')] * 2,
            'no lag and no problem',
        )


if __name__ == '__main__':
    unittest.main()
