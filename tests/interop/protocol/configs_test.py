"""Checks that tests/data/configs.tsv.gz matches how Apache Kafka's own classes validate each config with
edge-case values.

ConfigVerdicts.java produces the results. If they differ, the test writes the new file under build/ and fails.
The test is skipped (exit code 77) if Java, Maven or the network is unavailable. In CI (CI=true), it fails
instead.
"""

import gzip
import subprocess
import unittest

from harness import apache_kafka
from harness.server import ROOT

TESTS = ROOT / 'tests'


class Configs(unittest.TestCase):
    def test_the_stored_results_match_apache_kafka(self):
        process = subprocess.run(
            [
                'java',
                '-Xmx512m',
                '-XX:+UseSerialGC',
                '-cp',
                f'{apache_kafka.JARS}/*',
                str(TESTS / 'interop/protocol/ConfigVerdicts.java'),
            ],
            capture_output=True,
            timeout=300,
            check=False,
        )
        self.assertEqual(process.returncode, 0, process.stderr[-2000:])
        stored = gzip.decompress((TESTS / 'data/configs.tsv.gz').read_bytes())
        if process.stdout != stored:
            new = apache_kafka.JARS / 'configs.tsv.gz'
            new.write_bytes(gzip.compress(process.stdout, 9, mtime=0))
            self.fail(f'Kafka gives different results: compare {new}')


if __name__ == '__main__':
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main()
