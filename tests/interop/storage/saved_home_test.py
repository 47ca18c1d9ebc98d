"""What every earlier build stored opens whole, and its unfinished work can be finished."""

import json
import unittest

from harness import saved_home
from harness.saved_home import SECONDS, json_of
from harness.server import ripariumctl
from harness.waiting import until_equal


def without_new_keys(shown, saved):
    if isinstance(shown, dict) and isinstance(saved, dict):
        return {key: without_new_keys(value, saved[key]) for key, value in shown.items() if key in saved}
    if isinstance(shown, list) and isinstance(saved, list) and len(shown) == len(saved):
        return [without_new_keys(*pair) for pair in zip(shown, saved, strict=True)]
    return shown


class SavedHomes(unittest.TestCase):
    maxDiff = None

    def test_each_home_shows_what_its_own_build_showed(self):
        archives = sorted(saved_home.ARCHIVES.glob('*.tar.xz'))
        self.assertEqual(archives[0].name, '1-6e47a16c4.tar.xz')

        for archive in archives:
            with self.subTest(archive.name), saved_home.empty_home():
                saved_home.unpack(archive)
                shown = saved_home.stopped_views()
                with saved_home.running() as (shop, account):
                    shown.update(saved_home.running_views(shop, account))
                    saved = json.loads(saved_home.views_file(archive).read_text())
                    self.assertEqual(without_new_keys(shown, saved), saved)

                    self.check_access(shop)
                    self.finish_copy()
                    self.finish_plans()

    def check_access(self, shop):
        self.assertEqual(set(shop.ready['listeners']), {'tls', 'scram'})
        self.assertNotIn('file_unreadable', str(json_of('status', '-d', 'shop.data')))
        self.assertEqual(ripariumctl('consume', 'lines', '--context', 'shop'), 'one\ntwo\n')

    def finish_copy(self):
        [summary] = json_of('copy', '--from', 'shop.data', '--to', 'lab', '--topic', 'orders')
        self.assertEqual((summary['resumed'], summary['records']), (True, 1))
        self.assertEqual(summary['topics'][0]['verification'], 'matches')

    def finish_plans(self):
        for target in ['-d', 'lab'], ['--context', 'shop']:
            ripariumctl('reassign', 'resume', '--throttle', '10MB/s', *target)

            def state(target=target):
                return json_of('reassign', 'list', *target)[0]['plan']['state']

            until_equal(state, 'completed', SECONDS)


if __name__ == '__main__':
    unittest.main()
