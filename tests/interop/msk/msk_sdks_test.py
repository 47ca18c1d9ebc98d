"""Tests every MSK operation through the other SDKs and the AWS CLI, and IAM through the two Go signers."""

import base64
import json
import subprocess
import sys
import unittest
from urllib.parse import quote_plus, unquote_plus

from harness import apache_kafka, aws, msk_iam, registries
from harness.msk_contract import MskContract
from harness.peer import Peer, Unsupported


class PeerSdk(MskContract):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.peer = Peer(*cls.command(), env={**cls.account.environment_of(), 'PYTHONPATH': ''})
        cls.addClassCleanup(cls.peer.close)

    def send(self, operation, parameters):
        text = json.dumps(parameters, default=lambda blob: base64.b64encode(blob).decode())
        try:
            return json.loads(unquote_plus(self.peer.call(operation, quote_plus(text))[0]))
        except Unsupported:  # The operation is newer than this SDK.
            return super().send(operation, parameters)


class Go(PeerSdk, unittest.TestCase):
    command = staticmethod(lambda: [registries.go_program('go-aws')])


class Java(PeerSdk, unittest.TestCase):
    command = staticmethod(
        lambda: [
            'java',
            '-XX:TieredStopAtLevel=1',
            '-cp',
            f'{apache_kafka.FOLDER / apache_kafka.AWS}/*:{apache_kafka.JARS}/*',
            registries.PEERS / 'java-aws/Sdk.java',
        ]
    )


class DebiansBoto3(PeerSdk, unittest.TestCase):
    command = staticmethod(lambda: [sys.executable, registries.PEERS / 'debian_boto3.py'])


class Cli(MskContract, unittest.TestCase):
    def send(self, operation, parameters):
        done = subprocess.run(
            [
                aws.WHEELS / 'bin/aws',
                'kafka',
                aws.botocore.xform_name(operation, '-'),
                '--no-paginate',
                '--cli-input-json',
                json.dumps(parameters, default=bytes.decode),
            ],
            env=self.account.environment_of(),
            capture_output=True,
            text=True,
            timeout=60,
            check=False,
        )
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout or '{}')


class GoSigners(msk_iam.WithIam, unittest.TestCase):
    def test_the_aws_and_franz_go_signers(self):
        program = registries.go_program('go-aws')
        for signer in 'signer', 'franz-go':
            with self.subTest(signer):
                self.check_signer(self.command_runner(program, signer, self.brokers, self.account.ca_file))


if __name__ == '__main__':
    try:
        registries.go_program('go-aws')
    except registries.Unreachable as reason:
        registries.skip_or_fail(reason)
    if reason := apache_kafka.missing() or apache_kafka.missing(apache_kafka.AWS):
        registries.skip_or_fail(reason)
    unittest.main(warnings='ignore')
