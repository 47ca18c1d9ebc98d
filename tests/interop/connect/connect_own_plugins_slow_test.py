"""Each connector of the plugin riparium-connectors moves records, all on one worker.

PostgreSQL, MySQL and OpenSearch are real. AWS is Riparium's endpoint with the emulator. Splunk is a stand-in.
"""

import base64
import contextlib
import datetime
import decimal
import gzip
import http.server
import io
import json
import os
import signal
import ssl
import subprocess
import threading
import time
import unittest
import urllib.error
from unittest import mock

from harness import database_servers
from harness.database_servers import MySql, OpenSearch, PostgreSql
from harness.own_connectors_case import (
    BYTES,
    ENVELOPE,
    JDBC,
    PARTITIONER,
    S3_SINK,
    S3_SOURCE,
    OwnConnectorsCase,
    change,
    dead_letters,
    format_class,
    pyarrow,
)
from harness.server import Folder


class Receiver(http.server.BaseHTTPRequestHandler):
    """Is unavailable once, rejects bodies with "poison", and records the others. It responds as Splunk's HEC
    does.
    """

    is_down = False

    def do_POST(self):
        body = self.rfile.read(int(self.headers['Content-Length'])).decode()
        status = 503 if self.server.is_first or self.is_down else 400 if 'poison' in body else 200
        self.server.is_first = False
        if status == 200:
            self.server.received.append((self.path, self.headers['Authorization'], body))

        response = json.dumps({'code': {200: 0, 400: 6, 503: 9}[status]}).encode()
        self.send_response_only(status)
        self.send_header('Content-Length', len(response))
        self.send_header('Connection', 'close')
        self.end_headers()
        self.wfile.write(response)


class OwnConnectors(OwnConnectorsCase):
    def receiver(self, scheme):
        server = self.enterContext(http.server.ThreadingHTTPServer(('127.0.0.1', 0), Receiver))
        server.is_first, server.received = True, []

        if scheme == 'https':
            folder, context = self.enterContext(Folder()), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            subprocess.run(
                'openssl req -x509 -nodes -subj /CN=test -keyout key -out cert'.split(),
                cwd=folder,
                capture_output=True,
                check=True,
            )
            context.load_cert_chain(f'{folder}/cert', f'{folder}/key')
            server.socket = context.wrap_socket(server.socket, server_side=True)

        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        return f'{scheme}://127.0.0.1:{server.server_port}', server.received

    def test_s3_sink_with_parquet_has_each_row_once_after_a_kill_and_a_replay(self):
        def rows():
            return [
                row
                for body in self.objects('topics/orders/').values()
                for row in pyarrow('.parquet').read_table(io.BytesIO(body)).to_pylist()
            ]

        def write(start, end, fault=lambda: None):
            self.produce(
                'orders',
                [{'schema': ENVELOPE, 'payload': change(number)} for number in range(start, end)] + [None],
            )
            fault()
            self.eventually(lambda: len({row['after']['id'] for row in rows()}) == end)

        self.create_topic('orders')
        self.create(
            'parquet',
            S3_SINK,
            {
                'topics': 'orders',
                's3.bucket.name': 'lake',
                **format_class('Parquet'),
                'value.converter.schemas.enable': 'true',
                'flush.size': '400',
                'rotate.schedule.interval.ms': '2000',
                'behavior.on.null.values': 'ignore',
                'partitioner.class': PARTITIONER + 'DailyPartitioner',
                'timestamp.extractor': 'RecordField',
                'timestamp.field': 'after.at',
            },
        )
        write(0, 150)
        pid = self.server.workers()[0]['pid']
        write(150, 3000, lambda: os.kill(pid, signal.SIGKILL))
        write(3000, 3010)
        self.restart('parquet', reset=True)  # The worst case of a crash: no upload was committed.
        write(3010, 3020)
        self.assertEqual(sorted(row['after']['id'] for row in rows()), list(range(3020)))
        self.assertEqual(
            rows()[0],
            {
                'before': None,
                'after': {
                    'id': 0,
                    'tags': ['a', None],
                    'price': decimal.Decimal('12.34'),
                    'at': datetime.datetime(1970, 1, 1, tzinfo=datetime.timezone.utc),
                },
            },
        )
        self.assertIn(
            'topics/orders/year=1970/month=01/day=02/orders+0+0000000001.snappy.parquet',
            self.objects('topics/orders/'),
        )

    def test_s3_sink_reports_its_buffer_and_a_missing_bucket(self):
        self.produce('clicks', [{'page': 'a'}, {'other': 1}, {'page': 'a'}, {'page': 'b'}])
        config = {
            'topics': 'clicks',
            's3.bucket.name': 'lake',
            'flush.size': '2',
            's3.compression.type': 'gzip',
            's3.object.tagging': 'true',
            'partitioner.class': PARTITIONER + 'FieldPartitioner',
            'partition.field.name': 'page',
            'store.url': self.account.endpoint,
        }

        self.create('json', S3_SINK, {**config, **dead_letters('clicks-dead')})
        self.eventually(lambda: '1 record is buffered' in str(self.server.rest('GET', '/riparium/tasks')))

        key = 'topics/clicks/page=a/clicks+0+0000000000.json.gz'
        self.assertEqual(gzip.decompress(self.objects(key)[key]), b'{"page":"a"}\n' * 2)
        self.assertIn(
            {'Key': 'endOffset', 'Value': '2'}, self.s3.get_object_tagging(Bucket='lake', Key=key)['TagSet']
        )
        self.assertEqual(self.consume('clicks-dead', 1), [{'other': 1}])

        self.create('no-bucket', S3_SINK, {**config, 's3.bucket.name': 'missing'})
        self.assertRegex(self.failure('no-bucket'), 'bucket missing.*Create it')

        with self.assertRaisesRegex(AssertionError, 'does not support s3.proxy.url'):
            self.create('refused', S3_SINK, {**config, 's3.proxy.url': 'http://proxy'})

    def test_s3_sink_keeps_the_objects_of_a_deleted_topic_with_the_same_timestamps(self):
        self.produce('fixture', [{'run': 1}], timestamp=1)
        self.create('fixture', S3_SINK, {'topics': 'fixture', 's3.bucket.name': 'lake', 'flush.size': '1'})
        objects = self.eventually(lambda: self.objects('topics/fixture/'))
        self.server.ctl('topic', 'delete', 'fixture', '--yes')
        self.server.ctl('topic', 'create', 'fixture')
        self.produce('fixture', [{'run': 2}], timestamp=1)
        self.assertIn('another topic', self.failure('fixture'))
        self.assertEqual(self.objects('topics/fixture/'), objects)

    def test_s3_sink_uploads_its_buffer_when_the_topic_is_deleted(self):
        self.produce('deleted', [1, 2])
        self.create(
            'deleted',
            S3_SINK,
            {
                'topics': 'deleted',
                's3.bucket.name': 'lake',
                'flush.size': '3',
                'consumer.override.allow.auto.create.topics': 'false',
            },
        )
        self.eventually(lambda: '2 records are buffered' in str(self.server.rest('GET', '/riparium/tasks')))
        self.server.ctl('topic', 'delete', 'deleted', '--yes')
        self.assertEqual(list(self.eventually(lambda: self.objects('topics/deleted/')).values()), [b'1\n2\n'])

    def test_a_paused_s3_sink_uploads_the_buffer_of_a_deleted_topic_when_it_stops(self):
        self.produce('paused', [1, 2])
        self.create(
            'paused',
            S3_SINK,
            {
                'topics': 'paused',
                's3.bucket.name': 'lake',
                'flush.size': '3',
                'consumer.override.fetch.max.wait.ms': '0',
            },
        )  # No pending fetch reports the deletion.
        self.eventually(lambda: '2 records are buffered' in str(self.server.rest('GET', '/riparium/tasks')))

        self.server.rest('PUT', '/connectors/paused/pause')
        self.eventually(lambda: self.tasks('paused')[0]['state'] == 'PAUSED')

        self.server.ctl('topic', 'delete', 'paused', '--yes')
        self.server.rest('PUT', '/connectors/paused/stop')
        self.eventually(lambda: not self.tasks('paused'))
        self.assertEqual(list(self.eventually(lambda: self.objects('topics/paused/')).values()), [b'1\n2\n'])

    def test_s3_sink_uploads_large_objects_in_parts(self):
        values = [os.urandom(600_000) for _ in range(20)]
        self.produce('blobs', values)
        self.create(
            'bytes',
            S3_SINK,
            {
                'topics': 'blobs',
                's3.bucket.name': 'lake',
                'flush.size': '20',
                's3.part.size': str(5 << 20),
                **format_class('ByteArray'),
                **BYTES,
                'format.bytearray.separator': '',
            },
        )
        ((key, body),) = self.eventually(lambda: self.objects('topics/blobs/')).items()
        self.assertTrue(body == b''.join(values))
        self.assertIn('-3', self.s3.head_object(Bucket='lake', Key=key)['ETag'])

    def test_s3_source_restores_what_the_sink_wrote(self):
        self.produce(
            'saved', [{'schema': ENVELOPE, 'payload': change(number)} for number in range(6)], 'abcdef'
        )
        config = {'s3.bucket.name': 'lake', 'topics.dir': 'backup', **format_class('Avro')}
        self.create(
            'backup',
            S3_SINK,
            {
                **config,
                'topics': 'saved',
                'flush.size': '3',
                'value.converter.schemas.enable': 'true',
                'avro.codec': 'snappy',
                'store.kafka.keys': 'true',
                'store.kafka.headers': 'true',
            },
        )
        self.create(
            'restore',
            S3_SOURCE,
            {
                **config,
                's3.poll.interval.ms': '500',
                'transforms': 'copy',
                'transforms.copy.regex': '.+',
                'transforms.copy.type': 'org.apache.kafka.connect.transforms.RegexRouter',
                'transforms.copy.replacement': '$0-copy',
            },
        )
        self.assertEqual(self.consume('saved-copy', 6), [change(number) for number in range(6)])

    def test_s3_source_reads_foreign_files_once_in_any_key_order(self):
        rows = [{'id': number, 'tags': ['a', None], 'place': {'city': 'Hue'}} for number in range(9)]

        def upload(name, part, codec):
            pyarrow('.parquet').write_table(
                pyarrow().Table.from_pylist(part), body := io.BytesIO(), compression=codec
            )
            self.s3.put_object(Bucket='lake', Key=f'drop/{name}.parquet', Body=body.getvalue())

        self.s3.put_object(Bucket='lake', Key='drop/corrupt.parquet', Body=b'not Parquet')
        upload('m', rows[:3], 'snappy')
        config = {
            's3.bucket.name': 'lake',
            'topics.dir': 'drop',
            'mode': 'GENERIC',
            'topic.regex.list': 'files:.*',
            **format_class('Parquet'),
            's3.poll.interval.ms': '500',
            'record.batch.max.size': '2',
        }
        self.create('strict', S3_SOURCE, config)
        self.assertRegex(self.failure('strict'), 'corrupt.parquet.*behavior.on.error')
        self.create('files', S3_SOURCE, {**config, 'behavior.on.error': 'ignore'})
        self.consume('files', 3)
        self.restart('files')
        upload('a', rows[3:6], 'zstd')
        upload('z', rows[6:], 'gzip')
        self.assertEqual(self.consume('files', 9), rows)

    def check_jdbc_source(self, database, name, key_type, more_columns, more_values):
        def ids(mode, count):
            return [row['id'] for row in self.consume(f'{name}-{mode}-items', count)]

        database.sql(
            f'CREATE TABLE items (id {key_type} PRIMARY KEY, changed TIMESTAMP(6) NOT NULL, price '
            'NUMERIC(8, 2) DEFAULT 12.34, '
            "day DATE DEFAULT '1970-01-03', clock TIME DEFAULT '00:00:02', paid BOOLEAN DEFAULT TRUE, "
            f'missing INT, {more_columns})',
            'INSERT INTO items (changed) VALUES ' + ', '.join(["('2020-01-01 00:00:00.000123')"] * 3),
        )

        config = {
            'connection.url': database.url,
            'connection.user': database.user,
            'connection.password': database.password,
            'poll.interval.ms': '1000',
            'batch.max.rows': '2',
            'timestamp.column.name': 'changed',
            'connection.backoff.ms': '1000',
        }
        modes = {
            'bulk': {'table.whitelist': 'items', 'transaction.isolation.mode': 'READ_COMMITTED'},
            'id': {'mode': 'incrementing', 'tasks.max': '2'},
            'both': {'mode': 'timestamp+incrementing'},
            'time': {
                'mode': 'timestamp',
                'table.include.list': r'\w+\.it.*',
                'table.exclude.list': 'items',
            },  # Only whole names match.
            'query': {
                'mode': 'incrementing',
                'incrementing.column.name': 'id',
                'topic.prefix': f'{name}-query-items',
                'query': 'SELECT id, price FROM items WHERE id > 2;',
                'numeric.mapping': 'best_fit',
            },
        }
        for mode, more in modes.items():
            self.create(f'{name}-{mode}', JDBC, {**config, 'topic.prefix': f'{name}-{mode}-', **more})

        self.assertEqual(ids('bulk', 6), [1, 2, 3] * 2)
        self.assertEqual(
            self.consume(f'{name}-id-items', 3)[0],
            {
                'id': 1,
                'changed': 1577836800000,
                'price': 'BNI=',
                'day': 2,
                'clock': 2000,
                'paid': True,
                'missing': None,
                **more_values,
            },
        )
        for mode in 'id', 'time', 'both':
            self.assertCountEqual(ids(mode, 3), [1, 2, 3])
            self.restart(f'{name}-{mode}')

        database.sql(
            "UPDATE items SET changed = '2021-01-01' WHERE id = 2",
            'INSERT INTO items (changed) VALUES (CURRENT_TIMESTAMP)',
        )
        self.assertEqual(
            [ids('id', 4), ids('time', 5)[3:], ids('both', 5)], [[1, 2, 3, 4], [2, 4], [1, 2, 3, 2, 4]]
        )

        database.stop()
        self.eventually(
            lambda: 'Check that the database is running' in str(self.server.rest('GET', '/riparium/tasks'))
        )

        database.start()
        database.sql('INSERT INTO items (id, changed) VALUES (5, CURRENT_TIMESTAMP)')
        self.assertEqual(
            self.consume(f'{name}-query-items', 3), [{'id': number, 'price': 12.34} for number in (3, 4, 5)]
        )

        self.create(f'{name}-denied', JDBC, {**config, 'connection.password': 'wrong'})
        self.assertIn('Check connection.user and connection.password', self.failure(f'{name}-denied'))

    def test_jdbc_source_with_postgresql(self):
        self.check_jdbc_source(
            self.enterContext(PostgreSql()),
            'pg',
            'SERIAL',
            "doc JSONB DEFAULT '[1]', raw BYTEA DEFAULT 'a', free NUMERIC DEFAULT 1.5",
            {'doc': '[1]', 'raw': 'YQ==', 'free': '1.5'},
        )

    def test_jdbc_source_with_mysql(self):
        self.check_jdbc_source(
            self.enterContext(MySql()),
            'my',
            'INT AUTO_INCREMENT',
            "big INT UNSIGNED DEFAULT 4000000000, raw VARBINARY(4) DEFAULT 'a', born YEAR DEFAULT 1971, "
            'level TINYINT(2) DEFAULT 5',
            {'big': 4_000_000_000, 'raw': 'YQ==', 'born': 365, 'level': 5},
        )

    def test_http_sink_retries_and_uses_the_dead_letter_queue(self):
        url, received = self.receiver('http')
        self.produce('hooks', [{'n': 1}, 'poison', {'n': 2}], 'abc')
        self.create(
            'http',
            'io.riparium.connect.http.HttpSinkConnector',
            {
                'topics': 'hooks',
                'http.api.url': url + '/${topic}/${key}',
                'retry.backoff.ms': '100',
                'auth.type': 'BASIC',
                'connection.user': 'me',
                'connection.password': 'secret',
                **dead_letters('hooks-dead'),
            },
        )
        self.eventually(lambda: len(received) >= 2)
        basic = 'Basic ' + base64.b64encode(b'me:secret').decode()
        self.assertEqual(received, [('/hooks/a', basic, '{"n":1}'), ('/hooks/c', basic, '{"n":2}')])
        self.assertEqual(self.consume('hooks-dead', 1), ['poison'])

    def test_a_batch_that_is_retried_during_a_recreation_sets_no_offset_in_the_new_topic(self):
        def offsets():
            return [it['offset'] for it in self.server.rest('GET', '/connectors/retried/offsets')['offsets']]

        url, received = self.receiver('http')

        with mock.patch.object(Receiver, 'is_down', True):
            self.produce('retried', [1, 2])
            self.create(
                'retried',
                'io.confluent.connect.http.HttpSinkConnector',
                {'topics': 'retried', 'http.api.url': url, 'retry.backoff.ms': '100', 'max.retries': '1000'},
            )
            self.eventually(lambda: 'Retry ' in str(self.server.rest('GET', '/riparium/tasks')))

            pid = self.server.workers()[0]['pid']
            os.kill(pid, signal.SIGSTOP)  # The consumer must not see a missing topic.
            try:
                self.server.ctl('topic', 'delete', 'retried', '--yes')
                self.server.ctl('topic', 'create', 'retried', '--partitions', '1')
            finally:
                os.kill(pid, signal.SIGCONT)

            self.eventually(lambda: offsets() == [{'kafka_offset': 0}])

        self.eventually(lambda: len(received) == 2)
        self.server.rest('PUT', '/connectors/retried/stop')
        self.eventually(lambda: not self.tasks('retried'))

        self.produce('retried', [3, 4, 5])
        self.server.rest('PUT', '/connectors/retried/resume')
        self.eventually(lambda: received[-1][2] == '5')
        self.assertEqual([body for _, _, body in received], list('12345'))

    def test_splunk_sink_validates_certificates_unless_disabled(self):
        url, received = self.receiver('https')
        self.produce('audit', [{'user': 'me'}])
        config = {
            'topics': 'audit',
            'splunk.hec.uri': url,
            'splunk.hec.token': 'secret',
            'splunk.indexes': 'main',
            'splunk.hec.use.record.timestamp': 'false',
            'splunk.hec.json.event.enrichment': 'team=data',
        }
        self.create('untrusted', 'com.splunk.kafka.connect.SplunkSinkConnector', config)
        self.assertIn('splunk.hec.ssl.trust.store.path', self.failure('untrusted'))
        self.create(
            'splunk',
            'com.splunk.kafka.connect.SplunkSinkConnector',
            {**config, 'splunk.hec.ssl.validate.certs': 'false'},
        )
        self.assertEqual(
            self.eventually(lambda: received),
            [
                (
                    '/services/collector/event',
                    'Splunk secret',
                    '{"event":{"user":"me"},"index":"main","fields":{"team":"data"}}',
                )
            ],
        )

    def test_opensearch_sink_replaces_merges_and_deletes(self):
        search = self.enterContext(OpenSearch())
        for method, first in ('insert', {'m': 3}), ('upsert', {'n': 1, 'm': 3}):

            def documents():
                found = search.request('POST', f'/{method}/_mget', {'ids': list('abcd')})['docs']
                return {each['_id']: each['_source'] for each in found if each.get('found')}

            self.produce(
                method, [{'n': 1}, {'n': 2}, {'m': 3}, None, {'n': 'text'}, None, {'n': 4}], 'ababcxd'
            )
            self.create(
                method,
                'io.confluent.connect.elasticsearch.ElasticsearchSinkConnector',
                {
                    'topics': method,
                    'connection.url': search.url,
                    'write.method': method,
                    'behavior.on.null.values': 'delete',
                    'read.timeout.ms': '60000',
                    **dead_letters(f'{method}-dead'),
                },
            )
            self.assertEqual(self.consume(f'{method}-dead', 1), [{'n': 'text'}])
            self.eventually(lambda: 'd' in documents())
            self.assertEqual(documents(), {'a': first, 'd': {'n': 4}})
        self.check_that_opensearch_gets_a_recreated_topic(search)

    def check_that_opensearch_gets_a_recreated_topic(self, search):
        def numbers(index):
            with contextlib.suppress(
                urllib.error.HTTPError
            ):  # A new index returns 503 until its shard has started.
                return sorted(
                    hit['_source']['n']
                    for hit in search.request('POST', f'/{index}*/_search', {})['hits']['hits']
                )

        for topic in 'keyed', 'unkeyed':
            self.produce(topic, [{'n': 1}, {'n': 2}], 'aa', timestamp=1)
        self.create(
            'recreated',
            'io.riparium.connect.opensearch.OpenSearchSinkConnector',
            {'topics': 'keyed,unkeyed', 'topic.key.ignore': 'unkeyed', 'connection.url': search.url},
        )
        self.eventually(lambda: (numbers('keyed'), numbers('unkeyed')) == ([2], [1, 2]))
        for topic in 'keyed', 'unkeyed':
            self.server.ctl('topic', 'delete', topic, '--yes')
            self.server.ctl('topic', 'create', topic)
            self.produce(topic, [{'n': 3}], 'a', timestamp=1)
        self.eventually(lambda: (numbers('keyed'), numbers('unkeyed')) == ([3], [1, 2, 3]))

    def test_kinesis_source_follows_a_split(self):
        def put(*numbers):
            kinesis.put_records(
                StreamName='ticks',
                Records=[{'Data': str(number), 'PartitionKey': str(number)} for number in numbers],
            )

        kinesis = self.account.client('kinesis')
        kinesis.create_stream(StreamName='ticks', ShardCount=1)
        put(0, 1)
        for topic, position in ('ticks', 'TRIM_HORIZON'), ('late-ticks', 'AT_TIMESTAMP'):
            self.create(
                topic,
                'io.confluent.connect.kinesis.KinesisSourceConnector',
                {
                    'kinesis.stream': 'ticks',
                    'kafka.topic': topic,
                    'kinesis.region': 'US_EAST_1',
                    **BYTES,
                    'kinesis.position': position,
                    'kinesis.shard.timestamp.ms': str(time.time_ns() // 10**6),
                },
            )
            self.consume('ticks', 2)
            self.restart('ticks')
        put(2)
        self.assertEqual([self.consume('ticks', 3), self.consume('late-ticks', 1)], [[0, 1, 2], [2]])
        kinesis.split_shard(
            StreamName='ticks', ShardToSplit='shardId-000000000000', NewStartingHashKey=str(2**127)
        )
        put(*range(3, 20))
        self.assertCountEqual(self.consume('ticks', 20), range(20))
        self.assertCountEqual(self.consume('late-ticks', 18), range(2, 20))

    def test_dynamodb_source_takes_a_snapshot_and_follows_changes(self):
        dynamodb = self.account.client('dynamodb')
        dynamodb.create_table(
            TableName='carts',
            KeySchema=[{'AttributeName': 'id', 'KeyType': 'HASH'}],
            BillingMode='PAY_PER_REQUEST',
            AttributeDefinitions=[{'AttributeName': 'id', 'AttributeType': 'N'}],
        )
        for number in '123':
            dynamodb.put_item(TableName='carts', Item={'id': {'N': number}})

        self.create(
            'carts',
            'io.riparium.connect.dynamodb.DynamoDbSourceConnector',
            {'dynamodb.table.includelist': 'carts', 'dynamodb.snapshot.max.poll.records': '2'},
        )
        self.assertIn('Enable DynamoDB Streams', self.failure('carts'))

        dynamodb.update_table(
            TableName='carts',
            StreamSpecification={'StreamEnabled': True, 'StreamViewType': 'NEW_AND_OLD_IMAGES'},
        )
        self.restart('carts')
        self.consume('carts', 3)

        dynamodb.put_item(
            TableName='carts',
            Item={'id': {'N': '1'}, 'lines': {'L': [{'M': {'n': {'N': '100'}}}, {'SS': ['a']}]}},
        )
        self.consume('carts', 4)

        self.restart('carts')
        dynamodb.delete_item(TableName='carts', Key={'id': {'N': '2'}})

        events = [(event['op'], event['before'], event['after']) for event in self.consume('carts', 5)]
        self.assertCountEqual(events[:3], [('r', None, f'{{"id":{number}}}') for number in '123'])
        self.assertEqual(
            events[3:], [('u', '{"id":1}', '{"id":1,"lines":[{"n":100},["a"]]}'), ('d', '{"id":2}', None)]
        )

        # An offset that is 25 hours old stands for a quiet day.
        self.server.rest('PUT', '/connectors/carts/stop')
        self.eventually(lambda: not self.tasks('carts'))
        offsets = self.server.rest('GET', '/connectors/carts/offsets')
        (changes,) = (each['offset'] for each in offsets['offsets'] if 'changes' in each['partition'])
        changes['read_until_ms'] -= 25 * 3_600_000
        self.eventually(
            lambda: 'error_code' not in self.server.rest('PATCH', '/connectors/carts/offsets', offsets)
        )
        self.restart('carts')
        self.eventually(lambda: 'table carts dates from' in str(self.server.rest('GET', '/riparium/tasks')))
        dynamodb.put_item(TableName='carts', Item={'id': {'N': '4'}})
        self.assertEqual(self.consume('carts', 6)[5]['op'], 'c')

        self.restart('carts', reset=True)
        self.assertEqual([event['op'] for event in self.consume('carts', 9)[6:]], ['r', 'r', 'r'])

    def test_cloudwatch_source_resumes_within_a_millisecond_and_finds_late_events_and_new_streams(self):
        def put(stream, messages, age_ms=0):
            logs.put_log_events(
                logGroupName='shop/app',
                logStreamName=stream,
                logEvents=[{'timestamp': now - age_ms, 'message': each} for each in messages],
            )

        logs, now = self.account.client('logs'), time.time_ns() // 10**6
        logs.create_log_group(logGroupName='shop/app')
        logs.create_log_stream(logGroupName='shop/app', logStreamName='one')
        put('one', 'ab')
        self.create(
            'logs',
            'io.confluent.connect.aws.cloudwatch.AwsCloudWatchSourceConnector',
            {'aws.cloudwatch.log.group': 'shop/app'},
        )
        self.consume('shop_app.one', 2)
        self.restart('logs')
        put('one', 'c')
        self.assertEqual(self.consume('shop_app.one', 3), list('abc'))
        put('one', 'x', age_ms=600_000)
        self.assertCountEqual(self.consume('shop_app.one', 4), 'abcx')
        logs.create_log_stream(logGroupName='shop/app', logStreamName='two')
        put('two', 'd')
        self.assertEqual(self.consume('shop_app.two', 1), ['d'])


if __name__ == '__main__':
    database_servers.download(MySql, PostgreSql, OpenSearch)
    unittest.main()
