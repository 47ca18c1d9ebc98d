"""Checks that a running cluster gains and loses AZs, and that a stopped layout can be edited without losing
data.
"""

import json
import pathlib
import shutil
import unittest

from harness import aws
from harness.control import status
from harness.server import Folder, Server, ripariumctl
from harness.waiting import attempts

RECORDS = ''.join(f'record {number}\n' for number in range(20))


class Layout(unittest.TestCase):
    def setUp(self):
        folder = Folder()
        self.addCleanup(folder.__exit__)
        self.folder = pathlib.Path(folder.path)
        self.document = self.folder / 'shop.riparium'
        self.data = str(self.folder / 'shop.data')

    def write_document(self, **brokers_by_az):
        azs = [
            {'name': az, 'brokers': [{'id': broker} for broker in brokers]}
            for az, brokers in brokers_by_az.items()
        ]
        self.document.write_text(json.dumps({'version': 1, 'name': 'shop', 'azs': azs}))

    def documented(self):
        return {
            az['name']: [broker['id'] for broker in az['brokers']]
            for az in json.loads(self.document.read_text())['azs']
        }

    def addresses(self):
        return {broker['id']: broker['address'] for broker in status(self.data)['brokers']}

    def edit(self, options, code=0):
        return ripariumctl('cluster', 'edit', self.document, *options.split(), code=code)

    def produce(self, server):
        server.ctl('topic', 'create', 'orders', '--partitions', 1)
        server.ctl('produce', 'orders', stdin=RECORDS)

    def assert_records_kept(self, server):
        self.assertEqual(server.ctl('consume', 'orders', '--from-beginning', '--max-messages', 20), RECORDS)

    def test_a_broker_moves_to_a_new_az_of_a_secured_cluster_and_survives_a_kill(self):
        self.write_document(a=[1], b=[2])
        server = Server(self.document, '--listeners', 'tls,scram').start()
        self.addCleanup(server.kill)
        self.produce(server)

        self.assertIn('--new-az', ripariumctl('broker', 'create', 'cc', '-d', self.data, code=1))
        self.assertIn(
            'not a space', ripariumctl('broker', 'create', 'c c', '--new-az', '-d', self.data, code=1)
        )
        server.ctl('broker', 'create', 'c', '--new-az')
        server.ctl('broker', 'delete', 2, '--yes')

        before = self.addresses()
        self.assertRegex(before[3], r'^127\.\d+\.3\.1:')
        self.assertEqual(self.documented(), {'a': [1], 'b': [], 'c': [3]})
        server.kill()

        self.assertIn('other addresses', self.edit('--remove-az b', code=1))
        with Server(self.document) as server:
            self.assertEqual(self.addresses(), before)
            self.assertEqual(
                [controller['az'] for controller in status(self.data)['controllers']], ['a', 'b', 'c']
            )
            self.assert_records_kept(server)

    def test_a_new_az_takes_faults_and_goes_with_its_last_broker(self):
        self.write_document(a=[1], b=[2], c=[3])
        with Server(self.document) as server:
            server.ctl('broker', 'create', 'd', '--new-az')
            server.ctl('fault', 'az', 'cut', 'd')
            for _ in attempts(lambda: rows):
                rows = status(self.data)
                if rows['brokers'][3]['state'] == 'fenced':
                    break

            server.ctl('broker', 'delete', 4, '--yes')
            rows = status(self.data)
            self.assertEqual(([az['name'] for az in rows['azs']], rows['faults']), (['a', 'b', 'c'], []))

            server.ctl('broker', 'create', 'e', '--new-az')  # It gets the same subnet, but not the cut.
            self.assertEqual(status(self.data)['brokers'][3]['state'], 'online')

    def test_a_second_az_does_not_lower_the_replication_factor(self):
        self.write_document(a=[1, 2, 3])
        with Server(self.document) as server:
            server.ctl('broker', 'create', 'b', '--new-az')

        with Server(self.document) as server:
            self.produce(server)
            self.assertEqual(status(self.data)['topics'][0]['replication_factor'], 3)

    def test_a_cluster_of_the_msk_api_keeps_its_azs(self):
        with aws.Account(str(self.folder / 'account')) as account:
            account.create('shop', Provisioned=aws.provisioned())
            data = account.data_dir('shop')
            self.assertIn(
                'Amazon MSK cannot', ripariumctl('broker', 'create', 'd', '--new-az', '-d', data, code=1)
            )
            ripariumctl('broker', 'delete', 1, '--yes', '-d', data, code=1)

        self.assertIn('UpdateBrokerCount', ripariumctl('cluster', 'edit', data, '--add-az', 'd', code=1))

    def test_a_stopped_encrypted_cluster_changes_only_its_empty_brokers(self):
        self.write_document(a=[1], b=[2])
        key = f'--master-key {self.folder}/master.key'
        self.edit('--add-az c --add-broker c')
        with Server(self.document, *key.split()) as server:
            self.produce(server)
            for _ in range(2):
                server.ctl('broker', 'create', 'a')
            self.assertIn('is running', self.edit('--add-broker a', code=1))

        files = (self.document, pathlib.Path(self.data, 'nodes.json'))
        before = [file.read_text() for file in files]
        self.assertIn('master key', self.edit('--remove-broker 4', code=1))
        for options, cause in (
            ('--remove-broker 1', 'broker delete 1'),
            ('--move-broker 1=b', 'Replace it'),
            ('--storage-gib 5', 'can only grow'),
            ('--add-broker x', '--add-az x'),
            ('--add-az a', 'Two AZs'),
            ('--remove-az c', 'still has broker 3'),
        ):
            self.assertIn(cause, self.edit(f'{key} --add-broker b {options}', code=1))
        self.assertEqual([file.read_text() for file in files], before)

        self.edit(f'{key} --remove-broker 4 --add-az d --move-broker 5=d --add-broker b')
        self.assertEqual(self.documented(), {'a': [1], 'b': [2, 6], 'c': [3], 'd': [5]})
        with Server(self.document, *key.split()) as server:
            self.assertEqual(list(self.addresses()), [1, 2, 3, 5, 6])
            self.assert_records_kept(server)
            # Broker 4 would be the sixth, if it were still registered.
            ripariumctl('topic', 'create', 'wide', '--replication-factor', 6, '-d', self.data, code=1)

    def test_a_hand_written_file_is_kept_and_a_damaged_metadata_log_hides_no_replica(self):
        self.document = self.folder / 'shop.yaml'
        text = '# Our cluster.\nname: shop\npreset: single\n'
        self.document.write_text(text)
        with Server(self.document) as server:
            self.produce(server)

        ripariumctl('cluster', 'edit', self.data, '--add-broker', 'a')
        with Server(self.document):
            self.assertEqual(list(self.addresses()), [1, 2])
        self.assertEqual(self.document.read_text(), text)

        shutil.rmtree(pathlib.Path(self.data, 'controller-101', '__cluster_metadata-0'))
        self.assertIn('holds 1 replica', self.edit('--remove-broker 1', code=1))


if __name__ == '__main__':
    unittest.main(warnings='ignore')
