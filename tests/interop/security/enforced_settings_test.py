"""A security setting is enforced or refused, and a clone is no more open than its original."""

import json
import pathlib
import unittest

from kafka.record.util import calc_crc32c

from harness.server import Folder, Server, ripariumctl, run_cli

UNENFORCED = (
    'ssl.client.auth=required',
    'listener.name.ssl.ssl.client.auth=requested',
    'listener.name.ssl.ssl.truststore.location=/etc/kafka/trust.jks',
    'ssl.cipher.suites=TLS_AES_256_GCM_SHA384',
    'ssl.enabled.protocols=TLSv1.3',
    'sasl.enabled.mechanisms=GSSAPI',
    'listener.name.sasl_ssl.sasl.enabled.mechanisms=SCRAM-SHA-512',
    'listener.name.sasl_ssl.oauthbearer.sasl.oauthbearer.expected.audience=shop',
    'listener.name.sasl_ssl.plain.sasl.server.callback.handler.class=com.example.Ldap',
    'listener.name.sasl_ssl.plain.sasl.jaas.config=a.PlainLoginModule required user_ann="hunter2";',
    'max.connections.per.ip.overrides=127.0.0.9:0',
)
UNENFORCED_AT_START = (
    'authorizer.class.name=com.example.Opa',
    'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'sasl.oauthbearer.jwt.validator.class=org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator',
    'delegation.token.secret.key=${env:SECRET}',
)


def replace_in_batches(path, old, new):
    """Replaces bytes in a file of uncompressed record batches, and corrects their checksums."""
    content, start = bytearray(path.read_bytes().replace(old, new)), 0
    while size := int.from_bytes(content[start + 8 : start + 12]):
        end = start + 12 + size
        content[start + 17 : start + 21] = calc_crc32c(bytes(content[start + 21 : end])).to_bytes(4)
        start = end
    path.write_bytes(content)


class EnforcedSettings(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))
        self.data = str(self.folder / 'shop.data')

    def serve(self, *options):
        return Server('--preset', 'single', '--data-dir', self.data, *options)

    def assert_refused(self, setting, *command):
        done = run_cli(*command, code=None, timeout=60)
        self.assertNotEqual(done.returncode, 0, setting)
        self.assertIn(setting.split('=')[0] + ' cannot be enforced', done.stderr)
        self.assertNotIn('hunter2', done.stderr)

    def test_a_start_with_a_setting_that_would_be_ignored_is_refused(self):
        for setting in UNENFORCED + UNENFORCED_AT_START:
            options = '--preset', 'single', '--listeners', 'tls,scram', '--config', setting
            self.assert_refused(setting, 'run', *options, '--', 'true')

        file = self.folder / 'shop.yaml'
        file.write_text('name: shop\npreset: single\nbroker_config: {ssl.client.auth: required}\n')
        for command in ['serve'], ['cluster', 'validate']:
            self.assert_refused('ssl.client.auth', *command, file)

    def test_a_change_that_would_be_ignored_is_refused(self):
        with self.serve('--listeners', 'mtls', '--config', 'ssl.client.auth=required'):
            cluster = '--data-dir', self.data
            for setting in UNENFORCED:
                self.assert_refused(setting, 'config', 'set', 'broker', '1', setting, *cluster)
            for setting in UNENFORCED_AT_START:
                self.assert_refused(setting, 'config', 'set', '--rolling', setting, *cluster)
            self.assert_refused('ssl.client.auth', 'cluster', 'listeners', 'tls', *cluster)

        self.assert_refused('ssl.client.auth', 'serve', '--data-dir', self.data, '--listeners', 'tls')
        with self.serve('--listeners', 'tls', '--config', 'ssl.client.auth=none') as server:
            self.assertEqual(set(server.ready['listeners']), {'tls'})

    def test_a_stored_static_setting_that_would_be_ignored_fails_the_start(self):
        with self.serve('--listeners', 'tls'):
            nodes = pathlib.Path(self.data, 'nodes.json')

        # The first release stored it, and accepted clients without a certificate.
        stored = json.loads(nodes.read_text())
        stored['layout'].setdefault('broker_config', {})['ssl.client.auth'] = 'required'
        nodes.write_text(json.dumps(stored))

        self.assert_refused('ssl.client.auth', 'serve', '--data-dir', self.data)
        self.assertEqual(json.loads(nodes.read_text()), stored)
        with self.serve('--listeners', 'mtls') as server:
            self.assertEqual(set(server.ready['listeners']), {'mtls'})

    def test_a_stored_dynamic_setting_that_would_be_ignored_fails_the_start(self):
        with self.serve('--listeners', 'tls') as server:
            server.ctl('config', 'set', 'broker', '1', 'ssl.client.auth=none    ')

        # Only the first release accepted this value for a running broker.
        for path in pathlib.Path(self.data).glob('*/__cluster_metadata-0/0*'):
            if path.suffix in ('.log', '.checkpoint'):
                replace_in_batches(path, b'none    ', b'required')

        self.assert_refused('ssl.client.auth', 'serve', '--data-dir', self.data)
        with self.serve('--config', 'ssl.client.auth=none') as server:
            self.assertEqual(set(server.ready['listeners']), {'tls'})

    def test_a_dump_masks_a_token_that_is_the_user_of_a_url(self):
        with self.serve('--config', 'sasl.oauthbearer.token.endpoint.url=https://hunter2@127.0.0.1:1/token'):
            self.assertIn(
                'https://********@127.0.0.1:1/token', run_cli('dump', '--data-dir', self.data).stdout
            )

    def test_a_dump_masks_the_credentials_of_a_url_and_keeps_the_setting(self):
        key, url = 'sasl.oauthbearer.jwks.endpoint.url', 'https://ann:{0}@127.0.0.1:1/keys?access_token={0}'
        with self.serve('--config', f'{key}={url.format("hunter2")}'):
            dump = run_cli('dump', '--data-dir', self.data, '-o', 'json')

        self.assertEqual(
            json.loads(dump.stdout)['broker_config'][key], url.format('********').replace('ann:', '')
        )
        self.assertIn(key, dump.stderr)
        self.assertNotIn('hunter2', dump.stdout + dump.stderr)
        self.assertEqual(pathlib.Path(self.data, 'nodes.json').stat().st_mode & 0o077, 0)

    def test_the_clone_of_an_encrypted_cluster_is_encrypted(self):
        file, key = self.folder / 'clone.yaml', str(self.folder / 'clone.key')
        with self.serve('--master-key', str(self.folder / 'shop.key')) as server:
            server.ctl('topic', 'create', 'cards:1')
            server.ctl('produce', 'cards', stdin='card-4111\n')

            clone = 'cluster', 'clone', '--from', self.data, file, '--records', 10
            self.assertIn('--master-key', ripariumctl(*clone, code=1))
            self.assertEqual(list(self.folder.glob('clone*')), [])
            ripariumctl(*clone, '--master-key', key)

        files = [path for path in (self.folder / 'clone.data').rglob('*') if path.is_file()]
        self.assertEqual([path for path in files if b'card-4111' in path.read_bytes()], [])
        with Server(str(file), '--master-key', key) as server:
            self.assertEqual(server.ctl('consume', 'cards'), 'card-4111\n')

    def test_the_clone_of_a_secured_cluster_needs_a_login_and_an_acl(self):
        with self.serve('--listeners', 'scram', '--config', 'allow.everyone.if.no.acl.found=false') as server:
            server.ctl('topic', 'create', 'cards:1')
            server.ctl('produce', 'cards', stdin='card-4111\n')
            server.ctl('user', 'create', 'ann', '--password-stdin', stdin='only-for-tests')
            for resource in ['--topic', 'cards'], ['--cluster']:
                server.ctl('acl', 'allow', '--principal', 'User:ann', '--operation', 'all', *resource)

            login = '--user', 'ann', '--password-stdin', '--out', str(self.folder / 'ann')
            server.ctl('client', 'config', *login, stdin='only-for-tests')
            ripariumctl(
                'context', 'create', 'shop', '--command-config', self.folder / 'ann/client.properties'
            )

            documents = [json.loads(ripariumctl('dump', '--context', 'shop', '-o', 'json'))]
            for name, source in ('local.json', self.data), ('external.json', 'shop'):
                cloned = run_cli('cluster', 'clone', '--from', source, self.folder / name, '--records', 1)
                self.assertIn('1 record', cloned.stderr)
                documents.append(json.loads((self.folder / name).read_text()))

        for document in documents:
            self.assertEqual(
                document['listeners'], {'plaintext': False, 'scram': True, 'in_cluster_tls': True}
            )
            self.assertEqual(document['broker_config']['allow.everyone.if.no.acl.found'], 'false')
            self.assertNotIn('super.users', document['broker_config'])


if __name__ == '__main__':
    unittest.main()
