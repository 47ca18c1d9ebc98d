"""Manages the connectors of a real Kafka Connect worker with SQL statements."""

import json
import pathlib
import socket
import unittest
import urllib.parse

from harness import kafka_connect
from harness.server import Folder, run_cli
from harness.streaming_sql import SqlCluster, eventually

PASSWORD = 'a-password-for-nobody-else'


class SqlConnectors(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        kafka_connect.install()
        cls.folder = pathlib.Path(cls.enterClassContext(Folder()))
        cls.cluster = cls.enterClassContext(SqlCluster('--preset', 'single'))
        cls.first_server = cls.cluster.servers()[0]['pid']
        cls.cluster.ctl('connect', 'enable')

    def entity(self, statement, kind):
        (entity,) = self.cluster.execute(statement)
        self.assertEqual(entity['@type'], kind)
        return entity

    def refusal(self, statement, headers=None):
        return self.cluster.rest('/ksql', {'ksql': statement}, headers)['message']

    def create(self, name):
        return f"""CREATE SOURCE CONNECTOR {name} WITH ('connector.class' = 'FileStreamSource', "file" = '{self.folder}/in.txt',
                   'topic' = 'lines', 'tasks.max' = 1, 'a.password' = '{PASSWORD}',
                   'value.converter' = 'org.apache.kafka.connect.storage.StringConverter');"""

    def test_a_connector_feeds_a_stream_and_leaves_no_password_behind(self):
        cluster = self.cluster
        (self.folder / 'in.txt').write_text('one\n')
        cluster.execute(
            "CREATE STREAM lines (line STRING) WITH (KAFKA_TOPIC = 'lines', VALUE_FORMAT = 'KAFKA', "
            'PARTITIONS = 1);'
        )
        self.assertEqual(
            self.entity(self.create('`my lines`'), 'connector_info')['info']['config']['tasks.max'], '1'
        )
        self.assertIn('already exists', self.refusal(self.create('`my lines`')))
        self.entity(self.create('IF NOT EXISTS `my lines`'), 'warning_entity')
        eventually(lambda: cluster.rows('SELECT * FROM lines;'), [['one']])

        eventually(
            lambda: json.loads(cluster.ctl('sql', '-o', 'json', '-e', 'LIST SOURCE CONNECTORS;'))['STATE'],
            'RUNNING (1/1 tasks RUNNING)',
        )
        self.assertEqual(self.entity('SHOW SINK CONNECTORS;', 'connector_list')['connectors'], [])
        describe = 'DESCRIBE CONNECTOR `my lines`;'
        eventually(
            lambda: [source['name'] for source in self.entity(describe, 'connector_description')['sources']],
            ['LINES'],
        )
        self.assertRegex(
            cluster.ctl('sql', '-e', describe),
            r'(?s)Name: my lines.*State: RUNNING.*Topics: lines.*Sources: LINES',
        )
        self.assertIn('FileStreamSinkConnector', cluster.ctl('sql', '-e', 'SHOW CONNECTOR PLUGINS;'))

        commands = json.dumps(
            cluster.rows("PRINT '_confluent-ksql-default__command_topic' FROM BEGINNING LIMIT 2;")
        )
        self.assertIn('CREATE STREAM lines', commands)
        self.assertNotIn('connector', json.dumps(cluster.rest('/status')).lower())
        self.assertNotIn(
            PASSWORD, commands + cluster.ctl('sql', 'logs', '--tail', '2000') + cluster.ctl('dump')
        )

        self.assertEqual(
            self.entity('DROP CONNECTOR `my lines`;', 'drop_connector')['connectorName'], 'my lines'
        )
        self.assertIn('Unknown connector', self.refusal('DROP CONNECTOR `my lines`;'))
        self.entity('DROP CONNECTOR IF EXISTS `my lines`;', 'warning_entity')
        self.assertEqual(cluster.servers()[0]['pid'], self.first_server)

    def test_an_invalid_configuration_gives_the_error_of_connect(self):
        create = (
            f"CREATE SINK CONNECTOR c WITH ('a.password' = '{PASSWORD}', 'connector.class' = 'Nonesuch');"
        )
        error = run_cli('sql', '-e', create, code=1).stderr
        self.assertIn('Nonesuch', error)
        self.assertNotIn(PASSWORD, error)

    def test_only_the_owners_own_statement_starts_a_connector(self):
        self.assertIn(
            'only the OS user', self.refusal(self.create('sneaky'), {'Riparium-No-Connectors': 'true'})
        )
        document = self.folder / 'sneaky.yaml'
        document.write_text(json.dumps({'sql': [{'text': self.create('sneaky')}]}))
        self.assertIn('needs an approval', run_cli('apply', '-f', document, code=1).stderr)
        self.assertNotIn('SNEAKY', self.cluster.ctl('connector', 'list'))

    def test_the_relay_to_connect_admits_only_sql_servers(self):
        properties = self.entity('SHOW PROPERTIES;', 'properties')['properties']
        url = urllib.parse.urlsplit(
            next(it['value'] for it in properties if it['name'] == 'ksql.connect.url')
        )
        with socket.create_connection((url.hostname, url.port), timeout=60) as connection:
            self.assertEqual(connection.recv(1), b'')


if __name__ == '__main__':
    unittest.main()
