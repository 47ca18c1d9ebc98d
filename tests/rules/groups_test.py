#!/usr/bin/env python3
"""groups_test.py BUILD: checks tests/groups.txt against the tests and targets of a build folder."""

import collections
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
BUILD = pathlib.Path(sys.argv.pop(1)).resolve()
Group = collections.namedtuple('Group', 'name preset targets selection')
GROUPS = [
    Group(*line.split(maxsplit=3))
    for line in (ROOT / 'tests/groups.txt').read_text().splitlines()
    if line[:1].isalpha()
]


def selected(selection):
    # CTest writes into its folder even for a listing, and another CTest is running in BUILD.
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, 'CTestTestfile.cmake').write_text(f'subdirs("{BUILD}")')
        listing = subprocess.check_output(
            ['ctest', '--show-only', '-FA', '.', *selection.split()], cwd=folder, text=True
        )
    return re.findall(r'Test +#\d+: (\S+)', listing)


class Groups(unittest.TestCase):
    maxDiff = None

    def test_every_test_is_in_exactly_one_group(self):
        owners = {test: [] for test in selected('-LE ^bench$')}

        for group in GROUPS:
            tests = selected(group.selection)
            self.assertTrue(tests, f'{group.name} is empty')
            for test in tests if group.preset == 'quick' else []:
                owners[test].append(group.name)

        self.assertEqual(
            {test: groups for test, groups in owners.items() if len(groups) != 1},
            {},
            'correct tests/groups.txt',
        )

    def test_every_target_exists(self):
        known = set(re.findall(r'^build ([\w.]+)[: ]', (BUILD / 'build.ninja').read_text(), re.M))
        wanted = {target for group in GROUPS for target in group.targets.split(',')}
        self.assertEqual(wanted - known, set())


if __name__ == '__main__':
    unittest.main()
