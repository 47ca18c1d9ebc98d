"""Inserts all mutations of a C++ file's conditions at once. Each one is enabled at run time by its number.

A mutation drops an operand of `&&` or `||`, makes an `if` always or never taken, or swaps `<` with `<=` and
`>` with `>=`.
"""

import collections
import re
import sys
import pathlib

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / 'rules'))
import source  # noqa: E402

Change = collections.namedtuple('Change', 'line old new')

TOKEN = re.compile(r'[(\[{)\]};,]|\s(?:&&|\|\||<=|>=|<|>|\?|:|[-+*/|&^%]?=)(?=\s)|\breturn\b')
COMPARISONS = {
    '<': ('less', '<='),
    '<=': ('less_equal', '<'),
    '>': ('greater', '>='),
    '>=': ('greater_equal', '>'),
}
# These are not mutated, because they hold invariant checks and planted bugs, not product behaviour.
SILENT = re.compile(
    r'\b(?:RIPARIUM_ASSERT|RIPARIUM_PLANTED|static_assert|if constexpr|for|decltype|noexcept|requires)\s*$'
)
SILENT_FUNCTIONS = re.compile(r'\b(?:check_invariants|describe)\([^()]*\)[^;{}]*$')


class Group:
    """The code between two brackets: the start of its current expression and the operators in it."""

    def __init__(self, start, silent, condition):
        self.silent, self.condition = silent, condition
        self.restart(start, True)

    def restart(self, start, whole):
        self.start, self.operators, self.whole = start, [], whole


def expressions(code):
    """Yields (start, end, [(offset, operator)], is the whole condition of an if) for each conditional
    expression.
    """
    groups = [Group(0, False, False)]

    def ended(group, end, last):
        text = code[group.start : end]
        alone = last and group.condition and group.whole and text.strip()
        if not group.silent and (group.operators or alone):
            yield group.start, end, group.operators, alone

    for match in TOKEN.finditer(code):
        token, group = match.group(0).strip(), groups[-1]
        if token in ('(', '[', '{'):
            before = code[max(0, match.start() - 200) : match.start()]
            silent = (
                group.silent or SILENT.search(before) or (token == '{' and SILENT_FUNCTIONS.search(before))
            )
            groups.append(Group(match.end(), bool(silent), re.search(r'\bif\s*$', before) and token == '('))
        elif token in (')', ']', '}'):
            yield from ended(group, match.start(), token == ')')
            groups.pop()
            if token == '}':
                groups[-1].restart(match.end(), False)
        elif token in ('&&', '||') or token in COMPARISONS:
            group.operators.append((match.start() + 1, token))
        else:
            yield from ended(group, match.start(), False)
            group.restart(match.end(), token == ';')


def parts(code, start, end, operators):
    """Yields (start, end, joining operator) for each operand of && and || in an expression."""
    joints = [(at, name) for at, name in operators if name in ('&&', '||')]
    for number in range(len(joints) + 1):
        first = joints[number - 1][0] + 2 if number else start
        last = joints[number][0] if number < len(joints) else end
        around = {name for _, name in joints[max(0, number - 1) : number + 1]}
        text = code[first:last]
        yield (
            first + len(text) - len(text.lstrip()),
            first + len(text.rstrip()),
            '&&' if '&&' in around else '||' if around else None,
        )


def changes(text, number, without=()):
    """Returns (mutated text, {number: Change}), numbered from `number`.
    The lines in `without` are skipped.
    """
    code = source.blank(text)
    code = re.sub(
        r'^[ \t]*#(?:[^\n]*\\\n)*[^\n]*', lambda m: re.sub(r'[^\n]', ' ', m.group(0)), code, flags=re.M
    )
    found, edits = {}, []

    def add(start, end, new):
        old = ' '.join(text[start:end].split())
        found[number + len(found)] = Change(source.line_of(text, start), old, new or old)
        return number + len(found) - 1

    for start, end, operators, alone in expressions(code):
        for first, last, joined in parts(code, start, end, operators):
            lines = range(source.line_of(text, first), source.line_of(text, last) + 1)
            if first >= last or 'RIPARIUM_PLANTED' in code[first:last] or set(lines) & set(without):
                continue

            opened, closed = '', ''
            if joined == '&&' or (alone and not joined):
                opened += f'::mutants::pick({add(first, last, "true")}, true, bool('
                closed = '))' + closed
            if joined == '||' or (alone and not joined):
                opened += f'::mutants::pick({add(first, last, "false")}, false, bool('
                closed = '))' + closed

            compared = [(at, name) for at, name in operators if first < at < last and name in COMPARISONS]
            if len(compared) == 1:
                at, name = compared[0]
                function, other = COMPARISONS[name]
                old = ' '.join((text[first:at] + other + text[at + len(name) : last]).split())

                opened += f'::mutants::{function}({add(first, last, old)}, '
                closed = ')' + closed
                edits.append((at, at + len(name), ','))

            edits += [(first, first, opened), (last, last, closed)]

    return apply(text, edits), found


def apply(text, edits):
    pieces, at = [], 0
    for first, last, new in sorted(edits, key=lambda edit: edit[:2]):
        pieces += [text[at:first], new]
        at = last
    return ''.join(pieces) + text[at:]
