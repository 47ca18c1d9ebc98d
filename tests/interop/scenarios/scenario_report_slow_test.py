"""Opens the report of a failed scenario in headless Chromium. RIPARIUM_SHOTS=DIR saves pictures of it."""

import base64
import json
import os
import pathlib
import subprocess
import sys
import unittest

from harness import registries
from harness.server import ROOT, Folder, die_with_parent, run_cli
from harness.waiting import until

HOSTILE = "</pre></text></svg><script>hacked=1</script><img src=//127.0.0.1:8/a onerror='hacked=1'>&lt;"
# Returns the text of each matching element that has a size, lies within the page, and is not covered.
VISIBLE_TEXTS = """selector => [...document.querySelectorAll(selector)].filter(element => {
    element.scrollIntoView({block: 'center'})
    const box = element.getBoundingClientRect()
    return box.width > 0 && box.height > 0 && box.left >= 0 && box.right <= innerWidth &&
        element.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2))
}).map(element => element.textContent)"""


class Browser:
    """One tab, controlled with the DevTools protocol. Its messages end with a zero byte, on the descriptors 3
    and 4.
    """

    def __init__(self, case, folder):
        self.process = case.enterContext(
            subprocess.Popen(
                'exec chromium --headless --no-sandbox --host-resolver-rules="MAP * ~NOTFOUND" '
                '--user-data-dir=profile '
                '--remote-debugging-pipe 3<&0 4>&1 >&2',
                shell=True,
                cwd=folder,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=subprocess.DEVNULL,
                preexec_fn=die_with_parent,
            )
        )
        case.addCleanup(self.process.terminate)
        self.session, self.requests, self.unread = {}, [], b''
        self.session = self.call(
            'Target.attachToTarget', flatten=True, **self.call('Target.createTarget', url='about:blank')
        )
        self.call('Network.enable')

    def call(self, method, **parameters):
        self.process.stdin.write(
            json.dumps({'id': 1, 'method': method, 'params': parameters, **self.session}).encode() + b'\0'
        )
        self.process.stdin.flush()

        while True:
            while b'\0' not in self.unread:
                chunk = self.process.stdout.read1()
                assert chunk, 'Chromium has ended.'
                self.unread += chunk

            text, self.unread = self.unread.split(b'\0', 1)
            message = json.loads(text)
            if message.get('method') == 'Network.requestWillBeSent':
                self.requests.append(message['params']['request']['url'])

            if 'id' in message:
                assert 'result' in message, message
                return message['result']

    def evaluate(self, expression):
        response = self.call('Runtime.evaluate', expression=expression, returnByValue=True)
        assert 'exceptionDetails' not in response, response
        return response['result'].get('value')

    def visible(self, selector):
        return self.evaluate(f'({VISIBLE_TEXTS})({selector!r})')


class Report(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))

    def open_failure(self, scenario, example):
        run_cli(
            'scenario',
            'run',
            scenario,
            '--yes',
            '--input-topic=orders',
            '--output-topic=invoices',
            '--',
            sys.executable,
            *example,
            code=1,
            cwd=self.folder,
            env={**registries.python_environment(), 'TMPDIR': str(self.folder)},
        )
        browser, url = Browser(self, self.folder), (self.folder / 'scenario-report/report.html').as_uri()
        browser.call('Page.navigate', url=url)
        until(
            lambda: browser.evaluate('document.title && document.readyState') == 'complete',
            'the page has loaded',
        )
        self.assertEqual(browser.requests, [url])
        return browser

    def test_it_shows_the_chart_the_faults_the_record_and_the_advice(self):
        browser = self.open_failure('broker-failure', [ROOT / 'resources/examples/scenarios/acks_one.py'])

        text_colors = set()
        for scheme, width in ('light', 1100), ('dark', 700):
            browser.call(
                'Emulation.setEmulatedMedia', features=[{'name': 'prefers-color-scheme', 'value': scheme}]
            )
            browser.call(
                'Emulation.setDeviceMetricsOverride',
                width=width,
                height=1900,
                deviceScaleFactor=1,
                mobile=False,
            )
            if shots := os.environ.get('RIPARIUM_SHOTS'):
                pathlib.Path(shots, f'report-{scheme}.png').write_bytes(
                    base64.b64decode(browser.call('Page.captureScreenshot')['data'])
                )

            self.assertEqual(browser.visible('h1'), ['Scenario report: failed'])
            self.assertEqual(''.join(browser.visible('aside p')).count('Set acks=all'), 1)
            self.assertRegex(
                browser.visible('aside pre')[0],
                r'orders, partition \d, offset \d+\nKey: .+\nValue: \{"order_id"',
            )
            self.assertLessEqual(
                {'Lag in records', '0 s', 'Instance 1 gets SIGTERM', 'Records are lost'},
                {label.partition(' (')[0] for label in browser.visible('svg text')},
            )
            self.assertRegex(str(browser.visible('svg text')), r'Broker \d has crashed')

            for series in 'input', 'output', 'lag':
                box = browser.evaluate(
                    f'document.querySelector("polyline.{series}").getBoundingClientRect().toJSON()'
                )
                self.assertTrue(box['width'] > width / 2 and box['height'] > 10, (series, box))
            text_colors.add(browser.evaluate('getComputedStyle(document.querySelector("svg text")).color'))

        self.assertEqual(len(text_colors), 2)

    def test_hostile_text_is_only_text(self):
        # The application ignores the hostile order, which is then the first missing record.
        source = (
            (ROOT / 'resources/examples/scenarios/bad_record.py')
            .read_text()
            .replace("order['order_id']", "int(order['order_id'])")
        )

        steps = [
            {
                'name': HOSTILE,
                'run': 'produce orders -K |',
                'input': f'{HOSTILE}|{json.dumps({"order_id": HOSTILE})}',
            },
            {'name': HOSTILE, 'run': 'fault bad-record duplicate orders'},
            {'wait': '1s'},
        ]
        (self.folder / 'hostile.yaml').write_text(
            json.dumps({'version': 1, 'description': HOSTILE, 'steps': steps})
        )

        browser = self.open_failure('hostile.yaml', ['-c', source, '--fixed'])
        self.assertEqual(browser.visible('aside pre')[0].count(HOSTILE), 2)
        for selector in 'p', 'td':
            self.assertIn(
                HOSTILE,
                browser.evaluate(f'[...document.querySelectorAll({selector!r})].map(it => it.textContent)'),
            )
        self.assertEqual(
            browser.evaluate('[typeof hacked, document.scripts.length, document.images.length]'),
            ['undefined', 0, 0],
        )


if __name__ == '__main__':
    if subprocess.call([ROOT / 'packaging/install', 'browser']) != 0:
        registries.skip_or_fail('chromium is not installed')
    unittest.main()
