"""Calls every operation of MSK Connect through boto3. The component `connect` is not installed, so no JVM
starts.
"""

import hashlib
import http.server
import io
import json
import pathlib
import subprocess
import threading
import unittest
import zipfile

from harness import aws
from harness.msk_connect import (
    CONVERTERS,
    FILE_SINK,
    IAM_CLUSTER,
    connector_request,
    create_plugin,
    create_role,
    delete_connector,
    encoded,
    fixed,
    location,
    scaling,
    settled,
)
from harness.plugins_case import class_file, zipped
from harness.server import CTL, Folder, temporary_state_dir
from harness.waiting import until


def archive(name, content):
    with zipfile.ZipFile(buffer := io.BytesIO(), 'w') as file:
        file.writestr(name, content)
    return buffer.getvalue()


JAR = archive('META-INF/services/org.apache.kafka.connect.sink.SinkConnector', 'example.Sink\n')
OBJECTS = {
    '/plugins/good.zip': archive('lib/sink.jar', JAR),
    '/plugins/escape.zip': archive('../../sink.jar', JAR),
    '/plugins/text.zip': b'text',
    '/plugins/java17.jar': zipped(class_file('example/Sink', java=17)),
}


class Bucket(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200 if self.path in OBJECTS else 404)
        self.end_headers()
        self.wfile.write(OBJECTS.get(self.path, b'<Error><Code>NoSuchKey</Code></Error>'))

    def log_message(self, *_):
        pass


class MskConnect(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        upstream = cls.enterClassContext(http.server.ThreadingHTTPServer(('127.0.0.1', 0), Bucket))
        threading.Thread(target=upstream.serve_forever, daemon=True).start()
        cls.upstream = f'http://127.0.0.1:{upstream.server_port}'
        aws.serve(cls, '--upstream', cls.upstream)
        cls.bootstrap = cls.account.brokers(
            cls.account.create('shop', Provisioned=aws.provisioned(**IAM_CLUSTER)), 'SaslIam'
        )
        cls.plugin = create_plugin(cls.account.client('kafkaconnect'), 'shared', 'good.zip', 'plugins')

    def setUp(self):
        self.client = self.account.client('kafkaconnect')

    def request(self, name='refused', **changes):
        return connector_request(
            self.account,
            name,
            self.plugin,
            **{'bootstrap': self.bootstrap, 'config': {'connector.class': FILE_SINK}, 'iam': True, **changes},
        )

    def assert_refused(self, status, text, call, **parameters):
        error = aws.expect_error(call, **parameters)
        self.assertEqual(error[0], status, error)
        self.assertIn(text, error[2])

    def test_a_plugin_is_copied_tagged_and_deleted(self):
        plugin, content = (
            create_plugin(self.client, 'own', 'good.zip', 'plugins'),
            OBJECTS['/plugins/good.zip'],
        )
        arn = plugin['customPluginArn']
        self.assertEqual(
            plugin['latestRevision']['fileDescription'],
            {'fileMd5': hashlib.md5(content).hexdigest(), 'fileSize': len(content)},
        )

        folder = pathlib.Path(self.account.folder, 'custom-plugins', arn.split('/')[-1])
        self.assertTrue(list(folder.rglob('*sink.jar')))

        self.client.tag_resource(resourceArn=arn, tags={'a': '1', 'b': '2'})
        self.client.untag_resource(resourceArn=arn, tagKeys=['a'])
        self.assertEqual(self.client.list_tags_for_resource(resourceArn=arn)['tags'], {'b': '2'})

        self.assertEqual(
            [it['name'] for it in self.client.list_custom_plugins(namePrefix='ow')['customPlugins']], ['own']
        )
        self.assert_refused(
            404,
            'eu-west-1',
            self.account.client('kafkaconnect', region='eu-west-1').delete_custom_plugin,
            customPluginArn=arn,
        )

        self.client.delete_custom_plugin(customPluginArn=arn)
        until(lambda: not folder.exists(), 'its files are removed')

    def test_plugins_that_change_while_the_account_is_closed_lose_their_approval(self):
        folder = self.enterContext(Folder())
        with aws.Account(folder, '--upstream', self.upstream) as account:
            create_plugin(account.client('kafkaconnect'), 'own', 'good.zip', 'plugins')
        for state in 'approved', 'blocked':
            with aws.Account(folder):
                self.assertIn(state, subprocess.check_output([CTL, 'approval', 'list', folder], text=True))
            next(pathlib.Path(folder).rglob('*sink.jar')).write_text('other code')

    def test_a_bad_plugin_fails_with_its_cause(self):
        for bucket, key, cause in (
            ('plugins', 'missing.zip', 'NoSuchKey'),
            ('plugins', 'escape.zip', 'path traversal'),
            ('plugins', 'text.zip', 'ZIP'),
            ('riparium-plugins', 'mongodb', 'ripariumctl connect plugin install mongodb'),
        ):
            plugin = create_plugin(self.client, key, key, bucket)
            self.assertEqual(plugin['customPluginState'], 'CREATE_FAILED')
            self.assertIn(cause, plugin['stateDescription']['message'])

    def test_worker_configurations_are_validated_and_paged(self):
        create = self.client.create_worker_configuration
        for content, cause in (
            ('key.converter=a', 'value.converter'),
            (CONVERTERS + 'listeners=http://:1', 'listeners'),
            (CONVERTERS + r'producer.s\u0061sl.mechanism=PLAIN', 'producer.sasl.mechanism'),
            (CONVERTERS + 'word', 'line 3'),
        ):
            self.assert_refused(400, cause, create, name='bad', propertiesFileContent=encoded(content))

        arns = [
            create(name=name, propertiesFileContent=encoded(CONVERTERS))['workerConfigurationArn']
            for name in 'abc'
        ]
        self.assert_refused(
            409, 'already exists', create, name='a', propertiesFileContent=encoded(CONVERTERS)
        )

        revision = self.client.describe_worker_configuration(workerConfigurationArn=arns[0])['latestRevision']
        self.assertEqual(revision['propertiesFileContent'], encoded(CONVERTERS))

        for page in self.client.get_paginator('list_worker_configurations').paginate(maxResults=1):
            self.client.delete_worker_configuration(
                workerConfigurationArn=page['workerConfigurations'][0]['workerConfigurationArn']
            )
        self.assertEqual(self.client.list_worker_configurations()['workerConfigurations'], [])

    def test_an_invalid_connector_is_refused(self):
        for cause, changes in {
            'no running cluster of this account': {'bootstrap': 'b-1.example.com:9098'},
            'do not match authenticationType': {'iam': False},
            'mcuCount': {'capacity': fixed(1, 3)},
            '1 to 10 workers': {'capacity': fixed(11)},
            'either': {'capacity': {}},
            'scaleInPolicy': {'capacity': scaling(80, 20)},
            'maxAutoscalingTaskCount': {'capacity': scaling(maxAutoscalingTaskCount=1)},
            'connector.class': {'config': {}},
            'exactly one plugin': {'plugins': []},
            'A name': {'name': '../up'},
            'only one task': {
                'capacity': scaling(),
                'config': {'connector.class': 'io.debezium.connector.mysql.MySqlConnector'},
            },
            'trust policy': {
                'serviceExecutionRoleArn': create_role(self.account, 'function', service='lambda')
            },
        }.items():
            self.assert_refused(400, cause, self.client.create_connector, **self.request(**changes))

    def test_a_caller_needs_the_action_the_object_and_the_role(self):
        iam = self.account.client('iam')
        iam.create_user(UserName='dev')
        iam.put_user_policy(
            UserName='dev', PolicyName='p', PolicyDocument=aws.policy(('Allow', 'kafkaconnect:Create*', '*'))
        )
        client = self.account.client(
            'kafkaconnect', aws.keys_of(iam.create_access_key(UserName='dev')['AccessKey'])
        )
        self.assert_refused(403, 'kafkaconnect:ListConnectors', client.list_connectors)
        self.assert_refused(
            403,
            's3:GetObject',
            client.create_custom_plugin,
            name='p',
            contentType='ZIP',
            location=location('plugins', 'good.zip'),
        )
        self.assert_refused(403, 'iam:PassRole', client.create_connector, **self.request())

    def test_a_connector_that_cannot_start_fails_with_the_fix(self):
        for fix, changes in (
            ('install connect', {}),
            ('kafka-cluster:Connect', {'serviceExecutionRoleArn': create_role(self.account, 'empty')}),
        ):
            request = self.request('failing', capacity=scaling(), **changes)
            connector = settled(self.client, arn := self.client.create_connector(**request)['connectorArn'])
            self.assertEqual({key: connector[key] for key in request}, request)
            self.assertIn(fix, connector['stateDescription']['message'])
            self.assert_refused(400, 'is FAILED', self.client.restart_connector, connectorArn=arn)
            self.assert_refused(
                400, 'uses', self.client.delete_custom_plugin, customPluginArn=self.plugin['customPluginArn']
            )
            delete_connector(self.client, arn)

    def test_strict_mode_refuses_installed_plugins_and_a_java_that_aws_lacks(self):
        with aws.Account(self.enterContext(Folder()), '--upstream', self.upstream, '--strict') as account:
            client = account.client('kafkaconnect')
            self.assert_refused(
                400,
                'Strict mode',
                client.create_custom_plugin,
                name='p',
                contentType='ZIP',
                location=location('riparium-plugins', 'file'),
            )
            bootstrap = account.brokers(account.create('shop', Provisioned=aws.provisioned(**aws.PLAIN)), '')
            request = connector_request(
                account,
                'old',
                create_plugin(client, 'p', 'java17.jar', 'plugins'),
                bootstrap,
                {'connector.class': 'example.Sink'},
                kafkaConnectVersion='2.7.1',
                serviceExecutionRoleArn=create_role(account, 'role'),
            )
            connector = settled(client, client.create_connector(**request)['connectorArn'])
            self.assertEqual(connector['connectorState'], 'FAILED')
            self.assertRegex(
                connector['stateDescription']['message'], 'needs Java 17.*runs on Java 11.*Strict mode'
            )

    def restart_as_foreign_account(self, paused_arn):
        """Marks all connectors as created, and starts the account without the user's approvals."""
        self.account.kill()
        file = pathlib.Path(self.account.folder, 'account.json')
        store = json.loads(file.read_text())
        for arn, connector in store['connectors'].items():
            connector.update(phase='CREATED', failure=None, paused=arn == paused_arn)
        file.write_text(json.dumps(store))
        self.account.environment['XDG_STATE_HOME'] = temporary_state_dir()
        self.client = self.account.start().client('kafkaconnect')

    def test_without_approval_operations_wait(self):
        updated, paused, resumed, restarted, *_ = [
            self.client.create_connector(**self.request(name, capacity=fixed(10)))['connectorArn']
            for name in 'abcdef'
        ]
        self.assert_refused(400, 'quota is 60', self.client.create_connector, **self.request())

        self.restart_as_foreign_account(resumed)
        client = self.client
        connector = until(
            lambda: 'approval grant' in str(it := client.describe_connector(connectorArn=updated)) and it,
            'it asks for approval',
        )

        update = {
            'connectorArn': updated,
            'currentVersion': connector['currentVersion'],
            'capacity': scaling(),
        }
        self.assert_refused(400, 'either', client.update_connector, connectorConfiguration={}, **update)

        for response, state in (
            (client.pause_connector(connectorArn=paused), 'PAUSE'),
            (client.resume_connector(connectorArn=resumed), 'RESUME'),
            (client.restart_connector(connectorArn=restarted, onlyFailedTasks=True), 'RESTART'),
            (client.update_connector(**update), 'UPDATE'),
        ):
            operation = client.describe_connector_operation(
                connectorOperationArn=response['connectorOperationArn']
            )
            self.assertEqual(operation['connectorOperationState'], state + '_IN_PROGRESS')

        self.assertEqual(
            [operation[side + 'WorkerSetting']['capacity'] for side in ('origin', 'target')],
            [fixed(10), scaling()],
        )
        self.assertEqual(
            [it['connectorState'] for it in client.list_connectors()['connectors']][:4],
            ['UPDATING', 'PAUSING', 'RESUMING', 'RESTARTING'],
        )

        self.assert_refused(400, 'current version', client.update_connector, **update)
        self.assertEqual(
            len(client.list_connector_operations(connectorArn=updated)['connectorOperations']), 1
        )


if __name__ == '__main__':
    unittest.main(warnings='ignore')
