"""A Kafka Streams word count with exactly_once_v2 runs through failures, with the classic protocol and with
the streams protocol (KIP-1071). Each word's counts must be 1, 2, 3 ... without duplicates.
"""

import collections
import re
import unittest

from harness import apache_kafka
from harness import fault_harness
from harness.long_run import long_run_only
from harness.server import Folder, ripariumctl, serve
from harness.waiting import until, until_equal
from harness.word_count import LINES, STREAMS, TIMEOUT, WORDS, WordCount


def ask(instance, line):
    print(line, file=instance.stdin, flush=True)
    return instance.stdout.readline().strip()


class Streams(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(
            cls,
            '--preset',
            'ha',
            '--config',
            'group.streams.min.session.timeout.ms=6000',
            '--config',
            'group.streams.session.timeout.ms=6000',
        )

    def test_every_word_is_counted_once_though_the_application_is_killed_and_then_changes_its_protocol(self):
        app, folder = WordCount(self, self.server, 'words'), self.enterContext(Folder())

        app.write()
        running = app.start(folder=folder)
        app.read(LINES // 2)  # Kill it while it is still processing.
        running.kill()
        running.wait()

        app.write()
        running = app.start(folder=folder)
        app.check()

        ask(running, 'close')
        until_equal(lambda: app.summary()[:2], ('classic', 'Empty'), TIMEOUT)

        app.write()
        app.start(STREAMS, folder=folder)
        app.check()
        self.assertEqual(app.summary()[0], 'streams')

    @long_run_only
    def test_a_streams_group_with_standbys_survives_its_coordinator_and_an_instance(self):
        app = WordCount(self, self.server, 'pair')
        apache_kafka.tool(
            self.server.bootstrap,
            'kafka.admin.ConfigCommand',
            '--alter',
            '--group',
            'pair',
            '--add-config',
            'streams.num.standby.replicas=1',
        )
        first, second = (app.start(STREAMS, f'application.server=localhost:{port}') for port in (1, 2))
        app.write()
        app.check()
        until_equal(lambda: app.summary()[:3], ('streams', 'Stable', 2), TIMEOUT)
        until_equal(
            lambda: {ask(instance, word) for instance in (first, second) for word in WORDS},
            {'1 [2]', '2 [1]'},
            TIMEOUT,
        )
        self.assertEqual(
            len(
                re.findall(
                    r'ACTIVE: 0:\[\d\]; 1:\[\d\];\s+STANDBY: 1:\[\d\]',
                    members := app.tool('--describe', '--members'),
                )
            ),
            2,
            members,
        )
        owners = app.owners()
        self.assertEqual(
            set(owners),
            {
                (topic, partition)
                for topic in ('pair-lines', 'pair-totals-repartition')
                for partition in range(2)
            },
        )
        self.assertEqual(sorted(collections.Counter(owners.values()).values()), [2, 2])
        until(
            lambda: re.search(rf'pair-lines +0 +{LINES} ', app.tool('--describe', '--offsets', '--verbose')),
            'the offset is committed',
        )
        changelog = apache_kafka.tool(
            self.server.bootstrap, 'TopicCommand', '--describe', '--topic', 'pair-totals-changelog'
        )
        self.assertRegex(changelog, 'PartitionCount: 2.*cleanup.policy=compact')

        coordinator = str(fault_harness.coordinator(self.server, 'pair'))
        app.write()
        fault_harness.run_ctl(self, self.data_dir, 'fault', 'broker', 'kill', coordinator)
        app.write()
        app.check()
        self.assertEqual(app.owners(), owners, 'the new coordinator has moved no task')
        fault_harness.run_ctl(self, self.data_dir, 'fault', 'broker', 'start', coordinator)

        app.write()
        first.kill()
        app.write()
        app.check()
        until_equal(lambda: {ask(second, word) for word in WORDS}, {'2 []'}, TIMEOUT)
        ask(second, 'close')
        until_equal(lambda: app.summary()[:3], ('streams', 'Empty', 0), TIMEOUT)
        app.ctl('reset', 'pair', '--topic', 'pair-lines', '--to-offset', '7', '--yes')
        self.assertRegex(app.ctl('describe', 'pair'), rf'pair-lines +0 +7 +{5 * LINES} +{5 * LINES - 7}')
        app.tool('--delete', '--delete-all-internal-topics')
        self.assertIsNone(app.summary())
        until(
            lambda: 'pair-totals' not in ripariumctl('--data-dir', self.data_dir, 'topic', 'list', '--names'),
            'the internal topics are deleted',
        )


if __name__ == '__main__':
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
