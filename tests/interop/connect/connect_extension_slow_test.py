"""The worker extension on two real workers: access control, translation, task reports and previews."""

import base64
import json
import os
import subprocess
import sys
import unittest
import urllib.error
import urllib.request

from harness.connect_case import ConnectCase

PROTOBUF = 'io.confluent.connect.protobuf.ProtobufConverter'
OUR_PROTOBUF = 'io.riparium.connect.converters.ProtobufConverter'
JSON_SINK = {
    'connector.class': 'FileStreamSink',
    'file': os.devnull,
    'value.converter': 'JsonConverter',
    'value.converter.schemas.enable': 'false',
}


def send(url, method='GET', body=None, **headers):
    """Returns the status, the JSON body and the notices."""
    request = urllib.request.Request(
        url,
        None if body is None else json.dumps(body).encode(),
        {'Content-Type': 'application/json', **headers},
        method=method,
    )
    try:
        response = urllib.request.urlopen(request, timeout=120)
    except urllib.error.HTTPError as error:
        response = error
    with response:
        return (
            response.status,
            json.load(response),
            json.loads(response.headers.get('Riparium-Notices', 'null')),
        )


class Extension(ConnectCase):
    @classmethod
    def setUpClass(cls):
        cls.serve('--preset', 'single', plugins=('debezium-mysql', 'debezium-jdbc', 'riparium-converters'))
        cls.server.ctl('connect', 'enable', '--workers', '2')

    def setUp(self):
        self.eventually(
            lambda: [send(worker['url'] + '/health')[0] for worker in self.server.workers()], [200, 200]
        )
        self.urls = [worker['url'] for worker in self.server.workers()]

    def report(self, connector, *members):
        (task,) = (
            task
            for url in self.urls
            for task in send(url + '/riparium/tasks')[1]
            if task['connector'] == connector
        )
        return [task[member] for member in members]

    def test_web_pages_are_denied(self):
        for path in '/connectors', '/admin/loggers', '/riparium/tasks':
            statuses = [
                send(self.urls[0] + path, **headers)[0]
                for headers in ({}, {'Origin': 'http://example.com'}, {'Host': 'example.com'})
            ]
            self.assertEqual(statuses, [200, 403, 403])

    @unittest.skipUnless(os.getuid() == 0, 'only root can act as another user')
    def test_other_users_are_denied(self):
        script = (
            'import encodings.idna, os, urllib.request; os.setuid(65534); '
            f'urllib.request.urlopen("{self.urls[0]}/connectors")'
        )
        self.assertIn(
            'HTTP Error 403',
            subprocess.run(
                [sys.executable, '-c', script], capture_output=True, text=True, check=False
            ).stderr,
        )

    def test_leader_and_follower_translate_without_drift(self):
        self.create_topic('quiet')
        for index, url in enumerate(self.urls):
            name = f'sink{index}'
            path, config = f'{url}/connectors/{name}/config', JSON_SINK | {'topics': 'quiet', 'name': name}
            self.addCleanup(self.server.rest, 'DELETE', f'/connectors/{name}')

            status, created, notices = send(
                url + '/connectors', 'POST', {'name': name, 'config': config | {'key.converter': PROTOBUF}}
            )
            self.assertEqual(
                (status, notices[0]), (201, f'{PROTOBUF} is not installed, so {OUR_PROTOBUF} runs instead.')
            )

            added = {
                'key.converter.optional.for.nullables': 'false',
                'key.converter.riparium.compatible': 'true',
            }
            stored = (
                config
                | added
                | {
                    'key.converter': OUR_PROTOBUF,
                    'riparium.original.key.converter': PROTOBUF,
                    'riparium.added': ','.join(added),
                    'riparium.notices': '\n'.join(notices),
                }
            )
            self.assertEqual(created['config'], stored)
            self.eventually(lambda: send(path)[1], stored)

            self.eventually(lambda: send(path, 'PUT', stored)[1]['config'], stored)
            self.eventually(
                lambda: send(path, 'PATCH', {'tasks.max': 1})[1]['config'], stored | {'tasks.max': '1'}
            )
            self.eventually(
                lambda: send(path, 'PATCH', {'key.converter': None})[1]['config'], config | {'tasks.max': '1'}
            )

    def errors(self, config):
        status, result, _ = send(
            f'{self.urls[0]}/connector-plugins/{config["connector.class"]}/config/validate', 'PUT', config
        )
        self.assertEqual(status, 200, result)
        return {key['value']['name'] for key in result['configs'] if key['value'] and key['value']['errors']}

    def test_a_replaced_class_is_validated_under_its_original_name(self):
        self.assertIn(
            'topics', self.errors({'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector'})
        )

    def test_debezium_is_refused_a_second_task(self):
        config = {'connector.class': 'MySqlConnector', 'tasks.max': 2, 'database.server.name': 'shop'}
        self.assertEqual(self.errors(config) & {'tasks.max', 'topic.prefix'}, {'tasks.max'})
        self.assertIn(
            'Set tasks.max to 1', self.server.rest('PUT', '/connectors/two/config', config)['message']
        )

    def test_a_poison_record_is_located_or_counted(self):
        self.create_topic('poison', '{}', '{}', 'not JSON', '{}')
        self.create('strict', JSON_SINK | {'topics': 'poison'})
        self.eventually(
            lambda: self.report('strict', 'failedRecord'),
            [{'topic': 'poison', 'partition': 0, 'offset': 2}],
            may_fail=True,
        )
        self.server.create('strict', JSON_SINK | {'topics': 'poison', 'errors.tolerance': 'all'})
        self.eventually(
            lambda: self.report('strict', 'failedRecord', 'records', 'skipped'), [None, 3, 1], may_fail=True
        )

    def test_a_task_that_only_retries_has_an_error_until_it_recovers(self):
        self.create('waiting', JSON_SINK | {'topics': 'late'})
        self.eventually(lambda: 'UNKNOWN_TOPIC_OR_PARTITION' in self.report('waiting', 'lastError')[0], True)
        self.create_topic('late', '{}')
        self.eventually(lambda: self.report('waiting', 'records', 'lastError'), [1, None])

    def test_a_preview_of_a_source_registers_no_schema(self):
        registry = self.server.ready['schema_registry']
        schema_id = send(registry + '/subjects/numbers-value/versions', 'POST', {'schema': '"int"'})[1]['id']
        config = {
            'connector.class': 'FileStreamSource',
            'value.converter': 'io.riparium.connect.converters.AvroConverter',
            'transforms': 'wrap',
            'transforms.wrap.type': 'org.apache.kafka.connect.transforms.HoistField$Value',
            'transforms.wrap.field': 'n',
        }
        records = [
            {'value': base64.b64encode(value).decode()}
            for value in (schema_id.to_bytes(5, 'big') + b'\x0e', b'text')
        ]
        good, bad = self.server.rest(
            'POST', '/riparium/preview', {'config': config, 'topic': 'other', 'records': records}
        )
        self.assertEqual([stage['value'] for stage in good], ['7', '{"n":7}'])
        self.assertIn('Unknown magic byte', bad[0]['error'])
        self.assertEqual(send(registry + '/subjects')[1], ['numbers-value'])


if __name__ == '__main__':
    unittest.main()
