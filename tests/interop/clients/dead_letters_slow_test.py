"""Spring Kafka, Kafka Streams and Kafka Connect write dead letters, which are then sent back to their topics.

With UPDATE_FIXTURES=1, the dead letters are saved in tests/data/dead_letters.
"""

import json
import os
import pathlib
import subprocess
import unittest

from harness import apache_kafka
from harness.server import Folder, die_with_parent, serve
from harness.waiting import until

SPRING = 'spring-kafka'
apache_kafka.OPTIONAL_ARTIFACTS[SPRING] = ['org.springframework.kafka:spring-kafka:4.2.0']
FIXTURES = pathlib.Path(__file__).resolve().parents[2] / 'data/dead_letters'
TOPICS = 'spring', 'spring_retries', 'streams', 'connect'
ORDERS = [json.dumps({'order_id': number, 'currency': 'VDN'}) for number in (9120, 9121)]


class DeadLetters(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        if reason := apache_kafka.missing(SPRING):
            apache_kafka.skip_or_fail(reason)

        serve(cls, '--preset', 'single')
        for topic in *TOPICS, *(f'{topic}-dlt' for topic in TOPICS), 'spring_retries-retry':
            cls.server.ctl('topic', 'create', topic, '--partitions', '4')
        for topic in TOPICS:
            cls.server.ctl(
                'produce',
                topic,
                '--partition',
                '3',
                '--key',
                'customer-42',
                '--header',
                'source=web',
                stdin='\n'.join(ORDERS),
            )

        folder = pathlib.Path(cls.enterClassContext(Folder()))
        processes = cls.start_consumers(folder), cls.start_connect(folder)
        try:
            until(
                lambda: all(len(cls.records(f'{topic}-dlt')) == len(ORDERS) for topic in TOPICS),
                'the dead letters',
                apache_kafka.START_SECONDS,
            )
        finally:
            for process in processes:
                process.kill()
                process.wait()

        if os.environ.get('UPDATE_FIXTURES'):
            for topic in TOPICS:
                (FIXTURES / f'{topic}.jsonl').write_text(
                    cls.server.ctl('consume', f'{topic}-dlt', '-o', 'json')
                )

    @classmethod
    def start_consumers(cls, folder):
        spring = apache_kafka.FOLDER / SPRING
        apache_kafka.compile_java(
            folder, [apache_kafka.PEERS / 'java-spring/FailingConsumers.java'], spring.glob('*.jar')
        )

        command = [
            'java',
            f'-Djava.io.tmpdir={folder}',
            '-cp',
            f'{folder}:{apache_kafka.JARS}/*:{spring}/*',
            'FailingConsumers',
        ]
        return subprocess.Popen([*command, cls.server.bootstrap], preexec_fn=die_with_parent)

    @classmethod
    def start_connect(cls, folder):
        """The converter expects a schema in each record, and so rejects the orders."""
        worker = {
            'bootstrap.servers': cls.server.bootstrap,
            'listeners': 'http://127.0.0.1:0',
            'plugin.discovery': 'service_load',
            'offset.storage.file.filename': folder / 'offsets',
            'key.converter': 'org.apache.kafka.connect.storage.StringConverter',
            'value.converter': 'org.apache.kafka.connect.json.JsonConverter',
        }
        sink = {
            'name': 'archive',
            'connector.class': 'FileStreamSink',
            'topics': 'connect',
            'errors.tolerance': 'all',
            'errors.deadletterqueue.topic.name': 'connect-dlt',
            'errors.deadletterqueue.context.headers.enable': 'true',
        }

        files = {folder / 'worker.properties': worker, folder / 'sink.properties': sink}
        for file, settings in files.items():
            file.write_text(''.join(f'{key}={value}\n' for key, value in settings.items()))
        return apache_kafka.start('org.apache.kafka.connect.cli.ConnectStandalone', *files)

    @classmethod
    def records(cls, topic):
        return [json.loads(line) for line in cls.server.ctl('consume', topic, '-o', 'json').splitlines()]

    def test_a_record_that_is_sent_back_equals_its_original(self):
        for topic in TOPICS:
            with self.subTest(topic):
                self.server.ctl('topic', 'send-back', f'{topic}-dlt', '--all', '--yes')

                records = [
                    [record[field] for field in ('partition', 'key', 'value', 'headers')]
                    for record in self.records(topic)
                ]
                self.assertEqual(records[len(ORDERS) :], records[: len(ORDERS)])

    def test_a_trace_shows_the_root_cause(self):
        trace = self.server.ctl('topic', 'trace', '--where', '$.order_id == 9120')
        for topic in 'spring', 'spring_retries', 'streams':
            self.assertRegex(trace, rf'{topic}-dlt-\d @ 0.*(\n .*)+Unknown currency VDN')


if __name__ == '__main__':
    unittest.main()
