"""What Kafka Streams' test driver cannot show about SQL queries: several partitions, restarts and the
broker's limits.
"""

import unittest

import confluent_kafka

from harness.server import serve
from harness.streaming_sql import EARLIEST, SqlServer, eventually

SKIPPING_EXACTLY_ONCE = {'processing.guarantee': 'exactly_once_v2', 'ksql.fail.on.production.error': 'false'}
KEYS = [f'k{n:02}' for n in range(20)]


class SqlTopologyTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls)

    def setUp(self):
        self.sql = self.enterContext(
            SqlServer(self.server.bootstrap, {'ksql.service.id': self._testMethodName[:30]})
        )

    def declare(self, kind, name, partitions, key_format='KAFKA'):
        key = 'KEY' if kind == 'STREAM' else 'PRIMARY KEY'
        self.sql.execute(
            f"CREATE {kind} {name} (k STRING {key}, v STRING) WITH (KAFKA_TOPIC='{name}', "
            f"KEY_FORMAT='{key_format}', VALUE_FORMAT='DELIMITED', PARTITIONS={partitions});"
        )

    def produce(self, topic, rows, partitioner='murmur2_random', **options):
        producer = confluent_kafka.Producer(
            {
                'bootstrap.servers': self.server.bootstrap,
                'enable.idempotence': True,
                'partitioner': partitioner,
            }
        )
        for key, value in rows:
            producer.produce(topic, value, key, **options)
        self.assertEqual(producer.flush(120), 0)

    def expect(self, query, rows):
        eventually(lambda: sorted(self.sql.rows(query)), rows)

    def test_joins_are_copartitioned_across_key_formats(self):
        self.declare('STREAM', 's', 3)
        self.declare('TABLE', 't', 3)
        self.declare('TABLE', 'j', 3, 'JSON')
        self.declare('TABLE', 'f', 2, 'JSON')

        for topic in 'j', 'f':
            self.produce(topic, [(f'"{key}"', topic + key) for key in KEYS], timestamp=1)
        pairs = list(zip(KEYS, reversed(KEYS)))
        for topic in 's', 't':
            self.produce(topic, pairs, timestamp=2)

        self.sql.execute(
            'CREATE STREAM enriched AS SELECT s.v, j.v FROM s JOIN j ON s.v = j.k;'
            'CREATE TABLE three AS SELECT t.k, j.v, f.v FROM t JOIN j ON t.k = j.k JOIN f ON t.v = f.k;',
            EARLIEST,
        )
        self.expect('SELECT * FROM enriched;', [[key, 'j' + key] for key in KEYS])
        self.expect('SELECT * FROM three;', [[key, 'j' + key, 'f' + value] for key, value in pairs])

    def test_lookups_find_keys_of_another_partitioner(self):
        self.declare('STREAM', 'crc', 3)
        self.produce('crc', zip(KEYS, KEYS), 'consistent_random')
        self.sql.execute(
            'CREATE TABLE kept AS SELECT k, COUNT(*) n FROM crc WINDOW SESSION (1 HOUR) GROUP BY k;'
            'CREATE TABLE moved AS SELECT v k, COUNT(*) n FROM crc WINDOW TUMBLING (SIZE 1 DAY) GROUP BY v;',
            EARLIEST,
        )
        for table in 'kept', 'moved':
            self.expect(f'SELECT k, n FROM {table} WHERE k IN {tuple(KEYS)};', [[key, 1] for key in KEYS])

    def test_final_result_survives_a_replacement_and_a_jump_of_time(self):
        self.declare('STREAM', 'ticks', 1)
        create = (
            'CREATE OR REPLACE TABLE closed AS SELECT k, COUNT(*) AS n {} FROM ticks '
            'WINDOW TUMBLING (SIZE 1 SECOND) GROUP BY k EMIT FINAL;'
        )

        self.sql.execute(create.format(''), EARLIEST)
        self.produce('ticks', [('a', 'x')] * 2, timestamp=1500)
        self.expect('SELECT n FROM closed;', [[2]])

        self.sql.execute(create.format(', COUNT(*) * 10 AS more'), EARLIEST)
        self.expect('SELECT more FROM closed;', [[20]])

        self.produce('ticks', [('a', 'x')], timestamp=900_000)
        self.assertEqual(
            self.sql.rows('SELECT * FROM closed EMIT CHANGES LIMIT 1;'), [['a', 1000, 2000, 2, 20]]
        )

    def test_an_exactly_once_query_can_skip_large_rows(self):
        self.declare('TABLE', 'large', 1)
        self.produce('large', [('a', 'x' * 600_000)])
        self.produce('large', [('b', 'x' * 300_000)], headers={'h': 'x' * 600_000})
        self.produce('large', [('c', 'x')])
        self.sql.execute(
            'CREATE TABLE doubled AS SELECT k, v + v AS w FROM large;',
            SKIPPING_EXACTLY_ONCE,
        )
        self.assertEqual(
            self.sql.rows('SELECT k, LEN(w) FROM doubled EMIT CHANGES LIMIT 2;'), [['b', 600_000], ['c', 2]]
        )

    def test_a_query_into_a_compacted_topic_can_skip_null_keys(self):
        self.declare('STREAM', 'keyless', 1)
        self.declare('TABLE', 'compacted', 1)
        self.produce('keyless', [('a', 'x'), (None, 'y'), ('b', 'z')])
        self.sql.execute(
            "CREATE STREAM copied WITH (KAFKA_TOPIC='compacted') AS SELECT * FROM keyless;",
            {**EARLIEST, **SKIPPING_EXACTLY_ONCE},
        )
        self.expect('SELECT * FROM copied;', [['a', 'x'], ['b', 'z']])


if __name__ == '__main__':
    unittest.main()
