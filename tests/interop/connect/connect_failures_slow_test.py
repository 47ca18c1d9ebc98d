"""Makes connectors fail on a real worker, and checks the cause and the fix that `ripariumctl connector`
reports.
"""

import json
import os
import pathlib
import signal
import unittest

from harness.database_servers import PostgreSql, download
from harness.kafka_connect import ConnectServer
from harness.server import Folder, run_cli
from harness.waiting import attempts

PLAIN_JSON = {
    'key.converter': 'org.apache.kafka.connect.storage.StringConverter',
    'value.converter': 'org.apache.kafka.connect.json.JsonConverter',
    'value.converter.schemas.enable': 'false',
}


def options(config):
    return [word for key, value in config.items() for word in ('--config', f'{key}={value}')]


class ConnectFailures(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(Folder()))
        cls.server = cls.enterClassContext(
            ConnectServer(
                '--preset', 'single', '--data-dir', str(cls.folder / 'data'), plugins=['debezium-postgres']
            )
        )

    def ctl(self, *arguments, target=None, fails=False):
        """Returns standard output, or standard error if the command must fail."""
        target = ['--data-dir', self.server.ready['data_dir']] if target is None else target
        result = run_cli(*arguments, *target, code=None)
        self.assertEqual(result.returncode != 0, fails, result.stderr)
        return result.stderr if fails else result.stdout

    def create(self, name, config):
        self.ctl('connector', 'create', name, '--no-wait', *options(config))
        self.addCleanup(self.ctl, 'connector', 'delete', name, '--yes')

    def create_sink(self, name, records, config=None):
        self.ctl('topic', 'create', name, '--partitions', '1')
        self.server.ctl('produce', name, stdin=records)
        self.create(
            name,
            {
                'connector.class': 'FileStreamSink',
                'topics': name,
                'file': self.folder / name,
                **PLAIN_JSON,
                **(config or {}),
            },
        )

    def await_status(self, name, **expected):
        for _ in attempts(lambda: status, 240):
            listed = json.loads(self.ctl('connector', 'list', '-o', 'json'))
            status = next((it for it in listed if it['name'] == name), {})
            if all(status.get(key) == value for key, value in expected.items()):
                return status

    def test_a_missing_class_is_named(self):
        for key in 'connector.class', 'value.converter':
            config = {'connector.class': 'FileStreamSink', 'topics': 'a', key: 'com.example.Missing'}
            for mode in '--dry-run', '--no-wait':
                error = self.ctl('connector', 'create', 'missing', mode, *options(config), fails=True)
                self.assertIn('do not have the class com.example.Missing. Check its spelling', error)

    def test_a_poison_record_is_located_and_can_be_skipped(self):
        self.create_sink('poison', '1\n2\n{broken\n4\n')
        failure = self.await_status('poison', health='failed')['failure']
        self.assertEqual(failure['record'], {'topic': 'poison', 'partition': 0, 'offset': 2})
        self.assertIn('not valid JSON', failure['cause'])
        self.assertIn('JsonParseException', failure['root_exception'])
        self.assertIn('1 failing connector', self.ctl('status'))
        self.ctl('connector', 'offsets', 'poison', '--set', 'poison:0=3', '--yes')
        self.await_status('poison', health='running', lag=0)
        self.assertEqual((self.folder / 'poison').read_text().split()[-1], '4')

    def test_the_proposed_setting_fixes_a_converter_mismatch(self):
        self.create_sink(
            'plain', '{"a":1}\n', {'value.converter.schemas.enable': 'true', 'some.password': 'hunter2'}
        )
        status = self.await_status('plain', health='failed')
        self.assertNotIn('hunter2', json.dumps(status))
        self.ctl('connector', 'update', 'plain', *options({status['failure']['config_key']: 'false'}))
        self.await_status('plain', health='running', lag=0)
        self.assertEqual(self.server.rest('GET', '/connectors/plain/config')['some.password'], 'hunter2')

    def test_a_wrong_password_and_a_database_that_goes_away(self):
        with PostgreSql() as database:
            database.sql('CREATE TABLE orders (id int PRIMARY KEY)', 'INSERT INTO orders VALUES (1)')
            config = {
                'connector.class': 'io.debezium.connector.postgresql.PostgresConnector',
                'topic.prefix': 'shop',
                'plugin.name': 'pgoutput',
                'database.hostname': database.host,
                'database.port': database.port,
                'database.user': database.user,
                'database.password': database.password,
                'database.dbname': database.database,
            }

            error = self.ctl(
                'connector', 'create', 'cdc', *options({**config, 'database.password': 'hunter2'}), fails=True
            )
            self.assertIn('Check the user name and database.password', error)

            self.create('cdc', config)
            self.await_status('cdc', health='running', topics=['shop.public.orders'])

        status = self.await_status('cdc', health='stalled', state='RUNNING')
        self.assertEqual(status['failure']['config_key'], 'database.hostname', status['failure'])
        self.assertNotIn(database.password, json.dumps(status))
        self.assertIn(
            'cannot reach the server', self.ctl('connector', 'create', 'second', *options(config), fails=True)
        )

    def test_a_killed_worker_is_reported_and_offsets_are_kept(self):
        self.create_sink('kept', '1\n')
        self.await_status('kept', health='running', lag=0)
        os.kill(self.server.workers()[0]['pid'], signal.SIGKILL)
        self.await_status('kept', health='worker_down', state='RUNNING')
        self.server.ctl('produce', 'kept', stdin='2\n')
        self.await_status('kept', health='running', lag=0)
        self.assertEqual((self.folder / 'kept').read_text().split(), ['1', '2'])

    def test_a_context_fails_over_and_guards_its_connectors(self):
        self.create_sink('guarded', '1\n')
        self.await_status('guarded', health='running', lag=0)

        self.ctl(
            'context',
            'create',
            'prod',
            '-b',
            self.server.bootstrap,
            '--production',
            '--connect-url',
            'http://127.0.0.1:1',
            target=[],
        )
        self.assertIn(
            'Cannot reach Kafka Connect', self.ctl('context', 'test', 'prod', target=[], fails=True)
        )

        self.ctl(
            'context',
            'set',
            'prod',
            '--connect-url',
            'http://127.0.0.1:1,' + self.server.ready['connect'],
            target=[],
        )
        prod = ['--context', 'prod']
        self.assertEqual(
            json.loads(self.ctl('connector', 'describe', 'guarded', '-o', 'json', target=prod))['lag'], 0
        )
        self.assertIn('"kafka_offset":1', self.ctl('connector', 'offsets', 'guarded', target=prod))

        self.assertIn('read-only', self.ctl('connector', 'pause', 'guarded', target=prod, fails=True))

        self.ctl('context', 'set', 'prod', '--read-write', target=[])
        for change in ['delete', 'guarded'], ['offsets', 'guarded', '--reset']:
            self.assertIn('production', self.ctl('connector', *change, '--yes', target=prod, fails=True))

        self.ctl('connector', 'pause', 'guarded', target=prod)
        self.await_status('guarded', health='paused')


if __name__ == '__main__':
    download(PostgreSql)
    unittest.main()
