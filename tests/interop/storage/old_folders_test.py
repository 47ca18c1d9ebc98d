"""Folders that an older build wrote still open, with everything in them. tests/data/old_folders/write.py wrote them."""
import json
import pathlib
import shutil
import tarfile
import time
import unittest

from harness import aws
from harness.raw_client import ctl_output
from harness.server import ROOT, Folder, Server
from harness.waiting import until

RECORDS = [f'record {number}' for number in range(30)]


def without_new_members(now, before):
    """A response may have gained members since the older build."""
    if isinstance(now, dict) and isinstance(before, dict):
        return {key: without_new_members(value, before[key]) for key, value in now.items() if key in before}
    if isinstance(now, list) and isinstance(before, list) and len(now) == len(before):
        return list(map(without_new_members, now, before))
    return now


class OldFolders(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        folder = Folder()
        self.addCleanup(folder.__exit__)
        self.root = pathlib.Path(folder.path)
        with tarfile.open(ROOT / 'tests/data/old_folders/version-1.tar.gz') as archive:
            archive.extractall(self.root)
        # A CA is valid for ten years. Without its folder, a cluster or an account creates a new one.
        for certificate in list(self.root.rglob('security/ca.pem')):
            if time.time() - certificate.stat().st_mtime > 9 * 365 * 86400:
                shutil.rmtree(certificate.parent)

    def assert_can_log_in(self, bootstrap, ca_file):
        self.assertIsNone(aws.round_trip(bootstrap, 'logins', **{
            'security.protocol': 'SASL_SSL', 'ssl.ca.location': str(ca_file), 'sasl.mechanism': 'SCRAM-SHA-512',
            'sasl.username': 'alice', 'sasl.password': 'alice-secret'}))

    def test_a_cluster_has_its_topics_records_group_user_and_acls(self):
        data = str(self.root / 'cluster')
        with Server('--data-dir', data) as server:
            self.assertCountEqual(ctl_output(data, 'consume', 'orders').splitlines(), RECORDS)
            self.assertEqual(ctl_output(data, 'consume', 'prices', '--format', '%k=%s'), 'tea=3')
            self.assertIn('compact', ctl_output(data, 'config', 'describe', 'topic', 'prices'))
            self.assertRegex(ctl_output(data, 'acl', 'list'), r'(?s)(?=.*User:alice)(?=.*User:mallory)')
            ctl_output(data, 'produce', 'orders', stdin='new\n')
            self.assertEqual(ctl_output(data, 'consume', 'orders', '--group', 'billing', '--count', 1), 'new')
            ctl_output(data, 'topic', 'create', 'logins:1:1')
            self.assert_can_log_in(f'{server.address()[0]}:9096', f'{data}/security/trusted.pem')

    def test_an_account_responds_as_before_and_resumes_its_work(self):
        before = json.loads((self.root / 'responses.json').read_text())
        with aws.Account(str(self.root / 'account')) as account:
            arns = {info['ClusterName']: info['ClusterArn'] for info in account.kafka.list_clusters_v2()['ClusterInfoList']}
            account.active(arns['orders'])
            storage = account.active(arns['backup'])['Provisioned']['BrokerNodeGroupInfo']['StorageInfo']
            self.assertEqual(storage, {'EbsStorageInfo': {'VolumeSize': 20}})
            operations = account.kafka.list_cluster_operations(ClusterArn=arns['backup'])['ClusterOperationInfoList']
            self.assertEqual([item['OperationState'] for item in operations], ['UPDATE_COMPLETE'])

            # The replicator continues where it stopped, in the encrypted cluster.
            ctl_output(account.data_dir('orders'), 'produce', 'orders', stdin='new\n')
            copies = until(lambda: 'new' in (read := ctl_output(account.data_dir('backup'), 'consume', 'orders').splitlines()) and read, 'the copy')
            self.assertEqual(copies, [*RECORDS, 'new'])
            replicator = account.kafka.list_replicators()['Replicators'][0]['ReplicatorArn']
            until(lambda: 'StateInfo' not in account.kafka.describe_replicator(ReplicatorArn=replicator), 'it reports no problem')

            for *call, response in before['responses']:
                with self.subTest(call=call[:2]):
                    now = account.stable_response(*call)
                    if call[1] == 'GetRates':  # The edited rate stays, and list prices fill the gaps.
                        rates = {row['item']: row.get('rate') for row in now['rates']}
                        self.assertEqual((rates['serverless-cluster-hour'], rates['kafka.m5.large']), (0.25, 0.21))
                    else:
                        if call[1] == 'list_policies':
                            now['Policies'] = [policy for policy in now['Policies'] if ':aws:policy/' not in policy['Arn']]
                        self.assertEqual(without_new_members(now, response), response)
            self.assertTrue(account.client('kafka', before['keys']['kept']).list_clusters_v2()['ClusterInfoList'])
            self.assertEqual(aws.expect_error(account.client('kafka', before['keys']['deleted']).list_clusters_v2)[0], 403)
            ctl_output(account.data_dir('orders'), 'topic', 'create', 'logins:1:2')
            self.assert_can_log_in(account.brokers(arns['orders'], 'SaslScram'), account.ca_file)


if __name__ == '__main__':
    unittest.main()
