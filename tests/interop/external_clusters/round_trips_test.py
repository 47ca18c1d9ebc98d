"""The number of requests of a command does not grow with the number of topics and groups."""

import collections
import json
import os
import unittest
from unittest import mock

from harness import ctl_case, large_cluster
from harness.server import Folder, Server, run_cli, temporary_state_dir
from harness.waiting import until

COUNT, MAX_REQUESTS = 150, 100


class LargeCluster(ctl_case.CtlTest):
    replicas = 1

    @classmethod
    def setUpClass(cls):
        cls.enterClassContext(mock.patch.dict(os.environ, XDG_CONFIG_HOME=temporary_state_dir()))
        cls.folder = cls.enterClassContext(Folder())
        server = cls.enterClassContext(Server('--preset', 'ha', '--data-dir', cls.folder))
        cls.topics, cls.groups = large_cluster.populate(server.bootstrap, COUNT, COUNT, replicas=cls.replicas)

        cls.proxy = cls.enterClassContext(large_cluster.CountingProxy())
        run_cli(
            'context',
            'create',
            'far',
            '-b',
            server.bootstrap,
            '--socks-proxy',
            cls.proxy.address,
            '--read-write',
        )

    def counted(self, line, *arguments, code=0):
        self.proxy.requests.clear()
        done = self.ctl(line, *arguments, code=code)
        self.assertLess(
            len(self.proxy.requests),
            MAX_REQUESTS,
            f'{line}: {collections.Counter(self.proxy.requests)} by API key',
        )
        return done

    def remote(self, line, *arguments, code=0):
        return self.counted(f'{line} --context far', *arguments, code=code)

    def lags(self, line='group list', *arguments):
        return {
            row['group']: row['lag'] for row in json.loads(self.remote(f'{line} -o json', *arguments).stdout)
        }


class Healthy(LargeCluster):
    def test_groups_are_listed_and_described(self):
        self.assertEqual(self.lags(), dict.fromkeys(self.groups, 1))
        self.assertEqual(self.lags('group describe', *self.groups), dict.fromkeys(self.groups, 1))

    def test_a_group_of_all_topics_is_reset_and_described(self):
        self.remote('group reset wide --to-datetime 1h --yes', *(f'--topic={name}' for name in self.topics))
        self.addCleanup(self.remote, 'group delete wide --yes')
        self.assertEqual(self.lags('group describe wide'), {'wide': COUNT})

    def test_topics_are_described(self):
        described = json.loads(self.remote('topic describe -o json', *self.topics).stdout)
        self.assertEqual([topic['partition_details'][0]['end_offset'] for topic in described], [1] * COUNT)

    def test_the_whole_cluster_is_read(self):
        for line in ('topic list', 'dump', 'transaction list', 'transaction find-hanging'):
            with self.subTest(line):
                self.remote(line)

    def test_topics_and_acls_are_created_and_deleted(self):
        names = [f'new-{name}' for name in self.topics]
        self.assertEqual(self.remote('topic create -r 1', *names).stderr.count('Created topic'), COUNT)
        self.assertEqual(
            self.remote('topic delete --yes missing', *names, code=1).stderr.count('Deleted topic'), COUNT
        )

        self.remote('acl allow --principal bob --operation read', *(f'--topic={name}' for name in names))
        self.remote('acl delete --principal bob --yes')

    def test_a_plan_throttles_its_topics_together(self):
        describe_configs, incremental_alter_configs = 32, 44
        path = os.path.join(temporary_state_dir(), 'drain.json')
        with open(path, 'w') as file:
            file.write(
                self.ctl(
                    'reassign plan --context far --drain 1 -o json',
                    *(f'--topic={name}' for name in self.topics),
                ).stdout
            )

        self.proxy.requests.clear()
        self.assertIn('Completed', self.ctl('reassign execute --context far --yes', path).stderr)
        requests = collections.Counter(self.proxy.requests)
        self.assertLess(
            max(requests[describe_configs], requests[incremental_alter_configs]), COUNT / 3, requests
        )

    def test_the_source_of_a_copy_is_read(self):
        target = self.enterContext(Folder())
        with Server('--preset', 'single', '--data-dir', target):
            self.counted(f'copy --from far --to {target} --topic topic-.* --groups')
            self.assertEqual([row['lag'] for row in self.json(f'group list -d {target}')], [1] * COUNT)


class WithADeadBroker(LargeCluster):
    replicas = 3

    def test_commands_stay_short_and_report_the_offline_partition(self):
        self.remote('topic create solo:3:1')
        self.remote('group reset partial --topic solo --to-earliest --yes')
        self.ctl(f'fault broker kill 2 -d {self.folder}')
        until(lambda: '1 offline' in self.ctl('topic list --context far').stdout, 'the broker is fenced')

        self.assertEqual(self.remote('topic list').stdout.count('1 under-replicated  '), COUNT)
        until(
            lambda: self.ctl('group list --context far', code=None).stdout.count('group-') == COUNT,
            'the groups have moved',
        )
        self.assertEqual(self.lags(), {**dict.fromkeys(self.groups, 1), 'partial': None})

        hanging = self.remote('transaction find-hanging', code=1)
        self.assertRegex(
            hanging.stderr, r'1 partition could not be checked: solo-\d \(LEADER_NOT_AVAILABLE\)'
        )
        self.assertNotIn('There are no hanging', hanging.stdout)

        deleted = self.remote('group delete --yes missing', *self.groups, code=1)
        self.assertIn('There is no group missing', deleted.stderr)
        self.assertEqual(list(self.lags()), ['partial'])


if __name__ == '__main__':
    unittest.main(warnings='ignore')
