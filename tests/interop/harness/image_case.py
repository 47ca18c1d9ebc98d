"""What the tests of the container images share, under podman and under Docker Engine."""

import os
import pathlib
import subprocess
import sys
import unittest

from harness import containers, registries
from harness.containers import engine_cli, logs, run
from harness.server import BIN, ROOT, Folder
from harness.waiting import attempts

IMAGE = 'localhost/riparium'


def artifact(pattern):
    [file] = pathlib.Path(os.environ['RIPARIUM_RELEASE']).glob(pattern)
    return file


def archive(name):
    return artifact(f'{name}-image-*-{run("dpkg", "--print-architecture")}.tar')


def inspect(container, field):
    return run(engine_cli(), 'inspect', '--type=container', '--format={{.%s}}' % field, container)


def wait_until_healthy(container):
    for _ in attempts(lambda: logs(container), 180):
        assert inspect(container, 'State.Running') == 'true', logs(container)
        if inspect(container, 'State.Health.Status') == 'healthy':
            return container


def ctl_in(container, *words, **options):
    return run(
        engine_cli(), 'exec', '--interactive', container, 'ripariumctl', *words, **{'input': '', **options}
    )


def read(servers, topic='orders', *options):
    return run('kcat', '-b', servers, '-C', '-t', topic, '-e', '-q', *options).splitlines()


class Case(unittest.TestCase):
    def tearDown(self):
        if leftovers := run(engine_cli(), 'ps', '--all', '--quiet').split():
            run(engine_cli(), 'kill', *leftovers, code=None)
            run(engine_cli(), 'rm', '--force', '--volumes', *leftovers)

    def round_trip(self, servers, *options):
        run(
            'kcat',
            '-b',
            servers,
            '-P',
            '-t',
            'orders',
            '-X',
            'message.timeout.ms=30000',
            *options,
            input='hello\n',
        )
        self.assertEqual(read(servers, 'orders', *options), ['hello'])


def main(download, *build_options, builder=(ROOT / 'packaging/image/build', BIN)):
    """Calls `download`, builds the images unless RIPARIUM_RELEASE names their folder, and runs the tests in
    new namespaces.
    """
    if containers.is_isolated():
        unittest.main()
    if (
        os.getuid() != 0
        or subprocess.call(['unshare', '--net', '--pid', '--fork', '--mount-proc', 'true']) != 0
    ):
        registries.skip_or_fail('a container engine needs root, and the permission to create namespaces')

    try:
        registries.run(ROOT / 'packaging/install', 'containers', 'image', 'full-image')
        download()
    except registries.Unreachable as error:
        registries.skip_or_fail(error)

    with Folder() as images:
        if os.environ.setdefault('RIPARIUM_RELEASE', images) == images:
            subprocess.run([*builder, images, *build_options], check=True)
        sys.exit(containers.rerun_isolated())
