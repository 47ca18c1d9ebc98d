"""Drives a child process that reads one command per line and responds with `ok WORD...`, `missing` or `failed
REASON`.
"""

import subprocess
import threading

from harness.server import die_with_parent

TIMEOUT = 60


class Unsupported(Exception):
    """The client library does not support the command."""


class Peer:
    def __init__(self, *command, **options):
        self.process = subprocess.Popen(
            command,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
            preexec_fn=die_with_parent,
            **options,
        )

    def call(self, *args):
        """Sends a command and returns the words after `ok`."""
        watchdog = threading.Timer(TIMEOUT, self.process.kill)
        watchdog.start()

        try:
            print(*args, file=self.process.stdin, flush=True)
            status, *rest = (self.process.stdout.readline() or 'died').split()
        except BrokenPipeError:
            status, rest = 'died', []
        finally:
            watchdog.cancel()

        if status == 'missing':
            raise Unsupported
        if status != 'ok':
            raise AssertionError(f'{" ".join(map(str, args))}: {status} {" ".join(rest)}')
        return rest

    def close(self):
        self.process.kill()
        self.process.wait()
        self.process.stdin.close()
        self.process.stdout.close()
