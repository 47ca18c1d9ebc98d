"""A cluster or account folder from someone else acts outside itself only after the user has approved it."""

import http.server
import json
import os
import pathlib
import shutil
import threading
import unittest

from harness.raw_client import ctl_output
from harness.server import Folder, Server, run_cli
from harness.waiting import until

ALWAYS_IN_ALARM = ('--metric', 'ActiveControllerCount', '--at-least', '0', '--period', '1s')


def run_ctl(*args):
    return run_cli(*args, code=None)


def blocked(path):
    """The actions that are not approved, by kind."""
    return {
        item['kind']: item
        for item in json.loads(run_ctl('approval', 'list', path, '-o', 'json').stdout)
        if not item['approved']
    }


def edit_json(path, change):
    content = json.loads(path.read_text())
    change(content)
    path.write_text(json.dumps(content))


class AccountServer(Server):
    command = 'aws serve'

    def __init__(self, folder):
        super().__init__('--data-dir', folder, '--port', '0')


class Approvals(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(Folder()))
        self.data, self.outside = self.root / 'demo.data', self.root / 'outside'
        self.outside.mkdir()

    def test_the_list_masks_credentials_but_no_host_or_command(self):
        token = 'Zq81LmT0c4Vw7Yb2Nd5Rk9Xa'
        actions = (
            ('--webhook', 'http://ann:hunter2@127.0.0.1:1/hook', 'http://ann:********@127.0.0.1:1/hook'),
            (
                '--webhook',
                'http://127.0.0.1:1/a?b=c&token=hunter2',
                'http://127.0.0.1:1/a?b=c&token=********',
            ),
            ('--webhook', f'http://127.0.0.1:1/services/{token}', 'http://127.0.0.1:1/services/********'),
            ('--webhook', 'http://127.0.0.1:1#@localhost/', 'http://127.0.0.1:1#@localhost/'),
            ('--command', 'echo http://ann:hunter2@localhost', 'echo http://ann:********@localhost'),
            ('--command', 'echo http://ann:$(id)@localhost', 'echo http://ann:$(id)@localhost'),
            ('--command', 'TOKEN= true', 'TOKEN= true'),
        )
        with Server('--preset', 'single', '--data-dir', str(self.data)) as server:
            for number, (option, value, _) in enumerate(actions):
                never = '--metric', 'ActiveControllerCount', '--above', '5'
                server.ctl('alarm', 'create', f'a{number}', *never, option, value)
            self.assertNotIn('hunter2', server.ctl('alarm', 'list', '-o', 'json'))

        listed = json.loads(run_cli('approval', 'list', self.data, '-o', 'json').stdout)
        self.assertEqual({item['value'] for item in listed}, {shown for _, _, shown in actions})
        for command in ['list'], ['revoke'], ['grant', '--yes']:
            self.assertNotIn('hunter2', run_cli('approval', *command, self.data).stdout)

    def webhook(self):
        """Returns a URL and the list of the requests that it has received."""
        received = []

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                received.append(self.rfile.read(int(self.headers['Content-Length'])))
                self.send_response(204)
                self.end_headers()

            def log_message(self, *_):
                pass

        server = self.enterContext(http.server.HTTPServer(('127.0.0.1', 0), Handler))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        return f'http://127.0.0.1:{server.server_port}/hook', received

    def test_alarm_actions_and_log_delivery_wait_for_approval(self):
        foreign_data, mark, logs = self.root / 'theirs.data', self.outside / 'ran', self.outside / 'logs'
        url, received = self.webhook()

        with Server('--preset', 'single', '--data-dir', foreign_data):
            ctl_output(
                foreign_data,
                'alarm',
                'create',
                'foreign',
                *ALWAYS_IN_ALARM,
                '--command',
                f'touch {mark}',
                '--webhook',
                url,
            )
            ctl_output(foreign_data, 'logs', 'deliver', logs)
            self.assertEqual(blocked(foreign_data), {})
            until(lambda: mark.exists() and received, 'what the user configured runs')

        foreign_data.rename(self.data)
        for name in 'watch.db', 'watch.db-wal', 'watch.db-shm':  # so that the alarm fires again
            (self.data / name).unlink(missing_ok=True)
        mark.unlink()
        shutil.rmtree(logs)
        received.clear()

        with Server('--data-dir', self.data) as server:
            ctl_output(
                self.data,
                'alarm',
                'create',
                'own',
                *ALWAYS_IN_ALARM,
                '--periods',
                2,
                '--command',
                f'touch {self.outside}/own',
            )
            until((self.outside / 'own').exists, 'a later alarm has fired')
            self.assertIn('not approved', ctl_output(self.data, 'alarm', 'list'))
            self.assertIn('ripariumctl approval list', server.stderr())
        self.assertEqual((os.listdir(self.outside), received), (['own'], []))
        self.assertEqual(set(blocked(self.data)), {'command', 'webhook', 'log-folder'})

        self.assertEqual(
            run_ctl('approval', 'grant', self.data, blocked(self.data)['command']['id'], '--yes').returncode,
            0,
        )
        self.assertEqual(set(blocked(self.data)), {'webhook', 'log-folder'})

        for path in self.data.glob('watch.db*'):
            path.unlink()
        with Server('--data-dir', self.data):
            until(mark.exists, 'the approved command runs')

        settings = self.data / 'watch.json'
        settings.write_text(settings.read_text().replace(f'touch {mark}', 'true\\u001b[2K'))
        self.assertIn('command', blocked(self.data))
        self.assertIn('true\\x1b[2K', run_ctl('approval', 'list', self.data).stdout)

        self.assertIn('--yes', run_ctl('approval', 'grant', self.data).stderr)
        self.assertIn('command', blocked(self.data))

        run_ctl('approval', 'grant', self.data, '--yes')
        self.assertEqual(blocked(self.data), {})

        run_ctl('approval', 'revoke', self.data)
        self.assertEqual(len(blocked(self.data)), 3)

    def test_another_folder_at_the_same_path_inherits_no_approval(self):
        with Server('--preset', 'single', '--data-dir', self.data, '--remote-store', self.outside):
            ctl_output(self.data, 'alarm', 'create', 'own', *ALWAYS_IN_ALARM, '--command', 'true')
        self.assertEqual(blocked(self.data), {})
        shutil.copytree(self.data, self.root / 'archive')
        shutil.rmtree(self.data)
        shutil.copytree(self.root / 'archive', self.data)
        self.assertEqual(set(blocked(self.data)), {'command', 'remote-store'})

    def test_editing_or_restoring_a_blocked_alarm_does_not_approve_it(self):
        actions = ('--command', 'true ', '--webhook', 'http://127.0.0.1:1/hook')
        with Server('--preset', 'single', '--data-dir', self.data):
            ctl_output(self.data, 'alarm', 'create', 'foreign', *ALWAYS_IN_ALARM, *actions)
            run_ctl('approval', 'revoke', self.data)

            ctl_output(
                self.data,
                'alarm',
                'create',
                'foreign',
                '--replace',
                *ALWAYS_IN_ALARM,
                '--periods',
                2,
                *actions,
            )
            ctl_output(self.data, 'alarm', 'delete', 'foreign', '--yes')
            ctl_output(self.data, 'alarm', 'create', 'foreign', *ALWAYS_IN_ALARM, *actions)
            self.assertEqual(set(blocked(self.data)), {'command', 'webhook'})

            ctl_output(
                self.data,
                'alarm',
                'create',
                'foreign',
                '--replace',
                *ALWAYS_IN_ALARM,
                '--command',
                'false',
                *actions[2:],
            )
            self.assertEqual(set(blocked(self.data)), {'webhook'})

        self.assertIn('not approved', ctl_output(self.data, 'alarm', 'list'))  # while it is stopped

    def test_links_below_an_approved_link_need_their_own_approval(self):
        self.data.mkdir()
        (self.data / 'security').symlink_to(self.outside)
        (self.outside / 'back').symlink_to(self.data)
        for link in 'security', 'back':
            self.assertTrue(blocked(self.data)['symlink']['value'].startswith(f'{link} -> '))
            run_ctl('approval', 'grant', self.data, '--yes')
        self.assertEqual(blocked(self.data), {})

    def test_a_linked_data_folder_neither_borrows_nor_gives_a_reach_approval(self):
        own, foreign = self.root / 'own.riparium', self.root / 'demo.riparium'
        for document in own, foreign:
            document.write_text(
                json.dumps(
                    {
                        'version': 1,
                        'name': 'demo',
                        'azs': [{'name': 'a', 'brokers': [{'id': 1, 'storage_gib': 1}]}],
                        'listeners': {'reach': 'containers'},
                    }
                )
            )

        (self.root / 'own.data').mkdir()
        self.data.symlink_to(self.root / 'own.data')

        run_ctl('serve', foreign, '--reach', 'containers')
        self.assertEqual(set(blocked(own)), {'reach'})

        run_ctl('approval', 'grant', own, '--yes')
        self.assertIn('symbolic link', run_ctl('run', '--file', foreign, '--', 'true').stderr)

    def test_export_kafka_rejects_settings_and_names_that_a_document_could_not_have(self):
        with Server('--preset', 'single', '--data-dir', self.data):
            pass

        nodes = self.data / 'nodes.json'
        original = nodes.read_text()

        for change in (
            lambda content: content['settings'].update({'log.dirs': str(self.outside)}),
            lambda content: content['settings'].update(
                {'listener.name.a.b=x\nlisteners': 'PLAINTEXT://:9092'}
            ),
            lambda content: content.update(cluster='x\nmetadata.log.dir=/tmp'),
        ):
            edit_json(nodes, change)
            self.assertIn(
                'cannot be exported', run_ctl('cluster', 'export-kafka', '--data-dir', self.data).stderr
            )
            self.assertFalse((self.data / 'kafka').exists())
            nodes.write_text(original)
        self.assertEqual(run_ctl('cluster', 'export-kafka', '--data-dir', self.data).returncode, 0)

    def test_nothing_is_written_through_an_unapproved_symbolic_link(self):
        with Server('--preset', 'single', '--data-dir', self.data):
            pass

        shutil.rmtree(self.data / 'security', ignore_errors=True)
        (self.data / 'security').symlink_to(self.outside)
        for args in (
            ['serve'],
            ['certificate', 'list'],
            ['cluster', 'export-kafka'],
            ['cluster', 'key', 'rotate'],
        ):
            self.assertIn('is not approved', run_ctl(*args, '--data-dir', self.data).stderr, args)
        self.assertEqual(os.listdir(self.outside), [])

        run_ctl('approval', 'grant', self.data, '--yes')
        with Server('--data-dir', self.data, '--listeners', 'tls'):
            self.assertIn('ca.pem', os.listdir(self.outside))

    def test_links_beside_a_document_do_not_redirect_its_writes(self):
        document, victim = self.root / 'demo.riparium', self.outside / 'victim'
        document.write_text(
            json.dumps(
                {
                    'version': 1,
                    'name': 'demo',
                    'azs': [{'name': 'a', 'brokers': [{'id': 1, 'storage_gib': 1}]}],
                }
            )
        )

        self.data.symlink_to(self.outside)
        self.assertIn('is not approved', run_ctl('serve', document).stderr)
        self.assertEqual((set(blocked(document)), os.listdir(self.outside)), ({'symlink'}, []))

        self.data.unlink()
        victim.write_text('precious')
        (self.root / 'demo.riparium.tmp').symlink_to(victim)
        with Server(document, '--config', 'num.partitions=2'):
            self.assertIn('num.partitions', document.read_text())
        self.assertEqual(victim.read_text(), 'precious')

    def test_a_node_list_chooses_neither_addresses_nor_file_names(self):
        with Server('--preset', 'single', '--data-dir', self.data):
            pass

        nodes = self.data / 'nodes.json'
        original = nodes.read_text()

        edit_json(nodes, lambda content: content['nodes'][0].update(name='../../outside/x'))
        self.assertIn(
            'name does not match', run_ctl('cluster', 'export-kafka', '--data-dir', self.data).stderr
        )

        nodes.write_text(original)
        edit_json(nodes, lambda content: [node.update(host='0.0.0.0') for node in content['nodes']])
        self.assertIn('not a loopback address', run_ctl('serve', '--data-dir', self.data).stderr)

    def foreign_account(self, change):
        folder = self.root / 'account'
        with AccountServer(folder):
            pass
        edit_json(folder / 'account.json', change)
        return folder

    def test_an_account_deletes_and_stops_nothing_outside_its_folder(self):
        (self.outside / 'thesis').write_text('precious')

        def plant(content):
            entries = [
                {'folder': str(self.outside), 'document': str(self.outside / 'thesis')},
                {'folder': '/a/../../outside', 'document': '/a/..'},
                {'folder': str(self.data), 'document': str(self.data), 'drawn': True},
            ]
            for number, entry in enumerate(entries):
                arn = f'arn:aws:kafka:us-east-1:000000000000:cluster/x/{number}'
                content['clusters'][arn] = {
                    'info': {'clusterArn': arn, 'clusterName': 'x', 'state': 'DELETING'},
                    **entry,
                }

        account = self.foreign_account(plant)
        self.assertEqual(blocked(account)['cluster']['value'], str(self.data))
        with Server('--preset', 'single', '--data-dir', self.data), AccountServer(account):
            until(
                lambda: not json.loads((account / 'account.json').read_text())['clusters'],
                'the entries are dropped',
            )
            ctl_output(self.data, 'topic', 'list')
        self.assertEqual((self.outside / 'thesis').read_text(), 'precious')
        self.assertFalse((self.data / 'iam.json').exists())

    def test_revoking_a_cluster_disconnects_a_running_account(self):
        arn = 'arn:aws:kafka:us-east-1:000000000000:cluster/x/1'
        account = self.foreign_account(
            lambda content: content['clusters'].update(
                {
                    arn: {
                        'info': {'clusterArn': arn, 'clusterName': 'x', 'state': 'ACTIVE'},
                        'folder': str(self.data),
                        'document': str(self.data),
                        'drawn': True,
                    }
                }
            )
        )
        run_ctl('approval', 'grant', account, '--yes')

        def attached():
            """Whether the control socket has an accepted connection, which the kernel lists beside the
            listening one.
            """
            return pathlib.Path('/proc/net/unix').read_text().count(f'{self.data}/control.sock') > 1

        with Server('--preset', 'single', '--data-dir', self.data), AccountServer(account):
            until((self.data / 'iam.json').exists, 'the account manages the cluster')
            self.assertTrue(attached())
            run_ctl('approval', 'revoke', account)
            until(lambda: not attached(), 'the account has disconnected')
            run_ctl('approval', 'grant', account, '--yes')
            until(attached, 'the account has connected again')

    def test_an_account_with_a_link_or_a_forged_key_does_not_open(self):
        account = self.foreign_account(
            lambda content: content['iam']['root'].update(keys={'AKIA': 'x\ncredential_process = evil'})
        )
        self.assertIn('line break', run_ctl('aws', 'serve', '--data-dir', account, '--port', 0).stderr)
        self.assertNotIn('evil', (account / 'credentials').read_text())
        (account / 'clusters').symlink_to(self.outside)
        self.assertIn('is not approved', run_ctl('aws', 'serve', '--data-dir', account, '--port', 0).stderr)


if __name__ == '__main__':
    unittest.main()
