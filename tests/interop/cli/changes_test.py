"""Changes are recorded with their values and can be undone, and previews count the records at stake."""

import os
import pathlib
import time
import unittest

from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient, ConfigResource

from harness.ctl_case import ContextTest
from harness.server import Folder, Server
from harness.waiting import until_equal

HOUR_MS = 3_600_000


class AnyCluster:
    """A subclass sets `selection` to the options that select the cluster."""

    def setUp(self):
        super().setUp()
        self.folder = self.enterContext(Folder())
        self.server = self.enterContext(
            Server('--preset', 'single', '--data-dir', self.folder, environment=self.server_environment())
        )
        self.ctl('context create real --read-write -b', self.server.bootstrap)
        self.on_cluster('topic create orders:1')

    def on_cluster(self, line, **options):
        return self.ctl(line, *self.selection, **options)

    def changes(self):
        return self.json('cluster changes', *self.selection)

    def overrides(self):
        configs = self.json('config describe topic orders', *self.selection)
        return {config['name']: config['value'] for config in configs if config['source'] == 'topic'}

    def produce(self, count, age_ms=0):
        producer = Producer({'bootstrap.servers': self.server.bootstrap})
        for _ in range(count):
            producer.produce('orders', b'x' * 1000, timestamp=int(time.time() * 1000) - age_ms)
        self.assertEqual(producer.flush(60), 0)

    def test_undo_steps_back_through_configs_quotas_and_acls(self):
        self.on_cluster('config set topic orders segment.ms=700000')
        self.on_cluster('config set topic orders segment.ms=800000 min.cleanable.dirty.ratio=0.250')
        self.on_cluster('quota set --user bob producer_byte_rate=1000')
        self.on_cluster('acl allow --principal bob --operation read -g billing')
        self.on_cluster('config set topic orders segment.ms=never', code=1)

        changes = self.changes()
        self.assertEqual([change['outcome'] for change in changes], ['succeeded'] * 5 + ['failed'])
        self.assertIn({'key': 'segment.ms', 'before': '700000', 'after': '800000'}, changes[2]['values'])

        for _ in range(3):
            self.on_cluster('cluster undo --yes')
        until_equal(self.overrides, {'segment.ms': '700000'})
        self.assertEqual(self.json('acl list', *self.selection), [])
        self.assertEqual(self.json('quota list', *self.selection), [])

        self.on_cluster('cluster undo --yes')
        until_equal(self.overrides, {})
        self.assertIn('(Create topics: orders)', self.on_cluster('cluster undo --yes', code=1).stderr)

        self.on_cluster(f'cluster undo --yes {self.changes()[-1]["id"]}')
        until_equal(self.overrides, {'segment.ms': '700000'})
        self.assertTrue(self.changes()[1]['can_undo'])

    def test_undo_refuses_a_value_that_another_client_has_changed(self):
        self.on_cluster('config set topic orders segment.ms=700000')

        admin = AdminClient({'bootstrap.servers': self.server.bootstrap})
        topic = ConfigResource('topic', 'orders', set_config={'segment.ms': '900000'})
        admin.alter_configs([topic])[topic].result()
        until_equal(self.overrides, {'segment.ms': '900000'})

        refusal = self.on_cluster('cluster undo --yes', code=1).stderr
        self.assertIn('segment.ms was changed since: it is 900000', refusal)

    def test_a_reset_counts_the_records_that_it_skips_and_is_undone(self):
        self.produce(30)
        self.on_cluster('group reset billing -t orders --to-offset 9 --yes')
        self.assertFalse(self.changes()[-1]['can_undo'])

        self.assertIn('skips 21 records', self.on_cluster('group reset billing --to-latest --yes').stderr)
        self.assertIn('reads 21 records again', self.on_cluster('cluster undo --yes').stderr)

        [step] = self.json('group reset billing --to-earliest --dry-run', *self.selection)
        self.assertEqual((step['before'], step['skipped']), (9, -9))

    def test_the_undo_of_a_reset_stays_within_the_log(self):
        self.produce(30)
        self.on_cluster('group reset billing -t orders --to-offset 9 --yes')
        self.on_cluster('group reset billing --to-latest --yes')
        reset = self.changes()[-1]['id']
        self.on_cluster('topic delete-records orders --partition 0 --offset 20 --yes')

        self.assertIn('deleted since', self.on_cluster(f'cluster undo {reset} --yes').stderr)
        self.assertEqual(self.changes()[-1]['values'], [{'key': 'orders-0', 'before': '30', 'after': '20'}])

    def test_undo_spares_a_new_topic_of_the_same_name(self):
        self.on_cluster('config set topic orders retention.ms=-1')
        self.on_cluster('topic delete orders --yes')
        self.on_cluster('topic create orders:1 --config retention.ms=-1')
        self.assertIn('has deleted its topic', self.on_cluster('cluster undo 2 --yes', code=1).stderr)

    def test_a_produce_that_wrote_nothing_does_not_stop_an_undo(self):
        self.on_cluster('config set topic orders segment.ms=700000')
        self.on_cluster('produce missing', stdin='record\n', code=1)
        self.assertEqual(self.changes()[-1]['outcome'], 'failed')
        self.assertIn('Undid change 2', self.on_cluster('cluster undo --yes').stderr)

    def test_a_shorter_retention_counts_the_records_and_names_the_groups(self):
        self.produce(40, age_ms=3 * HOUR_MS)
        self.produce(60)
        self.on_cluster('group reset billing -t orders --to-offset 15 --yes')
        self.on_cluster('group reset shipping -t orders --to-offset 50 --yes')

        def preview(configs):
            return self.on_cluster(f'config set {configs} --dry-run').stderr

        by_time = r'deletes up to 40 records.*have not read them: billing \(25\)\.'
        self.assertRegex(preview(f'topic orders retention.ms={HOUR_MS}'), by_time)
        self.assertRegex(preview(f'cluster log.retention.ms={HOUR_MS}'), by_time)
        self.assertRegex(preview('topic orders retention.bytes=20000'), r'up to 8\d records.*shipping')
        self.assertNotIn('deletes', preview('topic orders retention.ms=-1'))
        self.assertEqual(self.overrides(), {})

    def test_changes_outlive_the_cluster_process_and_hold_no_secret(self):
        self.on_cluster('user create alice', stdin='hunter2-user\n')
        self.on_cluster('produce orders', stdin='hunter2-record\n')
        warning = self.on_cluster('config set cluster my.plugin.key=hunter2-config').stderr
        self.assertIn('cannot be undone', warning)

        self.server.stop()
        outcomes = {change['action']: change['outcome'] for change in self.changes()}
        actions = 'CreateTopics', 'SetUser', 'ProduceRecords', 'AlterConfig'
        self.assertEqual(outcomes, dict.fromkeys(actions, 'succeeded'))
        self.assertNotIn('hunter2', self.file().read_text())
        self.assertEqual(self.file().stat().st_mode & 0o777, 0o600)


class LocalCluster(AnyCluster, ContextTest):
    @property
    def selection(self):
        return '-d', self.folder

    def file(self):
        return pathlib.Path(self.folder, 'changes.jsonl')

    def server_environment(self):
        return None

    def test_changes_through_its_address_are_in_the_same_list(self):
        self.ctl('config set topic orders segment.ms=700000 -b', self.server.bootstrap)
        self.ctl('produce orders --context real', stdin='record\n')
        actions = [change['action'] for change in self.changes()]
        self.assertEqual(actions, ['CreateTopics', 'AlterConfig', 'ProduceRecords'])

        self.on_cluster('cluster undo 2 --yes')
        until_equal(self.overrides, {})


class ExternalCluster(AnyCluster, ContextTest):
    selection = '--context', 'real'

    def file(self):
        folder = pathlib.Path(os.environ['XDG_STATE_HOME'], 'riparium/changes')
        return folder / self.server.ready['cluster_id'] / 'changes.jsonl'

    def server_environment(self):
        """With a state folder of its own, the server is not one of this user's clusters."""
        return {**os.environ, 'XDG_STATE_HOME': os.environ['XDG_STATE_HOME'] + '/other'}

    def test_a_copy_is_recorded_for_its_target(self):
        self.produce(3)
        with Server('--preset', 'single') as target:
            folder = target.ready['data_dir']
            self.ctl('copy --from real --topic orders --to', folder)
            [copy] = self.json('cluster changes -d', folder)
        self.assertEqual((copy['action'], copy['outcome']), ('CopyTopics', 'succeeded'))

    def test_a_change_that_cannot_be_recorded_is_made_with_a_warning(self):
        self.file().unlink()
        self.file().mkdir()
        self.assertIn('Warning', self.on_cluster('config set topic orders segment.ms=700000').stderr)
        until_equal(self.overrides, {'segment.ms': '700000'})

    def test_the_undo_of_a_plan_refuses_replicas_that_were_moved_since(self):
        with Server('--preset', 'dev') as server:
            server.ctl('topic', 'create', 'moved:1:1')
            [topic] = self.json('topic describe moved -b', server.bootstrap)
            first, second = {1, 2, 3} - set(topic['partition_details'][0]['replicas'])
            server.ctl('reassign', 'moved', 0, first)
            self.ctl(f'reassign moved 0 {second} -b', server.bootstrap)
            refusal = self.ctl('cluster undo 2 --dry-run -d', server.ready['data_dir'], code=1).stderr
        self.assertIn('moved-0 was changed since', refusal)

    def test_undo_passes_the_guards_of_the_context(self):
        self.on_cluster('config set topic orders segment.ms=700000')

        self.ctl('context set real --read-only')
        self.assertIn('read-only', self.on_cluster('cluster undo --yes', code=1).stderr)

        self.ctl('context set real --read-write --production')
        self.assertIn('--confirm orders', self.on_cluster('cluster undo --yes', code=1).stderr)
        self.on_cluster('cluster undo --confirm orders')
        self.assertEqual(len(self.changes()), 3)


if __name__ == '__main__':
    unittest.main()
