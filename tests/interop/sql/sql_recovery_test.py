"""Persistent queries lose no state in a restart, and no records when their topic is created again."""

import json
import os
import signal
import time
import unittest

from harness.streaming_sql import EARLIEST, SqlCluster
from harness.waiting import until, until_equal

DAY_MS = 86_400_000
TIMEOUT_SECONDS = 180


class SqlRecovery(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(
            SqlCluster('--preset', 'single', '--config', 'log.retention.check.interval.ms=200')
        )

    def create_stream(self, name, partitions=1):
        self.cluster.execute(
            f"CREATE STREAM {name} (k VARCHAR KEY, t BIGINT) WITH (KAFKA_TOPIC='{name}', "
            f'PARTITIONS={partitions}, '
            "VALUE_FORMAT='JSON', TIMESTAMP='t', RETENTION_MS=-1);"
        )

    def insert(self, stream, *times):
        self.cluster.execute(''.join(f"INSERT INTO {stream} VALUES ('a', {it});" for it in times))

    def await_output(self, topic, expected):
        """Compares the column N, without the duplicates that at-least-once processing allows."""

        def output():
            return {
                json.loads(line)['N']
                for line in self.cluster.ctl('consume', topic).splitlines()
                if line.startswith('{')
            }

        until_equal(output, expected, TIMEOUT_SECONDS)

    def set_enabled(self, enabled):
        self.cluster.ctl('sql', 'enable' if enabled else 'disable')
        until_equal(
            lambda: [server['state'] for server in self.cluster.servers()],
            ['running'] if enabled else [],
            TIMEOUT_SECONDS,
        )

    def test_windows_over_old_events_survive_a_restart_and_expire_by_stream_time(self):
        old = (int(time.time() * 1000) // DAY_MS - 30) * DAY_MS
        self.create_stream('l')
        self.create_stream('r')
        self.insert('l', old - 10 * DAY_MS, old, old + 1)

        self.addCleanup(self.cluster.execute, 'TERMINATE ALL;')
        self.cluster.execute(
            """
            CREATE TABLE hours AS SELECT k, COUNT(*) AS n FROM l WINDOW TUMBLING (SIZE 1 HOUR) GROUP BY k;
            CREATE TABLE visits AS SELECT k, COUNT(*) AS n FROM l WINDOW SESSION (1 HOUR) GROUP BY k;
            CREATE STREAM pairs AS SELECT l.k, r.t - l.t AS n FROM l JOIN r WITHIN 1 HOUR ON l.k = r.k;""",
            EARLIEST,
        )
        for topic in 'HOURS', 'VISITS':
            self.await_output(topic, {1, 2})

        changelogs = [
            f'{query["applicationId"]}-'
            f'{"join1-this-join-store" if "PAIRS" in name else "aggregate"}-changelog'
            for name, query in self.cluster.queries().items()
        ]
        until(
            lambda: all(topic in self.cluster.ctl('topic', 'list', '--internal') for topic in changelogs),
            'the changelogs exist',
        )
        until(
            lambda: all(self.cluster.ctl('consume', topic, '-o', 'json') for topic in changelogs),
            'the changelogs are written',
        )

        self.set_enabled(False)
        self.set_enabled(True)

        self.insert('l', old - 5 * DAY_MS, old + 2)
        self.insert('r', old + 3)
        for topic in 'HOURS', 'VISITS', 'PAIRS':
            self.await_output(topic, {1, 2, 3})
        self.assertEqual(
            len(
                {
                    json.dumps(json.loads(line)['key'])
                    for line in self.cluster.ctl('consume', 'HOURS', '-o', 'json').splitlines()
                }
            ),
            2,
            'the late row has opened no window',
        )

        for topic in changelogs:
            until_equal(
                lambda: json.loads(self.cluster.ctl('consume', topic, '-o', 'json').splitlines()[0])[
                    'offset'
                ],
                1,
            )

    def test_a_running_query_reads_a_recreated_topic_from_its_beginning(self):
        self.create_stream('e')
        self.addCleanup(self.cluster.execute, 'TERMINATE ALL;')
        self.cluster.execute('CREATE STREAM copy AS SELECT k, t AS n FROM e;')

        self.insert('e', 1, 2)
        self.await_output('COPY', {1, 2})

        pid = self.cluster.servers()[0]['pid']
        os.kill(
            pid, signal.SIGSTOP
        )  # The consumer must see neither a missing topic nor an offset out of range.
        try:
            self.recreate('e')
            self.cluster.ctl('produce', 'e', stdin='{"t":3}\n{"t":4}\n{"t":5}\n')
        finally:
            os.kill(pid, signal.SIGCONT)

        self.await_output('COPY', {1, 2, 3, 4, 5})

    def test_rows_that_are_deleted_before_a_query_reads_them_are_logged(self):
        self.create_stream('trimmed')
        self.insert('trimmed', 1)

        self.addCleanup(self.cluster.execute, 'TERMINATE ALL;')
        self.cluster.execute("""
            CREATE TABLE newest (k VARCHAR PRIMARY KEY, t BIGINT) WITH (KAFKA_TOPIC='trimmed', VALUE_FORMAT='JSON');
            CREATE TABLE kept AS SELECT k, t AS n FROM newest;""")
        self.await_output('KEPT', {1})

        self.set_enabled(False)
        self.cluster.ctl('produce', 'trimmed', '--key', 'a', stdin='{"t":2}\n{"t":3}\n')
        self.cluster.ctl('topic', 'delete-records', 'trimmed', '--partition', '0', '--offset', '2', '--yes')
        self.set_enabled(True)

        self.await_output('KEPT', {1, 3})
        until(
            lambda: 'out of range for partition trimmed-0' in self.cluster.ctl('sql', 'logs'),
            'the log has the gap',
        )

    def test_insert_follows_the_partition_count(self):
        self.create_stream('wide', 7)
        self.insert('wide', 1)
        self.recreate('wide')
        self.insert('wide', 2)
        self.assertEqual(self.cluster.rows('SELECT t FROM wide;'), [[2]])

    def test_print_reads_an_added_partition(self):
        self.cluster.ctl('topic', 'create', 'grown:1')
        with self.cluster.query("PRINT 'grown';") as rows:
            self.cluster.ctl('topic', 'alter', 'grown', '--partitions', '2')
            self.cluster.ctl('produce', 'grown', '--partition', '1', stdin='added')
            self.assertIn('added', next(rows))

    def test_a_property_without_effect_gives_a_warning(self):
        warnings = self.cluster.execute(
            'SHOW STREAMS;', {'ksql.suppress.enabled': 'true', 'ksql.streams.linger.ms': '1'}
        )[0]['warnings']
        self.assertEqual(
            warnings, [{'message': "The property 'ksql.suppress.enabled' has no effect. Remove it."}]
        )

    def recreate(self, topic):
        self.cluster.ctl('topic', 'delete', topic, '--yes')
        self.cluster.ctl('topic', 'create', topic, '--partitions', '1')


if __name__ == '__main__':
    unittest.main()
