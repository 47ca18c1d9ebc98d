"""Base classes for tests of ripariumctl and its contexts."""

import json
import os
import pty
import subprocess
import unittest
from unittest import mock

from harness.server import CTL, run_cli, temporary_state_dir

for variable in ('KAFKA_BOOTSTRAP_SERVERS', 'RIPARIUM_DATA_DIR'):
    os.environ.pop(variable, None)


class CtlTest(unittest.TestCase):
    def ctl(self, line, *args, code=0, stdin=''):
        return run_cli(*line.split(), *args, code=code, stdin=stdin)

    def json(self, line, *args):
        return json.loads(self.ctl(line, *args, '-o', 'json').stdout)

    def on_terminal(self, line, reply, stderr=None):
        """Returns the exit code and what the terminal showed."""
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        os.write(ours, reply.encode() + b'\n')

        with subprocess.Popen(
            [CTL, *line.split()], stdin=theirs, stdout=subprocess.DEVNULL, stderr=stderr or theirs
        ) as process:
            os.close(theirs)

            shown = b''
            try:
                while chunk := os.read(ours, 4096):
                    shown += chunk
            except OSError:  # The process has closed the terminal.
                pass

        return process.returncode, shown.decode()


class ContextTest(CtlTest):
    """Each test has its own contexts."""

    def setUp(self):
        self.enterContext(mock.patch.dict(os.environ, XDG_CONFIG_HOME=temporary_state_dir()))

    def topics(self, options=''):
        return self.ctl(f'topic ls --names {options}').stdout.split()
