"""Riparium's own clients stay with the cluster that was named, and follow its brokers (decision 0145)."""

import json
import os
import subprocess
import unittest

from harness.impostors import WRONG_CLUSTER, unrelated_server
from harness.server import CTL, Server, die_with_parent, run_cli, temporary_state_dir
from harness.waiting import TIMEOUT_SECONDS, until, until_equal


def selection(server):
    return '--data-dir', server.ready['data_dir']


def values(server, topic='orders'):
    return server.ctl('consume', topic).splitlines()


def send(producer, line):
    print(line, file=producer.stdin, flush=True)


class ClientTest(unittest.TestCase):
    def spawn(self, *words):
        process = self.enterContext(
            subprocess.Popen(
                [CTL, *words],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=subprocess.PIPE,
                text=True,
                preexec_fn=die_with_parent,
            )
        )
        self.addCleanup(process.kill)
        return process

    def finish(self, process, code=0):
        """Returns its standard output and its standard error."""
        output = process.communicate(timeout=TIMEOUT_SECONDS)
        self.assertEqual(process.returncode, code, output)
        return output

    def connected_producer(self, server):
        producer = self.spawn('produce', 'orders', *selection(server))
        send(producer, 'first')
        until_equal(lambda: values(server), ['first'])
        return producer


class AnotherCluster(ClientTest):
    def test_running_clients_refuse_a_cluster_that_takes_over_the_address(self):
        with unrelated_server() as named:
            named.ctl('topic', 'create', 'orders', 'local', 'external')
            producers, others = [], []
            for topic, target in (('local', selection(named)), ('external', ('-b', named.bootstrap))):
                producers.append(self.spawn('produce', 'orders', *target))
                send(producers[-1], 'first')
                others.append(self.spawn('workload', 'run', topic, '--group', topic, *target))
                until(lambda: values(named, topic), 'the workload writes')
            until_equal(lambda: values(named), ['first'] * 2)
            others.append(self.spawn('consume', 'local', '--follow', *selection(named)))
            self.assertTrue(others[-1].stdout.readline())

        with unrelated_server() as other:
            self.assertEqual(other.bootstrap, named.bootstrap)
            other.ctl('topic', 'create', 'orders', 'local', 'external')
            for producer in producers:
                send(producer, 'second')
            for client in producers + others:
                _, errors = self.finish(client, code=1)
                self.assertEqual(errors.count(WRONG_CLUSTER), 1, errors)
            self.assertEqual(
                [values(other, topic) for topic in ('orders', 'local', 'external')], [[], [], []]
            )

    def test_a_new_cluster_avoids_the_addresses_of_a_stopped_or_killed_one(self):
        addresses = set()
        for end in Server.stop, Server.kill, Server.stop:
            server = Server(
                '--preset', 'single', environment={**os.environ, 'TMPDIR': temporary_state_dir()}
            ).start()
            self.addCleanup(server.log.close)
            addresses.add(server.bootstrap)
            end(server)
        self.assertEqual(len(addresses), 3)


class ChangingBrokers(ClientTest):
    def test_clients_continue_after_the_only_broker_that_they_know_is_replaced(self):
        server = self.enterContext(Server('--preset', 'single'))
        server.ctl('topic', 'create', 'orders:1:1', 'load:1:1')
        producer = self.connected_producer(server)
        server.ctl('workload', 'produce', 'load', '--name', 'shop')
        until(lambda: values(server, 'load'), 'the generator writes')
        server.ctl('workload', 'pause', 'shop')

        server.ctl('broker', 'create', 'a')
        server.ctl('broker', 'delete', 1, '--yes')

        server.ctl('topic', 'create', 'next:1:1')
        send(producer, 'second')
        self.finish(producer)
        self.assertEqual(values(server), ['first', 'second'])
        before = len(values(server, 'load'))
        server.ctl('workload', 'resume', 'shop')
        until(lambda: len(values(server, 'load')) > before, 'the generator writes again')

    def test_commands_under_run_work_after_its_bootstrap_server_is_removed(self):
        script = '"$0" broker create a && "$0" broker delete 1 --yes && echo hello | "$0" produce orders'
        run_cli('run', '--preset', 'single', '--topic', 'orders', '--', 'sh', '-c', script, CTL)

    def test_dynamic_configs_survive_a_failed_removal_and_do_not_pass_to_a_new_broker(self):
        def has_config():
            return '1234567' in server.ctl('config', 'describe', 'broker', 3)

        server = self.enterContext(Server('--preset', 'dev'))
        server.ctl('config', 'set', 'broker', 3, 'message.max.bytes=1234567')
        rule = server.ctl('fault', 'rule', 'create', '--api', 'UnregisterBroker', '--delay', '10min').strip()
        removal = self.spawn('broker', 'delete', '3', '--yes', *selection(server))
        until(
            lambda: json.loads(server.ctl('fault', 'rule', 'list', '-o', 'json'))[0]['triggered'],
            'the removal is at its last step',
        )
        run_cli('topic', 'create', 'late:1:3', '-b', server.bootstrap)
        server.ctl('fault', 'rule', 'delete', rule)
        self.assertIn('not removed', self.finish(removal, code=1)[1])
        until(has_config, 'the broker is back with its config')

        server.ctl('topic', 'delete', 'late', '--yes')
        server.ctl('broker', 'delete', 3, '--yes')
        server.ctl('broker', 'create', 'a')
        self.assertFalse(has_config())

    def test_produce_writes_each_record_once_across_a_lost_response_and_an_az_cut(self):
        server = self.enterContext(Server('--preset', 'ha'))
        server.ctl('topic', 'create', 'orders:3')
        producer = self.connected_producer(server)
        expected = ['first']

        def write_to_each_partition():
            for _ in range(3):
                expected.append(f'record-{len(expected)}')
                send(producer, expected[-1])
                until_equal(lambda: sorted(values(server)), expected)

        server.ctl('fault', 'rule', 'create', '--api', 'Produce', '--drop-response', '--once')
        write_to_each_partition()
        server.ctl('fault', 'az', 'cut', 'a')
        write_to_each_partition()
        self.finish(producer)
        server.ctl('fault', 'heal')

    def test_produce_continues_in_a_recreated_topic(self):
        server = self.enterContext(Server('--preset', 'single'))
        server.ctl('topic', 'create', 'orders:1')
        producer = self.connected_producer(server)

        server.ctl('topic', 'delete', 'orders', '--yes')
        server.ctl('topic', 'create', 'orders:1')
        send(producer, 'second')
        self.finish(producer)
        self.assertEqual(values(server), ['second'])

    def test_a_workload_misses_nothing_if_plaintext_closes_before_its_first_commit(self):
        server = self.enterContext(Server('--preset', 'single'))
        server.ctl('topic', 'create', 'orders:1')
        options = '--rate', '20', '--duration', '2min', '-o', 'json', *selection(server)
        reports = map(json.loads, self.spawn('workload', 'run', 'orders', *options).stdout)
        self.assertTrue(any(report['read'] > 0 for report in reports))

        server.ctl('cluster', 'listeners', 'scram')
        stored = len(values(server))
        resumed = next(report for report in reports if report['read'] > stored)
        self.assertEqual(resumed['missing'], 0)

    def test_a_workload_follows_when_plaintext_closes_and_opens(self):
        server = self.enterContext(Server('--preset', 'single'))
        server.ctl('topic', 'create', 'orders:1')
        options = '--consumers', '0', '--duration', '1min', '-o', 'json', *selection(server)
        reports = map(json.loads, self.spawn('workload', 'run', 'orders', *options).stdout)
        self.assertTrue(any(report['written'] > 0 for report in reports))

        for listeners in 'scram', 'plaintext':
            server.ctl('cluster', 'listeners', listeners)
            stored = len(values(server))
            self.assertTrue(any(report['written'] > stored for report in reports), listeners)

    def test_a_workload_ends_without_brokers_and_counts_undelivered_records_as_failed(self):
        server = self.enterContext(Server('--preset', 'single'))
        server.ctl('topic', 'create', 'plain', 'transactional')
        options = '--duration', '5s', '-o', 'json', *selection(server)
        workloads = [
            self.spawn('workload', 'run', 'plain', *options),
            self.spawn('workload', 'run', 'transactional', '--transactional', *options),
        ]

        # No other command runs in between, because a slow one could outlast the duration.
        for workload in workloads:
            self.assertTrue(any(json.loads(line)['written'] > 0 for line in workload.stdout))
        server.kill()

        for workload in workloads:
            output, _ = self.finish(workload, code=1)
            self.assertGreater(json.loads(output.splitlines()[-1])['failed'], 0)
        server.start()  # The fixture expects a clean stop.


if __name__ == '__main__':
    unittest.main()
