"""The built-in scenarios judge the traits of peers/scenarios/billing.py correctly, with Kafka's timings."""

import re
import shlex
import subprocess
import sys
import unittest

from harness import registries
from harness.scenario_case import TOPICS, RunningClusterCase, ScenarioCase
from harness.server import die_with_parent

BILLING = shlex.join([sys.executable, str(registries.PEERS / 'scenarios/billing.py')])
DATABASE = [*TOPICS[:2], '--list-outputs', 'cat rows']


class BillingCase(ScenarioCase):
    timings = 'kafka'

    def judge(self, scenario, traits, *options, code, topics=TOPICS, prefix='exec'):
        self.where['env']['PYTHONPATH'] = registries.python_environment(registries.toolchain('aws'))[
            'PYTHONPATH'
        ]
        return self.run_scenario(
            scenario,
            *topics,
            '--rate=30',
            *options,
            '--',
            'sh',
            '-c',
            f'{prefix} {BILLING} {traits}',
            code=code,
        )

    def verdicts(self):
        return {it['name']: it['state'] for it in self.events if it['event'] == 'verdict'}


class WithoutCommand(RunningClusterCase):
    def reject_a_write(self, *traits, code):
        environment = registries.python_environment(registries.toolchain('aws'))
        environment['KAFKA_BOOTSTRAP_SERVERS'] = self.bootstrap
        application = subprocess.Popen(
            [*shlex.split(BILLING), *traits], env=environment, preexec_fn=die_with_parent
        )
        self.enterContext(application)
        self.addCleanup(application.kill)

        rejection = self.file([{'provoke': 'lost-ack'}, {'provoke': 'rejected-write'}])
        options = ['--rate=30', '--recovery-timeout=20s', '--data-dir', self.data]
        return self.run_scenario(rejection, *TOPICS, *options, code=code)

    def test_an_unchecked_write_is_lost(self):
        self.assertEqual(list(self.reject_a_write('unchecked', code=1)), ['delivery'])

    def test_an_exit_is_not_blamed(self):
        self.assertEqual(self.reject_a_write(code=2), {})
        self.expect_reason('Give its command')


class Faults(BillingCase):
    def test_a_crash_repeats_outputs_which_fails_only_exactly_once(self):
        self.assertIn(
            'transaction',
            self.judge('app-crash', '', '--delivery=exactly-once', code=1)['delivery']['advice'],
        )
        self.judge('app-crash', '', code=0)
        self.assertNotIn('warning', [check['state'] for check in self.checks.values()])

    def test_a_rejected_dead_letter_must_not_be_ignored(self):
        self.judge('bad-records', 'dead-letters', '--dead-letter-topic=dead', code=0)
        self.assertEqual(
            list(self.judge('bad-records', 'dead-letters unchecked', '--dead-letter-topic=dead', code=1)),
            ['dead_letters'],
        )

    def test_an_unchecked_write_that_is_rejected_is_lost(self):
        self.assertIn(
            'result of each send', self.judge('lost-acks', 'unchecked', code=1)['delivery']['advice']
        )

    def test_a_restart_does_not_rescue_an_unchecked_write_before_a_rare_commit(self):
        rejection = self.file([{'provoke': 'rejected-write'}])
        self.assertEqual(list(self.judge(rejection, 'unchecked rare-commits', code=1)), ['delivery'])

    def test_an_abort_without_a_rewind_loses_records(self):
        self.assertRegex(
            self.judge('lost-acks', 'unchecked no-rewind', code=1)['delivery']['advice'], '(?i)rewind|seek'
        )

    def test_a_tombstone_is_among_the_bad_records(self):
        self.assertIn('tombstone', self.judge('bad-records', 'needs-value', code=1)['alive']['advice'])

    def test_a_null_key_is_left_out_and_mentioned(self):
        self.judge('bad-records', '', code=0)
        self.assertIn('null-key', str(self.last['verdict']['not_covered']))

    def test_patching_fails_a_topic_without_a_spare_replica(self):
        (self.folder / 'cluster.yaml').write_text(
            'topics: [{name: invoices, partitions: 6, replication_factor: 2, config: {min.insync.replicas: '
            '2}}]'
        )
        self.assertIn('min.insync.replicas', str(self.judge('patching', '', '--file=cluster.yaml', code=1)))

        chart = re.search('<svg.*</svg>', (self.folder / 'scenario-report/report.html').read_text(), re.S)[0]
        self.assertEqual(set(re.findall(r'(?i)broker (\d)', chart)), {'1', '2', '3'})

    def test_records_that_a_reset_skipped_are_not_blamed_on_the_producer(self):
        steps = [
            {'wait': '6s'},
            {'app': 'kill'},
            {'wait': '3s'},
            {'run': 'topic delete-records orders --partition 0 --offset end --yes'},
            {'wait': '3s'},
            {'app': 'start'},
            {'app': 'await'},
        ]
        for scenario in 'offset-out-of-range', 'added-partitions', self.file(steps):
            self.assertIn('auto.offset.reset', self.judge(scenario, 'latest', code=1)['delivery']['advice'])


class Instances(BillingCase):
    def test_the_exit_of_one_instance_fails(self):
        steps = [{'shell': 'kill -9 $(cat pid2)'}, {'wait': '1min'}]
        failed = self.judge(
            self.file(steps), '', '--instances=2', prefix='echo $$ > pid$RIPARIUM_INSTANCE; exec', code=1
        )
        self.assertRegex(failed['alive']['detail'], '(?i)instance 2')

    def test_a_slow_shutdown_gets_no_second_signal(self):
        self.judge(self.file([{'app': 'deploy'}, {'shell': 'test -f exited'}]), 'slow-exit', code=0)

    def test_a_restart_is_reported(self):
        steps = [{'shell': 'kill -9 $(cat pid)'}, {'wait': '1s'}, {'app': 'await'}]
        self.judge(self.file(steps), '', '--restart', prefix='echo $$ > pid; exec', code=0)
        self.assertEqual(self.checks['alive']['state'], 'warning')

    def test_the_death_of_a_process_behind_a_shell_is_noticed(self):
        steps = [
            {'run': 'group list', 'until': '$[0].members == 2 && $[0].state == "Stable"'},
            {'shell': 'kill -9 $(cat pid)'},
            {'wait': '2s'},
        ]
        failed = self.judge(self.file(steps), f'& echo $! > pid; {BILLING}', code=1)
        self.assertIn('disappeared', failed['alive']['detail'])

    def test_jobs_report_as_if_the_scenarios_had_run_in_turn(self):
        self.judge('all', '', '--jobs=4', code=0)

        names = list(self.verdicts())
        bounds = [(it['event'], it['name']) for it in self.events if it['event'] in ('scenario', 'verdict')]
        self.assertEqual(bounds, [(event, name) for name in names for event in ('scenario', 'verdict')])
        self.assertEqual([suite.get('name') for suite in self.junit.iter('testsuite')], names)
        self.assertEqual(
            [name for name, state in self.verdicts().items() if state != 'passed'], ['credential-expiry']
        )
        self.assertEqual(len({it['data_dir'] for it in self.events if it['event'] == 'scenario'}), 4)


class Comparison(BillingCase):
    def test_an_abandoned_scenario_is_invalid(self):
        self.judge('all', 'database', topics=[*TOPICS[:2], '--list-outputs', 'test ! -f rows'], code=2)
        self.assertEqual(set(self.verdicts().values()), {'invalid'})

    def test_several_outputs_for_one_input_are_not_duplicates(self):
        self.judge(self.file([{'provoke': 'lost-ack', 'times': 3}]), 'per-item', code=0)
        self.assertIn(' 0 duplicated', self.checks['delivery']['detail'])

    def test_a_sink_needs_no_commits(self):
        self.judge('app-crash', 'database no-commits', topics=DATABASE, code=0)

    def test_a_sink_that_stores_its_offset_before_its_row_loses_one(self):
        self.assertIn(
            'lost',
            self.judge('app-crash', 'database no-commits offset-first', topics=DATABASE, code=1)['delivery'][
                'detail'
            ],
        )

    def test_a_key_in_several_partitions_is_not_in_order(self):
        self.assertIn('partition', self.judge('lost-acks', 'round-robin', code=1)['order']['detail'])

    def test_the_rows_of_an_earlier_scenario_do_not_hide_a_loss(self):
        self.judge('all', 'database forgetful', topics=DATABASE, code=1)
        self.assertEqual([self.verdicts()[name] for name in ('patching', 'app-crash')], ['passed', 'failed'])

    def test_a_listing_of_nonsense_makes_the_run_invalid(self):
        self.judge(
            self.file([{'wait': '1s'}]),
            'database',
            '--list-outputs',
            'echo USAGE: ROWS | tr A-Z a-z',
            topics=TOPICS[:2],
            code=2,
        )
        self.expect_reason('usage')


class IamTokens(BillingCase):
    def test_a_token_that_is_signed_once_is_rejected(self):
        self.assertIn('fresh token', str(self.judge('credential-expiry', 'iam one-token', '--aws', code=1)))

    def test_a_client_that_renews_its_token_passes(self):
        self.judge('credential-expiry', 'iam', '--aws', code=0)
        self.assertNotIn('--wait-for-token-expiry', str(self.last['verdict']['not_covered']))

    def test_a_client_that_renews_its_token_with_a_timer_passes(self):
        self.judge('credential-expiry', 'iam token-timer', '--aws', code=0)

    def test_the_verdict_says_if_the_clock_could_not_be_changed(self):
        self.judge('credential-expiry', 'iam one-token', '--aws', prefix='unset LD_PRELOAD; exec', code=0)
        self.assertIn('--wait-for-token-expiry', str(self.last['verdict']['not_covered']))


if __name__ == '__main__':
    try:
        registries.python_environment(registries.toolchain('aws'))
    except registries.Unreachable as reason:
        registries.skip_or_fail(reason)
    unittest.main()
