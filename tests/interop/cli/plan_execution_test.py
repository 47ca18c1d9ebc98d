"""Plans run in batches, can be controlled from another process, survive kill -9, and leave no throttle
behind.
"""

import json
import os
import pathlib
import signal
import unittest

from harness import other_tool, plan_case
from harness.plan_case import plan_file
from harness.server import Folder, Server, run_cli
from harness.waiting import until, until_equal

# In the preset ha6, brokers N and N + 3 share an AZ.
OLD, NEW = [1, 2, 3], [4, 2, 3]
# No move of 3 MB can finish at this rate, and a broker that has sent 1 MB waits for minutes.
SLOW = '--throttle 10kB/s --moves-per-broker 1'


class AnyCluster:
    """A subclass selects the cluster."""

    def setUp(self):
        self.folder = self.enterContext(Folder())
        self.server = self.enterContext(Server('--preset', 'ha6', '--data-dir', self.folder))
        self.bootstrap = self.server.bootstrap
        self.cluster = self.selection()

    def start_slow_plan(self):
        self.create_topic('orders', [OLD] * 3, megabytes=3)
        return self.execute_in_background(plan_file('orders', [NEW] * 3), SLOW)

    def assert_settled(self, assignments):
        expected = [(replicas, replicas[0]) for replicas in assignments]
        until_equal(lambda: [(row['replicas'], row['leader']) for row in self.partitions('orders')], expected)
        self.await_no_throttle('orders', range(1, 5))

    def test_a_plan_is_paused_sped_up_and_reverted_from_other_processes(self):
        process = self.start_slow_plan()
        self.assertEqual([(move['partition'], move['to']) for move in self.moves()], [(0, NEW)])
        self.assertEqual(self.json('status')['health'], 'healthy')
        self.assertEqual(self.json('topic describe orders')[0]['under_replicated'], 0)
        self.assertIn('another plan has not ended', self.ctl('reassign orders 2 1,5,3', code=1).stderr)

        self.ctl('reassign pause')
        self.assertIn('Plan paused: 0 of 3 moves done', self.ctl('status').stdout)

        self.ctl('reassign resume --throttle 100MB/s')
        self.assertEqual(self.outcome(process), (0, 'Completed the plan.'))
        self.assert_settled([NEW] * 3)

        self.assertIn('Nothing to do', self.ctl('reassign orders 0 4,2,3').stderr)
        self.ctl('cluster undo --yes')
        self.assert_settled([OLD] * 3)

        plan, *_, undo = self.json('cluster changes')
        self.assertEqual(plan['values'][0], {'key': 'orders-0', 'before': '1,2,3', 'after': '4,2,3'})
        self.assertEqual((plan['undone_by'], undo['outcome']), (undo['id'], 'succeeded'))

    def test_ctrl_c_restores_the_replicas_in_their_order(self):
        process = self.start_slow_plan()
        process.send_signal(signal.SIGINT)

        code, message = self.outcome(process)
        self.assertIn('cancelled after 0 of 3 moves', message)
        self.assertEqual(code, 1)
        self.assert_settled([OLD] * 3)

    def test_a_dead_target_holds_up_only_its_own_moves(self):
        self.create_topic('orders', [OLD] * 3, megabytes=3)
        targets = [NEW, NEW, [1, 5, 3]]
        process = self.execute_in_background(plan_file('orders', targets), SLOW)

        self.server.ctl('fault', 'broker', 'stop', 4)
        self.ctl('reassign resume --throttle 100MB/s --no-wait')
        until(lambda: self.plan()['moves_done'] == 1, 'the move to broker 5 is done')
        self.assertIn('orders-0 is stuck: broker 4 is offline', self.ctl('status').stdout)

        self.server.ctl('fault', 'broker', 'start', 4)
        self.assertEqual(self.outcome(process)[0], 0)
        self.assert_settled(targets)

    def test_a_stuck_move_of_another_tool_is_shown_and_can_be_cancelled(self):
        self.create_topic('orders', [[1, 2]])
        self.server.ctl('fault', 'broker', 'stop', 3)
        self.assertRegex(self.ctl('reassign orders 0 1,3', code=1).stderr, 'orders-0.*Nothing was changed')

        other_tool.reassign(self.server.address(), 'orders', 0, [1, 3])
        until(
            lambda: 'adding 3, removing 2' in self.ctl('topic describe orders').stdout,
            'the topic shows the move',
        )
        until(
            lambda: 'stuck: broker 3 is offline' in self.ctl('reassign list').stdout,
            'the list shows the cause',
        )
        self.assertIn('reassignment_stuck', self.problems())

        self.assertIn('add --all', self.ctl('reassign cancel --yes', code=1).stderr)
        self.ctl('reassign cancel --all --yes')
        until_equal(lambda: self.assignments('orders'), [[1, 2]])

    def test_a_move_is_not_rolled_back_while_only_a_new_replica_has_all_records(self):
        self.create_topic('orders', [[2]])
        self.ctl('config set topic orders unclean.leader.election.enable=true min.insync.replicas=1')
        self.server.ctl('fault', 'broker', 'stop', 6)
        other_tool.reassign(self.server.address(), 'orders', 0, [5, 6])
        until_equal(lambda: sorted(self.partitions('orders')[0]['isr']), [2, 5])

        self.server.ctl('fault', 'broker', 'stop', 2)
        until_equal(lambda: self.partitions('orders')[0]['isr'], [5])
        self.assertIn('records could be lost', self.ctl('reassign cancel orders 0 --yes', code=1).stderr)
        self.assertIn(5, self.assignments('orders')[0])


class LocalCluster(AnyCluster, plan_case.PlanTest):
    def selection(self):
        return '--data-dir', self.folder

    def test_the_metrics_do_not_count_a_new_replica_as_missing(self):
        def total(metric):
            points = map(json.loads, self.ctl('metrics -o json').stdout.splitlines())
            return sum(point['value'] for point in points if point['metric'] == metric)

        self.start_slow_plan()
        until_equal(lambda: total('PartitionCount'), 10)
        until_equal(lambda: total('UnderReplicatedPartitions'), 0)

    def test_a_killed_cluster_continues_its_plan_and_loses_no_record(self):
        self.create_topic('orders', [OLD] * 3, megabytes=3)
        plan = self.ctl('reassign plan --drain 1 -o json').stdout

        with self.losing_no_record('orders'):
            process = self.execute_in_background(plan, SLOW)
            self.server.kill()
            self.assertIn('continues at its next start', self.outcome(process)[1])

            self.server.start()
            self.assertEqual(self.plan()['state'], 'running')
            self.ctl('reassign resume --throttle 100MB/s')

        self.assert_settled([move['replicas'] for move in json.loads(plan)['partitions']])

    def test_a_plan_that_skips_a_move_fails_until_it_is_dismissed(self):
        process = self.start_slow_plan()
        self.ctl('topic delete orders --yes')
        self.create_topic('orders', [OLD] * 3)

        code, message = self.outcome(process)
        self.assertIn('3 moves were skipped. The topic of orders-0 was deleted', message)
        self.assertEqual(code, 1)
        self.assert_settled([OLD] * 3)

        self.assertIn('plan_failed', self.problems())
        self.ctl('reassign dismiss')
        self.assertNotIn('plan_failed', self.problems())

    def test_a_removal_is_reverted(self):
        self.create_topic('orders', [OLD] * 3)
        self.ctl('broker delete 1 --yes')

        self.ctl('reassign revert --yes')
        self.assert_settled([OLD] * 3)

    def test_a_stopped_cluster_keeps_its_brokers_until_its_plan_has_ended(self):
        self.start_slow_plan()
        self.server.stop()

        self.assertIn(
            'a plan has not ended',
            run_cli('cluster', 'edit', self.folder, '--move-broker', '5=a', code=1).stderr,
        )
        run_cli('cluster', 'edit', self.folder, '--storage-gib', '200')
        self.server.start()

    def test_a_damaged_journal_is_reported_and_does_not_block_the_cluster(self):
        self.start_slow_plan()
        self.server.stop()
        pathlib.Path(self.folder, 'plan-journal.json').write_text('{"plan":')
        self.server.start()
        self.assertIn('The last plan cannot be read', self.ctl('status').stdout)

        self.ctl('reassign cancel --all --yes')
        until(lambda: not self.moves(), 'the move is rolled back')
        self.ctl('reassign execute - --yes', stdin=plan_file('orders', [NEW] * 3))
        self.assert_settled([NEW] * 3)


class ExternalCluster(AnyCluster, plan_case.PlanTest):
    def selection(self):
        return '-b', self.bootstrap

    def test_a_killed_command_leaves_a_plan_to_resume_and_loses_no_record(self):
        process = self.start_slow_plan()
        with self.losing_no_record('orders'):
            process.kill()
            process.wait()
            self.assertIn('plan_interrupted', self.problems())
            self.ctl('reassign resume --throttle 100MB/s')

        self.assert_settled([NEW] * 3)
        folders = pathlib.Path(os.environ['XDG_STATE_HOME'], 'riparium/plans').iterdir()
        self.assertEqual({folder.stat().st_mode & 0o777 for folder in folders}, {0o700})

    def test_a_copy_that_its_producers_would_outrun_is_refused_at_the_rate_in_force(self):
        self.create_topic('orders', [OLD], megabytes=1)
        self.ctl('config set cluster follower.replication.throttled.rate=100')
        self.assertRegex(self.ctl('reassign plan --drain 1').stdout, r'at up to 0.1 kB/s .* about 10\d{3} s')

        with self.losing_no_record('orders'):
            for line in 'reassign execute - --yes', 'reassign orders 0 4,2,3':
                refusal = self.ctl(line, stdin=plan_file('orders', [NEW]), code=1).stderr
                self.assertRegex(refusal, 'to orders-0 faster than .*Nothing was changed')

        self.assertEqual(self.assignments('orders'), [OLD])

    def test_a_context_that_becomes_read_only_interrupts_its_plan(self):
        run_cli('context', 'create', 'guarded', *self.cluster, '--read-write')
        self.addCleanup(run_cli, 'context', 'delete', 'guarded', '--yes')
        self.cluster = '--context', 'guarded'
        process = self.start_slow_plan()

        self.assertIn('throttle stays set', run_cli('context', 'set', 'guarded', '--read-only').stderr)
        self.assertIn('interrupted', self.outcome(process)[1])
        for verb in 'resume', 'cancel':
            self.assertIn('read-only', self.ctl(f'reassign {verb}', code=1).stderr)

        run_cli('context', 'set', 'guarded', '--read-write', '--production')
        self.assertIn('--confirm guarded', self.ctl('reassign resume', code=1).stderr)
        self.ctl('reassign cancel --yes')
        self.assert_settled([OLD] * 3)


if __name__ == '__main__':
    unittest.main()
