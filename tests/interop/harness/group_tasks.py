"""An operator's tasks on consumer groups, which must work alike on Riparium and on Apache Kafka."""

import json

from harness import clients
from harness.server import ripariumctl
from harness.waiting import until, until_equal


class GroupTasks:
    """A subclass sets `server`, and `selection` to the options that select its cluster."""

    def task(self, line, code=0):
        return ripariumctl(*line.split(), *self.selection, code=code)

    def committed_topics(self, group):
        described = json.loads(self.task(f'group describe {group} -o json'))[0]
        return {row['topic'] for row in described['partitions'] if row['committed'] is not None}

    def test_offsets_are_deleted_only_in_a_topic_that_no_member_consumes(self):
        self.task('topic create current:2 retired:2')
        self.task('group reset migrating --topic current --topic retired --to-earliest --yes')

        consumer = clients.confluent_kafka.Consumer(
            {'bootstrap.servers': self.server.bootstrap, 'group.id': 'migrating'}
        )
        self.addCleanup(consumer.close)
        consumer.subscribe(['current'])
        until(lambda: consumer.poll(0.1) is None and consumer.assignment(), 'the consumer has joined')

        self.assertIn(
            'subscribes to topic current',
            self.task('group delete-offsets migrating --topic current --yes', code=1),
        )
        self.assertIn(
            'no committed offsets in topic other',
            self.task('group delete-offsets migrating --topic other --yes', code=1),
        )
        self.assertIn(
            'There is no group', self.task('group delete-offsets nobody --topic retired --yes', code=1)
        )
        self.assertEqual(self.committed_topics('migrating'), {'current', 'retired'})

        self.task('group delete-offsets migrating --topic retired --yes')
        self.assertEqual(self.committed_topics('migrating'), {'current'})

    def test_group_configs_are_set_validated_and_unset(self):
        def overrides():
            entries = json.loads(self.task('config describe group tuned -o json'))
            return {entry['name']: entry['value'] for entry in entries if entry['source'] == 'group'}

        wanted = {
            'consumer.session.timeout.ms': '50000',
            'share.auto.offset.reset': 'earliest',
            'streams.num.standby.replicas': '1',
        }
        self.task('config set group tuned ' + ' '.join(f'{key}={value}' for key, value in wanted.items()))
        until_equal(overrides, wanted)

        self.assertIn('no.such', self.task('config set group tuned no.such=1', code=1))
        self.assertIn(
            'session.timeout.ms', self.task('config set group tuned consumer.session.timeout.ms=1', code=1)
        )

        self.task('config unset group tuned ' + ' '.join(wanted))
        until_equal(overrides, {})
