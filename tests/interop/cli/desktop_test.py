"""The desktop program as a process: a second launch, a crash, and the user's locale."""

import json
import pathlib
import resource
import signal
import subprocess
import tempfile
import unittest

from harness.control import ctl
from harness.server import BIN, Folder, die_with_parent
from harness.waiting import until


class Desktop(unittest.TestCase):
    def setUp(self):
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        self.home = pathlib.Path(self.enterContext(Folder()))
        self.runtime = pathlib.Path(
            self.enterContext(tempfile.TemporaryDirectory())
        )  # A socket's path must be short.

        self.document = self.home / 'secret-name.riparium'
        self.document.write_text(
            json.dumps({'name': 'secret-name', 'preset': 'single', 'listeners': {'iam': True}})
        )

    def launch(self, *arguments, **variables):
        environment = {
            'HOME': self.home,
            'XDG_RUNTIME_DIR': self.runtime,
            'QT_QPA_PLATFORM': 'offscreen',
            'LANG': 'C.UTF-8',
            **variables,
        }
        process = self.enterContext(
            subprocess.Popen([BIN / 'riparium', *arguments], env=environment, preexec_fn=die_with_parent)
        )
        self.addCleanup(process.kill)
        return process

    def wait_for_cluster(self):
        data = until(lambda: list(self.home.rglob('control.sock')), 'the control socket')[0].parent
        until(lambda: ctl(data, 'topic', 'list')[0] == 0, lambda: ctl(data, 'status'))
        return data

    def test_of_two_launches_at_once_one_process_stays_and_opens_the_document(self):
        launches = self.launch(), self.launch('--start', self.document)
        self.wait_for_cluster()
        until(lambda: {process.poll() for process in launches} == {0, None}, 'one has ended')

        self.assertEqual(self.launch().wait(60), 0)

    def test_no_library_is_loaded_from_the_working_directory(self):
        (self.home / 'libcrypto.so.3').write_text('not a library')
        environment = {'QT_QPA_PLATFORM': 'offscreen', 'HOME': self.home}
        for program in 'riparium', 'ripariumctl':
            with self.subTest(program):
                subprocess.run([BIN / program, '--version'], cwd=self.home, env=environment, check=True)

    def test_a_crash_leaves_a_private_report_and_does_not_block_the_next_launch(self):
        window = self.launch('--start', self.document)
        self.wait_for_cluster()
        window.send_signal(signal.SIGABRT)
        self.assertEqual(window.wait(60), -signal.SIGABRT)

        report = self.home / '.local/state/riparium/riparium-crash.txt'
        self.assertRegex(
            report.read_text(),
            r'(?s)^riparium [\d.]+, commit \w+\nDied of SIGABRT.*\n  riparium\+0x\w+ main\n',
        )
        self.assertNotIn('secret-name', report.read_text())
        self.assertEqual(report.stat().st_mode & 0o777, 0o600)

        self.launch('--start', self.document)
        self.wait_for_cluster()

    def test_a_turkish_locale_changes_no_config_key(self):
        subprocess.check_call(['localedef', '-i', 'tr_TR', '-f', 'UTF-8', self.home / 'tr_TR.UTF-8'])
        self.launch('--start', self.document, LOCPATH=self.home, LANG='tr_TR.UTF-8')
        self.assertIn(
            'listener.name.sasl_iam.',
            ctl(self.wait_for_cluster(), 'config', 'describe', 'broker', '1', '--all')[1],
        )


if __name__ == '__main__':
    unittest.main(warnings='ignore')
