#!/usr/bin/env python3
"""Runs tests/lint in a small repository, whose first commit has a fault for each linter."""

import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
MAIN_JAVA = 'engine/java/extension/src/main/java'
# For each path: the text, where NAME is the file's stem, and the finding.
FAULTS = {
    'tests/NAME_test.py': ('import os\n\nprint("NAME")\n', 'unused'),
    'packaging/NAME': ('#!/usr/bin/env python3\ndef NAME(value):\n    return value\n', 'no-untyped-def'),
    'app/NAME': ('#!/bin/sh\nNAME=$1\nrm $NAME\n', 'SC2086'),
    f'{MAIN_JAVA}/NAME.java': ('class NAME {\n    java.util.List values;\n}\n', 'rawtypes'),
    'tests/peers/NAME.java': (
        'class NAME {\n    org.apache.kafka.clients.producer.Producer producer;\n}\n',
        'rawtypes',
    ),
    'engine/NAME.h': ('inline bool NAME_header(int a) {\n    return a == a;\n}\n', 'redundant-expression'),
    'tests/NAME_test.cpp': (
        'bool NAME(int a) {\n    return a - a > FROM_THE_BUILD;\n}\n#include "NAME_test.moc"\n',
        'redundant-expression',
    ),
}


class Lint(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        for name in '.ruff.toml', '.gitignore', 'engine/java/pom.xml', 'engine/java/extension/pom.xml':
            self.write(name, (ROOT / name).read_text())
        self.plant('old')

        unity = self.root / 'build/quick/Unity/unity_0_cxx.cxx'
        sources = [self.root / f'tests/{name}_test.cpp' for name in ('old', 'fresh')]
        self.write(unity, ''.join(f'#include "{source}"\n' for source in sources))
        entry = {'file': str(unity), 'command': f'c++ -DFROM_THE_BUILD=1 -I{self.root}/engine -c {unity}'}
        self.write('build/quick/compile_commands.json', json.dumps([entry]))

        self.git('init')
        self.commit()
        self.git('tag', 'released')

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def plant(self, name):
        for path, (text, _) in FAULTS.items():
            self.write(path.replace('NAME', name), text.replace('NAME', name))

    def git(self, *arguments):
        environment = {'PATH': os.environ['PATH'], 'GIT_CONFIG_NOSYSTEM': '1'}
        identity = '-c', 'user.name=test', '-c', 'user.email=test@example.com'
        return subprocess.check_output(
            ['git', *identity, *arguments], cwd=self.root, env=environment, stderr=subprocess.STDOUT
        )

    def commit(self):
        self.git('add', '--all')
        self.git('commit', '--message=files')

    def lint(self, *arguments, code, **variables):
        done = subprocess.run(
            [sys.executable, ROOT / 'tests/lint', '--since=released', *arguments],
            cwd=self.root,
            env={**os.environ, **variables},
            capture_output=True,
            text=True,
            check=False,
        )
        if done.returncode == 77 != code:
            self.skipTest(done.stdout)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def test_each_linter_reports_a_fault_in_an_untracked_file(self):
        self.plant('fresh')
        status = self.git('status', '--short')
        output = self.lint(code=1)

        for linter in 'ruff', 'mypy', 'shellcheck', 'javac', 'clang-tidy':
            self.assertIn(f'{linter}: failed', output)
        for path, (_, finding) in FAULTS.items():
            with self.subTest(path):
                self.assertRegex(output, rf'{path.replace("NAME", "fresh")}:\d+.*{finding}')
        self.assertNotRegex(output, r'\bold(_test)?\b[.:]|clang-diagnostic-error')
        self.assertEqual(self.git('status', '--short'), status)

    def test_a_committed_file_stays_new(self):
        self.write('app/start.sh', '#!/bin/sh\ncd $1\n')
        self.commit()
        self.assertIn('app/start.sh:2', self.lint(code=1))

    def test_a_moved_and_edited_file_is_not_new(self):
        for pattern in FAULTS:
            old = self.root / pattern.replace('NAME', 'old')
            self.write(old.parent / 'moved' / old.name, old.read_text() + '\n')
            old.unlink()

        self.assertEqual(self.lint(code=0).count('new files: 0'), 5)
        self.commit()
        self.assertEqual(self.lint(code=0).count('new files: 0'), 5)

    def test_a_new_file_passes_although_it_uses_a_faulty_older_one(self):
        self.write('engine/user.cpp', '#include "old.h"\nbool is_true = old_header(1);\n')
        self.write(f'{MAIN_JAVA}/User.java', 'class User extends old {\n    int size = values.size();\n}\n')
        self.write('tests/untyped_test.py', 'def check(value):\n    return value\n')

        output = self.lint(code=0)
        for linter in 'ruff', 'javac', 'clang-tidy':
            self.assertIn(f'{linter}: passed, new files: 1', output)

    def test_a_file_that_has_passed_is_checked_again_if_it_or_a_header_changes(self):
        source = '#include "../build/quick/engine/operand.h"\n'
        source += 'bool is_same(int a, int b) {\n    return a == OPERAND;\n}\n'
        for text, operand, code in (source, 'b', 0), (source + 'wrong\n', 'b', 1), (source, 'missing', 1):
            self.write('engine/user.cpp', text)
            self.write('build/quick/engine/operand.h', f'#define OPERAND {operand}\n')
            self.lint('clang-tidy', code=code)

    def test_a_missing_tool_or_commit_fails_in_ci(self):
        self.write('app/start.sh', '#!/bin/sh\n')
        only_git = self.root / 'build/bin'
        only_git.mkdir()
        (only_git / 'git').symlink_to(shutil.which('git'))

        self.assertIn('shellcheck is not installed', self.lint(code=1, CI='true', PATH=only_git))
        self.lint(code=77, CI='', PATH=only_git)
        self.assertIn('--unshallow', self.lint('--since=' + '1' * 40, code=1, CI='true'))


if __name__ == '__main__':
    unittest.main()
