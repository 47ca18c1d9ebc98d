"""An interrupted reassignment leaves no throttle behind."""

import json
import pathlib
import signal
import subprocess
import unittest

from harness.server import CTL, Folder, Server, die_with_parent
from harness.waiting import until


class InterruptedReassignments(unittest.TestCase):
    def setUp(self):
        self.server = self.enterContext(Server('--preset', 'ha', '--data-dir', self.enterContext(Folder())))
        self.server.ctl('topic', 'create', 'moved:1:1')
        self.server.ctl('reassign', 'moved', '0', '1')
        self.server.ctl('produce', 'moved', stdin=('x' * 100_000 + '\n') * 100)

    def replicas(self):
        return json.loads(self.server.ctl('topic', 'describe', 'moved', '-o', 'json'))[0][
            'partition_details'
        ][0]['replicas']

    def is_throttled(self):
        configs = self.server.ctl('config', 'describe', 'broker', '1') + self.server.ctl(
            'config', 'describe', 'topic', 'moved'
        )
        return any(
            'throttled' in line and ('12345' in line or '0:2' in line) for line in configs.splitlines()
        )

    def start_move(self, *cluster, **options):
        process = subprocess.Popen(
            [CTL, 'reassign', 'moved', '0', '2', '--throttle', '12345B/s', *cluster],
            preexec_fn=die_with_parent,
            **options,
        )
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        until(lambda: len(self.replicas()) == 2 and self.is_throttled(), 'the reassignment runs')
        return process

    def test_an_interrupted_command_cancels_its_reassignment_on_an_external_cluster(self):
        for number in signal.SIGKILL, signal.SIGINT:
            self.start_move('-b', self.server.bootstrap).send_signal(number)
            until(
                lambda: self.replicas() == [1] and not self.is_throttled(),
                'the reassignment and its throttle are gone',
            )

    def test_a_throttle_that_cannot_be_removed_in_time_is_reported(self):
        process = self.start_move('-b', self.server.bootstrap, stderr=subprocess.PIPE, text=True)
        self.server.process.send_signal(signal.SIGSTOP)
        self.addCleanup(self.server.process.send_signal, signal.SIGCONT)
        process.terminate()
        self.assertIn('may keep a throttle', process.communicate(timeout=60)[1])

    def test_a_plan_reports_that_the_reassignments_cannot_be_listed(self):
        document = pathlib.Path(self.enterContext(Folder()), 'dump.yaml')
        document.write_text(self.server.ctl('dump'))
        self.start_move('--data-dir', self.server.ready['data_dir'])
        self.server.ctl(
            'acl', 'deny', '--principal', 'User:ANONYMOUS', '--operation', 'describe', '--cluster'
        )

        command = [CTL, 'apply', '-f', document, '--dry-run', '-b', self.server.bootstrap]
        plan = subprocess.run(command, capture_output=True, text=True)

        self.assertIn('does not list the reassignments', plan.stderr, plan.stdout)
        self.assertEqual(plan.returncode, 1)

    def test_a_removed_broker_is_no_failure(self):
        self.server.ctl('broker', 'create', 'a')
        self.server.ctl('topic', 'create', 'empty:1:1')
        self.server.ctl('reassign', 'empty', '0', '4')
        self.server.ctl('broker', 'delete', '4', '--throttle', '12345B/s', '--yes')
        until(
            lambda: 'throttled' not in self.server.ctl('config', 'describe', 'topic', 'empty'),
            'the throttle is removed',
        )
        self.assertFalse(self.is_throttled())
        self.assertNotIn('could not be removed', self.server.stderr())

    def test_a_restarted_cluster_removes_the_throttle_when_the_reassignment_ends(self):
        self.start_move('--data-dir', self.server.ready['data_dir'])
        self.server.kill()
        self.server.start()

        document = pathlib.Path(self.enterContext(Folder()), 'dump.yaml')
        document.write_text(self.server.ctl('dump'))
        self.assertNotIn('throttled', document.read_text())
        self.assertIn('No changes', self.server.ctl('apply', '-f', document, '--prune', '--yes'))
        self.assertTrue(self.is_throttled())

        self.server.ctl('reassign', 'cancel', '--yes')
        until(lambda: not self.is_throttled(), 'the throttle is removed')


if __name__ == '__main__':
    unittest.main()
