"""The real component aws-emulator behind the gateway: its isolation, its functions' roles, and its state
after it or Riparium is killed.
"""

import io
import json
import os
import pathlib
import shutil
import signal
import subprocess
import unittest
import zipfile

from harness import aws_emulator
from harness.aws import Account, check_response, expect_error, policy
from harness.server import CTL, Folder
from harness.waiting import until

HANDLER = """
import os, subprocess, boto3
def handler(event, context):
    print('Hello')
    sleeper = subprocess.Popen(['sleep', '600'], start_new_session=True)
    return {'pids': [os.getpid(), sleeper.pid], 'environment': dict(os.environ), 'boto3': boto3.__file__}
"""
CALLER = """
import os, boto3
def handler(event, context):
    print('Hello')
    result = {'pid': os.getpid(), 'caller': boto3.client('sts').get_caller_identity()['Arn']}
    try:
        boto3.client('s3').put_object(Bucket='lake', Key='a', Body=b'')
    except Exception as error:
        result['error'] = str(error)
    return result
"""


def is_alive(pid):
    return os.path.exists(f'/proc/{pid}/exe')


def tcp_listeners(pid):
    lines = [
        line for table in pathlib.Path('/proc/net').glob('tcp*') for line in table.read_text().splitlines()
    ]
    listening = {f'socket:[{row[9]}]' for row in map(str.split, lines) if row[3] == '0A'}
    return listening & {
        os.path.realpath(link).rpartition('/')[2] for link in pathlib.Path(f'/proc/{pid}/fd').iterdir()
    }


class EmulatorTest(unittest.TestCase):
    def setUp(self):
        os.environ.update(XDG_CACHE_HOME=aws_emulator.cache_home(), USERS_SECRET='hunter2')
        folder = Folder()
        self.addCleanup(folder.__exit__)
        self.folder = pathlib.Path(folder.path, 'longer-than-a-socket-address' * 4)
        self.start()

    def start(self):
        self.account = Account(str(self.folder), '--enforce-iam').start()
        self.addCleanup(self.account.log.close)
        self.addCleanup(self.account.stop)
        self.account.session.events.unregister(
            'after-call', check_response
        )  # MiniStack sends empty enum values.
        self.s3, self.sqs, self.ec2, self.functions = map(self.account.client, ('s3', 'sqs', 'ec2', 'lambda'))

    def process(self):
        return self.account.call_raw('ListComponents')['components'][0]['process']

    def create_function(self, source=HANDLER):
        code = io.BytesIO()
        with zipfile.ZipFile(code, 'w') as archive:
            archive.writestr('index.py', source)
        self.functions.create_function(
            FunctionName='probe',
            Runtime='python3.12',
            Handler='index.handler',
            Timeout=60,
            Role=self.create_role('probe'),
            Code={'ZipFile': code.getvalue()},
        )

    def invoke(self):
        return json.load(self.functions.invoke(FunctionName='probe')['Payload'])

    def test_functions_have_boto3_but_no_port_and_no_secrets(self):
        self.create_function()
        result, process = self.invoke(), self.process()

        self.assertTrue(result['boto3'].startswith(aws_emulator.cache_home()))
        self.assertNotIn('hunter2', str(result))
        self.assertEqual(result['environment']['AWS_ENDPOINT_URL'], self.account.endpoint)

        self.assertTrue(tcp_listeners(self.account.pid))
        self.assertEqual(
            [len(tcp_listeners(pid)) for pid in (process['pid'], *result['pids'])], [1, 0, 0]
        )  # The Runtime API.
        [socket] = self.folder.rglob('*.sock')
        self.assertEqual(socket.parent.stat().st_mode & 0o777, 0o700)

        self.assertGreater(process['memoryBytes'], 10e6)
        until(
            lambda: 'Hello' in self.account.call_raw('GetComponentLog', name='aws-emulator')['lines'],
            "the function's output",
        )

        self.assertIn(
            'it is running',
            subprocess.run(
                [CTL, 'components', 'delete', 'aws-emulator'], capture_output=True, text=True
            ).stderr,
        )
        with self.assertRaisesRegex(AssertionError, 'AccessDenied'):
            self.account.call_raw('RemoveComponent', name='aws-emulator')

    def create_role(self, name):
        trust = {
            'Statement': {
                'Effect': 'Allow',
                'Action': 'sts:AssumeRole',
                'Principal': {'Service': 'lambda.amazonaws.com'},
            }
        }
        return self.account.client('iam').create_role(
            RoleName=name, AssumeRolePolicyDocument=json.dumps(trust)
        )['Role']['Arn']

    def test_a_function_acts_as_its_role(self):
        iam = self.account.client('iam')
        self.s3.create_bucket(Bucket='lake')
        self.create_function(CALLER)

        iam.attach_role_policy(RoleName='probe', PolicyArn='arn:aws:iam::aws:policy/AmazonS3FullAccess')
        result = self.invoke()
        self.assertEqual(
            (result['caller'], result.get('error')),
            ('arn:aws:sts::000000000000:assumed-role/probe/probe', None),
        )

        iam.put_role_policy(
            RoleName='probe', PolicyName='own', PolicyDocument=policy(('Deny', ['s3:*'], '*'))
        )
        denied = self.invoke()
        self.assertIn('explicit deny', denied['error'])
        self.assertEqual(denied['pid'], result['pid'])

        self.functions.update_function_configuration(FunctionName='probe', Role=self.create_role('other'))
        self.assertIn('assumed-role/other/', self.invoke()['caller'])

        iam.delete_role(RoleName='other')
        self.assertIn('does not exist', self.invoke()['errorMessage'])

    def test_a_function_logs_to_cloudwatch_if_its_role_may(self):
        logs = self.account.client('logs')
        self.create_function()

        self.invoke()
        until(
            lambda: 'logs:PutLogEvents' in str(self.account.call_raw('GetComponentLog', name='aws-emulator')),
            'the denial',
        )
        self.assertEqual(logs.describe_log_groups()['logGroups'], [])

        self.account.client('iam').attach_role_policy(
            RoleName='probe', PolicyArn='arn:aws:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole'
        )
        self.invoke()
        until(lambda: logs.describe_log_groups()['logGroups'], 'the log group')
        events = until(
            lambda: logs.filter_log_events(logGroupName='/aws/lambda/probe')['events'], 'the events'
        )
        self.assertEqual(
            [event['message'].split()[0] for event in events], ['START', 'Hello', 'END', 'REPORT']
        )

    def test_queue_urls_lead_to_the_endpoint(self):
        url = self.sqs.create_queue(QueueName='jobs')['QueueUrl']
        self.assertEqual(url, f'{self.account.endpoint}/000000000000/jobs')
        self.assertEqual(self.sqs.list_queues()['QueueUrls'], [url])

    def test_configuration_and_objects_survive_a_killed_emulator(self):
        self.s3.create_bucket(Bucket='kept')
        self.s3.put_object(Bucket='kept', Key='a/b', Body=b'value')
        self.sqs.create_queue(QueueName='kept')
        vpc = self.ec2.create_vpc(CidrBlock='10.1.0.0/16')['Vpc']['VpcId']
        subnet = self.ec2.create_subnet(VpcId=vpc, CidrBlock='10.1.1.0/24', AvailabilityZone='us-east-1b')[
            'Subnet'
        ]['SubnetId']

        pid = self.process()['pid']
        self.create_function()

        os.kill(pid, signal.SIGKILL)
        until(lambda: (now := self.process())['restarts'] == 1 and now['state'] == 'RUNNING', 'the restart')

        self.assertEqual(self.s3.get_object(Bucket='kept', Key='a/b')['Body'].read(), b'value')
        self.sqs.get_queue_url(QueueName='kept')
        self.assertEqual(
            self.ec2.describe_subnets(SubnetIds=[subnet])['Subnets'][0]['AvailabilityZone'], 'us-east-1b'
        )
        self.assertEqual(self.functions.get_function_configuration(FunctionName='probe')['State'], 'Active')
        self.assertIn('boto3', self.invoke())

    def test_a_killed_riparium_leaves_no_process_and_loses_no_message(self):
        self.create_function()
        pids = [self.process()['pid'], *self.invoke()['pids']]
        self.sqs.send_message(
            QueueUrl=self.sqs.create_queue(QueueName='kept')['QueueUrl'], MessageBody='last'
        )
        self.account.kill()
        self.start()
        queue = self.sqs.get_queue_url(QueueName='kept')['QueueUrl']
        self.assertEqual(self.sqs.receive_message(QueueUrl=queue)['Messages'][0]['Body'], 'last')
        until(lambda: not any(map(is_alive, pids)), 'the end of the old processes')

    def test_a_failed_write_is_not_reported_as_success(self):
        self.s3.create_bucket(Bucket='broken')
        self.s3.put_object(Bucket='broken', Key='first', Body=b'value')
        [objects], [state] = self.folder.rglob('broken'), self.folder.rglob('s3.json')
        for folder in (objects, state.parent):
            shutil.rmtree(folder)
            folder.touch()
        self.assertEqual(
            expect_error(self.s3.put_object, Bucket='broken', Key='second', Body=b'value')[:2],
            (500, 'InternalError'),
        )
        self.assertIn('could not write', expect_error(self.sqs.create_queue, QueueName='lost')[2])


if __name__ == '__main__':
    unittest.main()
