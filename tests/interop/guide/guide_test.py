"""Runs the commands that README.md and the user guide show, page by page, in an empty folder. guide.py lists
the kinds of block.

A page that links to the example cluster starts with the commands of that section, as its reader would.
"""

import contextlib
import functools
import pathlib
import re
import subprocess
import unittest

from harness import apache_kafka, guide, registries
from harness.guide_shell import TIMEOUT, Terminal, blocks_to_run
from harness.server import BIN, CTL, ROOT, Folder, ripariumctl


class Commands(unittest.TestCase):
    def run_page(self, page):
        blocks = blocks_to_run(page)
        if not (BIN / 'riparium').exists() and any(block.kind == 'sh window' for block in blocks):
            self.skipTest('the window is not built')
        with Folder() as root, contextlib.closing(Terminal(pathlib.Path(root))) as terminal:
            for block in blocks:
                terminal.run(block)


for each in guide.PAGES:
    title = re.sub(r'\W', '_', str(each.relative_to(ROOT).with_suffix('')).removeprefix('resources/'))
    setattr(Commands, f'test_{title}', lambda self, page=each: self.run_page(page))


@functools.cache
def help_of(*words):
    done = subprocess.run(
        [CTL, *words, '--help'], capture_output=True, text=True, timeout=TIMEOUT, check=False
    )
    return done.stdout if done.returncode == 0 else None


class Coverage(unittest.TestCase):
    def test_a_block_that_would_not_run_is_rejected(self):
        for text in (
            '```\nls\n```',
            '```bash\nls\n```',
            '```text\n$ ls\n```',
            '```sh not-run\nls\n```',
            '\n    ls',
            '~~~sh\nls\n~~~',
            '1. Run:\n   ```sh\n   ls\n   ```',
            '```sh\nls',
        ):
            with self.subTest(text), self.assertRaises(ValueError):
                guide.parse(text)

    def test_examples_are_only_where_their_test_finds_them(self):
        found = [
            (page.name, block.kind, block.argument)
            for page in guide.PAGES
            for block in guide.blocks_of(page)
            if block.kind in ('sh example', *guide.EXAMPLE_LANGUAGES)
        ]
        self.assertCountEqual(
            found,
            [
                *(('testing.md', language, '') for language in guide.EXAMPLE_LANGUAGES),
                *(('testing.md', 'sh example', language) for language in ('python', 'go', 'js')),
            ],
        )

    def test_commands_in_running_text_and_in_blocks_that_are_not_run_exist(self):
        shared_options = ripariumctl('help', 'options')
        for page in guide.PAGES:
            blocks, prose = guide.parse(page.read_text())
            lines = re.findall(r'`(ripariumctl [^`]+)`', prose)
            lines += [
                line
                for block in blocks
                if block.kind == 'sh not-run'
                for line in block.code.splitlines()
                if line.startswith('ripariumctl')
            ]

            for line in lines:
                words = line.split(' -- ')[0].split()[1:]
                name = [word for word in words[:2] if not word.startswith('-')]
                if (
                    len(name) == 2 < len(words)
                    and f'\n  {" ".join(name)} ' in (help_of(*name) or '')
                    and not words[2].startswith('-')
                ):
                    name.append(words[2])

                with self.subTest(page=page.name, command=line):
                    text = help_of(*name)
                    self.assertIsNotNone(text)
                    if 'For all options' in text:
                        text += (
                            ripariumctl('man-page')
                            .replace('\\-', '-')
                            .split(f'.SS {" ".join(name)} ')[1]
                            .split('.SS ')[0]
                        )
                    for word in name + [word for word in words if word.startswith('--')]:
                        self.assertIn(word, text + (shared_options if 'help options' in text else '--help'))

    def test_the_guide_shows_every_family_of_commands(self):
        families = set(re.findall(r'^  ([a-z][a-z-]+)', ripariumctl('help', 'all'), re.M)) - {'ripariumctl'}
        self.assertGreater(len(families), 30)
        shown = set(re.findall(r'ripariumctl ([a-z-]+)', ''.join(page.read_text() for page in guide.PAGES)))
        self.assertEqual(families - shown, set())

    def test_the_readme_is_short_and_its_links_resolve(self):
        text = (ROOT / 'README.md').read_text()
        self.assertLessEqual(len(text.splitlines()), 150)
        for path, anchor in re.findall(r'\]\((?!https:)([^)#]+)#?([^)]*)\)', text):
            with self.subTest(path=path, anchor=anchor):
                self.assertTrue((ROOT / path).exists())
                if anchor:
                    headings = re.findall(r'^#+ (.*)', (ROOT / path).read_text(), re.M)
                    self.assertIn(
                        anchor,
                        [re.sub(r'[^\w -]', '', heading).lower().replace(' ', '-') for heading in headings],
                    )

    def test_every_screenshot_is_used(self):
        used = re.findall(r'screenshots/([\w.-]+)\)', ''.join(page.read_text() for page in guide.PAGES))
        self.assertEqual(set(used), {file.name for file in (ROOT / 'resources/screenshots').iterdir()})


if __name__ == '__main__':
    try:
        registries.toolchain('aws')
    except registries.Unreachable as unreachable:
        registries.skip_or_fail(unreachable)
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
