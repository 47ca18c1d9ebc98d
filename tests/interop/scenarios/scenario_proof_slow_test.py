"""The built-in scenarios find the planted bug of six applications, and pass correct ones, all with Kafka's
timings.

SCENARIO_RUNS sets how often each fixed application runs. Each faulty one runs a quarter as often.
"""

import concurrent.futures
import json
import os
import subprocess
import sys
import unittest

from harness import apache_kafka, registries
from harness.server import CTL, ROOT, Folder

EXAMPLES, PEERS = ROOT / 'resources/examples/scenarios', registries.PEERS / 'scenarios'
RUNS = int(os.environ.get('SCENARIO_RUNS', 20))
PARALLEL_RUNS = 9  # A run mostly waits.
# The scenario that finds each application's bug, exactly the checks that fail, and a part of their advice.
BUGS = {
    PEERS / 'ignored_errors.py': ('az-outage', ['delivery'], 'Check the result of each send'),
    PEERS / 'one_bootstrap.js': ('broker-failure', ['delivery'], 'a broker of each AZ in bootstrap.servers'),
    EXAMPLES / 'acks_one.py': ('broker-failure', ['no_loss', 'delivery'], 'Set acks=all'),
    PEERS / 'early_commit.js': ('app-crash', ['delivery'], 'commits offsets before their outputs'),
    PEERS / 'no_idempotence.py': ('lost-acks', ['delivery'], 'enable.idempotence=true'),
    EXAMPLES / 'bad_record.py': ('bad-records', ['alive'], 'dead letter topic'),
}


class Run:
    """A finished run of a scenario."""

    def __init__(self, scenario, options, command, environment, prefix=()):
        with Folder() as folder:
            done = subprocess.run(
                [
                    *prefix,
                    CTL,
                    'scenario',
                    'run',
                    scenario,
                    '--input-topic=orders',
                    '--output-topic=invoices',
                    '-o',
                    'json',
                    *options,
                    '--',
                    *command,
                ],
                cwd=folder,
                env={**environment, 'TMPDIR': str(folder)},
                capture_output=True,
                text=True,
                timeout=1800,
                check=False,
            )
        self.code = done.returncode
        self.events = [json.loads(line) for line in done.stdout.splitlines()]
        self.text = (
            '\n'.join(
                str(it) for it in self.events if it['event'] != 'sample' and it.get('state') != 'running'
            )
            + done.stderr
        )

    def select(self, event, state):
        return [it for it in self.events if it['event'] == event and it['state'] == state]


def run_application(file, *switches):
    program, environment = (
        registries.node() if file.suffix == '.js' else (sys.executable, registries.python_environment())
    )
    scenario = BUGS[file][0]
    # Without idempotence, a retry always repeats records, but only sometimes reorders them.
    options = ['--delivery=idempotent', '--ignore-order'] if scenario == 'lost-acks' else []
    run = Run(scenario, options, [program, file, *switches], environment, prefix=['nice'])
    print(file.name, *switches, 'exit code', run.code, flush=True)
    return run


class Proof(unittest.TestCase):
    def setUp(self):
        self.pool = concurrent.futures.ThreadPoolExecutor(PARALLEL_RUNS)
        self.addCleanup(self.pool.shutdown, cancel_futures=True)

    def assert_passed(self, run, scenarios):
        self.assertEqual(run.code, 0, run.text)
        self.assertLessEqual(set(scenarios), {it['name'] for it in run.select('verdict', 'passed')}, run.text)
        self.assertEqual(run.select('check', 'skipped'), [])

    def test_each_bug_fails_its_check_with_its_advice(self):
        files = sorted([*BUGS] * max(1, RUNS // 4), key=[*BUGS].index)
        for file, run in zip(files, self.pool.map(run_application, files)):
            with self.subTest(file.name):
                _, checks, advice = BUGS[file]

                failed = run.select('check', 'failed')
                self.assertEqual((run.code, [it['name'] for it in failed]), (1, checks), run.text)
                for check in failed:
                    self.assertIn(advice, check['advice'])
                    if 'no progress' not in check['detail']:
                        self.assertRegex(check['record'], r'(orders|invoices).* offset \d+')

    def test_each_fixed_application_always_passes(self):
        files = [*BUGS] * RUNS
        for file, run in zip(files, self.pool.map(lambda file: run_application(file, '--fixed'), files)):
            with self.subTest(file.name):
                self.assert_passed(run, [BUGS[file][0]])

    def test_kafka_streams_passes_all(self):
        classes = self.enterContext(Folder())
        apache_kafka.compile_java(classes, [PEERS / 'StreamsBilling.java'])
        java = [
            'java',
            '-Xmx256m',
            '-XX:+UseSerialGC',
            '-XX:TieredStopAtLevel=1',
            '-cp',
            f'{classes}:{apache_kafka.JARS}/*',
            'StreamsBilling',
        ]
        runs = {
            guarantee: self.pool.submit(
                Run, 'all', ['--listeners=scram', *options], [*java, 'state', guarantee], os.environ
            )
            for guarantee, options in (
                ('at_least_once', []),
                ('exactly_once_v2', ['--delivery=exactly-once']),
            )
        }
        for guarantee, run in runs.items():
            with self.subTest(guarantee):
                self.assert_passed(
                    run.result(),
                    [
                        'patching',
                        'throttling',
                        'credential-expiry',
                        'rolling-deployment',
                        *(it[0] for it in BUGS.values()),
                    ],
                )


if __name__ == '__main__':
    try:
        registries.python_environment()
        registries.node()
    except registries.Unreachable as reason:
        registries.skip_or_fail(reason)
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main()
