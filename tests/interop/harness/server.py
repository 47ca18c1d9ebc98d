"""Starts, stops and kills a `ripariumctl serve` process for tests.

RIPARIUM_BIN names the folder of the executables. The default is that of the preset `quick`.
"""

import atexit
import contextlib
import ctypes
import json
import os
import pathlib
import resource
import select
import shutil
import signal
import subprocess
import tempfile
import time
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
BIN = pathlib.Path(os.environ.get('RIPARIUM_BIN', ROOT / 'build/quick/bin'))
CTL = str(BIN / 'ripariumctl')
IS_SANITIZED = 'RIPARIUM_SANITIZED' in os.environ  # tests/sanitized sets it.
READY_SECONDS = 60
RLIMIT_LOCKS, HELPER_MARKS = 10, {'connect': 101, 'sql': 102, 'function': 103}
USERS_CACHE_HOME = os.environ.get('XDG_CACHE_HOME')

# Commands inherit standard input. If it were the developer's terminal, they would wait for a confirmation.
if os.isatty(0):
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)


def run_cli(*words, code=0, stdin='', timeout=400, **options):
    """Runs ripariumctl, checks its exit code unless `code` is None, and returns the process. If `stdin` is
    bytes, so is the output.
    """
    done = subprocess.run(
        [CTL, *(word if isinstance(word, bytes) else str(word) for word in words)],
        input=stdin,
        capture_output=True,
        text=not isinstance(stdin, bytes),
        timeout=timeout,
        check=False,
        **options,
    )
    assert code in (None, done.returncode), (
        f'{words}: exit code {done.returncode}: {done.stdout[-2000:]}{done.stderr}'
    )
    return done


def ripariumctl(*words, **options):
    """Like run_cli(), but returns standard output, or standard error if the command has failed."""
    done = run_cli(*words, **options)
    return done.stderr if done.returncode else done.stdout


@contextlib.contextmanager
def as_helper(kind):
    """Gives this process and its new children the mark of engine/platform/helper_mark.h."""
    limits = resource.getrlimit(RLIMIT_LOCKS)
    resource.setrlimit(RLIMIT_LOCKS, (HELPER_MARKS[kind], limits[1]))
    try:
        yield
    finally:
        resource.setrlimit(RLIMIT_LOCKS, limits)


def temporary_state_dir():
    """Creates a temporary XDG state folder, so that tests do not touch the user's own list of clusters."""
    (BIN.parent / 'interop').mkdir(parents=True, exist_ok=True)
    folder = tempfile.mkdtemp(prefix='state-', dir=BIN.parent / 'interop')
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    return folder


os.environ['XDG_STATE_HOME'] = temporary_state_dir()
# The user's current context must never receive the commands of a test.
os.environ['XDG_CONFIG_HOME'] = temporary_state_dir()
os.environ['RIPARIUM_SECRET_STORE'] = 'file'
os.environ.pop('RIPARIUM_CONTEXT', None)


def die_with_parent():
    """Sets PR_SET_PDEATHSIG, so that a killed test leaves no child process behind."""
    ctypes.CDLL(None).prctl(1, signal.SIGKILL)
    signal.signal(signal.SIGHUP, signal.SIG_DFL)  # The test runner may ignore SIGHUP.


class ClusterTestResult(unittest.TextTestResult):
    """Prints the logs of the servers that a failed test used, and heals the shared ones for the tests that
    follow.
    """

    servers = []  # Those that run, or that ran during the current test.

    def startTest(self, test):
        self.servers[:] = [each for each in self.servers if each.process.poll() is None]
        self.earlier_problems = len(self.failures) + len(self.errors)
        super().startTest(test)

    def stopTest(self, test):
        super().stopTest(test)
        if len(self.failures) + len(self.errors) > self.earlier_problems:
            self.report_and_heal(test)

    def addError(self, test, error):
        super().addError(test, error)
        if not isinstance(
            test, unittest.TestCase
        ):  # A fixture such as setUpClass(), which stopTest() does not follow.
            self.report_and_heal(test)

    def report_and_heal(self, test):
        for each in self.servers:
            self.stream.writeln(
                f'\n{test.id()} failed. The log of {each.arguments[1:]} ends with:\n{each.stderr()[-8000:]}'
            )
            if each.command == 'serve' and each.ready and each.process.poll() is None:
                with contextlib.suppress(AssertionError, subprocess.TimeoutExpired):
                    each.ctl('fault', 'heal')


unittest.TextTestRunner.resultclass = ClusterTestResult


class Server:
    """A server process. `with Server('--preset', 'ha') as server:` waits until it is ready and stops it on
    exit.
    """

    command = 'serve'
    ready_seconds = READY_SECONDS

    def __init__(self, *arguments, environment=None):
        self.arguments = [CTL, *self.command.split(), *arguments]
        self.environment = environment
        self.log = tempfile.TemporaryFile()
        self.final_log = ''
        self.process = None
        self.ready = None
        self.stdout = b''

    def start(self):
        self.process = subprocess.Popen(
            self.arguments,
            stdout=subprocess.PIPE,
            stderr=self.log,
            env=self.environment,
            preexec_fn=die_with_parent,
        )
        if self not in ClusterTestResult.servers:
            ClusterTestResult.servers.append(self)

        line = self.read_line()
        if line is None:
            self.process.wait(READY_SECONDS)
            raise AssertionError(f'not ready, exit {self.process.returncode}: {self.stderr()}')

        self.ready = json.loads(line)
        return self

    def read_line(self):
        """The next line of stdout, or None at its end."""
        deadline = time.monotonic() + self.ready_seconds
        while b'\n' not in self.stdout:
            left = deadline - time.monotonic()
            if left < 0 or not select.select([self.process.stdout], [], [], left)[0]:
                self.process.kill()
                raise AssertionError(f'no line within {self.ready_seconds} s: {self.stderr()}')

            got = os.read(self.process.stdout.fileno(), 65536)
            if not got:
                return None
            self.stdout += got

        line, self.stdout = self.stdout.split(b'\n', 1)
        return line

    @property
    def bootstrap(self):
        return self.ready['bootstrap']

    @property
    def pid(self):
        return self.process.pid

    def address(self, index=0):
        """(host, port) of one broker."""
        host, port = self.bootstrap.split(',')[index].rsplit(':', 1)
        return host, int(port)

    def ctl(self, *arguments, stdin=''):
        """Returns the output of a ripariumctl command for this cluster, which must succeed."""
        return ripariumctl(
            *arguments, '--data-dir', self.ready['data_dir'], stdin=stdin, env=self.environment
        )

    def stderr(self):
        if self.log.closed:
            return self.final_log
        # The server shares the file position, so a seek would make it overwrite its log.
        return os.pread(self.log.fileno(), os.fstat(self.log.fileno()).st_size, 0).decode(errors='replace')

    def resident_kb(self):
        for line in pathlib.Path(f'/proc/{self.pid}/status').read_text().splitlines():
            if line.startswith('VmRSS:'):
                return int(line.split()[1])
        raise AssertionError('no VmRSS')

    def stop(self, with_signal=signal.SIGTERM):
        """Stops the process and returns its exit code. Output after the ready line is stored in `stdout`."""
        if self.process.poll() is None:
            self.process.send_signal(with_signal)
        rest, _ = self.process.communicate(timeout=READY_SECONDS)
        self.stdout += rest
        return self.process.returncode

    def kill(self):
        return self.stop(signal.SIGKILL)

    def __enter__(self):
        return self.start()

    def __exit__(self, kind, *_):
        code = self.stop()
        self.final_log = self.stderr()
        self.log.close()
        if kind is None and code != 0:
            raise AssertionError(f'exit {code}: {self.final_log[-4000:]}')
        return False


class Folder:
    """A temporary folder, under build/ rather than /tmp, which may be small or in memory."""

    def __init__(self):
        base = BIN.parent / 'interop'
        base.mkdir(parents=True, exist_ok=True)
        self.path = tempfile.mkdtemp(dir=base)

    def __enter__(self):
        return self.path

    def __exit__(self, *_):
        shutil.rmtree(self.path, ignore_errors=True)


def serve(test_class, *arguments):
    """Starts one server that all tests of a class share. Call it from setUpClass.

    Automatic leader rebalancing is off, because it could move a leader during a later test and some admin
    clients do not retry.
    """
    folder = Folder()
    test_class.addClassCleanup(folder.__exit__)
    test_class.data_dir = folder.path
    test_class.server = Server(
        '--data-dir',
        folder.path,
        *(arguments or ('--preset', 'ha')),
        '--config',
        'auto.leader.rebalance.enable=false',
    )
    test_class.server.__enter__()
    test_class.addClassCleanup(test_class.server.__exit__, None)
