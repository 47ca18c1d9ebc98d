"""Downloads test dependencies into build/ with the usual package managers: AWS tools, npm packages and Go
modules.
"""

import functools
import os
import pathlib
import shutil
import subprocess
import sys

PEERS = pathlib.Path(__file__).resolve().parents[1] / 'peers'
CACHE = PEERS.parents[2] / 'build/registries'
# For what is stored under a checksum of its inputs, so that all clones can share it.
SHARED_CACHE = pathlib.Path.home() / '.cache/riparium-tests'
# XDG_CACHE_HOME for tests that need managed components. Tests that install Connect plugins have their own:
# see CMakeLists.txt.
COMPONENT_CACHE_HOME = CACHE.resolve() / os.environ.get('RIPARIUM_TEST_CACHE', 'components')
# The AWS emulator and its functions run on this Python. The interop tests run on Debian's.
PROJECT_PYTHON = 'python3'
WHEELS = {
    # The gateway's models are compared with this release of botocore, and boto3 would accept a later one.
    'aws': 'boto3==1.45.8 botocore==1.45.8 awscli==1.46.3 aws-msk-iam-sasl-signer-python==1.0.2',
    'python-clients': 'confluent-kafka==2.16.2 kafka-python==3.0.13',
    'serializers': 'confluent-kafka[avro,json,protobuf]==2.16.2',
    'powertools': 'aws-lambda-powertools==3.42.3',
    'protoc': 'protobuf==7.37.1 grpcio-tools==1.86.1 googleapis-common-protos==1.76.1',
    'linters': 'cfn-lint==1.65.0 python-hcl2==8.4.0',
}
# Like WHEELS, but installed only when a test asks for them.
OPTIONAL_WHEELS = {
    'aiokafka': 'aiokafka==0.15.0',
    'formatters': 'clang-format==19.1.7 ruff==0.17.9',
    'clang-tidy': 'clang-tidy==23.1.8',
    'duckdb': 'duckdb==2.0.1',
    'mypy': 'mypy==2.5.0',
    'sam': 'aws-sam-cli==1.170.0',
}
OPENTOFU = 'opentofu=1.11.5 terraform-provider-aws=6.46.0'


class Unreachable(Exception):
    """A dependency could not be downloaded."""


def run(*command, **options):
    done = subprocess.run(
        [program(command[0]), *map(str, command[1:])],
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=400,
        check=False,
        **options,
    )
    if done.returncode != 0:
        raise Unreachable(f'{command[0]}: {done.stdout[-1500:]}')


@functools.cache
def abi_tag(python):
    script = 'import sys; print(sys.implementation.cache_tag)'
    return subprocess.check_output([program(python), '-c', script], text=True).strip()


def toolchain(name, python=sys.executable):
    """Installs an entry of WHEELS for that interpreter if needed, and returns its folder."""
    wheels = {**WHEELS, **OPTIONAL_WHEELS}[name]
    return pip_install(CACHE / abi_tag(python) / wheels.replace(' ', '+'), wheels, python)


def pip_install(folder, wheels, python=sys.executable):
    """Installs space-separated requirements unless `folder` exists, and returns it."""
    if not folder.exists():
        fresh = folder.with_suffix('.new')
        shutil.rmtree(fresh, ignore_errors=True)
        run(
            python,
            '-m',
            'pip',
            'install',
            '-q',
            '--disable-pip-version-check',
            '--root-user-action=ignore',
            '--target',
            fresh,
            *wheels.split(),
        )
        fresh.rename(folder)

    return folder


def python_environment(*more):
    """Returns an environment whose PYTHONPATH has the current confluent-kafka and kafka-python, followed by
    the folders `more`.
    """
    return {**os.environ, 'PYTHONPATH': ':'.join(map(str, [toolchain('python-clients'), *more]))}


def program(name):
    """Returns the path of a program on the PATH."""
    if path := shutil.which(name):
        return pathlib.Path(path)
    raise Unreachable(f'{name} is not on the PATH')


def node(name=''):
    """Returns the node executable and an environment in which it finds the packages of
    peers/`name`/package.json.
    """
    folder = CACHE / (f'npm-{name}' if name else 'npm')

    expected = (PEERS / name / 'package.json').read_text()
    installed = folder / 'installed.json'
    if not installed.exists() or installed.read_text() != expected:
        folder.mkdir(parents=True, exist_ok=True)
        (folder / 'package.json').write_text(expected)
        run(
            'npm', 'install', '--engine-strict', '--no-audit', '--no-fund', '--no-update-notifier', cwd=folder
        )
        installed.write_text(expected)

    return program('node'), {**os.environ, 'NODE_PATH': str(folder / 'node_modules')}


def go_environment():
    return {
        **os.environ,
        'GOMODCACHE': str(SHARED_CACHE / 'go-modules'),
        'GOCACHE': str(SHARED_CACHE / 'go-build'),
        'GOFLAGS': '-modcacherw -buildvcs=false',
        'GOTOOLCHAIN': 'local',
        'CGO_ENABLED': '0',
    }


def go_program(name='go', cgo=False):
    """Builds a Go program in peers/ and returns its path."""
    environment = {**go_environment(), 'CGO_ENABLED': str(int(cgo))}
    run('go', 'mod', 'download', cwd=PEERS / name, env=environment)
    built = subprocess.run(
        ['go', 'build', '-o', CACHE / f'{name}-peers', '.'],
        cwd=PEERS / name,
        env=environment,
        capture_output=True,
        text=True,
        timeout=550,
        check=False,
    )
    assert built.returncode == 0, built.stderr
    return CACHE / f'{name}-peers'


def conda(packages):
    """Installs space-separated packages of conda-forge with micromamba if needed,
    and returns their folder.
    """
    folder = CACHE.resolve() / packages.replace(' ', '+')
    if not (folder / 'installed').exists():
        if not shutil.which('micromamba'):
            raise Unreachable(f'{packages} must come from conda-forge, and micromamba is not on the PATH')
        shutil.rmtree(folder, ignore_errors=True)
        run(
            'micromamba',
            'create',
            '--yes',
            '--quiet',
            '--prefix',
            folder,
            '--channel',
            'conda-forge',
            *packages.split(),
        )
        (folder / 'installed').touch()
    return folder


def opentofu():
    """Installs OpenTofu and the AWS provider (1.4 GB) if needed, and returns their folder."""
    return conda(OPENTOFU)


def skip_or_fail(reason):
    """Exits because a dependency is unavailable: as skipped (77), or as failed in CI."""
    print(f'This cannot be tested here: {reason}')
    sys.exit(1 if os.environ.get('CI') == 'true' else 77)
