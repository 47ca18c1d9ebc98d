"""The desktop image, started with compose.yaml and used through headless Chromium."""

import http.client
import json
import os
import pathlib
import tempfile
import unittest
from urllib.parse import urlsplit

from harness import containers, registries
from harness.containers import compose_program, docker, run
from harness.image_case import archive, main, read
from harness.server import ROOT, Server
from harness.waiting import until, until_equal

TITLE_BAR, PRIMARY_BUTTON, SELECTION = [233, 236, 240], [37, 99, 168], [227, 237, 248]
VIETNAMESE = 'àáảãạăằắẳẵặâầấẩẫậèéẻẽẹêềếểễệìíỉĩịòóỏõọôồốổỗộơờớởỡợùúủũụưừứửữựỳýỷỹỵđ'
SERVERS = 'localhost:10201,localhost:10202,localhost:10203'

# Positions in a page of 1280 by 800 pixels.
NEW_CLUSTER, CREATE_AND_START, COPY_SERVERS = (432, 440), (1095, 752), (949, 49)
AZ_B, CUT_OFF, TIME_AXIS_END, GO_LIVE = (600, 211), (640, 351), (1170, 765), (1190, 763)
SNAPSHOTS_TITLE, SELECTED_SNAPSHOT, RESTORE, EXPORT = (400, 152), (480, 317), (389, 521), (485, 521)
EXPORT_TITLE, FILE_DIALOG_TITLE, RESTORE_TITLE, CONFIRM_RESTORE = (
    (400, 255),
    (400, 102),
    (400, 246),
    (847, 368),
)


def setUpModule():
    unittest.enterModuleContext(containers.docker_engine())
    docker('load', '--input', archive('riparium-desktop'))


def ctl(*words, **options):
    return compose('exec', '--no-TTY', 'riparium', 'ripariumctl', *words, **options)


def status():
    return json.loads(ctl('status', '-o', 'json', code=None) or '{}')


class WindowInABrowser(unittest.TestCase):
    def setUp(self):
        self.files = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        os.chown(self.files, 1000, 1000)
        os.environ['RIPARIUM_FILES'] = str(self.files)
        self.addCleanup(compose, 'down', '--volumes')
        self.link = start_container()

        self.browser = Browser()
        self.addCleanup(self.browser.driver.quit)
        self.browser.open(self.link)
        self.await_color(NEW_CLUSTER, PRIMARY_BUTTON)

    def await_color(self, position, color):
        until(lambda: self.browser.shows(position, color), lambda: self.browser.color_at(*position))

    def await_other_color(self, position, color):
        until(lambda: not self.browser.shows(position, color), f'{position} is no longer {color}')

    def await_health(self):
        until(lambda: 'running, healthy' in ctl('status', code=None), status)

    def create_cluster(self):
        self.browser.press(Keys.ALT, 'n')
        self.await_color(CREATE_AND_START, PRIMARY_BUTTON)
        self.browser.click(*CREATE_AND_START)
        self.await_health()

    def load_sample(self):
        self.browser.run_action('Load sample')
        until(lambda: 'sample-billing' in ctl('group', 'list'), 'the sample runs')

    def take_snapshot(self):
        self.browser.run_action('Take snapshot')
        until(lambda: 'snapshot-1' in ctl('cluster', 'snapshot', 'list'), 'it is saved')
        self.await_color(SELECTED_SNAPSHOT, SELECTION)

    def copy_all(self):
        self.browser.press(Keys.CONTROL, 'a')
        self.browser.press(Keys.CONTROL, 'c')
        return self.browser.clipboard()

    def test_the_tour_works_and_an_application_writes_through_the_failover(self):
        browser = self.browser
        self.create_cluster()
        self.load_sample()
        browser.click(*COPY_SERVERS)
        until_equal(browser.clipboard, SERVERS)

        self.take_snapshot()
        browser.press(Keys.ESCAPE)
        self.await_other_color(SNAPSHOTS_TITLE, TITLE_BAR)

        browser.click(*AZ_B, button=2)
        browser.click(*CUT_OFF)
        until(lambda: status()['brokers'][1]['state'] == 'fenced', status)
        for partition in range(6):
            run('kcat', '-b', SERVERS, '-P', '-t', 'orders', '-p', partition, input='during\n')

        browser.press(Keys.CONTROL, Keys.SHIFT, 'r')
        self.await_health()
        self.assertEqual(ctl('consume', 'orders').count('during'), 6)

        browser.drag(TIME_AXIS_END, (700, TIME_AXIS_END[1]))
        self.await_color(GO_LIVE, PRIMARY_BUTTON)

        browser.run_action('Snapshots')
        self.await_color(SELECTED_SNAPSHOT, SELECTION)
        browser.click(*RESTORE)
        self.await_color(RESTORE_TITLE, TITLE_BAR)
        browser.click(*CONFIRM_RESTORE)
        # The cluster is stopped while it is restored.
        until(lambda: 'before-restore-1' in ctl('cluster', 'snapshot', 'list', code=None), 'it is restored')
        self.await_health()
        self.assertNotIn('during', ctl('consume', 'orders'))

    def test_vietnamese_is_pasted_typed_and_copied(self):
        browser = self.browser
        browser.press(Keys.CONTROL, 'k')
        browser.set_clipboard('Xin chào Việt Nam')
        browser.press(Keys.CONTROL, 'v')
        browser.type('!')
        until_equal(self.copy_all, 'Xin chào Việt Nam!')

        browser.devtools('Input.imeSetComposition', text='Viê', selectionStart=3, selectionEnd=3)
        browser.devtools('Input.insertText', text=VIETNAMESE + VIETNAMESE.upper())
        until_equal(self.copy_all, VIETNAMESE + VIETNAMESE.upper())

        browser.devtools('Input.insertText', text='Một Việt, VIỆT đẹp')
        until_equal(self.copy_all, 'Một Việt, VIỆT đẹp')

    def test_a_mac_types_with_option(self):
        browser = self.browser
        browser.devtools('Emulation.setUserAgentOverride', userAgent='Mac', platform='MacIntel')
        browser.open(self.link)
        self.await_color(NEW_CLUSTER, PRIMARY_BUTTON)
        browser.press(Keys.META, 'k')

        option = {'key': 'Alt', 'code': 'AltLeft'}
        browser.devtools('Input.dispatchKeyEvent', type='rawKeyDown', modifiers=1, **option)
        for event in 'keyDown', 'keyUp':
            browser.devtools(
                'Input.dispatchKeyEvent', type=event, modifiers=1, key='[', code='Digit5', text='['
            )
        browser.devtools('Input.dispatchKeyEvent', type='keyUp', **option)

        browser.type('1')
        until_equal(self.copy_all, '[1')

    def test_an_export_is_in_the_mounted_folder(self):
        self.create_cluster()
        self.take_snapshot()
        self.browser.click(*EXPORT)
        for title in EXPORT_TITLE, FILE_DIALOG_TITLE:
            self.await_color(title, TITLE_BAR)
            self.browser.press(Keys.ENTER)
        until_equal(lambda: os.listdir(self.files), ['snapshot-1.riparium-snapshot'])

    def test_it_follows_the_size_the_density_and_the_dark_mode(self):
        self.browser.set_screen(1280, 800, scale=2)
        until_equal(self.browser.screen_size, [2560, 1600])
        self.await_color(NEW_CLUSTER, PRIMARY_BUTTON)

        self.browser.set_screen(720, 800)
        until_equal(self.browser.screen_size, [900, 1000])

        self.browser.set_screen(1500, 900)
        self.browser.set_color_scheme('dark')
        until_equal(self.browser.screen_size, [1500, 900])
        until(lambda: 0 < max(self.browser.color_at(1490, 890)) < 64, 'the corner is dark')

    def test_a_reload_a_crash_and_a_new_container_lose_nothing(self):
        self.create_cluster()
        ctl('topic', 'create', 'kept')
        run('kcat', '-b', SERVERS, '-P', '-t', 'kept', input='record\n')

        self.browser.driver.refresh()
        until_equal(self.browser.screen_size, [1280, 800])
        self.assertEqual(read(SERVERS, 'kept'), ['record'])

        compose('kill')
        until(lambda: 'not running' in self.browser.notice(), self.browser.notice)
        link = start_container()
        until(lambda: 'not valid' in self.browser.notice(), self.browser.notice)

        self.browser.open(link)
        until(lambda: self.browser.run_action('Start cluster') or status(), 'the cluster is open again')
        self.await_health()
        self.assertEqual(read(SERVERS, 'kept'), ['record'])

    def test_a_kafka_on_the_host_is_reached_as_localhost(self):
        arguments = '--container', '--data-dir', self.files / 'host'
        with Server(*arguments, environment={**os.environ, 'RIPARIUM_STANDALONE': 'true'}):
            ctl('topic', 'create', 'on-host', '-b', 'localhost:9092')
            ctl('produce', 'on-host', '-b', 'localhost:9092', input='record\n')
            self.assertEqual(read('localhost:9092', 'on-host'), ['record'])

    def test_it_needs_the_token_and_its_own_origin(self):
        link = urlsplit(self.link)

        def answer(token=link.fragment, origin=f'http://{link.netloc}', host=link.netloc):
            connection = http.client.HTTPConnection(link.netloc, timeout=30)
            self.addCleanup(connection.close)
            headers = {
                'Upgrade': 'websocket',
                'Sec-WebSocket-Version': '13',
                'Sec-WebSocket-Key': 'A' * 22 + '==',
            }
            connection.request(
                'GET', f'/screen?token={token}', headers={**headers, 'Origin': origin, 'Host': host}
            )
            return connection.getresponse().status

        self.assertEqual(answer(), 101)
        self.assertEqual([answer(token=''), answer(token='wrong')], [403, 403])
        self.assertEqual([answer(origin='http://127.0.0.1:3000'), answer(origin='null')], [403, 403])
        self.assertEqual(answer(origin='http://site.test:10000', host='site.test:10000'), 403)

        self.browser.open(self.link + 'x')
        until(lambda: 'not valid' in self.browser.notice(), self.browser.notice)
        self.assertIsNone(self.browser.screen_size())

    def test_it_is_published_on_loopback_and_runs_as_the_owner_of_the_folder(self):
        addresses = {
            line.split(' -> ')[1].rpartition(':')[0] for line in docker('port', CONTAINER).splitlines()
        }
        self.assertEqual(addresses, {'127.0.0.1'})
        self.assertEqual(set(docker('top', CONTAINER, '-o', 'uid,pid').split()[2::2]), {'1000'})

        os.chown(self.files, 1001, 1001)
        self.assertIn('RIPARIUM_USER', compose('run', '--rm', '--no-TTY', 'riparium', code=1))


def download():
    registries.run(ROOT / 'packaging/install', 'browser')
    compose_program()


if __name__ == '__main__':
    if containers.is_isolated():  # Only then has download() installed Selenium.
        from harness.browser_window import CONTAINER, Browser, Keys, compose, start_container
    main(download, '--only', 'desktop')
