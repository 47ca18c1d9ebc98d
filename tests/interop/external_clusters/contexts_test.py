"""Runs ripariumctl with contexts and --command-config against a secured Riparium cluster. See
contexts_msk_test.py for IAM.
"""

import json
import os
import pathlib
import subprocess
import threading
import unittest
from unittest import mock

from harness.ctl_case import ContextTest
from harness.server import CTL, Folder, Server, serve, temporary_state_dir

PASSWORD = 'pa"ss word'


class WithoutCluster(ContextTest):
    def test_a_context_is_added_changed_completed_and_removed_and_its_secret_is_never_shown(self):
        self.ctl(
            'context create a -b h:1 -X security.protocol=SASL_PLAINTEXT -X sasl.mechanism=PLAIN --username '
            'bob --password-stdin',
            stdin=PASSWORD,
        )
        self.ctl(
            'context set a --read-write --production --socks-proxy localhost:1080 --prometheus-port 11001'
        )
        self.ctl('context use a')

        shown = self.json('context describe')
        self.assertEqual(
            [shown[key] for key in ('current', 'read_only', 'production', 'socks_proxy', 'prometheus_ports')],
            [True, False, True, 'localhost:1080', [11001]],
        )
        self.assertEqual(shown['properties']['sasl.password'], '(hidden)')
        self.assertEqual(self.json('context ls'), [shown])
        self.assertNotIn('ss word', self.ctl('context describe a').stdout + self.ctl('context ls').stdout)

        for line in ('context use', 'topic ls --context', '--context'):
            self.assertEqual(self.ctl(f'__complete {line}', '').stdout.split()[:3], ['a', 'h:1', 'local'])

        self.ctl('context rm a --yes')
        self.assertEqual(self.json('context ls'), [])
        self.assertIn('no current one', self.ctl('context describe', code=2).stderr)

    def test_mistakes_are_explained_and_save_nothing(self):
        self.ctl('context create a -b h:1')
        no_servers = pathlib.Path(os.environ['XDG_CONFIG_HOME'], 'client.properties')
        no_servers.write_text('security.protocol=SSL\n')

        for line, code, message in (
            ('context create a -b h:2', 1, 'already exists'),
            ('context create local -b h:1', 2, 'reserved'),
            ('context create b', 2, 'requires --bootstrap-server'),
            ('context create b -b h:x', 2, 'HOST:PORT'),
            ('context create b -b h:1 -X security.protocol=TLS', 1, 'security.protocol'),
            ('context create b -b h:1 -X x', 2, 'PROPERTY=VALUE'),
            ('context create b -b h:1 --username bob', 2, '--password-stdin'),
            ('context use b', 2, 'The contexts are: a'),
            *(
                (f'context create b -b h:1 --ssh-host={host}', 1, '[USER@]HOST')
                for host in ('-oProxyCommand=id', 'a@-F', '$(id)', 'a;b', 'a:x', 'a@b@c')
            ),
            ('context create b -b h:1 --ssh-host a --socks-proxy h:1', 1, 'not both'),
            ('context create b -b h:1 --secret sasl.password=x', 2, 'only the name'),
            ('topic ls --context a -b h:1', 2, 'cannot be used together'),
            ('topic ls --context a -d x', 2, 'cannot be used together'),
            ('topic ls --context a -X bootstrap.servers=h:2', 2, 'cannot be used together'),
            ('topic ls -X a=b', 2, 'require --bootstrap'),
            (f'topic ls --command-config {no_servers}', 2, 'servers are missing'),
            ('fault broker kill 1 --context a', 2, 'only on a local cluster'),
        ):
            self.assertIn(message, self.ctl(line, code=code).stderr, line)
        self.assertEqual([context['name'] for context in self.json('context ls')], ['a'])

    def test_iam_with_a_host_outside_msk_gets_a_warning(self):
        iam, warning = (
            '-X security.protocol=SASL_SSL -X sasl.mechanism=AWS_MSK_IAM -X aws.region=us-east-1',
            'not an Amazon MSK address',
        )
        for index, (host, warns) in enumerate(
            (
                ('127.0.0.1.example.com', True),
                ('ec2-1-2-3-4.compute-1.amazonaws.com', True),
                ('b-1.a.c2.kafka.us-east-1.amazonaws.com', False),
                ('127.10.1.1', False),
            )
        ):
            self.assertEqual(
                warning in self.ctl(f'context create c{index} -b {host}:9098 {iam}').stderr, warns, host
            )
        self.assertIn(warning, self.ctl('context test c0 --socks-proxy 127.0.0.1:1', code=1).stdout)

    def test_an_error_does_not_pass_control_characters_of_a_file_to_the_terminal(self):
        hostile = pathlib.Path(os.environ['XDG_CONFIG_HOME'], 'client.properties')
        hostile.write_text('security.protocol=\\u001b]0;x\\u0007\n')
        self.assertIn(
            'security.protocol ?]0;X?',
            self.ctl(f'context create a -b h:1 --command-config {hostile}', code=1).stderr,
        )


class ReplacedCluster(ContextTest):
    def test_another_cluster_at_the_same_address_is_refused_until_it_is_accepted(self):
        old, new = self.enterContext(Folder()), self.enterContext(Folder())

        with Server('--data-dir', old, '--preset', 'ha'):
            self.ctl('context create moved -b localhost:9092')
            self.topics('--context moved')
            self.assertIn(
                'nothing was changed', self.ctl('context set moved --accept-cluster-id', code=1).stderr
            )

            events = self.enterContext(
                subprocess.Popen(
                    [CTL, 'cluster', 'events', '--follow', '--context', 'moved'],
                    stdout=subprocess.PIPE,
                    text=True,
                )
            )
            self.addCleanup(events.kill)

            watchdog = threading.Timer(60, events.kill)
            watchdog.start()
            self.addCleanup(watchdog.cancel)
            self.assertTrue(events.stdout.readline())

        self.assertIn('must be running', self.ctl(f'cluster compare {old} {old}', code=2).stderr)

        with Server('--data-dir', new, '--preset', 'ha'):
            self.ctl(f'cluster use-default-port -d {new}')
            self.ctl(f'topic create other -d {new}')

            self.assertIn('INCONSISTENT_CLUSTER_ID', self.ctl('context test moved', code=1).stdout)
            for line in ('topic ls --context moved', f'copy --from moved --to {new} --topic other'):
                self.assertIn('context set moved --accept-cluster-id', self.ctl(line, code=1).stderr)
            self.assertTrue(any('different cluster' in line for line in events.stdout))

            self.ctl('context set moved --accept-cluster-id')
            self.assertEqual(self.topics('--context moved'), ['other'])
            self.assertTrue(
                any('cluster_state_changed' in line and 'running' in line for line in events.stdout)
            )


class WithCluster(ContextTest):
    @classmethod
    def setUpClass(cls):
        cls.enterClassContext(mock.patch.dict(os.environ, XDG_STATE_HOME=temporary_state_dir()))
        serve(cls, '--preset', 'ha', '--listeners', 'plaintext,tls,scram')
        folder = pathlib.Path(cls.enterClassContext(Folder()))
        for line in (
            'topic create seen:1:1',
            'user create alice --password-stdin',
            f'client config --user alice --password-stdin --out {folder}',
            f'client config --user alice --password-stdin --for kcat --out {folder}',
        ):
            subprocess.run(
                [CTL, *line.split()], input=PASSWORD.encode(), capture_output=True, check=True, timeout=60
            )
        cls.java, cls.kcat, cls.ca = folder / 'client.properties', folder / 'kcat.conf', folder / 'ca.pem'

    def add(self, options=''):
        self.ctl(f'context create remote --command-config {self.java} {options}')

    def test_java_and_kcat_files_and_single_properties_connect(self):
        tls = self.server.bootstrap.replace(':9092', ':9094')
        for options in (
            f'--command-config {self.java}',
            f'--command-config {self.kcat}',
            f'-b {tls} -X security.protocol=SSL -X ssl.ca.location={self.ca}',
        ):
            self.assertIn('seen', self.topics(options))

    def test_the_connection_test_names_a_wrong_password(self):
        self.add()
        self.assertNotIn('failed', [step['outcome'] for step in self.json('context test remote')])
        self.ctl('context set remote --username alice --password-stdin', stdin='a guess')
        self.assertIn('failed at the step SASL', self.ctl('context test remote', code=1).stderr)
        code, shown = self.on_terminal('context set remote --username alice', PASSWORD)
        self.assertEqual((code, 'Password:' in shown), (0, True), shown)
        self.assertIn('seen', self.topics('--context remote'))

    def test_a_context_is_read_only_until_that_is_changed(self):
        self.add()
        for line in (
            'topic create refused',
            'topic rm seen',
            'produce seen',
            'consume seen -g readers',
            'workload run seen',
            'topic elect-leaders',
            'config set topic seen retention.ms=1',
            'quota set --user bob producer_byte_rate=1',
        ):
            self.assertIn(
                'context set remote --read-write',
                self.ctl(f'{line} --context remote', code=1, stdin='refused\n').stderr,
                line,
            )
        self.assertNotIn(
            'refused', self.ctl('consume seen --context remote').stdout + self.ctl('topic ls').stdout
        )
        self.ctl('context set remote --read-write')
        self.ctl('produce seen --context remote', stdin='allowed\n')
        self.assertIn('allowed', self.ctl('consume seen --context remote').stdout)

    def test_a_reassignment_keeps_another_throttle_and_tells_how_to_remove_it(self):
        self.add('--read-write')
        self.ctl('topic create throttled:1:1')
        self.ctl('config set broker 2 leader.replication.throttled.rate=12345678')
        self.ctl('config set topic throttled leader.replication.throttled.replicas=0:2')

        for resource, value in ('broker 2', '12345678'), ('topic throttled', '0:2'):
            error = self.ctl('reassign throttled 0 1,2 --throttle 10MB/s --context remote', code=1).stderr
            self.assertIn(f'replication throttle on {resource}', error)
            self.assertIn(value, self.ctl(f'config describe {resource}').stdout)
            self.ctl(error.split('run on this cluster: ripariumctl ')[1])

        self.assertNotIn('0:2', self.ctl('config describe topic throttled').stdout)
        self.assertNotIn('12345678', self.ctl('config describe broker 2').stdout)

    def test_production_requires_the_name_for_every_deletion(self):
        self.add('--read-write --production')
        for line in (
            'topic create one two',
            'group reset billing -t one --to-latest --yes',
            'user create bob',
            'quota set --user bob producer_byte_rate=1',
            'acl allow --principal bob --operation read -g other',
        ):
            self.ctl(line)

        for line, name in (
            ('group reset billing --to-earliest -y', 'billing'),
            ('group rm billing -y', 'billing'),
            ('user rm bob -y', 'bob'),
            ('config unset topic one retention.ms', 'one'),
            ('topic alter one --delete-config segment.ms', 'one'),
            ('quota unset --user bob producer_byte_rate', 'bob'),
            ('acl rm --principal bob -y', 'User:bob'),
            ('topic rm one -y', 'one'),
        ):
            self.assertIn(f'--confirm {name}.', self.ctl(f'{line} --context remote', code=1).stderr)
            self.ctl(f'{line} --context remote --confirm {name}')

        self.ctl('topic rm two seen --context remote --confirm two', code=1)
        self.assertEqual(self.on_terminal('topic rm two --context remote -y', 'y')[0], 1)
        self.assertEqual(self.on_terminal('topic rm two --context remote', 'two')[0], 0)

    def test_production_requires_the_name_for_a_retention_change(self):
        self.add('--read-write --production')
        file = pathlib.Path(os.environ['XDG_CONFIG_HOME'], 'topics.yaml')
        file.write_text('topics:\n  - name: kept\n    config: {retention.ms: 5000}\n')
        for line in (f'apply -f {file}', 'config set topic kept index.interval.bytes=8192'):
            self.ctl(f'{line} --context remote')

        file.write_text(file.read_text().replace('5000', '1'))
        for line, name in (
            (f'apply -f {file} -y', 'kept'),
            ('config set topic kept retention.bytes=1', 'kept'),
            ('topic alter kept -c cleanup.policy=compact', 'kept'),
            ('config set cluster log.retention.bytes=-1', 'remote'),
        ):
            self.assertIn(f'--confirm {name}.', self.ctl(f'{line} --context remote', code=1).stderr)
            self.ctl(f'{line} --context remote --confirm {name}')

    def test_production_counts_and_refuses_every_change_that_is_not_known_to_be_safe(self):
        self.add('--read-write --production')
        self.ctl('topic create live:1:3 --context remote')
        self.ctl('produce live --context remote --confirm live', stdin='a\nb\n')

        file = pathlib.Path(os.environ['XDG_CONFIG_HOME'], 'acls.yaml')
        file.write_text(
            "topics: [{name: new}]\nacls: [{principal: 'User:eve', topic: live, operations: [read, write]}]\n"
        )

        def state():
            return [self.ctl(line).stdout for line in ('dump', 'consume live', 'group list')]

        before = state()

        for line, count, names in (
            ('reassign live 0 1', '1 partition', 'live'),
            ('consume live -g skipped -n 1', '1 group', 'skipped'),
            (
                'config set topic live unclean.leader.election.enable=true min.insync.replicas=1',
                '2 configs',
                'live',
            ),
            ('topic alter live -c index.interval.bytes=8192 --partitions 4', '4 partitions', 'live'),
            ('topic create new __transaction_state:1:1', '1 internal topic', '__transaction_state'),
            ('topic rm live seen', '2 topics', 'live --confirm seen'),
            ('acl deny --principal * --operation all --topic *', '1 ACL', "'User:*'"),
            ('quota set --user alice producer_byte_rate=1', '1 quota', 'alice'),
            ('user password alice', '1 user', 'alice'),
            ('produce live --key a --tombstone', '1 record', 'live'),
            ('workload run live --consumers 0 --duration 1s', '1 load generator', 'live'),
            ('topic elect-leaders --unclean', 'every offline partition', 'remote'),
            (f'apply -f {file} -y', '2 changes', 'remote'),
        ):
            error = self.ctl(f'{line} --context remote', code=1).stderr
            self.assertIn(count, error)
            self.assertIn(f'pass --confirm {names}.', error)

        self.assertIn(
            'copies 2 topics', self.ctl('copy --from local --to remote --topic live|seen', code=1).stderr
        )
        self.assertEqual(state(), before)

        self.assertEqual(self.on_terminal('reassign live 0 1,2 --context remote', 'live')[0], 0)
        self.addCleanup(self.ctl, 'topic rm live --yes')
        self.assertNotEqual(state(), before)

    def test_a_hostile_name_reaches_neither_the_terminal_nor_the_shell(self):
        self.add('--read-write')
        self.assertIn('a?[2J?b', self.ctl('group describe --context remote', 'a\x1b[2J\x9bb', code=1).stderr)
        for group in ('evil$(id)', 'evil\nline'):
            self.ctl('group reset -t seen --to-latest --yes', group)
            self.addCleanup(self.ctl, 'group rm --yes', group)
        script = '''source <("$0" completion bash); COMP_WORDS=("$0" group describe --timeout 1min --context remote evil) COMP_CWORD=7
            _ripariumctl; printf '%s\\n' "${COMPREPLY[@]}"'''
        self.assertEqual(subprocess.check_output(['bash', '-c', script, CTL], text=True), 'evil\\$\\(id\\)\n')

    def test_the_current_context_never_redirects_a_named_cluster_or_run(self):
        self.add('--read-write')
        self.ctl('context use remote')

        self.assertRegex(self.ctl('topic create announced').stderr, r'^Context: remote \(.*\)\nCreated')
        self.assertEqual(self.ctl('topic ls').stderr, '')
        self.assertIn('context use local', self.ctl('fault broker kill 1', code=2).stderr)
        for options in (f'-d {self.data_dir}', '--context local'):
            self.assertNotIn('external', self.json(f'status {options}'))

        with mock.patch.dict(os.environ, RIPARIUM_CONTEXT='remote'):
            self.assertEqual(
                self.ctl('run --preset single --topic inner --', CTL, 'topic', 'ls', '--names').stdout,
                'inner\n',
            )
            with mock.patch.dict(os.environ, RIPARIUM_DATA_DIR=self.data_dir):
                self.assertIn('both set', self.ctl('topic ls', code=2).stderr)

        self.ctl('context use local')
        self.assertNotIn('external', self.json('status'))

    def test_status_shows_racks_and_the_quorum_and_its_json_has_the_age_of_the_data(self):
        self.add()
        self.assertRegex(
            self.ctl('status --context remote').stdout,
            r'(?s)^remote .*SCRAM-SHA-512.*read-only\nApplications: OK\n'
            r'Access: unknown.*\nRack a\n  broker 1 .*Quorum.*leader.*3 of 3 brokers',
        )
        status = self.json('status --context remote')
        self.assertEqual([broker['az'] for broker in status['brokers']], ['a', 'b', 'c'])
        self.assertIn('age_ms', status['external']['data'][0])
        self.assertIn('--follow', self.ctl('cluster events --context remote', code=2).stderr)

    def test_reassign_waits_for_completion(self):
        self.add('--read-write')
        self.ctl('topic create moved:1:1')
        self.ctl('reassign moved 0 2,3 --context remote')
        self.assertEqual(sorted(self.json('topic describe moved')[0]['partition_details'][0]['isr']), [2, 3])

    def test_workload_uses_the_settings_of_a_java_file(self):
        self.ctl('topic create loaded')
        done = self.ctl(
            f'workload run loaded --command-config {self.java} --consumers 0 --duration 1s -o json'
        )
        self.assertGreater(json.loads(done.stdout.splitlines()[-1])['written'], 0)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
