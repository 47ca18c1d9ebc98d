"""Tests a secured cluster end to end: the audit log, the handling of secrets, and security changes at
runtime.
"""

import base64
import http.server
import json
import os
import pathlib
import signal
import socket
import ssl
import subprocess
import threading
import time
import unittest

from harness.certificates import openssl
from harness.control import ctl, status
from harness.raw_client import RawConnection, await_audit_entry, ctl_output, encode_string, first_address
from harness.server import CTL, Folder, Server
from harness.waiting import until

MECHANISMS = ('--config', 'sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN,OAUTHBEARER')


def base64url(data):
    return base64.urlsafe_b64encode(data).rstrip(b'=')


def make_jwt(key=None):
    """Returns a JWT for bob, signed with the key file `key`, or unsigned without one."""
    parts = (
        {'alg': 'RS256', 'kid': 'one'} if key else {'alg': 'none'},
        {'sub': 'bob', 'exp': int(time.time()) + 600},
    )
    signed = b'.'.join(base64url(json.dumps(part).encode()) for part in parts)
    return (
        signed
        + b'.'
        + (base64url(openssl('dgst', '-sha256', '-sign', key, input=signed).stdout) if key else b'')
    )


class Secured(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))
        self.data = str(self.folder / 'data')

    def serve(self, listeners, *args, preset='single', **options):
        self.server = Server(
            '--data-dir', self.data, '--preset', preset, '--listeners', listeners, *args, **options
        ).start()
        self.addCleanup(self.server.process.kill)
        self.listeners, self.ca_file = self.server.ready.get('listeners'), self.server.ready.get('ca')

    def connect(self, listener='scram', **options):
        return self.enterContext(
            RawConnection(
                self.listeners[listener], None if 'plaintext' in listener else self.ca_file, **options
            )
        )

    def log_in_with_token(self, token):
        return self.connect().log_in(b'OAUTHBEARER', b'n,,\1auth=Bearer ' + token + b'\1\1')

    def create_ca(self, name, *args):
        certificate, key = self.folder / f'{name}.pem', self.folder / f'{name}.key'
        openssl(
            'req',
            '-x509',
            '-newkey',
            'rsa:2048',
            '-nodes',
            '-subj',
            f'/CN={name}',
            '-addext',
            'subjectAltName=IP:127.0.0.1',
            '-keyout',
            key,
            '-out',
            certificate,
            *args,
        ).check_returncode()
        return certificate, key

    def test_every_rejected_connection_is_audited_with_its_cause(self):
        self.serve('scram', *MECHANISMS)
        ctl_output(self.data, 'user', 'create', 'alice')

        for user, cause in (('alice', 'password_wrong'), ('mallory', 'user_unknown')):
            self.assertFalse(self.connect().log_in_plain(user, 'guess'))
            await_audit_entry(self.data, cause=cause, principal=f'User:{user}', listener='scram')

        ctl_output(self.data, 'user', 'create', 'old', '--mechanism', 'SCRAM-SHA-256')
        self.assertIn('SCRAM-SHA-256', ctl_output(self.data, 'client', 'config', '--user', 'old'))
        self.assertIn('another name', ctl(self.data, 'user', 'create', '*')[2])

        subprocess.run(
            [
                'kcat',
                '-qLm3',
                '-b',
                self.listeners['scram'],
                '-Xsecurity.protocol=sasl_ssl',
                f'-Xssl.ca.location={self.ca_file}',
                '-Xsasl.mechanism=SCRAM-SHA-512',
                '-Xsasl.username=old',
                '-Xsasl.password=any',
            ],
            capture_output=True,
            check=False,
        )
        await_audit_entry(self.data, cause='mechanism_other', detail='SCRAM-SHA-256')

        self.assertIsNone(self.connect().metadata())
        await_audit_entry(self.data, cause='login_missing')

        self.assertFalse(self.connect().log_in(b'GSSAPI'))
        await_audit_entry(self.data, cause='mechanism_off', detail='GSSAPI')

        self.assertRaises(ssl.SSLCertVerificationError, self.connect, name='kafka.example')
        await_audit_entry(self.data, cause='broker_name_wrong')

    def test_granted_access_is_audited_once_with_its_acl(self):
        self.serve('mtls')
        self.assertIn('--certificate', ctl(self.data, 'client', 'config')[2])

        ctl_output(self.data, 'topic', 'create', 'orders:1')
        ctl_output(self.data, 'certificate', 'issue', '--name', 'CN=app', '--out', self.folder)
        ctl_output(
            self.data,
            'acl',
            'allow',
            '--principal',
            'User:CN=app',
            '--operation',
            'write',
            '--topic',
            'ord',
            '--prefixed',
        )
        ctl_output(
            self.data,
            'client',
            'config',
            '--for',
            'kcat',
            '--certificate',
            self.folder / 'app.pem',
            '--out',
            self.folder,
        )

        subprocess.run(
            ['kcat', '-qF', self.folder / 'kcat.conf', '-Pt', 'orders', '-Xbatch.num.messages=1'],
            input=b'x\n' * 50,
            timeout=60,
            check=True,
        )
        await_audit_entry(self.data, event='access_granted', principal='User:CN=app', mechanism='SSL')
        self.assertEqual(
            await_audit_entry(self.data, event='access_granted', api='Produce')['acl']['resource']['name'],
            'ord',
        )

        self.server.stop()
        self.assertEqual(pathlib.Path(self.data, 'audit.jsonl').read_text().count('"Produce"'), 1)
        self.assertEqual(pathlib.Path(self.data, 'audit.jsonl').stat().st_mode & 0o077, 0)
        self.assertEqual(os.stat(self.data).st_mode & 0o077, 0)

    def test_no_secret_is_in_logs_events_crash_output_or_files_that_others_can_read(self):
        master = self.folder / 'master.key'
        self.serve(
            'tls,mtls,scram',
            *MECHANISMS,
            '--master-key',
            str(master),
            '--log-level',
            'trace',
            '--config',
            'delegation.token.secret.key=what-tokens-are-made-of',
        )
        password, token = ctl_output(self.data, 'user', 'create', 'alice'), make_jwt()

        self.assertTrue(self.connect().log_in_plain('alice', password))
        self.assertFalse(self.connect().log_in_plain('alice', password + 'typo'))
        self.assertTrue(self.log_in_with_token(token))
        self.assertFalse(self.log_in_with_token(token + b'forged'))

        ctl_output(self.data, 'certificate', 'issue', '--name', 'CN=app', '--out', self.folder / 'app')
        ctl_output(
            self.data,
            'client',
            'config',
            '--user',
            'alice',
            '--password-stdin',
            '--out',
            self.folder / 'app',
            stdin=password,
        )
        await_audit_entry(self.data, cause='password_wrong')

        places = {
            args[0]: ctl_output(self.data, *args).encode()
            for args in (['cluster', 'events'], ['status', '-o', 'json'])
        }
        self.server.stop(signal.SIGABRT)
        places['log'] = self.server.stderr().encode()
        ctl_output(self.data, 'cluster', 'export-kafka', '--master-key', master, '--yes')
        places.update(
            {
                path: path.read_bytes()
                for path in self.folder.rglob('*')
                if path.is_file() and path.stat().st_mode & 0o044
            }
        )

        keys = [path.read_bytes().splitlines()[2] for path in pathlib.Path(self.data).glob('security/*.key')]
        self.assertTrue(keys)
        for secret in (
            password.encode(),
            token,
            master.read_bytes().strip(),
            b'what-tokens-are-made-of',
            b'PRIVATE KEY',
            *keys,
        ):
            self.assertEqual([place for place, text in places.items() if secret in text], [], secret)

    def test_only_tokens_signed_by_a_key_from_the_jwks_url_are_accepted(self):
        (certificate, key), (other, forger) = self.create_ca('issuer'), self.create_ca('forger')
        modulus = bytes.fromhex(
            openssl('rsa', '-in', key, '-noout', '-modulus').stdout.decode().split('=')[1]
        )
        (self.folder / 'keys').write_text(
            json.dumps(
                {'keys': [{'kty': 'RSA', 'kid': 'one', 'e': 'AQAB', 'n': base64url(modulus).decode()}]}
            )
        )
        plain, secure = (
            http.server.HTTPServer(
                ('127.0.0.1', 0),
                lambda *call: http.server.SimpleHTTPRequestHandler(*call, directory=self.folder),
            )
            for _ in range(2)
        )
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate, key)
        secure.socket = tls.wrap_socket(secure.socket, server_side=True)
        for issuer in (plain, secure):
            threading.Thread(target=issuer.serve_forever, daemon=True).start()
            self.addCleanup(issuer.shutdown)
        https = f'https://127.0.0.1:{secure.server_port}'
        for url, trusted in (
            (f'file://{self.folder}', certificate),
            (f'http://127.0.0.1:{plain.server_port}', certificate),
            (https, certificate),
            (https, other),
        ):
            self.serve(
                'scram',
                *MECHANISMS,
                '--config',
                f'sasl.oauthbearer.jwks.endpoint.url={url}/keys',
                environment={**os.environ, 'SSL_CERT_FILE': str(trusted)},
            )
            self.assertEqual(
                [self.log_in_with_token(make_jwt(by)) for by in (key, forger, None)],
                [trusted == certificate, False, False],
                self.server.stderr(),
            )
            self.assertEqual(self.server.stop(), 0)

        self.serve(
            'scram', *MECHANISMS, '--config', f'sasl.oauthbearer.jwks.endpoint.url=file://{self.folder}/keys'
        )
        token = make_jwt(key)
        self.assertTrue(self.log_in_with_token(token))
        (self.folder / 'keys').write_text('{"keys": []}')
        until(lambda: not self.log_in_with_token(token), 'the withdrawn key is rejected')

    def test_listeners_changed_at_a_restart_persist(self):
        self.serve('plaintext')
        self.server.stop()
        for args in (['--listeners', 'scram'], []):
            with Server('--data-dir', self.data, *args) as again:
                self.assertEqual(list(again.ready['listeners']), ['scram'])

    def test_an_encrypted_cluster_without_its_keyring_is_not_touched(self):
        key = ('--master-key', str(self.folder / 'master.key'))
        self.serve('plaintext', *key)
        ctl_output(self.data, 'topic', 'create', 'orders:1')
        self.server.stop()

        keyring = pathlib.Path(self.data, 'security/keyring.json')
        away = keyring.rename(self.folder / 'away')
        for args in ((), key):
            self.assertIn('keyring.json with its keys is missing', ctl(self.data, 'serve', *args)[2])

        away.rename(keyring)
        self.serve('plaintext', *key)
        self.assertIn('orders', ctl_output(self.data, 'topic', 'list'))

    def test_no_key_is_deleted_while_a_file_cannot_be_read(self):
        key = ('--master-key', str(self.folder / 'master.key'))
        self.serve('plaintext', *key)
        self.server.stop()
        ctl_output(self.data, 'cluster', 'key', 'rotate', *key)
        ctl_output(self.data, 'cluster', 'key', 're-encrypt', *key)
        pathlib.Path(self.data, 'broker-1/moved-0').symlink_to(self.folder)
        ctl_output(self.data, 'approval', 'grant', self.data, '--yes')
        self.assertIn('may need key 1', ctl(self.data, 'cluster', 'key', 'delete', '1', *key, '--yes')[2])

    def test_a_misspelt_config_prevents_startup(self):
        self.assertIn(
            'super.user',
            ctl(self.data, 'serve', '--preset', 'single', '--config', 'super.user=User:alice')[2],
        )

    def test_a_taken_port_changes_nothing(self):
        self.serve('plaintext')
        with socket.create_server((self.server.address()[0], 9094)):
            self.assertIn('Another program listens', ctl(self.data, 'cluster', 'listeners', 'tls')[2])
        self.assertEqual(list(status(self.data)['cluster']['listeners']), ['plaintext'])

    def test_listeners_are_not_changed_while_a_broker_is_down(self):
        self.serve('plaintext', preset='dev')
        ctl_output(self.data, 'fault', 'broker', 'kill', '2')
        self.assertIn('nothing was changed', ctl(self.data, 'cluster', 'listeners', 'tls')[2])
        self.assertEqual(list(status(self.data)['cluster']['listeners']), ['plaintext'])

    def test_an_interrupted_listener_change_is_reported_and_can_be_finished(self):
        self.serve('plaintext', preset='ha')
        ctl_output(self.data, 'topic', 'create', 'orders:3')
        ctl_output(
            self.data, 'fault', 'disk', 'full', '3'
        )  # The rolling restart waits for this broker's replicas.
        ctl_output(self.data, 'produce', 'orders', stdin='x')

        with subprocess.Popen([CTL, '--data-dir', self.data, 'cluster', 'listeners', 'tls']) as switch:
            until(
                lambda: ctl(self.data, 'cluster', 'maintenance', 'stop') and switch.poll(),
                'the end of the switch',
            )
        self.assertIn('plaintext', status(self.data)['cluster']['listeners'])
        self.assertIn('change is incomplete', ctl_output(self.data, 'status'))

        ctl_output(self.data, 'fault', 'heal')
        ctl_output(self.data, 'cluster', 'listeners', 'tls')
        self.assertEqual(list(status(self.data)['cluster']['listeners']), ['tls'])
        self.assertNotIn('change is incomplete', ctl_output(self.data, 'status'))

    def test_static_configs_are_applied_by_a_rolling_restart_and_persist(self):
        self.serve('plaintext')
        self.assertIn(
            'config set --rolling',
            ctl(self.data, 'config', 'set', 'cluster', 'auto.create.topics.enable=true')[2],
        )
        self.assertIn(
            'perhaps', ctl(self.data, 'config', 'set', '--rolling', 'auto.create.topics.enable=perhaps')[2]
        )
        self.assertIn(
            'would be fenced',
            ctl(self.data, 'config', 'set', '--rolling', 'broker.heartbeat.interval.ms=5000')[2],
        )

        ctl_output(self.data, 'config', 'set', '--rolling', 'auto.create.topics.enable=true')
        ctl_output(self.data, 'produce', 'first', stdin='x')

        self.server.stop()
        self.serve('plaintext')
        ctl_output(self.data, 'produce', 'second', stdin='x')

        ctl_output(self.data, 'config', 'unset', '--rolling', 'auto.create.topics.enable')
        self.assertIn(
            'false', ctl_output(self.data, 'config', 'describe', 'broker', '1', 'auto.create.topics.enable')
        )

    def test_no_acl_or_firewall_rule_locks_the_owner_out(self):
        self.serve('plaintext,scram')
        ctl_output(self.data, 'acl', 'allow', '--principal', 'User:alice', '--operation', 'all', '--cluster')
        ctl_output(self.data, 'cluster', 'firewall', 'set')
        self.assertIn('alice', ctl_output(self.data, 'acl', 'list'))
        self.assertIn(f'scram  {self.listeners["scram"]}', ctl_output(self.data, 'status'))

    def test_the_address_of_a_dead_broker_does_not_bypass_the_firewall(self):
        self.serve('plaintext,tls', preset='dev')
        ctl_output(self.data, 'cluster', 'firewall', 'set', '127.0.0.1')
        self.assertIn('firewall allows 127.0.0.1', ctl_output(self.data, 'status'))
        ctl_output(self.data, 'fault', 'broker', 'kill', '2')
        self.assertTrue(self.connect('plaintext').responds())
        self.assertFalse(
            self.connect('plaintext', source=first_address(self.listeners['tls'].split(',')[1])).responds()
        )

    def test_no_client_can_be_exported_with_the_principal_of_a_node(self):
        self.serve('scram')
        self.assertIn(
            'another name',
            ctl(self.data, 'certificate', 'issue', '--name', 'broker-1', '--out', self.folder)[2],
        )
        ctl_output(self.data, 'user', 'create', 'CN=controller-101')
        self.server.stop()
        self.assertIn('Remove that user', ctl(self.data, 'cluster', 'export-kafka')[2])

    def test_long_requests_and_idle_connections_are_closed_as_configured(self):
        self.serve(
            'plaintext,tls',
            '--config',
            'socket.request.max.bytes=1000',
            '--config',
            'connections.max.idle.ms=1500',
        )
        self.assertEqual(
            [
                self.connect('plaintext').call(3, 1, b'\0\0\0\1' + encode_string(b'x' * size)) is None
                for size in (9, 2000)
            ],
            [False, True],
        )
        self.assertEqual(self.connect('plaintext').input.read(), b'')

    def test_a_listener_has_its_own_limit(self):
        self.serve('plaintext,sasl_plaintext', '--config', 'listener.name.sasl_plaintext.max.connections=2')
        self.assertEqual([self.connect('sasl_plaintext').responds() for _ in range(3)], [True, True, False])
        self.assertEqual([self.connect('plaintext').responds() for _ in range(3)], [True] * 3)

    def test_a_ca_is_imported_while_brokers_run(self):
        self.serve('tls', preset='dev')
        self.ca_file, key = self.create_ca('Acme')
        both = self.folder / 'both.pem'
        both.write_text(self.ca_file.read_text() + key.read_text())

        self.assertIn(
            'also contains a private key', ctl(self.data, 'certificate', 'import', both, both, '--yes')[2]
        )

        ctl_output(self.data, 'certificate', 'import', self.ca_file, key, '--yes')
        for broker in self.listeners['tls'].split(','):
            until(
                lambda: (
                    openssl(
                        's_client',
                        '-connect',
                        broker,
                        '-CAfile',
                        self.ca_file,
                        '-verify_return_error',
                        input=b'',
                    ).returncode
                    == 0
                ),
                'a new certificate',
            )
        ctl_output(self.data, 'cluster', 'maintenance')

    def test_revocations_persist_when_their_ca_is_imported_again(self):
        self.serve('mtls')
        ctl_output(self.data, 'certificate', 'issue', '--name', 'thief', '--out', self.folder)
        ctl_output(self.data, 'certificate', 'revoke', '--name', 'thief', '--yes')

        ctl_output(self.data, 'certificate', 'import', *self.create_ca('Acme'), '--yes')
        former = next(pathlib.Path(self.data).glob('security/former-ca-*.pem'))
        pathlib.Path(self.data, 'security/ca.key').write_text('cannot sign')

        ctl_output(self.data, 'certificate', 'import', former, former.with_suffix('.key'), '--yes')
        self.assertRegex(ctl_output(self.data, 'certificate', 'list'), 'CN=thief.*revoked')

        openssl(
            's_client',
            '-tls1_2',
            '-connect',
            self.listeners['mtls'],
            '-cert',
            self.folder / 'thief.pem',
            input=b'',
        )
        await_audit_entry(self.data, cause='certificate_revoked', principal='CN=thief')

    def test_the_ca_of_a_broker_certificate_is_not_trusted_for_clients(self):
        self.serve('mtls')
        certificate, key = self.create_ca('Public')
        self.assertIn(
            'no broker 7',
            ctl(self.data, 'certificate', 'import', certificate, key, '--broker', '7', '--yes')[2],
        )
        ctl_output(
            self.data,
            'certificate',
            'import',
            certificate,
            key,
            '--broker',
            '1',
            '--ca-certificate',
            certificate,
            '--yes',
        )
        self.assertRegex(ctl_output(self.data, 'certificate', 'list'), 'CN=Public.*shown by broker-1')
        handshake = openssl(
            's_client',
            '-tls1_2',
            '-connect',
            self.listeners['mtls'],
            '-cert',
            certificate,
            '-key',
            key,
            input=b'',
        )
        self.assertRegex(handshake.stdout, b'subject=CN ?= ?Public')
        await_audit_entry(self.data, cause='certificate_unknown_ca')

    def test_a_certificate_for_another_address_is_reported_and_can_be_reset(self):
        self.serve('tls')
        certificate, key = self.create_ca('Elsewhere')
        ctl_output(
            self.data,
            'certificate',
            'import',
            certificate,
            key,
            '--broker',
            '1',
            '--ca-certificate',
            certificate,
            '--yes',
        )

        self.assertIn('broker 1 was issued for another address', ctl_output(self.data, 'status'))
        self.assertRaises(ssl.SSLCertVerificationError, self.connect, 'tls')
        await_audit_entry(self.data, cause='broker_address_wrong')

        ctl_output(self.data, 'certificate', 'reset', '--broker', '1', '--yes')
        self.assertTrue(self.connect('tls').responds())
        self.assertEqual(
            [item for item in status(self.data)['problems'] if item['kind'] != 'machine_overloaded'], []
        )

        self.assertRaises(ssl.SSLCertVerificationError, RawConnection, self.listeners['tls'], certificate)
        await_audit_entry(self.data, cause='broker_not_trusted')

    def test_an_expired_ca_is_reported_until_it_is_replaced(self):
        self.serve('scram')

        certificate, key = self.create_ca('Brief')
        (self.folder / 'index').touch()
        (self.folder / 'conf').write_text(
            '[it]\ndatabase=index\nserial=serial\n[any]\ncommonName=supplied\n[root]\n'
            'basicConstraints=critical,CA:true'
        )
        openssl(
            'ca',
            '-batch',
            '-config',
            'conf',
            '-name',
            'it',
            '-policy',
            'any',
            '-extensions',
            'root',
            '-md',
            'sha256',
            '-rand_serial',
            '-notext',
            '-outdir',
            '.',
            '-ss_cert',
            certificate,
            '-cert',
            certificate,
            '-keyfile',
            key,
            '-out',
            'brief',
            '-enddate',
            time.strftime('%y%m%d%H%M%SZ', time.gmtime(time.time() + 8)),
            cwd=self.folder,
        ).check_returncode()

        ctl_output(self.data, 'certificate', 'import', self.folder / 'brief', key, '--yes')
        until(lambda: 'CA certificate has expired' in ctl_output(self.data, 'status'), 'its end')
        until(
            lambda: (
                openssl(
                    's_client',
                    '-connect',
                    self.listeners['scram'],
                    '-CAfile',
                    self.ca_file,
                    '-verify_return_error',
                    input=b'',
                ).returncode
            ),
            'a refusal',
        )
        await_audit_entry(self.data, cause='broker_expired')
        until(lambda: 'certificate reset' in ctl(self.data, 'topic', 'list')[2], 'the remedy')

        ctl_output(self.data, 'certificate', 'reset', '--yes')
        self.assertTrue(self.connect().responds())
        self.assertEqual(
            [item for item in status(self.data)['problems'] if item['kind'] != 'machine_overloaded'], []
        )

    def test_an_imported_certificate_works_or_is_rejected(self):
        self.serve('mtls')

        for args in (
            ['-newkey', 'rsa:1024'],
            ['-addext', 'extendedKeyUsage=serverAuth'],
            ['-addext', 'nameConstraints=permitted;DNS:acme.example'],
        ):
            self.assertIn(
                'would be rejected',
                ctl(self.data, 'certificate', 'import', *self.create_ca('Odd', *args), '--yes')[2],
                args,
            )
        client_only = self.create_ca('Client', '-addext', 'extendedKeyUsage=clientAuth')
        self.assertIn(
            'would reject', ctl(self.data, 'certificate', 'import', *client_only, '--broker', '1', '--yes')[2]
        )

        ctl_output(
            self.data,
            'certificate',
            'import',
            *self.create_ca('Listless', '-addext', 'keyUsage=keyCertSign'),
            '--yes',
        )
        ctl_output(self.data, 'topic', 'list')

        ctl_output(self.data, 'certificate', 'issue', '--name', 'thief', '--out', self.folder)
        ctl_output(self.data, 'certificate', 'revoke', '--name', 'thief', '--yes')
        openssl(
            's_client',
            '-tls1_2',
            '-connect',
            self.listeners['mtls'],
            '-cert',
            self.folder / 'thief.pem',
            input=b'',
        )
        await_audit_entry(self.data, cause='certificate_revoked')

    def test_writing_client_files_does_not_overwrite_another_ca(self):
        self.serve('tls')
        certificate, key = self.create_ca('ca')
        own = certificate.read_text()
        self.assertIn(
            'another CA', ctl(self.data, 'certificate', 'issue', '--name', 'app', '--out', self.folder)[2]
        )
        self.assertNotIn('CN=app', ctl_output(self.data, 'certificate', 'list'))
        key.unlink()
        ctl_output(self.data, 'client', 'config', '--out', self.folder)
        self.assertEqual([kept.read_text() for kept in self.folder.glob('former-ca-*')], [own])

    def test_the_certificate_of_a_removed_broker_is_revoked(self):
        self.serve('mtls')
        ctl_output(self.data, 'broker', 'create', 'a')
        stolen = self.folder / 'stolen.pem'
        stolen.write_text(''.join(file.read_text() for file in self.folder.glob('data/security/broker-2.*')))
        ctl_output(self.data, 'broker', 'delete', '2', '--yes')
        openssl('s_client', '-tls1_2', '-connect', self.listeners['mtls'], '-cert', stolen, input=b'')
        await_audit_entry(self.data, cause='certificate_revoked', principal='CN=broker-2')
        ctl_output(self.data, 'broker', 'create', 'a')

    def test_a_renewal_keeps_the_password_of_a_key_store(self):
        self.serve('mtls')
        ctl_output(self.data, 'certificate', 'issue', '--name', 'app', '--out', self.folder)
        serial = json.loads(ctl_output(self.data, 'certificate', 'list', '--name', 'app', '-o', 'json'))[0][
            'serial'
        ]
        renew = ('certificate', 'renew', serial, '--out', self.folder)
        ctl_output(self.data, *renew, '--password-stdin', stdin='its own')
        self.assertIn('--password-stdin', ctl(self.data, *renew)[2])
        openssl(
            'pkcs12', '-in', self.folder / 'app.p12', '-noout', '-passin', 'pass:its own'
        ).check_returncode()

    def test_run_gives_its_command_a_configuration_for_each_listener(self):
        script = """for way in tls mtls scram; do echo $way | kcat -qF $RIPARIUM_CLIENTS/$way/kcat.conf -Pt orders || exit; done
                    kcat -qF $RIPARIUM_CLIENTS/scram/kcat.conf -Cet orders"""
        done = subprocess.run(
            [CTL, 'run', '--listeners', 'tls,mtls,scram', '--topic', 'orders:1', '--', 'sh', '-c', script],
            capture_output=True,
            text=True,
            timeout=120,
        )
        self.assertEqual(done.stdout.split(), ['tls', 'mtls', 'scram'], done.stderr)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
