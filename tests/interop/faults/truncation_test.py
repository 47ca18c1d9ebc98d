"""No reader skips the records that follow a truncation, and each reports what it can no longer read (decision
0148).

After a truncation, more records are produced than were lost. Only the leader epoch then shows the change.
"""

import json
import pathlib
import re
import signal
import subprocess
import unittest

from harness import aws
from harness.fake_upstream import Upstream
from harness.lambda_case import Handler, values_of
from harness.msk_replicator import replicate
from harness.server import CTL, Folder, Server, die_with_parent, ripariumctl, run_cli
from harness.waiting import until, until_equal

OLD, NEW = list('abc'), list('UVWXYZ')


class TruncationCase(unittest.TestCase):
    def ctl(self, *words, stdin=''):
        return ripariumctl(*words, '-d', self.data_dir, stdin=stdin)

    def create_topic(self):
        self.ctl('topic', 'create', 'orders:1:1')
        self.ctl('reassign', 'orders', 0, 2)

    def produce(self, values):
        self.ctl('produce', 'orders', stdin='\n'.join(values))

    def await_reported_records(self, count):
        topics = lambda: json.loads(self.ctl('status', '-o', 'json'))['topics']
        until_equal(lambda: [it['records'] for it in topics() if it['name'] == 'orders'], [count])

    def lose_volume(self):
        self.ctl('fault', 'broker', 'lose-volume', 2, '--yes')
        self.ctl('fault', 'broker', 'start', 2)


class Readers(TruncationCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))
        self.server = self.enterContext(Server('--preset', 'dev', '--data-dir', self.folder / 'data'))
        self.data_dir = self.server.ready['data_dir']
        self.create_topic()
        self.produce(OLD)

    def assert_group_reads(self, group, values, warning='^$'):
        done = run_cli('consume', 'orders', '--group', group, '-d', self.data_dir)
        self.assertEqual(done.stdout.split(), values)
        self.assertRegex(done.stderr, warning)

    def test_groups_continue_at_the_truncation_also_after_a_reset_or_a_copy(self):
        self.assert_group_reads('reader', OLD)
        self.ctl('group', 'reset', 'moved', '--topic', 'orders', '--to-latest', '--yes')
        self.lose_volume()
        self.produce(NEW)

        with Server('--preset', 'single') as target:
            ripariumctl(
                'copy',
                '--from',
                self.data_dir,
                '--to',
                target.ready['data_dir'],
                '--topic',
                'orders',
                '--groups',
            )
            self.assertEqual(target.ctl('consume', 'orders', '--group', 'reader').split(), NEW)
        for group in 'reader', 'moved':
            self.assert_group_reads(group, NEW, 'orders-0 was truncated below offset 3')

        self.produce('123')
        self.ctl('topic', 'delete-records', 'orders', '-p', 0, '--offset', 8, '--yes')
        self.assert_group_reads('reader', ['3'], 'Offsets 6 to 7 of orders-0 were deleted')
        self.assert_group_reads('new', ['3'])

    def test_a_lag_is_unknown_after_a_truncation_but_not_after_a_clean_election(self):
        self.assert_group_reads('truncated', OLD)
        self.lose_volume()
        self.produce(NEW[:3])
        self.assertRegex(
            self.ctl('group', 'describe', 'truncated'),
            '(?s)lag not known.*truncated below the committed offset',
        )

        self.assert_group_reads('intact', NEW[:3])
        self.ctl('reassign', 'orders', 0, 3)
        self.produce(NEW[3:])
        for cluster in ('-d', self.data_dir), ('-b', self.server.bootstrap):
            groups = lambda: json.loads(ripariumctl('group', 'list', '-o', 'json', *cluster))
            until_equal(lambda: {it['group']: it['lag'] for it in groups()}, {'intact': 3, 'truncated': None})
            until(
                lambda: (
                    'intact' in (page := ripariumctl('metrics', 'top', '--once', *cluster))
                    and 'truncated' not in page
                ),
                'only the known lag is a metric',
            )

    def test_a_lost_volume_is_reported_after_a_restart(self):
        for with_signal in signal.SIGTERM, signal.SIGKILL:
            self.await_reported_records(3)
            self.ctl('fault', 'broker', 'lose-volume', 2, '--yes')
            self.server.stop(with_signal)
            self.server.start()
            until(
                lambda: '3 records were lost' in run_cli('status', '-d', self.data_dir).stdout,
                'the loss is reported',
            )

            self.ctl('cluster', 'dismiss-losses')
            self.produce(OLD)

    def test_follow_goes_back_after_a_truncation_but_not_after_a_clean_election(self):
        output, errors = self.folder / 'output', self.folder / 'errors'
        with output.open('w') as stdout, errors.open('w') as stderr:
            follower = self.enterContext(
                subprocess.Popen(
                    [CTL, 'consume', 'orders', '--follow', '--from-beginning', '-d', self.data_dir],
                    stdout=stdout,
                    stderr=stderr,
                    preexec_fn=die_with_parent,
                )
            )
        self.addCleanup(follower.kill)
        for broker in '32':
            self.ctl('reassign', 'orders', 0, broker)
            self.produce(broker)
            until(lambda: broker in output.read_text(), 'it reads from the new leader')
        self.assertEqual(errors.read_text(), '')

        self.lose_volume()
        self.produce(NEW)
        until_equal(lambda: output.read_text().split(), [*OLD, *'32', *NEW])
        self.assertIn('truncated below offset 5', errors.read_text())


class Pipelines(TruncationCase):
    def setUp(self):
        self.upstream = Upstream()
        self.upstream.buckets['lake'] = {}
        self.account = self.enterContext(
            aws.Account(self.enterContext(Folder()), '--upstream', self.upstream.url)
        )
        self.arn = self.account.create('shop', Provisioned=aws.provisioned(3, **aws.PLAIN))
        self.data_dir = self.account.data_dir('shop')
        self.create_topic()

    def add_mapping(self, name, **settings):
        """Returns its UUID, and the list that receives the delivered values."""
        values = []
        handler = Handler(lambda event: values.extend(values_of(event)) or (200, ''))
        ripariumctl('aws', 'function', 'create', name, '--url', handler.url, '--account', self.account.folder)
        mapping = self.account.client('lambda').create_event_source_mapping(
            FunctionName=name,
            EventSourceArn=self.arn,
            Topics=['orders'],
            StartingPosition='LATEST',
            MaximumBatchingWindowInSeconds=0,
            **settings,
        )
        return mapping['UUID'], values

    def set_enabled(self, uuid, enabled):
        self.account.client('lambda').update_event_source_mapping(UUID=uuid, Enabled=enabled)
        until_equal(lambda: self.status(uuid)['state'], 'Enabled' if enabled else 'Disabled')

    def add_stream(self):
        ripariumctl(
            'aws',
            'firehose',
            'create',
            'archive',
            '--cluster',
            'shop',
            '--topic',
            'orders',
            '--bucket',
            'lake',
            '--newline',
            '--buffer-interval',
            '0s',
            '--from-beginning',
            '--account',
            self.account.folder,
        )

    def archived(self):
        return b''.join(list(self.upstream.buckets['lake'].values())).decode().split()

    def status(self, pipeline):
        return next(
            each for each in self.account.call_raw('DescribePipelines')['pipelines'] if each['id'] == pipeline
        )

    def log(self, pipeline):
        return '\n'.join(line['text'] for line in self.status(pipeline)['log'])

    def test_every_kind_of_position_goes_back_after_a_truncation_but_not_after_a_clean_election(self):
        running, of_running = self.add_mapping('running')
        paused, of_paused = self.add_mapping('paused')
        reset, of_reset = self.add_mapping('reset', Enabled=False)
        self.add_stream()
        for count, broker in enumerate((2, 3, 2), 1):
            self.ctl('reassign', 'orders', 0, broker)
            self.produce(OLD[count - 1])
            until_equal(lambda: [of_running, of_paused, self.archived()], [OLD[:count]] * 3)

        self.set_enabled(paused, False)
        unstarted, of_unstarted = self.add_mapping('unstarted', Enabled=False)
        self.ctl('group', 'reset', self.status(reset)['group'], '--topic', 'orders', '--to-latest', '--yes')
        self.lose_volume()
        self.produce(NEW)
        for uuid in paused, reset, unstarted:
            self.set_enabled(uuid, True)

        until_equal(
            lambda: [of_running, of_paused, self.archived(), of_reset, of_unstarted],
            [OLD + NEW] * 3 + [NEW] * 2,
        )
        for pipeline in running, paused, reset, unstarted, 'archive':
            self.assertIn('truncated below offset 3', self.log(pipeline))
            self.assertEqual(self.status(pipeline)['failedRecords'], 0)

    def test_a_replicator_reports_once_what_was_lost_before_it_was_copied(self):
        target = self.account.create('backup', Provisioned=aws.provisioned(**aws.PLAIN))
        iam = self.account.client('iam')
        iam.create_role(
            RoleName='copier',
            AssumeRolePolicyDocument=json.dumps(
                {
                    'Statement': {
                        'Effect': 'Allow',
                        'Action': 'sts:AssumeRole',
                        'Principal': {'Service': 'kafka.amazonaws.com'},
                    }
                }
            ),
        )
        allow = lambda actions: iam.put_role_policy(
            RoleName='copier', PolicyName='own', PolicyDocument=aws.policy(('Allow', actions, '*'))
        )
        allow('kafka-cluster:*')
        replicate(
            self.account, 'copies', self.arn, target, 'copier', TopicNameConfiguration={'Type': 'IDENTICAL'}
        )
        until(
            lambda: 'orders' in ripariumctl('topic', 'list', '-d', self.account.data_dir('backup')),
            'the topic is copied',
        )
        copied = lambda: ripariumctl('consume', 'orders', '-d', self.account.data_dir('backup')).split()
        self.produce(OLD)
        until_equal(copied, OLD)

        allow('kafka-cluster:Connect')
        self.produce('12')
        self.await_reported_records(5)
        self.lose_volume()
        self.produce(NEW)
        allow('kafka-cluster:*')
        until_equal(copied, OLD + NEW)
        self.assertEqual(
            re.findall('Offsets (.*) were lost at the source', self.account.stderr()), ['3 to 4 of orders-0']
        )

    def test_buffered_records_are_delivered_and_losses_are_still_reported_after_a_crash(self):
        del self.upstream.buckets['lake']
        self.produce(OLD)
        self.add_stream()
        until(lambda: 'NoSuchBucket' in self.status('archive')['problem'], 'the stream holds the records')
        self.lose_volume()
        self.produce(NEW)
        self.upstream.buckets['lake'] = {}
        until_equal(self.archived, OLD + NEW)

        uuid, values = self.add_mapping('late', Enabled=False)
        self.produce('123')
        self.ctl('topic', 'delete-records', 'orders', '-p', 0, '--offset', 8, '--yes')
        self.set_enabled(uuid, True)
        until_equal(lambda: values, ['3'])
        self.set_enabled(uuid, False)

        self.account.kill()
        self.account.start()
        self.assertIn('truncated below offset 3', self.log('archive'))
        self.assertIn('Offsets 6 to 7 of orders-0 were deleted', self.log(uuid))
        self.assertEqual(self.status(uuid)['failedRecords'], 2)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
