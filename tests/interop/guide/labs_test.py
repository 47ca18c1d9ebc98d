"""Tests the built-in labs, and `ripariumctl lab` as a student uses it."""

import json
import os
import pathlib
import re
import select
import signal
import subprocess
import unittest

import yaml

from harness.server import CTL, ROOT, Folder, ripariumctl, run_cli
from harness.waiting import TIMEOUT_SECONDS, until, until_equal

LABS = {
    lab['name']: lab
    for lab in (yaml.safe_load(file.read_bytes()) for file in sorted(ROOT.glob('resources/labs/*.yaml')))
}
KEYS_STEPS = LABS['keys']['steps']


class Student:
    """Talks to `lab run -o json` through pipes."""

    def __init__(self, test, *words):
        self.environment = test.environment
        self.process = test.enterContext(
            subprocess.Popen(
                [CTL, 'lab', 'run', *words, '-o', 'json'],
                env=self.environment,
                bufsize=0,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
            )
        )
        test.addCleanup(self.process.terminate)
        self.lab = self.read('lab')

    def read(self, *expected):
        """Returns the next event, which must be one of `expected`. It skips the responses to a half-done
        task.
        """
        assert select.select([self.process.stdout], [], [], TIMEOUT_SECONDS)[0], (
            f'timed out while waiting for {expected}'
        )
        event = json.loads(self.process.stdout.readline() or '{"event": "end of output"}')
        if event['event'] == 'attempt' and 'attempt' not in expected:
            return self.read(*expected)

        assert event['event'] in expected, f'expected {expected}, but got {event}'
        return event

    def type(self, reply):
        self.process.stdin.write(f'{reply}\n'.encode())

    def shell(self, command):
        """Runs a command as in the student's second terminal."""
        return subprocess.check_output(
            ['sh', '-ec', f'. "$0"; {command}', self.lab['script']],
            env=self.environment,
            text=True,
            timeout=TIMEOUT_SECONDS,
        )

    def finish_step(self):
        """Returns the step's measurements and its answer, and continues to the next step."""
        self.read('done')
        results = []
        while (event := self.read('measurement', 'answer', 'pause'))['event'] != 'pause':
            results.append(event)
        self.type('')
        return results

    def show_step(self, prediction=1):
        self.read('step')
        if self.read('question', 'task')['event'] == 'question':
            self.type(prediction)
            self.read('task')
        self.type('show')
        self.read('solving')
        return self.finish_step()

    def quit(self):
        self.type('quit')
        assert self.process.wait(TIMEOUT_SECONDS) == 0


class LabTest(unittest.TestCase):
    """Gives each test its own progress, approvals and temporary files, and no components."""

    def setUp(self):
        folder = Folder()
        self.addCleanup(folder.__exit__)
        self.folder = pathlib.Path(folder.path)
        self.temporary = self.folder / 'tmp'
        self.temporary.mkdir()
        self.environment = {
            **os.environ,
            'LANG': 'C.UTF-8',
            'TMPDIR': str(self.temporary),
            **{f'XDG_{kind.upper()}_HOME': str(self.folder / kind) for kind in ('state', 'config', 'cache')},
        }

    def ctl(self, *words, **options):
        return ripariumctl(*words, env=self.environment, **options)

    def listed(self, *words):
        return json.loads(self.ctl('lab', 'list', *words, '-o', 'json'))


class BuiltIn(LabTest):
    def test_there_are_twelve_short_labs_with_three_questions(self):
        labs = self.listed()
        self.assertEqual([lab['name'] for lab in labs], list(LABS))
        self.assertEqual(len(labs), 12)
        for lab in labs:
            with self.subTest(lab['name']):
                self.assertIn(lab['minutes'], range(5, 16))
                self.assertEqual(lab['questions'], 3)

    def test_every_step_has_a_page_and_responds_to_an_attempt(self):
        for name, lab in LABS.items():
            for step in lab['steps']:
                with self.subTest(name, step=step['title']):
                    self.assertLessEqual({'page', 'compare'}, set(step))
                    self.assertNotIn('ripariumctl', step['task'] + step['hint'])

    def test_every_page_exists_in_the_window(self):
        panes = {
            pane
            for file in ROOT.glob('ui/**/*.cpp')
            for pane in re.findall(
                r'(?:PaneInfo[^;.]*| add\(\{)\.id = u"([^"]+)"', file.read_text(encoding='utf-8')
            )
        }
        for name, lab in LABS.items():
            self.assertEqual({step['page'].split('/')[0] for step in lab['steps']} - panes, set(), name)

    def test_every_tab_exists_on_its_page(self):
        places = {step['page'] for lab in LABS.values() for step in lab['steps']}
        for page, tab in (place.split('/') for place in places if place.startswith(('msk/', 'security/'))):
            (source,) = ROOT.glob(f'ui/**/{page}_page.cpp')
            self.assertIn(f'"{tab}"', source.read_text(encoding='utf-8'))

    def test_the_canvas_shows_the_topic_that_a_lab_with_several_names(self):
        for name, lab in LABS.items():
            topics = [topic['name'] for topic in lab.get('topics', [])]
            for page, *path in (step['page'].split('/') for step in lab['steps']):
                if page == 'home' and len(topics) > 1:
                    self.assertIn(path[:2], [['topic', topic] for topic in topics], name)

    def test_each_check_fails_before_its_solution_and_passes_after_it(self):
        """labs_slow_test.py verifies every lab."""
        self.assertIn('Partition of the new record: 3', self.ctl('lab', 'verify', 'keys'))
        self.assertIn('Billing reads orders: order-1', self.ctl('lab', 'verify', 'security'))


class Sitting(LabTest):
    def test_a_task_is_done_in_another_terminal_after_a_hint(self):
        student = Student(self, 'keys')
        self.assertEqual(student.read('step')['page'], 'topics')
        student.read('task')
        student.shell('seq 2 | ripariumctl produce orders --key alice')
        student.type('hint')
        self.assertEqual(student.read('hint')['text'], KEYS_STEPS[0]['hint'])
        student.shell('echo 3 | ripariumctl produce orders --key alice')
        self.assertEqual([result['value'] for result in student.finish_step()], ['0 0 0', '0 1 2'])

    def test_a_wrong_attempt_gets_its_mistake_and_what_was_found(self):
        student = Student(self, 'keys')
        student.read('step')
        student.read('task')
        student.shell('echo keyless | ripariumctl produce orders')

        attempt = student.read('attempt')
        self.assertIn('has no key', attempt['advice'])
        self.assertIn('keyless', attempt['findings'][0]['found'])

    def test_predictions_are_judged_after_the_measurements_and_only_the_quiz_is_scored(self):
        student = Student(self, 'keys')
        for step in KEYS_STEPS:
            results = student.show_step(prediction=2)
            if 'predict' in step:
                self.assertEqual(results[-1]['correct'], step['predict']['answer'] == 2)
                self.assertEqual(results[-1]['explanation'], step['predict']['explanation'])

        for question, correct in zip(LABS['keys']['lab']['questions'], (True, False, True), strict=True):
            asked = student.read('question')
            student.type(len(question['choices']) + 1)
            self.assertEqual(student.read('question'), asked)

            student.type(question['answer'] if correct else question['answer'] % 2 + 1)
            self.assertEqual(student.read('answer')['correct'], correct)

            student.read('pause')
            student.type('')

        self.assertEqual(student.read('finished')['score'], 2)
        self.assertEqual(student.process.wait(TIMEOUT_SECONDS), 0)
        self.assertEqual(self.listed('keys')[0]['score'], 2)
        self.assertIn('finished', self.ctl('lab', 'list', 'keys'))

    def test_a_lab_resumes_with_the_earlier_steps_done_unless_it_is_restarted(self):
        student = Student(self, 'keys')
        student.show_step()
        student.quit()
        self.assertIn(f'1 of {len(KEYS_STEPS)}', self.ctl('lab', 'list', 'keys'))

        student = Student(self, 'keys')
        student.read('restoring')
        self.assertEqual(student.read('step')['index'], 1)
        self.assertEqual(student.shell('ripariumctl consume orders'), 'created\npaid\nshipped\n')
        student.quit()

        student = Student(self, 'keys', '--restart')
        self.assertEqual(student.read('step')['index'], 0)
        self.assertEqual(student.shell('ripariumctl consume orders'), '')

    def test_a_second_cluster_is_announced_and_needs_no_approval(self):
        student = Student(self, 'migration')
        student.read('step')
        self.assertIn('orders', self.ctl('topic', 'list', '-d', student.read('cluster')['data_dir']))
        self.assertEqual(student.shell('find "$RIPARIUM_DATA_DIR" -type l'), '')

    def test_the_terminal_shows_vietnamese(self):
        output = self.ctl('lab', 'run', 'keys', '--language', 'vi', stdin='hint\n')
        self.assertIn('Một khóa, một partition', output)
        self.assertIn('nhấp đúp', output)
        self.assertNotIn(KEYS_STEPS[0]['title'], output)
        self.assertNotIn(LABS['keys']['lab']['title'], self.ctl('lab', 'list', 'keys', '--language', 'vi'))


class OwnFile(LabTest):
    def write_lab(self, lab=None, cluster=None, **step):
        """Writes a lab of one step, whose setup creates self.marker."""
        self.marker = self.folder / 'marker'
        file = self.folder / 'own.yaml'
        file.write_text(
            json.dumps(
                {
                    'version': 1,
                    'name': 'own',
                    'preset': 'single',
                    'lab': {'title': 'Own', 'summary': 'A lab', 'minutes': 5, **(lab or {})},
                    **(cluster or {}),
                    'steps': [
                        {
                            'title': 'Topic',
                            'text': 'Text',
                            'task': 'Create it',
                            'hint': 'Hint',
                            'setup': [{'shell': f'touch {self.marker}'}],
                            'check': [{'run': 'topic describe own'}],
                            'solution': [{'run': 'topic create own'}],
                            **step,
                        }
                    ],
                }
            )
        )
        return file

    def leftovers(self):
        """Returns this test's temporary files, address ranges and processes."""
        addresses = self.folder / 'state/riparium/addresses.json'
        found = [
            *self.temporary.iterdir(),
            *(json.loads(addresses.read_text()) if addresses.exists() else []),
        ]

        for process in pathlib.Path('/proc').glob('[0-9]*'):
            try:
                if f'TMPDIR={self.temporary}'.encode() in (process / 'environ').read_bytes().split(b'\0'):
                    found.append((process / 'comm').read_text().strip())
            except OSError:
                pass  # The process has exited or belongs to another user.

        return found

    def test_nothing_is_left_behind_however_a_lab_ends(self):
        file = self.write_lab(
            setup=[{'background': 'sleep 300 & wait'}], check=[{'shell': 'sleep 300 & wait'}]
        )
        endings = {
            'quit': Student.quit,
            'end of input': lambda student: student.process.stdin.close(),
            'SIGINT': lambda student: student.process.send_signal(signal.SIGINT),
            'kill -9': lambda student: student.process.kill(),
        }

        for name, end in endings.items():
            with self.subTest(name):
                student = Student(self, file, '--yes')
                until(
                    lambda: self.leftovers().count('sleep') >= 2, 'the background command and the check run'
                )
                self.assertIn(pathlib.Path(student.lab['data_dir']), self.leftovers())

                end(student)
                student.process.wait(TIMEOUT_SECONDS)
                until_equal(self.leftovers, [])

    def test_the_denials_of_the_student_are_reported_and_those_of_the_lab_are_not(self):
        def read(topic):
            return f'ripariumctl consume {topic} -b "$KAFKA_BOOTSTRAP_SERVERS"'

        setup = [
            {'run': 'acl allow --principal User:other --operation read --topic *'},
            {'shell': read('probed'), 'fails': 'Not authorized', 'until': 'success'},
        ]
        student = Student(self, self.write_lab(setup=setup), '--yes')
        student.read('step')
        student.read('task')
        student.shell(f'RIPARIUM_CLIENT_ID=lab-probe-guess {read("tried")} || true')

        until(
            lambda: 'tried' in student.shell('ripariumctl cluster events'), "the student's denial is reported"
        )
        self.assertNotIn('probed', student.shell('ripariumctl cluster events'))

    def test_a_failed_login_of_the_lab_is_not_reported(self):
        settings = (
            'security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-512\nsasl.username=nobody\n'
            'sasl.password=wrong\n'
        )
        login = (
            '! ripariumctl topic list -b "${KAFKA_BOOTSTRAP_SERVERS%%:*}:9097" --command-config '
            'login.properties'
        )
        file = self.write_lab(
            {'files': {'login.properties': settings}},
            {'listeners': {'plaintext': True, 'sasl_plaintext': True}},
            setup=[{'shell': login}],
        )
        student = Student(self, file, '--yes')
        student.read('step')
        student.read('task')
        student.shell(f'sed -i s/nobody/student/ login.properties; {login}')

        until(
            lambda: 'student' in student.shell('ripariumctl cluster events'),
            "the student's login is reported",
        )
        self.assertNotIn('nobody', student.shell('ripariumctl cluster events'))

    def test_a_file_runs_nothing_until_its_present_commands_are_approved(self):
        file = self.write_lab()
        for verb in ('run', 'verify'):
            self.assertRegex(
                self.ctl('lab', verb, file, code=1, stdin='y\nshow\n'), '(?s)touch .*not approved'
            )
        self.assertEqual(self.listed(file)[0]['title'], 'Own')
        self.assertFalse(self.marker.exists())

        self.ctl('approval', 'grant', file, '--yes')
        self.ctl('lab', 'verify', file)
        self.marker.unlink()

        self.write_lab(measure=[{'label': 'Added later', 'shell': 'id'}])
        self.assertIn('not approved', self.ctl('lab', 'verify', file, code=1))
        self.assertFalse(self.marker.exists())

    def test_a_missing_component_is_named_before_anything_starts(self):
        file = self.write_lab({'components': ['sql'], 'plugins': ['debezium-postgres']})
        self.assertEqual(self.listed(file)[0]['missing_components'], ['sql'])
        done = run_cli('lab', 'run', file, '--yes', code=1, env=self.environment)
        self.assertIn('ripariumctl components install sql', done.stderr)
        self.assertIn("ripariumctl connect plugin install 'debezium-postgres'", done.stderr)
        self.assertEqual((done.stdout, self.marker.exists(), self.leftovers()), ('', False, []))

    def test_verify_rejects_a_check_that_always_or_never_passes(self):
        for check, error in (
            ({'run': 'topic list'}, 'passes before the solution'),
            ({'run': 'topic describe other', 'timeout': '3s'}, 'Timed out'),
        ):
            file = self.write_lab(check=[check])
            self.assertIn(error, self.ctl('lab', 'verify', file, '--yes', code=1))


if __name__ == '__main__':
    unittest.main()
