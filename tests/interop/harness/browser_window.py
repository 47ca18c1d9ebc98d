"""The window of the desktop image: its container from compose.yaml, and headless Chromium, which shows it."""

import math
import os
import re
import shutil

from selenium import webdriver
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.common.action_chains import ActionChains
from selenium.webdriver.common.actions.action_builder import ActionBuilder
from selenium.webdriver.common.keys import Keys

from harness.containers import compose_program, logs, run
from harness.server import ROOT
from harness.waiting import until

CONTAINER = 'riparium-riparium-1'
CHROMIUM_OPTIONS = (
    '--headless --disable-gpu --disable-quic --no-first-run --disable-background-networking '
    '--disable-component-update --disable-sync'
)


def compose(*words, **options):
    return run(compose_program(), '--file', ROOT / 'compose.yaml', *words, **options)


def links():
    return re.findall(r'http://\S+#\S+', logs(CONTAINER))


def start_container():
    """Returns the link that it prints."""
    compose('up', '--detach', '--force-recreate')
    return until(links, lambda: logs(CONTAINER))[-1]


class Browser:
    def __init__(self):
        options = webdriver.ChromeOptions()
        for option in CHROMIUM_OPTIONS.split() + ['--no-sandbox'] * (os.geteuid() == 0):
            options.add_argument(option)
        self.driver = webdriver.Chrome(service=Service(shutil.which('chromedriver')), options=options)
        self.set_screen(1280, 800)
        self.devtools(
            'Browser.grantPermissions', permissions=['clipboardReadWrite', 'clipboardSanitizedWrite']
        )

    def devtools(self, command, **parameters):
        return self.driver.execute_cdp_cmd(command, parameters)

    def evaluate(self, expression):
        return self.driver.execute_script(f'return {expression}')

    def set_screen(self, width, height, scale=1):
        self.devtools(
            'Emulation.setDeviceMetricsOverride',
            width=width,
            height=height,
            deviceScaleFactor=scale,
            mobile=False,
        )

    def set_color_scheme(self, scheme):
        self.devtools(
            'Emulation.setEmulatedMedia', features=[{'name': 'prefers-color-scheme', 'value': scheme}]
        )

    def open(self, link):
        self.driver.get('about:blank')
        self.driver.get(link)

    def notice(self):
        return self.evaluate('document.getElementById("notice").textContent')

    def screen_size(self):
        return self.evaluate('(c => c && [c.width, c.height])(document.querySelector("canvas"))')

    def color_at(self, x, y):
        """Returns red, green and blue at a position of the page."""
        return self.evaluate(
            f"""(c => c && c.width ? [...c.getContext('2d').getImageData({x} * devicePixelRatio, {y} * devicePixelRatio, 1, 1).data]
                .slice(0, 3) : [0, 0, 0])(document.querySelector('canvas'))"""
        )

    def shows(self, position, color):
        """The picture is compressed, so its colors are not exact."""
        return math.dist(self.color_at(*position), color) < 4

    def click(self, x, y, button=0):
        actions = ActionBuilder(self.driver, duration=0)
        actions.pointer_action.move_to_location(x, y).pointer_down(button).pointer_up(button)
        actions.perform()

    def drag(self, start, end):
        actions = ActionBuilder(self.driver)
        actions.pointer_action.move_to_location(*start).pointer_down().move_to_location(*end).pointer_up()
        actions.perform()

    def type(self, *texts):
        ActionChains(self.driver).send_keys(*texts).perform()

    def press(self, *keys):
        """All but the last key are modifiers."""
        actions = ActionChains(self.driver)
        for key in keys:
            actions.key_down(key)
        for key in reversed(keys):
            actions.key_up(key)
        actions.perform()

    def run_action(self, name):
        self.press(Keys.CONTROL, 'k')
        self.type(name, Keys.ENTER)

    def clipboard(self):
        return self.evaluate('navigator.clipboard.readText()')

    def set_clipboard(self, text):
        self.driver.execute_script('return navigator.clipboard.writeText(arguments[0])', text)
