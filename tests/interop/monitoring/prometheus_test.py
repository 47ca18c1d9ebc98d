"""Debian's Prometheus scrapes a cluster with the exported scrape config and evaluates every query of the
exported Grafana dashboard.
"""

import json
import os
import pathlib
import socket
import subprocess
import sys
import unittest
import urllib.parse

from harness.prometheus import HOME, WEB, unpacked
from harness.raw_client import ctl_output
from harness.server import Folder, die_with_parent, serve
from harness.waiting import until


class Prometheus(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls, '--preset', 'ha', '--metrics')
        ctl_output(cls.data_dir, 'topic', 'create', 'orders:6')
        ctl_output(cls.data_dir, 'produce', 'orders', stdin='order\n' * 600)
        ctl_output(
            cls.data_dir, 'group', 'reset', 'a "quoted\\ group', '--topic', 'orders', '--to-earliest', '--yes'
        )
        until(lambda: 'SumOffsetLag' in ctl_output(cls.data_dir, 'metrics'), 'a lag')

    def test_promtool_reads_both_ports_also_after_garbage(self):
        host = self.server.address()[0]
        for garbage in b'\0\1\2\r\n\r\n', b'GET /' + b'a' * 20000, b'':
            self.enterContext(socket.create_connection((host, 11001))).sendall(garbage)
        for port in 11001, 11002:
            result = subprocess.run(
                [HOME / 'usr/bin/promtool', 'check', 'metrics'],
                input=WEB.open(f'http://{host}:{port}/metrics').read(),
                capture_output=True,
            )
            # promtool exits with 3 for lint warnings about MSK's metric names, and with 1 for parse errors.
            self.assertIn(result.returncode, (0, 3), result.stderr)

    def test_the_server_scrapes_every_running_broker(self):
        folder = pathlib.Path(self.enterContext(Folder()))
        config = folder / 'prometheus.yml'
        config.write_text(ctl_output(self.data_dir, 'metrics', 'export', 'prometheus').replace('5s', '500ms'))
        subprocess.run([HOME / 'usr/bin/promtool', 'check', 'config', config], check=True)
        address = f'{self.server.address()[0]}:9090'
        server = self.enterContext(
            subprocess.Popen(
                [
                    HOME / 'usr/bin/prometheus',
                    f'--config.file={config}',
                    f'--storage.tsdb.path={folder}/data',
                    f'--web.listen-address={address}',
                    '--log.level=warn',
                ],
                preexec_fn=die_with_parent,
            )
        )
        self.addCleanup(server.kill)

        def values(query):
            try:
                return [
                    float(item['value'][1])
                    for item in json.load(
                        WEB.open(f'http://{address}/api/v1/query?query={urllib.parse.quote(query)}')
                    )['data']['result']
                ]
            except OSError:
                return []

        until(lambda: values('sum(up)') == [6], 'six targets')
        self.assertEqual(
            values('sum(kafka_server_BrokerTopicMetrics_Count{name="MessagesInPerSec",topic="orders"})'),
            [600],
        )
        self.assertEqual(values('sum(kafka_log_Log_Value{name="LogEndOffset",topic="orders"})'), [3 * 600])
        self.assertEqual(
            values(
                r'kafka_consumer_group_ConsumerLagMetrics_Value{name="SumOffsetLag",groupId="a \"quoted\\ '
                r'group"}'
            ),
            [600],
        )
        for panel in json.loads(ctl_output(self.data_dir, 'metrics', 'export', 'grafana'))['panels']:
            until(lambda: values(panel['targets'][0]['expr']), panel['title'])
        self.assertGreater(values('sum(kafka_log_LogFlushStats_Count{name="LogFlushRateAndTimeMs"})')[0], 0)
        self.assertEqual(len(values('kafka_network_RequestChannel_Value{name="RequestQueueSize"}')), 3)
        self.assertEqual(len(values('kafka_server_ReplicaManager_Count{name="FailedIsrUpdatesPerSec"}')), 3)
        ctl_output(self.data_dir, 'fault', 'broker', 'kill', 1)
        until(
            lambda: (
                values('sum by (name) (kafka_controller_KafkaController_Value{name="FencedBrokerCount"})')
                == [1]
            ),
            'it is fenced',
        )
        until(lambda: values('sum(up)') == [4], 'its exporters are down')
        until(
            lambda: (
                values('sum(kafka_cluster_Partition_Value{name="UnderReplicated",topic="orders"})') == [6]
            ),
            'the others miss it',
        )
        until(
            lambda: (
                values('sum(kafka_controller_KafkaController_Value{name="ActiveControllerCount"})') == [1]
            ),
            'another broker reports the controller',
        )


if __name__ == '__main__':
    if not unpacked():
        print('The package prometheus cannot be had.')
        sys.exit(1 if os.environ.get('CI') == 'true' else 77)
    unittest.main()
