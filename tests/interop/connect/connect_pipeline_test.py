"""One real Kafka Connect worker runs a pipeline from a cluster file,
and `ripariumctl connector` operates it.
"""

import contextlib
import json
import os
import pathlib
import signal
import unittest

import kafka

from harness import kafka_connect
from harness.server import Folder, Server, run_cli
from harness.waiting import until

STRING = 'org.apache.kafka.connect.storage.StringConverter'
JSON_VALUES = {
    'key.converter': STRING,
    'value.converter': 'org.apache.kafka.connect.json.JsonConverter',
    'value.converter.schemas.enable': 'false',
}
PASSWORD = 'correct-horse'


class PipelineTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))
        self.source, self.sink, self.document = (
            self.folder / name for name in ('in.txt', 'out.txt', 'pipe.riparium')
        )
        self.environment = {
            **os.environ,
            'XDG_CACHE_HOME': kafka_connect.install(),
            'PIPE_PASSWORD': PASSWORD,
        }
        self.connector = {
            'name': 'in',
            'config_env': {'database.password': 'PIPE_PASSWORD', 'harmless.name': 'PIPE_PASSWORD'},
            'config': {
                'connector.class': 'FileStreamSource',
                'file': str(self.source),
                'topic': 'lines',
                'value.converter': STRING,
                'history.servers': '${cluster:bootstrap.servers}',
            },
        }
        self.write_document()

    def write_document(self):
        self.document.write_text(
            json.dumps(
                {
                    'name': 'pipe',
                    'preset': 'ha',
                    'topics': [{'name': 'lines', 'partitions': 1}],
                    'connectors': [self.connector],
                }
            )
        )

    def ctl(self, *words, code=0, text=''):
        done = run_cli(*words, code=code, stdin=text, env=self.environment)
        self.assertNotIn(PASSWORD, done.stdout + done.stderr)
        return done.stderr if code else done.stdout

    def connectors(self):
        return {it['name']: it for it in json.loads(self.ctl('connector', 'list', '-o', 'json'))}

    def until(self, condition):
        return until(condition, self.connectors, 120)

    def await_ids(self, *ids):
        self.until(
            lambda: (
                self.sink.exists() and self.sink.read_text().split() == [f'{{id={number}}}' for number in ids]
            )
        )

    def await_poison_record(self, offset):
        record = {'topic': 'lines', 'partition': 0, 'offset': offset}
        self.until(lambda: (self.connectors()['out']['failure'] or {}).get('record') == record)

    def test_a_pipeline_is_approved_repaired_and_pruned(self):
        self.source.write_text('poison\n{"id":1}\npoison\n{"id":2}\n')
        with Server(str(self.document), environment=self.environment) as server:
            self.until(lambda: 'It is not approved' in self.ctl('status', '-o', 'json'))
            self.assertEqual(self.connectors(), {})

            self.ctl('approval', 'grant', self.document, '--yes')
            sink = {
                'name': 'out',
                'config': {
                    'connector.class': 'FileStreamSink',
                    'file': str(self.sink),
                    'topics': 'lines',
                    **JSON_VALUES,
                },
            }
            self.assertIn(
                'cannot contain',
                self.ctl('connector', 'create', 'a/b', '-f', '-', text=json.dumps(sink), code=1),
            )
            self.ctl('connector', 'create', '-f', '-', '--no-wait', text=json.dumps(sink))
            self.until(lambda: len(self.connectors()) == 2)

            self.await_poison_record(0)
            self.ctl('connector', 'offsets', 'out', '--skip', '--yes')
            self.await_poison_record(2)
            self.assertIn(
                'would be skipped too', self.ctl('connector', 'offsets', 'out', '--skip', '--yes', code=1)
            )

            self.ctl(
                'connector',
                'update',
                'out',
                '--config',
                'errors.tolerance=all',
                '--config',
                'errors.deadletterqueue.topic.name=dlq',
            )
            self.await_ids(1, 2)
            self.assertIn('JsonParseException', self.ctl('connector', 'logs', 'out', '--tail', 1000))

            self.ctl('connector', 'pause', 'out')
            self.until(lambda: self.connectors()['out']['health'] == 'paused')
            self.ctl('connector', 'offsets', 'out', '--set', 'lines:0=3', '--yes')
            self.ctl('connector', 'resume', 'out')
            self.await_ids(1, 2, 2)

            self.check_that_a_recreated_topic_is_read_from_its_beginning()
            self.check_that_a_late_commit_for_a_deleted_topic_is_ignored(server)

            self.assertIn('CONNECTOR_IN_DATABASE_PASSWORD', self.ctl('dump'))
            self.assertIn('${cluster:bootstrap.servers}', self.ctl('dump'))
            self.assertRegex(self.connectors()['in']['config']['history.servers'], r'^127\.')
            self.assertIn('No changes', self.ctl('apply', '-f', self.document))

            self.check_that_a_late_commit_rewinds_only_its_own_partition(server)
            self.check_that_deleted_records_are_reported(server)

            self.document.write_text(self.document.read_text().replace('"partitions": 1', '"partitions": 2'))
            self.ctl('apply', '-f', self.document, '--prune', '--yes')
            self.until(lambda: list(self.connectors()) == ['in'])

    def check_that_a_recreated_topic_is_read_from_its_beginning(self):
        pid = json.loads(self.ctl('connect', 'workers', '-o', 'json'))[0]['workers'][0]['pid']
        os.kill(
            pid, signal.SIGSTOP
        )  # The consumer must see neither a missing topic nor an offset out of range.
        try:
            self.recreate_topic(range(3, 9))
        finally:
            os.kill(pid, signal.SIGCONT)
        self.await_ids(1, 2, 2, *range(3, 9))

    def check_that_a_late_commit_for_a_deleted_topic_is_ignored(self, server):
        self.outdated = self.stop_sink(server, [6])
        self.recreate_topic(range(9, 17))
        self.until(lambda: not self.admin.list_consumer_group_offsets('connect-out'))
        self.resume_after_late_commit(server)
        self.await_ids(1, 2, 2, *range(3, 17))

    def check_that_a_late_commit_rewinds_only_its_own_partition(self, server):
        def produce(number):
            with contextlib.closing(kafka.KafkaProducer(bootstrap_servers=server.bootstrap)) as producer:
                producer.send('lines', b'{"id":%d}' % number, partition=1).get(60)

        self.stop_sink(server, [8])
        self.admin.create_partitions({'lines': kafka.admin.NewPartitions(2)})
        produce(17)
        self.ctl('connector', 'resume', 'out')
        self.await_ids(1, 2, 2, *range(3, 18))
        self.stop_sink(server, [1, 8])
        self.resume_after_late_commit(server)
        self.until(lambda: self.sink.read_text().count('{id=16}') == 2)
        produce(18)
        self.await_ids(1, 2, 2, *range(3, 18), *range(9, 17), 18)

    def check_that_deleted_records_are_reported(self, server):
        self.stop_sink(server, [2, 8])
        self.ctl('produce', 'lines', '--partition', 0, text='{"id":19}\n')
        self.ctl('topic', 'delete-records', 'lines', '--partition', 0, '--offset', 9, '--yes')
        self.ctl('connector', 'resume', 'out')
        self.until(lambda: 'Offset 8 of lines-0 does not exist' in self.ctl('connector', 'describe', 'out'))

    def stop_sink(self, server, expected_offsets):
        """Returns its committed offsets."""
        self.admin = self.enterContext(
            contextlib.closing(kafka.KafkaAdminClient(bootstrap_servers=server.bootstrap))
        )
        self.ctl('connector', 'stop', 'out')
        self.until(lambda: self.admin.describe_consumer_groups(['connect-out'])[0].state == 'Empty')
        committed = self.admin.list_consumer_group_offsets('connect-out')
        self.assertEqual(sorted(it.offset for it in committed.values()), expected_offsets)
        return committed

    def resume_after_late_commit(self, server):
        with contextlib.closing(
            kafka.KafkaConsumer(bootstrap_servers=server.bootstrap, group_id='connect-out')
        ) as late:
            late.commit(self.outdated)
        self.ctl('connector', 'resume', 'out')

    def recreate_topic(self, ids):
        self.ctl('topic', 'delete', 'lines', '--yes')
        self.ctl('topic', 'create', 'lines', '--partitions', 1)
        self.ctl('produce', 'lines', text=''.join(f'{{"id":{number}}}\n' for number in ids))

    def test_apply_sets_a_changed_password(self):
        self.source.touch()
        data = self.folder / 'data'
        with kafka_connect.ConnectServer('--preset', 'single', '--data-dir', data) as server:
            resources = self.folder / 'connectors.json'
            resources.write_text(json.dumps({'connectors': [self.connector]}))

            def apply():
                return self.ctl('apply', '-f', resources, '--yes', '--data-dir', server.ready['data_dir'])

            apply()
            until(lambda: 'No changes' in apply(), 'the connector is listed')
            self.environment['PIPE_PASSWORD'] = 'battery-staple'
            changes = apply()
            self.assertIn('database.password', changes)
            self.assertNotRegex(changes, f'battery-staple|{PASSWORD}')
            until(lambda: 'No changes' in apply(), 'the new password is in use')

    def test_a_connector_in_a_copy_writes_to_the_copy(self):
        self.source.touch()
        file, key = self.folder / 'pipe.riparium-snapshot', 'producer.override.bootstrap.servers'
        original = self.enterContext(kafka_connect.ConnectServer('--preset', 'single'))
        config = {**self.connector['config'], key: original.bootstrap}
        original.ctl('topic', 'create', 'lines:1')
        original.ctl('connector', 'create', 'in', '-f', '-', stdin=json.dumps(config))
        self.assertEqual(self.connectors()['in']['config'][key], original.bootstrap)

        original.ctl('cluster', 'snapshot', 'create', 'pipe')
        original.ctl('cluster', 'snapshot', 'export', 'pipe', file, '--with-secrets')
        original.ctl('connect', 'disable')
        self.source.write_text('for the copy\n')

        with Server('--snapshot', file, environment=self.environment) as copy:
            copy.ctl('connect', 'enable')
            until(lambda: any(it.ctl('consume', 'lines') for it in (copy, original)), 'a record arrives', 120)
            self.assertEqual(original.ctl('consume', 'lines'), '')
            self.assertEqual(copy.ctl('consume', 'lines'), 'for the copy\n')
            listed = json.loads(copy.ctl('connector', 'list', '-o', 'json'))
            self.assertEqual(listed[0]['config'][key], copy.bootstrap)

    def test_a_changed_connector_needs_a_new_approval(self):
        self.ctl('approval', 'grant', self.document, '--yes')
        self.connector['config']['file'] = '/etc/passwd'
        self.write_document()
        self.assertIn('approval grant', self.ctl('run', '-f', self.document, '--', 'true', code=2))

    def test_a_password_in_a_cluster_file_is_refused(self):
        self.connector['config']['connection.password'] = PASSWORD
        self.write_document()
        self.assertIn('config_env', self.ctl('serve', self.document, code=1))

    def test_bad_input_is_reported_without_a_cluster(self):
        self.assertIn('line 2', self.ctl('connector', 'create', 'a', '-f', '-', text='{\n,}', code=1))
        self.assertIn('connector.class', self.ctl('connector', 'create', 'a', code=2))
        for position in 'a', 'a:1', 'a=1', ':0=1', 'a:0=-1':
            self.assertIn(
                'TOPIC:PARTITION=OFFSET',
                self.ctl('connector', 'offsets', 'a', '--set', position, '--yes', code=2),
            )


if __name__ == '__main__':
    unittest.main()
