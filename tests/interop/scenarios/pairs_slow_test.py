"""Scenarios find the bugs of public bug reports with the right advice, and pass the same applications once
they are fixed.

Each file in pairs/ is an application whose argument is `buggy` or `fixed`. It starts with comments of the
form `KEY: VALUE`. A comment that is indented continues the value, after a space.

    bug, source, shape  What is wrong, where it was reported, and the kind of application.
    scenario            The scenario that should find the bug. If it passes, `all` must find it.
    options             The options of `scenario run`. $APP is the application's command.
    command             A shell command to run instead of `exec $APP $VARIANT`.
    advice              A regular expression that the advice of the failed checks must contain.

SCENARIO_PAIRS selects files with a glob pattern.
"""

import concurrent.futures
import dataclasses
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import unittest

from harness import apache_kafka, registries
from harness.server import CTL, Folder

SOURCES = sorted(
    pathlib.Path(__file__).resolve().with_name('pairs').glob(os.environ.get('SCENARIO_PAIRS', '*.*'))
)
PARALLEL_RUNS = 5  # A run mostly waits.
SPRING_BOOT = 'spring-boot'
apache_kafka.OPTIONAL_ARTIFACTS[SPRING_BOOT] = [
    'org.springframework.boot:spring-boot-starter-json:3.4.6',
    'org.springframework.kafka:spring-kafka:3.3.6',
    'org.slf4j:slf4j-api:2.0.17',
    f'org.apache.kafka:kafka-streams:{apache_kafka.OLDER}',
    f'org.apache.kafka:kafka-clients:{apache_kafka.OLDER}',
]


def read_header(source):
    header = {'command': 'exec $APP $VARIANT'}
    text = re.sub(r'\n(?:#|//) {3}', ' ', source.read_text())
    for line in text.splitlines():
        field = re.fullmatch(r'(?:#|//) (\w+): (.+)', line)
        if not field:
            break
        header[field[1]] = field[2]
    return header


def build(source, output):
    """Installs the client library, and compiles to `output` if needed. Returns the command and its
    environment.
    """
    if source.suffix == '.py':
        return [sys.executable, source], registries.python_environment(registries.toolchain('aiokafka'))

    if source.suffix == '.js':
        node, environment = registries.node()
        return [node, source], environment

    if source.suffix == '.go':
        module = {'cwd': registries.PEERS / 'go', 'env': registries.go_environment()}
        registries.run('go', 'mod', 'download', **module)
        subprocess.run(['go', 'build', '-o', output, source], check=True, **module)
        return [output], os.environ

    if reason := apache_kafka.missing(SPRING_BOOT):
        raise registries.Unreachable(reason)
    jars = apache_kafka.FOLDER / SPRING_BOOT
    apache_kafka.compile_java(output, [source], jars.glob('*.jar'))
    return [
        'java',
        '-Xmx200m',
        '-XX:+UseSerialGC',
        '-XX:TieredStopAtLevel=1',
        '-cp',
        f'{output}:{jars}/*',
        'corpus.App',
    ], os.environ


@dataclasses.dataclass
class Outcome:
    code: int
    advice: str
    log: str


class Pair:
    def __init__(self, source, build_folder):
        self.name = source.stem
        self.header = read_header(source)
        command, self.environment = build(source, build_folder / self.name)
        self.application = shlex.join(map(str, command))

    def run(self, variant, scenario):
        options = [word.replace('$APP', self.application) for word in shlex.split(self.header['options'])]
        command = self.header['command'].replace('$APP', self.application).replace('$VARIANT', variant)
        with Folder() as folder:
            done = subprocess.run(
                [
                    CTL,
                    'scenario',
                    'run',
                    scenario,
                    '-o',
                    'json',
                    '--start-timeout',
                    '3min',
                    *options,
                    '--',
                    'sh',
                    '-c',
                    command,
                ],
                cwd=folder,
                env={**self.environment, 'TMPDIR': str(folder)},
                stdin=subprocess.DEVNULL,
                capture_output=True,
                text=True,
                timeout=1800,
                check=False,
            )
        print(self.name, variant, scenario, 'exit code', done.returncode, flush=True)

        events = [json.loads(line) for line in done.stdout.splitlines()]
        failures = [event for event in events if event.get('state') in ('failed', 'invalid')]
        advice = ' '.join(event.get('advice') or '' for event in failures if event['event'] == 'check')
        return Outcome(done.returncode, advice, '\n'.join([*map(str, failures), done.stderr]))

    def find_bug(self):
        outcome = self.run('buggy', self.header['scenario'])
        return self.run('buggy', 'all') if outcome.code == 0 else outcome


class Pairs(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        assert SOURCES, 'SCENARIO_PAIRS matches no file'
        build_folder = pathlib.Path(cls.enterClassContext(Folder()))
        try:
            cls.pairs = [Pair(source, build_folder) for source in SOURCES]
        except registries.Unreachable as error:
            registries.skip_or_fail(error)

    def setUp(self):
        self.pool = concurrent.futures.ThreadPoolExecutor(PARALLEL_RUNS)
        self.addCleanup(self.pool.shutdown, cancel_futures=True)

    def test_each_bug_fails_with_the_right_advice(self):
        for pair, outcome in zip(self.pairs, self.pool.map(Pair.find_bug, self.pairs)):
            with self.subTest(pair.name):
                self.assertEqual(outcome.code, 1, outcome.log)
                self.assertRegex(outcome.advice, pair.header['advice'], outcome.log)

    def test_each_fixed_application_passes_all_scenarios(self):
        for pair, outcome in zip(
            self.pairs, self.pool.map(lambda pair: pair.run('fixed', 'all'), self.pairs)
        ):
            with self.subTest(pair.name):
                self.assertEqual(outcome.code, 0, outcome.log)


if __name__ == '__main__':
    unittest.main()
