"""Who can reach a cluster is shown, and neither an edit of its file nor a container widens that silently."""

import json
import os
import pathlib
import re
import shlex
import socket

from harness.container_case import CONTAINER, HOST, TOKEN, ContainerCase, main
from harness.server import Server, ripariumctl, run_cli
from harness.waiting import until


def access(server):
    return json.loads(server.ctl('status', '-o', 'json'))['access']


def entry_points(server):
    return {
        it['name']: (it['reach'], it['authentication'], it['rights']) for it in access(server)['entry_points']
    }


def warnings(server):
    return [it['kind'] for it in access(server)['warnings']]


class Access(ContainerCase):
    def write(self, text=''):
        file = self.volume / 'shop.yaml'
        file.write_text(f'name: shop\npreset: single\n{text}\n')
        return str(file)

    def test_a_restart_warns_of_the_access_that_it_restores(self):
        file = self.write(
            'users: [{name: ann, password_env: SECRET}, {name: bob, password_env: SECRET}]\n'
            'acls: [{principal: "User:ann", topic: pay, operations: [describe_configs]}]'
        )
        environment = {**os.environ, 'SECRET': 'old-password'}
        with Server(file, environment=environment) as server:
            self.assertNotIn('This start', server.stderr())
            server.ctl('user', 'password', 'ann', '--password-stdin', stdin='new-password')
            server.ctl('user', 'delete', 'bob', '--yes')
            server.ctl('acl', 'delete', '--principal', 'ann', '--yes')

        with Server(file, environment=environment) as server:
            for warning in (
                'replaces the password of the user "ann"',
                'creates the user "bob"',
                'creates the ACL "ALLOW User:ann',
            ):
                self.assertIn(warning, server.stderr())
            declared = server.ctl('acl', 'list')
            for variant in ['deny'], ['allow', '--prefixed'], ['allow', '--host', '127.0.0.9']:
                server.ctl(
                    'acl', *variant, '--principal', 'ann', '--operation', 'describe-configs', '--topic', 'pay'
                )

        with Server(file, environment=environment) as server:
            self.assertNotIn('This start', server.stderr())
            for command in re.findall('run: ripariumctl (.*)', server.stderr()):
                ripariumctl(*shlex.split(command), '--yes')
            self.assertEqual(server.ctl('acl', 'list'), declared)

    def test_a_firewall_without_loopback_blocks_a_loopback_listener(self):
        with Server(self.write()) as server:
            for source, is_blocked in (
                ('10.0.0.0/8', True),
                ('0.0.0.0/0', False),
                ('128.0.0.0/1', True),
                ('64.0.0.0/2', False),
            ):
                server.ctl('cluster', 'firewall', 'set', source)
                self.assertEqual(access(server)['entry_points'][0]['blocked'], is_blocked, source)

    def test_an_edit_changes_only_its_keys_and_a_wider_one_warns(self):
        with Server(self.write()) as server:
            server.ctl('cluster', 'listeners', 'scram')
            server.ctl('config', 'set', '--rolling', 'allow.everyone.if.no.acl.found=false')
            server.ctl('cluster', 'firewall', 'set', '127.0.0.0/8')
            secured = access(server)

        with Server(self.write('broker_config: {num.partitions: 3}')) as server:
            self.assertEqual(access(server), secured)
            self.assertEqual(entry_points(server), {'scram': ('machine', 'sasl', 'acls')})
            self.assertRegex(server.ctl('dump'), r'num.partitions: "?3')

        nodes = pathlib.Path(server.ready['data_dir']) / 'nodes.json'
        saved = nodes.read_text()
        self.assertIn(
            'conflicts with settings', ripariumctl('serve', self.write('listeners: {scram: false}'), code=1)
        )
        self.assertEqual(nodes.read_text(), saved)

        with Server(self.write('listeners: {plaintext: true}')) as server:
            self.assertEqual(entry_points(server)['plaintext'], ('machine', 'none', 'nothing'))
            for text in server.stderr(), server.ctl('status'):
                self.assertRegex(text, r'Access may be wider.*: listeners.plaintext\.')

        nodes.write_text('{"reset": true}')
        with Server(self.write()) as server:
            self.assertEqual(warnings(server), ['settings_lost'])

    def test_a_secured_listener_closes_plaintext_unless_the_file_names_it(self):
        for text, expected in (
            ('listeners: {scram: true}', {'scram'}),
            ('listeners: {tls: true}', {'tls'}),
            ('listeners: {sasl_plaintext: true}', {'sasl_plaintext'}),
            ('iam: {roles: [{name: shop}]}', {'iam'}),
            ('iam: {roles: [{name: shop}]}\nlisteners: {plaintext: true}', {'iam', 'plaintext'}),
            ('listeners: {scram: true, plaintext: 9092}', {'scram', 'plaintext'}),
        ):
            ready = json.loads(ripariumctl('run', '--file', self.write(text)))
            self.assertEqual(set(ready['listeners']), expected, text)

        file = self.write('listeners: {client_certificates: required}')
        self.assertIn('needs the TLS listener', ripariumctl('serve', file, code=1))

    def store_plaintext_by_default(self, *listeners, options=()):
        """Leaves the folder of a file that got plaintext without naming it, as in the first release."""
        with Server(self.write('listeners: {scram: true, plaintext: true}'), *options) as server:
            nodes = pathlib.Path(server.ready['data_dir']) / 'nodes.json'
            for names in listeners:
                server.ctl('cluster', 'listeners', names)

        stored = json.loads(nodes.read_text())
        stored['document_keys'].remove('listeners.plaintext')
        nodes.write_text(json.dumps(stored))
        return self.write('listeners: {scram: true}'), nodes.parent

    def assert_listeners(self, arguments, expected, closes_plaintext=False):
        with Server(*map(str, arguments)) as server:
            self.assertEqual(set(server.ready.get('listeners', ['plaintext'])), expected)
        self.assertEqual('closes the plaintext listener' in server.stderr(), closes_plaintext)

    def test_a_stored_cluster_closes_the_plaintext_that_its_file_does_not_name(self):
        file, _ = self.store_plaintext_by_default()
        self.assert_listeners([file], {'scram'}, closes_plaintext=True)
        self.assert_listeners([file], {'scram'})

        _, data = self.store_plaintext_by_default()
        self.assert_listeners(['--data-dir', data], {'scram'}, closes_plaintext=True)

    def test_a_stored_cluster_that_ran_with_aws_closes_plaintext_too(self):
        file, _ = self.store_plaintext_by_default(options=['--aws'])
        self.assert_listeners([file, '--aws'], {'scram', 'iam'}, closes_plaintext=True)

    def test_a_stored_cluster_keeps_the_plaintext_that_was_chosen_at_run_time(self):
        file, _ = self.store_plaintext_by_default('plaintext')
        self.assert_listeners([file], {'plaintext'})

    def test_a_file_that_starts_to_ask_for_scram_closes_plaintext(self):
        self.assert_listeners([self.write()], {'plaintext'})
        self.assert_listeners([self.write('listeners: {scram: true}')], {'scram'}, closes_plaintext=True)

    def test_serve_with_aws_opens_plaintext_only_if_it_is_named(self):
        preset = '--preset', 'single', '--data-dir', self.volume / 'preset'
        self.assert_listeners(preset, {'plaintext'})
        self.assert_listeners([*preset, '--aws'], {'iam'}, closes_plaintext=True)
        self.assert_listeners([*preset, '--aws', '--listeners', 'plaintext,iam'], {'plaintext', 'iam'})
        self.assert_listeners([*preset, '--aws'], {'plaintext', 'iam'})

        self.assert_listeners([self.write(), '--aws'], {'iam'})
        self.assert_listeners([self.write('listeners: {plaintext: true}'), '--aws'], {'plaintext', 'iam'})

    def test_removing_a_listener_from_the_file_does_not_open_plaintext_beside_another(self):
        with Server(self.write('listeners: {scram: true}')) as server:
            server.ctl('cluster', 'listeners', 'scram,mtls')

        with Server(self.write()) as server:
            self.assertEqual(set(server.ready['listeners']), {'mtls'})

    def test_a_removed_section_of_users_or_acls_is_reported(self):
        with Server(self.write('acls: []')):
            pass

        with Server(self.write()) as server:
            until(lambda: 'no longer has the section acls' in server.stderr(), 'the warning')

    def test_a_start_that_fails_still_warns_of_wider_access(self):
        with self.container(self.write('network_rules: [127.0.0.1]')):
            pass

        with self.container('--preset', 'single', '--data-dir', str(self.volume / 'holds-the-ports')):
            self.assertRegex(self.failure(self.write()), r'Access may be wider.*: network_rules\.')

    def test_a_start_warns_while_a_restriction_of_the_file_is_overridden(self):
        file = self.write('listeners: {tls: true, client_certificates: required}\nnetwork_rules: [127.0.0.1]')
        with self.container(file, KAFKA_ADVERTISED_LISTENERS='PLAINTEXT://localhost:9092') as server:
            self.assertRegex(server.stderr(), r'wider than the cluster file.*: listeners.plaintext\.')

        with Server(file) as server:
            self.assertNotIn('wider than the cluster file', server.stderr())
            server.ctl('cluster', 'firewall', 'clear')

        with Server(file) as server:
            self.assertRegex(server.stderr(), r'wider than the cluster file.*: network_rules\.')

    def test_a_change_at_run_time_does_not_overwrite_a_pending_edit(self):
        file, layout = (
            self.volume / 'shop.riparium',
            {'name': 'shop', 'azs': [{'name': 'a', 'brokers': [{'id': 1}]}]},
        )
        file.write_text(json.dumps(layout))
        with Server(str(file)) as server:
            file.write_text(json.dumps({**layout, 'listeners': {'plaintext': False, 'scram': True}}))
            server.ctl('cluster', 'firewall', 'set', '127.0.0.1')

        with Server(str(file)) as server:
            self.assertEqual(
                [(it['name'], it['firewall']) for it in access(server)['entry_points']],
                [('scram', ['127.0.0.1'])],
            )

    def test_a_container_with_authentication_opens_plaintext_only_on_request(self):
        with self.container(self.write()) as server:
            self.assertEqual(
                (entry_points(server), warnings(server)),
                ({'plaintext': ('network', 'none', 'everything')}, []),
            )

        with self.container(
            self.write('listeners: {scram: true}'), '--aws', '--schema-registry', RIPARIUM_TOKEN=TOKEN
        ) as server:
            self.assertRaises(ConnectionRefusedError, socket.create_connection, (CONTAINER, 20201))
            self.assertEqual(
                {name: it[1] for name, it in entry_points(server).items() if it[0] == 'network'},
                {
                    'scram': 'sasl',
                    'iam': 'iam',
                    'schema_registry': 'password',
                    'attach': 'token',
                    'aws_endpoint': 'iam',
                },
            )
            self.assertEqual(warnings(server), [])

        with self.container(self.write('listeners: {scram: true, plaintext: true}')) as server:
            socket.create_connection((CONTAINER, 20201)).close()
            self.assertIn('bypassed through plaintext', server.stderr())

    def test_the_overview_follows_acls_and_dynamic_settings(self):
        with Server(self.write('listeners: {scram: true, plaintext: true}'), '--metrics') as server:
            self.assertEqual(warnings(server), ['authentication_bypassed'])
            self.assertEqual(
                json.loads(ripariumctl('status', '-b', server.bootstrap, '-o', 'json'))['access'],
                {'known': False},
            )

            server.ctl('config', 'set', 'broker', '1', 'sasl.enabled.mechanisms=OAUTHBEARER')
            server.ctl('acl', 'allow', '--principal', 'User:ann', '--operation', 'alter', '--cluster')
            until(lambda: entry_points(server)['plaintext'][2] == 'unprotected', 'the ACL')
            self.assertIn('unsigned_tokens', warnings(server))
            self.assertEqual(entry_points(server)['prometheus'], ('machine', 'none', 'metrics'))

    def test_an_advertised_address_of_another_host_is_a_warning(self):
        with self.container(KAFKA_ADVERTISED_LISTENERS=f'PLAINTEXT://{HOST}:9092') as server:
            for text in server.stderr(), server.ctl('status'):
                self.assertIn(f'send their records to {HOST}:9092,', text)

        setting = f'custom.advertised.listeners=CLIENT://{CONTAINER}:9000+{{broker_id}}'
        self.assertIn(
            f'send their records to {CONTAINER}:9001,',
            run_cli('run', '--preset', 'single', '--config', setting, '--', 'true').stderr,
        )


if __name__ == '__main__':
    main()
