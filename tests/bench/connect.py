#!/usr/bin/env python3
"""Measures how soon a connector runs and how much memory an idle worker needs. Arguments are plugins to
install first. Needs an idle machine.
"""

import os
import pathlib
import statistics
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness import aws, kafka_connect, msk_connect
from harness.server import CTL, Folder

IDLE_SECONDS = 5


def measure():
    began = time.monotonic()
    with kafka_connect.ConnectServer('--preset', 'ha') as server:
        ready = time.monotonic()
        subprocess.run(
            [
                CTL,
                'connector',
                'create',
                'sink',
                '--config',
                'connector.class=FileStreamSink',
                '--config',
                'topics=orders',
                '--config',
                f'file={os.devnull}',
            ],
            check=True,
            capture_output=True,
        )
        running = time.monotonic()
        time.sleep(IDLE_SECONDS)
        return ready - began, running - ready, server.workers()[0]['memory_bytes'] / 1e6


def measure_msk_connect():
    """Returns the seconds from CreateConnector to RUNNING, which include the start of a worker."""
    with Folder() as folder, aws.Account(folder) as account:
        cluster = account.create('shop', Provisioned=aws.provisioned(3, **msk_connect.IAM_CLUSTER))
        account.kafka.create_topic(
            ClusterArn=cluster, TopicName='orders', PartitionCount=1, ReplicationFactor=3
        )

        client = account.client('kafkaconnect')
        config = {
            'connector.class': msk_connect.FILE_SINK,
            'tasks.max': '1',
            'topics': 'orders',
            'file': os.devnull,
        }
        request = msk_connect.connector_request(
            account,
            'sink',
            msk_connect.create_plugin(client, 'file', 'file'),
            account.brokers(cluster, 'SaslIam'),
            config,
            iam=True,
        )

        began = time.monotonic()
        arn = client.create_connector(**request)['connectorArn']
        while (state := client.describe_connector(connectorArn=arn)['connectorState']) == 'CREATING':
            time.sleep(0.1)
        assert state == 'RUNNING', state
        return time.monotonic() - began


def main():
    os.environ['XDG_CACHE_HOME'] = kafka_connect.install(*sys.argv[1:])
    worker, connector, megabytes = map(statistics.median, zip(*(measure() for _ in range(3))))
    print(f'cluster and worker ready: {worker:.1f} s')
    print(f'connector RUNNING: {connector:.1f} s later ({connector / worker:.2f} times the start)')
    print(f'idle worker with that connector: {megabytes:.0f} MB')
    print(
        'MSK Connect over IAM, from the request to RUNNING: '
        f'{statistics.median(measure_msk_connect() for _ in range(3)):.1f} s'
    )


if __name__ == '__main__':
    main()
