"""After SIGTERM, a process ends within its deadline, whatever hangs (decision 0107)."""

import os
import signal
import subprocess
import unittest

from harness.server import CTL, IS_SANITIZED, Folder, Server

# Ten seconds, or fifty with a sanitizer (platform/linux/shutdown.cpp), and some more for a busy machine.
DEADLINE_SECONDS = 55 if IS_SANITIZED else 15


class Shutdown(unittest.TestCase):
    def start(self, *arguments):
        process = self.enterContext(
            subprocess.Popen([CTL, *arguments], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        )
        self.addCleanup(process.kill)
        return process

    def test_a_hanging_disk_or_command_does_not_keep_the_process_alive(self):
        """The three processes share one wait."""
        slow = self.enterContext(Server('--preset', 'single'))
        slow.ctl('topic', 'create', 'orders:3')
        slow.ctl('produce', 'orders', stdin='a')
        slow.ctl('fault', 'disk', 'slow', '1', '--delay', '10s')
        run = self.start(
            'run', '--preset', 'single', '--', 'sh', '-c', "trap '' TERM; echo ready; kill -STOP $$"
        )
        run.stdout.readline()
        # A standard error that is full and unread blocks every thread that logs.
        blocked = self.start('serve', '--preset', 'single', '--data-dir', self.enterContext(Folder()))
        blocked.stdout.readline()
        pipe = os.open(f'/proc/{blocked.pid}/fd/2', os.O_WRONLY | os.O_NONBLOCK)
        self.addCleanup(os.close, pipe)
        self.assertRaises(BlockingIOError, lambda: [os.write(pipe, b'x') for _ in range(2 << 20)])

        for process in slow.process, run, blocked:
            process.terminate()
        self.assertEqual(blocked.wait(DEADLINE_SECONDS), 1)
        self.assertEqual(slow.process.wait(DEADLINE_SECONDS), 0)
        self.assertIn(run.wait(DEADLINE_SECONDS), (128 + signal.SIGKILL, 1))
        self.assertIn('did not end after SIGTERM', run.stderr.read())


if __name__ == '__main__':
    unittest.main()
