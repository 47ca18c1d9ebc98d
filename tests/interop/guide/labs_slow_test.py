"""The labs that need components: each check fails before its solution, and passes after it."""
import json
import os
import subprocess
import unittest

from harness import aws_emulator, kafka_connect, streaming_sql
from harness.server import CTL, Folder, ripariumctl

INSTALLERS = {'aws-emulator': aws_emulator.cache_home, 'connect': kafka_connect.install, 'sql': streaming_sql.install}
# The measurements that each lab's explanations rely on.
OUTCOMES = {'pipeline': ['Revenue of the minute 10:00: 15\n', 'without a default: (?s:.*)currency', 'object in S3: {"customer": "an"',
                         'Records processed, of five: 3\n', 'Records in orders-dlq: 1\n']}


class LabsWithComponents(unittest.TestCase):
    def test_each_lab_measures_what_it_teaches_and_leaves_nothing_behind(self):
        labs = {lab['name']: lab['components'] for lab in json.loads(ripariumctl('lab', 'list', '-o', 'json')) if lab['components']}
        self.assertEqual(labs.keys(), OUTCOMES.keys())

        for name, components in labs.items():
            with self.subTest(name), Folder() as folder:
                (cache,) = {INSTALLERS[component]() for component in components}
                environment = {**os.environ, 'XDG_CACHE_HOME': cache, 'XDG_DATA_HOME': folder, 'TMPDIR': folder, 'LANG': 'C.UTF-8'}

                done = subprocess.run([CTL, 'lab', 'verify', name], env=environment, capture_output=True, text=True, timeout=900)
                self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
                for outcome in OUTCOMES[name]:
                    self.assertRegex(done.stdout, outcome)
                self.assertEqual(os.listdir(folder), [])


if __name__ == '__main__':
    unittest.main()
