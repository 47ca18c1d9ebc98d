"""AWS's Java serializer registers and evolves schemas in Glue. Its deserializer and a Lambda mapping read the
records.
"""

import base64
import json
import re
import subprocess
import unittest

from harness import apache_kafka, aws
from harness.lambda_case import MappingTest, create_cluster
from harness.lambda_schemas import config, received

GLUE = 'glue'
# The serializer needs Lombok to throw its errors, but does not bring it along.
apache_kafka.OPTIONAL_ARTIFACTS[GLUE] = [
    'software.amazon.glue:schema-registry-serde:1.1.27',
    'org.projectlombok:lombok:1.18.30',
]


class JavaSerializer(MappingTest):
    @classmethod
    def setUpClass(cls):
        aws.serve(cls)
        cls.arn = create_cluster(cls.account, 'shop', **aws.PLAIN)
        cls.brokers = cls.account.brokers(cls.arn)

    def test_all_formats_round_trip_with_and_without_compression(self):
        done = subprocess.run(
            [
                'java',
                '-XX:TieredStopAtLevel=1',
                '-cp',
                f'{apache_kafka.FOLDER / GLUE}/*',
                apache_kafka.PEERS / 'java-aws/GlueRoundTrip.java',
                self.account.endpoint,
            ],
            env=self.account.environment_of(),
            capture_output=True,
            text=True,
            timeout=600,
            check=False,
        )
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(len(re.findall('(?m)^refused .*FAILURE', done.stdout)), 3, done.stdout)
        records = [base64.b64decode(text) for text in re.findall('(?m)^record (.*)', done.stdout)]
        self.assertEqual([record[:2] for record in records], [b'\3\0', b'\3\5'] * 3)

        handler, [registry] = self.handler(), self.account.client('glue').list_registries()['Registries']
        self.produce(*records)
        self.create(
            AmazonManagedKafkaEventSourceConfig={'SchemaRegistryConfig': config(registry['RegistryArn'])}
        )
        self.assertEqual(
            [json.loads(base64.b64decode(it['value'])) for it in received(handler, 6)], [{'total': 7}] * 6
        )


if __name__ == '__main__':
    if reason := apache_kafka.missing(GLUE):
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
