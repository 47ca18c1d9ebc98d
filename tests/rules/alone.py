#!/usr/bin/env python3
"""Every source compiles by itself, with its own includes and without a warning: alone.py ROOT.

Builds compile the small sources of a folder together, where one file's include hides that another forgot it. This asks
the compiler for the syntax of each file in the preset `dev`, which has no batches, and without its precompiled headers.

Most of that time would go into reading the same headers again. So files that read much the same share a precompiled
header, which has only what every one of them includes anyway: it can hide no include that was forgotten.
"""
import collections
import concurrent.futures
import functools
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile

INCLUDE = re.compile(r'^#include ([<"].+[>"])', re.M)
PRICE = 3  # making a header takes as long as it saves for so many files
MOST_IN_A_JOB = 40


def configured(root):
    """The compile commands of `dev`. What moc would make is empty: a test's last line includes it, and nothing is linked."""
    build = root / 'build/alone'
    subprocess.run(['cmake', '--preset', 'dev', '-B', build, '-DCMAKE_DISABLE_PRECOMPILE_HEADERS=ON'],
                   cwd=root, check=True, stdout=subprocess.DEVNULL)
    entries = json.loads((build / 'compile_commands.json').read_text())
    (build / 'empty').mkdir(exist_ok=True)
    for entry in entries:
        (build / 'empty' / pathlib.Path(entry['file']).with_suffix('.moc').name).touch()
        entry['command'] += f' -I{build}/empty'
    return entries


def compiler(entry):
    """How this file is compiled, without its name and its output."""
    words = shlex.split(entry['command'])
    at = words.index('-o')
    return [word for word in words[:at] + words[at + 2:] if word not in ('-c', entry['file'])]


def run(entry, *more):
    return subprocess.run([*compiler(entry), *more], cwd=entry['directory'], capture_output=True, text=True, errors='replace',
                          env={'GLIBC_TUNABLES': 'glibc.malloc.hugetlb=1', **os.environ})


@functools.cache
def includes_of(file, folders):
    """All that it reads of ours, by their paths, and the <libraries> that those name."""
    found = set()
    for name in INCLUDE.findall(file.read_text()):
        if name.startswith('<'):
            found.add(name)
        elif header := next((it for folder in (file.parent, *folders) if (it := pathlib.Path(folder, name[1:-1])).is_file()), None):
            found |= {f'"{header}"'} | includes_of(header, folders) if header.suffix == '.h' else set()
    return found


def take_job(files):
    """Out of `files`, (entry, includes) each: the first, and as many like it as save most for each of them."""
    taken, shared = [files.pop(0)], []
    shared.append(taken[0][1])
    while files and len(taken) < MOST_IN_A_JOB:
        taken.append(files.pop(max(range(len(files)), key=lambda at: len(files[at][1] & shared[-1]))))
        shared.append(taken[-1][1] & shared[-1])
    count = max(range(1, len(taken) + 1), key=lambda count: len(shared[count - 1]) * max(0, count - PRICE) / count)
    files[:0] = taken[count:]
    return [entry for entry, _ in taken[:count]], shared[count - 1]


def jobs(entries):
    """(files, what all of them include), the longest first."""
    alike = collections.defaultdict(list)
    for entry in entries:
        words = compiler(entry)
        includes = includes_of(pathlib.Path(entry['file']), tuple(word[2:] for word in words if word.startswith('-I')))
        alike[frozenset(word for word in words if word.startswith(('-f', '-DQT_')))].append((entry, includes))
    found = []
    for files in alike.values():
        while files:
            files.sort(key=lambda file: -len(file[1]))
            found.append(take_job(files))
    return sorted(found, key=lambda job: -len(job[0]) * len(job[1]))


def complaints_of(job):
    """What the compiler says against these files."""
    entries, shared = job
    with tempfile.TemporaryDirectory(dir=entries[0]['directory']) as folder:
        header = pathlib.Path(folder) / 'shared.h'
        header.write_text(''.join(f'#include {name}\n' for name in sorted(shared)))
        made = len(entries) > PRICE and run(entries[0], '-x', 'c++-header', header).returncode == 0
        done = [run(entry, '-fsyntax-only', *(['-include', header] if made else []), entry['file']) for entry in entries]
    return [each.stderr for each in done if each.returncode]


def main():
    root = pathlib.Path(sys.argv[1]).resolve()
    # The simulator compiles the cores once more.
    by_file = {entry['file']: entry for entry in reversed(configured(root))}
    own = [entry for file, entry in by_file.items() if not pathlib.Path(file).is_relative_to(root / 'build')]
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        complaints = [said for some in pool.map(complaints_of, jobs(own)) for said in some]
    print('\n'.join(complaints))
    print(f'{len(own)} files compiled by themselves, {len(complaints)} could not')
    return 1 if complaints or not own else 0


if __name__ == '__main__':
    sys.exit(main())
