"""The life cycle of clusters in the pytest plug-in and the JUnit extension. The slow test runs the rest of
peers/test-libraries.
"""

import pathlib
import unittest

from harness import apache_kafka
from harness.server import Folder
from harness.test_libraries import PYTEST, SUITES, SuiteTest, junit_command


class TestLibraries(SuiteTest):
    def test_pytest(self):
        selection = 'not (killed or scenarios or test_faults or iam)'
        self.check_suite(
            '1 failed, 9 passed, 4 deselected, 2 xfailed(?!.*error)', *PYTEST, '-k', selection, logs=2
        )

    def test_junit(self):
        junit = junit_command(pathlib.Path(self.enterContext(Folder())), SUITES / 'ExtensionSuite.java')
        self.check_suite(
            r'(?s) 0 containers failed.* 2 tests successful.* 1 tests failed',
            *junit,
            '--select-class=ExtensionSuite$Failing',
            '--select-class=ExtensionSuite$WholeRun',
            '--select-class=ExtensionSuite$FromSnapshot',
            logs=1,
        )


if __name__ == '__main__':
    if reason := apache_kafka.missing() or apache_kafka.missing(apache_kafka.JUNIT):
        apache_kafka.skip_or_fail(reason)
    unittest.main()
