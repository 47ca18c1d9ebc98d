"""Runs the usual first tutorial of streaming SQL through `ripariumctl serve --sql`, with a real server."""

import time
import unittest

from harness.streaming_sql import EARLIEST, SqlCluster, eventually

TUTORIAL = """
    CREATE STREAM readings (sensor_id VARCHAR KEY, temperature DOUBLE, event_time TIMESTAMP)
      WITH (KAFKA_TOPIC = 'sensor-data', VALUE_FORMAT = 'JSON');
    CREATE TABLE per_sensor AS SELECT sensor_id, AVG(temperature) AS avg_temp, COUNT(*) AS n
      FROM readings WINDOW TUMBLING (5 MINUTES) GROUP BY sensor_id;"""


class StreamingSql(unittest.TestCase):
    def test_the_tutorial_runs_as_written_and_leaves_nothing_behind(self):
        with SqlCluster('--preset', 'single') as cluster:
            self.assertRegex(cluster.url, r'^http://127\.\d+\.0\.1:8088$')
            cluster.ctl('topic', 'create', 'sensor-data', '--partitions', '1')
            self.assertIn('SIZE', cluster.execute(TUTORIAL)[1]['warnings'][0]['message'])
            start = int(time.time()) // 300 * 300_000  # Both rows must be in one window.
            for temperature in 80.0, 91.0:
                cluster.execute(
                    f"INSERT INTO readings (ROWTIME, sensor_id, temperature) VALUES ({start}, 'boiler', "
                    f'{temperature});'
                )

            select = 'SELECT sensor_id, WINDOWSTART, avg_temp, n FROM per_sensor WHERE'
            expected = [['boiler', start, 85.5, 2]]
            self.assertEqual(cluster.rows(f'{select} n = 2 EMIT CHANGES LIMIT 1;', EARLIEST), expected)
            self.assertEqual(cluster.rows(f"{select} sensor_id = 'boiler';"), expected)
            self.assertIn('85.5', cluster.ctl('sql', '-e', 'SELECT * FROM per_sensor;'))

            self.check_that_mistakes_are_explained(cluster)

            self.assertIn(f'streaming SQL  {cluster.url}  running', cluster.ctl('status'))
            self.assertIn('SQL server is ready', cluster.ctl('sql', 'logs', '--tail', '2000'))
            self.assertNotIn('_confluent-ksql', cluster.ctl('topic', 'list', '--names'))
            folder = cluster.server_folder()
            self.assertTrue(list(folder.glob('tmp/librocksdb*')))
        self.assertFalse(folder.exists())

    def check_that_mistakes_are_explained(self, cluster):
        refusal = cluster.rest('/ksql', {'ksql': "SET 'auto.offset.rest' = 'earliest';"})
        self.assertIn("SET 'auto.offset.reset' = 'earliest'", refusal['correctedStatement'])

        cluster.execute(
            "CREATE STREAM numbers (n INT) WITH (KAFKA_TOPIC = 'sensor-data', VALUE_FORMAT = 'KAFKA');"
        )
        with cluster.query('SELECT * FROM numbers;') as result:
            self.assertIn('UNREADABLE_RECORD: 2', result.read_element()['finalMessage'])
        select = 'SELECT message->deserializationError FROM KSQL_PROCESSING_LOG;'
        eventually(
            lambda: [
                (error['TARGET'], error['TOPIC'], error['RECORDB64']) for (error,) in cluster.rows(select)
            ],
            [('value', 'sensor-data', None)] * 2,
        )

        self.assertNotIn('PROCESSING_LOG', cluster.ctl('dump').upper())
        self.assertIn('Kafka Connect is off', cluster.rest('/ksql', {'ksql': 'SHOW CONNECTORS;'})['message'])


if __name__ == '__main__':
    unittest.main()
