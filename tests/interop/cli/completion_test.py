"""Tests the bash, zsh and fish completion and the man page, which are generated from the command table."""

import os
import re
import shutil
import subprocess
import unittest

from harness.server import BIN, CTL

# Each prints the candidates of "$@", of which the last one is being typed.
SHELLS = {
    'bash': [
        'bash',
        '-c',
        '''source <("$0" completion bash)
        compopt() { :; }
        COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)); _ripariumctl; printf '%s\\n' "${COMPREPLY[@]}"''',
    ],
    'zsh': [
        'zsh',
        '-fc',
        """compdef() { }; _describe() { print -rl -- "${(@)found%%:*}" }
        source <("$0" completion zsh); words=("$@") CURRENT=$#; _ripariumctl""",
    ],
    'fish': [
        'fish',
        '-c',
        """$argv[1] completion fish | source
        complete -C (string join ' ' -- $argv[2..]) | string replace -r '\\t.*' '' """,
    ],
}


class Completion(unittest.TestCase):
    def completed(self, shell, *args):
        environment = {**os.environ, 'PATH': f'{BIN}:{os.environ["PATH"]}'}
        done = subprocess.run(
            [*SHELLS[shell], CTL, 'ripariumctl', *args],
            capture_output=True,
            text=True,
            timeout=30,
            check=False,
            env=environment,
        )
        self.assertEqual(done.stderr, '')
        return set(done.stdout.split())

    def test_every_shell_completes_commands_and_options(self):
        for shell in SHELLS:
            if not shutil.which(shell):
                self.assertNotEqual(os.environ.get('CI'), 'true', f'{shell} is missing')
                print(f'{shell} is not installed: skipped')
                continue
            for args, expected in (
                (
                    ['topic', ''],
                    {
                        'list',
                        'create',
                        'describe',
                        'alter',
                        'delete',
                        'delete-records',
                        'clean',
                        'fields',
                        'summarize',
                        'compare',
                        'trace',
                        'send-back',
                        'elect-leaders',
                        'segments',
                    },
                ),
                (['fault', 'az', 'c'], {'cut'}),
                (['produce', 'orders', '--acks', ''], {'all', '1', '0'}),
                (['consume', 'orders', '--tail', '1', '--fo'], {'--follow', '--format'}),
                (['cluster', 'maintenance', 's'], {'stop'}),
                (['run', '--preset', 'ha'], {'ha', 'ha6'}),
            ):
                with self.subTest(shell, args=args):
                    self.assertEqual(self.completed(shell, *args), expected)

    def test_topics_brokers_and_azs_of_the_cluster_are_offered(self):
        def offered(*args):
            done = subprocess.run(
                [CTL, 'run', '--topic', 'orders', '--topic', 'other', '--', CTL, '__complete', *args],
                capture_output=True,
                text=True,
                timeout=30,
                check=True,
            )
            return [line.split('\t')[0] for line in done.stdout.splitlines()]

        self.assertEqual(offered('topic', 'delete', 'or'), ['orders'])
        self.assertEqual(offered('topic', 'delete', 'orders', ''), ['orders', 'other'])
        self.assertEqual(offered('fault', 'az', 'cut', ''), ['a', 'b', 'c'])
        self.assertEqual(offered('fault', 'broker', 'kill', ''), ['1', '2', '3'])

    def test_the_man_page_lists_every_command_and_has_no_groff_warnings(self):
        page = subprocess.run([CTL, 'man-page'], capture_output=True, check=True).stdout
        help_text = subprocess.run([CTL, 'help', 'all'], capture_output=True, text=True, check=True).stdout
        commands = re.findall(r'(?m)^  (?!ripariumctl)([a-z][a-z|-]*(?: [a-z|]+)?)', help_text)
        self.assertGreater(len(commands), 25)
        for command in commands:
            self.assertIn(('.SS ' + command.replace('-', '\\-')).encode(), page)
        if shutil.which('groff'):
            printed = subprocess.run(
                ['groff', '-man', '-Tutf8', '-ww'], input=page, capture_output=True, check=True
            )
            self.assertEqual(printed.stderr, b'')


if __name__ == '__main__':
    unittest.main(warnings='ignore')
