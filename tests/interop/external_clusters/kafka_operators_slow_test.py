"""Drains a broker of Apache Kafka that has two volumes, ACLs and a second operator, over SCRAM and TLS, under
an acks=all producer.
"""

import os
import shutil
import subprocess
import sys
import unittest

from harness import apache_cluster, apache_kafka, plan_case
from harness.plan_case import plan_file
from harness.server import run_cli
from harness.waiting import until, until_equal

VOLUME_BYTES = 200 << 20
SLOW = '--throttle 40kB/s --moves-per-broker 1'


class KafkaWithVolumes(apache_cluster.ApacheCluster):
    """Broker 3 has two small volumes."""

    def volumes(self):
        return [self.folder / name for name in ('left', 'right')]

    def node_settings(self, node):
        if node != 3:
            return super().node_settings(node)

        for volume in self.volumes():
            volume.mkdir()
            subprocess.run(
                ['mount', '-t', 'tmpfs', '-o', f'size={VOLUME_BYTES}', 'tmpfs', volume], check=True
            )
        return {
            **super().node_settings(node),
            'metadata.log.dir': self.folder / 'metadata',
            'log.dirs': ','.join(f'{volume}/logs' for volume in self.volumes()),
        }


class OperatorsOnApacheKafka(plan_case.PlanTest):
    def setUp(self):
        settings = {
            'auto.leader.rebalance.enable': 'false',
            'min.insync.replicas': 2,
            'log.segment.delete.delay.ms': 1000,
        }
        self.kafka = self.enterContext(
            KafkaWithVolumes(racks=('a', 'b', 'a', 'b', 'c'), network='127.202.8', settings=settings)
        )
        self.addCleanup(subprocess.run, ['umount', '--lazy', *self.kafka.volumes()], check=True)
        self.bootstrap = self.kafka.bootstrap()
        self.cluster = '--command-config', self.kafka.client_file('scram')

    def kafka_tool(self, options):
        file = self.kafka.folder / 'theirs.json'
        file.write_text(plan_file('secret', [[1, 4]]))
        return apache_kafka.tool(
            self.bootstrap,
            'reassign.ReassignPartitionsCommand',
            *options.split(),
            '--reassignment-json-file',
            str(file),
        )

    def rates(self, broker):
        return apache_kafka.tool(
            self.bootstrap, 'kafka.admin.ConfigCommand', '--describe', '--broker', str(broker)
        )

    def fill(self, *shares):
        for volume, share in zip(self.kafka.volumes(), shares):
            (volume / 'other').write_bytes(bytes(int(share * VOLUME_BYTES)))

    def keep_off_full_volumes(self, plan):
        self.fill(0.96, 0)
        self.assertRegex(self.ctl('broker list').stdout, r'left/logs: .*\(96%\)\n.*right/logs: .*\(0%\)')
        self.assertIn(
            'left/logs of broker 3', self.ctl('reassign execute - --yes', stdin=plan, code=1).stderr
        )

        self.fill(0, 0)
        process = self.execute_in_background(plan, SLOW)
        self.fill(0.93, 0.93)
        self.assertRegex(self.outcome(process)[1], 'is incomplete.*would fill .* of broker 3')
        self.assertTrue(all(shutil.disk_usage(volume).free > 5e6 for volume in self.kafka.volumes()))
        self.fill(0, 0)

    def leave_the_other_throttle(self, plan):
        self.execute_in_background(plan, SLOW)
        self.kafka_tool('--execute --additional --throttle 54321')
        until_equal(lambda: self.plan()['actual_throttle'], 54321)

        self.ctl('reassign cancel --yes')
        self.assertIn('rate=54321', self.rates(1))
        self.assertIn(
            'a partition that ACLs hide', self.ctl('reassign execute - --yes', stdin=plan, code=1).stderr
        )

        self.kafka_tool('--cancel')
        self.ctl(
            'config unset topic orders leader.replication.throttled.replicas '
            'follower.replication.throttled.replicas'
        )

    def keep_min_isr(self):
        self.create_topic('fragile', [[2, 4]], megabytes=20)
        process = self.execute_in_background(plan_file('fragile', [[5, 3]]), SLOW)
        for node in 3, 4:
            self.kafka.kill(node)
        self.ctl('reassign resume --throttle 50MB/s --no-wait')
        until(
            lambda: sorted(self.partitions('fragile')[0]['isr']) == [2, 5],
            'one old and one new replica are in sync',
            120,
        )

        self.assertIn('below min.insync.replicas', self.ctl('reassign cancel --yes', code=1).stderr)
        self.ctl('produce fragile', stdin='accepted')

        self.kafka.start(3, 4)
        self.assertIn('cancelled', self.outcome(process)[1])
        until(lambda: 'broker_lost' not in self.problems(), 'the brokers are back')

    def test_no_step_does_harm_and_no_record_is_lost(self):
        self.create_topic('orders', [[1, 2]] * 2, megabytes=20)
        self.create_topic('secret', [[1, 2]], megabytes=20)
        run_cli(
            'acl',
            'allow',
            '--principal',
            'owner',
            '--operation',
            'all',
            '--topic',
            'secret',
            '-b',
            self.bootstrap,
        )
        until(lambda: '2 replicas are not visible' in self.ctl('status').stdout, 'the ACL hides the topic')
        plan = self.ctl('reassign plan --drain 1 --exclude-broker 5 -o json').stdout

        with self.losing_no_record('orders'):
            self.keep_off_full_volumes(plan)
            self.leave_the_other_throttle(plan)
            self.keep_min_isr()
            self.assertRegex(
                self.ctl('reassign execute - --yes', stdin=plan, code=1).stderr,
                'incomplete, with 2 of 2 .*Broker 1 keeps 1 replica',
            )

        self.await_no_throttle('orders', range(1, 6))


if __name__ == '__main__':
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    if not os.environ.get('HAS_OWN_MOUNTS'):
        os.execvpe(
            'unshare',
            ['unshare', '--map-root-user', '--mount', sys.executable, *sys.argv],
            {**os.environ, 'HAS_OWN_MOUNTS': '1'},
        )
    unittest.main(warnings='ignore')
