"""Checks that the client table in engine/FIDELITY.md matches clients.tsv."""

import unittest

from harness import support


class Support(unittest.TestCase):
    def test_fidelity_md_has_the_current_client_table(self):
        self.assertIn(support.BEGIN, support.PAGE.read_text())
        self.assertEqual(support.page(), support.PAGE.read_text(), 'run tests/interop/harness/support.py')

    def test_every_listed_capability_is_tested(self):
        from harness.contract import CAPABILITIES  # pylint: disable=import-outside-toplevel

        self.assertEqual(list(CAPABILITIES), list(support.TITLES))
        for client, capabilities in support.allowed().items():
            self.assertLessEqual(capabilities, set(CAPABILITIES), client)


if __name__ == '__main__':
    unittest.main()
