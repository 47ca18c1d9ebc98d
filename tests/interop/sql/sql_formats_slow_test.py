"""SQL exchanges Avro, Protobuf and JSON Schema records with the serializers of confluent-kafka, through the
schema registry.
"""

import http.server
import json
import threading
import unittest
import urllib.error
import urllib.request

from harness import (
    serializers,
)  # First, so that the current confluent-kafka is loaded instead of the system's.
from harness.server import Server
from harness.streaming_sql import EARLIEST, TIMEOUT_SECONDS, SqlClient, SqlServer, eventually

from confluent_kafka import Consumer, Producer, TopicPartition

FORMATS = {'AVRO': 'AVRO', 'PROTOBUF': 'PROTOBUF', 'JSON': 'JSON_SR'}
ORDER_ROW = ['đơn-1', {'CURRENCY': 'VND', 'CENTS': -250}, ['a', 'b'], {'lamp': 2}, 'PAID']


class RegistryProxy(http.server.BaseHTTPRequestHandler):
    """Forwards to the server's `target`, or responds with 503 while its `down` is set."""

    def forward(self):
        body = self.rfile.read(int(self.headers.get('Content-Length', 0)))
        if self.server.down:
            self.send_error(503)
            return

        request = urllib.request.Request(
            self.server.target + self.path,
            body or None,
            {'Content-Type': 'application/json'},
            method=self.command,
        )
        try:
            response = urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
                request, timeout=TIMEOUT_SECONDS
            )
        except urllib.error.HTTPError as error:
            response = error

        with response:
            self.send_response(response.status)
            self.end_headers()
            self.wfile.write(response.read())

    do_GET = do_POST = do_DELETE = forward

    def log_message(self, *_):
        pass


class RegistryFormats(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Server('--preset', 'single', '--schema-registry'))
        cls.python = serializers.Python(cls.cluster)
        cls.ctl = serializers.Ripariumctl(cls.cluster, cls.cluster.ready['data_dir'])
        cls.proxy = cls.enterClassContext(http.server.ThreadingHTTPServer(('127.0.0.1', 0), RegistryProxy))
        cls.proxy.target, cls.proxy.down = cls.python.url, False
        threading.Thread(target=cls.proxy.serve_forever).start()
        cls.addClassCleanup(cls.proxy.shutdown)
        cls.sql = cls.enterClassContext(
            SqlServer(
                cls.cluster.bootstrap,
                {'ksql.schema.registry.url': f'http://127.0.0.1:{cls.proxy.server_port}'},
            )
        )

    def produce(self, topic, *values):
        producer = Producer(self.ctl.config)
        for value in values:
            producer.produce(topic, value)
        self.assertEqual(producer.flush(TIMEOUT_SECONDS), 0)

    def record(self, topic, offset):
        with Consumer({**self.ctl.config, 'group.id': topic, 'enable.auto.commit': False}) as consumer:
            consumer.assign([TopicPartition(topic, 0, offset)])
            return consumer.poll(TIMEOUT_SECONDS)

    def create_orders(self, kind, name):
        """Registers the hand-written schema, creates a stream without naming its columns, and returns a
        record for it.
        """
        record = self.python.write(kind, self.ctl.create_topic(name), serializers.ORDER)
        message = ", VALUE_SCHEMA_FULL_NAME = 'shop.Order'" if kind == 'PROTOBUF' else ''
        self.sql.execute(
            f"CREATE STREAM {name} WITH (KAFKA_TOPIC = '{name}', VALUE_FORMAT = '{FORMATS[kind]}'{message});"
        )
        return record

    def test_a_protobuf_decimal_is_inferred_only_with_its_scale(self):
        def create(topic, options):
            schema = (
                'syntax = "proto3"; import "confluent/type/decimal.proto"; '
                f'message Bill {{ confluent.type.Decimal total = 1 {options}; }}'
            )
            SqlClient(self.python.url).rest(
                f'/subjects/{self.ctl.create_topic(topic)}-value/versions',
                {'schemaType': 'PROTOBUF', 'schema': schema},
                {'Content-Type': 'application/json'},
            )
            statement = f"CREATE STREAM {topic} WITH (KAFKA_TOPIC = '{topic}', VALUE_FORMAT = 'PROTOBUF');"
            return self.sql.rest('/ksql', {'ksql': statement})

        self.assertIn('DECIMAL(precision, scale)', create('unscaled', '')['message'])

        parameters = '{key: "precision", value: "9"}, {key: "scale", value: "3"}'
        create('scaled', f'[(confluent.field_meta) = {{params: [{parameters}]}}]')
        with self.sql.query('SELECT * FROM scaled;') as result:
            self.assertIn('DECIMAL(9, 3)', result.header['schema'])

    def test_a_stream_does_not_overtake_a_table_with_a_registry_key(self):
        for kind in FORMATS.values():
            with self.subTest(kind):
                for source, key, name, numbers in (
                    ('TABLE', 'PRIMARY KEY', f'users_{kind}', range(5000)),
                    ('STREAM', 'KEY', f'visits_{kind}', range(4900, 5000)),
                ):
                    self.sql.execute(
                        f"CREATE {source} {name} (k STRING {key}, n INT) WITH (KAFKA_TOPIC = '{name}', "
                        f"KEY_FORMAT = '{kind}', VALUE_FORMAT = 'JSON', PARTITIONS = 3);"
                    )
                    lines = [{'target': name}, *({'k': f'k{n}', 'n': n} for n in numbers)]
                    body = '\n'.join(map(json.dumps, lines)).encode()
                    self.sql.rest('/inserts-stream', body, {'Accept': 'application/json'})

                join = f'visits_{kind} v LEFT JOIN users_{kind} u ON v.k = u.k'
                rows = self.sql.rows(f'SELECT v.n = u.n FROM {join} EMIT CHANGES LIMIT 100;', EARLIEST)
                self.assertEqual(rows, [[True]] * 100)

    def test_hand_written_schemas_with_references_are_read_and_written(self):
        for kind in FORMATS:
            with self.subTest(kind):
                name = f'orders_{kind}'
                self.produce(name, self.create_orders(kind, name), b'unreadable')
                self.assertEqual(
                    self.sql.rows(f'SELECT id, total, tags, counts, state FROM {name};'), [ORDER_ROW]
                )
                self.assertIn('đơn-1', str(self.sql.rows(f"PRINT '{name}' FROM BEGINNING LIMIT 1;")))

                inferred = self.sql.rest('/riparium/infer', {'topic': name})
                self.sql.execute(inferred['statement'])
                self.sql.execute(f"""INSERT INTO {inferred['name']} (id, total, tags, counts, state)
                                     VALUES ('đơn-1', STRUCT(currency := 'VND', cents := -250), ARRAY['a', 'b'], MAP('lamp' := 2), 'PAID');""")
                self.assertEqual(
                    self.python.read(kind, name, self.record(name, 2).value()), serializers.ORDER
                )
                refusal = self.sql.rest('/ksql', {'ksql': f"INSERT INTO {name} (state) VALUES ('LOST');"})
                self.assertEqual(refusal['error_code'], 40001, refusal)
                self.assertEqual(self.python.client().get_versions(f'{name}-value'), [1])

    def test_sinks_register_and_delete_their_schemas(self):
        self.produce('sales', self.create_orders('AVRO', 'sales'))
        for kind, name in FORMATS.items():
            with self.subTest(kind):
                sink = f'SINK_{kind}'
                self.sql.execute(
                    f"""CREATE TABLE {sink} WITH (FORMAT = '{name}')
                                     AS SELECT id, state, SUM(total->cents) AS cents FROM sales GROUP BY id, state;""",
                    EARLIEST,
                )

                record = self.record(sink, 0)
                for data, expected in (
                    (record.key(), {'ID': 'đơn-1', 'STATE': 'PAID'}),
                    (record.value(), {'CENTS': -250}),
                ):
                    message = (
                        self.python.registered_message(serializers.schema_id(data))
                        if kind == 'PROTOBUF'
                        else None
                    )
                    self.assertEqual(self.python.read(kind, sink, data, message=message), expected)
                self.assertEqual(
                    self.sql.rows(f"SELECT cents FROM {sink} WHERE id = 'đơn-1' AND state = 'PAID';"),
                    [[-250]],
                )

                self.sql.execute(f'DROP TABLE {sink} DELETE TOPIC;')
                self.assertEqual(
                    [subject for subject in self.python.client().get_subjects() if sink in subject], []
                )

    def test_logical_types_survive_and_a_column_can_be_added(self):
        for name in FORMATS.values():
            with self.subTest(name):
                options = f"WITH (KAFKA_TOPIC = 'typed_{name}', PARTITIONS = 1, VALUE_FORMAT = '{name}')"
                self.sql.execute(f"""CREATE STREAM typed_{name} (n DECIMAL(4, 2), d DATE, t TIME, ts TIMESTAMP) {options};
                                     INSERT INTO typed_{name} VALUES (1.5, '2026-05-04', '12:30:01', '2026-05-04T12:30:01.123');
                                     ALTER STREAM typed_{name} ADD COLUMN s STRING;
                                     INSERT INTO typed_{name} (s) VALUES ('new');
                                     CREATE STREAM inferred_{name} {options};""")

                self.assertEqual(
                    self.sql.rows(f'SELECT * FROM inferred_{name};'),
                    [[1.5, '2026-05-04', '12:30:01', '2026-05-04T12:30:01.123', None], [None] * 4 + ['new']],
                )

    def test_no_record_is_skipped_while_the_registry_is_down(self):
        record = self.create_orders('AVRO', 'encoded')
        _, *created = (
            self.sql.execute("""CREATE STREAM plain (id STRING) WITH (KAFKA_TOPIC = 'plain', PARTITIONS = 1, VALUE_FORMAT = 'JSON');
                                          CREATE STREAM reader WITH (VALUE_FORMAT = 'JSON') AS SELECT id FROM encoded;
                                          CREATE STREAM writer WITH (VALUE_FORMAT = 'AVRO') AS SELECT id FROM plain;""")
        )

        self.proxy.down = True
        try:
            self.produce('encoded', record)
            self.produce('plain', b'{"id": "p"}')
            for entity in created:
                eventually(
                    lambda: (
                        'schema registry'
                        in str(self.sql.queries()[entity['commandStatus']['queryId']].get('error'))
                    ),
                    True,
                )
        finally:
            self.proxy.down = False

        self.assertEqual(self.record('READER', 0).value().decode(), '{"ID":"đơn-1"}')
        self.assertEqual(self.python.read('AVRO', 'WRITER', self.record('WRITER', 0).value()), {'ID': 'p'})


if __name__ == '__main__':
    unittest.main(warnings='ignore')  # The registry client leaves its sockets to the garbage collector.
