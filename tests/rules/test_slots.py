"""test_slots.py MOC: checks that moc finds every test function.

Qt 6.4's moc reads a raw string as ordinary strings. It can then lose the rest of the class, whose tests would
never run.
"""

import pathlib
import re
import subprocess
import sys

TESTS = pathlib.Path(__file__).resolve().parents[1]


def missing_slots(moc, file):
    after_label = file.read_text().partition('private slots:')[2]
    section = re.split(r'\n(?:private:|public:|};)', after_label)[0]
    generated = subprocess.run([moc, file], capture_output=True, text=True, check=False).stdout
    return [
        name
        for name in re.findall(r'^    void (\w+)\(\)', section, re.MULTILINE)
        if f'{name}()' not in generated
    ]


if __name__ == '__main__':
    findings = [
        f'{file}: moc misses {missing[0]}(). Replace a raw string that has an escaped quote or an unmatched '
        'brace.'
        for file in sorted(TESTS.rglob('*_test.cpp'))
        if (missing := missing_slots(sys.argv[1], file))
    ]
    sys.exit('\n'.join(findings) or None)
