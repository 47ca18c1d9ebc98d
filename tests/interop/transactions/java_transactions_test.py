"""Tests the Java transactional producer, which bumps its epoch with each transaction (KIP-890): a copy with
random aborts and a killed broker, and kafka-transactions.

The test is skipped (exit code 77) if Java, Maven or the network is unavailable. In CI (CI=true), it fails
instead.
"""

import json
import subprocess
import unittest

from harness import apache_kafka, clients, fault_harness
from harness.control import await_settled
from harness.server import die_with_parent, serve
from harness.transactions import producer, read

TIMEOUT = 120


def copier(server, source, target):
    return subprocess.Popen(
        apache_kafka.java(
            'org.apache.kafka.tools.TransactionalMessageCopier',
            '--broker-list',
            server.bootstrap,
            '--input-topic',
            source,
            '--input-partition',
            '0',
            '--output-topic',
            target,
            '--transactional-id',
            f'copy-{source}',
            '--consumer-group',
            f'copies-of-{source}',
            '--transaction-size',
            '20',
            '--enable-random-aborts',
            '--use-group-metadata',
        ),
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
        preexec_fn=die_with_parent,
    )


class JavaTransactions(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls)

    def transactions(self, *args):
        return apache_kafka.tool(self.server.bootstrap, 'TransactionsCommand', *args)

    def test_a_copy_with_aborts_is_exact_while_a_broker_is_killed(self):
        total = 5000
        fault_harness.create(self.server, 'java-input', 1, 3)
        fault_harness.create(self.server, 'java-output', 1, 3)
        clients.Confluent.produce(
            self.server, 'java-input', [(None, b'%d' % number, []) for number in range(total)]
        )

        copy = copier(self.server, 'java-input', 'java-output')
        killed = None
        for line in copy.stdout:
            progress = json.loads(line)
            if killed is None and progress.get('consumed', 0) > total // 4:
                killed = '2'
                fault_harness.run_ctl(self, self.data_dir, 'fault', 'broker', 'kill', killed)

        self.assertEqual(copy.wait(TIMEOUT), 0, copy.stderr.read()[-3000:])
        copy.stdout.close()
        copy.stderr.close()

        self.assertIsNotNone(killed)
        fault_harness.run_ctl(self, self.data_dir, 'fault', 'broker', 'start', killed)
        await_settled(self.data_dir)

        values = read(self.server, 'java-output', 0, total)
        self.assertEqual([int(value) for value in values], list(range(total)))

        described = dict(
            zip(
                *(
                    line.split()
                    for line in self.transactions(
                        'describe', '--transactional-id', 'copy-java-input'
                    ).splitlines()[:2]
                )
            )
        )
        self.assertIn('Complete', described['TransactionState'])
        self.assertGreater(
            int(described['ProducerEpoch']), total // 20, 'each transaction has an epoch of its own'
        )

    def test_the_tool_for_transactions_lists_and_describes(self):
        fault_harness.create(self.server, 'listed', 1, 3)
        writer = producer(self.server, 'seen-by-java')
        writer.begin_transaction()
        writer.produce('listed', b'1', partition=0)
        writer.flush(TIMEOUT)
        self.assertRegex(self.transactions('list'), r'seen-by-java\s+\d+\s+\d+\s+Ongoing')
        self.assertRegex(
            self.transactions('describe', '--transactional-id', 'seen-by-java'), 'Ongoing.*listed-0'
        )
        self.assertRegex(
            self.transactions('describe-producers', '--topic', 'listed', '--partition', '0'), r'\d+\s+0\s'
        )
        writer.commit_transaction(TIMEOUT)


if __name__ == '__main__':
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
