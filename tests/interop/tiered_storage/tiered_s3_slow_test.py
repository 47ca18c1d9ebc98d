"""Tiered storage against MinIO from conda-forge, which verifies signatures and payload hashes, and against
Riparium's AWS endpoint.
"""

import os
import pathlib
import signal
import socket
import subprocess
import unittest

from harness import aws, aws_emulator, registries
from harness.raw_client import ctl_output
from harness.server import BIN, Folder, Server, die_with_parent
from harness.tiered_storage import (
    await_offloaded,
    create_tiered_topic,
    fill,
    local_starts,
    read,
    tiered_server,
    until,
)

KEYS = {'AWS_ACCESS_KEY_ID': 'riparium', 'AWS_SECRET_ACCESS_KEY': 'not-a-real-secret'}


def run_contract(location, **environment):
    """Runs tests/engine/remote_storage/store_contract_test.cpp with an S3 server."""
    program = next(path for path in BIN.parent.rglob('engine_remote_storage_tests') if path.is_file())
    done = subprocess.run(
        [program, 'store_contract'],
        env={**os.environ, 'RIPARIUM_TEST_S3': location, **environment},
        capture_output=True,
        text=True,
        timeout=1200,
        check=False,
    )
    assert done.returncode == 0 and '(encrypted s3)' in done.stdout, done.stdout + done.stderr


class MinIO(unittest.TestCase):
    def setUp(self):
        try:
            self.program = registries.conda('minio-server=2025.01.20') / 'bin/minio'
        except registries.Unreachable as reason:
            registries.skip_or_fail(reason)

        os.environ.update(KEYS)
        self.folder = pathlib.Path(self.enterContext(Folder()))
        self.data = str(self.folder / 'data')

        with socket.create_server(('127.0.0.1', 0)) as listener:
            self.port = listener.getsockname()[1]
        self.endpoint = f'http://127.0.0.1:{self.port}'
        self.s3 = aws.boto3.client('s3', endpoint_url=self.endpoint)

        self.start_minio()
        self.s3.create_bucket(Bucket='logs')

    def start_minio(self):
        environment = {
            'HOME': str(self.folder),
            'MINIO_ROOT_USER': KEYS['AWS_ACCESS_KEY_ID'],
            'MINIO_BROWSER': 'off',
            'MINIO_UPDATE': 'off',
            'MINIO_ROOT_PASSWORD': KEYS['AWS_SECRET_ACCESS_KEY'],
            'MINIO_DOMAIN': 'localhost',
            'MINIO_REGION': aws.REGION,
        }
        self.minio = subprocess.Popen(
            [self.program, 'server', '--quiet', '--address', f'127.0.0.1:{self.port}', self.folder / 'minio'],
            env=environment,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            preexec_fn=die_with_parent,
        )
        self.addCleanup(self.minio.wait)
        self.addCleanup(self.minio.kill)

        def ready():
            try:
                return self.s3.list_buckets()
            except (aws.ClientError, aws.botocore.exceptions.BotoCoreError):
                return False

        until(ready, 'MinIO starts')

    def server(self, *arguments):
        return tiered_server(
            '--data-dir',
            self.data,
            '--remote-store',
            's3://logs/kafka',
            '--s3-endpoint',
            self.endpoint,
            *arguments,
        )

    def keys(self, suffix=''):
        return [
            item['Key']
            for item in self.s3.list_objects_v2(Bucket='logs').get('Contents', [])
            if item['Key'].endswith(suffix) and not item['Key'].endswith('/generation')
        ]

    def unfinished_uploads(self):
        """Reads MinIO's folder, because its API lists uploads reliably only for an exact key."""
        return list((self.folder / 'minio/.minio.sys/multipart').glob('*/*/xl.meta'))

    def test_the_contract_in_path_style(self):
        run_contract('s3://logs/a prefix', AWS_ENDPOINT_URL_S3=self.endpoint)
        self.assertEqual(self.unfinished_uploads(), [])

    def test_the_contract_in_virtual_hosted_style(self):
        config = self.folder / 'config'
        config.write_text(
            f'[default]\nendpoint_url = http://localhost:{self.port}\ns3 =\n  addressing_style = virtual\n'
        )
        run_contract('s3://logs', AWS_CONFIG_FILE=str(config))

    def test_wrong_settings_are_refused_with_the_next_step(self):
        cases = [
            ('absent', {}, 'Create the bucket'),
            ('logs', {'AWS_SECRET_ACCESS_KEY': 'wrong-secret'}, 'Check the secret access key'),
            ('logs', {'AWS_ACCESS_KEY_ID': 'nobody'}, 'Check the access key ID'),
            ('logs', {'AWS_REGION': 'eu-west-1'}, 'region to us-east-1'),
            ('logs', {'AWS_ENDPOINT_URL': 'http://127.0.0.1:1'}, 'Check the S3 endpoint'),
        ]
        for bucket, environment, advice in cases:
            environment = {**os.environ, 'AWS_ENDPOINT_URL': self.endpoint, **environment}
            with self.subTest(advice), Server('--preset', 'single', environment=environment) as server:
                with self.assertRaisesRegex(AssertionError, advice) as refusal:
                    server.ctl(
                        'cluster', 'tiered-storage', 'enable', '--remote-store', f's3://{bucket}', '--yes'
                    )
                self.assertNotIn('-secret', str(refusal.exception) + server.stderr())

    def test_a_cluster_outlasts_an_outage_and_leaves_nothing_behind(self):
        with self.server() as server:
            create_tiered_topic(server, 'orders', segment_bytes=10 << 20)
            records = fill(server, 'orders', 1200)
            await_offloaded(server, 'orders', 900)

            self.minio.send_signal(signal.SIGSTOP)
            records += fill(server, 'orders', 1200, first=1200)
            self.assertLess(max(local_starts(server, 'orders')), 1200)

        self.minio.kill()
        self.minio.wait()
        with self.server() as server:
            self.assertTrue(read(server, 'orders', 100, 2300) == records[2300:])

            self.start_minio()
            await_offloaded(server, 'orders', 1900)
            self.assertTrue(read(server, 'orders', len(records)) == records)

            self.s3.create_multipart_upload(
                Bucket='logs', Key=self.keys('.log')[0]
            )  # As if a broker had been killed.
            self.assertTrue(self.unfinished_uploads())
            server.ctl('topic', 'delete', 'orders', '--yes')
            until(lambda: not self.keys() and not self.unfinished_uploads(), 'the bucket is empty')

    def test_existing_objects_are_encrypted_re_encrypted_and_exported(self):
        master = ('--master-key', self.folder / 'master.key')

        with self.server() as server:
            create_tiered_topic(server, 'orders', segment_bytes=10 << 20)
            records = fill(server, 'orders', 1200)
            await_offloaded(server, 'orders', 900)

        with self.server(*master) as server:
            records += fill(server, 'orders', 1200, first=1200)
            await_offloaded(server, 'orders', 1900)
        self.assertEqual(
            {self.s3.get_object(Bucket='logs', Key=key)['Body'].read(6) for key in self.keys()}, {b'RIPENC'}
        )

        for command in (['rotate'], ['re-encrypt'], ['delete', '1', '--yes']):
            ctl_output(self.data, 'cluster', 'key', *command, *master)
        with self.server(*master) as server:
            self.assertTrue(read(server, 'orders', len(records)) == records)

        ctl_output(self.data, 'cluster', 'export-kafka', *master, '--yes')
        self.assertIn(
            records[0][1], pathlib.Path(self.data, f'broker-1/orders-0/{0:020}.log').read_bytes()[:20000]
        )


class AwsEndpoint(unittest.TestCase):
    def test_the_contract(self):
        os.environ['XDG_CACHE_HOME'] = aws_emulator.cache_home()
        with Folder() as folder, aws.Account(folder) as account:
            account.client('s3').create_bucket(Bucket='logs')
            run_contract('s3://logs', AWS_ENDPOINT_URL=account.endpoint, **account.root)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
