"""An external cluster has other operators, topics that ACLs hide, and more than one way to reach it."""

import os
import pathlib
import unittest

from confluent_kafka.admin import AdminClient, ConfigResource

from harness import other_tool, plan_case
from harness.plan_case import plan_file
from harness.server import Folder, Server, run_cli, temporary_state_dir
from harness.waiting import until, until_equal

OLD, NEW = [1, 2, 3], [4, 2, 3]
RATE = 'follower.replication.throttled.rate'


class SharedCluster(plan_case.PlanTest):
    def setUp(self):
        self.server = self.enterContext(Server('--preset', 'ha6', '--data-dir', self.enterContext(Folder())))
        self.bootstrap = self.server.bootstrap
        self.cluster = '-b', self.bootstrap

    def on_other_machine(self, line, **options):
        return self.ctl(line, env={**os.environ, 'XDG_STATE_HOME': temporary_state_dir()}, **options)

    def rate(self, broker):
        admin = AdminClient(self.client_config())
        [described] = admin.describe_configs([ConfigResource('broker', str(broker))]).values()
        entry = described.result().get(RATE)
        return int(entry.value) if entry and entry.source == 2 else None

    def start_plan(self, throttle='10kB/s'):
        self.create_topic('orders', [OLD] * 2, megabytes=5)
        return self.execute_in_background(plan_file('orders', [NEW]), f'--throttle {throttle}')

    def test_a_plan_restores_its_own_rate_and_leaves_those_of_others(self):
        self.ctl(f'config set cluster {RATE}=9000 leader.replication.throttled.rate=9000')
        self.start_plan('50MB/s')
        self.assertEqual((self.rate(4), self.plan()['actual_throttle']), (9000, 9000))
        self.assertIn(
            'is reassigning orders-0', self.on_other_machine('reassign orders 1 4,2,3', code=1).stderr
        )

        self.ctl(f'config unset broker 4 {RATE}')
        self.ctl(f'config set broker 3 {RATE}=12345')
        until_equal(lambda: (self.rate(4), self.plan()['actual_throttle']), (9000, 12345))

        self.ctl('reassign cancel --yes')
        self.await_no_throttle('orders', [1, 2, 4])
        self.assertEqual(self.rate(3), 12345)
        self.assertIn('throttle on broker 3', self.ctl('reassign orders 0 4,2,3', code=1).stderr)

    def test_another_machine_sees_and_removes_what_a_plan_has_left(self):
        process = self.start_plan()
        process.kill()
        process.wait()
        self.on_other_machine('reassign cancel orders 0 --yes')

        until(
            lambda: 'has left a replication throttle' in self.on_other_machine('reassign list').stdout,
            'the throttle is shown',
        )
        self.on_other_machine('reassign cancel --yes')
        self.await_no_throttle('orders', range(1, 5))

    def test_a_cancellation_that_would_stop_writes_is_neither_advised_nor_made(self):
        self.create_topic('orders', [[1, 2]])
        self.server.ctl('fault', 'broker', 'stop', 4)
        other_tool.reassign(self.server.address(), 'orders', 0, [3, 4])
        self.server.ctl('fault', 'broker', 'stop', 1)
        until_equal(lambda: sorted(self.partitions('orders')[0]['isr']), [2, 3])

        self.assertIn('A cancellation would stop writes', self.ctl('status').stdout)
        self.assertRegex(
            self.ctl('reassign cancel --all --yes', code=1).stderr, 'orders-0 .*min.insync.replicas.*broker 1'
        )
        self.assertIn(3, self.assignments('orders')[0])

    def test_a_partial_view_is_neither_healthy_nor_drained(self):
        for topic in 'orders', 'secret':
            self.create_topic(topic, [OLD] * 2)
        self.assertEqual(self.ctl('reassign plan --drain 1 -o json').stderr, '')

        self.server.ctl('acl', 'allow', '--principal', 'owner', '--operation', 'all', '--topic', 'secret')
        until(lambda: '6 replicas are not visible' in self.ctl('status').stdout, 'the ACL hides the topic')
        self.assertEqual(self.json('status')['health'], 'unknown')
        self.assertIn('only the topics that you may describe', self.ctl('cluster what-if').stderr)
        self.assertIn('ACLs hide', self.ctl('reassign plan --balance').stderr)
        self.assertIn('ACLs hide', self.ctl('reassign plan --replication-factor 4', code=1).stderr)

        plan = self.ctl('reassign plan --drain 1 -o json').stdout
        self.assertRegex(
            self.ctl('reassign execute - --yes', stdin=plan, code=1).stderr,
            'is incomplete, with 2 of 2 .*Broker 1 keeps 2 replicas',
        )
        self.assertIn('ACLs hide', self.ctl('reassign plan --drain 1', code=1).stderr)

    def test_a_cordon_is_respected_by_both_kinds_of_session(self):
        self.create_topic('orders', [OLD])
        self.ctl('config set broker 4 cordoned.log.dirs=*')

        for self.cluster in self.cluster, ('-d', self.server.ready['data_dir']):
            until(lambda: 'cordoned' in self.ctl('status').stdout, 'the cordon is shown')
            self.assertIn('broker 4, which is cordoned', self.ctl('reassign orders 0 4,2,3', code=1).stderr)

    def test_a_new_context_protects_its_cluster_behind_an_alias_and_when_it_is_damaged(self):
        alias = self.server.ready['default_port']
        run_cli('context', 'create', 'prod', '-b', alias)
        self.addCleanup(run_cli, 'context', 'delete', 'prod', '--yes')
        create = 'topic', 'create', 'new', '-b', self.bootstrap
        self.assertIn('read-only context prod', run_cli(*create, code=1).stderr)

        (file,) = pathlib.Path(os.environ['XDG_CONFIG_HOME']).rglob('prod.json')
        file.write_text('{')
        self.assertIn('context prod is damaged', run_cli(*create, code=1).stderr)
        again = 'context', 'create', 'prod', '-b', alias, '--username', 'alice'
        self.assertIn('prod.json', run_cli(*again, code=1).stderr)
        self.assertIn('prod.json', run_cli('context', 'list').stderr)

    def test_read_only_and_production_hold_at_any_address_of_the_cluster(self):
        first, second, *_ = self.bootstrap.split(',')
        self.ctl('topic create orders')
        run_cli('context', 'create', 'prod', '-b', first, '--schema-registry-url', 'http://127.0.0.1:1')
        run_cli('context', 'create', 'other', '-b', second, '--read-write')
        self.addCleanup(run_cli, 'context', 'delete', 'prod', 'other', '--yes')
        self.assertIn(
            'read-only context prod', run_cli('topic', 'create', 'new', '-b', second, code=1).stderr
        )
        self.assertNotIn('Warning', run_cli('context', 'set', 'prod', '--production').stderr)

        def assert_refused(line, message):
            for variable in {'KAFKA_BOOTSTRAP_SERVERS': second}, {'RIPARIUM_CONTEXT': 'other'}:
                self.assertIn(
                    message,
                    run_cli(*line.split(), stdin='record', env={**os.environ, **variable}, code=1).stderr,
                )

        for line in (
            'topic create new',
            'produce orders',
            'consume orders -g billing',
            'workload run orders --duration 1s',
        ):
            assert_refused(line, 'read-only context prod')

        self.assertIn(
            'context prod',
            run_cli(
                'schema', 'delete', 's', '--yes', '--schema-registry-url', 'http://127.0.0.1:1/', code=1
            ).stderr,
        )

        run_cli('context', 'set', 'prod', '--read-write')
        assert_refused('topic delete orders --yes', 'production context prod')
        self.ctl('topic create new')

        run_cli('context', 'set', 'other', '--independent')
        run_cli('topic', 'delete', 'orders', '--context', 'other', '--yes')


if __name__ == '__main__':
    unittest.main()
