"""Scenarios judge an instance whose thread has ended, and a consumer that assigns its own partitions."""

import os
import subprocess
import sys
import unittest

from harness import registries
from harness.long_run import long_run_only
from harness.scenario_case import MISBEHAVE, TOPICS, ScenarioCase
from harness.server import die_with_parent


WORKER = [sys.executable, registries.PEERS / 'scenarios/worker.py']
SINK = [*TOPICS[:2], '--list-outputs', 'cat rows']


class WorkerCase(ScenarioCase):
    def judge(self, scenario, traits, *options, code, timeout='4s'):
        """Returns the check `delivery`."""
        topics = SINK if 'no-output' in traits else TOPICS
        words = *topics, '--recovery-timeout', timeout, *options, '--', *WORKER, *traits.split()
        self.run_scenario(scenario, *words, code=code)
        return self.checks['delivery']


class StoppedInstances(WorkerCase):
    def expect_stopped(self, steps, traits, *options, **keys):
        delivery = self.judge(self.file(steps), traits, *options, code=1, **keys)
        self.assertIn('Instance 2 has stopped working', delivery['detail'])
        self.assertNotIn('too slow', delivery['advice'])

    def test_one_that_has_left_its_group_fails_although_the_other_takes_over(self):
        self.expect_stopped(MISBEHAVE, 'close', '--instances=2')

    @long_run_only
    def test_one_that_keeps_its_partitions_fails_before_it_is_scaled_in(self):
        steps = [{'app': 'scale-out'}, *MISBEHAVE, {'app': 'scale-in'}]
        self.expect_stopped(steps, 'abandon', timeout='10s')

    @long_run_only
    def test_the_fetches_of_its_library_do_not_hide_a_stopped_sink(self):
        self.expect_stopped([{'app': 'scale-out'}, *MISBEHAVE], 'abandon no-output', timeout='10s')

    @long_run_only
    def test_one_without_a_partition_is_healthy(self):
        self.judge(self.file(MISBEHAVE), '', '--instances=2', '--topic', 'orders:1', code=0, timeout='30s')


class ForeignProcesses(WorkerCase):
    @long_run_only
    def test_an_application_that_its_command_has_not_started_is_not_reported_as_killed(self):
        """As with `docker run`, a daemon starts it, and the command only waits."""
        os.mkfifo(self.folder / 'daemon')
        script = 'read KAFKA_BOOTSTRAP_SERVERS < daemon; export KAFKA_BOOTSTRAP_SERVERS; exec "$@"'
        daemon = self.enterContext(
            subprocess.Popen(['sh', '-c', script, 'sh', *WORKER], cwd=self.folder, preexec_fn=die_with_parent)
        )
        self.addCleanup(daemon.kill)

        command = 'echo $KAFKA_BOOTSTRAP_SERVERS > daemon; exec sleep 600'
        self.run_scenario('app-crash', *TOPICS, '--', 'sh', '-c', command, code=2)
        self.assertIn('cannot be killed', self.last['verdict']['reason'])


class AssignedPartitions(WorkerCase):
    def expect_unread(self, traits):
        self.assertIn('never read one of', self.judge('added-partitions', traits, code=1)['advice'])

    def test_a_consumer_that_lists_them_only_at_its_start_fails(self):
        self.expect_unread('assign')

    def test_a_consumer_that_discovers_them_passes(self):
        self.judge('added-partitions', 'assign discover', code=0, timeout='30s')
        self.assertEqual(self.last['verdict']['state'], 'passed')

    @long_run_only
    def test_the_verdicts_need_no_commits(self):
        self.expect_unread('assign no-commits')
        self.judge('added-partitions', 'assign discover no-commits', code=0, timeout='30s')
        self.assertEqual(self.last['verdict']['state'], 'passed')

    @long_run_only
    def test_a_consumer_that_begins_at_the_end_of_the_new_one_fails(self):
        for traits in 'assign discover latest', 'assign discover latest no-commits':
            delivery = self.judge('added-partitions', traits, code=1, timeout='10s')
            self.assertEqual(delivery['state'], 'failed')


if __name__ == '__main__':
    unittest.main()
