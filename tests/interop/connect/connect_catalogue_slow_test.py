"""The catalogue's third-party plugins and Riparium's converters move records, with the configurations of the
user guide.
"""

import base64
import contextlib
import io
import json
import os
import pathlib
import shlex
import sqlite3
import sys
import unittest

from harness import (
    serializers,
)  # First, so that the current confluent-kafka is loaded instead of the system's.
from harness import aws, aws_emulator, database_servers, guide, registries
from harness.connect_case import ConnectCase
from harness.database_servers import MongoDb, MySql, PostgreSql
from harness.server import Folder, Server

import fastavro  # The module serializers adds it to the path.

registries.OPTIONAL_WHEELS['pyarrow'] = 'pyarrow==27.0.0'
PLUGINS = (
    'debezium-postgres',
    'debezium-mysql',
    'debezium-jdbc',
    'mongodb',
    'iceberg',
    'snowflake',
    'riparium-converters',
)
CONFLUENTS_AVRO = (
    'io.confluent.connect.avro.AvroConverter'  # The Snowflake plugin contains it, so it is not replaced.
)
CONVERTERS = {
    'AVRO': 'io.riparium.connect.converters.AvroConverter',
    'JSON': 'io.confluent.connect.json.JsonSchemaConverter',
    'PROTOBUF': 'io.confluent.connect.protobuf.ProtobufConverter',
}


def setUpModule():
    database_servers.download(MongoDb, MySql, PostgreSql)
    sys.path.append(str(registries.toolchain('pyarrow')))


def recipe(name):
    """Returns the configuration that the user guide gives the connector `name`."""
    lines = (guide.FOLDER / 'connect-recipes.md').read_text().replace('\\\n', '').splitlines()
    (command,) = (line for line in lines if line.startswith(f'ripariumctl connector create {name} '))
    return dict(word.split('=', 1) for word in shlex.split(command) if '=' in word)


def iceberg_rows(catalog, read):
    """Returns the rows of the current snapshot of the catalog's only table. `read` returns the bytes at a
    location.
    """
    from pyarrow import parquet

    with contextlib.closing(sqlite3.connect(catalog)) as database:
        ((location,),) = database.execute('SELECT metadata_location FROM iceberg_tables')
    manifests = fastavro.reader(
        io.BytesIO(read(json.loads(read(location))['snapshots'][-1]['manifest-list']))
    )
    files = [
        entry['data_file']['file_path']
        for manifest in manifests
        for entry in fastavro.reader(io.BytesIO(read(manifest['manifest_path'])))
    ]
    return sorted(
        (row for file in files for row in parquet.ParquetFile(io.BytesIO(read(file))).read().to_pylist()),
        key=lambda row: row['id'],
    )


class PluginsWithOwnClients:
    """Tests of the plugins that create Kafka clients, which run on a plaintext and on a secured cluster."""

    def test_mysql_is_captured_with_the_keys_of_debezium_1(self):
        mysql = self.enterContext(MySql())
        mysql.sql(
            'CREATE TABLE customers (id INT PRIMARY KEY, name TEXT)',
            "INSERT INTO customers VALUES (1, 'Ann')",
            'CREATE TABLE ignored (id INT PRIMARY KEY)',
            'INSERT INTO ignored VALUES (1)',
        )
        self.create('mysql-cdc', recipe('mysql-cdc') | {'database.port': mysql.port})

        def changes():
            return {tuple(row.values()) for row in self.values('mysql.shop.customers')}

        self.eventually(changes, {(1, 'Ann', 'false')})
        self.server.rest(
            'POST', '/connectors/mysql-cdc/tasks/0/restart'
        )  # The task reads its schema history again.
        mysql.sql("UPDATE customers SET name = 'Bình'", 'DELETE FROM customers')
        self.eventually(changes, {(1, 'Ann', 'false'), (1, 'Bình', 'false'), (1, 'Bình', 'true')})
        self.assertNotIn('ignored', self.server.ctl('topic', 'list', '--names'))
        self.assertIn(
            'database.server.name is from Debezium 1.x',
            self.server.rest('GET', '/connectors/mysql-cdc/config')['riparium.notices'],
        )

    def test_mirrormaker_copies_a_topic(self):
        east = self.enterContext(Server('--preset', 'single'))
        ctl = serializers.Ripariumctl(east, east.ready['data_dir'])
        ctl.run('produce', ctl.create_topic('payments'), text=''.join(f'{number}\n' for number in range(100)))
        self.create('mirror', recipe('mirror') | {'source.cluster.bootstrap.servers': east.bootstrap})
        self.eventually(lambda: self.values('east.payments'), list(range(100)))
        self.server.rest(
            'DELETE', '/connectors/mirror'
        )  # Its task can stop only while the other cluster runs.
        self.eventually(lambda: self.server.rest('GET', '/riparium/tasks'), [])

    def check_iceberg(self, settings, read):
        rows, catalog = [{'id': number, 'kind': 'click'} for number in range(100)], self.folder / 'iceberg.db'
        self.create_topic('control-iceberg')
        self.create_topic('events', *map(json.dumps, rows))
        self.create(
            'iceberg-sink',
            recipe('iceberg-sink') | {'iceberg.catalog.uri': f'jdbc:sqlite:{catalog}'} | settings,
        )
        self.eventually(lambda: iceberg_rows(catalog, read), rows)


class PlaintextCluster(PluginsWithOwnClients, ConnectCase):
    @classmethod
    def setUpClass(cls):
        cls.serve('--preset', 'single', plugins=PLUGINS)
        cls.python = serializers.Python(cls.server)

    def produce(self, topic, value):
        self.create_topic(topic)
        producer = serializers.Producer({'bootstrap.servers': self.server.bootstrap})
        producer.produce(topic, value)
        self.assertEqual(producer.flush(60), 0)

    def first_value(self, topic):
        with serializers.Consumer(
            {'bootstrap.servers': self.server.bootstrap, 'group.id': topic}
        ) as consumer:
            consumer.assign([serializers.TopicPartition(topic, 0, 0)])
            return consumer.poll(5).value()

    def test_a_postgresql_table_is_replicated_through_each_converter(self):
        postgres = self.enterContext(PostgreSql())
        postgres.sql(
            'CREATE TABLE orders (id INT PRIMARY KEY, item TEXT, price NUMERIC(9, 2), day DATE, at '
            'TIMESTAMP, paid BOOLEAN, '
            'quantity SMALLINT NOT NULL DEFAULT 1, photo BYTEA)',
            "INSERT INTO orders SELECT n, 'đèn', n * 1.25, '2026-01-02', '2026-01-02 03:04:05.678901', n > "
            "5, n, '\\x00ff' "
            'FROM generate_series(1, 20) n',
        )

        for kind, converter in CONVERTERS.items():
            name, both = (
                kind.lower(),
                {
                    'key.converter': converter,
                    'value.converter': converter,
                    'value.converter.optional.for.nullables': 'true',
                },
            )
            self.create(
                f'{name}-cdc',
                recipe('postgres-cdc')
                | both
                | {
                    'database.port': postgres.port,
                    'topic.prefix': name,
                    'slot.name': name,
                    'publication.name': name,
                },
            )
            self.create(
                f'{name}-sink',
                recipe('jdbc-sink')
                | both
                | {
                    'connection.url': postgres.url,
                    'topics': f'{name}.public.orders',
                    'collection.name.format': f'{name}_copy',
                },
            )

        for change in (
            'SELECT 1',
            'INSERT INTO orders (id) VALUES (0); UPDATE orders SET item = NULL WHERE id = 2; DELETE FROM '
            'orders WHERE id = 3',
        ):
            postgres.sql(change)
            for kind in CONVERTERS:
                self.eventually(
                    lambda: postgres.sql(f'TABLE {kind}_copy ORDER BY id'),
                    postgres.sql('TABLE orders ORDER BY id'),
                )

        for kind in CONVERTERS:
            topic = f'{kind.lower()}.public.orders'
            self.assertEqual(self.read_with_python(kind, topic)['after']['item'], 'đèn')
        record = 'avro.public.orders', self.first_value('avro.public.orders')
        self.assertEqual(
            self.read_with(CONFLUENTS_AVRO, *record), self.read_with(CONVERTERS['AVRO'], *record)
        )

        postgres.stop()
        self.eventually(
            lambda: [
                'refused' in task['lastError']
                for task in self.server.rest('GET', '/riparium/tasks')
                if task['connector'] == 'avro-cdc'
            ],
            [True],
            may_fail=True,
        )

    def read_with(self, converter, topic, record):
        ((stage,),) = self.server.rest(
            'POST',
            '/riparium/preview',
            {
                'config': {
                    'value.converter': converter,
                    'value.converter.schema.registry.url': self.python.url,
                },
                'topic': topic,
                'records': [{'value': base64.b64encode(record).decode()}],
            },
        )
        self.assertIsNone(stage['error'])
        return json.loads(stage['value'])

    def read_with_python(self, kind, topic):
        """Reads a record whose schema the converter generated."""
        record = self.first_value(topic)
        if kind != 'PROTOBUF':
            return self.python.read(kind, topic, record)
        return self.python.read(
            kind, topic, record, message=self.python.registered_message(serializers.schema_id(record))
        )

    def test_a_configuration_for_confluents_jdbc_sink_writes_to_mysql(self):
        mysql = self.enterContext(MySql())
        self.produce('to-mysql', self.python.write('AVRO', 'to-mysql', serializers.ORDER))
        self.create(
            'to-mysql',
            {
                'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector',
                'topics': 'to-mysql',
                'value.converter': CONVERTERS['AVRO'],
                'connection.url': mysql.url,
                'connection.user': mysql.user,
                'connection.password': mysql.password,
                'auto.create': 'true',
                'table.name.format': 'states',
                'pk.mode': 'record_value',
                'pk.fields': 'id',
                'fields.whitelist': 'id,state',
            },
        )
        self.eventually(lambda: mysql.sql('SELECT * FROM states'), [('đơn-1', 'PAID')])

    def test_converters_read_pythons_records_with_references(self):
        for kind, converter in CONVERTERS.items():
            with self.subTest(kind):
                record = self.python.write(kind, f'from-{kind}', serializers.ORDER)
                self.assertEqual(self.read_with(converter, f'from-{kind}', record), serializers.ORDER)

    def test_python_reads_records_written_with_its_latest_schema(self):
        mongo = self.enterContext(MongoDb())
        self.enterContext(mongo.client()).shop.orders.insert_one(dict(serializers.ORDER))

        schema = json.loads(serializers.sources('AVRO')['schema'])
        types = {'total': json.loads(serializers.sources('AVRO')['reference']), 'state': 'string'}
        schema['fields'] = [
            {'name': field['name'], 'type': types.get(field['name'], field['type'])}
            for field in schema['fields']
        ]

        for kind, converter in CONVERTERS.items():
            topic = f'{kind}.shop.orders'
            self.python.write(kind, topic, serializers.ORDER)
            self.create(
                topic,
                recipe('mongodb-source')
                | {
                    'connection.uri': mongo.url,
                    'collection': 'orders',
                    'topic.prefix': kind,
                    'output.format.value': 'schema',
                    'output.schema.value': json.dumps(schema),
                    'value.converter': converter,
                    'value.converter.auto.register.schemas': 'false',
                    'value.converter.use.latest.version': 'true',
                },
            )
            self.eventually(lambda: self.python.read(kind, topic, self.first_value(topic)), serializers.ORDER)
            self.assertEqual(self.python.client().get_versions(f'{topic}-value'), [1])

    def test_a_mongodb_collection_is_copied(self):
        mongo = self.enterContext(MongoDb())
        shop = self.enterContext(mongo.client()).shop
        shop.products.insert_many({'_id': number, 'tags': ['new']} for number in range(20))
        for name in 'mongodb-source', 'mongodb-sink':
            self.create(name, recipe(name) | {'connection.uri': mongo.url})
        self.eventually(lambda: shop.products_copy.count_documents({}), 20)
        shop.products.update_one({'_id': 3}, {'$set': {'tags': ['sold']}})
        self.eventually(
            lambda: list(shop.products_copy.find().sort('_id')), list(shop.products.find().sort('_id'))
        )

    def test_iceberg_commits_to_a_folder(self):
        self.check_iceberg(
            {'iceberg.catalog.warehouse': f'{self.folder}/warehouse'},
            lambda path: pathlib.Path(path).read_bytes(),
        )

    def test_snowflake_loads_and_rejects_a_malformed_key(self):
        result = self.server.rest(
            'PUT',
            '/connector-plugins/SnowflakeSinkConnector/config/validate',
            recipe('snowflake-sink') | {'name': 'a'},
        )
        self.assertIn('configs', result)
        self.assertEqual(
            [key['value']['name'] for key in result['configs'] if key['value']['errors']],
            ['snowflake.private.key'],
        )


class SecuredCluster(PluginsWithOwnClients, ConnectCase):
    @classmethod
    def setUpClass(cls):
        account = aws.Account(cls.enterClassContext(Folder()))
        account.environment = {**os.environ, 'XDG_CACHE_HOME': aws_emulator.cache_home()}
        cls.s3 = cls.enterClassContext(account).client('s3')
        cls.serve(
            '--preset',
            'single',
            '--listeners',
            'scram',
            plugins=PLUGINS,
            variables={
                **account.root,
                'AWS_ENDPOINT_URL': account.endpoint,
                'RIPARIUM_CONNECT_VALUE_CONVERTER': CONVERTERS['PROTOBUF'],
            },
        )

    def test_iceberg_commits_to_s3(self):
        self.s3.create_bucket(Bucket='lake')
        self.check_iceberg(
            {
                'iceberg.catalog.warehouse': 's3://lake/tables',
                'iceberg.catalog.io-impl': 'org.apache.iceberg.aws.s3.S3FileIO',
            },
            lambda url: self.s3.get_object(Bucket='lake', Key=url.removeprefix('s3://lake/'))['Body'].read(),
        )

    def test_the_workers_default_converter_logs_in_to_the_registry_over_tls(self):
        source, copy = self.folder / 'source.txt', self.folder / 'copy.txt'
        source.write_text('one\ntwo\n')

        self.create(
            'file-source', {'connector.class': 'FileStreamSource', 'file': str(source), 'topic': 'lines'}
        )
        self.create(
            'file-sink',
            {
                'connector.class': 'FileStreamSink',
                'file': str(copy),
                'topics': 'lines',
                'value.converter': CONVERTERS['PROTOBUF'],
                'value.converter.schema.registry.url': self.server.ready['schema_registry'],
                'value.converter.basic.auth.credentials.source': 'USER_INFO',
                'value.converter.basic.auth.user.info': 'ann:'
                + self.server.ctl('user', 'create', 'ann').strip(),
                'value.converter.schema.registry.ssl.truststore.type': 'PEM',
                'value.converter.schema.registry.ssl.truststore.location': self.server.ready['ca'],
            },
        )

        self.eventually(copy.read_text, 'one\ntwo\n')


if __name__ == '__main__':
    unittest.main(warnings='ignore')
