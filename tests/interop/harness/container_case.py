"""A base class and a main function for tests in which a second network namespace stands in for
a container.
"""

import os
import pathlib
import subprocess
import sys
import unittest

from harness.server import Folder, Server, die_with_parent

HOST, CONTAINER, TOKEN = '192.0.2.1', '192.0.2.2', 'a-token-for-the-tests'


class ContainerCase(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        holder = cls.enterClassContext(
            subprocess.Popen(
                ['unshare', '--net', 'sh', '-c', 'echo; exec cat'],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                preexec_fn=die_with_parent,
            )
        )
        holder.stdout.readline()
        cls.inside = ['nsenter', f'--net=/proc/{holder.pid}/ns/net']
        subprocess.check_call(f'ip link add eth0 type veth peer name eth0 netns {holder.pid}'.split())
        for prefix, address in ([], HOST), (cls.inside, CONTAINER):
            subprocess.run(
                [*prefix, 'ip', '-batch', '-'],
                input=f'link set lo up\naddress add {address}/24 dev eth0\nlink set eth0 up\n',
                text=True,
                check=True,
            )

    def setUp(self):
        self.volume = pathlib.Path(self.enterContext(Folder()))

    def container(self, *options, **variables):
        server = Server(
            '--container',
            *options,
            environment={
                **os.environ,
                'KAFKA_LOG_DIRS': str(self.volume),
                'XDG_STATE_HOME': str(self.volume / 'state'),
                **variables,
            },
        )
        server.arguments[:0] = self.inside
        return server

    def failure(self, *options, **variables):
        server = self.container(*options, **variables)
        server.log.close()
        done = subprocess.run(
            server.arguments, env=server.environment, capture_output=True, text=True, timeout=60, check=False
        )
        self.assertEqual((done.returncode != 0, done.stdout), (True, ''))
        return done.stderr


def main():
    if 'RIPARIUM_TEST_NAMESPACE' in os.environ:
        subprocess.check_call('ip link set lo up'.split())
        unittest.main(warnings='ignore')
    unshare = ['unshare', '--net', *(['--map-root-user'] if os.geteuid() else [])]
    if subprocess.call([*unshare, 'true']):
        print('Skipped: network namespaces are not permitted.')
        sys.exit(77)
    os.execvpe(
        'unshare',
        [*unshare, sys.executable, '-B', *sys.argv],
        {**os.environ, 'RIPARIUM_TEST_NAMESPACE': '1', 'PATH': os.environ['PATH'] + ':/usr/sbin'},
    )
