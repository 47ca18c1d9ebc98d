"""The conventions of ripariumctl: spellings, cluster selection, confirmations, prompts, progress and dry
runs.
"""

import contextlib
import json
import os
import pathlib
import re
import shutil
import socket
import subprocess
import unittest
from unittest import mock

from harness.ctl_case import CtlTest
from harness.root import needs_root
from harness.server import CTL, Folder, Server, serve, temporary_state_dir
from harness.waiting import attempts

TIMEOUT = 120
OTHER_UID = 65534


class Spellings(CtlTest):
    def test_the_overview_fits_on_one_screen_and_leads_to_every_command(self):
        overview = self.ctl('--help').stdout
        self.assertLessEqual(overview.count('\n'), 60)
        for command, first in re.findall(r'(?m)^  (([a-z-]+)(?: [a-z-]+)?)', self.ctl('help all').stdout):
            self.assertRegex(overview, rf'\n  {first} +[A-Z]')
            self.assertIn(command, self.ctl(f'{first} --help').stdout)

    def test_every_command_has_an_example_whose_options_exist(self):
        sections = self.ctl('man-page').stdout.replace('\\-', '-').split('\n.SS ')[1:]
        self.assertGreater(len(sections), 80)
        for section in sections:
            examples = re.findall(r'(?m)^\.nf\n.*?ripariumctl ([^\\|<>"\n]*)', section)
            self.assertTrue(examples, section)
            for example in examples:
                args = example.split(' -- ')[0].rstrip(') ').split()
                args += ['x'] if args[-1] in ('--where', '--by', '--format', '--topic', '--key', '-e') else []
                self.assertIn(
                    'unknown option --the-end', self.ctl('', *args, '--the-end', code=2).stderr, example
                )

    def test_help_for_an_unknown_command_fails(self):
        for line in (
            'help nope',
            'help topic nope',
            'help status nope',
            'help topic list nope',
            'nope --help',
            'topic nope -h',
        ):
            self.assertIn('nope"', self.ctl(line, code=2).stderr)
        self.assertIn('topic create', self.ctl('help topic').stdout)

    def test_help_shows_short_flags(self):
        self.assertRegex(
            self.ctl('topic create -h').stdout, r'(?s)Examples:.*-r, --replication-factor N.*help options'
        )
        self.assertIn('-b, --bootstrap-server', self.ctl('help options').stdout)

    def test_usage_errors_name_the_right_spelling(self):
        for line, message in (
            ('topic ls --outpt', 'Did you mean --output?'),
            ('topic ls -o yaml', 'one of text, json'),
            ('az cut b', 'Did you mean fault az?'),
            ('broker kill 1', 'Did you mean fault broker kill?'),
            ('status --timeout 5', 'with a unit'),
            ('fault rule', 'create, list, delete'),
            ('cluster stop -b a:1', 'only on a local cluster'),
            ('topic create x -p', '-p requires a value'),
            ('config set --rolling a=b -b a:1', 'cannot be used together'),
            ('config set --rolling topic t a=b', 'whole cluster'),
            ('cluster export-kafka', 'requires --data-dir'),
        ):
            self.assertIn(message, self.ctl(line, code=2).stderr)

    def test_only_config_unset_accepts_a_key_without_a_value(self):
        self.assertIn(
            'requires KEY=VALUE', self.ctl('config set --rolling log.retention.hours 720', code=2).stderr
        )
        # The cluster is selected after the arguments have been accepted.
        self.assertIn(
            'cannot be used together',
            self.ctl('config unset --rolling log.retention.hours -b a:1', code=2).stderr,
        )


class Selection(CtlTest):
    def setUp(self):
        self.enterContext(mock.patch.dict(os.environ, XDG_STATE_HOME=temporary_state_dir()))
        self.folder = pathlib.Path(self.enterContext(Folder())).resolve()

    def server(self, name):
        return Server('--preset', 'single', '--data-dir', str(self.folder / name))

    def states(self):
        return {pathlib.Path(row['data_dir']).name: row['state'] for row in self.json('cluster ls')}

    def test_a_name_selects_a_cluster_and_only_an_unambiguous_stopped_one_is_deleted(self):
        with self.server('one') as one:
            name = one.ready['cluster']
            with self.server('two'):
                self.assertIn('2 clusters are named', self.ctl('status -d', name, code=2).stderr)
            self.assertEqual(self.json('status -d', name)['cluster']['bootstrap'], one.bootstrap)

            self.ctl('cluster delete --yes', name, code=2)
            self.ctl('cluster delete --yes', self.folder / 'one', code=1)

        self.assertEqual(self.on_terminal(f'cluster delete {self.folder / "two"}', 'n\n')[0], 1)
        self.assertIn('2 clusters are named', self.ctl('serve -d', name, code=2).stderr)
        self.assertEqual(self.states(), {'one': 'stopped', 'two': 'stopped'})

        (self.folder / 'two/notes.txt').touch()
        self.assertIn('notes.txt', self.ctl('cluster delete --yes', self.folder / 'two').stderr)

        with Folder() as other, contextlib.chdir(other):
            shutil.copytree(self.folder / 'one', f'{name}/staging.data')
            self.assertIn('staging.data', self.ctl('cluster delete --yes', name, code=2).stderr)

        self.ctl('cluster rm --yes', name)
        self.assertEqual(sorted(path.name for path in self.folder.rglob('*')), ['notes.txt', 'two'])
        self.assertIn('There is no cluster', self.ctl('cluster delete --yes', name, code=1).stderr)

    def test_the_only_running_cluster_is_used_and_several_are_listed(self):
        self.assertEqual(self.json('cluster list'), [])
        self.assertIn('no cluster is running', self.ctl('topic ls', code=2).stderr)

        with self.server('one') as first_server:
            self.assertEqual(
                self.json('cluster list'),
                [
                    {
                        'name': first_server.ready['cluster'],
                        'state': 'running',
                        'bootstrap': first_server.bootstrap,
                        'default_port': True,
                        'data_dir': str(self.folder / 'one'),
                    }
                ],
            )
            self.assertIn('requires --data-dir', self.ctl('topic ls --data-dir', '', code=2).stderr)

            with self.server('two'):
                error = self.ctl('status', code=2).stderr
                for name in ('one', 'two'):
                    self.assertIn(f'--data-dir {self.folder / name} ', error)
                self.assertEqual(
                    self.json('status -d', self.folder / 'one')['cluster']['bootstrap'],
                    first_server.bootstrap,
                )

            self.assertEqual(self.states(), {'one': 'running', 'two': 'stopped'})
            self.assertEqual(self.json('status')['cluster']['bootstrap'], first_server.bootstrap)

    def test_choosing_a_stopped_cluster_closes_the_default_port_of_the_previous_one(self):
        with self.server('one') as one:
            if 'default_port' not in one.ready:
                self.skipTest('Another program uses localhost:9092.')
            with self.server('two'):
                pass
            self.ctl('cluster use-default-port -d', self.folder / 'two')
            self.assertRaises(ConnectionRefusedError, socket.create_connection, ('127.0.0.1', 9092))
            with self.server('two') as two:
                self.assertEqual(two.ready['default_port'], 'localhost:9092')

    def test_serve_says_that_another_cluster_owns_the_default_port(self):
        with self.server('one') as one:
            self.assertNotIn('belongs to', one.stderr())
        with self.server('two') as two:
            self.assertIn(f'localhost:9092 belongs to the cluster in {self.folder / "one"}.', two.stderr())

    def test_a_selection_variable_disables_the_implicit_selection(self):
        with self.server('one') as one:
            self.ctl('topic create kept')
            for name, value, line in (
                ('RIPARIUM_DATA_DIR', '', 'topic delete kept'),
                ('KAFKA_BOOTSTRAP_SERVERS', '', 'topic delete kept'),
                ('KAFKA_BOOTSTRAP_SERVERS', 'elsewhere:9092', 'cluster stop'),
            ):
                with mock.patch.dict(os.environ, {name: value}):
                    self.assertRegex(self.ctl(line, code=2).stderr, f'requires --data-dir.*{name}')
            with mock.patch.dict(os.environ, KAFKA_BOOTSTRAP_SERVERS=one.bootstrap):
                self.assertIn('kept', self.ctl('topic ls').stdout)

    def stop_while_starting(self, *arguments):
        """Sends `stop` as soon as the control socket exists, and returns the exit code of the cluster's
        process.
        """
        with subprocess.Popen(
            [CTL, *arguments],
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            env={**os.environ, 'TMPDIR': str(self.folder)},
        ) as process:
            try:
                for _ in attempts('the process exits', TIMEOUT):
                    if process.poll() is not None:
                        break
                    for name in os.listdir(self.folder):
                        if os.path.exists(self.folder / name / 'control.sock'):
                            subprocess.run(
                                [CTL, 'cluster', 'stop', '-d', self.folder / name, '--yes'],
                                capture_output=True,
                                timeout=TIMEOUT,
                                check=False,
                            )
            finally:
                process.kill()

        return process.returncode

    def test_serve_exits_if_it_is_stopped_while_starting(self):
        self.assertEqual(
            self.stop_while_starting('serve', '--preset', 'ha', '--data-dir', self.folder / 'early'), 0
        )

    def test_run_exits_if_it_is_stopped_while_starting(self):
        # The code is 0 if the cluster was ready before the stop arrived.
        self.assertIn(self.stop_while_starting('run', '--', 'true'), (0, 1))

    def test_events_of_earlier_processes_need_all(self):
        with self.server('again'):
            self.ctl('topic create earlier')
        with self.server('again'):
            for line, starts in (('cluster events', 1), ('cluster events --all', 2)):
                events = [json.loads(text) for text in self.ctl(line).stdout.splitlines()]
                states = [event['state'] for event in events if event['event'] == 'cluster_state_changed']
                self.assertEqual(states.count('running'), starts, line)

    def test_the_entry_of_a_deleted_folder_is_removed_by_listing_and_not_by_a_start(self):
        entries = pathlib.Path(os.environ['XDG_STATE_HOME'], 'riparium/clusters')
        with self.server('deleted'):
            pass
        shutil.rmtree(self.folder / 'deleted')
        with self.server('other'):
            self.assertEqual(len(os.listdir(entries)), 2)
            self.assertEqual(self.states(), {'other': 'running'})
            self.assertEqual(len(os.listdir(entries)), 1)

    def test_a_killed_cluster_is_stopped_and_a_deleted_one_is_gone(self):
        killed = self.server('killed').start()
        killed.kill()
        killed.log.close()
        pathlib.Path(os.environ['XDG_STATE_HOME'], 'riparium/clusters/garbage').write_text('x')
        self.assertEqual(self.states(), {'killed': 'stopped'})
        self.assertIn('no cluster is running', self.ctl('status', code=2).stderr)
        shutil.rmtree(self.folder / 'killed')
        self.assertEqual(self.states(), {})

    def test_the_cluster_of_run_is_listed_and_leaves_no_entry(self):
        self.assertIn(' running ', self.ctl('run --preset single --', CTL, 'cluster', 'ls').stdout)
        self.assertEqual(os.listdir(pathlib.Path(os.environ['XDG_STATE_HOME'], 'riparium/clusters')), [])

    @needs_root
    def test_as_root_a_folder_that_another_user_has_recreated_is_ignored(self):
        with self.server('taken'):
            pass
        with socket.socket(socket.AF_UNIX) as impostor:
            impostor.bind(f'/proc/self/fd/{os.open(self.folder / "taken", os.O_PATH)}/control.sock')
            impostor.listen()

            nodes = self.folder / 'taken/nodes.json'
            os.chown(nodes, OTHER_UID, OTHER_UID)
            self.assertEqual(self.states(), {})

            nodes.unlink()
            os.mkfifo(nodes)
            self.assertEqual(self.states(), {})

    def test_stop_asks_before_it_deletes_a_temporary_cluster(self):
        with Server('--preset', 'single') as server:
            code, shown = self.on_terminal(f'cluster stop -d {server.ready["data_dir"]}', 'n')
            self.assertEqual((code, 'temporary' in shown), (1, True), shown)
            self.assertIn(
                'deleted its temporary data',
                self.ctl('cluster stop --yes -d', server.ready['data_dir']).stderr,
            )


class OnOneCluster(CtlTest):
    @classmethod
    def setUpClass(cls):
        cls.enterClassContext(mock.patch.dict(os.environ, XDG_STATE_HOME=temporary_state_dir()))
        serve(cls, '--preset', 'dev')

    def test_short_flags_ls_and_rm_work_on_both_sessions(self):
        for where in ('', f'-b {self.server.bootstrap}'):
            done = self.ctl(f'{where} topic create short -p4 -r 2 -c retention.ms=60000')
            self.assertEqual((done.stdout, done.stderr), ('', 'Created topic short.\n'))

            topic = self.json(f'topic describe short {where}')[0]
            self.assertEqual(
                (topic['partitions'], topic['replicas'], topic['config']), (4, 2, {'retention.ms': '60000'})
            )
            self.assertEqual(
                self.ctl(f'topic ls -ojson {where}').stdout, self.ctl('topic list -o json').stdout
            )

            self.assertEqual(
                self.ctl(f'produce short -p 3 -K : -H a=b {where}', stdin='k:v\nk:w\n').stderr,
                'Produced 2 records to short.\n',
            )
            record = self.json(f'consume short -n 1 {where}')
            self.assertEqual((record['partition'], record['key'], record['value']), (3, 'k', 'v'))

            self.assertEqual(self.ctl(f'topic rm short {where} --yes').stderr, 'Deleted topic short.\n')

    def test_destructive_commands_ask_on_a_terminal(self):
        self.ctl('topic create asked')
        self.ctl('group reset asked -t asked --to-earliest --yes')
        self.ctl('user create asked')
        self.ctl('acl allow --principal asked --operation read -g other')

        for line in (
            'topic rm asked',
            'group rm asked',
            'group reset asked --to-latest',
            'user rm asked',
            'acl rm --principal asked',
            'broker delete 3',
            'fault power-loss',
            'topic elect-leaders --unclean',
            'alarm rm any',
        ):
            code, shown = self.on_terminal(line, 'n')
            self.assertEqual(code, 1, line)
            self.assertRegex(shown, r'(?s)Cluster: /.*\[y/N\] .*Cancelled')
        self.assertEqual(self.json('status')['brokers_online'], 3)

        for line, reply in (
            ('group rm asked', 'y'),
            ('user rm asked --yes', 'n'),
            ('acl rm --principal asked -y', 'n'),
            ('topic rm asked', 'y'),
        ):
            code, shown = self.on_terminal(line, reply)
            self.assertEqual((code, '[y/N]' in shown, 'Deleted' in shown), (0, reply == 'y', True), shown)

    def test_a_destructive_command_asks_even_if_standard_error_is_redirected(self):
        self.ctl('topic create kept')
        code, shown = self.on_terminal('topic delete kept', 'n', stderr=subprocess.DEVNULL)
        self.assertEqual((code, '[y/N]' in shown), (1, True), shown)
        self.ctl('topic delete kept --yes')

    def test_group_reset_takes_single_partitions_and_a_dry_run_changes_nothing(self):
        def offsets():
            return [row['committed'] for row in self.json('group describe billing')[0]['partitions']]

        self.ctl('topic create orders:3')
        for partition in range(3):
            self.ctl(f'produce orders -p {partition}', stdin='x\n' * 5)
        self.ctl('group reset billing -t orders --to-latest --yes')

        done = self.ctl('group reset billing -t orders:0,2 --to-earliest --dry-run -o json')
        self.assertEqual(
            [(row['partition'], row['before'], row['after']) for row in json.loads(done.stdout)],
            [(0, 5, 0), (2, 5, 0)],
        )
        self.assertIn('Dry run', done.stderr)
        self.assertEqual(offsets(), [5, 5, 5])

        self.ctl('group reset billing -t orders:0,2 --to-earliest --yes')
        self.assertEqual(offsets(), [0, 5, 0])

        self.ctl('group reset --yes billing -t orders -p 1 --shift-by -2 -b', self.server.bootstrap)
        self.assertEqual(offsets(), [0, 3, 0])

        self.assertIn(
            'no partition 3', self.ctl('group reset billing -t orders:1,3 --to-latest --yes', code=1).stderr
        )
        for scope, code in ('-t orders:', 1), ('-t orders:x', 1), ('-p 1', 2):
            self.ctl(f'group reset billing {scope} --to-latest --yes', code=code)
        self.assertEqual(offsets(), [0, 3, 0])

    def test_a_static_config_needs_rolling(self):
        def value():
            return self.json('config describe broker 1 auto.create.topics.enable')[0]['value']

        self.assertIn(
            '--rolling', self.ctl('config set cluster auto.create.topics.enable=true', code=1).stderr
        )
        self.assertEqual(value(), 'false')
        code, shown = self.on_terminal('config set --rolling auto.create.topics.enable=true', '')
        self.assertEqual((code, value()), (0, 'true'))
        self.assertRegex(shown, r'(?s)Applying the configs.*\r\x1b\[KUpdated 1 config')

    def test_a_rolling_restart_shows_progress_on_a_terminal(self):
        # Without --hold, all three restarts can end before the progress line is redrawn.
        code, shown = self.on_terminal('cluster maintenance --hold 1s', '')
        self.assertEqual(code, 0)
        self.assertRegex(shown, r'(?s)Keeping broker \d down \(\d of 3\).*\r\x1b\[KRestarted all brokers')

    def test_progress_in_a_script_is_plain_lines_on_standard_error(self):
        self.ctl('topic create moved:1:1')
        done = self.ctl('reassign moved 0 2,3')
        self.assertEqual(done.stdout, '')
        self.assertRegex(
            done.stderr,
            r'^Reassigning moved-0 to brokers 2,3\.\.\.\n(.* move done.*\n)*Reassigned moved-0 to brokers '
            r'2,3\.\n$',
        )


if __name__ == '__main__':
    unittest.main(warnings='ignore')
