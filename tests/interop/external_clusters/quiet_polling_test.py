"""A session that reads a quiet cluster only in sweeps still notices traffic and outages (decision 0163)."""

import pathlib
import re
import subprocess
import unittest

from harness import ctl_case, large_cluster
from harness.server import CTL, Folder, Server, die_with_parent
from harness.waiting import until


class QuietCluster(ctl_case.ContextTest):
    def test_a_topic_that_wakes_up_and_a_frozen_broker_are_noticed(self):
        folder = self.enterContext(Folder())
        server = self.enterContext(Server('--preset', 'ha', '--data-dir', folder))
        topics, _ = large_cluster.populate(server.bootstrap, topics=100, groups=1, partitions=10)
        proxy = self.enterContext(large_cluster.CountingProxy())
        self.ctl(f'context create far -b {server.bootstrap} --socks-proxy {proxy.address}')

        output = pathlib.Path(self.enterContext(Folder()), 'metrics')
        command = [CTL, 'metrics', 'SumOffsetLag', 'InactiveBrokerCount', '--follow', '--context', 'far']
        follower = self.enterContext(
            subprocess.Popen(command, stdout=self.enterContext(output.open('w')), preexec_fn=die_with_parent)
        )
        self.addCleanup(follower.kill)

        def await_value(metric, value):
            until(
                lambda: re.search(rf'(?m){metric} .* {value}\b', output.read_text()),
                lambda: output.read_text()[-500:],
            )

        def is_quiet():
            proxy.sizes.clear()
            proxy.requests.clear()
            until(lambda: len(proxy.requests) >= 20, 'about two seconds of polls')
            return sum(proxy.sizes) < 50_000  # Reading everything takes about 100 kB per second.

        await_value('SumOffsetLag', 1)
        until(is_quiet, 'the polls leave out the idle topics')

        self.ctl(f'produce {topics[0]} --partition 0 -d {folder}', stdin='x\n' * 76)
        await_value('SumOffsetLag', 77)

        self.ctl(f'fault broker freeze 2 -d {folder}')
        await_value('InactiveBrokerCount', 1)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
