"""A base class for tests of cluster files."""

import json
import os
import pathlib
import unittest

from harness.server import Folder, run_cli, temporary_state_dir

os.environ.update(XDG_CONFIG_HOME=temporary_state_dir(), CHECKOUT_PASSWORD='hunter2-secret')
for variable in ('KAFKA_BOOTSTRAP_SERVERS', 'RIPARIUM_DATA_DIR', 'RIPARIUM_CONTEXT'):
    os.environ.pop(variable, None)


class DocumentTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))

    def ctl(self, *arguments, code=0, stdin=''):
        return run_cli(*arguments, code=code, stdin=stdin, cwd=self.folder)

    def write(self, name, content):
        (self.folder / name).write_text(
            content if isinstance(content, str) else json.dumps(content, indent=1)
        )
        return name

    def error(self, content, name='bad.yaml'):
        return self.ctl('cluster', 'validate', self.write(name, content), code=1).stderr

    def values(self, topic, *cluster):
        return sorted(self.ctl('consume', topic, '--format', r'%s\n', *cluster).stdout.splitlines())
