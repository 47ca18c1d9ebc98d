"""Checks the health of real clients, and that planned work raises no warning."""

import concurrent.futures
import json
import shutil
import threading
import unittest

import confluent_kafka

from harness import other_tool
from harness.control import await_settled, status
from harness.long_run import long_run_only
from harness.server import Folder, Server
from harness.waiting import until, until_equal


class Writer(threading.Thread):
    """Produces continuously, whatever the errors, and counts them by name."""

    def __init__(self, bootstrap, name, topic, pause=0.02, **settings):
        super().__init__(daemon=True)
        self.topic, self.pause, self.stopped, self.acknowledged, self.errors = (
            topic,
            pause,
            threading.Event(),
            0,
            set(),
        )
        self.producer = confluent_kafka.Producer(
            {
                'bootstrap.servers': bootstrap,
                'client.id': name,
                'log_level': 0,
                'linger.ms': 0,
                'sticky.partitioning.linger.ms': 0,
                **settings,
            }
        )

    def delivered(self, error, _message):
        if error:
            self.errors.add(error.name())
        else:
            self.acknowledged += 1

    def run(self):
        while not self.stopped.wait(self.pause):
            try:
                self.producer.produce(self.topic, b'.' * 100, on_delivery=self.delivered)
            except confluent_kafka.KafkaException as error:
                self.errors.add(error.args[0].name())
            self.producer.poll(0)

    def close(self):
        self.stopped.set()
        self.join()
        self.producer = None


class HealthCase(unittest.TestCase):
    def setUp(self):
        self.folder = self.enterContext(Folder())
        self.server = None

    def serve(self, *arguments):
        self.server = self.enterContext(Server('--preset', 'ha', '--data-dir', self.folder, *arguments))

    def write(self, name, topic, bootstrap=None, **settings):
        writer = Writer(bootstrap or self.server.bootstrap, name, topic, **settings)
        writer.start()
        self.addCleanup(writer.close)
        return writer

    def health(self, name):
        return next(
            (
                it['health']
                for it in json.loads(self.server.ctl('client', 'list', '-o', 'json'))
                if it['client_id'] == name
            ),
            {},
        )

    def await_health(self, name, state, cause=None):
        until_equal(lambda: tuple(map(self.health(name).get, ('state', 'cause'))), (state, cause))
        return self.health(name)

    def events(self, kind):
        return [
            event
            for event in map(json.loads, self.server.ctl('cluster', 'events').splitlines())
            if event['event'] == kind
        ]


class ClientHealth(HealthCase):
    def test_a_denied_producer_fails_until_it_is_allowed_and_others_stay_healthy(self):
        self.serve()
        self.server.ctl('topic', 'create', 'orders:3', 'clicks:3')
        self.server.ctl('acl', 'allow', '--principal', 'User:*', '--operation', 'all', '--topic', 'orders')
        self.server.ctl(
            'acl', 'deny', '--principal', 'User:ANONYMOUS', '--operation', 'write', '--topic', 'orders'
        )

        shop, tracker = self.write('shop', 'orders'), self.write('tracker', 'clicks')
        denial = self.await_health('shop', 'failing', 'denied')['denial']
        self.assertEqual(denial['cause'], 'acl_denies')
        self.assertIn('TOPIC_AUTHORIZATION_FAILED', shop.errors)
        self.assertRegex(
            self.server.ctl('client', 'list'),
            r'(?s)shop +failing \(denied\).*shop: .* may not write to topic orders',
        )
        self.await_health('tracker', 'healthy')

        self.server.ctl('acl', 'delete', '--principal', 'User:ANONYMOUS', '--yes')
        self.await_health('shop', 'healthy')

        tracker.close()
        self.await_health('tracker', 'disconnected')

    def test_a_producer_that_times_out_in_a_cut_az_fails_until_it_is_healed(self):
        self.serve()
        self.server.ctl('topic', 'create', 'lone:1:1')
        leader = json.loads(self.server.ctl('topic', 'describe', 'lone', '-o', 'json'))[0][
            'partition_details'
        ][0]['leader']
        az = 'abc'[leader - 1]

        shop = self.write('shop', 'lone', **{'message.timeout.ms': 2000})
        batch = self.write('batch', 'lone')
        until(lambda: shop.acknowledged and batch.acknowledged, 'records')
        self.await_health('shop', 'healthy')

        batch.close()
        self.await_health('batch', 'disconnected')

        self.server.ctl('fault', 'az', 'cut', az)
        health = self.await_health('shop', 'failing', 'no_response')
        self.assertEqual((health['topic'], health['az'], health['broker']), ('lone', az, leader))
        until(lambda: '_MSG_TIMED_OUT' in shop.errors, 'a timeout in the client')
        until(
            lambda: status(self.folder)['brokers'][leader - 1]['state'] == 'fenced', 'the end of its session'
        )
        self.assertEqual(
            (self.health('shop')['state'], self.health('batch')['state']), ('failing', 'disconnected')
        )

        self.server.ctl('fault', 'az', 'heal', az)
        self.await_health('shop', 'healthy')

    def keeps_failing_after_the_election(self, fault, heal, target, **settings):
        """The client refreshes its metadata too rarely to find the new leader."""
        self.serve()
        self.server.ctl('topic', 'create', 'orders:1:3')

        def leader():
            return json.loads(self.server.ctl('topic', 'describe', 'orders', '-o', 'json'))[0][
                'partition_details'
            ][0]['leader']

        former = leader()
        shop = self.write('shop', 'orders', **settings)
        until(lambda: shop.acknowledged, 'records')
        self.await_health('shop', 'healthy')
        self.server.ctl(*fault, target(former))
        until(
            lambda: status(self.folder)['brokers'][former - 1]['state'] == 'fenced', 'the end of its session'
        )
        until_equal(lambda: status(self.folder)['partitions']['offline'], 0)
        acknowledged = shop.acknowledged
        until_equal(
            lambda: tuple(map(self.health('shop').get, ('state', 'broker', 'topic'))),
            ('failing', former, None),
        )
        self.assertIn(f'its requests go to broker {former}', self.server.ctl('status'))
        self.assertEqual(shop.acknowledged, acknowledged)
        self.server.ctl(*heal, target(former))
        self.await_health('shop', 'healthy')

    def test_a_producer_that_waits_for_the_former_leader_in_a_cut_az_fails(self):
        self.keeps_failing_after_the_election(
            ('fault', 'az', 'cut'), ('fault', 'az', 'heal'), lambda broker: 'abc'[broker - 1]
        )

    @long_run_only
    def test_a_producer_that_waits_for_a_frozen_former_leader_fails(self):
        self.keeps_failing_after_the_election(
            ('fault', 'broker', 'freeze'), ('fault', 'broker', 'thaw'), lambda broker: broker
        )

    @long_run_only
    def test_a_producer_that_finds_the_new_leader_recovers_while_the_az_is_cut(self):
        self.serve()
        self.server.ctl('topic', 'create', 'orders:3:3')

        shop = self.write(
            'shop', 'orders', **{'socket.timeout.ms': 4000, 'topic.metadata.refresh.interval.ms': 2000}
        )
        batch = self.write('batch', 'orders')
        until(lambda: shop.acknowledged > 20 and batch.acknowledged > 20, 'records')

        self.server.ctl('fault', 'az', 'cut', 'b')
        until(
            lambda: self.health('shop').get('cause') == self.health('batch').get('cause') == 'no_response',
            'the stall',
        )

        batch.close()
        self.await_health('shop', 'healthy')
        self.await_health('batch', 'disconnected')

    def test_a_slow_consumer_lags_and_a_fast_one_does_not(self):
        self.serve()
        self.server.ctl('topic', 'create', 'orders:3')
        self.write('shop', 'orders', pause=0.01)
        slow, fast = (
            confluent_kafka.Consumer(
                {
                    'bootstrap.servers': self.server.bootstrap,
                    'client.id': name,
                    'group.id': name,
                    'auto.offset.reset': 'earliest',
                }
            )
            for name in ('slow', 'fast')
        )
        for consumer in slow, fast:
            consumer.subscribe(['orders'])
            self.addCleanup(consumer.close)

        def cause_after_a_poll():
            slow.consume(3, 0)
            fast.consume(10_000, 0)
            return self.health('slow').get('cause')

        until_equal(cause_after_a_poll, 'lag_growing')
        self.assertEqual((self.health('slow')['group'], self.health('fast')['state']), ('slow', 'healthy'))

    def test_a_deny_acl_behind_a_denied_lookup_is_named(self):
        self.serve()
        self.server.ctl('topic', 'create', 'orders')
        self.server.ctl(
            'acl', 'deny', '--principal', 'User:ANONYMOUS', '--operation', 'write', '--topic', 'orders'
        )
        self.write('shop', 'orders')
        self.await_health('shop', 'failing', 'denied')
        self.assertIn('an ACL also denies Write', self.server.ctl('client', 'list'))

    def test_a_wrong_password_and_a_missing_topic_are_named(self):
        self.serve('--listeners', 'plaintext,sasl_plaintext')
        self.server.ctl('user', 'create', 'alice')
        self.write('typo', 'ordres', **{'allow.auto.create.topics': False})
        self.write(
            'intruder',
            'orders',
            self.server.ready['listeners']['sasl_plaintext'],
            **{
                'security.protocol': 'SASL_PLAINTEXT',
                'sasl.mechanism': 'SCRAM-SHA-512',
                'sasl.username': 'alice',
                'sasl.password': 'wrong',
            },
        )
        self.assertEqual(
            self.await_health('intruder', 'failing', 'denied')['denial']['cause'], 'password_wrong'
        )
        health = self.await_health('typo', 'failing', 'errors')
        self.assertEqual((health['topic'], health['error']), ('ordres', 'UNKNOWN_TOPIC_OR_PARTITION'))
        self.assertIn('Automatic creation is off', health['message'])


class PlannedWork(HealthCase):
    def warnings_during(self, *command):
        """Runs the command, and returns the problems and client states other than notices that appeared
        meanwhile.
        """
        work = self.enterContext(concurrent.futures.ThreadPoolExecutor()).submit(self.server.ctl, *command)
        found = set()

        def is_done():
            found.update(it['kind'] for it in status(self.folder)['problems'] if it['severity'] != 'info')
            found.update(filter(None, [self.health('shop').get('cause')]))
            return work.done()

        until(is_done, command, 180)
        work.result()
        return found

    def restart_with_records_in_flight(self, acks):
        """Slow links leave records on the leader that no follower has when it shuts down."""
        self.serve()
        self.server.ctl('topic', 'create', 'orders:6')
        for pair in 'ab', 'bc', 'ac':
            self.server.ctl('fault', 'link', 'set', *pair, '--latency', '30ms')

        shop = self.write('shop', 'orders', pause=0.002, acks=acks)
        until(lambda: shop.acknowledged > 100, 'records')

        warnings = self.warnings_during('cluster', 'maintenance')
        self.assertTrue(self.events('replica_truncated'))
        return warnings

    def test_a_rolling_restart_under_load_raises_no_warning(self):
        self.assertEqual(self.restart_with_records_in_flight('all'), set())
        self.assertNotIn('records_truncated', [it['kind'] for it in status(self.folder)['problems']])
        shrinks = {it['reason'] for it in self.events('isr_changed') if len(it['after']) < len(it['before'])}
        self.assertEqual(shrinks, {'broker_shutdown'})

    @long_run_only
    def test_a_rolling_restart_reports_acknowledged_records_that_it_truncates(self):
        self.restart_with_records_in_flight(1)
        self.assertIn('records_truncated', [it['kind'] for it in status(self.folder)['problems']])

    @long_run_only
    def test_a_rolling_change_that_restarts_the_controllers_raises_no_warning(self):
        self.serve()
        self.server.ctl('topic', 'create', 'orders:6')
        self.assertEqual(
            self.warnings_during('config', 'set', '--rolling', 'auto.create.topics.enable=true'), set()
        )

    def test_a_moving_partition_is_not_under_replicated(self):
        self.serve()
        self.server.ctl('topic', 'create', 'orders:1:2')

        def described():
            return json.loads(self.server.ctl('topic', 'describe', 'orders', '-o', 'json'))[0]

        first, second = described()['partition_details'][0]['replicas']
        target = 6 - first - second
        self.server.ctl('fault', 'broker', 'stop', target)
        other_tool.reassign(self.server.address(first - 1), 'orders', 0, [first, target])
        until(lambda: len(described()['partition_details'][0]['replicas']) == 3, 'the move')
        self.assertEqual(
            (described()['under_replicated'], status(self.folder)['partitions']['under_replicated']), (0, 0)
        )
        self.server.ctl('fault', 'broker', 'stop', second)
        until_equal(
            lambda: (described()['under_replicated'], status(self.folder)['partitions']['under_replicated']),
            (1, 1),
        )

    def test_a_restart_after_kill_9_shows_no_unclean_election(self):
        killed = Server('--preset', 'ha', '--data-dir', self.folder).start()
        self.addCleanup(killed.log.close)
        killed.ctl('topic', 'create', 'orders:6', 'lone:3:1')
        killed.ctl('produce', 'orders', stdin='kept')
        killed.kill()
        self.serve()
        await_settled(self.folder)
        until(
            lambda: (
                len({(it['topic'], it['partition']) for it in self.events('leader_changed') if it['to'] >= 0})
                == 9
            ),
            'elections',
        )
        self.assertNotIn('unclean_election', self.server.ctl('cluster', 'events'))

    def test_a_replica_that_was_behind_at_kill_9_is_an_unclean_leader(self):
        killed = Server('--preset', 'ha', '--data-dir', self.folder).start()
        self.addCleanup(killed.log.close)

        killed.ctl('topic', 'create', 'pair:1:2', '--config', 'min.insync.replicas=1')
        first, second = json.loads(killed.ctl('topic', 'describe', 'pair', '-o', 'json'))[0][
            'partition_details'
        ][0]['replicas']

        killed.ctl('fault', 'broker', 'stop', second)
        killed.ctl('produce', 'pair', stdin='lost')
        killed.kill()
        shutil.rmtree(f'{self.folder}/broker-{first}')

        self.serve()
        until(lambda: 'unclean_election' in self.server.ctl('cluster', 'events'), 'the election')


if __name__ == '__main__':
    unittest.main()
