"""Reads the code blocks of README.md and the user guide. The words after a block's opening fence say how it
is tested:

    sh                    Runs in bash and must succeed. Variables carry over to the page's later blocks.
    sh background         Keeps running while the later blocks run. ripariumctl must first print a line.
    sh interrupt          Runs until it has printed a line, and is then ended with Ctrl+C.
    sh window             Opens the window without a display, and closes it. An AWS endpoint is stopped first.
    sh example: LANGUAGE  Runs the example in that language (guide_examples_test.py).
    sh not-run: REASON    Is not run. Its ripariumctl commands and options must still exist.
    text output           Each line must appear in the previous block's output, if that block ran.
                          "..." matches any text.
    sql                   Statements that sql_guide_slow_test.py runs.
    python, java, go, js  An example that guide_examples_test.py compiles and runs.

Any other block is an error, so a command cannot be added without being tested.
"""

import collections
import re

from harness.server import ROOT

FOLDER = ROOT / 'resources/guide'
PAGES = [ROOT / 'README.md', *sorted(FOLDER.glob('*.md'))]
EXAMPLE_LANGUAGES = ('python', 'java', 'go', 'js')
KINDS = (
    'sh',
    'sh background',
    'sh interrupt',
    'sh window',
    'sh example',
    'sh not-run',
    'text output',
    'sql',
    *EXAMPLE_LANGUAGES,
)

Block = collections.namedtuple('Block', 'kind argument code heading line')


def parse(text):
    """Returns (the blocks, the text outside them). Raises ValueError for a block that no test would run."""
    blocks, prose, heading = [], [], ''
    lines = enumerate(text.splitlines(), 1)

    for number, line in lines:
        if not line.startswith('```'):
            if re.search(r'```|~~~|<pre|<code|^[ >]*(    |\t)', line):
                raise ValueError(f'line {number}: code must be in a block with ``` at the start of the line')
            heading = line.lstrip('# ') if line.startswith('#') else heading
            prose.append(line)
            continue

        kind, _, argument = line[3:].partition(': ')
        if kind not in KINDS or bool(argument) != (kind in ('sh example', 'sh not-run')):
            raise ValueError(
                f'line {number}: unknown kind of block "{line}"; see tests/interop/harness/guide.py'
            )

        code = []
        for _, inner in lines:
            if inner == '```':
                break
            code.append(inner + '\n')
        else:
            raise ValueError(f'line {number}: the block is not closed')

        blocks.append(Block(kind, argument, ''.join(code), heading, number))

    return blocks, '\n'.join(prose)


def blocks_of(page):
    return parse(page.read_text())[0]
