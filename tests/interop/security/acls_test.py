"""Tests ACLs with real clients: a resource's first ACL denies other principals, a deny ACL wins, and clients
get the right error.
"""

import json
import unittest

import confluent_kafka

from harness import clients, server
from harness.control import await_settled

ME = 'User:ANONYMOUS'


class Acls(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        server.serve(cls)

    def ctl(self, *args, code=0):
        output = server.ripariumctl('--bootstrap-server', self.server.bootstrap, *args, code=code)
        await_settled(self.data_dir)
        return output

    def topic(self, name):
        clients.create_topic(self.server, name)
        return name

    def write(self, topic):
        """Produces a record and returns the error name, or None on success."""
        result = []
        producer = confluent_kafka.Producer(
            {'bootstrap.servers': self.server.bootstrap, 'message.timeout.ms': 20000}
        )
        producer.produce(topic, b'x', on_delivery=lambda error, _: result.append(error and error.name()))
        self.assertEqual(producer.flush(30), 0)
        return result[0]

    def read(self, topic, group):
        consumer = confluent_kafka.Consumer(
            {'bootstrap.servers': self.server.bootstrap, 'group.id': group, 'auto.offset.reset': 'earliest'}
        )
        consumer.subscribe([topic])
        message = consumer.poll(30)
        consumer.close()
        return message.error().name() if message.error() else message.value()

    def test_a_deny_acl_blocks_a_producer_until_it_is_removed(self):
        topic = self.topic('denied')
        self.assertIsNone(self.write(topic))
        self.ctl('acl', 'allow', '--principal', '*', '--operation', 'all', '--topic', topic)
        self.ctl('acl', 'deny', '--principal', 'ANONYMOUS', '--operation', 'write', '--topic', topic)
        self.assertEqual(self.write(topic), 'TOPIC_AUTHORIZATION_FAILED')
        self.assertEqual(self.read(topic, 'denied-readers'), b'x')
        self.assertIn('deny', self.ctl('acl', 'delete', '--principal', ME, '--topic', topic, '--yes'))
        self.assertEqual(self.write(topic), None)
        self.ctl('acl', 'delete', '--topic', topic, '--yes')

    def test_the_first_acl_closes_a_group_to_all_others(self):
        topic = self.topic('grouped')
        self.assertIsNone(self.write(topic))
        self.ctl('acl', 'allow', '--principal', 'alice', '--operation', 'read', '--group', 'hers')
        self.assertEqual(self.read(topic, 'hers'), 'GROUP_AUTHORIZATION_FAILED')
        self.assertEqual(self.read(topic, 'others'), b'x')
        self.ctl('acl', 'delete', '--group', 'hers', '--yes')

    def test_a_denied_group_is_reported_as_unknown(self):
        topic = self.topic('traced')
        self.assertIsNone(self.write(topic))
        self.assertEqual(self.read(topic, 'hidden'), b'x')
        self.ctl('acl', 'allow', '--principal', 'alice', '--operation', 'read', '--group', 'hidden')
        self.addCleanup(self.ctl, 'acl', 'delete', '--group', 'hidden', '--yes')
        self.assertEqual(self.read(topic, 'hidden'), 'GROUP_AUTHORIZATION_FAILED')

        trace = json.loads(self.ctl('topic', 'trace', topic, '--where', 'offset == 0', '-o', 'json'))
        self.assertFalse(trace['groups_complete'])
        listed = {
            it['group']: (it['members'], it['lag'])
            for it in json.loads(self.ctl('group', 'list', '-o', 'json'))
        }
        self.assertEqual(listed['hidden'], (None, None))

    def test_acls_are_listed_tested_and_removed(self):
        self.ctl(
            'acl',
            'allow',
            '--principal',
            'bob',
            '--principal',
            'eve',
            '--operation',
            'read',
            '--operation',
            'describe-configs',
            '--topic',
            'shop-',
            '--group',
            'billing',
            '--prefixed',
            '--host',
            '10.0.0.1',
        )
        result = json.loads(self.ctl('acl', 'list', '--principal', 'bob', '-o', 'json'))
        self.assertEqual(
            sorted((acl['resource'], acl['name'], acl['operation']) for acl in result),
            [
                ('group', 'billing', 'describe-configs'),
                ('group', 'billing', 'read'),
                ('topic', 'shop-', 'describe-configs'),
                ('topic', 'shop-', 'read'),
            ],
        )
        self.assertRegex(
            self.ctl('acl', 'list', '--principal', 'eve'),
            r'User:eve +allow +read +topics that begin with shop- +10.0.0.1',
        )

        for principal, host, expected in (
            ('bob', '10.0.0.1', 'yes: allow User:bob'),
            ('bob', '10.0.0.2', 'no: there are ACLs'),
            ('joe', '10.0.0.1', 'no: there are'),
        ):
            self.assertIn(
                expected,
                self.ctl(
                    'acl',
                    'test',
                    '--principal',
                    principal,
                    '--operation',
                    'read',
                    '--topic',
                    'shop-orders',
                    '--host',
                    host,
                ),
            )
        self.assertIn(
            'yes: there is no ACL on it',
            self.ctl('acl', 'test', '--principal', 'joe', '--operation', 'read', '--topic', 'other'),
        )

        for principal in ('bob', 'eve'):
            self.ctl('acl', 'delete', '--principal', principal, '--yes')
        self.assertIn('There are no such ACLs', self.ctl('acl', 'list', '--principal', 'bob'))
        self.assertIn(
            'There are no such ACLs', self.ctl('acl', 'delete', '--principal', 'bob', '--yes', code=1)
        )

    def test_wrong_acl_arguments_are_reported(self):
        self.assertIn('requires a principal', self.ctl('acl', 'allow', '--topic', 'x', code=2))
        self.assertIn(
            'no operation fly',
            self.ctl('acl', 'allow', '--principal', 'bob', '--operation', 'fly', '--topic', 'x', code=2),
        )
        self.assertIn(
            'write does not apply to a group',
            self.ctl('acl', 'allow', '--principal', 'bob', '--operation', 'write', '--group', 'x', code=2),
        )


if __name__ == '__main__':
    unittest.main()
