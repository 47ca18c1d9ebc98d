"""Scripts depend on the JSON of ripariumctl, so no key of data/cli_json.txt may disappear or change its type.

RIPARIUM_REGENERATE=1 rewrites that file. Review the difference, and leave out keys that appear only for a
moment. A released key cannot be dropped this way: see released_names_test.py.
"""

import json
import os
import re
import unittest

import confluent_kafka

from harness import kafka_connect, streaming_sql
from harness.deployment import Deployment
from harness.public_names import CLI_JSON, json_names
from harness.server import Server, ripariumctl
from harness.waiting import until_equal


def printed_shape(command, arguments):
    return json_names(command, ripariumctl(*command.split(), *arguments, '-o', 'json'))


class JsonOutput(unittest.TestCase):
    def create_one_of_everything(self):
        """Returns the arguments of each command."""
        streaming_sql.install()
        os.environ['XDG_CACHE_HOME'] = kafka_connect.install()

        shop = Deployment(self)
        os.environ['XDG_CONFIG_HOME'] = str(shop.folder / 'config')
        shop.create_topic()
        shop.produce()
        shop.enable_services()
        shop.create_pipelines()
        shop.await_delivery()

        for line in (
            'quota set --client-id idle producer_byte_rate=1MB/s',
            'acl allow --principal bob --operation read --topic other',
            'workload consume orders --group generated',
            'user create bob',
            'fault rule create --api Produce --topic other --error NOT_ENOUGH_REPLICAS',
            f'certificate issue --name CN=app --out {shop.folder}/app',
            'alarm create lag --metric SumOffsetLag --above 1000',
        ):
            shop.ctl(*line.split())

        bootstrap = json.loads(shop.ctl('status', '-o', 'json'))['cluster']['bootstrap']
        confluent_kafka.Producer(
            {'bootstrap.servers': bootstrap, 'transactional.id': 'idle'}
        ).init_transactions(120)
        shop.ctl('consume', 'orders', '-g', os.fsdecode(b'not-utf-8-\xff'), '-n', '1')
        ripariumctl('context', 'create', 'shop', '-b', bootstrap)

        untiered = self.enterContext(Server('--preset', 'single'))
        untiered.ctl('cluster', 'snapshot', 'create')

        cluster, account = ['-d', shop.data_dir], ['--account', shop.account.folder]
        listed = (
            'topic group quota transaction acl user schema connector broker client workload certificate '
            'metrics alarm reassign template'
        )
        return {
            **{f'{name} list': cluster for name in (*listed.split(), 'fault rule')},
            **{f'{name} list': account for name in ('aws function', 'aws mapping', 'aws firehose')},
            **{
                f'{name} list': []
                for name in ('cluster', 'context', 'connect plugin', 'components', 'scenario', 'lab')
            },
            'scenario describe': ['patching'],
            'lab describe': ['keys'],
            'template describe': ['sample-orders', *cluster],
            'cluster key list': [*cluster, '--master-key', next((shop.folder / 'account/keys').iterdir())],
            'cluster snapshot list': ['-d', untiered.ready['data_dir']],
            'approval list': [shop.data_dir],
            'context describe': ['shop'],
            'status': ['--partitions', *cluster],
            'topic describe': ['orders', *cluster],
            'group describe': ['connect-sink', *cluster],
            'config describe': ['topic', 'orders', *cluster],
            'connector describe': ['sink', *cluster],
            'cluster tiered-storage describe': cluster,
            'schema describe': ['--id', '1', *cluster],
            'aws mapping describe': ['handler', *account],
            'aws firehose describe': ['archive', *account],
        }

    def test_every_list_and_describe_command_keeps_its_keys(self):
        commands = self.create_one_of_everything()
        self.assertCountEqual(
            commands,
            re.findall(r'(?m)^  ((?:[a-z-]+ )*(?:list|describe|status))\b', ripariumctl('help', 'all')),
        )

        def printed():
            return set().union(*(printed_shape(*each) for each in commands.items()))

        if os.environ.get('RIPARIUM_REGENERATE'):
            CLI_JSON.write_text(''.join(line + '\n' for line in sorted(printed())))
        golden = set(CLI_JSON.read_text().splitlines())
        self.assertCountEqual(commands, {re.match(r'[a-z -]+(?= )', line)[0] for line in golden})
        until_equal(lambda: golden - printed(), set())


if __name__ == '__main__':
    unittest.main()
