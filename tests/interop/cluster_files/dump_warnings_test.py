"""A dump names each query and connector that an earlier version stored, because creating it again changes its meaning."""
import http.server
import json
import re
import threading
import unittest

import confluent_kafka

from harness.server import run_cli, serve
from harness.streaming_sql import SqlServer
from harness.waiting import until_equal


def replaced(key, name):
    return {key: name, f'riparium.original.{key}': 'io.confluent.Original'}


S3 = replaced('connector.class', 'io.riparium.connect.s3.S3SinkConnector')
JDBC = replaced('connector.class', 'io.debezium.connector.jdbc.JdbcSinkConnector')
AVRO = {'connector.class': 'Other', **replaced('value.converter', 'io.riparium.connect.converters.AvroConverter')}
STORED = {'old-s3': S3, 'new-s3': {**S3, 'riparium.compatible': 'true'},
          'old-jdbc': JDBC, 'new-jdbc': {**JDBC, 'transforms.ripariumJdbc.type': 'Transform'},
          'old-avro': AVRO, 'new-avro': {**AVRO, 'value.converter.riparium.compatible': 'true'},
          'own-class': {'connector.class': S3['connector.class']}}


class Worker(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        status = {'type': 'source', 'connector': {'state': 'RUNNING'}, 'tasks': []}
        listing = {name: {'status': status, 'info': {'config': config}} for name, config in STORED.items()}
        body = json.dumps(listing if self.path.startswith('/connectors?') else []).encode()
        self.send_response(200)
        self.send_header('Content-Length', str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *args):
        pass


class DumpWarnings(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls)

    def warned_names(self, *options):
        run_cli('context', 'add', 'earlier', '-b', self.server.bootstrap, *options)
        self.addCleanup(run_cli, 'context', 'delete', 'earlier')
        return sorted(re.findall(r'(\S+): An earlier version', run_cli('dump', '--context', 'earlier').stderr))

    def test_connectors_with_an_old_translation(self):
        worker = self.enterContext(http.server.ThreadingHTTPServer(('127.0.0.1', 0), Worker))
        threading.Thread(target=worker.serve_forever).start()
        self.addCleanup(worker.shutdown)
        self.assertEqual(self.warned_names('--connect-url', f'http://127.0.0.1:{worker.server_port}'), ['old-avro', 'old-jdbc', 'old-s3'])

    def test_queries_with_an_old_plan_version(self):
        with SqlServer(self.server.bootstrap, {'ksql.service.id': 's'}) as sql:
            sql.execute("CREATE STREAM s (x DOUBLE) WITH (KAFKA_TOPIC='s', VALUE_FORMAT='JSON', PARTITIONS=1);"
                        'CREATE STREAM logs AS SELECT LOG(x) AS x FROM s;')
            command = {'ripariumPlanVersion': 1, 'validatedAt': 2, 'statement': 'INSERT INTO logs SELECT LOG(x) AS x FROM s;'}
            producer = confluent_kafka.Producer({'bootstrap.servers': self.server.bootstrap})
            producer.produce('_confluent-ksql-s_command_topic', json.dumps(command), 'k')
            self.assertEqual(producer.flush(60), 0)
            until_equal(lambda: len(sql.queries()), 2, 60)
            self.assertEqual(self.warned_names('--ksql-url', sql.url), ['INSERTQUERY_2'])


if __name__ == '__main__':
    unittest.main()
