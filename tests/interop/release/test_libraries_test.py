"""The pytest plug-in and the JUnit extension run the suites in peers/test-libraries, and leave nothing behind."""
import contextlib
import pathlib
import signal
import subprocess
import sys
import unittest

from harness import apache_kafka
from harness.server import CTL, Folder
from harness.test_libraries import REAL_AWS, SUITES, junit_command, pytest_environment
from harness.waiting import until


def processes_with(variable):
    found = []
    for file in pathlib.Path('/proc').glob('[0-9]*/environ'):
        with contextlib.suppress(OSError):
            if variable.encode() in file.read_bytes():
                found.append(file.parent.name)
    return found


class TestLibraries(unittest.TestCase):
    def setUp(self):
        self.temporary = pathlib.Path(self.enterContext(Folder()))

    def run_suite(self, *command, code):
        environment = {**pytest_environment(), **REAL_AWS, 'RIPARIUMCTL': CTL, 'TMPDIR': str(self.temporary), 'RIPARIUM_CONTEXT': 'production'}
        done = subprocess.run(command, cwd=SUITES, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=300, check=False)
        self.assertEqual(done.returncode, code, done.stdout)
        return done.stdout

    def leftovers(self):
        return [*self.temporary.iterdir(), *processes_with(f'TMPDIR={self.temporary}')]

    def check_suite(self, summary, *command):
        """The suite has one test that fails on purpose."""
        output = self.run_suite(*command, code=1)
        self.assertRegex(output, summary, output)
        self.assertEqual(output.count('Riparium cluster log'), 1)
        self.assertIn('single is ready at', output)
        self.assertEqual(self.leftovers(), [])

    def check_killed(self, *command):
        self.assertIn(f'{self.temporary}/riparium-run-', self.run_suite(*command, code=-signal.SIGKILL))
        until(lambda: not self.leftovers(), self.leftovers)

    def test_pytest(self):
        pytest = sys.executable, '-m', 'pytest', 'plugin_suite.py'
        self.check_suite('1 failed, 10 passed, 1 deselected(?!.*error)', *pytest, '-k', 'not killed')
        self.check_killed(*pytest, '-s', '-k', 'killed')

    def test_junit(self):
        junit = junit_command(pathlib.Path(self.enterContext(Folder())), SUITES / 'ExtensionSuite.java')
        self.check_suite(r'(?s) 0 containers failed.* 6 tests successful.* 1 tests failed', *junit,
                         *(f'--select-class=ExtensionSuite${name}' for name in ('Fresh', 'Shared', 'Scenarios', 'Failing')))
        self.check_killed(*junit, '--select-class=ExtensionSuite$Killed')


if __name__ == '__main__':
    if reason := apache_kafka.missing() or apache_kafka.missing(apache_kafka.JUNIT) or apache_kafka.missing(apache_kafka.AWS):
        apache_kafka.skip_or_fail(reason)
    unittest.main()
