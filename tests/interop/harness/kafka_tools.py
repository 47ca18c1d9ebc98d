"""Replays containers/kafka_tools.txt, which both Apache Kafka's tools and the container image's must
reproduce.
"""

import pathlib
import re
import shlex
import subprocess
import unittest

from harness.server import CTL, die_with_parent, serve
from harness.waiting import retries, until

TRANSCRIPT = pathlib.Path(__file__).resolve().parents[1] / 'containers/kafka_tools.txt'
# IDs, addresses, timestamps, and the position in the metadata log.
VARIABLE = re.compile(
    r'(?<=I[dD]: )[\w-]{22}|(?<=ClusterId:).*|(?<=HighWatermark:).*|(?<=ripariumctl-)[\w-]{36}|'
    r'127(\.\d+){3}|\d{13}'
    r'|(?<=A{22}\t)[-\d\s]+'
)
# Hints, made-up groups and missing APIs, which only Kafka prints, and the APIs after the first four.
OMITTED = re.compile(r'is deprecated|^WARNING: |^Warn: |^console-consumer-\d|\(([4-9]|\d\d+)\): ')


def comparable(command, code, stdout):
    lines = []
    for line in stdout.splitlines():
        masked = VARIABLE.sub('*', line)
        if line.strip() and not OMITTED.search(line):
            lines.append(
                (line if masked == line else re.sub(' +', ' ', masked))
                .rstrip()
                .removeprefix(' \t')
                .lstrip('\t')
                .replace('\t', r'\t')
            )

    if re.match(
        'acls|consumer-groups --list|configs --describe --entity-type users', command
    ):  # Kafka prints these in hash order.
        lines.sort(key=lambda line: (line.startswith('('), line))
    return [*lines, f'exit {code}'] if code else lines


class KafkaToolsCase(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        serve(
            cls,
            '--preset',
            'single',
            '--config',
            'auto.create.topics.enable=true',
            '--config',
            'group.initial.rebalance.delay.ms=0',
        )

    def spawn(self, *words, **options):
        """Starts ripariumctl, and kills it at the end of the test."""
        process = self.enterContext(
            subprocess.Popen(
                [CTL, *words],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=subprocess.PIPE,
                text=True,
                bufsize=1,
                preexec_fn=die_with_parent,
                **options,
            )
        )
        self.addCleanup(process.kill)
        return process

    def output_of(self, command, run):
        line, _, stdin = command.partition(' <<< ')
        tool, *words = shlex.split(line)
        words.insert(1 if tool == 'cluster' else 0, f'--bootstrap-server={self.server.bootstrap}')
        return comparable(command, *run(tool, words, stdin.encode().decode('unicode_escape')))

    def start_live_group(self):
        self.server.ctl('topic', 'create', 'feed', '--partitions', '2')
        self.spawn(
            'consume', 'feed', '--group', 'live', '--follow', '--bootstrap-server', self.server.bootstrap
        )
        until(lambda: 'Stable' in self.server.ctl('group', 'list'), 'the group has its member')

    def replay(self, run):
        """`run` takes a tool, its arguments and its input, and returns the exit code and standard output."""
        self.start_live_group()
        for step in TRANSCRIPT.read_text().split('\n$ kafka-')[1:]:
            command, *expected = step.strip().splitlines()
            for _ in retries():  # A change takes a moment to reach the broker.
                found = self.output_of(command, run)
                if found == expected or not re.search('describe|--list', command):
                    break
            self.assertEqual(found, expected, command)
