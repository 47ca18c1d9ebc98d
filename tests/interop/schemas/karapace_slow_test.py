"""Aiven's schema registry Karapace runs as another user on `_schemas`, and Riparium's registry never serves
its records.

Karapace is published only on GitHub, so the test is skipped where that cannot be reached. It needs root.
"""

import contextlib
import json
import os
import pathlib
import subprocess
import sys
import unittest
import urllib.request

from harness import registries
from harness.control import ctl
from harness.impostors import OTHER_UID
from harness.server import Folder, Server
from harness.waiting import until

# Release 3.15.0 needs no Go compiler.
REQUIREMENTS = (
    'git+https://github.com/Aiven-Open/karapace@c6a09486b494bcf415197c3c6610031817b01503 aiohttp==3.9.5 '
    'aiokafka==0.10.0 '
    'avro==1.11.3 cachetools==5.3.3 confluent-kafka==2.4.0 isodate==0.6.1 jsonschema==4.22.0 networkx==3.1 '
    'prometheus-client==0.20.0 protobuf==3.20.3 tenacity==8.3.0 watchfiles==0.22.0 yarl==1.9.4'
)
PACKAGES = registries.CACHE / 'karapace-3.15.0'
# The capability lets the user read the build folder.
AS_OTHER_USER = (
    'setpriv',
    f'--reuid={OTHER_UID}',
    '--inh-caps=+dac_override',
    '--ambient-caps=+dac_override',
    '--pdeathsig=KILL',
)
HOST, PORT = '127.202.0.1', 18081


def call(path, body=None):
    """Returns Karapace's response, or None while it is not ready."""
    request = urllib.request.Request(
        f'http://{HOST}:{PORT}{path}',
        body and json.dumps(body).encode(),
        {'Content-Type': 'application/json'},
    )
    with contextlib.suppress(OSError), urllib.request.urlopen(request, timeout=60) as response:
        return json.load(response)
    return None


def register(subject, schema):
    return until(
        lambda: call(f'/subjects/{subject}/versions', {'schema': schema}), 'Karapace registers a schema', 180
    )['id']


@contextlib.contextmanager
def karapace(server):
    with Folder() as folder:
        config = pathlib.Path(folder, 'config.json')
        config.write_text(
            json.dumps(
                {
                    'bootstrap_uri': server.bootstrap,
                    'karapace_registry': True,
                    'host': HOST,
                    'port': PORT,
                    'advertised_hostname': HOST,
                    'log_level': 'WARNING',
                }
            )
        )
        with subprocess.Popen(
            [*AS_OTHER_USER, sys.executable, '-B', '-m', 'karapace.karapace_all', config],
            env={**os.environ, 'PYTHONPATH': str(PACKAGES)},
        ) as process:
            try:
                yield
            finally:
                process.kill()


@unittest.skipUnless(os.geteuid() == 0, 'only root can run a process as another user')
class Karapace(unittest.TestCase):
    def test_it_keeps_its_topic_until_the_owner_deletes_it(self):
        folder = self.enterContext(Folder())
        with Server('--preset', 'single', '--data-dir', folder) as server, karapace(server):
            self.assertEqual(register('orders-value', '"int"'), 1)

        with Server('--data-dir', folder, '--schema-registry') as server:
            with karapace(server):
                self.assertEqual(register('payments-value', '"string"'), 2)
                self.assertIn('topic delete _schemas', ctl(folder, 'schema', 'list')[2])

            server.ctl('topic', 'delete', '_schemas', '--yes')
            until(lambda: ctl(folder, 'schema', 'list')[0] == 0, "Riparium's registry works")
            server.ctl('schema', 'register', 'own', '-', '--type', 'avro', stdin='"long"')
            self.assertNotIn('orders-value', server.ctl('schema', 'list'))


if __name__ == '__main__':
    try:
        registries.pip_install(PACKAGES, REQUIREMENTS)
    except registries.Unreachable as reason:
        print(f'This cannot be tested here: {reason}')
        sys.exit(77)
    unittest.main()
