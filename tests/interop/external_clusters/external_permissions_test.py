"""Runs every command against Apache Kafka as a principal that may only read one topic. Each works, or says at
once what is not permitted.

The window's pages show the rows of `status`, and send the same session commands.
"""

import os
import pathlib
import re
import time
import unittest

from harness import apache_kafka
from harness.server import Folder, Server, run_cli
from harness.waiting import until

HOST = '127.201.0.1'
SETTINGS = {
    'listeners': f'PLAINTEXT://{HOST}:9092,CONTROLLER://{HOST}:9093,SASL_PLAINTEXT://{HOST}:9096',
    'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,'
    'SASL_PLAINTEXT:SASL_PLAINTEXT',
    'sasl.enabled.mechanisms': 'PLAIN',
    'super.users': 'User:ANONYMOUS',
    'log.cleaner.dedupe.buffer.size': 4 << 20,
    'listener.name.sasl_plaintext.plain.sasl.jaas.config': (
        'org.apache.kafka.common.security.plain.PlainLoginModule required user_reader="secret";'
    ),
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
}
# A request that Kafka never answers times out after 30 s.
MAX_SECONDS = 20


def needs(permission):
    return 1, f'needs the permission {permission}'


NO_REGISTRY, NO_CONNECT, NO_SQL = (
    (1, 'no running schema registry'),
    (1, 'no Kafka Connect workers'),
    (1, 'no SQL server'),
)
# Maps a command line to its exit code, and to a pattern in its output.
EXPECTED = {
    'status': (0, r'(?s)unknown.*1 topic.*Cannot read log sizes: .*Describe on the cluster'),
    'cluster events': (2, 'Pass --follow'),
    'cluster changes': (0, '(?i)change'),
    'cluster undo 999': (1, 'No change 999'),
    'broker list': (0, 'online'),
    'metrics top --once': (0, 'shared'),
    'metrics': (0, r'GlobalTopicCount +1'),
    'metrics history GlobalTopicCount': (0, 'TIME'),
    'alarm create few --metric GlobalTopicCount --below 1': (0, 'few'),
    'alarm list': (0, 'few'),
    'alarm delete few --yes': (0, 'few'),
    'alarm recommended': (0, 'Restored'),
    'context test reader': (0, 'DescribeConfigs on the topics'),
    'dump': (0, r'(?s)name: shared.*SCRAM users cannot be read'),
    'apply -f topics.yaml': (1, 'configs of topic shared cannot be read.*TOPIC_AUTHORIZATION_FAILED'),
    'cluster compare reader topics.yaml': (1, 'configs of 1 of the topics cannot be read'),
    'cluster clone --from reader clone.yaml --records 5': (0, 'Cloned 1 topic and 1 record'),
    'copy --from reader --to local --topic .* --groups': (0, 'matches: 1 record'),
    'copy --from reader --to local --topic shared --acls': (1, 'CLUSTER_AUTHORIZATION_FAILED'),
    'copy --from local --to reader --topic own': (1, 'TOPIC_AUTHORIZATION_FAILED'),
    'topic list': (0, 'shared'),
    'topic describe shared': (0, r'(?s)at most 1 record.*DescribeConfigs on the topic'),
    'topic describe hidden': needs('Describe on the topic'),
    'topic fields shared': (0, '1 record'),
    'topic summarize shared --by partition': (0, '1 record'),
    'topic compare shared hidden --by value': (1, 'hidden: Not authorized'),
    'topic create new': needs('Create on the topic'),
    'topic alter shared --partitions 2': needs('Alter on the topic'),
    'topic delete shared --yes': needs('Delete on the topic'),
    'topic delete-records shared -p 0 --offset 1 --yes': needs('Delete on the topic'),
    'topic trace shared --key k': (0, 'shared|1 topic'),
    'topic send-back hidden --all --yes': needs('(Describe|Read)'),
    'template list': (0, 'sample-orders'),
    'template describe sample-orders': (0, 'orders'),
    'template save own --value text': (0, 'own'),
    'template delete own --yes': (0, 'own'),
    'produce shared': needs('Write on the topic'),
    'consume shared': (0, 'record'),
    'consume hidden': (1, 'hidden: Not authorized'),
    'consume shared -g billing': (1, 'billing: Group authorization failed'),
    'workload run shared --duration 3s': (1, 'authorization failed'),
    'group list': (0, 'only the groups on which you have the permission Describe'),
    'group describe billing': needs('Describe on the group'),
    'group delete-offsets billing --topic shared --yes': needs('(Describe|Delete) on the group'),
    'config describe group billing': needs('DescribeConfigs on the group'),
    'group delete billing --yes': needs('Delete on the group'),
    'group reset billing --topic shared --to-latest --yes': needs('Describe on the group'),
    'config describe topic shared': needs('DescribeConfigs on the topic'),
    'config describe broker 1': needs('DescribeConfigs on the cluster'),
    'config set topic shared max.message.bytes=2000000': needs('AlterConfigs on the topic'),
    'config unset topic shared max.message.bytes': needs('AlterConfigs on the topic'),
    'quota list': needs('DescribeConfigs on the cluster'),
    'quota set --user bob producer_byte_rate=1MB/s': needs('AlterConfigs on the cluster'),
    'quota unset --user bob producer_byte_rate': needs('AlterConfigs on the cluster'),
    'transaction list': (0, 'only the transactional IDs on which you have the permission Describe'),
    'transaction abort checkout --yes': needs('Write on the transactional ID'),
    'transaction find-hanging': (0, 'no hanging transactions'),
    'transaction abort-hanging shared 0 --yes': (1, 'no hanging transaction'),
    'acl allow --principal bob --operation read --topic shared': needs('Alter on the cluster'),
    'acl list': needs('Describe on the cluster'),
    'acl delete --principal reader --yes': needs('Describe on the cluster'),
    'acl test --principal reader --operation read --topic shared': needs(
        'Describe and DescribeConfigs on the cluster'
    ),
    'user list': needs(
        'Describe on the cluster'
    ),  # Kafka 4.3 does not answer a denied request for all users.
    'user create carol': needs('Describe on the cluster'),
    'user password bob': needs('Describe on the cluster'),
    'user delete bob --yes': needs('Alter on the cluster'),
    'topic elect-leaders': needs('Alter on the cluster'),
    'reassign shared 0 1': needs('Alter on the cluster'),
    **{f'reassign {verb}': (1, 'Describe') for verb in ('list', 'cancel')},
    **{
        f'reassign {verb}': (1, '(?i)no (failed or incomplete )?plan')
        for verb in ('pause', 'resume', 'revert', 'dismiss')
    },
    'reassign plan --balance': (0, 'Cannot read log sizes: .*Describe on the cluster'),
    'cluster what-if --broker 1': (0, 'goes offline: 1 partition'),
    'reassign execute -': (1, 'JSON'),
    **{
        f'schema {line}': NO_REGISTRY
        for line in ('list', 'describe s', 'register s s.avsc', 'delete s --yes', 'config')
    },
    'schema check s s.avsc': (2, NO_REGISTRY[1]),
    **{
        f'connector {line}': NO_CONNECT
        for line in (
            'list',
            'classes',
            'create c -c connector.class=C',
            'update c -c a=b',
            'describe c',
            'pause c',
            'stop c',
            'resume c',
            'restart c',
            'offsets c',
            'delete c',
        )
    },
    **{f'sql {line}': NO_SQL for line in ('-e show', 'diagnose Q', 'infer shared')},
}


class ReaderOfOneTopic(unittest.TestCase):
    def test_every_command_that_takes_a_context_is_listed(self):
        commands = re.findall(r'(?m)^  ([a-z-]+(?: [a-z-]+)?)(?=[ |])', run_cli('help', 'all').stdout)
        external = [
            command
            for command in commands
            if re.search(r'Select .*--context', run_cli(*command.split(), '--help').stdout)
        ]
        self.assertIn('user list', external)
        self.assertEqual(
            [
                command
                for command in external
                if not any(f'{line} '.startswith(f'{command} ') for line in EXPECTED)
            ],
            [],
        )

    def test_every_command_works_or_names_the_missing_permission(self):
        folder = pathlib.Path(self.enterContext(Folder()))
        self.enterContext(apache_kafka.broker(SETTINGS, HOST))
        local = self.enterContext(Server('--preset', 'single', '--data-dir', folder / 'local')).ready[
            'data_dir'
        ]

        run_cli('topic', 'create', 'own', '-d', local)
        for line in (
            'topic create shared:1 hidden:1',
            'produce shared',
            'acl allow --principal reader --operation read --topic shared',
        ):
            run_cli(*line.split(), '-b', f'{HOST}:9092', stdin='record\n')

        (folder / 'topics.yaml').write_text(
            'topics: [{name: shared, config: {retention.ms: 1000000}}, {name: new}]'
        )
        (folder / 's.avsc').write_text('"int"')
        (folder / 'client.properties').write_text(
            f'bootstrap.servers={HOST}:9096\nsecurity.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n'
            'sasl.username=reader\nsasl.password=secret\n'
        )
        run_cli(
            'context', 'create', 'reader', '--command-config', folder / 'client.properties', '--read-write'
        )
        until(
            lambda: 'shared' in run_cli('topic', 'list', '--context', 'reader').stdout, 'the ACL is in force'
        )

        for line, (code, pattern) in EXPECTED.items():
            with self.subTest(line):
                started = time.monotonic()
                done = run_cli(
                    *(local if word == 'local' else word for word in line.split()),
                    code=code,
                    stdin='text\n',
                    cwd=folder,
                    env={**os.environ, 'RIPARIUM_CONTEXT': 'reader'},
                )

                self.assertLess(time.monotonic() - started, MAX_SECONDS)
                self.assertRegex(done.stdout + done.stderr, pattern)
                self.assertNotIn('org.apache.kafka', done.stderr)


if __name__ == '__main__':
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main()
