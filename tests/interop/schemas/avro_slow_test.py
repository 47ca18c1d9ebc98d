"""Compares engine/serde/avro with Apache Avro's Java library on generated schemas and records. RIPARIUM_SEED
chooses other ones.
"""

import collections
import decimal
import json
import os
import subprocess
import unittest

from harness import apache_kafka
from harness.avro_schemas import Generator

SEED = int(os.environ.get('RIPARIUM_SEED', '1'))
JARS = apache_kafka.FOLDER / 'avro'
JAVA = [
    'java',
    '-XX:+UseSerialGC',
    '-XX:TieredStopAtLevel=1',
    '-cp',
    f'{JARS}:{JARS}/*',
    'AvroPeer',
    str(SEED),
]
RIPARIUM = [
    os.path.join(
        os.environ.get('RIPARIUM_BIN', apache_kafka.FOLDER.parent / 'release/bin'), '../tests/avro_peer'
    )
]


def run(peer, command, *columns):
    """Runs the command for each row of the columns and returns the responses."""
    lines = ''.join('\t'.join([command, *row]) + '\n' for row in zip(*columns, strict=True))
    done = subprocess.run(peer, input=lines, capture_output=True, encoding='utf-8', check=False)
    assert done.returncode == 0, done.stderr[:2000]
    return done.stdout.split('\n')[:-1]


def plain_value(text):
    """Parses JSON without rounding, and removes the names of union branches."""

    def unwrap(members):
        return members[0][1] if len(members) == 1 and not members[0][0].startswith('_') else dict(members)

    # Java 17 prints some doubles with more digits than necessary. Only doubles are this large.
    return json.loads(
        text,
        object_pairs_hook=unwrap,
        parse_float=lambda number: float(number) if abs(float(number)) > 1e100 else decimal.Decimal(number),
    )


def without_message(response):
    return 'error' if response.startswith('error\t') else response


class AvroTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        generator = Generator(SEED)
        cls.old, cls.new = [], []
        for _ in range(15_000):
            schema = generator.schema()
            cls.old.append(json.dumps(schema))
            cls.new.append(json.dumps(generator.changed(schema)))

    def assert_same(self, inputs, ours, expected, key=str):
        different = [row for row in zip(inputs, ours, expected, strict=True) if key(row[1]) != key(row[2])]
        shortest = sorted(
            ('\n{}\n  Riparium: {}\n  expected: {}'.format(*row) for row in different), key=len
        )[:5]
        self.assertEqual(len(different), 0, ''.join(shortest))

    def test_verdicts_equal_those_of_schema_compatibility(self):
        # Only Riparium compares logical types.
        new, old = ([text.replace('logicalType', 'ignored') for text in it] for it in (self.new, self.old))
        expected = run(JAVA, 'compare', new, old)
        self.assert_same(zip(new, old), run(RIPARIUM, 'compare', new, old), expected, without_message)
        counts = collections.Counter(map(without_message, expected))
        print('backward and forward verdicts:', dict(counts))
        self.assertGreaterEqual(len(expected) - counts['error'], 10_000)
        self.assertEqual(len(counts), 5)
        self.assertGreater(min(counts.values()), 500)

    def test_validity_text_and_fingerprint_equal_javas(self):
        self.assert_same(
            self.new, run(RIPARIUM, 'print', self.new), run(JAVA, 'print', self.new), without_message
        )

    def test_javas_records_decode_to_their_values_and_encode_to_the_same_bytes(self):
        schemas = self.old[:3000]
        payloads, values = zip(*(line.split('\t', 1) for line in run(JAVA, 'write', schemas)))
        self.assert_same(zip(schemas, values), run(RIPARIUM, 'encode', schemas, values), payloads)
        decoded = run(RIPARIUM, 'decode', schemas, payloads)
        self.assert_same(schemas, decoded, values, plain_value)
        self.assert_same(zip(schemas, decoded), run(RIPARIUM, 'encode', schemas, decoded), payloads)

    def test_java_reads_encoded_samples(self):
        schemas = self.old[:1000]
        payloads = run(RIPARIUM, 'encode', schemas, run(RIPARIUM, 'sample', schemas))
        self.assert_same(
            zip(schemas, payloads), run(JAVA, 'read', schemas, payloads), ['complete'] * len(schemas)
        )


if __name__ == '__main__':
    print('seed', SEED, flush=True)
    apache_kafka.OPTIONAL_ARTIFACTS['avro'] = ['org.apache.avro:avro:1.12.2']
    if reason := apache_kafka.missing('avro'):
        apache_kafka.skip_or_fail(reason)
    apache_kafka.compile_java(JARS, [apache_kafka.PEERS / 'java-avro/AvroPeer.java'], JARS.glob('*.jar'))
    unittest.main()
