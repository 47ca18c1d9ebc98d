"""A configuration for Confluent's JDBC sink keeps its meaning in PostgreSQL, although Debezium's sink runs
it.
"""

import json
import time
import unittest

from harness import database_servers
from harness.connect_case import ConnectCase
from harness.database_servers import PostgreSql

SINK = 'io.confluent.connect.jdbc.JdbcSinkConnector'
FIELDS = [
    {'field': 'seatNo', 'type': 'int32'},
    {'field': 'op', 'type': 'string', 'optional': True, 'default': 'unknown'},
]


def setUpModule():
    database_servers.download(PostgreSql)


def row(seat, op=None):
    return json.dumps({'schema': {'type': 'struct', 'fields': FIELDS}, 'payload': {'seatNo': seat, 'op': op}})


class JdbcSink(ConnectCase):
    @classmethod
    def setUpClass(cls):
        cls.serve('--preset', 'single', plugins=('debezium-jdbc',))
        cls.postgres = cls.enterClassContext(PostgreSql())

    def config(self, topic):
        return {
            'connector.class': SINK,
            'topics': topic,
            'connection.url': self.postgres.url,
            'connection.user': self.postgres.user,
            'connection.password': self.postgres.password,
            'key.converter': 'org.apache.kafka.connect.storage.StringConverter',
            'value.converter': 'org.apache.kafka.connect.json.JsonConverter',
        }

    def sink(self, topic, settings, *records):
        """Each record is a key and a value. An empty value is a tombstone."""
        self.create_topic(topic)
        for key, value in records or [('a', row(1, 'd'))]:
            self.server.ctl(
                'produce', topic, '--key', key, *(() if value else ('--tombstone',)), stdin=f'{value}\n'
            )
        self.create(
            topic, {key: value for key, value in (self.config(topic) | settings).items() if value is not None}
        )

    def expect_rows(self, table, *rows):
        self.eventually(lambda: self.postgres.sql(f'SELECT * FROM {table} ORDER BY 1'), list(rows))

    def expect_failure(self, name, text):
        self.eventually(
            lambda: text in str(self.server.rest('GET', f'/connectors/{name}/status')), True, may_fail=True
        )
        self.server.rest('DELETE', f'/connectors/{name}')

    def test_names_keep_their_case_and_a_dot_selects_the_schema(self):
        self.postgres.sql('CREATE SCHEMA "Hall"', 'CREATE TABLE "Hall"."Seats" ("seatNo" INT, op TEXT)')
        self.sink('Hall.Seats', {}, ('a', row(1, 'd')), ('b', row(2)))
        self.expect_rows('"Hall"."Seats"', ('1', 'd'), ('2', 'unknown'))

    def test_names_can_be_unquoted_and_nulls_kept(self):
        self.sink(
            'Plain',
            {
                'auto.create': 'true',
                'quote.sql.identifiers': 'NEVER',
                'table.name.format': 'All_${topic}',
                'replace.null.with.default': 'false',
                'value.converter.replace.null.with.default': 'false',
            },
            ('a', row(1)),
        )
        self.expect_rows('(SELECT seatno, op IS NULL FROM all_plain) t', ('1', 't'))

    def test_creating_and_altering_are_allowed_separately(self):
        self.postgres.sql('CREATE TABLE fixed ("seatNo" INT)', 'CREATE TABLE growing ("seatNo" INT)')
        self.sink('fixed', {'auto.create': 'true'})
        self.expect_failure('fixed', 'Set auto.evolve=true')
        self.sink('absent', {'auto.evolve': 'true'})
        self.expect_failure('absent', 'Set auto.create=true')
        self.sink('growing', {'auto.evolve': 'true'})
        self.expect_rows('growing', ('1', 'd'))
        self.assertEqual(
            self.postgres.sql(
                'SELECT table_name, count(*) FROM information_schema.columns '
                "WHERE table_name IN ('fixed', 'absent') GROUP BY 1"
            ),
            [('fixed', '1')],
        )

    def test_a_string_key_updates_and_deletes_its_row(self):
        self.sink(
            'tickets',
            {
                'auto.create': 'true',
                'insert.mode': 'UPSERT',
                'pk.mode': 'record_key',
                'pk.fields': 'holder',
                'delete.enabled': 'true',
                'fields.whitelist': 'seatNo',
            },
            ('a', row(1)),
            ('b', row(2)),
            ('a', row(3)),
            ('b', ''),
        )
        self.expect_rows('tickets', ('a', '3'))

    def test_the_key_can_be_the_position_in_kafka(self):
        self.sink('positions', {'auto.create': 'true', 'pk.mode': 'kafka'})
        self.expect_rows('positions', ('positions', '0', '0', '1', 'd'))

    def test_the_login_can_be_in_the_url(self):
        self.sink(
            'login',
            {
                'auto.create': 'true',
                'connection.user': None,
                'connection.password': None,
                'connection.url': f'{self.postgres.url}?user={self.postgres.user}&'
                f'password={self.postgres.password}',
            },
        )
        self.expect_rows('login', ('1', 'd'))
        stored = self.server.rest('GET', '/connectors/login/config')
        self.assertEqual(
            [key for key, value in stored.items() if self.postgres.password in value], ['connection.url']
        )

    def test_the_redshift_sink_writes_to_postgresql(self):
        login = {
            'aws.redshift.domain': self.postgres.host,
            'aws.redshift.port': self.postgres.port,
            'aws.redshift.user': self.postgres.user,
            'aws.redshift.database': self.postgres.database,
            'aws.redshift.password': self.postgres.password,
        }
        self.sink(
            'warehouse',
            {
                'connector.class': 'io.confluent.connect.aws.redshift.RedshiftSinkConnector',
                'auto.create': 'true',
                'connection.url': None,
                'connection.user': None,
                'connection.password': None,
                'insert.mode': 'insert',
                **login,
            },
        )
        self.expect_rows('warehouse', ('1', 'd'))

    def test_a_table_of_another_database_is_not_replaced_by_a_local_one(self):
        self.sink('elsewhere.public.seats', {'auto.create': 'true'})
        self.expect_failure('elsewhere.public.seats', 'not that of connection.url')

    def test_only_the_listed_types_of_table_are_written_to(self):
        self.postgres.sql(
            'CREATE TABLE parts ("seatNo" INT, op TEXT) PARTITION BY RANGE ("seatNo")',
            'CREATE TABLE rest PARTITION OF parts DEFAULT',
        )
        self.sink('parts', {'auto.create': 'true'})
        self.expect_failure('parts', 'parts is a PARTITIONED TABLE. Add that type to table.types')
        self.sink('partitioned', {'table.name.format': 'parts', 'table.types': 'TABLE, partitioned table'})
        self.expect_rows('parts', ('1', 'd'))

    def test_a_rejected_row_is_retried_and_then_fails_the_task_or_goes_to_the_dead_letter_queue(self):
        self.postgres.sql(
            'CREATE SEQUENCE tries',
            """CREATE TABLE checked ("seatNo" INT CHECK ("seatNo" > 0), op TEXT)""",
            """CREATE TABLE counted ("seatNo" INT CHECK ("seatNo" > 0), op TEXT, try INT DEFAULT """
            """nextval('tries'))""",
        )
        retries = {'max.retries': '2', 'retry.backoff.ms': '10', 'batch.size': '2'}

        self.sink('counted', retries, ('a', row(-1)))
        self.expect_failure('counted', 'violates check constraint')
        self.assertEqual(self.postgres.sql('SELECT last_value FROM tries'), [('3',)])

        self.sink(
            'checked',
            retries
            | {
                'errors.tolerance': 'all',
                'errors.deadletterqueue.topic.name': 'dead',
                'errors.deadletterqueue.topic.replication.factor': '1',
            },
            *(('a', row(seat, 'x')) for seat in (1, 2, 3, -4, 5, -6)),
        )
        self.eventually(lambda: [value['payload']['seatNo'] for value in self.values('dead')], [-4, -6])
        self.expect_rows('checked', *((seat, 'x') for seat in '1235'))
        self.eventually(
            lambda: self.server.rest('GET', '/connectors/checked/offsets')['offsets'][0]['offset'],
            {'kafka_offset': 6},
        )

    def test_a_wrong_password_is_named_after_all_attempts(self):
        start = time.monotonic()
        self.sink(
            'denied',
            {'connection.password': 'wrong', 'connection.attempts': '2', 'connection.backoff.ms': '3000'},
        )
        self.expect_failure('denied', 'Cannot connect to the database: FATAL: password authentication failed')
        self.assertGreater(time.monotonic() - start, 3)

    def test_times_are_written_in_utc(self):
        fields = [{'field': 'at', 'type': 'int64', 'name': 'org.apache.kafka.connect.data.Timestamp'}]
        self.postgres.sql('CREATE TABLE times (at TIMESTAMP)')
        self.sink(
            'times',
            {'db.timezone': 'GMT', 'dialect.name': 'PostgreSqlDatabaseDialect'},
            ('a', json.dumps({'schema': {'type': 'struct', 'fields': fields}, 'payload': {'at': 1000}})),
        )
        self.expect_rows('times', ('1970-01-01 00:00:01',))

    def test_an_unsupported_key_is_refused_by_name(self):
        config = self.config('refused') | {'name': 'refused', 'timestamp.fields.list': 'at'}
        self.assertIn(
            'timestamp.fields.list', self.server.rest('PUT', '/connectors/refused/config', config)['message']
        )
        self.assertIn(
            'TimestampConverter',
            str(self.server.rest('PUT', f'/connector-plugins/{SINK}/config/validate', config)),
        )


if __name__ == '__main__':
    unittest.main()
