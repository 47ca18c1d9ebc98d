"""`ripariumctl scenario`: each check fails for its own misbehaviour, and bad files and applications do no harm.

scenario_proof_slow_test.py runs the built-in scenarios with Kafka's timings.
"""
import json
import os
import pathlib
import re
import signal
import subprocess
import sys
import unittest
from xml.etree import ElementTree

from harness.server import CTL, ROOT, Folder, Server, die_with_parent, ripariumctl, run_cli
from harness.waiting import until, until_equal

APP = [sys.executable, ROOT / 'tests/interop/peers/scenario_app.py']
TOPICS = ['--input-topic', 'orders', '--output-topic', 'invoices']
MISBEHAVE = [{'shell': 'touch misbehave'}, {'wait': '2s'}]


class ScenarioCase(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))
        self.where = {'cwd': self.folder, 'env': os.environ | {'TMPDIR': str(self.folder)}}

    def file(self, steps, **keys):
        (self.folder / 'test.json').write_text(json.dumps({'steps': steps, **keys}))
        return 'test.json'

    def run_scenario(self, name, *words, code):
        """Returns the failed checks by name, and keeps the last event of each kind."""
        timings = [] if '--data-dir' in words else ['--timings', 'fast']
        done = run_cli('scenario', 'run', name, '--yes', '-o', 'json', *timings, *words, code=code, **self.where)
        events = [json.loads(line) for line in done.stdout.splitlines()]
        self.last = {event['event']: event for event in events}
        self.checks = {event['name']: event for event in events if event['event'] == 'check'}
        self.junit = ElementTree.parse(self.folder / 'scenario-report/junit.xml')
        return {name: check for name, check in self.checks.items() if check['state'] == 'failed'}

    def misbehave(self, mode, *options, code=1, steps=MISBEHAVE, **checks):
        (self.folder / 'misbehave').unlink(missing_ok=True)
        return self.run_scenario(self.file(steps, checks=checks), *TOPICS, *options, '--', *APP, mode, code=code)


class Checks(ScenarioCase):
    def test_a_correct_application_survives_a_freeze_and_a_kill_and_leaves_no_cluster(self):
        steps = [{'app': 'freeze'}, {'wait': '500ms'}, {'app': 'thaw'}, {'run': 'bad-record duplicate orders'}, {'app': 'kill'}, {'app': 'start'}]
        self.misbehave('correct', '--check', 'test -f test.json', code=0, steps=steps)
        self.assertEqual({name: check['state'] for name, check in self.checks.items()},
                         dict.fromkeys(['alive', 'lag', 'no_loss', 'delivery', 'order', 'rebalances', 'command'], 'passed'))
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

    def test_duplicates_fail_only_exactly_once_and_a_failed_command_fails_its_check(self):
        self.assertEqual(list(self.misbehave('repeat', delivery='exactly-once')), ['delivery'])
        self.assertEqual(list(self.misbehave('repeat', commands=[{'shell': 'exit 3'}])), ['command'])

    def test_reordered_records_fail(self):
        self.assertEqual(list(self.misbehave('reorder', '--rate', '500')), ['order'])

    def test_a_consumer_that_keeps_rejoining_is_a_rebalance_storm(self):
        steps = [*MISBEHAVE, {'shell': 'test $(ripariumctl events | grep -ci rebalanced) -gt 6', 'until': 'success'}]
        self.assertEqual(list(self.misbehave('rejoin', steps=steps, max_rebalances=3, lag=False, delivery='none', order=False)), ['rebalances'])

    def test_a_corrupt_record_is_named_as_the_cause_of_a_crash(self):
        failed = self.run_scenario('bad-records', *TOPICS, '--', *APP, 'correct', code=1)
        self.assertIn('dead letter', failed['alive']['advice'])
        self.assertIn('offset', failed['alive']['record'])

    def test_acks_1_loses_acknowledged_records(self):
        failed = self.run_scenario('broker-failure', *TOPICS, '--delivery', 'none', '--config', 'broker.session.timeout.ms=9000', '--', *APP, 'acks', code=1)
        self.assertIn('acks=all', failed['no_loss']['advice'])

    def test_a_refused_login_is_named_as_the_cause_of_a_stall(self):
        name = self.file([{'run': 'user delete app --yes'}, {'wait': '1s'}, {'app': 'await', 'timeout': '1s'}])
        command = 'while sleep 0.2; do echo 1 | kcat -F $RIPARIUM_CLIENTS/scram/kcat.conf -Pt invoices; done'
        check = self.run_scenario(name, '--listeners', 'scram', *TOPICS[2:], '--', 'sh', '-c', command, code=1)['progress']
        self.assertIn('fresh token or password', check['advice'])
        self.assertIn('rdkafka fails to authenticate', check['detail'])

    def test_an_acl_or_a_quota_is_named_as_the_cause_of_a_stall(self):
        command = 'while sleep 0.2; do seq 1000; done | kcat -b $KAFKA_BOOTSTRAP_SERVERS -Pt invoices -p 0'
        for step, advice in (('acl deny --principal User:* --operation write --topic invoices', 'Allow it in the ACLs'),
                             ('quota set --client-id rdkafka producer_byte_rate=1', 'still throttled')):
            name = self.file([{'run': step}, {'wait': '2s'}, {'app': 'await', 'timeout': '1s'}])
            self.assertIn(advice, self.run_scenario(name, *TOPICS[2:], '--', 'sh', '-c', command, code=1)['progress']['advice'])

    def test_the_refused_login_of_a_restarted_application_with_a_new_client_id_is_named(self):
        name = self.file([{'app': 'kill'}, {'run': 'user delete app --yes'}, {'wait': '1s'}, {'app': 'start'}, {'app': 'await', 'timeout': '1s'}])
        command = 'while sleep 0.2; do echo 1 | kcat -F $RIPARIUM_CLIENTS/scram/kcat.conf -X client.id=app-$$ -Pt invoices; done'
        check = self.run_scenario(name, '--listeners', 'scram', *TOPICS[2:], '--', 'sh', '-c', command, code=1)['progress']
        self.assertIn('fresh token or password', check['advice'])

    def test_a_denial_that_has_ended_is_not_taken_for_the_cause(self):
        acl = '--principal User:* --operation read --topic orders'
        steps = [{'run': f'acl deny {acl}'}, {'shell': 'test -f denied', 'until': 'success'}, {'run': f'acl remove {acl} --yes'},
                 *2 * [{'app': 'await'}], {'shell': 'touch end'}, {'wait': '1min'}]
        command = 'until test -f end; do kcat -qb $KAFKA_BOOTSTRAP_SERVERS -Ct orders -c 1 || touch denied; sleep 0.2; done; exit 3'
        self.assertNotIn('ACL', self.run_scenario(self.file(steps), *TOPICS[:2], '--', 'sh', '-c', command, code=1)['alive']['advice'])

    def test_the_refused_login_of_another_client_is_not_taken_for_the_cause(self):
        other = 'while sleep 0.2; do kcat -F $RIPARIUM_CLIENTS/scram/kcat.conf -X sasl.password=wrong -X client.id=other -Lm 1 || true; done'
        steps = [{'background': other}, {'shell': 'ripariumctl events | grep password_wrong', 'until': 'success'},
                 *MISBEHAVE, {'app': 'kill'}, {'app': 'start'}, {'app': 'await', 'timeout': '1s'}]
        self.assertNotIn('login', self.misbehave('hang', '--listeners', 'plaintext,scram', steps=steps)['progress']['advice'])

    def test_a_hung_application_and_its_children_are_ended(self):
        self.assertIn('lag', self.misbehave('hang', lag='1s'))
        for pid in (self.folder / 'pids').read_text().split():
            until(lambda pid=pid: not os.path.exists(f'/proc/{pid}/exe'), 'the process has ended')

    def test_a_consumer_without_a_group_must_keep_reading(self):
        command = 'kcat -qb $KAFKA_BOOTSTRAP_SERVERS -Ct orders & echo $! > pid; sleep 600'
        name = self.file([{'shell': 'kill $(cat pid)'}, {'wait': '2s'}], checks={'lag': '1s'})
        self.assertEqual(list(self.run_scenario(name, *TOPICS[:2], '--', 'sh', '-c', command, code=1)), ['progress'])

    def test_a_hung_consumer_that_assigns_its_partitions_has_lag(self):
        name = self.file([{'run': 'group list', 'until': '$[0]'}, *MISBEHAVE], checks={'lag': '1s'})
        self.assertEqual(list(self.run_scenario(name, *TOPICS[:2], '--topic', 'invoices:1', '--', *APP, 'assign', code=1)), ['lag'])

    def test_a_restart_waits_for_the_programs_of_a_shell(self):
        command = "(trap 'sleep 1; touch closed; exit' TERM; sleep 600 & wait) & kcat -qb $KAFKA_BOOTSTRAP_SERVERS -Ct orders; true"
        self.run_scenario(self.file([{'app': 'restart'}, {'shell': 'test -f closed'}]), *TOPICS[:2], '--check', 'true', '--', 'sh', '-c', command, code=0)

    def test_a_pass_without_the_output_topic_says_what_it_did_not_check(self):
        self.run_scenario(self.file([{'wait': '1s'}]), *TOPICS[:2], '--topic', 'invoices:1', '--', *APP, 'correct', code=0)
        self.assertIn('not compared', self.last['verdict']['reason'])

    def test_a_flood_of_output_ends_the_application_and_is_escaped(self):
        self.assertIn('printed more than', self.misbehave('flood', steps=[*MISBEHAVE, {'wait': '5min'}])['alive']['detail'])
        self.assertLess((self.folder / 'scenario-report/application.log').stat().st_size, 3 << 20)
        self.assertIn('&#60;b&#62;', (self.folder / 'scenario-report/report.html').read_text())


class InvalidRuns(ScenarioCase):
    def expect_reason(self, text):
        self.assertIn(text, self.last['verdict']['reason'])
        self.assertIn(text, self.junit.find('.//error').text)

    def test_an_application_that_does_not_connect(self):
        for command, reason in (['sleep', '600'], 'never connected'), (['false'], 'exited with code 1'), (['./absent'], 'Cannot start'):
            self.run_scenario('all', *TOPICS, '--start-timeout', '2s', '--', *command, code=2)
            self.expect_reason(reason)

    def test_a_fault_without_effect_or_a_wait_that_times_out(self):
        for step, reason in (({'run': 'fault-rule add --api EndTxn --close'}, 'never took effect'), ({'app': 'kill'}, 'skipped'),
                             ({'background': 'absent-program'}, 'code 127'),
                             ({'run': 'status', 'until': '$.health == "offline"', 'timeout': '1s'}, 'Timed out')):
            self.run_scenario(self.file([step, {'wait': '1s'}, {'run': 'heal'}]), code=2)
            self.expect_reason(reason)

    def test_a_consumer_that_neither_commits_nor_writes(self):
        self.run_scenario(self.file([{'wait': '1s'}]), *TOPICS[:2], '--', 'sh', '-c', 'kcat -qb $KAFKA_BOOTSTRAP_SERVERS -Ct orders', code=2)
        self.expect_reason('Only fetches')

    def test_a_declared_guarantee_that_cannot_be_checked(self):
        self.run_scenario(self.file(MISBEHAVE, checks={'delivery': 'exactly-once'}), code=2)
        self.expect_reason('--output-topic')

    def test_an_id_field_that_is_missing_or_not_unique(self):
        for field, reason in ('$.absent', 'has the field'), ('$.currency', 'unique field'):
            self.misbehave('correct', '--id-field', field, code=2)
            self.expect_reason(reason)


class RunningCluster(ScenarioCase):
    def setUp(self):
        super().setUp()
        self.data = self.enterContext(Server('--preset', 'ha')).ready['data_dir']
        ripariumctl('topic', 'create', 'orders:3', 'invoices:3', '-d', self.data)

    def listing(self, *words):
        return json.loads(ripariumctl(*words, '-d', self.data, '-o', 'json'))

    def limits(self):
        return re.findall(r"(\w+_(?:rate|percentage))': (\d+)", str(self.listing('quota', 'list')))

    def test_ctrl_c_heals_restores_quotas_and_writes_the_report(self):
        ripariumctl('quota', 'set', '--client-id', 'mine', 'producer_byte_rate=5000', '-d', self.data)
        quotas = self.listing('quota', 'list')

        steps = [{'run': 'quota set --client-id mine producer_byte_rate=1 consumer_byte_rate=1'}, {'run': 'disk slow 2'}, {'wait': '10min'}]
        with subprocess.Popen([CTL, 'scenario', 'run', self.file(steps, load=[{'produce': 'orders'}]), '--yes', '-d', self.data], stdout=subprocess.DEVNULL,
                              preexec_fn=die_with_parent, **self.where) as runner:
            until(lambda: self.listing('status')['faults'], 'the disk is slow')
            ripariumctl('quota', 'set', '--user', 'other', 'producer_byte_rate=7000', '-d', self.data)
            runner.send_signal(signal.SIGINT)

        self.assertEqual((runner.returncode, self.listing('status')['faults'], self.listing('load-generator', 'list')), (2, [], []))
        self.assertIn('other', str(self.listing('quota', 'list')))

        ripariumctl('quota', 'unset', '--user', 'other', 'producer_byte_rate', '-d', self.data)
        until_equal(lambda: self.listing('quota', 'list'), quotas)
        self.assertIn('interrupted', (self.folder / 'scenario-report/report.html').read_text())

    def test_the_next_start_restores_the_quotas_of_a_run_whose_cluster_stopped(self):
        self.data = str(self.folder / 'kept')

        with Server('--preset', 'single', '--data-dir', self.data) as server:
            server.ctl('topic', 'create', 'orders')
            server.ctl('quota', 'set', '--user', '', 'producer_byte_rate=500000')
            quotas = until(lambda: self.listing('quota', 'list'), 'the quota is set')
            steps = [{'run': 'quota set --user "" producer_byte_rate=900000 consumer_byte_rate=1'}, {'shell': 'ripariumctl stop'}]
            self.run_scenario(self.file(steps, load=[{'produce': 'orders'}]), '--data-dir', self.data, code=2)

        with Server('--data-dir', self.data):
            until_equal(lambda: self.listing('quota', 'list'), quotas)
            until(lambda: not os.path.exists(f'{self.data}/replaced-quotas.json'), 'later starts leave the quotas alone')

    def test_a_quota_that_the_user_changed_after_a_killed_run_survives_the_next_run_and_start(self):
        self.data = str(self.folder / 'kept')

        def kill_a_run_and_change_its_quota(client):
            steps = [{'run': f'quota set --client-id {client} producer_byte_rate=11 consumer_byte_rate=11'}, {'shell': 'touch reached'}, {'wait': '10min'}]
            with subprocess.Popen([CTL, 'scenario', 'run', self.file(steps), '--yes', '-d', self.data], stdout=subprocess.DEVNULL,
                                  preexec_fn=die_with_parent, **self.where) as runner:
                until((self.folder / 'reached').exists, 'the quota is set')
                runner.kill()
            (self.folder / 'reached').unlink()
            server.ctl('quota', 'set', '--client-id', client, 'producer_byte_rate=7000')
        with Server('--preset', 'single', '--data-dir', self.data) as server:
            server.ctl('topic', 'create', 'orders')
            server.ctl('load-generator', 'produce', 'orders')
            kill_a_run_and_change_its_quota('first')
            self.run_scenario(self.file([{'wait': '1s'}]), '--data-dir', self.data, code=0)
            kill_a_run_and_change_its_quota('second')
        with Server('--data-dir', self.data):
            until_equal(self.limits, 2 * [('producer_byte_rate', '7000')])

    def test_a_quota_that_the_user_changes_during_a_run_keeps_that_value(self):
        steps = [{'run': 'quota set --client-id a producer_byte_rate=11 consumer_byte_rate=11 request_percentage=12.3'},
                 {'shell': 'ripariumctl quota set --client-id a producer_byte_rate=700 consumer_byte_rate=800'},
                 {'shell': 'ripariumctl quota list | grep 700', 'until': 'success'}, {'run': 'quota set --client-id a consumer_byte_rate=12'}]
        self.run_scenario(self.file(steps, load=[{'produce': 'orders'}]), '--data-dir', self.data, code=0)
        until_equal(self.limits, [('consumer_byte_rate', '800'), ('producer_byte_rate', '700')])

    def test_a_start_restores_neither_an_invalid_quota_nor_one_that_the_document_declares(self):
        self.data = str(self.folder / 'kept')
        document = self.folder / 'cluster.yaml'
        document.write_text('name: shop\npreset: ha\nquotas: [{client_id: b, producer_byte_rate: 11}]')
        with Server(document, '--data-dir', self.data) as server:
            server.ctl('quota', 'set', '--client-id', 'b', 'consumer_byte_rate=11')

        # The file of a run that was killed during a step with an invalid entity: [[entity, key], former value, replacements].
        left = [[[{'client-id': 'a', 'ip': '::1'}, 'producer_byte_rate'], None, [None]],
                *([[{'client-id': 'b'}, f'{it}_byte_rate'], 700, [11]] for it in ('producer', 'consumer'))]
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

    def test_a_dump_warns_of_temporary_quotas(self):
        steps = [{'run': 'quota set --client-id a producer_byte_rate=11'},
                 {'shell': 'ripariumctl dump -d $RIPARIUM_DATA_DIR 2>&1 | grep "temporary values"'}]
        self.run_scenario(self.file(steps, load=[{'produce': 'orders'}]), '--data-dir', self.data, code=0)

    def test_a_consumer_of_the_load_that_cannot_join_makes_the_run_invalid(self):
        ripariumctl('load-generator', 'consume', 'orders', '--group', 'g', '--session-timeout', '5min', '-d', self.data)
        until(lambda: 'running' in str(self.listing('load-generator', 'list')), 'it has joined')
        ripariumctl('load-generator', 'kill', 'consumer', '-d', self.data)
        name = self.file([{'wait': '1s'}], load=[{'produce': 'orders'}, {'consume': 'orders', 'group': 'g'}])
        self.run_scenario(name, '--data-dir', self.data, '--start-timeout', '3s', code=2)
        self.assertIn('did not join', self.last['verdict']['reason'])

    def test_a_second_run_is_refused(self):
        steps = [{'shell': 'ripariumctl scenario run throttling -d $RIPARIUM_DATA_DIR --start-timeout 1ms 2>&1 | grep "Another scenario"'}]
        self.run_scenario(self.file(steps, load=[{'produce': 'orders'}]), '--data-dir', self.data, code=0)

    def test_the_load_of_a_killed_run_is_named(self):
        ripariumctl('load-generator', 'produce', 'orders', '--name', 'scenario-producer', '-d', self.data)
        self.run_scenario('throttling', '--data-dir', self.data, *TOPICS, code=2)
        self.assertIn('load-generator stop scenario-producer', self.last['verdict']['reason'])

    def test_a_quota_that_the_cluster_rejects_leaves_nothing_to_restore(self):
        self.run_scenario(self.file([{'run': 'quota set --client-id a nonsense=1'}], load=[{'produce': 'orders'}]), '--data-dir', self.data, code=2)
        self.assertIn('Step 1 did not complete', self.last['verdict']['reason'])
        self.assertFalse(os.path.exists(f'{self.data}/replaced-quotas.json'))

    def test_a_producer_that_was_already_running_must_still_write_at_the_end(self):
        ripariumctl('load-generator', 'produce', 'invoices', '--name', 'mine', '-d', self.data)
        name = self.file([{'run': 'load-generator stop mine'}], checks={'lag': '1s'})
        self.assertEqual(list(self.run_scenario(name, '--data-dir', self.data, *TOPICS[2:], code=1)), ['progress'])

    def test_faults_aim_at_a_partition_in_use_and_another_writer_makes_the_run_invalid(self):
        used = max(self.listing('topic', 'describe', 'invoices')[0]['partition_details'], key=lambda partition: partition['leader'])
        command = f'while sleep 0.2; do echo 1 | kcat -b $KAFKA_BOOTSTRAP_SERVERS -Pt invoices -p {used["partition"]}; done'
        self.run_scenario(self.file([{'shell': 'test $BROKER = 3'}]), '--data-dir', self.data, *TOPICS[2:], '--', 'sh', '-c', command, code=0)
        ripariumctl('load-generator', 'produce', 'invoices', '--name', 'other', '-d', self.data)
        until(lambda: 'other' in str(self.listing('clients')), 'it is connected')
        command = command.replace('kcat', 'kcat -X client.id=second')
        self.run_scenario(self.file([{'wait': '1s'}]), '--data-dir', self.data, *TOPICS[2:], '--', 'sh', '-c', command, code=2)
        self.assertIn('other also writes', self.last['verdict']['reason'])

    def test_a_scenario_that_starts_from_a_dump_runs_on_the_same_cluster(self):
        self.run_scenario(self.file([{'wait': '1s'}], **self.listing('dump'), load=[{'produce': 'orders'}]), '--data-dir', self.data, code=0)

    def test_another_client_does_not_stand_for_the_application(self):
        with subprocess.Popen(['kcat', '-qb', self.listing('status')['cluster']['bootstrap'], '-Ct', 'orders'], stdout=subprocess.DEVNULL) as other:
            try:
                until(lambda: 'rdkafka' in str(self.listing('clients')), 'kcat is connected')
                self.run_scenario('throttling', '--data-dir', self.data, *TOPICS[:2], '--start-timeout', '3s', '--', 'sleep', '600', code=2)
            finally:
                other.kill()
        self.assertIn('never connected', self.last['verdict']['reason'])
        self.run_scenario('credential-expiry', '--data-dir', self.data, code=2)
        self.assertIn('connections.max.reauth.ms', self.last['verdict']['reason'])

    def test_a_client_that_was_idle_does_not_stand_for_the_application(self):
        bootstrap = self.listing('status')['cluster']['bootstrap']
        os.mkfifo(self.folder / 'input')

        with subprocess.Popen(f'exec kcat -b {bootstrap} -Pt invoices <> input', shell=True, **self.where) as other:
            try:
                until(lambda: 'rdkafka' in str(self.listing('clients')), 'kcat is connected')
                self.run_scenario(self.file([{'wait': '1s'}]), '--data-dir', self.data, *TOPICS[2:], '--start-timeout', '3s', '--',
                                  'sh', '-c', 'while sleep 0.1; do seq 1000; done > input', code=2)
            finally:
                other.kill()

        self.assertIn('already there: rdkafka', self.last['verdict']['reason'])

    def test_a_throttled_client_is_listed_by_its_id_and_is_gone_when_it_has_ended(self):
        ripariumctl('quota', 'set', '--client-id', 'slow', 'producer_byte_rate=1', '-d', self.data)
        ripariumctl('load-generator', 'produce', 'orders', '--name', 'slow', '-d', self.data)
        until(lambda: any(client['throttle_ms'] for client in self.listing('clients', '--client-id', 'slow')), 'it is throttled')
        self.assertEqual(self.listing('clients', '--client-id', 'other'), [])
        ripariumctl('load-generator', 'kill', 'slow', '-d', self.data)
        until_equal(lambda: {client['connections'] for client in self.listing('clients', '--client-id', 'slow')}, {0})

    def test_a_backlog_with_the_same_ids_is_not_taken_for_duplicates(self):
        ripariumctl('produce', 'orders', '-d', self.data, stdin=''.join(f'{{"order_id":{n % 2000},"total":1}}\n' for n in range(40_000)))
        self.misbehave('slow', '--data-dir', self.data, code=0, delivery='exactly-once')


class Files(ScenarioCase):
    def error(self, *options):
        return ripariumctl('scenario', 'run', *options, code=2, **self.where)

    def test_an_error_names_the_file_the_line_and_the_field_before_anything_starts(self):
        for text, expected in (('- run: brokr kill 1', r'steps\[1\].run: unknown command'), ('- wait: soon', r'steps\[1\].wait: a duration'),
                               ('- {run: status, until: "$.a =="}', r'steps\[1\].until'), ('- {wait: 1s, app: kill}', 'exactly one'),
                               ('checks: {aliv: true}', 'checks.aliv'), ('load: [{produce: a, acks: 2}]', r'load\[0\].acks'),
                               ('- run: topic rm a --context production', 'Remove --context'), ('- run: -b other:9092 topic rm a', 'Remove --bootstrap-server'),
                               ('- run: copy --from a --to b', 'does not act on')):
            (self.folder / 'bad.yaml').write_text(f'steps:\n- shell: touch ran\n{text}\n')
            self.assertRegex(self.error('bad.yaml', '--yes'), f'bad.yaml:3: .*{expected}')
            self.assertRegex(ripariumctl('document', 'validate', 'bad.yaml', code=1, **self.where), expected)
        self.assertEqual(os.listdir(self.folder), ['bad.yaml'])

    def test_commands_need_an_approval_that_ends_when_they_change(self):
        keys = {'topics': [{'name': 'a', 'partitions': 1}], 'load': [{'produce': 'a'}]}
        name = self.file([{'shell': 'touch ran'}], **keys)
        self.assertIn('touch ran', self.error(name))
        self.assertFalse((self.folder / 'ran').exists())
        ripariumctl('approval', 'grant', name, '--yes', **self.where)
        ripariumctl('scenario', 'run', name, **self.where)
        self.assertTrue((self.folder / 'ran').exists())
        self.assertIn('not approved', self.error(self.file([{'shell': 'touch other'}], **keys)))

    def test_commands_get_neither_contexts_nor_aws_credentials(self):
        ripariumctl('context', 'add', 'production', '-b', '127.0.0.1:1')
        self.where['env'] |= {'RIPARIUM_CONTEXT': 'production', 'AWS_SECRET_ACCESS_KEY': 'production'}
        self.run_scenario(self.file([{'shell': '(ripariumctl context list; env | grep -e ^AWS -e ^RIPARIUM) > seen'}], checks={'lag': False}), code=0)
        self.assertNotIn('production', (self.folder / 'seen').read_text())


if __name__ == '__main__':
    unittest.main()
