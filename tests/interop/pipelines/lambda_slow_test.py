"""Event source mappings with the real AWS emulator: its functions, and its queues, topics and buckets as
destinations.
"""

import io
import json
import os
import unittest
import zipfile

from harness import aws, aws_emulator, lambda_case
from harness.lambda_case import PROVISIONED, TRUST, values_of
from harness.waiting import until

CODE = """import base64, threading
def handler(event, context):
    for records in event['records'].values():
        for record in records:
            value = base64.b64decode(record['value']).decode()
            print('handling', value)
            if value == 'hang':
                threading.Event().wait()
            if value == 'poison':
                raise ValueError('a bad order')
"""


class Emulator(lambda_case.MappingTest):
    @classmethod
    def setUpClass(cls):
        os.environ['XDG_CACHE_HOME'] = aws_emulator.cache_home()
        aws.serve(cls)
        cls.account.session.events.unregister(
            'after-call', aws.check_response
        )  # The emulator's responses are not exact.
        cls.arn = lambda_case.create_cluster(cls.account, 'shop', **aws.PLAIN)
        cls.brokers, cls.iam, cls.sqs = (
            cls.account.brokers(cls.arn),
            cls.account.client('iam'),
            cls.account.client('sqs'),
        )

    def setUp(self):
        super().setUp()
        role = self.iam.create_role(RoleName=self.name, AssumeRolePolicyDocument=TRUST)['Role']['Arn']
        self.allow('kafka:*', 's3:PutObject', 'sns:Publish')
        archive = io.BytesIO()
        with zipfile.ZipFile(archive, 'w') as files:
            files.writestr('orders.py', CODE)
        self.client.create_function(
            FunctionName=self.name,
            Role=role,
            Runtime='python3.11',
            Handler='orders.handler',
            Timeout=5,
            Code={'ZipFile': archive.getvalue()},
        )

    def allow(self, *actions):
        self.iam.put_role_policy(
            RoleName=self.name,
            PolicyName='own',
            PolicyDocument=aws.policy(('Allow', [*actions, 'ec2:Describe*'], '*')),
        )

    def create_with_destination(self, arn):
        self.create(
            MaximumRetryAttempts=0,
            BatchSize=1,
            DestinationConfig={'OnFailure': {'Destination': arn}},
            **PROVISIONED,
        )

    def create_queue(self):
        self.queue = self.sqs.create_queue(QueueName=self.name)['QueueUrl']
        return self.sqs.get_queue_attributes(QueueUrl=self.queue, AttributeNames=['QueueArn'])['Attributes'][
            'QueueArn'
        ]

    def next_message(self):
        return json.loads(
            until(
                lambda: self.sqs.receive_message(QueueUrl=self.queue, WaitTimeSeconds=1).get('Messages'),
                'a message',
            )[0]['Body']
        )

    def test_a_local_function_overrides_the_emulators(self):
        self.produce('a', 'poison')
        self.create(BatchSize=1)
        status = self.await_problem('a bad order')
        self.assertIn('handling a', [line['text'] for line in status['log']])
        self.assertEqual(values_of(self.handler().next_event()), ['poison'])
        self.await_commit(2)

    def test_a_timeout_goes_to_sqs_once_the_role_may_send(self):
        queue = self.create_queue()
        self.assertIn('sqs:SendMessage', aws.expect_error(self.create_with_destination, queue)[2])

        self.allow('kafka:*', 'sqs:SendMessage')
        self.create_with_destination(queue)
        self.allow('kafka:*')
        self.produce('hang', 'a')
        self.await_problem('sqs:SendMessage')
        self.assertEqual(self.committed(), 0)
        self.allow('kafka:*', 'sqs:SendMessage')
        self.assertEqual(
            self.next_message()['KafkaBatchInfo']['recordsInfo'][f'{self.name}-0']['lastRecordOffset'], '0'
        )
        self.await_commit(2)

    def test_a_failure_waits_for_its_bucket(self):
        self.produce('poison')
        self.create_with_destination('arn:aws:s3:::failed')
        self.await_problem('on-failure destination')
        s3 = self.account.client('s3')
        s3.create_bucket(Bucket='failed')
        self.await_commit(1)
        [found] = s3.list_objects_v2(Bucket='failed', Prefix=f'aws/lambda/{self.uuid}/')['Contents']
        self.assertEqual(
            values_of(
                json.loads(json.load(s3.get_object(Bucket='failed', Key=found['Key'])['Body'])['payload'])
            ),
            ['poison'],
        )

    def test_a_failure_is_published_to_sns(self):
        sns = self.account.client('sns')
        topic = sns.create_topic(Name='failed')['TopicArn']
        sns.subscribe(TopicArn=topic, Protocol='sqs', Endpoint=self.create_queue())
        self.sqs.set_queue_attributes(
            QueueUrl=self.queue,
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
        self.produce('poison')
        self.create_with_destination(topic)
        self.assertEqual(
            json.loads(self.next_message()['Message'])['requestContext']['condition'],
            'RetryAttemptsExhausted',
        )

    def test_a_deleted_function_is_a_problem(self):
        self.create()
        self.client.delete_function(FunctionName=self.name)
        self.produce('a')
        self.await_problem('Function not found')
        self.assertIn('Function does not exist', aws.expect_error(self.create, Topics=['other'])[2])

    def test_mappings_of_queues_are_listed_too(self):
        self.allow('kafka:*', 'sqs:*')
        self.create()
        other = self.client.create_event_source_mapping(
            FunctionName=self.name, EventSourceArn=self.create_queue()
        )['UUID']
        listed = self.client.list_event_source_mappings(FunctionName=self.name)['EventSourceMappings']
        self.assertEqual([item['UUID'] for item in listed], [self.uuid, other])


if __name__ == '__main__':
    unittest.main()
