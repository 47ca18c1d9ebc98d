"""Helpers for the tests of the pytest plug-in, the JUnit extension and `ripariumctl run --aws`."""
import os
import subprocess

from harness import apache_kafka, registries
from harness.server import ROOT

SUITES = registries.PEERS / 'test-libraries'
# What a developer's shell may have. None of it may reach a client under test.
REAL_AWS = {'AWS_PROFILE': 'production', 'AWS_ACCESS_KEY_ID': 'AKIAREAL', 'AWS_SECRET_ACCESS_KEY': 'real', 'AWS_SESSION_TOKEN': 'real',
            'AWS_REGION': 'ap-south-1', 'AWS_ENDPOINT_URL_STS': 'http://127.0.0.1:1'}


def pytest_environment():
    """Returns an environment in which pytest loads the plug-in from its sources."""
    return {**registries.python_environment(registries.toolchain('aws'), ROOT / 'packaging/python'), 'PYTHONDONTWRITEBYTECODE': '1',
            'PYTEST_PLUGINS': 'riparium.pytest_plugin', 'PYTEST_ADDOPTS': '-p no:cacheprovider --strict-markers'}


def junit_command(folder, source):
    """Builds the extension's jar and a test's source in `folder`, and returns the command of JUnit's console launcher."""
    console = next((apache_kafka.FOLDER / apache_kafka.JUNIT).glob('junit-*.jar'))
    subprocess.run([ROOT / 'packaging/junit/build', folder], env={**os.environ, 'JUNIT_JAR': str(console)}, check=True)
    jar, = folder.glob('riparium-junit-*.jar')
    apache_kafka.compile_java(folder, [source], [console, jar])
    return ['java', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-XX:-UsePerfData', '-cp',
            f'{folder}:{jar}:{console}:{apache_kafka.JARS}/*:{apache_kafka.FOLDER / apache_kafka.AWS}/*',
            'org.junit.platform.console.ConsoleLauncher', 'execute']
