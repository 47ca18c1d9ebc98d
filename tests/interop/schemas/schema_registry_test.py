"""Tests the schema registry of a running cluster: durability, faults, its topic and security."""

import concurrent.futures
import http.client
import itertools
import json
import os
import pathlib
import ssl
import subprocess
import threading
import unittest

from harness.registry_client import Registry
from harness.server import CTL, Folder, Server, as_helper, run_cli
from harness.waiting import until


class SchemaRegistry(unittest.TestCase):
    def setUp(self):
        self.folder = self.enterContext(Folder())

    def serve(self, *options):
        server = Server('--data-dir', self.folder, *options).start()
        self.addCleanup(server.log.close)
        self.addCleanup(
            lambda: server.process.poll() is None and self.assertEqual(server.stop(), 0, server.stderr())
        )
        return server

    def ctl(self, line, stdin='', check=True):
        return run_cli(
            *line.split(), '--data-dir', self.folder, code=0 if check else None, stdin=stdin
        ).stdout.strip()

    def leader(self):
        return json.loads(self.ctl('topic describe _schemas -o json'))[0]['partition_details'][0]['leader']

    def test_no_id_is_lost_or_reused_with_16_writers_killed_leaders_and_kill_9(self):
        returned, numbers, progress = [], itertools.count(), threading.Condition()

        def write(server):
            registry = Registry(server)
            for number in numbers:
                try:
                    response = registry.register(f'R{number}', f's{number % 50}')
                except (OSError, http.client.HTTPException):
                    return
                with progress:
                    if 'id' in response:
                        returned.append(
                            (response['id'], f's{number % 50}', response['version'], f'R{number}')
                        )
                    progress.notify()

        def await_writes():
            with progress:
                goal = len(returned) + 40
                self.assertTrue(progress.wait_for(lambda: len(returned) >= goal, 90))

        server = self.serve('--preset', 'ha', '--schema-registry')
        Registry(server).send('PUT', '/config', {'compatibility': 'NONE'})
        for cycle in range(int(os.environ.get('KILL_CYCLES', 3))):
            with concurrent.futures.ThreadPoolExecutor(16) as pool:
                writers = [pool.submit(write, server) for _ in range(16)]
                try:
                    await_writes()
                    self.ctl(f'fault broker {"freeze" if cycle % 3 == 2 else "kill"} {self.leader()}')
                    await_writes()
                finally:
                    server.kill()
            for writer in writers:
                writer.result()
            server = self.serve()
            stored = [
                (one['id'], one['subject'], one['version'], json.loads(one['schema'])['name'])
                for one in Registry(server).send('GET', '/schemas')
            ]
            self.assertEqual(set(returned) - set(stored), set())
            self.assertEqual(len({entry[0] for entry in stored}), len(stored))
            self.assertNotIn('Damaged', server.stderr())

    def test_known_schemas_are_served_while_a_write_waits_for_the_brokers(self):
        server = self.serve('--preset', 'single', '--schema-registry')
        registry = Registry(server)
        registry.register('A')

        self.ctl('fault broker kill 1')
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            waiting = pool.submit(Registry(server).register, 'B')
            self.assertEqual(registry.register('A')['id'], 1)
            self.assertEqual(registry.send('GET', '/subjects'), ['A'])
            self.ctl('fault broker start 1')
            self.assertEqual(waiting.result()['id'], 2)

    def test_a_damaged_record_and_a_deleted_topic_are_reported(self):
        registry = Registry(self.serve('--preset', 'single', '--schema-registry'))
        self.ctl('topic create _schemas')
        registry.register('A')
        self.assertIn('compact', self.ctl('topic describe _schemas'))
        self.assertTrue(json.loads(self.ctl('status -o json'))['topics'][0]['internal'])

        self.ctl(
            'produce _schemas --json', json.dumps({'key': '{"keytype":"SCHEMA"}', 'value': '{"id":7,"sche'})
        )
        until(lambda: 'offset 2' in self.ctl('status', check=False), 'the report')
        self.assertEqual(registry.register('B')['id'], 8)

        self.ctl('topic delete _schemas --yes')
        self.assertEqual(registry.register('C')['id'], 9)
        self.assertEqual(registry.send('GET', '/subjects'), ['C'])
        self.assertIn('schemas were lost', self.ctl('status', check=False))

    def test_web_pages_huge_schemas_and_blocked_addresses_are_refused(self):
        server = self.serve('--preset', 'single', '--schema-registry')
        self.assertEqual(
            Registry(server).send('GET', '/subjects', Origin='https://example.com')['error_code'], 403
        )
        self.assertEqual(
            Registry(server).send('GET', '/subjects', Host='example.com:8081')['error_code'], 403
        )
        self.assertEqual(Registry(server).register('A', doc='x' * 3_000_000)['error_code'], 42201)
        self.ctl('cluster firewall set 127.0.0.0/8:9092')
        self.assertRaises(OSError, Registry(server).send, 'GET', '/subjects')

    def test_a_scram_cluster_requires_tls_and_a_current_password(self):
        server = self.serve('--preset', 'single', '--schema-registry', '--listeners', 'scram')
        tls = ssl.create_default_context(cafile=server.ready['ca'])
        alice = Registry(server, tls, 'alice:' + self.ctl('user create alice'))

        self.assertEqual(alice.register('A', doc='x' * 200_000)['id'], 1)
        for login in (None, 'alice:wrong', 'alice:', 'nobody:x'):
            self.assertEqual(Registry(server, tls, login).send('GET', '/subjects')['error_code'], 401)
        self.assertRaises((OSError, http.client.HTTPException), Registry(server).send, 'GET', '/subjects')

        login = 'alice:' + self.ctl('user password alice')
        self.assertEqual(alice.send('GET', '/subjects')['error_code'], 401)

        server.stop()
        alice = Registry(self.serve(), tls, login)
        self.assertEqual(alice.send('GET', '/subjects'), ['A'])

        self.ctl('user delete alice --yes')
        self.assertEqual(alice.send('GET', '/subjects')['error_code'], 401)

    def allow(self, user, operation, resource):
        self.ctl(f'acl allow --principal User:{user} --operation {operation} {resource}')

    def test_a_change_needs_the_acl_of_its_topic_or_of_the_cluster(self):
        closed = '--listeners', 'scram', '--config', 'allow.everyone.if.no.acl.found=false'
        server = self.serve('--preset', 'single', '--schema-registry', *closed)
        tls = ssl.create_default_context(cafile=server.ready['ca'])
        writer, reader, admin = (
            Registry(server, tls, f'{name}:' + self.ctl(f'user create {name}'))
            for name in ('writer', 'reader', 'admin')
        )
        self.allow('writer', 'write', '--topic orders')
        self.allow('reader', 'read', '--topic orders')
        self.allow('admin', 'all', '--topic orders')
        self.allow('admin', 'alter', '--cluster')

        for subject in 'orders-value', 'orders-key', 'shop.Order', 'shop%2Fmoney.proto':
            self.assertEqual(reader.register('A', subject)['error_code'], 40301, subject)
            self.assertEqual(writer.register('A', subject)['id'], 1, subject)
            self.assertEqual(reader.register('A', subject)['id'], 1, 'It changes nothing.')
        self.assertIn('on the topic payments', writer.register('A', 'payments-value')['message'])
        self.assertEqual(reader.send('GET', '/subjects/orders-value/versions'), [1])

        for change in (
            ('PUT', '/config/orders-value', {'compatibility': 'NONE'}),
            ('DELETE', '/config/orders-value'),
            ('PUT', '/config', {'compatibility': 'NONE'}),
            ('DELETE', '/subjects/orders-key/versions/1'),
            ('DELETE', '/subjects/orders-value'),
            ('DELETE', '/subjects/orders-value?permanent=true'),
            ('DELETE', '/subjects/shop.Order'),
            ('PUT', '/mode/orders-value', {'mode': 'IMPORT'}),
        ):
            self.assertEqual(writer.send(*change)['error_code'], 40301, change)
            self.assertNotIn('error_code', str(admin.send(*change)), change)

        self.ctl('acl delete --principal User:writer --yes')
        self.assertEqual(writer.register('B', 'shop.Other')['error_code'], 40301)

    def test_without_a_login_the_acls_of_the_anonymous_user_apply(self):
        server = self.serve('--preset', 'single', '--schema-registry', '--inter-broker', 'tls')
        self.allow('writer', 'all', '--topic orders')
        self.assertEqual(Registry(server).register('A', 'open-value')['id'], 1)
        self.assertEqual(Registry(server).register('A', 'orders-value')['error_code'], 40301)

        with as_helper('sql'):
            self.assertEqual(Registry(server).register('A', 'orders-key')['id'], 1)

        # A producer with a SCRAM login has none for this registry.
        self.ctl('cluster listeners plaintext,scram')
        self.assertEqual(Registry(server).register('A', 'orders-value')['id'], 1)
        self.assertEqual(Registry(server).send('DELETE', '/subjects/orders-value')['error_code'], 40301)

    def test_switching_to_mutual_tls_requires_a_client_certificate(self):
        server = self.serve('--preset', 'single', '--schema-registry')
        self.ctl('cluster listeners mtls')
        files = pathlib.Path(self.enterContext(Folder())) / 'app'
        self.ctl(f'certificate issue --name CN=app --out {files}')
        tls = ssl.create_default_context(cafile=files / 'ca.pem')
        for context in (None, tls):
            self.assertRaises(
                (OSError, http.client.HTTPException), Registry(server, context).send, 'GET', '/subjects'
            )
        tls.load_cert_chain(files / 'app.pem')
        self.assertEqual(Registry(server, tls).register('A')['id'], 1)

        self.allow('CN=app', 'write', '--topic orders')
        self.allow('CN=other', 'write', '--topic payments')
        self.assertEqual(Registry(server, tls).register('A', 'orders-value')['id'], 1)
        self.assertEqual(Registry(server, tls).register('A', 'payments-value')['error_code'], 40301)

    def test_an_old_avro_schema_with_an_invalid_default_can_be_migrated_and_used(self):
        def note(*more):
            return {
                'schema': json.dumps(
                    {
                        'type': 'record',
                        'name': 'Note',
                        'fields': [{'name': 'text', 'type': 'string', 'default': None}, *more],
                    }
                )
            }

        server = self.serve('--preset', 'single', '--schema-registry')
        registry = Registry(server)
        self.assertIn(
            'invalid default', registry.send('POST', '/subjects/notes-value/versions', note())['message']
        )

        registry.send('PUT', '/mode/notes-value', {'mode': 'IMPORT'})
        self.assertEqual(
            registry.send('POST', '/subjects/notes-value/versions', {**note(), 'id': 41, 'version': 1})['id'],
            41,
        )
        registry.send('PUT', '/mode/notes-value', {'mode': 'READWRITE'})
        for path in (
            '/subjects/notes-value',
            '/subjects/notes-value/versions',
        ):  # A serializer does either at its start.
            self.assertEqual(registry.send('POST', path, note())['id'], 41)

        self.ctl('topic create notes')
        self.ctl('produce notes --value-subject notes-value', stdin='{"text": "hello"}')

        dump = pathlib.Path(self.enterContext(Folder())) / 'dump.yaml'
        dump.write_text(self.ctl('dump'))
        self.assertIn('notes-value', dump.read_text())
        self.ctl(f'apply -f {dump}')

        other = self.enterContext(
            Server('--preset', 'single', '--schema-registry', '--data-dir', self.enterContext(Folder()))
        )
        run_cli('apply', '-f', dump, '-d', other.ready['data_dir'])
        self.assertEqual(Registry(other).send('POST', '/subjects/notes-value', note())['version'], 1)
        self.assertIs(Registry(other).send('GET', '/config/notes-value')['validateNewSchemas'], True)

        second = note({'name': 'n', 'type': 'int', 'default': 0})
        self.assertEqual(registry.send('POST', '/subjects/notes-value/versions', second)['error_code'], 42201)
        self.assertEqual(
            registry.send('PUT', '/config', {'validateNewSchemas': False}), {'validateNewSchemas': False}
        )

        self.assertEqual(server.stop(), 0)
        registry = Registry(self.serve())
        self.assertEqual(registry.send('POST', '/subjects/notes-value/versions', second)['id'], 42)
        self.assertEqual(
            registry.send('POST', '/subjects/notes-value/versions', note({'name': 'm', 'type': 'int'}))[
                'error_code'
            ],
            40901,
        )

        dump.write_text(self.ctl('dump'))
        run_cli('apply', '-f', dump, '-d', other.ready['data_dir'])
        self.assertEqual(Registry(other).send('GET', '/subjects/notes-value/versions'), [1, 2])
        self.assertIs(Registry(other).send('GET', '/config/notes-value')['validateNewSchemas'], False)

    def test_the_server_metadata_names_the_kafka_cluster(self):
        registry = Registry(self.serve('--preset', 'single', '--schema-registry'))
        self.assertEqual(
            registry.send('GET', '/v1/metadata/id')['scope']['clusters']['kafka-cluster'],
            json.loads(self.ctl('status -o json'))['cluster']['cluster_id'],
        )
        self.assertRegex(registry.send('GET', '/v1/metadata/version')['version'], r'^\d+\.\d+\.\d+$')

    def test_run_exports_the_url(self):
        output = subprocess.check_output(
            [CTL, 'run', '--preset', 'single', '--schema-registry', '--', 'printenv', 'SCHEMA_REGISTRY_URL'],
            text=True,
            timeout=60,
        )
        self.assertRegex(output, r'^http://127\.\d+\.0\.1:8081$')


if __name__ == '__main__':
    unittest.main()
