"""Clones Apache Kafka with an uneven placement, and kills each broker in both clusters."""

import unittest

from harness import apache_cluster, clone_case
from harness.server import run_cli

RACKS = {0: 'use1-az1', 1: 'use1-az2', 2: 'use1-az1', 1003: 'use1-az4'}
LOCAL_IDS = [4, 1, 2, 3]


class CloneOfApacheKafka(clone_case.CloneCase):
    @classmethod
    def setUpClass(cls):
        settings = {
            'min.insync.replicas': 2,
            'offsets.topic.num.partitions': 5,
            'transaction.state.log.replication.factor': 1,
        }
        kafka = apache_cluster.ApacheCluster(settings=settings)
        kafka.racks = RACKS
        kafka.hosts = {node: f'127.202.9.{number}' for number, node in enumerate(RACKS, 1)}
        cls.kafka = cls.enterClassContext(kafka)

        original = clone_case.Observer(kafka.bootstrap(), list(RACKS))
        cls.fill(original)
        original.await_recovery()
        cls.clone(original, LOCAL_IDS)
        run_cli('context', 'set', 'original', '--read-write')  # For the elections after each kill.

    def test_the_clone_lists_what_differs_and_has_the_same_placement(self):
        self.assertIn('(original = local): 0 = 4, 1003 = 3.', self.notes)
        self.assertIn('also its controllers', self.notes)
        self.assertIn('SCRAM users were left out', self.notes)
        self.assertEqual(
            self.compare('--placement', code=1).stdout.splitlines()[2:],
            ['- user alice', '    - SCRAM-SHA-512 = (password)'],
        )

    def test_groups_keep_their_lag_and_each_kill_has_the_same_effect(self):
        self.assert_same_lags()

        for position, (node, local) in enumerate(zip(RACKS, LOCAL_IDS, strict=True)):
            self.kafka.kill(node)
            self.server.ctl('fault', 'broker', 'kill', local)
            print(f'Offline without broker {node}:', sorted(self.assert_same_effect_of_losing(position)))

            self.kafka.start(node)
            self.server.ctl('fault', 'broker', 'start', local)
            self.original.await_recovery()
            self.twin.await_recovery()


if __name__ == '__main__':
    unittest.main()
