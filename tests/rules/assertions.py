"""Finds assertions that print no values when they fail. tests/README.md lists what to write instead."""

import re

import source

# The sources are formatted, so a binary operator has white space on both sides, and a template's bracket does
# not.
COMPARISON = re.compile(r'\s(?:[=!<>]=|<|>)\s')
TEXT_CHECK = re.compile(r'^[^!].*(?:\.|->)(?:contains|starts_with|startsWith|ends_with|endsWith)\(\)$', re.S)


def outermost(expression):
    """The expression without enclosing parentheses. Of the arguments of its calls, only commas and braces
    remain.
    """
    expression = expression.strip()
    kept, depth = '', 0
    for char in expression:
        depth -= char in ')]}'
        if depth == 0 or (depth == 1 and char in ',{'):
            kept += char
        depth += char in '([{'

    return outermost(expression[1:-1]) if re.fullmatch(r'\([,{]*\)', kept) else kept


def conditions(code, macro):
    """(line, outermost condition) of each use of the macro, except those that select a condition with ?:."""
    for offset, arguments in source.calls(code, macro):
        condition = outermost(arguments[0])
        if '?' not in condition:
            yield source.line_of(code, offset), condition


def violations(code):
    """(line, message) for `code` as source.blank() returns it."""
    for line, condition in conditions(code, 'QVERIFY'):
        if '||' in condition:
            if COMPARISON.search(condition):
                yield line, 'QVERIFY hides the compared values: turn one side of || into an if'
        elif '&&' in condition:
            yield line, 'QVERIFY hides which side of && failed: write one check for each'
        elif COMPARISON.search(condition):
            yield line, 'QVERIFY hides the compared values: use QCOMPARE, QCOMPARE_LT or the like'
        elif TEXT_CHECK.search(condition):
            yield line, 'QVERIFY hides the text: use VERIFY_CONTAINS or the like'
        elif re.fullmatch(r'[^!*].*\.has_value\(\)', condition, re.S):
            yield line, 'has_value() hides the error: pass the result itself to QVERIFY'

    # A wait cannot be split, because its conditions must hold at the same time.
    for line, condition in conditions(code, 'QTRY_VERIFY(?:_WITH_TIMEOUT)?'):
        if '&&' not in condition and '||' not in condition and COMPARISON.search(condition):
            yield line, 'QTRY_VERIFY hides the compared values: use QTRY_COMPARE, QTRY_COMPARE_LT or the like'
