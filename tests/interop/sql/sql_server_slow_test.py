"""The SQL server under restarts, concurrent statements, bad commands, failing queries and clients that stop
reading.
"""

import collections
import concurrent.futures
import contextlib
import json
import os
import shutil
import subprocess
import unittest

import confluent_kafka

from harness import clients
from harness.msk_connect import eventually
from harness.raw_client import ctl_output
from harness.server import Server, serve
from harness.streaming_sql import EARLIEST, SqlServer

COUNTS = 'CREATE TABLE counts AS SELECT k, COUNT(*) AS n FROM events GROUP BY k;'


def start_query(sql, statement, properties=None):
    return sql.execute(statement, properties)[0]['commandStatus']['queryId']


def insert(sql, *rows):
    sql.execute(''.join(f"INSERT INTO events VALUES ('{key}', {value});" for key, value in rows))


def await_rows(sql, table, expected):
    eventually(lambda: sorted(sql.rows(f'SELECT * FROM {table};')) == expected, f'{table} has {expected}')


def await_commit(sql, query, rows):
    eventually(
        lambda: sum(part['position'] for part in sql.rest(f'/riparium/queries/{query}')['inputs']) == rows,
        'a commit',
    )


class SqlServerTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls)
        cls.admin = clients.admin(cls.server)

    def setUp(self):
        self.topic = self._testMethodName[:40]
        self.prefix = f'_confluent-ksql-{self.topic}'
        self.command_topic = f'{self.prefix}_command_topic'
        self.events = (
            f"CREATE STREAM events (k STRING KEY, v INT) WITH (KAFKA_TOPIC='{self.topic}', "
            "VALUE_FORMAT='JSON', PARTITIONS=2);"
        )

    def sql_server(self, properties=None):
        return SqlServer(
            self.server.bootstrap,
            {
                'ksql.service.id': self.topic,
                'ksql.output.topic.name.prefix': self.topic,
                **(properties or {}),
            },
        )

    def produce(self, topic, values):
        producer = confluent_kafka.Producer(
            {'bootstrap.servers': self.server.bootstrap, 'enable.idempotence': True}
        )
        for value in values:
            producer.produce(topic, value, 'k')
        self.assertEqual(producer.flush(120), 0)

    def resources(self, sql, query_id):
        """Returns the topics, groups and state folders of a query."""
        names = [
            *self.admin.list_topics(timeout=60).topics,
            *(group.id for group in self.admin.list_groups(timeout=60)),
            *os.listdir(sql.state_dir),
        ]
        return [name for name in names if name.startswith(self.prefix) and query_id in name]

    def test_restart_keeps_queries_and_repeats_no_side_effect(self):
        with self.sql_server() as sql:
            sql.execute(f'{self.events} DROP STREAM events DELETE TOPIC;')
            eventually(
                lambda: self.topic not in self.admin.list_topics(timeout=60).topics, 'the topic is deleted'
            )

            sql.execute(self.events)
            insert(sql, ('before', 0))

            counts = start_query(sql, COUNTS, {'processing.guarantee': 'exactly_once_v2'})
            dropped = start_query(
                sql, 'CREATE TABLE by_value AS SELECT v, COUNT(*) AS n FROM events GROUP BY v;'
            )
            paused = start_query(sql, 'CREATE STREAM copy AS SELECT * FROM events;')
            sql.execute(f'PAUSE {paused};')

            with sql.query('SELECT v, COUNT(*) FROM events GROUP BY v EMIT CHANGES;') as push:
                insert(sql, ('a', 1))
                self.assertEqual(next(push), [1, 1])
                await_rows(sql, 'by_value', [[1, 1]])
                self.assertTrue(self.resources(sql, dropped) and self.resources(sql, push.header['queryId']))

                sql.execute('DROP TABLE by_value;')
                sql.kill()

            sql.start()
            self.assertEqual(
                {name: query['state'] for name, query in sql.queries().items()},
                {counts: 'RUNNING', paused: 'PAUSED'},
            )

            insert(sql, ('a', 2))
            await_rows(sql, 'counts', [['a', 2]])
            self.assertEqual(sorted(sql.rows('SELECT v FROM events;')), [[0], [1], [2]])
            self.assertEqual(sql.rows('SELECT * FROM copy;'), [])

            sql.execute('RESUME ALL;')
            await_rows(sql, 'copy', [['a', 1], ['a', 2]])

            sql.execute('CREATE OR REPLACE STREAM copy AS SELECT * FROM events WHERE v > 3;')
            insert(sql, ('a', 3), ('a', 4))
            await_rows(sql, 'copy', [['a', 1], ['a', 2], ['a', 4]])

            eventually(
                lambda: not self.resources(sql, dropped) + self.resources(sql, 'transient'),
                'ended queries are cleaned up',
            )

    def committed(self, group):
        """Returns the sum of the group's offsets for each topic, as a set."""
        sums = collections.Counter()
        with contextlib.closing(
            confluent_kafka.Consumer({'bootstrap.servers': self.server.bootstrap, 'group.id': group})
        ) as consumer:
            partitions = [
                confluent_kafka.TopicPartition(name, number)
                for name, topic in consumer.list_topics(timeout=60).topics.items()
                for number in topic.partitions
                if name == self.topic or name.startswith(group)
            ]
            for partition in consumer.committed(partitions, timeout=60):
                if partition.offset > 0:
                    sums[partition.topic] += partition.offset
        return set(sums.values())

    def delete_group(self, group):
        """Has the effect of offsets.retention.minutes."""
        eventually(
            lambda: not any(found.members for found in self.admin.list_groups(group, timeout=60)),
            'the group is empty',
        )
        ctl_output(self.data_dir, 'group', 'delete', '--yes', group)

    def test_expired_offsets_repeat_no_rows_after_a_kill(self):
        with self.sql_server() as sql:
            sql.execute(self.events)
            queries = [
                start_query(sql, COUNTS, {'processing.guarantee': 'exactly_once_v2'}),
                start_query(sql, 'CREATE STREAM copy AS SELECT * FROM events;'),
                start_query(sql, 'CREATE TABLE by_value AS SELECT v, COUNT(*) AS n FROM events GROUP BY v;'),
            ]
            groups = [sql.queries()[query]['applicationId'] for query in queries]
            self.produce(self.topic, ['{"v": 1}'] * 5)
            await_rows(sql, 'by_value', [[1, 5]])
            for group in groups:
                eventually(lambda group=group: self.committed(group) == {5}, 'a commit of each input')

            sql.kill()
            for group in groups:
                self.delete_group(group)
            self.produce(self.topic, ['{"v": 1}'])

            sql.start()
            for group in groups:
                eventually(lambda group=group: self.committed(group) == {6}, 'the next commit')
            self.assertEqual(sql.rows('SELECT * FROM counts;'), [['k', 6]])
            self.assertEqual(sql.rows('SELECT * FROM copy;'), [['k', 1]] * 6)
            self.assertEqual(sql.rows('SELECT * FROM by_value;'), [[1, 6]])

    def test_recreated_topic_is_read_from_its_beginning(self):
        with self.sql_server() as sql:
            sql.execute(self.events.replace('PARTITIONS=2', 'PARTITIONS=1'))
            insert(sql, ('before', 0))

            query = start_query(sql, 'CREATE STREAM copy AS SELECT * FROM events;')
            insert(sql, ('a', 1))
            await_rows(sql, 'copy', [['a', 1]])

            sql.stop()
            self.admin.delete_topics([self.topic])[self.topic].result()
            eventually(
                lambda: self.topic not in self.admin.list_topics(timeout=60).topics, 'the topic is deleted'
            )
            clients.create_topic(self.server, self.topic, 1)
            self.produce(self.topic, (json.dumps({'v': value}) for value in range(3)))

            sql.start()
            await_rows(sql, 'copy', [['a', 1], ['k', 0], ['k', 1], ['k', 2]])

            sql.execute(f'TERMINATE {query};')
            eventually(lambda: not self.resources(sql, query), 'the backup is deleted')

    def test_dropped_topic_is_not_created_automatically(self):
        with (
            Server('--preset', 'ha', '--config', 'auto.create.topics.enable=true') as server,
            SqlServer(server.bootstrap, {'metadata.max.age.ms': 100}) as sql,
        ):
            sql.execute(self.events)
            insert(sql, ('a', 1))
            sql.execute(
                "DROP STREAM events DELETE TOPIC; CREATE STREAM s (v INT) WITH (KAFKA_TOPIC='s', "
                "FORMAT='JSON', PARTITIONS=1);"
            )
            sql.execute('INSERT INTO s VALUES (1);')
            self.assertEqual(sql.rows('SELECT v FROM s EMIT CHANGES LIMIT 1;', EARLIEST), [[1]])
            self.assertEqual([topic['name'] for topic in sql.execute('SHOW TOPICS;')[0]['topics']], ['s'])

    def test_paused_table_serves_pulls_after_a_restart(self):
        with self.sql_server() as sql:
            sql.execute(self.events)
            query = start_query(sql, COUNTS)
            insert(sql, ('a', 1))
            await_commit(sql, query, 1)

            sql.execute('PAUSE ALL;')
            insert(sql, ('a', 2))

            sql.stop()
            shutil.rmtree(sql.state_dir)
            sql.start()
            self.assertEqual(sql.rows('SELECT * FROM counts;'), [['a', 1]])

            sql.execute('RESUME ALL;')
            await_rows(sql, 'counts', [['a', 2]])

            sql.execute('PAUSE ALL;')
            insert(sql, ('a', 3))
            self.assertEqual(sql.rows('SELECT * FROM counts;'), [['a', 2]])

            sql.execute('RESUME ALL;')
            await_rows(sql, 'counts', [['a', 3]])

    def test_crash_loop_leaves_time_to_terminate_a_query(self):
        with self.sql_server() as sql:
            sql.execute(self.events)
            query = start_query(sql, 'CREATE STREAM copy AS SELECT * FROM events;')

            for _ in range(3):
                self.assertNotIn('crashed', sql.queries()[query]['error'])
                sql.kill()
                sql.start()
            self.assertIn('crashed', sql.queries()[query]['error'])

            sql.execute(f'TERMINATE {query}; {COUNTS}')
            self.assertEqual([entry['state'] for entry in sql.queries().values()], ['RUNNING'])

    def test_two_servers_agree_forward_pulls_and_take_over(self):
        with (
            self.sql_server() as first,
            self.sql_server() as second,
            concurrent.futures.ThreadPoolExecutor() as pool,
        ):
            for number in range(10):
                request = {'ksql': f'CREATE TYPE t{number} AS INT;'}
                results = [pool.submit(sql.rest, '/ksql', request) for sql in (first, second)]
                self.assertCountEqual([type(result.result()) for result in results], [list, dict])

            first.execute(self.events)
            query = start_query(second, COUNTS)
            eventually(
                lambda: len(first.rest('/clusterStatus')['clusterStatus']) == 2, 'both servers run the query'
            )

            expected = [[key, 1] for key in 'abcdefgh']
            insert(first, *expected)
            for sql in first, second:
                await_rows(sql, 'counts', expected)
                self.assertEqual(
                    [sql.rows(f"SELECT * FROM counts WHERE k = '{key}';")[0] for key, _ in expected], expected
                )
            self.assertEqual(first.rest(f'/riparium/queries/{query}')['rowsIn'], 8)

            await_commit(first, query, 8)
            second.kill()
            self.assertEqual(sorted(first.rows('SELECT * FROM counts;')), expected)

    def test_work_continues_after_a_broker_failure(self):
        with self.sql_server() as sql:
            sql.execute(self.events)

            leader = self.admin.list_topics(timeout=60).topics[self.command_topic].partitions[0].leader
            ctl_output(self.data_dir, 'fault', 'broker', 'kill', leader)
            self.addCleanup(ctl_output, self.data_dir, 'fault', 'broker', 'start', leader)

            sql.execute(COUNTS, {'processing.guarantee': 'exactly_once_v2'})
            acknowledgements = sql.rest(
                '/inserts-stream',
                b'{"target": "events"}' + b'\n{"k": "a", "v": 1}' * 10_000,
                {'Accept': 'application/json'},
            )
            self.assertEqual(acknowledgements, [{'status': 'ok', 'seq': number} for number in range(10_000)])
            await_rows(sql, 'counts', [['a', 10_000]])

    def test_bad_commands_fail_alone(self):
        with self.sql_server() as sql:
            sql.execute(self.events)
            bad = json.dumps({'ripariumPlanVersion': 3, 'validatedAt': 1, 'statement': 'CREATE NONSENSE;'})
            self.produce(
                self.command_topic,
                [bad, b'\xff', None, '[' * 100_000, '{"statement": "DROP STREAM events;"}'],
            )
            sql.execute(COUNTS)

            sql.stop()
            sql.start()

            insert(sql, ('a', 1))
            await_rows(sql, 'counts', [['a', 1]])
            self.assertIn('Skipped the record at offset 5', sql.stderr())

    def test_a_newer_command_stops_the_server_and_deletes_nothing(self):
        with self.sql_server() as sql:
            sql.execute(self.events)
            query = start_query(sql, COUNTS)
            insert(sql, ('a', 1))
            await_rows(sql, 'counts', [['a', 1]])
            topics = {name for name in self.admin.list_topics(timeout=60).topics if query in name}

            self.produce(self.command_topic, [json.dumps({'ripariumPlanVersion': 1000})])
            eventually(lambda: not sql.rest('/healthcheck')['isHealthy'], 'an unhealthy server')
            self.assertIn('newer Riparium', sql.rest('/ksql', {'ksql': 'SHOW TABLES;'})['message'])

            sql.stop()
            restart = subprocess.run(sql.arguments, capture_output=True, text=True, timeout=300, check=False)
            self.assertRegex(restart.stderr, 'cannot start.*newer Riparium')
            self.assertLessEqual(topics, set(self.admin.list_topics(timeout=60).topics))

    def test_a_query_that_stopped_at_a_row_continues_when_it_is_replaced(self):
        create = 'CREATE OR REPLACE STREAM squares AS SELECT k, v * v AS square FROM events {};'
        with self.sql_server() as sql:
            sql.execute(self.events)
            insert(sql, ('a', 100_000), ('a', 3))
            query = start_query(sql, create.format(''), EARLIEST)
            eventually(lambda: 'overflows' in sql.queries()[query].get('error', ''), 'a refusal')

            sql.execute(f'PAUSE {query}; RESUME {query};')
            eventually(lambda: sql.stderr().count(f'{query} has stopped') == 2, 'a second attempt')

            sql.execute(create.format('WHERE v < 1000'))
            await_rows(sql, 'squares', [['a', 9]])

    def test_large_rows_that_compress_well_do_not_fill_the_heap(self):
        with self.sql_server() as sql:
            sql.execute(self.events)
            producer = confluent_kafka.Producer(
                {'bootstrap.servers': self.server.bootstrap, 'compression.type': 'zstd'}
            )
            for number in range(400):
                producer.produce(self.topic, json.dumps({'v': number, 'padding': 'a' * 900_000}), 'k')
            self.assertEqual(producer.flush(120), 0)
            for query in 'SELECT v FROM events;', 'SELECT v FROM events EMIT CHANGES LIMIT 400;':
                self.assertEqual(sql.rows(query, EARLIEST), [[number] for number in range(400)])

    def test_the_processing_log_has_rows_on_request_and_not_its_own_errors(self):
        log = {
            'topic.auto.create': 'true',
            'stream.auto.create': 'true',
            'stream.name': 'LOG',
            'rows.include': 'true',
        }
        with self.sql_server(
            {f'ksql.logging.processing.{name}': value for name, value in log.items()}
        ) as sql:
            sql.execute(self.events)
            query = start_query(
                sql, 'CREATE STREAM ratios AS SELECT k, 1 / v AS ratio FROM events;', EARLIEST
            )

            producer = confluent_kafka.Producer({'bootstrap.servers': self.server.bootstrap})
            producer.produce(self.topic, '{"v": 0}', 'k')
            producer.produce(self.topic, '{', 'k')
            self.assertEqual(producer.flush(120), 0)

            select = """SELECT logger, message->type, 1 / (time - time), message->deserializationError->recordB64,
                        SUBSTRING(message->recordProcessingError->record, 1, 6) FROM log;"""
            expected = [
                [f'processing.{query}', 0, None, 'ew==', None],
                [f'processing.{query}', 1, None, None, '["k",0'],
            ]
            eventually(lambda: sorted(sql.rows(select)) == expected, 'both errors')

            sql.stop()
            self.assertEqual(sorted(sql.start().rows(select)), expected)

    def test_command_topic_of_ksqldb_is_not_written(self):
        clients.create_topic(self.server, self.command_topic)
        with self.sql_server() as sql:
            self.assertIn('ksql.service.id', sql.rest('/ksql', {'ksql': self.events})['message'])
            self.assertFalse(sql.rest('/healthcheck')['isHealthy'])
            self.assertEqual(sql.rest('/status'), {'commandStatuses': {}})

    def test_a_new_service_does_not_inherit_the_offsets_of_another(self):
        clients.create_topic(self.server, self.topic)
        group = f'{self.prefix}query_CSAS_COPY_1'
        consumer = confluent_kafka.Consumer({'bootstrap.servers': self.server.bootstrap, 'group.id': group})
        offsets = [confluent_kafka.TopicPartition(self.topic, 0, 7)]
        consumer.committed(offsets, 60)  # Waits for the coordinator.
        consumer.commit(offsets=offsets, asynchronous=False)
        self.addCleanup(consumer.close)
        with self.sql_server():
            self.assertEqual(consumer.committed(offsets, 60)[0].offset, confluent_kafka.OFFSET_INVALID)

    def test_failing_query_shows_its_error_and_recovers(self):
        with self.sql_server() as sql:
            topic = f'{self.topic}-deleted'
            sql.execute(
                f"{self.events} {COUNTS} CREATE STREAM s (v INT) WITH (KAFKA_TOPIC='{topic}', "
                "VALUE_FORMAT='JSON', PARTITIONS=1);"
            )
            query = start_query(sql, 'CREATE STREAM copy AS SELECT * FROM s;')

            sql.execute('INSERT INTO s VALUES (1);')
            await_rows(sql, 'copy', [[1]])

            self.admin.delete_topics([topic])[topic].result()
            eventually(lambda: topic in sql.queries()[query]['error'], 'the error names the topic')
            self.assertEqual(sql.queries()[query]['state'], 'ERROR')

            insert(sql, ('a', 1))
            await_rows(sql, 'counts', [['a', 1]])

            clients.create_topic(self.server, topic)
            eventually(lambda: sql.queries()[query]['state'] == 'RUNNING', 'the query recovers')
            sql.execute('INSERT INTO s VALUES (2);')
            await_rows(sql, 'copy', [[1], [2]])

    def test_stalled_push_client_holds_back_only_its_query(self):
        with self.sql_server({'ksql.max.concurrent.push.queries': 2}) as sql:
            sql.execute(self.events)
            count = 50_000
            self.produce(self.topic, (json.dumps({'v': value}) for value in range(count)))

            # The result is twice as large as the heap.
            wide = "SELECT v, LPAD(k, 10000, 'x') FROM events EMIT CHANGES;"
            with sql.query(wide, EARLIEST) as stalled, sql.query(wide, EARLIEST) as other:
                self.assertEqual(sql.rest('/query', {'ksql': wide})['error_code'], 42900)
                self.assertEqual([next(other)[0] for _ in range(count)], list(range(count)))
                self.assertLess(
                    sql.rest(f'/riparium/queries/{stalled.header["queryId"]}')['rowsOut'], count / 5
                )
                self.assertEqual([next(stalled)[0] for _ in range(count // 5)], list(range(count // 5)))

                sql.rest('/close-query', {'queryId': other.header['queryId']})
                self.assertEqual(list(other), [])

            eventually(
                lambda: not sql.queries() and not self.resources(sql, 'transient'),
                'the disconnect ends the query',
            )
            self.assertEqual(sql.rows('SELECT v FROM events EMIT CHANGES LIMIT 2;', EARLIEST), [[0], [1]])

    def test_unsafe_and_malformed_requests_are_refused(self):
        with self.sql_server({'ssl.key.password': 'hunter2'}) as sql:
            for code, path, body in [
                (
                    40000,
                    '/ksql',
                    {'ksql': self.events, 'streamsProperties': {'producer.interceptor.classes': 'a.B'}},
                ),
                (40001, '/ksql', {'ksql': "SET 'ksql.streams.bootstrap.servers' = 'elsewhere:9092';"}),
                (40002, '/ksql', {'ksql': 'SELECT * FROM events;'}),
                (40001, '/query', {'ksql': 'SHOW STREAMS;'}),
                (40000, '/ksql', b'{'),
                (40000, '/query-stream', b''),
                (41300, '/ksql', b' ' * ((1 << 20) + 1)),
                (40400, '/nothing', None),
                (40500, '/ksql', None),
                (40400, '/riparium/queries/X', None),
            ]:
                with sql.open(path, body) as response:
                    self.assertEqual(
                        (response.status, json.load(response)['error_code']), (code // 100, code)
                    )

            self.assertEqual(sql.rest('/info', headers={'Origin': 'http://example.com'})['error_code'], 40300)
            self.assertNotIn('hunter2', str(sql.execute('SHOW PROPERTIES;')))

            error = sql.rest('/ksql', {'ksql': f'{self.events}\n  DESCRIBE event;'})
            self.assertEqual(
                (error['line'], error['column'], error['correctedStatement'].upper(), len(error['entities'])),
                (2, 12, 'DESCRIBE EVENTS;', 1),
            )

            acknowledgements = sql.rest(
                '/inserts-stream',
                b'{"target": "events"}\n{"v": 1}\n{"v": "x"}\n{"v": 3}',
                {'Accept': 'application/json'},
            )
            self.assertEqual(
                [(entry['seq'], entry['status']) for entry in acknowledgements], [(0, 'ok'), (1, 'error')]
            )
            await_rows(sql, 'events', [[None, 1]])
            self.assertIn('{"V":1}', sql.rows(f"PRINT '{self.topic}' FROM BEGINNING LIMIT 1;")[0])


if __name__ == '__main__':
    unittest.main()
