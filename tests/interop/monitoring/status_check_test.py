"""Checks `status --check` on a local and an external cluster: stalled groups, clients without a name, and
best practices.
"""

import itertools
import json
import os
import socket
import struct
import subprocess
import sys
import time
import unittest

import confluent_kafka

from harness.raw_client import first_address
from harness.server import CTL, Folder, Server, run_cli
from harness.waiting import until, until_equal

PRODUCER = """
import select, sys, confluent_kafka
producer = confluent_kafka.Producer({'bootstrap.servers': sys.argv[1], 'security.protocol': sys.argv[3], 'log_level': 0})
while not select.select([sys.stdin], [], [], 0.1)[0]:
    try:
        producer.produce(sys.argv[2], b'x')
    except confluent_kafka.KafkaException:
        pass
    producer.poll(0)
"""

# Keeps committing new records in `orders`, and never gets past the first record of `idle`.
BLOCKED_CONSUMER = """
import select, sys, confluent_kafka
consumer = confluent_kafka.Consumer({'bootstrap.servers': sys.argv[1], 'group.id': 'mailer', 'enable.auto.commit': False, 'log_level': 0})
consumer.subscribe(['idle', 'orders'])
while not select.select([sys.stdin], [], [], 0)[0]:
    record = consumer.poll(0.1)
    if record and not record.error() and record.topic() == 'orders':
        consumer.commit(record)
"""


class StatusCheck(unittest.TestCase):
    def setUp(self):
        self.folder = self.enterContext(Folder())
        self.server = self.enterContext(Server('--preset', 'ha', '--data-dir', self.folder))
        self.local, self.external = ('--data-dir', self.folder), ('-b', self.server.bootstrap)
        self.server.ctl('topic', 'create', 'orders:1', 'idle:1')

    def check(self, where):
        result = run_cli('status', '--check', '-o', 'json', *where, code=None)
        status = json.loads(result.stdout)
        self.assertEqual(result.returncode, 3 if status['check_failures'] else 0)

        return status

    def start_producer(self, topic, protocol='plaintext'):
        command = [sys.executable, '-c', PRODUCER, self.server.bootstrap, topic, protocol]
        process = self.enterContext(subprocess.Popen(command, stdin=subprocess.PIPE))
        self.addCleanup(process.kill)
        return process.pid

    def write(self, topic, *ages_s):
        lines = (json.dumps({'value': 'x', 'timestamp': int((time.time() - age) * 1000)}) for age in ages_s)
        self.server.ctl('produce', topic, '--json', stdin='\n'.join(lines))

    def commit(self, group, topic, offset):
        consumer = confluent_kafka.Consumer(
            {'bootstrap.servers': self.server.bootstrap, 'group.id': group, 'log_level': 0}
        )

        def committed():
            try:
                return consumer.commit(
                    offsets=[confluent_kafka.TopicPartition(topic, 0, offset)], asynchronous=False
                )
            except confluent_kafka.KafkaException:
                return False

        until(committed, 'a coordinator')
        consumer.close()

    def test_a_stopped_group_with_waiting_records_is_a_problem_of_the_applications(self):
        self.write('orders', 200_000, 200_000, 900, 900, 0)
        self.write('idle', 900, 900)
        for place in ('mailer', 'orders', 2), ('forgotten', 'orders', 0), ('job', 'idle', 2):
            self.commit(*place)

        # Only an aborted transaction, a marker and an open transaction follow the commit of `job`.
        producer = confluent_kafka.Producer(
            {
                'bootstrap.servers': self.server.bootstrap,
                'transactional.id': 'tx',
                'client.id': 'tx',
                'log_level': 0,
            }
        )
        producer.init_transactions(60)
        for end in producer.abort_transaction, producer.flush:
            producer.begin_transaction()
            for _ in range(20):
                producer.produce('idle', b'x' * 1000, timestamp=int((time.time() - 900) * 1000))
            producer.flush(60)
            end(60)

        for where in self.local, self.external:
            until_equal(
                lambda: [(it['severity'], it['groups']) for it in self.check(where)['application_problems']],
                [('warning', ['mailer']), ('info', ['forgotten'])],
            )
            self.assertRegex(run_cli('topic', 'list', *where).stdout, r'idle +1 +3 +in sync +job\n')
        self.assertIn(
            'Group mailer is stopped, with a lag of 3',
            run_cli('status', '--check', *self.local, code=3).stdout,
        )

        self.commit('mailer', 'orders', 5)
        for where in self.local, self.external:
            until_equal(lambda: self.check(where)['check_failures'], [])

    def test_a_commit_beyond_the_end_of_the_log_is_a_problem(self):
        self.write('orders', 0, 0)
        self.commit('mailer', 'orders', 50)

        def report(where):
            return run_cli('status', '--check', '--commit-wait', '1s', *where, code=None)

        for where in self.local, self.external:
            until(lambda: 'Group mailer is out of range in orders-0' in report(where).stdout, 'the problem')
            self.assertEqual(report(where).returncode, 3)

    def test_a_check_ends_although_a_group_keeps_committing_beyond_the_end(self):
        self.commit('mailer', 'orders', 50)
        command = [CTL, 'status', '--commit-wait', '3s', *self.local]
        check = self.enterContext(subprocess.Popen(command, stdout=subprocess.DEVNULL))
        self.addCleanup(check.kill)

        offsets = itertools.count(51)
        until(lambda: self.commit('mailer', 'orders', next(offsets)) or check.poll() is not None, 'its end')

    def test_one_blocked_partition_is_a_problem(self):
        self.write('idle', *[900] * 20)
        self.commit('mailer', 'idle', 0)
        self.start_producer('orders')
        command = [sys.executable, '-c', BLOCKED_CONSUMER, self.server.bootstrap]
        self.addCleanup(self.enterContext(subprocess.Popen(command, stdin=subprocess.PIPE)).kill)

        for where in self.local, self.external:
            until(
                lambda: (
                    'stalled, with a lag of 20 in idle-0'
                    in run_cli('status', '--commit-wait', '1s', *where).stdout
                ),
                'the problem',
            )

    def test_the_printed_commands_fix_the_findings(self):
        environment = {**os.environ, 'PATH': f'{os.path.dirname(CTL)}:{os.environ["PATH"]}'}
        for number, where in enumerate((self.local, self.external)):
            self.server.ctl('topic', 'create', f'lone{number}:2:1')
            self.server.ctl(
                'topic', 'create', f'a{number}:1', f'b{number}:1', '--config', 'min.insync.replicas=3'
            )
            until_equal(
                lambda: [len(it['topics']) for it in self.check(where)['best_practices'] if it['topics']],
                [1, 2],
            )
            until_equal(lambda: self.check(where)['check_failures'], ['min_isr', 'replication_factor'])

            for finding in self.check(where)['best_practices']:
                command = finding['fix'].replace('reassign execute', 'reassign execute --yes')
                result = subprocess.run(
                    command,
                    shell=True,
                    check=False,
                    cwd=self.enterContext(Folder()),
                    env=environment,
                    capture_output=True,
                    text=True,
                )
                self.assertEqual(result.returncode, 0, result.stderr)
            until_equal(lambda: self.check(where)['check_failures'], [])

    def test_processes_with_the_default_id_and_clients_without_a_name_are_listed(self):
        self.server.ctl(
            'acl', 'deny', '--principal', 'User:ANONYMOUS', '--operation', 'write', '--topic', 'idle'
        )
        expected = {self.start_producer('orders'): 'healthy', self.start_producer('idle'): 'failing'}
        self.start_producer('orders', 'ssl')

        def states():
            return {
                it['pid']: it['health']['state']
                for it in json.loads(self.server.ctl('client', 'list', '-o', 'json'))
                if 'pid' in it
            }

        until_equal(states, expected)
        until(
            lambda: '127.0.0.1 sent TLS to a plaintext listener' in self.server.ctl('status'),
            'the TLS client',
        )
        self.assertEqual(self.check(self.local)['check_failures'], ['client_unhealthy'])

    def test_requests_that_wait_for_the_process_lookup_are_answered_in_order(self):
        api_versions, no_client_id = 18, -1
        connections = [
            self.enterContext(socket.create_connection(first_address(self.server.bootstrap), 30))
            for _ in range(100)
        ]
        for connection in connections:
            connection.sendall(
                b''.join(
                    struct.pack('>ihhih', 10, api_versions, 0, number, no_client_id) for number in range(3)
                )
            )

        for connection in connections:
            with connection.makefile('rb') as responses:
                for number in range(3):
                    size, correlation_id = struct.unpack('>ii', responses.read(8))
                    responses.read(size - 4)
                    self.assertEqual(correlation_id, number)

    def test_a_cluster_that_cannot_be_read_fails_the_check(self):
        self.server.ctl('cluster', 'stop', '--yes')
        for where in self.local, self.external:
            self.assertEqual(
                json.loads(run_cli('status', '--check', '-o', 'json', *where, code=1).stdout)['health'],
                'unknown',
            )

    def test_a_script_waits_for_the_cluster_to_be_healthy(self):
        self.server.ctl('fault', 'broker', 'stop', 2)
        self.assertRegex(self.server.ctl('broker', 'list'), r'2 +b +stopped')
        run_cli('status', '--wait', '--timeout', '3s', *self.local, code=3)

        with subprocess.Popen([CTL, 'status', '--wait', *self.local], stdout=subprocess.DEVNULL) as waiting:
            self.server.ctl('fault', 'heal')
        self.assertEqual(waiting.returncode, 0)
        self.assertIn('ElectLeaders', run_cli('topic', 'elect-leaders', 'orders', '-v', *self.local).stderr)
        run_cli('topic', 'elect-leaders', 'absent', *self.local, code=1)


if __name__ == '__main__':
    unittest.main()
