"""`ripariumctl sql`, its shell, and the SQL statements of cluster files, with a real SQL server."""

import fcntl
import json
import os
import pathlib
import select
import subprocess
import termios
import unittest

from harness import streaming_sql
from harness.server import CTL, Folder, Server, run_cli
from harness.streaming_sql import TIMEOUT_SECONDS

SCRIPT = """DEFINE least = '100';
CREATE TYPE money AS DECIMAL(22, 2);
CREATE STREAM orders (id INT KEY, amount money, note STRING) WITH (KAFKA_TOPIC = 'orders', VALUE_FORMAT = 'JSON');
INSERT INTO orders VALUES (1, 12345678901234567890.10, 'a,"b"');
INSERT INTO orders (id, amount) VALUES (2, 5);
CREATE STREAM large AS SELECT * FROM orders WHERE amount > ${least};
"""
DOCUMENT = """name: shop
preset: single
topics:
  - {name: orders, partitions: 1}
sql:
  - shop.sql
  - text: INSERT INTO large SELECT * FROM orders WHERE id = 2
"""


def setUpModule():
    os.environ['XDG_CACHE_HOME'] = streaming_sql.install()
    Server.ready_seconds = TIMEOUT_SECONDS


def write_document(folder, script=SCRIPT):
    pathlib.Path(folder, 'shop.sql').write_text(script)
    pathlib.Path(folder, 'shop.yaml').write_text(DOCUMENT)
    return f'{folder}/shop.yaml'


def rows(statement):
    return [json.loads(line) for line in run_cli('sql', '-o', 'json', '-e', statement).stdout.splitlines()]


class Shell:
    """The shell on a pseudo-terminal."""

    def __init__(self, test, *options):
        self.terminal, other = os.openpty()
        self.process = subprocess.Popen(
            [CTL, 'sql', *options],
            stdin=other,
            stdout=other,
            stderr=other,
            start_new_session=True,
            env={**os.environ, 'TERM': 'xterm', 'INPUTRC': os.devnull},
            preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0),
        )
        os.close(other)
        test.addCleanup(os.close, self.terminal)
        test.addCleanup(self.process.kill)
        self.type('')

    def type(self, keys, until='\x1b[?2004hsql> '):
        """Returns the output up to `until`, which by default is a new prompt."""
        os.write(self.terminal, keys.encode())
        output = b''
        while not output.endswith(until.encode()):
            assert select.select([self.terminal], [], [], TIMEOUT_SECONDS)[0], output
            output += os.read(self.terminal, 1)
        return output.decode()

    def leave(self, keys):
        os.write(self.terminal, keys.encode())
        return self.process.wait(TIMEOUT_SECONDS)


class SqlCommand(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = cls.enterClassContext(Folder())
        cls.document = write_document(cls.folder)
        cls.server = cls.enterClassContext(Server(cls.document))
        assert 'sql_problem' not in cls.server.ready, cls.server.ready

    def test_output_formats_keep_digits_and_quote_values(self):
        self.assertEqual(
            run_cli('sql', '-o', 'csv', stdin='SELECT * FROM orders;').stdout,
            'ID,AMOUNT,NOTE\n1,12345678901234567890.10,"a,""b"""\n2,5.00,\n',
        )
        self.assertEqual(
            run_cli(
                'sql',
                '-o',
                'json',
                '--from-beginning',
                '--define',
                'c=amount',
                '-e',
                'SELECT ${c} FROM orders EMIT CHANGES LIMIT 1',
            ).stdout,
            '{"AMOUNT":12345678901234567890.10}\n',
        )
        self.assertEqual(
            run_cli('sql', '-e', "SELECT '\x1b[2J' AS x FROM orders LIMIT 1").stdout, 'X\n?[2J\n'
        )
        self.assertRegex(
            run_cli('sql', '-e', 'DESCRIBE orders').stdout, r'(?s)Topic: orders.*AMOUNT +DECIMAL\(22, 2\)'
        )
        self.assertEqual(len(rows("PRINT 'orders' FROM BEGINNING LIMIT 2")), 2)

    def test_a_script_stops_at_its_first_error_and_shows_the_place(self):
        file = pathlib.Path(self.folder, 'bad.sql')
        file.write_text("DEFINE c = 'amount';\n\n  SELECT ${c}, amont FROM orders;\nSHOW STREAMS;")
        result = run_cli('sql', '-e', f"RUN SCRIPT '{file}'", code=1)
        self.assertEqual(result.stdout, '')
        self.assertRegex(result.stderr, r'bad.sql:3:16: error: .*\n.*amont.*\n {17}\^\nCorrected statement:')
        file.write_text(f"RUN SCRIPT '{file}';")
        self.assertIn('nested too deeply', run_cli('sql', '-f', file, code=1).stderr)

    def test_the_shell_completes_interrupts_and_remembers(self):
        shell = Shell(self)
        self.assertIn('RUN SCRIPT', shell.type('help\n'))

        shell.type('SELECT * FROM orders EMIT CHANGES;\n', until='--from-beginning')
        shell.type('\x03')
        shell.type('unfinished\n', until='-> ')
        shell.type('\x03')
        self.assertIn('error', shell.type('nonsense;\n'))

        shell.type('sel\tamo\t\n', until='-> ')
        self.assertIn('5.00', shell.type('FROM ord\t;\n'))

        for secret in "password = 'hunter2'", "token = 'hunter2'", "url = 'https://me:hunter2@host'":
            shell.type(f'DEFINE {secret};\n')
        self.assertEqual(shell.leave('exit\n'), 0)

        history = pathlib.Path(os.environ['XDG_STATE_HOME'], 'riparium/sql_history')
        self.assertEqual(history.stat().st_mode & 0o777, 0o600)
        self.assertNotIn('hunter2', history.read_text())

        shell = Shell(self)
        self.assertIn('5.00', shell.type('\x10\n'))
        self.assertEqual(shell.leave('\x04'), 0)

    def test_a_query_is_diagnosed_and_a_stream_is_inferred(self):
        run_cli('sql', '--from-beginning', '-e', 'SELECT * FROM large EMIT CHANGES LIMIT 2')
        query = next(it['ID'] for it in rows('SHOW QUERIES') if it['ID'].startswith('INSERT'))
        self.assertIn('FILTERED: 1 row', run_cli('sql', 'diagnose', query).stdout)
        self.assertEqual(
            json.loads(run_cli('sql', 'diagnose', query, '-o', 'json').stdout)['inputs'][0]['end_offset'], 2
        )
        run_cli('topic', 'create', 'clicks')
        run_cli('produce', 'clicks', stdin='{"page":"home"}\n')
        run_cli('sql', stdin=run_cli('sql', 'infer', 'clicks').stdout)
        self.assertEqual(rows('SELECT page FROM clicks'), [{'PAGE': 'home'}])

    def test_an_idle_shell_stops_its_server_when_the_context_becomes_read_only(self):
        run_cli('context', 'create', 'own', '-b', self.server.bootstrap, '--sql-servers', '1', '--read-write')
        self.addCleanup(run_cli, 'context', 'delete', 'own', '--yes')
        shell = Shell(self, '--context', 'own')
        children = subprocess.check_output(['pgrep', '--parent', str(shell.process.pid)], text=True).split()
        run_cli('context', 'set', 'own', '--read-only')
        streaming_sql.eventually(lambda: any(os.path.exists(f'/proc/{pid}/exe') for pid in children), False)
        self.assertIn('read-only', shell.type('SHOW STREAMS;\n'))
        self.assertEqual(shell.leave('exit\n'), 0)

    def test_contexts_protect_a_named_server(self):
        run_cli(
            'context',
            'create',
            'live',
            '-b',
            self.server.bootstrap,
            '--ksql-url',
            self.server.ready['sql'],
            '--production',
        )
        self.addCleanup(run_cli, 'context', 'delete', 'live', '--yes')
        sql = ('sql', '--context', 'live', '-e')
        self.assertIn('5.00', run_cli(*sql, 'SELECT * FROM orders').stdout)
        self.assertIn('read-only', run_cli(*sql, 'INSERT INTO orders (id) VALUES (3)', code=1).stderr)
        self.assertIn('No changes', run_cli('apply', '--context', 'live', '-f', self.document).stdout)
        run_cli('context', 'set', 'live', '--read-write')
        self.assertIn(
            '--confirm GONE', run_cli(*sql, 'DROP STREAM IF EXISTS ${s}', '--define', 's=gone', code=1).stderr
        )
        run_cli(*sql, 'DROP STREAM IF EXISTS gone', '--confirm', 'GONE')

        # A refusal of a nested script comes before the first statement of the outer one.
        nested = pathlib.Path(self.enterContext(Folder())) / 'nested.sql'
        nested.write_text('DROP STREAM IF EXISTS gone')
        script = f"CREATE TYPE early AS INT; DEFINE f = '{nested}'; RUN SCRIPT '${{f}}'; DROP TYPE early"
        refusal = run_cli(*sql, script, '--confirm', 'live', code=1).stderr
        self.assertIn('--confirm GONE', refusal)
        self.assertNotIn('EARLY', run_cli(*sql, 'SHOW TYPES').stdout)
        run_cli(*sql, script, '--confirm', 'live', '--confirm', 'GONE')


class SqlDocuments(unittest.TestCase):
    def test_restarts_and_applies_repeat_nothing(self):
        folder = self.enterContext(Folder())
        document = write_document(folder, SCRIPT.replace('(2, 5)', '(2, 5 5)'))
        with Server(document) as server:
            self.assertIn('shop.sql:5:', server.ready['sql_problem'])

        write_document(folder)
        with Server(document) as server:
            self.assertNotIn('sql_problem', server.ready)

        with Server(document):
            self.assertIn('No changes', run_cli('apply', '-f', document, '--prune', '--yes').stdout)
            self.assertEqual(len(rows('SHOW QUERIES')), 2)
            self.assertEqual(rows('SELECT id FROM orders'), [{'ID': 1}, {'ID': 2}])

            changed = SCRIPT.replace("'100'", "'200'")
            self.assertIn(
                'shop.sql:6:1: LARGE exists',
                run_cli('apply', '-f', write_document(folder, changed), code=1).stderr,
            )
            write_document(folder, changed.replace('STREAM large', 'OR REPLACE STREAM large'))
            self.assertIn('~ sql LARGE', run_cli('apply', '-f', document, '--yes').stdout)

            dump = pathlib.Path(folder, 'dump.yaml')
            dump.write_text(run_cli('dump').stdout)
            self.assertIn('No changes', run_cli('apply', '-f', dump).stdout)

            empty = pathlib.Path(folder, 'empty.yaml')
            empty.write_text('topics: []\nsql: []\n')
            run_cli('apply', '-f', empty, '--prune', '--yes')
            self.assertEqual([row['NAME'] for row in rows('SHOW STREAMS')], ['KSQL_PROCESSING_LOG'])
            self.assertIn('LARGE', run_cli('topic', 'list').stdout)

        self.assertIn(
            'amount > 200', run_cli('run', '-f', dump, '--', CTL, 'sql', '-e', 'SHOW QUERIES').stdout
        )

    def test_enabling_after_a_late_installation_waits_for_the_statements(self):
        folder, cache = self.enterContext(Folder()), self.enterContext(Folder())
        with Server(write_document(folder), environment={**os.environ, 'XDG_CACHE_HOME': cache}) as server:
            self.assertIn('not installed', server.ready['sql_problem'])
            os.symlink(f'{streaming_sql.install()}/riparium', f'{cache}/riparium')
            run_cli('sql', 'enable')
            self.assertEqual(len(rows('SHOW QUERIES')), 2)

    def test_a_sql_file_outside_the_folder_is_refused(self):
        folder, other = self.enterContext(Folder()), self.enterContext(Folder())
        document = write_document(folder)
        os.rename(f'{folder}/shop.sql', f'{other}/shop.sql')
        os.symlink(f'{other}/shop.sql', f'{folder}/shop.sql')
        self.assertIn(
            'sql[0]: a SQL file must be in', run_cli('cluster', 'validate', document, code=1).stderr
        )


if __name__ == '__main__':
    unittest.main()
