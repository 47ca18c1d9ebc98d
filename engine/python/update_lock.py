#!/usr/bin/env python3
"""Regenerates requirements.txt from the package index that pip is configured to use.

Usage: update_lock.py MINISTACK_VERSION. README.md has the other steps.
"""

import hashlib
import pathlib
import subprocess
import sys
import tempfile

PYTHONS = ('3.10', '3.11', '3.12', '3.13', '3.14')
MACHINES = ('x86_64', 'aarch64')
# awslambdaric and boto3 are for Lambda functions and stacks, and the translator for SAM templates.
# Hypercorn needs the others on Python 3.10, which pip only sees when it runs on 3.10.
EXTRAS = (
    'awslambdaric',
    'boto3',
    'aws-sam-translator',
    'exceptiongroup',
    'taskgroup',
    'tomli',
    'typing_extensions',
)


def download(folder: str, python: str, machine: str, *arguments: str) -> None:
    platforms = [f'--platform={tag}_{machine}' for tag in ('manylinux2014', 'manylinux_2_28')]
    subprocess.run(
        [
            sys.executable,
            '-m',
            'pip',
            'download',
            '--quiet',
            '--only-binary=:all:',
            f'--dest={folder}',
            f'--python-version={python}',
            *platforms,
            *arguments,
        ],
        check=True,
    )


def wheels_by_requirement(folder: str) -> dict[str, list[pathlib.Path]]:
    wheels: dict[str, list[pathlib.Path]] = {}
    for wheel in sorted(pathlib.Path(folder).glob('*.whl')):
        name, version = wheel.name.lower().split('-')[:2]
        wheels.setdefault(f'{name}=={version}', []).append(wheel)
    return wheels


def main(version: str) -> None:
    with tempfile.TemporaryDirectory() as folder:
        download(folder, PYTHONS[0], MACHINES[0], f'ministack=={version}', *EXTRAS)
        download(folder, PYTHONS[0], MACHINES[0], '--no-deps', 'cfn-lint')  # Only its schemas are read.
        download(folder, PYTHONS[-1], MACHINES[0], '--no-deps', *wheels_by_requirement(folder))

        native = [
            name
            for name, wheels in wheels_by_requirement(folder).items()
            if any(not wheel.name.endswith('-any.whl') for wheel in wheels)
        ]
        for python in PYTHONS:
            for machine in MACHINES:
                download(folder, python, machine, '--no-deps', *native)

        lines = ['# Written by update_lock.py. Each line ends with the size of the download in bytes.']
        for name, wheels in sorted(wheels_by_requirement(folder).items()):
            hashes = [f'--hash=sha256:{hashlib.sha256(wheel.read_bytes()).hexdigest()}' for wheel in wheels]
            lines.append(f'{name} {" ".join(hashes)} # {max(wheel.stat().st_size for wheel in wheels)}')

    pathlib.Path(__file__).with_name('requirements.txt').write_text('\n'.join(lines) + '\n')


if __name__ == '__main__':
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
