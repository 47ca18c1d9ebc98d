"""boto3 and the user guide's commands against the real component aws-emulator, through the gateway."""

import contextlib
import io
import json
import os
import pathlib
import shutil
import subprocess
import unittest
import zipfile

from harness import aws, aws_emulator, forwarding, guide, guide_shell
from harness.server import CTL, Folder
from harness.waiting import until


def setUpModule():
    os.environ['XDG_CACHE_HOME'] = aws_emulator.cache_home()


class RealEmulator(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        aws.serve(cls)
        cls.account.session.events.unregister(
            'after-call', aws.check_response
        )  # The responses are the emulator's.
        cls.client = cls.account.client

    def test_s3_multipart_uploads_ranges_and_presigned_urls(self):
        s3, body = self.client('s3', signature_version='s3v4'), os.urandom(1 << 20) * 120
        s3.create_bucket(Bucket='files')

        s3.upload_fileobj(io.BytesIO(body), 'files', 'day=1/a b')
        self.assertTrue(s3.head_object(Bucket='files', Key='day=1/a b')['ETag'].endswith('-15"'))
        self.assertTrue(s3.get_object(Bucket='files', Key='day=1/a b')['Body'].read() == body)
        self.assertEqual(
            s3.get_object(Bucket='files', Key='day=1/a b', Range='bytes=5-9')['Body'].read(), body[5:10]
        )

        put, get = (
            s3.generate_presigned_url(name, {'Bucket': 'files', 'Key': 'link'})
            for name in ('put_object', 'get_object')
        )
        self.assertEqual(forwarding.send(put, 'PUT', b'shared')[0], 200)
        self.assertEqual(forwarding.send(get)[:2], (200, 'shared'))

        s3.delete_object(Bucket='files', Key='link')
        self.assertEqual(
            [item['Key'] for item in s3.list_objects_v2(Bucket='files')['Contents']], ['day=1/a b']
        )

    def test_a_message_goes_from_sns_to_sqs(self):
        sns, sqs = self.client('sns'), self.client('sqs')
        topic, queue = (
            sns.create_topic(Name='events')['TopicArn'],
            sqs.create_queue(QueueName='jobs')['QueueUrl'],
        )
        sqs.set_queue_attributes(
            QueueUrl=queue,
            Attributes={
                'Policy': json.dumps(
                    {
                        'Statement': [
                            {
                                'Effect': 'Allow',
                                'Principal': {'Service': 'sns.amazonaws.com'},
                                'Action': 'sqs:SendMessage',
                                'Resource': '*',
                            }
                        ]
                    }
                )
            },
        )
        sns.subscribe(TopicArn=topic, Protocol='sqs', Endpoint='arn:aws:sqs:us-east-1:000000000000:jobs')
        sns.publish(TopicArn=topic, Message='hello')
        self.assertEqual(
            json.loads(sqs.receive_message(QueueUrl=queue, WaitTimeSeconds=20)['Messages'][0]['Body'])[
                'Message'
            ],
            'hello',
        )

    def test_a_function_writes_to_dynamodb_through_the_gateway(self):
        tables, functions, archive = self.client('dynamodb'), self.client('lambda'), io.BytesIO()
        tables.create_table(
            TableName='items',
            BillingMode='PAY_PER_REQUEST',
            KeySchema=[{'AttributeName': 'id', 'KeyType': 'HASH'}],
            AttributeDefinitions=[{'AttributeName': 'id', 'AttributeType': 'S'}],
        )

        with zipfile.ZipFile(archive, 'w') as files:
            files.writestr(
                'app.py',
                'import boto3\ndef handler(event, context):\n'
                '    boto3.client("dynamodb").put_item(TableName="items", Item=event)\n    return "stored"\n',
            )
        functions.create_function(
            FunctionName='store',
            Runtime='python3.12',
            Handler='app.handler',
            Timeout=60,
            Role=self.account.service_role(),
            Code={'ZipFile': archive.getvalue()},
        )
        functions.get_waiter('function_active_v2').wait(FunctionName='store')

        item = {'id': {'S': 'a'}}
        self.assertEqual(
            json.load(functions.invoke(FunctionName='store', Payload=json.dumps(item))['Payload']), 'stored'
        )
        self.assertEqual(tables.get_item(TableName='items', Key=item)['Item'], item)

    def test_a_cluster_uses_new_subnets_and_delivers_logs_to_a_bucket_in_another_region(self):
        region = 'eu-west-1'
        ec2, s3, kafka = (self.client(service, region=region) for service in ('ec2', 's3', 'kafka'))

        vpc = ec2.create_vpc(CidrBlock='10.0.0.0/16')['Vpc']['VpcId']
        subnets = [
            ec2.create_subnet(VpcId=vpc, CidrBlock=f'10.0.{number}.0/24', AvailabilityZone=region + zone)[
                'Subnet'
            ]
            for number, zone in enumerate('ca')
        ]
        s3.create_bucket(Bucket='logs', CreateBucketConfiguration={'LocationConstraint': region})

        request = forwarding.cluster_in(
            *(subnet['SubnetId'] for subnet in subnets),
            LoggingInfo={'BrokerLogs': {'S3': {'Enabled': True, 'Bucket': 'logs'}}},
        )
        request['BrokerNodeGroupInfo']['SecurityGroups'] = [
            ec2.create_security_group(GroupName='msk', Description='MSK', VpcId=vpc)['GroupId']
        ]

        self.account.call_raw('PutSettings', strict=True)
        self.addCleanup(self.account.call_raw, 'PutSettings', strict=False)

        arn = kafka.create_cluster_v2(ClusterName='placed', Provisioned=request)['ClusterArn']
        self.assertEqual(
            kafka.describe_cluster(ClusterArn=arn)['ClusterInfo']['BrokerNodeGroupInfo']['ZoneIds'],
            [subnet['AvailabilityZoneId'] for subnet in subnets],
        )
        until(
            lambda: s3.list_objects_v2(Bucket='logs', Prefix='AWSLogs/').get('Contents'),
            'the logs are in the bucket',
        )

    def test_the_guide_copies_a_kinesis_stream_into_a_topic(self):
        with Folder() as root, contextlib.closing(guide_shell.Terminal(pathlib.Path(root))) as terminal:
            terminal.environment.update(self.account.environment_of())
            terminal.environment['PATH'] = f'{root}/bin:{os.path.dirname(CTL)}:/usr/bin:/bin'
            (terminal.folder / 'account').symlink_to(self.account.folder)
            self.account.create('orders', Provisioned=aws.provisioned(3, **aws.PLAIN))
            for block in guide.blocks_of(guide.FOLDER / 'aws-services.md'):
                if block.heading in ('Use S3 and the other services', 'Copy a Kinesis stream into a topic'):
                    terminal.run(block._replace(kind='sh'))
            self.assertCountEqual(
                terminal.commands[-1].output.decode().splitlines(), ['alice: /home', 'bob: /cart']
            )


class Lifecycle(unittest.TestCase):
    def test_the_component_starts_only_when_needed_and_a_copied_state_needs_approval(self):
        with Folder() as root:
            with aws.Account(f'{root}/own') as account:
                self.assertIn(
                    'does not exist',
                    aws.expect_error(
                        account.create, 'plain', Provisioned=forwarding.cluster_in('subnet-a', 'subnet-b')
                    )[2],
                )
                self.assertEqual(
                    len(account.client('ec2').describe_subnets(SubnetIds=aws.SUBNETS)['Subnets']), 3
                )
                self.assertFalse(os.path.exists(f'{root}/own/aws-emulator'))
                account.client('s3').create_bucket(Bucket='kept')

            shutil.copytree(
                f'{root}/own/aws-emulator', f'{root}/copy/aws-emulator', ignore=shutil.ignore_patterns('run')
            )
            with aws.Account(f'{root}/copy') as account:
                self.assertIn(
                    'ripariumctl approval grant', aws.expect_error(account.client('s3').list_buckets)[2]
                )
                subprocess.run(
                    [CTL, 'approval', 'grant', f'{root}/copy', '--yes'], check=True, capture_output=True
                )
                self.assertEqual(
                    [bucket['Name'] for bucket in account.client('s3').list_buckets()['Buckets']], ['kept']
                )

            with aws.Account(f'{root}/own') as account:
                account.client('s3').list_buckets()
            shutil.copytree(
                f'{root}/copy/aws-emulator/state', f'{root}/own/aws-emulator/state', dirs_exist_ok=True
            )
            with aws.Account(f'{root}/own') as account:
                self.assertIn(
                    'ripariumctl approval grant', aws.expect_error(account.client('s3').list_buckets)[2]
                )


if __name__ == '__main__':
    unittest.main(warnings='ignore')
