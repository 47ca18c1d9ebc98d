"""Helpers for the tests of the pytest plug-in, the JUnit extension and `ripariumctl run --aws`."""

import contextlib
import os
import pathlib
import signal
import subprocess
import sys
import unittest

from harness import apache_kafka, registries
from harness.server import CTL, ROOT, Folder
from harness.waiting import until

SUITES = registries.PEERS / 'test-libraries'
PYTEST = sys.executable, '-m', 'pytest', 'plugin_suite.py'
# What a developer's shell may have. None of it may reach a client under test.
REAL_AWS = {
    'AWS_PROFILE': 'production',
    'AWS_ACCESS_KEY_ID': 'AKIAREAL',
    'AWS_SECRET_ACCESS_KEY': 'real',
    'AWS_SESSION_TOKEN': 'real',
    'AWS_REGION': 'ap-south-1',
    'AWS_ENDPOINT_URL_STS': 'http://127.0.0.1:1',
}


def pytest_environment():
    """Returns an environment in which pytest loads the plug-in from its sources."""
    return {
        **registries.python_environment(registries.toolchain('aws'), ROOT / 'packaging/python'),
        'PYTHONDONTWRITEBYTECODE': '1',
        'PYTEST_PLUGINS': 'riparium.pytest_plugin',
        'PYTEST_ADDOPTS': '-p no:cacheprovider --strict-markers',
    }


def junit_command(folder, source, libraries=None):
    """Builds the extension's jar and a test's source in `folder`, and returns the command of JUnit's console
    launcher.

    `libraries` is a folder of jars, which replace those of Apache Kafka and AWS when the test runs.
    """
    console = next((apache_kafka.FOLDER / apache_kafka.JUNIT).glob('junit-*.jar'))
    subprocess.run(
        [ROOT / 'packaging/junit/build', folder], env={**os.environ, 'JUNIT_JAR': str(console)}, check=True
    )
    (jar,) = folder.glob('riparium-junit-*.jar')
    apache_kafka.compile_java(
        folder, [source], [console, jar, *(libraries.glob('*.jar') if libraries else ())]
    )

    jars = (
        f'{libraries}/*' if libraries else f'{apache_kafka.JARS}/*:{apache_kafka.FOLDER / apache_kafka.AWS}/*'
    )
    return [
        'java',
        '-XX:TieredStopAtLevel=1',
        '-XX:+UseSerialGC',
        '-XX:-UsePerfData',
        '-cp',
        f'{folder}:{jar}:{console}:{jars}',
        'org.junit.platform.console.ConsoleLauncher',
        'execute',
    ]


def processes_with(variable):
    found = []
    for file in pathlib.Path('/proc').glob('[0-9]*/environ'):
        with contextlib.suppress(OSError):
            if variable.encode() in file.read_bytes():
                found.append(file.parent.name)
    return found


class SuiteTest(unittest.TestCase):
    """Runs a user's suite, and checks that it leaves no file or process behind."""

    def setUp(self):
        self.temporary = pathlib.Path(self.enterContext(Folder()))

    def run_suite(self, *command, code):
        environment = {
            **pytest_environment(),
            **REAL_AWS,
            'RIPARIUMCTL': CTL,
            'TMPDIR': str(self.temporary),
            'RIPARIUM_CONTEXT': 'production',
        }
        done = subprocess.run(
            command,
            cwd=SUITES,
            env=environment,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=300,
            check=False,
        )
        self.assertEqual(done.returncode, code, done.stdout)
        return done.stdout

    def leftovers(self):
        return [*self.temporary.iterdir(), *processes_with(f'TMPDIR={self.temporary}')]

    def check_suite(self, summary, *command, logs=0):
        """`logs` is the number of clusters of the test that fails on purpose."""
        output = self.run_suite(*command, code=1 if logs else 0)
        self.assertRegex(output, summary, output)
        self.assertEqual(
            (output.count('Riparium cluster log'), output.count('single is ready at') >= logs),
            (logs, True),
            output,
        )
        until(lambda: not self.leftovers(), self.leftovers)

    def check_killed(self, *command):
        self.assertIn(f'{self.temporary}/riparium-run-', self.run_suite(*command, code=-signal.SIGKILL))
        until(lambda: not self.leftovers(), self.leftovers)
