"""SQL queries give the same results whichever partitioners wrote their sources, or they stop."""

import json
import unittest

import confluent_kafka

from harness.server import serve
from harness.streaming_sql import EARLIEST, SqlServer, eventually

KEYS = [f'k{n:02}' for n in range(30)]
JAVA, LIBRDKAFKA, SARAMA = 'murmur2_random', 'consistent_random', 'fnv1a_random'


class SqlPartitionersTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls)

    def setUp(self):
        self.service = self._testMethodName[5:35]
        self.sql = self.enterContext(SqlServer(self.server.bootstrap, {'ksql.service.id': self.service}))

    def topic(self, name):
        return f'{self.service}-{name}'

    def declare(self, kind, name, partitions=3):
        key = 'KEY' if kind == 'STREAM' else 'PRIMARY KEY'
        self.sql.execute(
            f"CREATE {kind} {name} (k STRING {key}, v STRING) WITH (KAFKA_TOPIC='{self.topic(name)}', "
            f"VALUE_FORMAT='DELIMITED', PARTITIONS={partitions});"
        )

    def derive(self, kind, name, select, **properties):
        self.sql.execute(
            f"CREATE {kind} {name} WITH (KAFKA_TOPIC='{self.topic(name)}') AS {select};",
            {**EARLIEST, **properties},
        )

    def send(self, topic, rows, partitioner=JAVA, **options):
        producer = confluent_kafka.Producer(
            {'bootstrap.servers': self.server.bootstrap, 'partitioner': partitioner}
        )
        for key, value in rows:
            producer.produce(topic, value, key, **options)
        self.assertEqual(producer.flush(120), 0)

    def produce(self, name, partitioner, value=None, **options):
        """Writes a row for each key. Its value is the key unless one is given."""
        self.send(self.topic(name), [(key, value or key) for key in KEYS], partitioner, **options)

    def expect(self, query, *columns):
        """Waits for a row for each key. A column of None stands for the key."""
        rows = [[key if column is None else column for column in columns] for key in KEYS]
        eventually(lambda: sorted(self.sql.rows(query), key=str), rows)

    def store_version_3(self, kind, name, select, declared):
        """Stores a query that writes the topic of o. Each declared source took one command."""
        command = {
            'ripariumPlanVersion': 3,
            'validatedAt': len(declared),
            'statement': f"CREATE {kind} {name} WITH (KAFKA_TOPIC='{self.topic('o')}') AS {select};",
            'facts': {f'topic:{self.topic(source)}': '3,1,null' for source in declared},
        }
        self.send(f'_confluent-ksql-{self.service}_command_topic', [('create', json.dumps(command))])

    def await_refusal(self, text):
        eventually(lambda: any(text in query.get('error', '') for query in self.sql.queries().values()), True)

    def test_a_stream_finds_the_rows_of_a_table(self):
        for partitioner in LIBRDKAFKA, SARAMA:
            with self.subTest(partitioner):
                name = partitioner[:5]
                self.declare('TABLE', f't_{name}')
                self.declare('STREAM', f's_{name}')
                self.produce(f't_{name}', partitioner, 'found')
                self.produce(f's_{name}', JAVA)

                for column in 'k', 'v':
                    select = f'SELECT t.k, t.v FROM s_{name} s LEFT JOIN t_{name} t ON s.{column} = t.k'
                    self.derive('STREAM', f'{column}_{name}', select)
                    self.expect(f'SELECT * FROM {column}_{name};', None, 'found')

    def test_the_table_may_be_empty_when_the_join_starts(self):
        self.declare('TABLE', 't')
        self.declare('STREAM', 's')
        self.derive('STREAM', 'o', 'SELECT s.k, s.v, t.v FROM s LEFT JOIN t ON s.k = t.k')
        self.produce('s', JAVA, 'early')
        eventually(lambda: len(self.sql.rows('SELECT * FROM o;')), len(KEYS))

        self.produce('t', LIBRDKAFKA, 'found')
        self.produce('s', JAVA, 'late')
        self.expect("SELECT s_k, t_v FROM o WHERE s_v = 'late';", None, 'found')

    def test_other_joins_match_every_row(self):
        for kind, name, partitioner, partitions in (
            ('STREAM', 's1', JAVA, 3),
            ('STREAM', 's2', LIBRDKAFKA, 3),
            ('TABLE', 't1', SARAMA, 3),
            ('TABLE', 't2', LIBRDKAFKA, 3),
            ('TABLE', 't3', LIBRDKAFKA, 4),
        ):
            self.declare(kind, name, partitions)
            self.produce(name, partitioner)

        self.derive('STREAM', 'streams', 'SELECT s1.k, s2.v FROM s1 JOIN s2 WITHIN 1 HOUR ON s1.k = s2.k')
        self.derive('TABLE', 'on_key', 'SELECT t1.k, t2.v FROM t1 JOIN t2 ON t1.k = t2.k')
        self.derive('TABLE', 'on_value', 'SELECT t1.k, t3.v FROM t1 JOIN t3 ON t1.v = t3.k')
        for result in 'streams', 'on_key', 'on_value':
            self.expect(f'SELECT * FROM {result};', None, None)

        push = f'SELECT t1.k FROM t1 JOIN t2 ON t1.k = t2.k EMIT CHANGES LIMIT {len(KEYS)};'
        self.assertEqual(len(self.sql.rows(push)), len(KEYS))

    def test_a_group_counts_the_rows_of_all_producers(self):
        self.declare('STREAM', 's')
        self.derive(
            'TABLE',
            'o',
            'SELECT k, COUNT(*) FROM s GROUP BY k',
            **{'processing.guarantee': 'exactly_once_v2'},
        )
        self.produce('s', LIBRDKAFKA)
        self.expect('SELECT * FROM o;', None, 1)

        self.sql.stop()
        self.produce('s', JAVA)
        self.sql.start()
        self.expect('SELECT * FROM o;', None, 2)
        self.assertEqual(self.sql.rows("SELECT * FROM o WHERE k = 'k07';"), [['k07', 2]])

    def test_a_table_of_several_producers_is_joined_through_a_copy(self):
        self.declare('TABLE', 't')
        self.declare('STREAM', 's')
        self.produce('t', JAVA, 'old', timestamp=1)
        self.produce('t', LIBRDKAFKA, 'new', timestamp=2)

        self.derive('STREAM', 'refused', 'SELECT s.k, t.v FROM s JOIN t ON s.k = t.k')
        self.await_refusal('Join a copy')

        self.derive('TABLE', 'copy', 'SELECT * FROM t')
        self.derive('TABLE', 'counts', 'SELECT v, COUNT(*) n FROM t GROUP BY v')
        self.expect('SELECT * FROM copy;', None, 'new')
        eventually(lambda: self.sql.rows('SELECT * FROM counts WHERE n > 0;'), [['new', len(KEYS)]])

        self.produce('s', JAVA)
        self.derive('STREAM', 'o', 'SELECT s.k, copy.v FROM s JOIN copy ON s.k = copy.k')
        self.expect('SELECT * FROM o;', None, 'new')

    def test_json_keys_match_however_their_producers_spell_them(self):
        compact, python = '{"id":%d,"name":"%s"}', '{"name": "%s", "id": %d}'
        for kind, name, key in ('TABLE', 't', 'PRIMARY KEY'), ('STREAM', 's', 'KEY'):
            self.sql.execute(
                f'CREATE {kind} {name} (k STRUCT<id INT, name STRING> {key}, v STRING) WITH (PARTITIONS=3, '
                f"KAFKA_TOPIC='{self.topic(name)}', KEY_FORMAT='JSON', VALUE_FORMAT='DELIMITED');"
            )
        compact_rows = [(compact % (n, key), key) for n, key in enumerate(KEYS)]
        self.send(self.topic('t'), compact_rows)
        self.send(self.topic('s'), compact_rows[:10])
        self.send(self.topic('s'), [(python % (key, n), key) for n, key in enumerate(KEYS)][10:], LIBRDKAFKA)

        self.derive('STREAM', 'o', 'SELECT s.k, s.v, t.v FROM s LEFT JOIN t ON s.k = t.k')
        self.expect('SELECT s_v, t_v FROM o;', None, None)

    def test_an_emptied_source_does_not_stop_a_stored_join(self):
        for name in 's', 't', 'o':
            self.declare('TABLE' if name == 't' else 'STREAM', name)
        self.store_version_3('STREAM', 'joined', 'SELECT s.k, s.v FROM s LEFT JOIN t ON s.k = t.k', 'sto')
        self.produce('s', JAVA, partition=1)
        self.expect('SELECT * FROM joined;', None, None)

    def test_a_stored_query_of_version_3_stops_at_a_second_partitioner(self):
        self.declare('STREAM', 's')
        self.declare('TABLE', 'o')
        self.store_version_3('TABLE', 'counts', 'SELECT k, COUNT(*) FROM s GROUP BY k', 'so')
        self.produce('s', LIBRDKAFKA)
        self.expect('SELECT * FROM counts;', None, 1)

        self.produce('s', JAVA)
        self.await_refusal('Drop the query and create it again')


if __name__ == '__main__':
    unittest.main()
