#!/usr/bin/env python3
"""Usage: update_locks.py [NAME ...]

Pins the jars of Java packages again, with Maven. NAME is a file locks/NAME.lock; the default is all of them.
The comment lines of a lock file are the input, and the other lines are replaced:

    # pom: PATH                 The runtime dependencies of a module, relative to the lock file.
    # require: COORDINATES      GROUP:ARTIFACT:VERSION[:PACKAGING:CLASSIFIER] and its runtime dependencies.
    # exclude: GROUP:ARTIFACT   A dependency to leave out. Either part can be *.
"""

import hashlib
import pathlib
import re
import subprocess
import sys
import tempfile

LOCKS = pathlib.Path(__file__).resolve().parent / 'locks'


def coordinates_xml(coordinates):
    tags = 'groupId', 'artifactId', 'version', 'type', 'classifier'
    return ''.join(f'<{tag}>{value}</{tag}>' for tag, value in zip(tags, coordinates.split(':')))


def generated_pom(required, excluded):
    exclusions = ''.join(f'<exclusion>{coordinates_xml(name)}</exclusion>' for name in excluded)
    dependencies = ''.join(
        f'<dependency>{coordinates_xml(name)}<exclusions>{exclusions}</exclusions></dependency>'
        for name in required
    )
    return (
        '<project><modelVersion>4.0.0</'
        f'modelVersion>{coordinates_xml("io.riparium:lock:1")}<dependencies>{dependencies}</dependencies></'
        'project>'
    )


def pinned_lines(pom, listing):
    subprocess.run(
        [
            'mvn',
            '-q',
            '-B',
            '--strict-checksums',
            '-f',
            pom,
            'dependency:list',
            '-DincludeScope=runtime',
            '-DoutputAbsoluteArtifactFilename',
            f'-DoutputFile={listing}',
        ],
        check=True,
    )
    for coordinates, path in re.findall(
        r'(\S+):(?:compile|runtime):(.+\.(?:jar|tar\.gz|zip))', listing.read_text()
    ):
        group, artifact, packaging, *classifier, version = coordinates.split(':')
        name = ':'.join([group, artifact, version] + ([packaging, *classifier] if classifier else []))
        content = pathlib.Path(path).read_bytes()
        yield f'{name} {len(content)} {hashlib.sha256(content).hexdigest()}'


def update(lock, scratch):
    comments = [line for line in lock.read_text().splitlines() if line.startswith('#')]

    def values(key):
        return [value for line in comments if line.startswith(f'# {key}: ') for value in line.split()[2:]]

    if values('pom'):
        pom = (lock.parent / values('pom')[0]).resolve()
    else:
        pom = scratch / 'pom.xml'
        pom.write_text(generated_pom(values('require'), values('exclude')))
    lines = sorted(pinned_lines(pom, scratch / 'listing'))
    lock.write_text('\n'.join(comments + lines) + '\n')
    print(
        f'{lock.stem}: {len(lines)} jars, {sum(int(line.split()[1]) for line in lines) / 1e6:.0f} MB',
        flush=True,
    )


def main():
    locks = {path.stem: path for path in sorted(LOCKS.glob('*.lock'))}
    if not set(sys.argv[1:]) <= set(locks):
        sys.exit(__doc__)
    for name in sys.argv[1:] or locks:
        with tempfile.TemporaryDirectory() as scratch:
            update(locks[name], pathlib.Path(scratch))


if __name__ == '__main__':
    main()
