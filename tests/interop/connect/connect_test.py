"""A distributed Kafka Connect worker copies a file through a topic into another file, and resumes after a
restart.
"""

import json
import pathlib
import subprocess
import unittest
import urllib.error
import urllib.request

from harness import apache_kafka
from harness.server import Folder, die_with_parent, serve
from harness.waiting import attempts, until

REST = '127.201.0.2:8083'
TIMEOUT = 90
SETTINGS = {
    'group.id': 'connect',
    'listeners': f'http://{REST}',
    'plugin.discovery': 'service_load',
    'key.converter': 'org.apache.kafka.connect.storage.StringConverter',
    'value.converter': 'org.apache.kafka.connect.storage.StringConverter',
    'config.storage.topic': 'connect-configs',
    'offset.storage.topic': 'connect-offsets',
    'status.storage.topic': 'connect-status',
    'offset.flush.interval.ms': '200',
    'offset.storage.partitions': '3',
    'session.timeout.ms': '6000',
    'heartbeat.interval.ms': '500',
}


class Connect(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls)

    def setUp(self):
        folder = Folder()
        self.addCleanup(folder.__exit__)
        self.folder = pathlib.Path(folder.path)
        self.input, self.output = self.folder / 'input', self.folder / 'output'
        settings = {**SETTINGS, 'bootstrap.servers': self.server.bootstrap}
        (self.folder / 'worker.properties').write_text(
            ''.join(f'{key}={value}\n' for key, value in settings.items())
        )

    def start_worker(self):
        worker = subprocess.Popen(
            apache_kafka.java(
                'org.apache.kafka.connect.cli.ConnectDistributed', str(self.folder / 'worker.properties')
            ),
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            preexec_fn=die_with_parent,
        )
        self.addCleanup(worker.wait)
        self.addCleanup(worker.kill)
        return worker

    def put_connector(self, name, **settings):
        settings = {key.replace('_', '.'): value for key, value in settings.items()}
        request = urllib.request.Request(
            f'http://{REST}/connectors/{name}/config',
            json.dumps(settings).encode(),
            {'Content-Type': 'application/json'},
            method='PUT',
        )

        for _ in attempts('the worker answers', TIMEOUT):
            try:
                return urllib.request.urlopen(request, timeout=TIMEOUT).read()
            except urllib.error.HTTPError as error:
                self.assertIn(
                    error.code, (409, 404, 503), error.read()
                )  # The worker is still joining its group.
            except urllib.error.URLError:
                pass  # The worker is not listening yet.

    def write(self, lines):
        with open(self.input, 'a', encoding='utf-8') as file:
            file.writelines(line + '\n' for line in lines)

    def await_output(self, lines):
        until(
            lambda: self.output.exists() and len(self.output.read_text().splitlines()) >= len(lines),
            'all lines have arrived',
            TIMEOUT,
        )
        self.assertEqual(self.output.read_text().splitlines(), lines)

    def test_a_file_is_copied_through_a_topic_across_a_worker_restart(self):
        lines = [f'line {number}' for number in range(200)]
        self.write(lines[:100])

        worker = self.start_worker()
        self.put_connector(
            'source',
            connector_class='org.apache.kafka.connect.file.FileStreamSourceConnector',
            file=str(self.input),
            topic='lines',
            **{'topic.creation.default.partitions': '1', 'topic.creation.default.replication.factor': '-1'},
        )
        self.put_connector(
            'sink',
            connector_class='org.apache.kafka.connect.file.FileStreamSinkConnector',
            file=str(self.output),
            topics='lines',
        )
        self.await_output(lines[:100])

        worker.terminate()
        worker.wait(TIMEOUT)

        self.write(lines[100:])
        self.start_worker()
        self.await_output(lines)


if __name__ == '__main__':
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
