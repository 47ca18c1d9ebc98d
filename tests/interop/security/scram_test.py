"""Tests SASL logins (SCRAM and PLAIN) with real clients, and adding and removing users while the cluster
runs.
"""

import json
import subprocess
import time
import unittest

import confluent_kafka

from harness import clients, server

TOPIC = 'logged'


class Scram(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        server.serve(
            cls,
            '--preset',
            'ha',
            '--listeners',
            'plaintext,scram,sasl_plaintext',
            '--config',
            'sasl.enabled.mechanisms=SCRAM-SHA-256,SCRAM-SHA-512,PLAIN',
            '--config',
            'connections.max.reauth.ms=3000',
        )
        clients.create_topic(cls.server, TOPIC)
        cls.password = cls.ctl('user', 'create', 'alice').strip()

    @classmethod
    def ctl(cls, *args, stdin=None, expect=0):
        return server.ripariumctl('--data-dir', cls.data_dir, *args, code=expect, stdin=stdin)

    def settings(self, listener='scram', mechanism='SCRAM-SHA-512', user='alice', password=None):
        return {
            'bootstrap.servers': self.server.ready['listeners'][listener],
            'sasl.mechanism': mechanism,
            'security.protocol': 'SASL_SSL' if listener == 'scram' else 'SASL_PLAINTEXT',
            'ssl.ca.location': self.server.ready['ca'],
            'sasl.username': user,
            'sasl.password': password or self.password,
        }

    def write(self, value, **options):
        """Produces a record. Returns None on success, or else the client's errors."""
        errors, done = [], []
        producer = confluent_kafka.Producer(
            {
                **self.settings(**options),
                'message.timeout.ms': 10000,
                'error_cb': lambda error: errors.append(str(error)),
            }
        )
        producer.produce(TOPIC, value, on_delivery=lambda error, _: done.append(error))

        deadline = time.monotonic() + 15
        while not done and not any('Authentication' in item or 'mechanism' in item for item in errors):
            self.assertLess(time.monotonic(), deadline, errors)
            producer.poll(0.1)

        producer.purge()
        return None if done == [None] else errors

    def test_every_mechanism_works_with_and_without_tls(self):
        for listener in ('scram', 'sasl_plaintext'):
            for mechanism in ('SCRAM-SHA-256', 'SCRAM-SHA-512', 'PLAIN'):
                self.assertIsNone(
                    self.write(mechanism, listener=listener, mechanism=mechanism), (listener, mechanism)
                )

    def test_a_wrong_password_and_an_unknown_user_are_refused_alike(self):
        errors = [self.write('x', user=user, password='guess')[0] for user in ('alice', 'nobody')]
        for item in errors:
            self.assertIn(
                'Authentication failed during authentication due to invalid credentials with SASL mechanism '
                'SCRAM-SHA-512',
                item,
            )

    def test_kcat_lists_the_addresses_of_the_listener_it_connected_to(self):
        options = [
            word
            for key, value in self.settings().items()
            if key != 'bootstrap.servers'
            for word in ('-X', f'{key}={value}')
        ]
        done = subprocess.run(
            ['kcat', '-b', self.server.ready['listeners']['scram'], *options, '-L', '-J'],
            capture_output=True,
            text=True,
            timeout=30,
        )
        self.assertEqual(done.returncode, 0, done.stderr)
        names = {broker['name'] for broker in json.loads(done.stdout)['brokers']}
        self.assertEqual(names, set(self.server.ready['listeners']['scram'].split(',')))

    def test_records_are_produced_across_reauthentication(self):
        producer = confluent_kafka.Producer({**self.settings(), 'linger.ms': 0})
        delivered = []
        deadline = time.monotonic() + 8  # Longer than two SASL sessions.
        while time.monotonic() < deadline:
            producer.produce(TOPIC, b'again', on_delivery=lambda error, _: delivered.append(error))
            producer.flush(10)
        self.assertEqual(set(delivered), {None})

    def test_users_are_added_changed_and_removed(self):
        self.assertEqual(self.ctl('user', 'create', 'bob', '--password-stdin', stdin='first\n'), '')
        self.assertIn('User bob already exists', self.ctl('user', 'create', 'bob', expect=1))
        self.assertIsNone(self.write('x', user='bob', password='first'))

        self.ctl('user', 'password', 'bob', '--password-stdin', stdin='second\n')
        self.assertIsNone(self.write('x', user='bob', password='second'))
        self.assertIsNotNone(self.write('x', user='bob', password='first'))

        users = {
            user['user']: sorted(user['mechanisms'])
            for user in json.loads(self.ctl('user', 'list', '-o', 'json'))
        }
        self.assertEqual(users['bob'], ['SCRAM-SHA-256', 'SCRAM-SHA-512'])

        self.ctl('user', 'delete', 'bob', '--yes')
        self.assertNotIn('bob', self.ctl('user', 'list'))
        self.assertIsNotNone(self.write('x', user='bob', password='second'))

    def test_no_password_is_left_anywhere(self):
        found = subprocess.run(['grep', '-rlF', self.password, self.data_dir], capture_output=True, text=True)
        self.assertEqual(found.stdout, '')
        self.assertNotIn(self.password, self.server.stderr())


if __name__ == '__main__':
    unittest.main()
