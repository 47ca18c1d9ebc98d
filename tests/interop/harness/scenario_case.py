"""Base classes for the tests of `ripariumctl scenario run`."""

import json
import os
import pathlib
import re
import sys
import unittest
from xml.etree import ElementTree

from harness.server import ROOT, Folder, Server, ripariumctl, run_cli

APP = [sys.executable, ROOT / 'tests/interop/peers/scenario_app.py']
TOPICS = ['--input-topic', 'orders', '--output-topic', 'invoices']
MISBEHAVE = [{'shell': 'touch misbehave'}, {'wait': '2s'}]


class ScenarioCase(unittest.TestCase):
    timings = 'fast'

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))
        self.where = {'cwd': self.folder, 'env': os.environ | {'TMPDIR': str(self.folder)}}

    def file(self, steps, **keys):
        (self.folder / 'test.json').write_text(json.dumps({'steps': steps, **keys}))
        return 'test.json'

    def run_scenario(self, name, *words, code):
        """Returns the failed checks by name, and keeps the last event of each kind."""
        timings = [] if '--data-dir' in words else ['--timings', self.timings]
        done = run_cli(
            'scenario',
            'run',
            name,
            '--yes',
            '-o',
            'json',
            *timings,
            *words,
            code=code,
            timeout=1500,
            **self.where,
        )
        self.events = [json.loads(line) for line in done.stdout.splitlines()]
        self.last = {event['event']: event for event in self.events}
        self.checks = {event['name']: event for event in self.events if event['event'] == 'check'}
        self.junit = ElementTree.parse(self.folder / 'scenario-report/junit.xml')
        return {name: check for name, check in self.checks.items() if check['state'] == 'failed'}

    def pass_without_comparison(self, name, *words):
        self.run_scenario(name, '--allow-no-comparison', *words, code=0)

    def misbehave(self, mode, *options, code=1, steps=MISBEHAVE, **checks):
        (self.folder / 'misbehave').unlink(missing_ok=True)
        return self.run_scenario(
            self.file(steps, checks=checks), *TOPICS, *options, '--', *APP, mode, code=code
        )

    def expect_reason(self, text):
        self.assertIn(text, self.last['verdict']['reason'])
        self.assertIn(text, self.junit.find('.//error').text)


class RunningClusterCase(ScenarioCase):
    def setUp(self):
        super().setUp()
        server = self.enterContext(Server('--preset', 'ha'))
        self.data, self.bootstrap = server.ready['data_dir'], server.bootstrap
        ripariumctl('topic', 'create', 'orders:3', 'invoices:3', '-d', self.data)

    def listing(self, *words):
        return json.loads(ripariumctl(*words, '-d', self.data, '-o', 'json'))

    def limits(self):
        return re.findall(r"(\w+_(?:rate|percentage))': (\d+)", str(self.listing('quota', 'list')))
