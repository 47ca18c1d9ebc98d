"""The base class for tests that run reassignment plans."""

import contextlib
import json
import subprocess
import tempfile
import threading
import unittest

import confluent_kafka
from confluent_kafka.admin import AdminClient, NewTopic

from harness.server import CTL, die_with_parent, run_cli
from harness.waiting import until


def plan_file(topic, assignments):
    """The format of kafka-reassign-partitions.sh, with one list of replicas for each partition from 0 on."""
    partitions = [
        {'topic': topic, 'partition': index, 'replicas': replicas}
        for index, replicas in enumerate(assignments)
    ]
    return json.dumps({'version': 1, 'partitions': partitions})


class PlanTest(unittest.TestCase):
    """A subclass sets `bootstrap`, and `cluster` to the options that select the cluster."""

    bootstrap = None
    cluster = ()

    def ctl(self, line, **options):
        return run_cli(*line.split(), *self.cluster, **options)

    def json(self, line):
        return json.loads(self.ctl(f'{line} -o json').stdout)

    def client_config(self):
        return {'bootstrap.servers': self.bootstrap, 'log_level': 0, 'reconnect.backoff.max.ms': 200}

    def create_topic(self, topic, assignments, megabytes=0):
        """Writes `megabytes` to each partition."""
        admin = AdminClient(self.client_config())
        admin.create_topics([NewTopic(topic, len(assignments), replica_assignment=assignments)])[
            topic
        ].result()

        producer = confluent_kafka.Producer({**self.client_config(), 'batch.size': 100_000})
        for number in range(20 * megabytes * len(assignments)):
            producer.produce(topic, b'x' * 50_000, partition=number % len(assignments))
        self.assertEqual(producer.flush(120), 0)

        def has_sizes():
            sizes = [
                row['size']
                for row in self.json('status --partitions')['partition_details']
                if row['topic'] == topic
            ]
            return len(sizes) == len(assignments) and all(
                size is not None and size >= megabytes * 1e6 for size in sizes
            )

        until(has_sizes, 'the sizes are known')

    def partitions(self, topic):
        return self.json(f'topic describe {topic}')[0]['partition_details']

    def assignments(self, topic):
        return [partition['replicas'] for partition in self.partitions(topic)]

    def plan(self):
        return self.json('reassign list')['plan']

    def moves(self):
        return self.json('reassign list')['reassignments']

    def problems(self):
        return {problem['kind'] for problem in self.json('status')['problems']}

    def execute_in_background(self, plan, options):
        """Returns the process once a move is in progress. Its `log` is a file with its standard error."""
        log = self.enterContext(tempfile.TemporaryFile('a+'))
        command = [CTL, 'reassign', 'execute', '-', '--yes', *options.split(), *self.cluster]
        process = self.enterContext(
            subprocess.Popen(
                command, stdin=subprocess.PIPE, stderr=log, text=True, preexec_fn=die_with_parent
            )
        )
        self.addCleanup(process.kill)

        process.log = log
        with process.stdin:
            process.stdin.write(plan)
        until(lambda: process.poll() is not None or self.moves(), 'a move is in progress')
        if process.poll() is not None:
            self.fail(self.outcome(process))
        return process

    def outcome(self, process):
        """Waits, and returns the exit code and the last line of standard error."""
        code = process.wait(300)
        process.log.seek(0)
        return code, process.log.read().splitlines()[-1]

    def await_no_throttle(self, topic, brokers):
        admin = AdminClient(self.client_config())

        def overrides(kind, name):
            [described] = admin.describe_configs(
                [confluent_kafka.admin.ConfigResource(kind, str(name))]
            ).values()
            return [
                key
                for key, entry in described.result().items()
                if 'throttled' in key and entry.source in (1, 2)
            ]

        until(
            lambda: (
                not overrides('topic', topic) and not any(overrides('broker', broker) for broker in brokers)
            ),
            'the throttle is gone',
        )

    @contextlib.contextmanager
    def losing_no_record(self, topic):
        """Produces with acks=all meanwhile, and then checks that the topic has every record exactly once."""
        producer = confluent_kafka.Producer(
            {**self.client_config(), 'enable.idempotence': True, 'message.timeout.ms': 0}
        )
        sent, done = [], threading.Event()

        def produce():
            while not done.wait(0.01):
                sent.append(str(len(sent)))
                producer.produce(topic, sent[-1], sent[-1])

        thread = threading.Thread(target=produce)
        thread.start()
        try:
            yield
        finally:
            done.set()
            thread.join()

        self.assertEqual(producer.flush(120), 0)
        stored = [value for value in self.ctl(f'consume {topic}').stdout.split() if value.isdigit()]
        self.assertEqual(sorted(stored, key=int), sent)
