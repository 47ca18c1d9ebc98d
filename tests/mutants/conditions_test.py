#!/usr/bin/env python3
"""Tests which conditions are mutated, and how."""

import unittest

import conditions


def changed(text):
    """Returns [(old, new), ...] for one line of a function."""
    return [(change.old, change.new) for change in conditions.changes(text, 1)[1].values()]


class Conditions(unittest.TestCase):
    def test_each_part_of_a_condition_is_left_out(self):
        self.assertEqual(changed('if (a && !b) f();'), [('a', 'true'), ('!b', 'true')])
        self.assertEqual(changed('return a(x, y) || *b;'), [('a(x, y)', 'false'), ('*b', 'false')])
        self.assertEqual(
            changed('x = (a && b) || c;'),
            [('a', 'true'), ('b', 'true'), ('(a && b)', 'false'), ('c', 'false')],
        )

    def test_a_single_condition_becomes_always_or_never_true(self):
        self.assertEqual(changed('if (a.empty()) f();'), [('a.empty()', 'true'), ('a.empty()', 'false')])
        self.assertEqual(
            changed('if (const auto x = f(); x.known()) g();'),
            [('x.known()', 'true'), ('x.known()', 'false')],
        )

    def test_a_comparison_switches_between_strict_and_inclusive(self):
        self.assertEqual(
            changed('const bool late = now - then >= limit;'), [('now - then >= limit', 'now - then > limit')]
        )

    def test_only_conditions_of_the_product_are_changed(self):
        for text in (
            'RIPARIUM_ASSERT(a < b && c, "a < b");',
            'std::vector<int> f(T&& x);',
            '// a && b\n',
            'for (int i = 0; i < n; ++i) f();',
            'if (const auto* x = f()) g();',
            'if constexpr (a < b) f();',
            '#if A && B\n',
            'x = f("a < b") + g();',
            'if (RIPARIUM_PLANTED(bug)) return;',
            'void A::check_invariants() const { if (a) f(); }',
        ):
            self.assertEqual(changed(text), [], text)

    def test_mutated_text_keeps_its_line_numbers_and_tests_the_mutation_number(self):
        text, found = conditions.changes('if (a &&\n    b < c) f();', 7)
        self.assertEqual(
            text,
            'if (::mutants::pick(7, true, bool(a)) &&\n'
            '    ::mutants::pick(8, true, bool(::mutants::less(9, b , c)))) f();',
        )
        self.assertEqual([found[number].line for number in (7, 8, 9)], [1, 2, 2])

    def test_a_line_that_does_not_compile_when_changed_is_left_alone(self):
        self.assertEqual(
            list(conditions.changes('if (a &&\n    b) f();', 1, without={2})[1].values()),
            [conditions.Change(1, 'a', 'true')],
        )


if __name__ == '__main__':
    unittest.main()
