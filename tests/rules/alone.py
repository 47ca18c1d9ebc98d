#!/usr/bin/env python3
"""Every source compiles by itself, with its own includes and without a warning: alone.py ROOT.

Builds compile the small sources of a folder together, where one file's include hides that another forgot it. This asks
the compiler for the syntax of each file in the preset `dev`, which has no batches, and without its precompiled headers.
"""
import concurrent.futures
import json
import os
import pathlib
import shlex
import subprocess
import sys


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


def complaint(entry):
    """What the compiler says against this file; empty when nothing."""
    command = shlex.split(entry['command'])
    command[command.index('-o') + 1] = os.devnull
    done = subprocess.run([*command, '-fsyntax-only'], cwd=entry['directory'], capture_output=True, text=True,
                          env={'GLIBC_TUNABLES': 'glibc.malloc.hugetlb=1', **os.environ})
    return done.stderr if done.returncode else ''


def main():
    root = pathlib.Path(sys.argv[1]).resolve()
    # The simulator compiles the cores once more.
    by_file = {entry['file']: entry for entry in reversed(configured(root))}
    own = [entry for file, entry in by_file.items() if not pathlib.Path(file).is_relative_to(root / 'build')]
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        complaints = [said for said in pool.map(complaint, own) if said]
    print('\n'.join(complaints))
    print(f'{len(own)} files compiled by themselves, {len(complaints)} could not')
    return 1 if complaints or not own else 0


if __name__ == '__main__':
    sys.exit(main())
