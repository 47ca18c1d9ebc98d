"""A base class for slow tests that share one cluster with a Kafka Connect worker."""

import json
import pathlib
import unittest

from harness.kafka_connect import ConnectServer
from harness.server import Folder
from harness.waiting import attempts

TIMEOUT_SECONDS = 300


class ConnectCase(unittest.TestCase):
    maxDiff = None

    @classmethod
    def serve(cls, *arguments, **options):
        cls.folder = pathlib.Path(cls.enterClassContext(Folder()))
        cls.server = cls.enterClassContext(
            ConnectServer('--data-dir', str(cls.folder / 'data'), '--schema-registry', *arguments, **options)
        )

    def create(self, name, config):
        self.server.create(name, config)
        self.addCleanup(self.server.rest, 'DELETE', f'/connectors/{name}')

    def create_topic(self, topic, *lines):
        self.server.ctl('topic', 'create', topic, '--partitions', '1')
        if lines:
            self.server.ctl('produce', topic, stdin=''.join(f'{line}\n' for line in lines))

    def values(self, topic):
        """Returns the values of a topic as JSON, decoded with the registry where they have a schema."""
        return [json.loads(line) for line in self.server.ctl('consume', topic).splitlines()]

    def eventually(self, probe, expected, may_fail=False):
        """Polls until `probe` returns `expected`. An exception counts as a wrong result, and a failed task
        ends the wait.
        """
        for _ in attempts(lambda: report, TIMEOUT_SECONDS):
            try:
                return self.assertEqual(probe(), expected)
            except Exception as error:  # The topic, table or file may not exist yet.
                statuses = json.dumps(self.server.rest('GET', '/connectors?expand=status')).replace(
                    '\\n', '\n'
                )
                report = f'{error}\n{statuses}'
                self.assertTrue(may_fail or '"FAILED"' not in statuses, report)
