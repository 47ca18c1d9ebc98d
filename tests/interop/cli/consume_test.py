"""Tests the guards of `ripariumctl consume`, its memory, and a live tail through an outage."""

import contextlib
import gzip
import json
import os
import pathlib
import pty
import signal
import subprocess
import unittest

from harness import transactions
from harness.server import CTL, IS_SANITIZED, Folder, Server, die_with_parent, run_cli, serve
from harness.waiting import until, until_equal

TITLE_CODE = '\x1b]0;title\x07'


class Consume(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls, '--preset', 'single')

    def consume(self, *words, code=0):
        return run_cli('consume', *words, '--data-dir', self.data_dir, code=code)

    def write_transactions(self, topic, *outcomes):
        """Writes each outcome as the value of a transaction that ends in that way."""
        self.server.ctl('topic', 'create', f'{topic}:1')
        producer = transactions.producer(self.server, topic)
        for outcome in outcomes:
            producer.begin_transaction()
            producer.produce(topic, outcome)
            self.assertEqual(producer.flush(transactions.TIMEOUT), 0)
            if outcome == 'commit':
                producer.commit_transaction()
            elif outcome == 'abort':
                producer.abort_transaction()
        return producer

    def on_terminal(self, *words):
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        subprocess.run([CTL, 'consume', *words, '--data-dir', self.data_dir], stdout=theirs, check=True)
        os.close(theirs)

        shown = b''
        with contextlib.suppress(OSError):  # The terminal has been closed.
            while chunk := os.read(ours, 4096):
                shown += chunk
        return shown.decode()

    def write_values(self, topic, *values):
        self.server.ctl('topic', 'create', f'{topic}:1')
        for value in values:
            self.server.ctl('produce', topic, '--whole', stdin=value)

    def test_compressed_values_and_cbor_are_detected(self):
        self.write_values('packed', gzip.compress(b'{"name":"Ada"}'), b'\xa1\x64name\x63Ada')
        for search in (('--grep', 'Ada'), ('--where', '$.name == "Ada"')):
            found = self.consume('packed', *search, '--columns', '$.name').stdout
            self.assertEqual(found.split(), ['$.name', 'Ada', 'Ada'])

    def test_json_in_a_named_encoding_has_fields(self):
        self.write_values('latin', '{"city":"Köln"}'.encode('latin-1'))
        found = self.consume('latin', '--value-format', 'latin1', '--where', '$.city == "Köln"').stdout
        self.assertEqual(found, '{"city":"Köln"}\n')

    def test_one_decoder_command_serves_the_whole_scan(self):
        self.write_values('custom', b'a', b'b')
        counter = 'while read line; do echo "$((n += 1)) $line"; done'
        self.assertEqual(self.consume('custom', '--decoder-command', counter).stdout, '1 YQ==\n2 Yg==\n')

        failed = self.consume('custom', '--decoder-command', 'exit 3', '--grep', 'Ada', code=1)
        self.assertIn('the decoder command exited with code 3', failed.stderr)

    def test_a_step_of_a_scenario_cannot_start_a_decoder_command(self):
        scenario = pathlib.Path(self.enterContext(Folder())) / 'scenario.json'
        for option in ('--decoder-command cat', '--value-format command'):
            scenario.write_text(json.dumps({'steps': [{'run': f'consume custom {option}'}]}))
            refused = run_cli('scenario', 'describe', scenario, code=None)
            self.assertIn('a decoder command needs approval', refused.stderr)

    def test_aborted_records_are_hidden_unless_they_are_asked_for_and_then_marked(self):
        self.write_transactions('paid', 'commit', 'abort', 'commit')
        until_equal(lambda: self.consume('paid').stdout, 'commit\ncommit\n')

        everything = ('paid', '--read-uncommitted')
        self.assertEqual(self.consume(*everything).stdout, 'commit\n[aborted] abort\ncommit\n')
        self.assertEqual(self.consume(*everything, '--format', '%x ').stdout, 'committed aborted committed ')
        self.assertIn('abort,aborted', self.consume(*everything, '--columns', 'value').stdout)

        exported = self.consume(*everything, '-o', 'json').stdout.splitlines()
        self.assertEqual([json.loads(line).get('transaction') for line in exported], [None, 'aborted', None])

    def test_an_open_transaction_is_reported(self):
        producer = self.write_transactions('open', 'commit', 'stay')
        self.server.ctl('produce', 'open', stdin='later')

        for start in ((), ('--tail', '5'), ('--group', 'open')):
            done = self.consume('open', *start)
            self.assertEqual(done.stdout, 'commit\n')
            self.assertIn('A transaction is open, so up to 2 records', done.stderr)
        self.assertEqual(
            self.consume('open', '--read-uncommitted').stdout, 'commit\n[open] stay\n[open] later\n'
        )

        producer.commit_transaction()
        until_equal(lambda: self.consume('open', '--group', 'open').stdout, 'stay\nlater\n')
        self.assertEqual(self.consume('open').stderr, '')

    def test_a_group_cannot_be_combined_with_a_filter(self):
        for option in ('--where', '--grep', '--key'):
            refused = self.consume('orders', '--group', 'billing', option, '$.total > 1', code=2)
            self.assertIn('would commit the skipped records', refused.stderr)

    def test_control_characters_reach_a_pipe_but_no_terminal(self):
        self.server.ctl('topic', 'create', 'codes:1')
        self.server.ctl(
            'produce', 'codes', '--key', TITLE_CODE, '--header', f'{TITLE_CODE}=1', stdin=TITLE_CODE
        )

        self.assertEqual(self.consume('codes').stdout, TITLE_CODE + '\n')
        for words in ((), ('--format', '%k %h'), ('-o', 'csv'), ('-o', 'json')):
            self.assertNotIn('\x1b', self.on_terminal('codes', *words))
        self.assertEqual(self.on_terminal('codes', '--format', r'\x1b[1m%s'), '\x1b[1m?]0;title?')

    def test_memory_does_not_grow_with_the_topic(self):
        count, line = 300_000, 'x' * 999 + '\n'
        self.server.ctl('topic', 'create', 'large:6')
        self.server.ctl('produce', 'large', '--compression', 'lz4', stdin=line * count)

        for words, expected in (((), count), (('--tail', str(count - 1)), count - 1)):
            command = [CTL, 'consume', 'large', '--data-dir', self.data_dir, *words]
            with subprocess.Popen(command, stdout=subprocess.PIPE) as reader:
                # The last megabyte keeps it alive, because it does not fit into the pipe.
                for _ in range(expected - 1000):
                    reader.stdout.readline()
                status = pathlib.Path(f'/proc/{reader.pid}/status').read_text()
                self.assertEqual(reader.stdout.read().decode(), line * 1000)
            if not IS_SANITIZED:  # A sanitizer keeps freed memory.
                self.assertLess(int(status.split('VmHWM:')[1].split()[0]), 200_000)


class Outage(unittest.TestCase):
    def test_a_tail_waits_for_the_cluster_and_neither_loses_nor_repeats_a_record(self):
        folder = pathlib.Path(self.enterContext(Folder()))
        arguments = ('--data-dir', str(folder / 'data'), '--preset', 'single')
        readers = {'alone': ('--from-beginning',), 'member': ('--group', 'billing')}

        def await_output(ending, text):
            for name in readers:
                path = folder / f'{name}.{ending}'
                until(lambda path=path: text in path.read_text(), path.read_text)

        with Server(*arguments) as server:
            server.ctl('topic', 'create', 'orders:1')
            server.ctl('produce', 'orders', stdin='before')
            for name, words in readers.items():
                reader = subprocess.Popen(
                    [CTL, 'consume', 'orders', '--follow', '--timeout', '2s', *arguments[:2], *words],
                    stdout=self.enterContext((folder / f'{name}.out').open('w')),
                    stderr=self.enterContext((folder / f'{name}.err').open('w')),
                    preexec_fn=die_with_parent,
                )
                self.enterContext(reader)
                self.addCleanup(reader.kill)
            await_output('out', 'before')
        await_output('err', 'Waiting for the cluster')

        with Server(*arguments) as server:
            server.ctl('produce', 'orders', stdin='after')
            await_output('out', 'after')
            await_output('err', 'responds again')
            for name in readers:
                self.assertEqual((folder / f'{name}.out').read_text(), 'before\nafter\n')

    def start_member(self, server):
        """Returns a group member that is frozen after it has printed a record, before its first commit."""
        server.ctl('topic', 'create', 'orders:1')
        server.ctl('produce', 'orders', stdin='first')
        words = (
            'orders',
            '--follow',
            '--group',
            'billing',
            '--timeout',
            '1s',
            '-d',
            server.ready['data_dir'],
        )
        member = subprocess.Popen(
            [CTL, 'consume', *words], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True
        )
        self.enterContext(member)
        self.addCleanup(member.kill)

        self.assertEqual(member.stdout.readline(), 'first\n')
        member.send_signal(signal.SIGSTOP)
        return member

    def test_a_member_that_is_stopped_during_an_outage_reports_the_missing_commit(self):
        with Server('--data-dir', self.enterContext(Folder()), '--preset', 'single') as server:
            member = self.start_member(server)

        member.send_signal(signal.SIGCONT)
        self.assertIn('Waiting for the cluster', member.stderr.readline())
        member.terminate()
        self.assertEqual(member.wait(60), 1)


if __name__ == '__main__':
    unittest.main()
