"""Runs an idempotent acks=all producer while nodes are killed, frozen, stopped and cut off. No acknowledged
record may be lost, duplicated or reordered.

FAULT_ROUNDS sets how often each broker is killed, frozen and cut off. Three times as many random faults are
injected. FAULT_SEED seeds the random faults. By default, it is random and printed.
"""

import os
import random
import unittest

from harness import fault_harness
from harness.control import await_settled, status
from harness.server import Folder, Server

TOPIC = 'survivor'
PARTITIONS = 6
ROUNDS = int(os.environ.get('FAULT_ROUNDS', '1'))
AZS = {1: 'a', 2: 'b', 3: 'c'}


def broker_faults(broker):
    """Returns (inject command, heal command) for each broker fault."""
    return [
        (('fault', 'broker', 'kill', str(broker)), ('fault', 'broker', 'start', str(broker))),
        (('fault', 'broker', 'freeze', str(broker)), ('fault', 'broker', 'thaw', str(broker))),
        (('fault', 'az', 'cut', AZS[broker]), ('fault', 'az', 'heal', AZS[broker])),
    ]


def any_fault(rng):
    """Returns a random fault that leaves two brokers and two controllers running."""
    node = rng.randrange(1, 4)
    az, other = AZS[node], AZS[node % 3 + 1]
    controller, end = str(100 + node), ('fault', 'link', 'heal')

    return rng.choice(
        broker_faults(node)
        + [
            (('fault', 'broker', 'stop', str(node)), ('fault', 'broker', 'start', str(node))),
            (('fault', 'controller', 'kill', controller), ('fault', 'controller', 'start', controller)),
            (('fault', 'controller', 'freeze', controller), ('fault', 'controller', 'thaw', controller)),
            (
                ('fault', 'power-loss', az, '--yes'),
                (
                    'fault',
                    'heal',
                ),
            ),
            (('fault', 'disk', 'slow', str(node), '--delay', '30ms'), ('fault', 'disk', 'ok', str(node))),
            (('fault', 'link', 'set', az, other, '--latency', '20ms', '--loss', '5%'), end),
            (('fault', 'link', 'set', az, other, '--cut'), end),
            (('fault', 'link', 'set', az, other, '--cut', '--one-way'), end),
        ]
    )


class Faults(unittest.TestCase):
    def setUp(self):
        folder = Folder()
        self.addCleanup(folder.__exit__)
        self.folder = folder.path

    def under_load(self, faults):
        """Injects and heals each fault under load. If its `await_recovery` is set, the load is checked after
        the cluster is healthy again.
        """
        with Server('--preset', 'ha', '--data-dir', self.folder) as running:
            replicas = status(self.folder)['cluster']['default_replication_factor']
            self.assertEqual(replicas, 3)

            fault_harness.create(running, TOPIC, PARTITIONS, replicas)
            load = fault_harness.Load(running.bootstrap, TOPIC, PARTITIONS)
            load.start()

            at = 'start'
            try:
                self.assertTrue(load.await_more(500), (at, load.failed[:3]))

                for at in faults:
                    begin, end, more, await_recovery = at
                    fault_harness.run_ctl(self, self.folder, *begin)
                    if (
                        '--cut' in begin
                        # A leader that is cut off from the controllers and its followers may block the
                        # client.
                    ):
                        load.await_more(more, timeout=2)
                    else:
                        self.assertTrue(load.await_more(more), (at, load.failed[:3]))

                    fault_harness.run_ctl(self, self.folder, *end)
                    if await_recovery:
                        await_settled(self.folder)
                    self.assertTrue(load.await_more(more), (at, load.failed[:3]))

                await_settled(self.folder)
            except AssertionError:
                print(fault_harness.diagnostics(self.folder), flush=True)
                load.producer.purge()
                raise
            finally:
                load.finish()

            load.audit(self, running)

    def test_each_broker_is_killed_frozen_and_cut_off_in_turn(self):
        in_turn = [fault for broker in AZS for fault in broker_faults(broker)]
        self.under_load([(*fault, 300, True) for fault in in_turn * ROUNDS])

    def test_faults_drawn_at_random(self):
        seed = int(os.environ.get('FAULT_SEED') or random.SystemRandom().randrange(1 << 32))
        print(f'FAULT_SEED={seed}', flush=True)
        rng = random.Random(seed)

        drawn, await_recovery = [], True
        for _ in range(3 * ROUNDS):
            begin, end = any_fault(rng)
            # If the only in-sync replica loses power, acknowledged records are lost, as in Kafka.
            while begin[0] == 'power-loss' and not await_recovery:
                begin, end = any_fault(rng)

            await_recovery = rng.random() < 0.5
            drawn.append((begin, end, rng.choice([1, 30, 300, 2000]), await_recovery))

        self.under_load(drawn)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
