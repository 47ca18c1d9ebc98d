"""Tests top, metrics and alarms on an external cluster, which is a Riparium cluster with its Prometheus ports
open.
"""

import json
import os
import pathlib
import socket
import subprocess
import tempfile
import unittest

from harness.raw_client import ctl_output
from harness.server import CTL, Server, die_with_parent, ripariumctl, serve
from harness.waiting import until, until_equal

RATE = 200


class ExternalMonitoring(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls, '--preset', 'ha')
        cls.home = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.environment = os.environ | {
            'XDG_CONFIG_HOME': str(cls.home / 'config'),
            'XDG_STATE_HOME': str(cls.home / 'state'),
        }
        ctl_output(cls.data_dir, 'metrics', 'open')
        ctl_output(cls.data_dir, 'topic', 'create', 'orders', '--partitions', 3)
        cls.start(
            cls.addClassCleanup, 'workload', 'run', 'orders', '--rate', str(RATE), '--data-dir', cls.data_dir
        )

    @classmethod
    def start(cls, add_cleanup, *args):
        """Starts a command, and returns once it has printed a line."""
        process = subprocess.Popen(
            [CTL, *args], env=cls.environment, stdout=subprocess.PIPE, preexec_fn=die_with_parent
        )
        add_cleanup(process.communicate)
        add_cleanup(process.kill)
        assert process.stdout.readline(), args
        return process

    def ctl(self, *args, code=0):
        return ripariumctl(*args, code=code, env=self.environment)

    def json_lines(self, *args):
        return [json.loads(line) for line in self.ctl(*args, '-o', 'json').splitlines()]

    def test_top_estimates_rates_and_leaves_out_what_is_unknown(self):
        page = self.ctl('metrics', 'top', '-b', self.server.bootstrap)
        bytes_in, records_in, bytes_out = next(
            line.split()[1:4] for line in page.splitlines() if line.startswith('orders ')
        )
        self.assertGreater(float(bytes_in), 0, page)
        self.assertTrue(RATE / 4 < float(records_in) < RATE * 4, page)
        self.assertEqual(bytes_out, '-')
        self.assertIn('riparium-readers', page)
        self.assertIn("need the brokers' Prometheus ports", page)
        self.assertIn('context create', self.ctl('alarm', 'list', '-b', self.server.bootstrap, code=1))

    def test_prometheus_ports_add_metrics_although_another_port_never_responds(self):
        silent = self.enterContext(socket.create_server(('', 0))).getsockname()[1]
        self.ctl(
            'context',
            'create',
            'scraped',
            '-b',
            self.server.bootstrap,
            *(word for port in (silent, 11001, 11002) for word in ('--prometheus-port', str(port))),
        )
        points = self.json_lines(
            'metrics', '--context', 'scraped', 'BytesOutPerSec', 'CpuIdle', 'ConnectionCount'
        )
        for metric in 'BytesOutPerSec', 'CpuIdle', 'ConnectionCount':
            values = [
                it['value'] for it in points if it['metric'] == metric and 'Topic' not in it['dimensions']
            ]
            self.assertEqual(len(values), 3, points)
            self.assertGreater(sum(values), 0, metric)

    def test_one_of_two_processes_runs_an_alarms_command_and_the_other_takes_over(self):
        context = '--context', 'shared'
        self.ctl('context', 'create', 'shared', '-b', self.server.bootstrap)
        calls = self.home / 'calls'
        calls.touch()

        def add_alarm(name):
            self.ctl(
                'alarm',
                'create',
                name,
                *context,
                '--metric',
                'GlobalTopicCount',
                '--above',
                '0',
                '--period',
                '1s',
                '--command',
                f'echo {name} $PPID >> {calls}',
            )
            until(lambda: name in calls.read_text(), f'the command of {name} runs')

        owner, other = (
            self.start(self.addCleanup, 'metrics', *context, 'GlobalTopicCount', '--follow') for _ in range(2)
        )
        add_alarm('first')
        states = {it['AlarmName']: it['NewStateValue'] for it in self.json_lines('alarm', 'list', *context)}
        self.assertEqual(
            [states[name] for name in ('first', 'offline-partitions', 'cpu-busy')],
            ['ALARM', 'OK', 'INSUFFICIENT_DATA'],
        )
        owner.kill()
        add_alarm('second')
        self.assertEqual(calls.read_text().splitlines(), [f'first {owner.pid}', f'second {other.pid}'])

    def test_an_outage_fires_an_alarm_and_ends_none_on_a_local_and_an_external_cluster(self):
        server = self.enterContext(Server('--preset', 'single'))
        self.ctl('context', 'create', 'outage', '-b', server.bootstrap)
        targets = ('--context', 'outage'), ('-d', server.ready['data_dir'])
        conditions = {
            'firing': ('--at-least', '0'),
            'quiet': ('--below', '0'),
            'strict': ('--below', '0', '--treat-missing-data', 'breaching'),
        }
        for target in targets:
            for name, condition in conditions.items():
                self.ctl(
                    'alarm', 'create', name, *target, '--metric', 'LeaderCount', '--period', '1s', *condition
                )
        self.start(self.addCleanup, 'metrics', *targets[0], 'ActiveBrokerCount', '--follow')

        def states(target):
            found = {it['AlarmName']: it['NewStateValue'] for it in self.json_lines('alarm', 'list', *target)}
            return [found[name] for name in ('cluster-unreachable', *conditions)]

        def await_states(*expected):
            until_equal(lambda: [states(target) for target in targets], [list(expected)] * 2)

        await_states('OK', 'ALARM', 'OK', 'OK')
        server.ctl('fault', 'broker', 'kill', '1')
        await_states('ALARM', 'ALARM', 'INSUFFICIENT_DATA', 'ALARM')
        server.ctl('fault', 'broker', 'start', '1')
        await_states('OK', 'ALARM', 'OK', 'OK')

    def test_the_list_shows_an_unreachable_cluster_that_no_program_watches(self):
        for name, address, state in (
            ('alive', self.server.bootstrap, 'INSUFFICIENT_DATA'),
            ('dead', '127.0.0.1:1', 'ALARM'),
        ):
            self.ctl('context', 'create', name, '-b', address)
            self.assertRegex(self.ctl('alarm', 'list', '--context', name), f'cluster-unreachable +{state} ')


if __name__ == '__main__':
    unittest.main()
