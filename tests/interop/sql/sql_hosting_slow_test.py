"""Tests the SQL servers that Riparium runs: secured clusters, faults, restored data folders and external
clusters.
"""

import json
import os
import pathlib
import shutil
import signal
import unittest

from harness.aws import Account, provisioned
from harness.msk_connect import eventually
from harness.server import Folder, Server, run_cli
from harness.streaming_sql import SqlClient, SqlCluster, install

TOTALS = """CREATE STREAM sales (shop STRING KEY, amount INT) WITH (KAFKA_TOPIC='sales', VALUE_FORMAT='{}', PARTITIONS=2);
            CREATE TABLE totals AS SELECT shop, SUM(amount) AS total FROM sales GROUP BY shop;"""
EXACTLY_ONCE = {'RIPARIUM_SQL_KSQL_STREAMS_PROCESSING_GUARANTEE': 'exactly_once_v2'}


def run_ctl(*arguments, stdin='', **variables):
    return run_cli(
        *arguments, code=None, stdin=stdin, env={**os.environ, 'XDG_CACHE_HOME': install(), **variables}
    )


def sell(cluster, amount, total):
    """Inserts a row, and waits for the new total. A pull query may fail during a rebalance."""
    cluster.ctl('sql', '-e', f"INSERT INTO sales VALUES ('a', {amount});")
    pull = {'ksql': "SELECT total FROM totals WHERE shop = 'a';"}
    eventually(
        lambda: f'"columns": [{total}]' in json.dumps(cluster.rest('/query', pull)), f'the total {total}'
    )


class SqlHosting(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))

    def ctl(self, *arguments, **options):
        result = run_ctl(*arguments, **options)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout

    def assert_refused(self, message, *arguments, **options):
        result = run_ctl(*arguments, **options)
        self.assertNotEqual(result.returncode, 0)
        self.assertIn(message, result.stderr)

    def test_a_query_with_avro_follows_the_listeners_although_acls_deny_everything(self):
        cluster = self.enterContext(
            SqlCluster(
                '--preset', 'single', '--listeners', 'scram', '--schema-registry', variables=EXACTLY_ONCE
            )
        )
        for resource in '--topic', '--group':
            cluster.ctl('acl', 'deny', '--principal', 'User:*', '--operation', 'all', resource, '*')
        cluster.execute(TOTALS.format('AVRO'))
        sell(cluster, 1, total=1)
        self.assertNotIn(
            'PRIVATE KEY', json.dumps(cluster.execute('SHOW PROPERTIES;')) + cluster.ctl('sql', 'logs')
        )
        cluster.ctl('cluster', 'listeners', 'mtls')
        sell(cluster, 2, total=3)

    def test_queries_and_the_rest_api_survive_a_cut_az_and_a_killed_server(self):
        cluster = self.enterContext(SqlCluster('--preset', 'ha', variables=EXACTLY_ONCE))
        cluster.execute(TOTALS.format('JSON'))
        sell(cluster, 1, total=1)
        first_pid = cluster.servers()[0]['pid']
        cluster.ctl('sql', 'enable', '--servers', '2')
        first, second = cluster.servers()
        self.assertEqual((first['pid'], first['az'], second['az']), (first_pid, 'a', 'b'))

        cluster.ctl('fault', 'az', 'cut', 'a')
        eventually(lambda: cluster.servers()[0]['state'] == 'az-down', 'the loss of the server')
        self.assertFalse(os.path.exists(f'/proc/{first_pid}/exe'))
        sell(cluster, 2, total=3)
        cluster.ctl('fault', 'az', 'heal', 'a')
        eventually(lambda: cluster.servers()[0]['state'] == 'running', 'its return')

        os.kill(second['pid'], signal.SIGKILL)
        eventually(lambda: cluster.servers()[1]['restarts'] == 1, 'the restart')
        sell(cluster, 4, total=7)
        cluster.ctl('sql', 'disable')
        self.assertEqual(cluster.servers(), [])

    def test_an_encrypted_cluster_keeps_the_state_of_queries_off_the_disk(self):
        arguments = '--data-dir', str(self.folder / 'data'), '--master-key', str(self.folder / 'key')
        for total in 1, 2:
            with SqlCluster('--preset', 'single', *arguments) as cluster:
                if total == 1:
                    cluster.execute(TOTALS.format('JSON'))
                    cluster.execute('CREATE TABLE copy AS SELECT * FROM totals;')
                sell(cluster, 1, total=total)
                eventually(
                    lambda total=total: cluster.rows('SELECT total FROM copy;') == [[total]], 'the copy'
                )
                self.assertEqual(list(cluster.server_folder().glob('state/*/*/rocksdb')), [])

    def test_state_follows_a_restored_folder_and_ends_with_a_killed_riparium(self):
        data, backup = self.folder / 'data', self.folder / 'backup'
        with SqlCluster('--preset', 'single', '--data-dir', str(data)) as cluster:
            if 'default_port' in cluster.ready:
                self.assertEqual(SqlClient('http://localhost:8088').rest('/info'), cluster.rest('/info'))
            cluster.execute(TOTALS.format('JSON'))
            sell(cluster, 1, total=1)
        shutil.copytree(data, backup)

        cluster = SqlCluster('--data-dir', str(data)).start()
        self.addCleanup(cluster.log.close)
        sell(cluster, 10, total=11)
        state = cluster.server_folder()
        cluster.kill()
        eventually(lambda: not state.exists(), 'the deletion of the state')

        shutil.rmtree(data)
        backup.rename(data)
        with SqlCluster('--data-dir', str(data)) as cluster:
            sell(cluster, 100, total=101)

    def test_run_passes_the_url_or_explains_why_there_is_none(self):
        run = 'run', '--preset', 'single', '--sql', '--', 'printenv', 'KSQL_URL'
        self.assertRegex(self.ctl(*run), '^http://127')
        self.assert_refused('components install sql', *run, XDG_CACHE_HOME=str(self.folder))
        self.assert_refused('exited with code 1', *run, KSQL_OPTS='-Xnonsense')

    def test_a_context_runs_a_server_with_its_own_credentials(self):
        cluster = self.enterContext(
            Server('--preset', 'single', '--listeners', 'scram,mtls', '--schema-registry')
        )
        password = 'a "quoted" \\ password'
        cluster.ctl('user', 'create', 'ann', '--password-stdin', stdin=password)
        cluster.ctl('certificate', 'issue', '--name', 'CN=app', '--out', str(self.folder))

        logins = {
            'scram': ['--user', 'ann', '--password-stdin'],
            'mtls': ['--certificate', str(self.folder / 'app.pem')],
        }
        for name, login in logins.items():
            with self.subTest(name):
                file = self.folder / f'{name}.properties'
                file.write_text(cluster.ctl('client', 'config', *login, stdin=password))

                self.ctl(
                    'context',
                    'create',
                    name,
                    '--command-config',
                    str(file),
                    '--sql-servers',
                    '1',
                    '--sql-service-id',
                    name,
                )
                self.assert_refused('read-only', 'sql', '--context', name, '-e', 'SHOW STREAMS;')

                self.ctl(
                    'context',
                    'set',
                    name,
                    '--read-write',
                    '--schema-registry-username',
                    'ann',
                    stdin=password,
                )
                script = f"""CREATE STREAM s (n INT) WITH (KAFKA_TOPIC='{name}', VALUE_FORMAT='AVRO', PARTITIONS=1);
                             INSERT INTO s VALUES (4710 + 1); SELECT * FROM s;"""
                self.assertIn('4711', self.ctl('sql', '--context', name, '-e', script))
                cluster.ctl('topic', 'describe', f'_confluent-ksql-{name}_command_topic')

    def test_a_context_runs_a_server_with_its_iam_key(self):
        account = self.enterContext(Account(str(self.folder / 'account')))
        account.create(
            'iam', Provisioned=provisioned(ClientAuthentication={'Sasl': {'Iam': {'Enabled': True}}})
        )
        file = self.folder / 'iam.properties'
        file.write_text(self.ctl('client', 'config', '--iam', '--data-dir', account.data_dir('iam')))
        self.ctl(
            'context',
            'create',
            'iam',
            '--command-config',
            str(file),
            '--sql-servers',
            '1',
            '--read-write',
            **account.root,
        )
        script = """CREATE STREAM s (n INT) WITH (KAFKA_TOPIC='s', VALUE_FORMAT='JSON', PARTITIONS=1);
                    INSERT INTO s VALUES (4710 + 1); SELECT * FROM s;"""
        self.assertIn('4711', self.ctl('sql', '--context', 'iam', '-e', script, **account.root))

    def test_a_read_only_context_reads_through_a_named_server(self):
        cluster = self.enterContext(SqlCluster('--preset', 'single'))
        cluster.execute(TOTALS.format('JSON'))
        self.ctl('context', 'create', 'named', '-b', cluster.bootstrap, '--ksql-url', cluster.url)
        self.ctl('context', 'test', 'named')
        self.assertIn('SALES', self.ctl('sql', '--context', 'named', '-e', 'SHOW STREAMS;'))
        self.assert_refused('read-only', 'sql', '--context', 'named', '-e', 'DROP TABLE totals;')
        cluster.ctl('sql', 'disable')
        self.assert_refused('Streaming SQL', 'context', 'test', 'named')


if __name__ == '__main__':
    unittest.main()
