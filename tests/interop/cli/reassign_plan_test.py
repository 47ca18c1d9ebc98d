"""`reassign plan` and `what-if`, on a local cluster and on the same cluster as an external one."""

import collections
import concurrent.futures
import json
import unittest

from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient, NewTopic
from harness.ctl_case import CtlTest
from harness.server import Folder, Server
from harness.waiting import until


class Planning(CtlTest):
    @classmethod
    def setUpClass(cls):
        folder = cls.enterClassContext(Folder())
        server = cls.enterClassContext(Server('--preset', 'ha6', '--data-dir', folder))
        cls.bootstrap = server.bootstrap
        cls.local, cls.external = f'-d {folder}', f'-b {server.bootstrap}'

        admin = AdminClient({'bootstrap.servers': server.bootstrap, 'log_level': 0})
        topics = [
            NewTopic('orders', 12, replica_assignment=[[1, 2, 3]] * 12),
            NewTopic('single', 1, replica_assignment=[[1]]),
        ]
        for created in admin.create_topics(topics).values():
            created.result()

    def setUp(self):
        for cluster in self.local, self.external:
            until(
                lambda cluster=cluster: self.knows_all_partitions(cluster),
                'the topics and their sizes are known',
            )

    def knows_all_partitions(self, cluster):
        counts = self.json(f'cluster what-if --broker 1 {cluster}')['counts']
        return (
            sum(counts.values()) >= 13
            and not self.ctl(f'reassign plan --balance -o json {self.local}').stderr
        )

    def test_a_balance_gives_every_broker_its_share(self):
        for cluster in self.local, self.external:
            replicas = dict.fromkeys(range(12), (1, 2, 3))
            for move in self.json(f'reassign plan --balance --topic orders {cluster}')['partitions']:
                self.assertEqual((move['topic'], move['current_replicas']), ('orders', [1, 2, 3]))
                replicas[move['partition']] = move['replicas']

            held = collections.Counter(broker for brokers in replicas.values() for broker in brokers)
            self.assertEqual(held, dict.fromkeys(range(1, 7), 6))
            self.assertRegex(
                self.ctl(f'reassign plan --balance --topic orders {cluster}').stdout,
                r'(?s)12 -> 6.*18 new replicas',
            )

    def test_an_impossible_request_prints_the_reason_and_no_plan(self):
        for cluster in self.local, self.external:
            for options, reason in (
                ('--drain 3 --exclude-broker 6', 'worsens its spread'),
                ('--drain 9', 'Broker 9 is not part'),
                ('--replication-factor 1', 'orders-0 would have a replication factor of 1'),
                ('--balance --topic nope', 'Topic nope does not exist'),
            ):
                result = self.ctl(f'reassign plan {options} -o json {cluster}', code=1)
                self.assertIn(reason, result.stderr)
                self.assertEqual(result.stdout, '')

    def test_the_traffic_of_an_external_cluster_is_measured(self):
        producer = Producer({'bootstrap.servers': self.bootstrap, 'log_level': 0})
        producer.produce('single', b'x')
        producer.flush()

        with concurrent.futures.ThreadPoolExecutor() as pool:
            planning = pool.submit(self.ctl, f'reassign plan --balance {self.external}')
            while not planning.done():
                producer.produce('single', b'x')
                concurrent.futures.wait([planning], timeout=0.02)

        producer.flush()
        self.assertRegex(planning.result().stdout, r'Busiest broker +[1-9]')

    def test_usage_errors(self):
        for line in (
            'reassign plan',
            'reassign plan --drain x',
            'reassign plan --replication-factor 0',
            'cluster what-if --broker x',
            'cluster what-if --az a --broker 1',
        ):
            self.ctl(f'{line} {self.local}', code=2)

    def test_what_if_predicts_a_loss_before_and_after_a_plan(self):
        for cluster in self.local, self.external:
            self.assertRegex(
                self.ctl(f'cluster what-if --az a {cluster}').stdout, r'single-0 +0 +1 +goes offline'
            )
            self.assertRegex(self.ctl(f'cluster what-if {cluster}').stdout, r'broker 1 +\w+ +1 partition')
            self.assertIn('has no AZ z', self.ctl(f'cluster what-if --az z {cluster}', code=1).stderr)

            plan = self.json(f'reassign plan --replication-factor 3 {cluster}')
            after = self.ctl(f'cluster what-if --az a --plan - -o json {cluster}', stdin=json.dumps(plan))
            self.assertEqual(json.loads(after.stdout)['counts']['offline'], 0)

            plan['partitions'][0]['current_replicas'] = [2]
            self.assertIn(
                'single-0 have changed',
                self.ctl(f'cluster what-if --plan - {cluster}', stdin=json.dumps(plan), code=1).stderr,
            )

        self.assertEqual(self.json(f'cluster what-if --controller 101 {self.local}')['quorum'], 'survives')


if __name__ == '__main__':
    unittest.main()
