"""Runs the shell blocks of README.md and the user guide as a reader would."""

import contextlib
import os
import re
import select
import shlex
import signal
import subprocess
import sys
import tempfile
import time

from harness import apache_kafka, guide, registries
from harness.server import BIN, die_with_parent

TIMEOUT = 120
EXAMPLE_LINK = 'getting-started.md#start-the-example-cluster'


class Command:
    """One block, running in bash in its own process group."""

    def __init__(self, code, folder, environment):
        self.code = code
        self.log = tempfile.TemporaryFile()
        self.output = b''
        self.process = subprocess.Popen(
            ['bash', '-eo', 'pipefail', '-c', code],
            cwd=folder,
            env=environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=self.log,
            start_new_session=True,
            preexec_fn=die_with_parent,
        )

    def report(self):
        self.log.seek(0)
        return (
            f'\n{self.code}\n{self.output.decode(errors="replace")[-2000:]}\n'
            f'{self.log.read().decode(errors="replace")[-2000:]}'
        )

    def read_until(self, text):
        deadline = time.monotonic() + TIMEOUT
        while text not in self.output:
            ready = select.select([self.process.stdout], [], [], max(0, deadline - time.monotonic()))[0]
            more = os.read(self.process.stdout.fileno(), 65536) if ready else b''
            assert more, f'it did not print {text}:{self.report()}'
            self.output += more

    def send(self, number):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, number)

    def finish(self, allowed=(0,)):
        try:
            self.output += self.process.communicate(timeout=TIMEOUT)[0]
        except subprocess.TimeoutExpired:
            raise AssertionError(f'it did not end:{self.report()}') from None
        assert self.process.returncode in allowed, f'exit code {self.process.returncode}:{self.report()}'

    def close(self):
        self.send(signal.SIGKILL)
        self.process.wait()
        self.process.stdout.close()
        self.log.close()


class Terminal:
    """A reader's terminal: a working folder, a home folder and the variables that earlier blocks have set."""

    def __init__(self, root):
        self.folder, self.saved, tools = root / 'work', root / 'environment', root / 'bin'
        self.commands = []
        self.previous_kind = None

        for folder in self.folder, tools:
            folder.mkdir()
        for name, words in {
            'aws': ['env', f'PYTHONPATH={registries.toolchain("aws")}', sys.executable, '-m', 'awscli'],
            'kafka-topics.sh': [
                'java',
                '-XX:TieredStopAtLevel=1',
                '-cp',
                f'{apache_kafka.JARS}/*',
                'org.apache.kafka.tools.TopicCommand',
            ],
        }.items():
            (tools / name).write_text(f'#!/bin/sh\nexec {shlex.join(words)} "$@"\n')
            (tools / name).chmod(0o755)

        self.environment = {
            'PATH': f'{tools}:{BIN}:{os.environ["PATH"]}',
            'HOME': str(root),
            'LANG': 'C.UTF-8',
            **{name: value for name, value in os.environ.items() if name.endswith('SAN_OPTIONS')},
        }

    def start(self, code, **variables):
        self.commands.append(Command(code, self.folder, {**self.environment, **variables}))
        return self.commands[-1]

    def run(self, block):
        if block.kind == 'sh':
            self.start(f'set -a\n{block.code}env -0 > {shlex.quote(str(self.saved))}').finish()
            pairs = (entry.split('=', 1) for entry in self.saved.read_text().split('\0') if entry)
            self.environment = {name: value for name, value in pairs if not name.startswith('BASH_FUNC_')}
        elif block.kind == 'sh background':
            command = self.start(block.code)
            if block.code.startswith('ripariumctl'):
                command.read_until(b'\n')
        elif block.kind == 'sh interrupt':
            command = self.start(block.code)
            command.read_until(b'\n')
            command.send(signal.SIGINT)
            command.finish(allowed=(0, -signal.SIGINT, 128 + signal.SIGINT))
        elif block.kind == 'sh window':
            self.open_window(block.code)
        elif block.kind == 'text output' and self.previous_kind != 'sh not-run':
            for line in block.code.splitlines():
                pattern = '.*'.join(map(re.escape, line.replace(',...,', ',...').split('...')))
                assert re.search(pattern, self.commands[-1].output.decode()), (
                    f'the output lacks {line}:{self.commands[-1].report()}'
                )
        self.previous_kind = block.kind

    def open_window(self, code):
        for command in self.commands:
            if command.code.startswith('ripariumctl aws serve') and command.process.poll() is None:
                command.send(signal.SIGINT)
                command.finish()
        window = self.start(f'exec env {code.strip()} 2>&1', QT_QPA_PLATFORM='offscreen', RIPARIUM_DEBUG='1')
        window.read_until(b'window shown')
        window.send(signal.SIGTERM)
        window.finish()

    def close(self):
        for command in reversed(self.commands):
            command.close()


def blocks_to_run(page):
    blocks = guide.blocks_of(page)
    if EXAMPLE_LINK in page.read_text():
        blocks[:0] = [
            block
            for block in guide.blocks_of(guide.FOLDER / 'getting-started.md')
            if block.heading == 'Start the example cluster'
        ]
    return blocks
