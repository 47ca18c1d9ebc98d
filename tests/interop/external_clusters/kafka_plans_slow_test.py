"""Balances and drains Apache Kafka while a broker dies, and exchanges plan files with
kafka-reassign-partitions.sh.
"""

import collections
import json
import unittest

from harness import apache_cluster, apache_kafka, plan_case
from harness.waiting import until, until_equal

SLOW = '--throttle 10kB/s --moves-per-broker 1'


def targets_of(plan):
    return {move['partition']: move['replicas'] for move in json.loads(plan)['partitions']}


class PlansOnApacheKafka(plan_case.PlanTest):
    @classmethod
    def setUpClass(cls):
        settings = {'auto.leader.rebalance.enable': 'false', 'min.insync.replicas': 1}
        cls.kafka = cls.enterClassContext(
            apache_cluster.ApacheCluster(racks=('a', 'b', 'a', 'b'), network='127.202.7', settings=settings)
        )
        cls.bootstrap = cls.kafka.bootstrap()
        cls.cluster = '-b', cls.bootstrap

    def kafka_tool(self, options, file_text):
        """The last of `options` takes the file."""
        file = self.kafka.folder / 'tool.json'
        file.write_text(file_text)
        return apache_kafka.tool(
            self.bootstrap, 'reassign.ReassignPartitionsCommand', *options.split(), str(file)
        )

    def replica_counts(self, topic):
        return collections.Counter(broker for replicas in self.assignments(topic) for broker in replicas)

    def await_targets(self, topic, plan):
        targets = targets_of(plan)
        self.assertTrue(targets)
        until_equal(
            lambda: {
                index: replicas for index, replicas in enumerate(self.assignments(topic)) if index in targets
            },
            targets,
        )

    def balance_while_a_target_dies(self):
        plan = self.ctl('reassign plan --balance --topic orders -o json').stdout
        process = self.execute_in_background(plan, SLOW)
        target = self.moves()[0]['adding'][0]

        self.kafka.kill(target)
        until(lambda: f'stuck: broker {target} is offline' in self.ctl('status').stdout, 'the cause is shown')
        process.kill()
        process.wait()

        self.kafka.start(target)
        self.ctl('reassign resume --throttle 50MB/s')
        until_equal(lambda: self.replica_counts('orders'), {1: 4, 2: 4, 3: 4, 4: 4})
        self.await_no_throttle('orders', range(1, 5))

    def drain_a_broker_that_dies(self):
        plan = self.ctl('reassign plan --drain 4 --topic orders -o json').stdout
        process = self.execute_in_background(plan, SLOW)

        self.kafka.kill(4)
        self.ctl('reassign resume --throttle 50MB/s')
        code, message = self.outcome(process)
        self.assertIn('keeps the throttle', message)
        self.assertEqual(code, 0)
        self.await_targets('orders', plan)

        self.kafka.start(4)
        until(lambda: self.ctl('reassign cancel --yes', code=None).returncode == 0, 'the rate is removed')
        self.await_no_throttle('orders', range(1, 5))

    def test_a_balance_and_a_drain_survive_the_death_of_a_broker(self):
        self.create_topic('orders', [[1, 2]] * 8, megabytes=5)
        with self.losing_no_record('orders'):
            self.balance_while_a_target_dies()
            self.drain_a_broker_that_dies()

    def test_kafkas_tool_runs_our_plan(self):
        self.create_topic('ours', [[1, 2]] * 4)
        plan = self.ctl('reassign plan --balance --topic ours -o json').stdout

        self.kafka_tool('--execute --reassignment-json-file', plan)
        self.await_targets('ours', plan)

    def test_we_run_the_plan_of_kafkas_tool(self):
        self.create_topic('theirs', [[1, 2]] * 4)
        topics = json.dumps({'version': 1, 'topics': [{'topic': 'theirs'}]})
        plan = (
            self.kafka_tool('--generate --broker-list 3,4 --topics-to-move-json-file', topics)
            .strip()
            .splitlines()[-1]
        )

        self.ctl('reassign execute - --yes', stdin=plan)
        self.await_targets('theirs', plan)
        self.assertEqual(
            self.kafka_tool('--verify --preserve-throttles --reassignment-json-file', plan).count(
                'is completed'
            ),
            4,
        )


if __name__ == '__main__':
    if reason := apache_kafka.missing(apache_kafka.VERSION):
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
