#!/usr/bin/env python3
"""Checks that each Kafka config key is either read by the engine or listed in
api/documents/ineffective_configs.cpp.
"""

import fnmatch
import pathlib
import re
import unittest

ENGINE = pathlib.Path(__file__).resolve().parents[2] / 'engine'
KEYS = ENGINE / 'kafka/metadata/keys'
# The engine composes the names of the bounds, and the last key has only one valid value.
READ_INDIRECTLY = 'group.*.min.*', 'group.*.max.*', 'group.share.assignors'


class ConfigKeys(unittest.TestCase):
    def test_a_key_is_read_or_reported_as_having_no_effect(self):
        tables = ''.join(file.read_text() for file in KEYS.glob('*.cpp'))
        keys = set(re.findall(r'key\(\s*"([^"]+)"', tables))
        exempt = set(re.findall(r'(?:layout_derived\(\s*key\(|BrokerSynonym\{)\s*"([^"]+)"', tables))

        readers = [
            file
            for folder in ('kafka', 'session/local/security')
            for file in (ENGINE / folder).rglob('*.[ch]*')
            if file.parent != KEYS and file.name != 'broker_rules.cpp'
        ]
        read = {name for file in readers for name in re.findall(r'"([a-z0-9.]+)"', file.read_text())}

        listing = re.sub(r'"\s+"', '', (ENGINE / 'api/documents/ineffective_configs.cpp').read_text())
        patterns = ' '.join(re.findall(r'",\s+"([^"]+)"\}', listing)).split()
        self.assertEqual([pattern for pattern in patterns if not fnmatch.filter(keys, pattern)], [])

        listed = {key for pattern in (*patterns, *READ_INDIRECTLY) for key in fnmatch.filter(keys, pattern)}
        self.assertEqual(sorted(keys - exempt - read - listed), [])


if __name__ == '__main__':
    unittest.main()
