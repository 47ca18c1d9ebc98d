"""A cluster whose process is stopped or starved stays stable,
and admin requests survive a controller change.
"""

import concurrent.futures
import unittest

from harness import aws
from harness.busy_machine import TLS, active_controller, cluster, disruptions, is_overloaded, starved, suspend
from harness.control import ctl, status
from harness.raw_client import RawConnection
from harness.server import Folder, Server
from harness.waiting import until

REQUEST_TIMED_OUT = 7
TOPIC_ALREADY_EXISTS = 36


def create_topic(connection, name):
    """Returns the error code."""
    return connection.response_fields(
        'CreateTopics',
        4,
        'error_code',
        name=name,
        num_partitions=3,
        replication_factor=3,
        assignments=[],
        configs=[],
    )[0]


class BusyMachine(unittest.TestCase):
    def test_a_suspended_process_has_no_election_and_fences_no_broker(self):
        for loops in '1', '3':
            with self.subTest(loops=loops), cluster(*TLS, '--threads', loops) as (server, folder):
                before = disruptions(folder)
                for seconds in 0.4, 1.5:
                    suspend(server, seconds)
                    # A metadata write succeeds only after the nodes have talked to each other again.
                    self.assertEqual(ctl(folder, 'topic', 'create', f'after-{seconds}')[0], 0)
                self.assertEqual(disruptions(folder), before)

    def test_a_starved_tls_cluster_starts_reports_the_overload_and_still_detects_a_fault(self):
        with Folder() as folder:
            server = Server('--preset', 'ha', '--data-dir', folder, *TLS)
            with starved(server), server:
                before = disruptions(folder)
                until(lambda: is_overloaded(folder), 'the overload report')
                self.assertIn('The machine is overloaded', ctl(folder, 'status')[1])
                self.assertEqual(disruptions(folder), before)
                self.assertEqual(ctl(folder, 'fault', 'broker', 'freeze', '2')[0], 0)
                until(lambda: status(folder)['brokers'][1]['state'] == 'fenced', 'the fenced broker')

    def test_a_forwarded_request_is_retried_at_the_next_controller_which_fences_no_broker(self):
        for fault in 'freeze', 'kill':
            with (
                self.subTest(fault=fault),
                cluster() as (server, folder),
                RawConnection(server.bootstrap) as connection,
            ):
                self.assertEqual(
                    ctl(folder, 'fault', 'controller', fault, str(active_controller(folder)))[0], 0
                )
                self.assertEqual(create_topic(connection, 'orders'), 0)
                self.assertNotIn('fenced', [event.get('state') for event in disruptions(folder)])

    def test_a_forwarded_request_is_answered_when_its_controller_resigns_before_the_commit(self):
        with (
            cluster() as (server, folder),
            RawConnection(server.bootstrap) as connection,
            concurrent.futures.ThreadPoolExecutor() as pool,
        ):
            followers = [str(node) for node in (101, 102, 103) if node != active_controller(folder)]
            for node in followers:
                self.assertEqual(ctl(folder, 'fault', 'controller', 'freeze', node)[0], 0)

            response = pool.submit(create_topic, connection, 'orders')
            until(lambda: active_controller(folder) is None, 'the resignation')

            for node in followers:
                self.assertEqual(ctl(folder, 'fault', 'controller', 'thaw', node)[0], 0)
            # As on Kafka, the retry may find that the first attempt was committed after all. The request is
            # not resent to a controller that is still active when the broker reconnects.
            self.assertIn(response.result(), (0, TOPIC_ALREADY_EXISTS, REQUEST_TIMED_OUT))

    def test_an_unfinished_rolling_restart_is_shown_and_access_counts_as_open_until_it_ends(self):
        query = ('acl', 'test', '--principal', 'User:bob', '--operation', 'read', '--topic', 'orders')
        deny = ('config', 'set', '--rolling', 'allow.everyone.if.no.acl.found=false')

        # With TLS between nodes, ripariumctl connects as the owner and keeps its access.
        with cluster(*TLS) as (server, folder), concurrent.futures.ThreadPoolExecutor() as pool:
            self.assertEqual(ctl(folder, 'topic', 'create', 'orders:1:3')[0], 0)
            for az in 'a', 'b':
                self.assertEqual(ctl(folder, 'fault', 'link', 'set', az, 'c', '--loss', '100%')[0], 0)
            until(lambda: status(folder)['brokers_online'] == 2, 'broker 3 is fenced')

            roll = pool.submit(ctl, folder, *deny)
            until(
                lambda: 'waiting until the cluster is healthy' in ctl(folder, 'status')[1],
                'the restart waits',
            )

            self.assertEqual(ctl(folder, 'cluster', 'maintenance', 'stop')[0], 0)
            self.assertNotEqual(roll.result()[0], 0)

            self.assertEqual(ctl(folder, 'fault', 'heal')[0], 0)
            for step in 'stop', 'start':  # Only broker 1 gets the new setting.
                self.assertEqual(ctl(folder, 'fault', 'broker', step, '1')[0], 0)
            self.assertIn('all principals are allowed', ctl(folder, *query)[1])

            self.assertEqual(ctl(folder, *deny)[0], 0)
            self.assertIn('all principals are denied', ctl(folder, *query)[1])


class AwsOperations(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        aws.serve(cls)

    def test_a_reboot_waits_until_the_cluster_is_healthy(self):
        arn = self.account.create('rolling', Provisioned=aws.provisioned(3))
        folder = self.account.data_dir('rolling')
        online_since = status(folder)['brokers'][0]['state_since_ms']

        follower = '102' if active_controller(folder) == 101 else '101'
        self.assertEqual(ctl(folder, 'fault', 'controller', 'kill', follower)[0], 0)

        self.kafka.reboot_broker(ClusterArn=arn, BrokerIds=['1'])
        self.account.create(
            'other', Provisioned=aws.provisioned()
        )  # This gives the gateway time to reconcile.
        self.assertEqual(self.account.info(arn)['State'], 'REBOOTING_BROKER')
        self.assertEqual(status(folder)['brokers'][0]['state_since_ms'], online_since)

        self.assertEqual(ctl(folder, 'fault', 'controller', 'start', follower)[0], 0)
        self.account.active(arn)
        self.assertGreater(status(folder)['brokers'][0]['state_since_ms'], online_since)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
