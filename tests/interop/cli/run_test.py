"""Tests `ripariumctl run`, which starts a temporary cluster for one command, exits with that command's code
and cleans up.
"""

import json
import os
import pathlib
import pty
import select
import signal
import subprocess
import unittest

from harness import clients
from harness.server import CTL, Folder
from harness.waiting import until, until_equal

TIMEOUT = 30


class Run(unittest.TestCase):
    def setUp(self):
        folder = Folder()
        self.addCleanup(folder.__exit__)
        self.folder = pathlib.Path(folder.path)
        self.temporary = self.folder / 'tmp'
        self.temporary.mkdir()
        self.environment = {
            **os.environ,
            'TMPDIR': str(self.temporary),
            'CTL': CTL,
            'XDG_STATE_HOME': str(self.folder / 'state'),
        }

    def start(self, *args, **options):
        running = subprocess.Popen([CTL, 'run', *args], env=self.environment, **options)
        self.addCleanup(running.wait, TIMEOUT)
        self.addCleanup(running.kill)
        return running

    def run_to_end(self, *args, **options):
        """(exit code, stdout, stderr)"""
        done = subprocess.run(
            [CTL, 'run', *args],
            env=self.environment,
            capture_output=True,
            text=True,
            timeout=TIMEOUT,
            check=False,
            **options,
        )
        return done.returncode, done.stdout, done.stderr

    def processes(self):
        """Returns this test's processes, which have its temporary folder in their environment."""
        mine = f'TMPDIR={self.temporary}'.encode()

        found = []
        for process in pathlib.Path('/proc').glob('[0-9]*'):
            try:
                if mine in (process / 'environ').read_bytes().split(b'\0'):
                    found.append(int(process.name))
            except OSError:
                pass  # The process has exited or belongs to another user.

        return found

    def leftovers(self):
        address_file = self.folder / 'state/riparium/addresses.json'
        ranges = json.loads(address_file.read_text()) if address_file.exists() else {}
        return list(self.temporary.iterdir()) + self.processes() + list(ranges)

    def assert_nothing_is_left(self, within=0):
        until_equal(self.leftovers, [], within)

    def test_the_command_finds_the_cluster_with_its_topics(self):
        script = 'echo $KAFKA_BOOTSTRAP_SERVERS; $CTL topic list -o json; $CTL status -o json'
        code, out, error = self.run_to_end(
            '--topic', 'orders:6', '--topic', 'payments:2:1', '--', 'sh', '-c', script
        )
        self.assertEqual((code, error), (0, ''))
        bootstrap, topics, status = out.splitlines()
        self.assertEqual(len(bootstrap.split(',')), 3)
        self.assertEqual(
            [(topic['name'], topic['partitions'], topic['replicas']) for topic in json.loads(topics)],
            [('orders', 6, 3), ('payments', 2, 1)],
        )
        self.assertEqual(json.loads(status)['cluster']['bootstrap'], bootstrap)
        self.assert_nothing_is_left()

    def test_the_command_can_inject_faults(self):
        script = '$CTL fault az cut b && $CTL status -o json'
        code, out, error = self.run_to_end('--', 'sh', '-c', script)
        self.assertEqual(code, 0, error)
        self.assertEqual([fault['kind'] for fault in json.loads(out)['faults']], ['az_cut'])

    def test_run_exits_with_the_commands_exit_code(self):
        plain = self.folder / 'no-program'
        plain.write_text('')
        for command, code in (
            (['true'], 0),
            (['sh', '-c', 'exit 7'], 7),
            (['sh', '-c', 'kill -KILL $$'], 137),
            (['no-such-command'], 127),
            ([str(plain)], 126),
        ):
            with self.subTest(command):
                exit_code, _, error = self.run_to_end('--preset', 'single', '--', *command)
                self.assertEqual(exit_code, code)
                self.assertEqual(command[0] in error, code in (126, 127), error)
                self.assert_nothing_is_left()

    def test_its_options_end_where_the_command_begins(self):
        code, out, _ = self.run_to_end('--preset', 'single', 'echo', '--preset', '--', 'x')
        self.assertEqual((code, out), (0, '--preset -- x\n'))

    def test_a_signal_is_forwarded_to_the_command(self):
        script = "trap 'exit 5' TERM; echo ready; while :; do read line; done"
        running = self.start(
            '--preset', 'single', '--', 'sh', '-c', script, stdin=subprocess.PIPE, stdout=subprocess.PIPE
        )
        self.assertEqual(running.stdout.readline(), b'ready\n')
        running.terminate()
        running.stdin.write(b'\n')
        running.stdin.close()
        self.assertEqual(running.wait(TIMEOUT), 5)
        running.stdout.close()
        self.assert_nothing_is_left()

    def test_ctrl_c_reaches_the_command_once(self):
        # A signal handler could interrupt print(), which is not reentrant.
        counts = (
            'import signal, sys; got = 0\n'
            'awaited = [signal.SIGINT, signal.SIGUSR1]\n'
            'signal.pthread_sigmask(signal.SIG_BLOCK, awaited)\n'
            'print("ready", flush=True)\n'
            'while signal.sigwait(awaited) == signal.SIGINT: got += 1; print("int", flush=True)\n'
            'sys.exit(10 + got)'
        )

        pid, terminal = pty.fork()
        if pid == 0:
            os.execvpe(
                CTL, [CTL, 'run', '--preset', 'single', '--', 'python3', '-c', counts], self.environment
            )

        output = b''
        for word, react in (
            (b'ready', lambda: os.write(terminal, b'\x03')),
            (b'int\r\n', lambda: os.kill(pid, signal.SIGUSR1)),
        ):
            while word not in output:
                self.assertTrue(select.select([terminal], [], [], TIMEOUT)[0], output)
                output += os.read(terminal, 4096)
            react()

        _, status = os.waitpid(pid, 0)
        os.close(terminal)
        self.assertEqual(
            os.waitstatus_to_exitcode(status), 11
        )  # A duplicate SIGINT would have arrived before SIGUSR1.
        self.assert_nothing_is_left()

    def test_a_signal_before_the_command_starts_ends_run(self):
        running = self.start('--preset', 'ha6', '--', 'sleep', '60', stderr=subprocess.DEVNULL)
        until(lambda: list(self.temporary.glob('riparium-run-*')), 'the cluster has a folder')
        running.terminate()
        self.assertEqual(running.wait(TIMEOUT), 128 + signal.SIGTERM)
        self.assert_nothing_is_left()

    def test_killing_run_kills_the_command_and_the_cluster(self):
        # The command must not exec after it prints: /proc/PID/environ is empty during an exec.
        command = 'import signal; print("ready", flush=True); signal.pause()'
        running = self.start('--preset', 'single', '--', 'python3', '-c', command, stdout=subprocess.PIPE)
        self.assertEqual(running.stdout.readline(), b'ready\n')
        self.assertGreaterEqual(len(self.processes()), 3)
        running.kill()
        running.wait(TIMEOUT)
        running.stdout.close()
        self.assert_nothing_is_left(within=TIMEOUT)

    def test_a_cluster_crash_is_reported_and_cleaned_up(self):
        script = 'for p in $(pgrep -P $PPID); do [ $p = $$ ] || kill -KILL $p; done; read line; exit 3'
        running = self.start(
            '--preset', 'single', '--', 'sh', '-c', script, stdin=subprocess.PIPE, stderr=subprocess.PIPE
        )
        self.assertIn(b'The cluster process has died', running.stderr.readline())
        running.communicate(b'\n', TIMEOUT)
        self.assertEqual(running.returncode, 3)
        self.assert_nothing_is_left()

    def test_concurrent_runs_are_isolated(self):
        script = (
            '$CTL topic create mine && echo x | $CTL produce mine && $CTL consume mine && echo '
            '$KAFKA_BOOTSTRAP_SERVERS; read line'
        )
        running = [
            self.start(
                '--preset', 'ha', '--', 'sh', '-c', script, stdin=subprocess.PIPE, stdout=subprocess.PIPE
            )
            for _ in range(5)
        ]

        ranges = set()
        for process in running:
            self.assertEqual(process.stdout.readline(), b'x\n')
            ranges.add(process.stdout.readline().split(b'.')[1])
        self.assertEqual(len(ranges), len(running))

        for process in running:
            process.communicate(b'\n', TIMEOUT)
        self.assert_nothing_is_left()

    def test_without_a_command_it_runs_until_stdin_closes(self):
        with self.start('--topic', 'orders:2', stdin=subprocess.PIPE, stdout=subprocess.PIPE) as cluster:
            ready = json.loads(cluster.stdout.readline())
            cluster.bootstrap = ready['bootstrap']
            clients.Confluent.produce(cluster, 'orders', [(b'k', b'v', [])], partition=1)
            self.assertEqual(clients.Confluent.consume(cluster, 'orders', 1, partition=1), [(b'k', b'v', [])])
        self.assertEqual(cluster.returncode, 0)
        self.assert_nothing_is_left()

    def test_a_document_sets_the_topology_and_is_left_untouched(self):
        document = self.folder / 'shop.riparium'
        document.write_text(
            json.dumps(
                {
                    'version': 1,
                    'name': 'shop',
                    'broker_config': {'num.partitions': '4'},
                    'addresses': '127.77.0.0/16',
                    'azs': [{'name': 'a', 'brokers': [{'id': 7, 'storage_gib': 10}]}],
                }
            )
        )
        before = document.read_text()
        script = '$CTL topic create t && $CTL topic list -o json && echo $KAFKA_BOOTSTRAP_SERVERS'
        code, out, error = self.run_to_end(
            '--file', str(document), '--config', 'num.partitions=5', '--', 'sh', '-c', script
        )
        self.assertEqual(code, 0, error)

        topics, bootstrap = out.splitlines()
        self.assertEqual(json.loads(topics)[0]['partitions'], 5)
        self.assertFalse(bootstrap.startswith('127.77.'))

        self.assertEqual(document.read_text(), before)
        self.assertEqual(
            sorted(path.name for path in self.folder.iterdir()), ['shop.riparium', 'state', 'tmp']
        )

    def test_errors_are_reported_before_the_command_runs(self):
        for args, code, message in (
            (['--topic', 'orders:0'], 2, 'orders:0 is not a valid topic'),
            (['--topic', 'a b'], 1, 'topic a b'),
            (['--preset', 'nine'], 2, '--preset must be one of'),
            (['--config', 'nonsense'], 2, 'num.partitions=6'),
            (['--file', 'no-such-file'], 2, 'no-such-file'),
        ):
            with self.subTest(args):
                exit_code, out, error = self.run_to_end(*args, '--', 'echo', 'ran')
                self.assertEqual((exit_code, out), (code, ''), error)
                self.assertIn(message, error)
                self.assert_nothing_is_left()


if __name__ == '__main__':
    unittest.main(warnings='ignore')
