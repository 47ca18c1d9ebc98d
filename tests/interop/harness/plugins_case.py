"""A base class with its own cache, and minimal jars, for tests of Kafka Connect plugins."""

import io
import json
import os
import pathlib
import struct
import subprocess
import tempfile
import unittest
import zipfile

from harness import kafka_connect
from harness.server import CTL

SINK = 'org/apache/kafka/connect/sink/SinkConnector'
PUBLIC, ABSTRACT = 0x1, 0x400


def class_file(
    name, parent=SINK, interface='java/io/Serializable', java=11, access=PUBLIC, constructor='()V'
):
    """Returns {path: bytes} of a class that has only a constructor."""
    texts = b''.join(
        struct.pack('>BH', 1, len(text)) + text.encode()
        for text in (name, parent, interface, '<init>', constructor)
    )
    long_and_classes = struct.pack('>BQBHBHBH', 5, 0, 7, 1, 7, 2, 7, 3)
    body = struct.pack('>12H', access, 8, 9, 1, 10, 0, 1, PUBLIC, 4, 5, 0, 0)
    return {
        f'{name}.class': struct.pack('>IHHH', 0xCAFEBABE, 0, java + 44, 11) + texts + long_and_classes + body
    }


def zipped(entries):
    content = io.BytesIO()
    with zipfile.ZipFile(content, 'w') as archive:
        for path, data in entries.items():
            archive.writestr(path, data)
    return content.getvalue()


class PrivateCache(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = pathlib.Path(folder.name)
        self.packages = self.home / 'riparium/components/connect/packages'
        self.environment = {**os.environ, 'XDG_CACHE_HOME': str(self.home)}

    def write(self, path, content):
        file = self.home / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(content.encode() if isinstance(content, str) else content)
        file.chmod(0o755)
        return file

    def borrow_worker(self):
        """Makes the worker look installed, without its jars."""
        for entry in pathlib.Path(
            kafka_connect.install(), 'riparium/components/connect/packages/connect'
        ).iterdir():
            self.write(self.packages / 'connect' / entry.name / ('empty' if entry.is_dir() else ''), b'')

    def plugin(self, *words, code=0):
        """Returns the JSON output, or the error message."""
        result = subprocess.run(
            [CTL, 'connect', 'plugin', *words, '-o', 'json'],
            env=self.environment,
            cwd=self.home,
            capture_output=True,
            text=True,
            timeout=1500,
        )
        self.assertEqual(result.returncode, code, result.stderr)
        return result.stderr if code else json.loads(result.stdout)

    def installed(self):
        return {row['name']: row['version'] for row in self.plugin('list') if row['state'] == 'INSTALLED'}

    def refused(self, source):
        before = sorted(self.packages.rglob('*'))
        message = self.plugin('install', source, code=1)
        self.assertEqual(sorted(self.packages.rglob('*')), before)
        self.assertFalse((self.packages.parent / 'work').exists())
        return message
