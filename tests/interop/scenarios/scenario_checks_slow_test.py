"""`ripariumctl scenario`: the rarer causes of a failed or invalid run, and what a run leaves in a running
cluster.
"""

import json
import os
import subprocess
import unittest

from harness.scenario_case import APP, MISBEHAVE, TOPICS, RunningClusterCase, ScenarioCase
from harness.server import CTL, Server, die_with_parent, ripariumctl
from harness.waiting import until, until_equal


class Checks(ScenarioCase):
    def test_duplicates_fail_only_exactly_once_and_a_failed_command_fails_its_check(self):
        self.assertEqual(list(self.misbehave('repeat', delivery='exactly-once')), ['delivery'])
        self.assertEqual(list(self.misbehave('repeat', commands=[{'shell': 'exit 3'}])), ['command'])

    def test_a_consumer_that_keeps_rejoining_is_a_rebalance_storm(self):
        steps = [
            *MISBEHAVE,
            {'shell': 'test $(ripariumctl cluster events | grep -ci rebalanced) -gt 6', 'until': 'success'},
        ]
        self.assertEqual(
            list(
                self.misbehave(
                    'rejoin', steps=steps, max_rebalances=3, lag=False, delivery='none', order=False
                )
            ),
            ['rebalances'],
        )

    def test_acks_1_loses_acknowledged_records(self):
        failed = self.run_scenario(
            'broker-failure',
            *TOPICS,
            '--delivery',
            'none',
            '--config',
            'broker.session.timeout.ms=9000',
            '--',
            *APP,
            'acks',
            code=1,
        )
        self.assertIn('acks=all', failed['no_loss']['advice'])

    def test_a_refused_login_is_named_as_the_cause_of_a_stall(self):
        name = self.file(
            [{'run': 'user delete app --yes'}, {'wait': '1s'}, {'app': 'await', 'timeout': '1s'}]
        )
        command = 'while sleep 0.2; do echo 1 | kcat -F $RIPARIUM_CLIENTS/scram/kcat.conf -Pt invoices; done'
        check = self.run_scenario(
            name, '--listeners', 'scram', *TOPICS[2:], '--', 'sh', '-c', command, code=1
        )['delivery']
        self.assertIn('fresh token or password', check['advice'])
        self.assertIn('rdkafka fails to authenticate', check['detail'])

    def test_an_acl_or_a_quota_is_named_as_the_cause_of_a_stall(self):
        command = 'while sleep 0.2; do seq 1000; done | kcat -b $KAFKA_BOOTSTRAP_SERVERS -Pt invoices -p 0'
        for step, advice in (
            ('acl deny --principal User:* --operation write --topic invoices', 'Allow it in the ACLs'),
            ('quota set --client-id rdkafka producer_byte_rate=1', 'still throttled'),
        ):
            name = self.file([{'run': step}, {'wait': '2s'}, {'app': 'await', 'timeout': '1s'}])
            self.assertIn(
                advice,
                self.run_scenario(name, *TOPICS[2:], '--', 'sh', '-c', command, code=1)['delivery']['advice'],
            )

    def test_the_refused_login_of_a_restarted_application_with_a_new_client_id_is_named(self):
        name = self.file(
            [
                {'app': 'kill'},
                {'run': 'user delete app --yes'},
                {'wait': '1s'},
                {'app': 'start'},
                {'app': 'await', 'timeout': '1s'},
            ]
        )
        command = (
            'while sleep 0.2; do echo 1 | kcat -F $RIPARIUM_CLIENTS/scram/kcat.conf -X client.id=app-$$ -Pt '
            'invoices; done'
        )
        check = self.run_scenario(
            name, '--listeners', 'scram', *TOPICS[2:], '--', 'sh', '-c', command, code=1
        )['delivery']
        self.assertIn('fresh token or password', check['advice'])

    def test_a_denial_that_has_ended_is_not_taken_for_the_cause(self):
        acl = '--principal User:* --operation read --topic orders'
        steps = [
            {'run': f'acl deny {acl}'},
            {'shell': 'test -f denied', 'until': 'success'},
            {'run': f'acl delete {acl} --yes'},
            {'app': 'await', 'times': 10},
            {'shell': 'touch end'},
            {'wait': '1min'},
        ]
        command = (
            'until test -f end; do kcat -qb $KAFKA_BOOTSTRAP_SERVERS -Ct orders -c 1 || touch denied; sleep '
            '0.2; done; exit 3'
        )
        self.assertNotIn(
            'ACL',
            self.run_scenario(self.file(steps), *TOPICS[:2], '--', 'sh', '-c', command, code=1)['alive'][
                'advice'
            ],
        )

    def test_the_refused_login_of_another_client_is_not_taken_for_the_cause(self):
        other = (
            'while sleep 0.2; do kcat -F $RIPARIUM_CLIENTS/scram/kcat.conf -X sasl.password=wrong -X '
            'client.id=other -Lm 1 || true; done'
        )
        steps = [
            {'background': other},
            {'shell': 'ripariumctl cluster events | grep password_wrong', 'until': 'success'},
            *MISBEHAVE,
            {'app': 'kill'},
            {'app': 'start'},
            {'app': 'await', 'timeout': '1s'},
        ]
        self.assertNotIn(
            'login',
            self.misbehave('hang', '--listeners', 'plaintext,scram', steps=steps)['delivery']['advice'],
        )

    def test_a_consumer_without_a_group_must_keep_reading(self):
        command = 'kcat -qb $KAFKA_BOOTSTRAP_SERVERS -Ct orders & echo $! > pid; sleep 600'
        name = self.file([{'shell': 'kill $(cat pid)'}, {'wait': '2s'}], checks={'lag': '1s'})
        self.assertEqual(
            list(self.run_scenario(name, *TOPICS[:2], '--', 'sh', '-c', command, code=1)), ['delivery']
        )

    def test_a_hung_consumer_that_assigns_its_partitions_has_lag(self):
        name = self.file([{'run': 'group list', 'until': '$[0]'}, *MISBEHAVE], checks={'lag': '1s'})
        self.assertEqual(
            list(self.run_scenario(name, *TOPICS[:2], '--topic', 'invoices:1', '--', *APP, 'assign', code=1)),
            ['delivery'],
        )

    def test_a_flood_of_output_ends_the_application_and_is_escaped(self):
        self.assertIn(
            'printed more than',
            self.misbehave('flood', steps=[*MISBEHAVE, {'wait': '5min'}])['alive']['detail'],
        )
        self.assertLess((self.folder / 'scenario-report/application.log').stat().st_size, 3 << 20)
        self.assertIn('&#60;b&#62;', (self.folder / 'scenario-report/report.html').read_text())


class InvalidRuns(ScenarioCase):
    def test_a_fault_without_effect_or_a_wait_that_times_out(self):
        for step, reason in (
            ({'run': 'fault rule create --api EndTxn --close'}, 'never took effect'),
            ({'app': 'kill'}, 'skipped'),
            ({'background': 'absent-program'}, 'code 127'),
            ({'run': 'status', 'until': '$.health == "offline"', 'timeout': '1s'}, 'Timed out'),
        ):
            self.run_scenario(self.file([step, {'wait': '1s'}, {'heal': 'all'}]), code=2)
            self.expect_reason(reason)

    def test_a_consumer_that_neither_commits_nor_writes(self):
        self.run_scenario(
            self.file([{'wait': '1s'}]),
            *TOPICS[:2],
            '--',
            'sh',
            '-c',
            'kcat -qb $KAFKA_BOOTSTRAP_SERVERS -Ct orders',
            code=2,
        )
        self.expect_reason('Only fetches')

    def test_a_declared_guarantee_that_cannot_be_checked(self):
        self.run_scenario(self.file(MISBEHAVE, checks={'delivery': 'exactly-once'}), code=2)
        self.expect_reason('--output-topic')

    def test_an_id_field_that_is_missing_or_not_unique(self):
        for field, reason in ('$.absent', 'has the field'), ('$.currency', 'unique field'):
            self.misbehave('correct', '--id-field', field, code=2)
            self.expect_reason(reason)


class RunningCluster(RunningClusterCase):
    def test_a_quota_that_the_user_changed_after_a_killed_run_survives_the_next_run_and_start(self):
        self.data = str(self.folder / 'kept')

        def kill_a_run_and_change_its_quota(client):
            steps = [
                {'run': f'quota set --client-id {client} producer_byte_rate=11 consumer_byte_rate=11'},
                {'shell': 'touch reached'},
                {'wait': '10min'},
            ]
            with subprocess.Popen(
                [CTL, 'scenario', 'run', self.file(steps), '--yes', '-d', self.data],
                stdout=subprocess.DEVNULL,
                preexec_fn=die_with_parent,
                **self.where,
            ) as runner:
                until((self.folder / 'reached').exists, 'the quota is set')
                runner.kill()
            (self.folder / 'reached').unlink()
            server.ctl('quota', 'set', '--client-id', client, 'producer_byte_rate=7000')

        with Server('--preset', 'single', '--data-dir', self.data) as server:
            server.ctl('topic', 'create', 'orders')
            server.ctl('workload', 'produce', 'orders')
            kill_a_run_and_change_its_quota('first')
            self.pass_without_comparison(self.file([{'wait': '1s'}]), '--data-dir', self.data)
            kill_a_run_and_change_its_quota('second')
        with Server('--data-dir', self.data):
            until_equal(self.limits, 2 * [('producer_byte_rate', '7000')])

    def test_a_quota_that_the_user_changes_during_a_run_keeps_that_value(self):
        steps = [
            {
                'run': 'quota set --client-id a producer_byte_rate=11 consumer_byte_rate=11 '
                'request_percentage=12.3'
            },
            {'shell': 'ripariumctl quota set --client-id a producer_byte_rate=700 consumer_byte_rate=800'},
            {'shell': 'ripariumctl quota list | grep 700', 'until': 'success'},
            {'run': 'quota set --client-id a consumer_byte_rate=12'},
        ]
        self.pass_without_comparison(self.file(steps, load=[{'produce': 'orders'}]), '--data-dir', self.data)
        until_equal(self.limits, [('consumer_byte_rate', '800'), ('producer_byte_rate', '700')])

    def test_a_start_restores_neither_an_invalid_quota_nor_one_that_the_document_declares(self):
        self.data = str(self.folder / 'kept')
        document = self.folder / 'cluster.yaml'
        document.write_text('name: shop\npreset: ha\nquotas: [{client_id: b, producer_byte_rate: 11}]')
        with Server(document, '--data-dir', self.data) as server:
            server.ctl('quota', 'set', '--client-id', 'b', 'consumer_byte_rate=11')

        # The file of a run that was killed during a step with an invalid entity: [[entity, key], former
        # value, replacements].
        left = [
            [[{'client-id': 'a', 'ip': '::1'}, 'producer_byte_rate'], None, [None]],
            *([[{'client-id': 'b'}, f'{it}_byte_rate'], 700, [11]] for it in ('producer', 'consumer')),
        ]
        saved = self.folder / 'kept/replaced-quotas.json'
        saved.write_text(json.dumps(left))
        saved.chmod(0o644)

        with Server(document, '--data-dir', self.data) as server:
            until(lambda: 'chmod 600' in server.stderr(), 'the start says why it keeps the file')

        saved.chmod(0o600)
        with Server(document, '--data-dir', self.data) as server:
            self.assertFalse(saved.exists())
            until(lambda: '"producer_byte_rate" to 11 ' in server.stderr(), 'it never had another value')
            until_equal(self.limits, [('consumer_byte_rate', '700'), ('producer_byte_rate', '11')])

    def test_a_consumer_of_the_load_that_cannot_join_makes_the_run_invalid(self):
        ripariumctl(
            'workload', 'consume', 'orders', '--group', 'g', '--session-timeout', '5min', '-d', self.data
        )
        until(lambda: 'running' in str(self.listing('workload', 'list')), 'it has joined')
        ripariumctl('workload', 'kill', 'consumer', '-d', self.data)
        name = self.file([{'wait': '1s'}], load=[{'produce': 'orders'}, {'consume': 'orders', 'group': 'g'}])
        self.run_scenario(name, '--data-dir', self.data, '--start-timeout', '3s', code=2)
        self.assertIn('did not join', self.last['verdict']['reason'])

    def test_a_producer_that_was_already_running_must_still_write_at_the_end(self):
        ripariumctl('workload', 'produce', 'invoices', '--name', 'mine', '-d', self.data)
        name = self.file([{'run': 'workload stop mine'}], checks={'lag': '1s'})
        self.assertEqual(
            list(self.run_scenario(name, '--data-dir', self.data, *TOPICS[2:], code=1)), ['delivery']
        )

    def test_faults_aim_at_a_partition_in_use_and_another_writer_makes_the_run_invalid(self):
        used = max(
            self.listing('topic', 'describe', 'invoices')[0]['partition_details'],
            key=lambda partition: partition['leader'],
        )
        command = (
            'while sleep 0.2; do echo 1 | kcat -b $KAFKA_BOOTSTRAP_SERVERS -Pt invoices -p '
            f'{used["partition"]}; done'
        )
        self.pass_without_comparison(
            self.file([{'shell': 'test $BROKER = 3'}]),
            '--data-dir',
            self.data,
            *TOPICS[2:],
            '--',
            'sh',
            '-c',
            command,
        )
        ripariumctl('workload', 'produce', 'invoices', '--name', 'other', '-d', self.data)
        until(lambda: 'other' in str(self.listing('client', 'list')), 'it is connected')
        command = command.replace('kcat', 'kcat -X client.id=second')
        self.run_scenario(
            self.file([{'wait': '1s'}]),
            '--data-dir',
            self.data,
            *TOPICS[2:],
            '--',
            'sh',
            '-c',
            command,
            code=2,
        )
        self.assertIn('other also writes', self.last['verdict']['reason'])

    def test_another_client_does_not_stand_for_the_application(self):
        with subprocess.Popen(
            ['kcat', '-qb', self.listing('status')['cluster']['bootstrap'], '-Ct', 'orders'],
            stdout=subprocess.DEVNULL,
        ) as other:
            try:
                until(lambda: 'rdkafka' in str(self.listing('client', 'list')), 'kcat is connected')
                self.run_scenario(
                    'throttling',
                    '--data-dir',
                    self.data,
                    *TOPICS[:2],
                    '--start-timeout',
                    '3s',
                    '--',
                    'sleep',
                    '600',
                    code=2,
                )
            finally:
                other.kill()
        self.assertIn('never connected', self.last['verdict']['reason'])
        self.run_scenario('credential-expiry', '--data-dir', self.data, code=2)
        self.assertIn('connections.max.reauth.ms', self.last['verdict']['reason'])

    def test_a_client_that_was_idle_does_not_stand_for_the_application(self):
        bootstrap = self.listing('status')['cluster']['bootstrap']
        os.mkfifo(self.folder / 'input')

        with subprocess.Popen(
            f'exec kcat -b {bootstrap} -Pt invoices <> input', shell=True, **self.where
        ) as other:
            try:
                until(lambda: 'rdkafka' in str(self.listing('client', 'list')), 'kcat is connected')
                self.run_scenario(
                    self.file([{'wait': '1s'}]),
                    '--data-dir',
                    self.data,
                    *TOPICS[2:],
                    '--start-timeout',
                    '3s',
                    '--',
                    'sh',
                    '-c',
                    'while sleep 0.1; do seq 1000; done > input',
                    code=2,
                )
            finally:
                other.kill()

        self.assertIn('already there: rdkafka', self.last['verdict']['reason'])

    def test_a_backlog_with_the_same_ids_is_not_taken_for_duplicates(self):
        ripariumctl(
            'produce',
            'orders',
            '-d',
            self.data,
            stdin=''.join(f'{{"order_id":{n % 2000},"total":1}}\n' for n in range(40_000)),
        )
        self.misbehave('slow', '--data-dir', self.data, code=0, delivery='exactly-once')


if __name__ == '__main__':
    unittest.main()
