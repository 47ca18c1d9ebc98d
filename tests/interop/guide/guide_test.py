#!/usr/bin/env python3
"""Runs the commands that README.md and the user guide show, page by page, in an empty folder. guide.py lists the kinds of block.

A page that links to the example cluster starts with the commands of that section, as its reader would.
"""
import contextlib
import functools
import os
import pathlib
import re
import select
import shlex
import signal
import subprocess
import sys
import tempfile
import time
import unittest

import apache_kafka
import guide
import registries
from server import BIN, CTL, ROOT, Folder, die_with_parent, ripariumctl

TIMEOUT = 120
EXAMPLE_LINK = 'getting-started.md#start-the-example-cluster'


class Command:
    """One block, running in bash in its own process group."""

    def __init__(self, code, folder, environment):
        self.code = code
        self.log = tempfile.TemporaryFile()
        self.output = b''
        self.process = subprocess.Popen(['bash', '-eo', 'pipefail', '-c', code], cwd=folder, env=environment, stdin=subprocess.DEVNULL,
                                        stdout=subprocess.PIPE, stderr=self.log, start_new_session=True, preexec_fn=die_with_parent)

    def report(self):
        self.log.seek(0)
        return f'\n{self.code}\n{self.output.decode(errors="replace")[-2000:]}\n{self.log.read().decode(errors="replace")[-2000:]}'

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
                'kafka-topics.sh': ['java', '-XX:TieredStopAtLevel=1', '-cp', f'{apache_kafka.JARS}/*', 'org.apache.kafka.tools.TopicCommand']}.items():
            (tools / name).write_text(f'#!/bin/sh\nexec {shlex.join(words)} "$@"\n')
            (tools / name).chmod(0o755)
        self.environment = {'PATH': f'{tools}:{BIN}:{os.environ["PATH"]}', 'HOME': str(root), 'LANG': 'C.UTF-8'}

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
                assert re.search(pattern, self.commands[-1].output.decode()), f'the output lacks {line}:{self.commands[-1].report()}'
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
        blocks[:0] = [block for block in guide.blocks_of(guide.FOLDER / 'getting-started.md') if block.heading == 'Start the example cluster']
    return blocks


class Commands(unittest.TestCase):
    def run_page(self, page):
        blocks = blocks_to_run(page)
        if not (BIN / 'riparium').exists() and any(block.kind == 'sh window' for block in blocks):
            self.skipTest('the window is not built')
        with Folder() as root, contextlib.closing(Terminal(pathlib.Path(root))) as terminal:
            for block in blocks:
                terminal.run(block)


for each in guide.PAGES:
    title = re.sub(r'\W', '_', str(each.relative_to(ROOT).with_suffix('')).removeprefix('resources/'))
    setattr(Commands, f'test_{title}', lambda self, page=each: self.run_page(page))


@functools.cache
def help_of(*words):
    done = subprocess.run([CTL, *words, '--help'], capture_output=True, text=True, timeout=TIMEOUT, check=False)
    return done.stdout if done.returncode == 0 else None


class Coverage(unittest.TestCase):
    def test_a_block_that_would_not_run_is_rejected(self):
        for text in ('```\nls\n```', '```bash\nls\n```', '```text\n$ ls\n```', '```sh not-run\nls\n```', '\n    ls', '~~~sh\nls\n~~~',
                     '1. Run:\n   ```sh\n   ls\n   ```', '```sh\nls'):
            with self.subTest(text), self.assertRaises(ValueError):
                guide.parse(text)

    def test_examples_are_only_where_their_test_finds_them(self):
        found = [(page.name, block.kind, block.argument) for page in guide.PAGES for block in guide.blocks_of(page)
                 if block.kind in ('sh example', *guide.EXAMPLE_LANGUAGES)]
        self.assertCountEqual(found, [*(('testing.md', language, '') for language in guide.EXAMPLE_LANGUAGES),
                                      *(('testing.md', 'sh example', language) for language in ('python', 'go', 'js'))])

    def test_commands_in_running_text_and_in_blocks_that_are_not_run_exist(self):
        for page in guide.PAGES:
            blocks, prose = guide.parse(page.read_text())
            lines = re.findall(r'`(ripariumctl [^`]+)`', prose)
            lines += [line for block in blocks if block.kind == 'sh not-run' for line in block.code.splitlines() if line.startswith('ripariumctl')]
            for line in lines:
                words = line.split(' -- ')[0].split()[1:]
                name = [word for word in words[:2] if not word.startswith('-')]
                with self.subTest(page=page.name, command=line):
                    text = help_of(*name)
                    self.assertIsNotNone(text)
                    for word in name + [word for word in words if word.startswith('--')]:
                        self.assertIn(word, text)

    def test_the_guide_shows_every_family_of_commands(self):
        families = set(re.findall(r'^  ([a-z][a-z-]+)', ripariumctl('help', 'all'), re.M)) - {'ripariumctl'}
        self.assertGreater(len(families), 30)
        shown = set(re.findall(r'ripariumctl ([a-z-]+)', ''.join(page.read_text() for page in guide.PAGES)))
        self.assertEqual(families - shown, set())

    def test_the_readme_is_short_and_its_links_resolve(self):
        text = (ROOT / 'README.md').read_text()
        self.assertLessEqual(len(text.splitlines()), 150)
        for path, anchor in re.findall(r'\]\((?!https:)([^)#]+)#?([^)]*)\)', text):
            with self.subTest(path=path, anchor=anchor):
                self.assertTrue((ROOT / path).exists())
                if anchor:
                    headings = re.findall(r'^#+ (.*)', (ROOT / path).read_text(), re.M)
                    self.assertIn(anchor, [re.sub(r'[^\w -]', '', heading).lower().replace(' ', '-') for heading in headings])

    def test_every_screenshot_is_used(self):
        used = re.findall(r'screenshots/([\w.-]+)\)', ''.join(page.read_text() for page in guide.PAGES))
        self.assertEqual(set(used), {file.name for file in (ROOT / 'resources/screenshots').iterdir()})


if __name__ == '__main__':
    try:
        registries.toolchain('aws')
    except registries.Unreachable as unreachable:
        registries.skip_or_fail(unreachable)
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
