"""Seeded random sequences of requests go to Riparium and to Apache Kafka, and the responses must be equal.

A difference is either fixed, or described in engine/FIDELITY.md and matched in differential/known.py.
RIPARIUM_SEED sets the first seed (default 1), and RIPARIUM_SEQUENCES the number of sequences per scenario
(default 20).
"""

import contextlib
import os
import random
import unittest

from harness import apache_kafka, server
from harness.coordinators import await_coordinators
from harness.differential import known, scenarios
from harness.differential.comparison import Comparison, Difference

FIRST_SEED = int(os.environ.get('RIPARIUM_SEED', 1))
SEEDS = range(FIRST_SEED, FIRST_SEED + int(os.environ.get('RIPARIUM_SEQUENCES', 20)))
ATTEMPTS = 3
SETTINGS = {
    'auto.create.topics.enable': 'false',
    'allow.everyone.if.no.acl.found': 'true',
    'group.initial.rebalance.delay.ms': 0,
    'group.consumer.assignors': 'range,uniform',
    'group.consumer.assignment.interval.ms': 0,
    'group.share.assignment.interval.ms': 0,
    'share.coordinator.state.topic.num.partitions': 3,
    'offsets.topic.num.partitions': 3,
    'transaction.state.log.num.partitions': 3,
}
KAFKA_ONLY = {
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'group.coordinator.append.linger.ms': 0,
    'group.consumer.assignor.offload.enable': 'false',
    'group.share.assignor.offload.enable': 'false',
}


def run(addresses, scenario, seed):
    """None, or the first unknown difference and the requests that led to it."""

    def tolerated(difference):
        return (entry := known.find(difference)) and not entry.diverges

    with contextlib.closing(Comparison(addresses, random.Random(seed), tolerated)) as comparison:
        try:
            scenario(comparison).run()
        except Difference as difference:
            return None if known.find(difference) else (difference, comparison.history)
    return None


class Differential(unittest.TestCase):
    def test_every_known_difference_is_documented(self):
        fidelity = (server.ROOT / 'engine/FIDELITY.md').read_text()
        self.assertEqual([entry.quote for entry in known.KNOWN if entry.quote not in fidelity], [])

    def test_both_brokers_give_the_same_responses(self):
        configs = [word for key, value in SETTINGS.items() for word in ('--config', f'{key}={value}')]
        with (
            server.Server('--preset', 'single', '--timings', 'kafka', *configs) as ours,
            apache_kafka.broker({**SETTINGS, **KAFKA_ONLY}) as theirs,
        ):
            addresses = ours.address(), theirs
            for address in addresses:
                await_coordinators(address)

            for scenario in scenarios.ALL:
                for seed in SEEDS:
                    print(scenario.__name__, 'seed', seed, flush=True)
                    with self.subTest(scenario=scenario.__name__, seed=seed):
                        self.check(addresses, scenario, seed)

    def check(self, addresses, scenario, seed):
        """Kafka does some work in the background, so only a difference that repeats counts."""
        for _ in range(ATTEMPTS):
            if not (found := run(addresses, scenario, seed)):
                return
        difference, history = found
        self.fail('\n'.join([str(difference), 'after:', *history]))


if __name__ == '__main__':
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
