"""`ripariumctl scenario`: each check fails for its own misbehaviour, and bad files and applications do no
harm.

scenario_checks_slow_test.py has the rarer cases. scenario_proof_slow_test.py runs the built-in scenarios with
Kafka's timings.
"""

import json
import os
import signal
import subprocess
import unittest

from harness.scenario_case import APP, TOPICS, RunningClusterCase, ScenarioCase
from harness.server import CTL, Server, die_with_parent, ripariumctl, run_cli
from harness.waiting import until, until_equal


class Checks(ScenarioCase):
    def test_a_correct_application_survives_a_freeze_and_a_kill_and_leaves_no_cluster(self):
        steps = [
            {'app': 'freeze'},
            {'wait': '500ms'},
            {'app': 'thaw'},
            {'run': 'fault bad-record duplicate orders'},
            {'app': 'kill'},
            {'app': 'start'},
        ]
        self.misbehave('correct', '--check', 'test -f test.json', code=0, steps=steps)
        self.assertLessEqual(
            {'alive', 'no_loss', 'delivery', 'order', 'rebalances', 'command'},
            {name for name, check in self.checks.items() if check['state'] != 'skipped'},
        )
        self.assertEqual(list(self.folder.glob('riparium-run-*')), [])

    def test_dropped_records_fail_unless_they_are_filtered_and_the_cluster_is_kept(self):
        failed = self.misbehave('drop')
        self.assertEqual(list(failed), ['delivery'])
        self.assertLess(json.loads(failed['delivery']['record'].partition('Value: ')[2])['total'], 50)
        self.assertIn('Likely cause', self.junit.find('.//failure').text)
        kept = self.last['result']['kept_folder']
        with Server('--data-dir', kept):
            self.assertIn('order_id', ripariumctl('consume', 'invoices', '-d', kept))
        self.misbehave('drop', '--where', '$.total >= 50', code=0)

    def test_an_exit_after_a_rejected_write_is_correct(self):
        self.misbehave('correct', code=0, steps=[{'provoke': 'rejected-write'}])
        self.assertIn('write failed', self.checks['alive']['detail'])

    def test_reordered_records_fail(self):
        self.assertEqual(list(self.misbehave('reorder', '--rate', '500')), ['order'])

    def test_a_corrupt_record_is_named_as_the_cause_of_a_crash(self):
        failed = self.run_scenario('bad-records', *TOPICS, '--', *APP, 'correct', code=1)
        self.assertIn('dead letter', failed['alive']['advice'])
        self.assertIn('offset', failed['alive']['record'])

    def test_a_hung_application_and_its_children_are_ended(self):
        self.assertNotIn('lost', self.misbehave('hang', lag='1s')['delivery']['detail'])
        for pid in (self.folder / 'pids').read_text().split():
            until(lambda pid=pid: not os.path.exists(f'/proc/{pid}/exe'), 'the process has ended')

    def test_a_run_that_compared_nothing_passes_only_on_request_and_says_so(self):
        name = self.file([{'wait': '100ms'}])
        self.run_scenario(name, code=2)
        self.expect_reason('--allow-no-comparison')
        self.pass_without_comparison(name)
        self.assertIn('not compared', str(self.last['verdict']['not_covered']))


class InvalidRuns(ScenarioCase):
    def test_an_application_that_does_not_connect(self):
        for words, reason in (
            ('--start-timeout 2s -- sleep 600', 'never connected'),
            ('-- false', 'exited with code 1'),
            ('-- ./absent', 'Cannot start'),
        ):
            self.run_scenario('all', *TOPICS, *words.split(), code=2)
            self.expect_reason(reason)

    def test_a_run_of_several_scenarios_prints_one_line_for_each(self):
        output = run_cli(
            'scenario',
            'run',
            'all',
            '--jobs=2',
            '--timings=fast',
            *TOPICS,
            '--',
            'false',
            code=2,
            **self.where,
        ).stdout
        self.assertRegex(output, r'^ +invalid  patching +The application exited.*\n +invalid  az-outage')

    def test_a_listing_command_that_fails(self):
        self.run_scenario(
            self.file([{'wait': '1s'}]),
            *TOPICS[:2],
            '--topic',
            'invoices:1',
            '--list-outputs',
            'echo NO TABLE | tr A-Z a-z >&2; exit 4',
            '--',
            *APP,
            'correct',
            code=2,
        )
        self.expect_reason('no table')


class Cleanup(ScenarioCase):
    def start(self, *words):
        runner = self.enterContext(
            subprocess.Popen(
                [CTL, 'scenario', 'run', '--yes', '--timings=fast', *TOPICS, *words],
                stdout=subprocess.DEVNULL,
                preexec_fn=die_with_parent,
                **self.where,
            )
        )
        self.addCleanup(runner.kill)
        return runner

    def expect_nothing_left(self, pids):
        until_equal(lambda: [pid for pid in pids if os.path.exists(f'/proc/{pid}/exe')], [])
        until_equal(lambda: list(self.folder.glob('riparium-run-*')), [])

    def test_a_signal_ends_every_instance_of_every_job(self):
        command = (
            'trap "" TERM; setsid sleep 600 & echo $$ $! > $$; mv $$ pids-$RIPARIUM_JOB-$RIPARIUM_INSTANCE; '
            'wait'
        )
        files = [self.folder / f'pids-{job}-{instance}' for job in (1, 2) for instance in (1, 2)]
        for number, code in (signal.SIGINT, 2), (signal.SIGKILL, -signal.SIGKILL):
            runner = self.start(
                'all', '--jobs=2', '--instances=2', '--start-timeout=10min', '--', 'sh', '-c', command
            )
            until(lambda: all(file.exists() for file in files), 'all instances run')
            runner.send_signal(number)

            self.assertEqual(runner.wait(), code)
            for file in files:
                self.expect_nothing_left(file.read_text().split())
                file.unlink()

    def test_kill_9_ends_a_frozen_instance(self):
        runner = self.start(
            self.file([{'app': 'freeze'}, {'shell': 'touch frozen'}, {'wait': '10min'}]), '--', *APP, 'hang'
        )
        until((self.folder / 'frozen').exists, 'it is frozen')
        runner.kill()
        self.expect_nothing_left((self.folder / 'pids').read_text().split())


class RunningCluster(RunningClusterCase):
    def test_ctrl_c_heals_restores_quotas_and_writes_the_report(self):
        ripariumctl('quota', 'set', '--client-id', 'mine', 'producer_byte_rate=5000', '-d', self.data)
        quotas = until(lambda: self.listing('quota', 'list'), 'the quota is set')

        steps = [
            {'run': 'quota set --client-id mine producer_byte_rate=1 consumer_byte_rate=1'},
            {'run': 'fault disk slow 2'},
            {'wait': '10min'},
        ]
        with subprocess.Popen(
            [
                CTL,
                'scenario',
                'run',
                self.file(steps, load=[{'produce': 'orders'}]),
                '--yes',
                '-d',
                self.data,
            ],
            stdout=subprocess.DEVNULL,
            preexec_fn=die_with_parent,
            **self.where,
        ) as runner:
            until(lambda: self.listing('status')['faults'], 'the disk is slow')
            ripariumctl('quota', 'set', '--user', 'other', 'producer_byte_rate=7000', '-d', self.data)
            runner.send_signal(signal.SIGINT)

        self.assertEqual(
            (runner.returncode, self.listing('status')['faults'], self.listing('workload', 'list')),
            (2, [], []),
        )
        self.assertIn('other', str(self.listing('quota', 'list')))

        ripariumctl('quota', 'unset', '--user', 'other', 'producer_byte_rate', '-d', self.data)
        until_equal(lambda: self.listing('quota', 'list'), quotas)
        self.assertIn('interrupted', (self.folder / 'scenario-report/report.html').read_text())

    def test_a_fault_that_the_user_heals_is_not_reported_as_survived(self):
        steps = [
            {'fault': 'az-cut', 'az': 'b'},
            {'await': 'fenced'},
            {'name': 'The last step', 'await': 'in-sync'},
        ]
        file = self.file(steps, load=[{'produce': 'orders'}])
        with subprocess.Popen(
            [CTL, 'scenario', 'run', file, '--yes', '--allow-no-comparison', '-o', 'json', '-d', self.data],
            stdout=subprocess.PIPE,
            text=True,
            preexec_fn=die_with_parent,
            **self.where,
        ) as runner:
            next(
                it
                for it in map(json.loads, runner.stdout)
                if (it['event'], it.get('name')) == ('step', 'The last step')
            )
            ripariumctl('fault', 'heal', '-d', self.data)
            self.assertIn('A fault ended before the scenario healed it.', runner.stdout.read())

    def test_the_next_start_restores_the_quotas_of_a_run_whose_cluster_stopped(self):
        self.data = str(self.folder / 'kept')

        with Server('--preset', 'single', '--data-dir', self.data) as server:
            server.ctl('topic', 'create', 'orders')
            server.ctl('quota', 'set', '--user', '', 'producer_byte_rate=500000')
            quotas = until(lambda: self.listing('quota', 'list'), 'the quota is set')
            steps = [
                {'run': 'quota set --user "" producer_byte_rate=900000 consumer_byte_rate=1'},
                {'shell': 'ripariumctl cluster stop'},
            ]
            self.run_scenario(self.file(steps, load=[{'produce': 'orders'}]), '--data-dir', self.data, code=2)

        with Server('--data-dir', self.data):
            until_equal(lambda: self.listing('quota', 'list'), quotas)
            until(
                lambda: not os.path.exists(f'{self.data}/replaced-quotas.json'),
                'later starts leave the quotas alone',
            )

    def test_a_dump_warns_of_temporary_quotas(self):
        steps = [
            {'run': 'quota set --client-id a producer_byte_rate=11'},
            {'shell': 'ripariumctl dump -d $RIPARIUM_DATA_DIR 2>&1 | grep "temporary values"'},
        ]
        self.pass_without_comparison(self.file(steps, load=[{'produce': 'orders'}]), '--data-dir', self.data)

    def test_writing_among_records_and_adding_partitions_need_consent(self):
        ripariumctl('produce', 'orders', '-d', self.data, stdin='mine\n')
        refusal = ripariumctl('scenario', 'run', 'patching', '-d', self.data, *TOPICS, code=2, **self.where)
        self.assertIn('--allow-changes', refusal)

        self.run_scenario('added-partitions', '--data-dir', self.data, *TOPICS, '--', *APP, 'correct', code=2)
        self.expect_reason('--allow-changes')
        self.assertEqual(ripariumctl('consume', 'orders', '-d', self.data), 'mine\n')

    def test_consent_is_needed_as_soon_as_a_record_is_acknowledged(self):
        for topic in 'abcdef':
            ripariumctl('topic', 'create', f'{topic}:1', '-d', self.data)
            ripariumctl('produce', topic, '-d', self.data, stdin='mine\n')
            refusal = ripariumctl(
                'scenario',
                'run',
                'patching',
                '-d',
                self.data,
                '--input-topic',
                topic,
                *TOPICS[2:],
                '--start-timeout=1ms',
                code=2,
                **self.where,
            )
            self.assertIn(f'The topic {topic} has records', refusal)

    def test_healing_starts_a_broker_that_was_still_stopping(self):
        ripariumctl('fault', 'disk', 'slow', '2', '-d', self.data)
        with subprocess.Popen(
            [CTL, 'fault', 'broker', 'stop', '2', '-d', self.data], preexec_fn=die_with_parent
        ):
            until(lambda: self.listing('status')['brokers'][1]['state'] != 'online', 'it is stopping')
            ripariumctl('fault', 'heal', '-d', self.data)
        self.assertEqual(self.listing('status')['faults'], [])

    def test_a_second_run_is_refused(self):
        steps = [
            {
                'shell': 'ripariumctl scenario run throttling -d $RIPARIUM_DATA_DIR --start-timeout 1ms '
                '2>&1 | grep "Another scenario"'
            }
        ]
        self.pass_without_comparison(self.file(steps, load=[{'produce': 'orders'}]), '--data-dir', self.data)

    def test_a_quota_that_the_cluster_rejects_leaves_nothing_to_restore(self):
        self.run_scenario(
            self.file([{'run': 'quota set --client-id a nonsense=1'}], load=[{'produce': 'orders'}]),
            '--data-dir',
            self.data,
            code=2,
        )
        self.assertIn('Step 1 did not complete', self.last['verdict']['reason'])
        self.assertFalse(os.path.exists(f'{self.data}/replaced-quotas.json'))

    def test_a_scenario_that_starts_from_a_dump_runs_on_the_same_cluster(self):
        self.pass_without_comparison(
            self.file([{'wait': '1s'}], **self.listing('dump'), load=[{'produce': 'orders'}]),
            '--data-dir',
            self.data,
        )

    def test_a_throttled_client_is_listed_by_its_id_and_is_gone_when_it_has_ended(self):
        ripariumctl('quota', 'set', '--client-id', 'slow', 'producer_byte_rate=1', '-d', self.data)
        ripariumctl('workload', 'produce', 'orders', '--name', 'slow', '-d', self.data)
        until(
            lambda: any(
                client['throttle_ms'] for client in self.listing('client', 'list', '--client-id', 'slow')
            ),
            'it is throttled',
        )
        self.assertEqual(self.listing('client', 'list', '--client-id', 'other'), [])
        ripariumctl('workload', 'kill', 'slow', '-d', self.data)
        until_equal(
            lambda: {
                client['connections'] for client in self.listing('client', 'list', '--client-id', 'slow')
            },
            {0},
        )


class Files(ScenarioCase):
    def error(self, *options):
        return ripariumctl('scenario', 'run', *options, code=2, **self.where)

    def test_an_error_names_the_file_the_line_and_the_field_before_anything_starts(self):
        for text, expected in (
            ('- run: brokr kill 1', r'steps\[1\].run: unknown command'),
            ('- wait: soon', r'steps\[1\].wait: a duration'),
            ('- {run: status, until: "$.a =="}', r'steps\[1\].until'),
            ('- {wait: 1s, app: kill}', 'exactly one'),
            ('checks: {aliv: true}', 'checks.aliv'),
            ('load: [{produce: a, acks: 2}]', r'load\[0\].acks'),
            ('- run: topic rm a --context production', 'Remove --context'),
            ('- run: -b other:9092 topic rm a', 'Remove --bootstrap-server'),
            ('- run: copy --from a --to b', 'does not act on'),
        ):
            (self.folder / 'bad.yaml').write_text(f'steps:\n- shell: touch ran\n{text}\n')
            self.assertRegex(self.error('bad.yaml', '--yes'), f'bad.yaml:3: .*{expected}')
            self.assertRegex(ripariumctl('cluster', 'validate', 'bad.yaml', code=1, **self.where), expected)
        self.assertEqual(os.listdir(self.folder), ['bad.yaml'])

    def test_an_option_that_would_have_no_effect_is_refused(self):
        for options, expected in (
            (['--instances=2'], "the application's command"),
            (['--instances=0', '--', 'true'], 'from 1 to'),
            (['--jobs=2', '--data-dir=.'], 'temporary clusters'),
            (['--list-inputs=true'], '--list-outputs'),
            (['--list-inputs=true', '--where=$.n > 1'], 'cannot filter'),
            (
                [
                    '--input-topic=orders',
                    '--list-outputs=true',
                    '--varying-outputs',
                    '--delivery=exactly-once',
                ],
                'first row',
            ),
            (['--count-field=$.n'], '--output-topic'),
            ([*TOPICS, '--dead-letter-topic=orders'], 'must differ'),
        ):
            self.assertIn(expected, self.error('all', *options))

    def test_commands_need_an_approval_that_ends_when_they_change(self):
        keys = {'topics': [{'name': 'a', 'partitions': 1}], 'load': [{'produce': 'a'}]}
        name = self.file([{'shell': 'touch ran'}], **keys)
        self.assertIn('touch ran', self.error(name))
        self.assertFalse((self.folder / 'ran').exists())
        ripariumctl('approval', 'grant', name, '--yes', **self.where)
        ripariumctl('scenario', 'run', name, '--allow-no-comparison', **self.where)
        self.assertTrue((self.folder / 'ran').exists())
        self.assertIn('not approved', self.error(self.file([{'shell': 'touch other'}], **keys)))

    def test_commands_get_neither_contexts_nor_aws_credentials(self):
        ripariumctl('context', 'create', 'production', '-b', '127.0.0.1:1')
        self.where['env'] |= {'RIPARIUM_CONTEXT': 'production', 'AWS_SECRET_ACCESS_KEY': 'production'}
        self.pass_without_comparison(
            self.file(
                [{'shell': '(ripariumctl context list; env | grep -e ^AWS -e ^RIPARIUM) > seen'}],
                checks={'lag': False},
            )
        )
        self.assertNotIn('production', (self.folder / 'seen').read_text())


if __name__ == '__main__':
    unittest.main()
