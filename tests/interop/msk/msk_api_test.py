"""Tests every MSK operation, and a tutorial script, with the current boto3."""

import os
import pathlib
import socket
import subprocess
import sys
import unittest
import urllib.request

from harness import aws
from harness.msk_contract import MskContract
from harness.registries import PEERS
from harness.server import ROOT


class Boto3(MskContract, unittest.TestCase):
    pass


class ServiceModels(unittest.TestCase):
    def test_the_checked_in_models_match_botocore(self):
        generator = ROOT / 'engine/aws/gateway/models/generate.py'
        done = subprocess.run(
            [sys.executable, '-B', generator, '--check'],
            env={**os.environ, 'PYTHONPATH': str(aws.WHEELS)},
            capture_output=True,
            text=True,
            timeout=120,
            check=False,
        )
        self.assertEqual(done.returncode, 0, done.stderr)


class OpenMonitoring(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        aws.serve(cls)

    def test_only_the_port_of_an_enabled_exporter_is_open(self):
        def exporters(jmx, node):
            enabled = {'JmxExporter': {'EnabledInBroker': jmx}, 'NodeExporter': {'EnabledInBroker': node}}
            return {'OpenMonitoring': {'Prometheus': enabled}}

        def is_open(port):
            with socket.socket() as probe:
                return probe.connect_ex((host, port)) == 0

        arn = self.account.create('watched', Provisioned=aws.provisioned(**exporters(True, False)))
        host = self.kafka.list_nodes(ClusterArn=arn)['NodeInfoList'][0]['BrokerNodeInfo']['Endpoints'][0]
        self.assertEqual((is_open(11001), is_open(11002)), (True, False))

        for wanted in (False, True), (True, True), (False, False):
            version = self.account.info(arn)['CurrentVersion']
            self.kafka.update_monitoring(ClusterArn=arn, CurrentVersion=version, **exporters(*wanted))
            self.account.active(arn)
            self.assertEqual((is_open(11001), is_open(11002)), wanted)


class Tutorial(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        aws.serve(cls)

    def test_an_unmodified_aws_tutorial_script_produces_and_consumes(self):
        environment = self.account.environment_of(
            {'AWS_ACCESS_KEY_ID': 'any', 'AWS_SECRET_ACCESS_KEY': 'will do'}
        )
        done = subprocess.run(
            [sys.executable, PEERS / 'tutorial.py'],
            env={**environment, 'SSL_CERT_FILE': self.account.ca_file},
            capture_output=True,
            text=True,
            timeout=200,
            check=False,
        )
        self.assertEqual(done.stdout.splitlines(), ['demo: hello', 'demo-serverless: hello'], done.stderr)
        self.assertIn(
            'subnet-0a1b2c3d does not exist in this account, so it is treated as a subnet in use1-az1',
            str(self.account.call_raw('GetAccount')['notes']),
        )

        arn = self.kafka.list_clusters()['ClusterInfoList'][0]['ClusterArn']
        host = self.kafka.list_nodes(ClusterArn=arn)['NodeInfoList'][0]['BrokerNodeInfo']['Endpoints'][0]
        with urllib.request.urlopen(f'http://{host}:11001/metrics', timeout=30) as page:
            self.assertIn(b'kafka_server_', page.read())
        self.assertTrue(self.account.client('logs').filter_log_events(logGroupName='/msk/demo')['events'])

        self.assertEqual(self.account.stop(), 0)
        self.assertTrue(list(pathlib.Path(self.account.folder, 'buckets/my-msk-logs/demo').rglob('*.gz')))


if __name__ == '__main__':
    unittest.main(warnings='ignore')
