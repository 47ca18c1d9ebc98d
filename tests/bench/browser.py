"""browser.py: times the start of the desktop image and the answer to a click. It needs root.

RIPARIUM_RELEASE can name a folder with the image.
"""

import os
import pathlib
import statistics
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness import containers, image_case
from harness.browser_window import Browser, Keys, compose, start_container
from harness.waiting import until

NEW_CLUSTER, BLUE, FILE_MENU = (432, 440), (37, 99, 168), (32, 14)
# Measures from the press of the button to the first frame in which the menu covers the cluster switcher.
CLICK_TIMER = """
const pixels = () => document.querySelector('canvas').getContext('2d').getImageData(20, 40, 100, 30).data.join();
const before = pixels();
window.answered = new Promise(resolve => addEventListener('mousedown', event => {
    const check = () => pixels() === before ? requestAnimationFrame(check) : resolve(performance.now() - event.timeStamp);
    check();
}, {capture: true, once: true}));
"""


def seconds_to_welcome(browser):
    compose('down')
    began = time.monotonic()
    browser.open(start_container())
    until(lambda: browser.shows(NEW_CLUSTER, BLUE), 'Welcome is shown')
    return time.monotonic() - began


def milliseconds_to_answer(browser):
    browser.driver.execute_script(CLICK_TIMER)
    browser.click(*FILE_MENU)
    milliseconds = browser.evaluate('answered')

    browser.press(Keys.ESCAPE)
    browser.press(Keys.ESCAPE)
    time.sleep(0.5)
    return milliseconds


def measure():
    with containers.docker_engine(), tempfile.TemporaryDirectory() as files:
        containers.docker('load', '--input', image_case.archive('riparium-desktop'))
        os.chown(files, 1000, 1000)
        os.environ['RIPARIUM_FILES'] = files

        browser = Browser()
        starts = [seconds_to_welcome(browser) for _ in range(5)]
        clicks = [milliseconds_to_answer(browser) for _ in range(20)]
        browser.driver.quit()
        compose('down', '--volumes')

    print(f'Welcome after {statistics.median(starts):.1f} s, at most {max(starts):.1f} s')
    print(f'A menu opens after {statistics.median(clicks):.0f} ms, at most {max(clicks):.0f} ms')


if __name__ == '__main__':
    if containers.is_isolated():
        measure()
    else:
        image_case.main(containers.compose_program, '--only', 'desktop')
