"""Runs the Kafka Streams application peers/java/WordCount.java."""

import collections
import json
import subprocess

import confluent_kafka

from harness import apache_kafka, clients, fault_harness
from harness.server import Folder, die_with_parent, ripariumctl

WORDS = ('under', 'glass', 'broker', 'river')
LINES = 200  # In each partition, for each call of WordCount.write().
TIMEOUT = 90
STREAMS = 'group.protocol=streams'


class WordCount:
    """The instances, input and output of one application. `server` needs only a bootstrap attribute."""

    def __init__(self, case, server, name, replicas=3):
        self.case, self.server, self.name = case, server, name
        self.expected, self.counts = collections.Counter(), collections.defaultdict(list)
        for topic in 'lines', 'counts':
            fault_harness.create(server, f'{name}-{topic}', 2, replicas)
        self.reader = confluent_kafka.Consumer(
            {
                'bootstrap.servers': server.bootstrap,
                'group.id': 'auditor',
                'log_level': 0,
                'isolation.level': 'read_committed',
                'enable.auto.commit': False,
            }
        )
        case.addCleanup(self.reader.close)
        self.reader.assign(
            [confluent_kafka.TopicPartition(f'{name}-counts', partition, 0) for partition in range(2)]
        )

    def start(self, *settings, folder=None):
        command = apache_kafka.java(
            'WordCount',
            self.server.bootstrap,
            self.name,
            folder or self.case.enterContext(Folder()),
            *settings,
        )
        process = self.case.enterContext(
            subprocess.Popen(
                command,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=subprocess.DEVNULL,
                text=True,
                preexec_fn=die_with_parent,
            )
        )
        self.case.addCleanup(process.kill)
        return process

    def write(self):
        lines = [WORDS[: 1 + number % len(WORDS)] for number in range(LINES)]
        for partition in range(2):
            clients.Confluent.produce(
                self.server,
                f'{self.name}-lines',
                [(None, ' '.join(line).encode(), []) for line in lines],
                partition=partition,
            )
            self.expected.update(word for line in lines for word in line)

    def read(self, total):
        while sum(map(len, self.counts.values())) < total:
            message = self.reader.poll(TIMEOUT)
            self.case.assertIsNotNone(message, f'silence after {self.counts}')
            self.case.assertIsNone(message.error())
            self.counts[message.key().decode()].append(int(message.value()))

    def check(self):
        """Waits for the count of every word that has been written."""
        self.read(self.expected.total())
        self.case.assertEqual(
            dict(self.counts), {word: list(range(1, last + 1)) for word, last in self.expected.items()}
        )

    def tool(self, *args):
        """Runs kafka-streams-groups.sh for this application."""
        return apache_kafka.tool(
            self.server.bootstrap, 'streams.StreamsGroupCommand', '--group', self.name, *args
        )

    def ctl(self, *args):
        return ripariumctl('group', *args, '--bootstrap-server', self.server.bootstrap)

    def summary(self):
        """Returns the type, state, member count and lag in `ripariumctl group list`."""
        rows = json.loads(self.ctl('list', '-o', 'json'))
        return next(
            (
                (row['type'], row['state'], row['members'], row['lag'])
                for row in rows
                if row['group'] == self.name
            ),
            None,
        )

    def owners(self):
        """Returns {(topic, partition): member ID} from `ripariumctl group describe`."""
        return {
            (row['topic'], row['partition']): row['member']
            for row in json.loads(self.ctl('describe', self.name, '-o', 'json'))[0]['partitions']
        }
