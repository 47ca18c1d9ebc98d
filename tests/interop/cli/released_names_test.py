"""A released command, option, JSON key or file key may go only with an upgrade step in the changelog.

tests/data/README.md describes the lists and the form of the step.
"""

import hashlib
import re
import unittest

from harness import public_names
from harness.server import BIN, ROOT

LISTS = ROOT / 'tests/data/released_names'
# A list is never edited or regenerated. A new release adds one.
CHECKSUMS = {'6e47a16c4.txt': '88d48ee57128a94f3f13943a0ffd9700b22bc2b2c51fe77a4827c9f29656f0c3'}
CHANGELOG = (ROOT / 'packaging/CHANGELOG.md').read_text()
RELEASED = {name for file in CHECKSUMS for name in (LISTS / file).read_text().splitlines()}
OF_WINDOW = {name for name in RELEASED if name.startswith('riparium ')}


def announced_removals(changelog):
    """The names in the items "- Removed `NAME`, `NAME`: what to do." below the headings "Upgrade steps"."""
    steps = ''.join(re.findall(r'(?ms)^#+ Upgrade steps\n(.*?)(?=^#|\Z)', changelog))
    items = re.findall(r'(?m)^- Removed ((?:`[^`]+`[,\s]*(?:and\s+)?)+):\s+[^\s-]', steps)
    return {' '.join(name.split()) for item in items for name in re.findall(r'`([^`]+)`', item)}


def is_part_of(name, whole):
    if whole.startswith('-'):
        return f' {whole} ' in f' {name} '
    return name == whole or name.startswith(tuple(whole.partition(':')[0] + it for it in ' .['))


def unannounced_removals(released, current, changelog):
    gone = released - current
    announced = announced_removals(changelog) & gone
    return sorted(name for name in gone if not any(is_part_of(name, whole) for whole in announced))


class ReleasedNames(unittest.TestCase):
    maxDiff = None
    ADVICE = 'Restore them, or add "- Removed `NAME`: what to do." below "Upgrade steps" in the changelog.'

    def test_the_lists_are_unchanged(self):
        found = {file.name: hashlib.sha256(file.read_bytes()).hexdigest() for file in LISTS.iterdir()}
        self.assertEqual(found, CHECKSUMS)

    def test_no_name_goes_without_an_upgrade_step(self):
        gone = unannounced_removals(RELEASED - OF_WINDOW, public_names.current_names(), CHANGELOG)
        self.assertEqual(gone, [], self.ADVICE)

    @unittest.skipUnless((BIN / 'riparium').exists(), 'the window is not built')
    def test_no_option_of_the_window_goes_without_an_upgrade_step(self):
        self.assertEqual(
            unannounced_removals(OF_WINDOW, public_names.window_names(), CHANGELOG), [], self.ADVICE
        )


class Guard(unittest.TestCase):
    def reported(self, pattern, changelog=''):
        """What is reported if the names that match are removed."""
        current = {name for name in RELEASED if not re.search(pattern, name)}
        self.assertNotEqual(current, RELEASED)
        return unannounced_removals(RELEASED, current, changelog)

    def test_each_kind_of_name_is_guarded(self):
        for name in (
            'fault az heal',
            'topic rm',
            'topic delete --yes',
            'topic delete -y',
            'topic list --bootstrap-server',
            'serve --preset ha6',
            'riparium --account',
            'group list [].lag_is_partial: boolean',
            'serve .bootstrap: string',
            'consume .offset: number',
            'scenario run result .event: string',
            'context-file .read_only: boolean',
            'cluster-file .topics[].replication_factor',
            'cluster-file .steps[].fault node-killed',
            'cluster-file .lab.minutes',
        ):
            with self.subTest(name):
                self.assertEqual(self.reported(f'^{re.escape(name)}$'), [name])

    def test_only_an_upgrade_step_that_announces_the_removal_counts(self):
        option = '^topic delete --yes$'
        self.assertEqual(
            self.reported(
                option, '### Upgrade steps\n\n- Removed `a` and `topic delete\n  --yes`: use `-y`.'
            ),
            [],
        )

        for changelog in (
            '### Upgrade steps\n\n- Pass `topic delete --yes` in scripts.\n',
            '### Upgrade steps\n\n- Removed `topic delete --yes`:\n- Another step.\n',
            '### Upgrade steps\n\n- Removed `topic delete`: it is still there.\n',
            '### Upgrade steps\n\n- Removed `a`: use `topic delete --yes`.\n',
            '### Upgrade steps\n\n### Changes\n\n- Removed `topic delete --yes`: use `-y`.\n',
        ):
            with self.subTest(changelog):
                self.assertEqual(self.reported(option, changelog), ['topic delete --yes'])

    def test_a_step_covers_the_parts_of_what_is_removed(self):
        for pattern, name in (
            ('^quota list', 'quota list'),
            (r'^cluster-file \.topics', 'cluster-file .topics'),
            (r'^serve \.brokers', 'serve .brokers: array'),
            ('--verbose', '--verbose'),
        ):
            with self.subTest(name):
                self.assertEqual(
                    self.reported(pattern, f'## Upgrade steps\n- Removed `{name}`: do this.'), []
                )

        step = '## Upgrade steps\n- Removed `topic delete`: do this.'
        self.assertIn('topic delete-records', self.reported('^topic delete', step))


if __name__ == '__main__':
    unittest.main()
