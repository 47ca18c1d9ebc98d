"""Keeps a small template from growing until it exhausts the emulator. Errors are ValueError.

Parsing, transforms and patterns run in a limited process. Intrinsic functions need the stack and the gateway, so they run here,
and each operation has a budget for what they produce.
"""

import contextlib
import functools
import re
import types

from riparium_aws.adapter.patching import replaces

from . import isolation, operation
from .template_engine import language, overrides

NODE_BYTES = 10
MAX_TEMPLATE_BYTES = 5_000_000  # After aliases, included files and transforms.
MAX_RULES_BYTES = 100_000  # A rule can compare each item of one list with each of another.
BUDGET_BYTES = 20_000_000
SMALL_VALUE_BYTES = (
    4096  # Allowed even after the budget is spent, because the rollback has to resolve deletion policies.
)
SEARCH_STEPS_PER_BYTE = 20
PATTERN_CPU_SECONDS = 1
TOO_LARGE = 'The template is too large after its aliases, transforms and functions are expanded. Divide it into several stacks.'


def text_size(text):
    """Includes the engine's searches for variables and dynamic references, which read from each opening brace to the next closing one."""
    steps = (
        sum(len(part[0]) * part[0].count('{') for part in re.finditer('{[^}]*', text)) if '{' in text else 0
    )
    return len(text) + steps // SEARCH_STEPS_PER_BYTE


def measure(value, limit=MAX_TEMPLATE_BYTES):
    """Returns the approximate size in bytes. Raises as soon as it exceeds the limit."""
    size, pending = 0, [value]
    while pending:
        node = pending.pop()
        if isinstance(node, (dict, list)):
            size += NODE_BYTES * len(node)
            pending += [*node, *node.values()] if isinstance(node, dict) else node
        else:
            size += text_size(str(node))
        if size > limit:
            raise ValueError(TOO_LARGE)
    return size


def expand(step, *arguments, **options):
    """Runs a parser or a transform."""

    def measured_step():
        result = step(*arguments, **options)
        measure(result)
        return result

    return isolation.run('The template', measured_step)


def check_constraints(original, name, definition, *more):
    check = functools.partial(original, name, definition, *more)
    return (
        isolation.run(f'The AllowedPattern of {name}', check, PATTERN_CPU_SECONDS)
        if 'AllowedPattern' in definition
        else check()
    )


@contextlib.contextmanager
def evaluation(allowance):
    """The outermost one may spend the rest of the operation's budget, and at least its allowance."""
    current = operation.current.get()
    outer = current.byte_limit
    current.byte_limit = outer or max(BUDGET_BYTES, current.spent_bytes + allowance)
    try:
        yield
    finally:
        current.byte_limit = outer


def resolve_dynamic_references(original, *arguments, **options):
    with evaluation(SMALL_VALUE_BYTES):
        return original(*arguments, **options)


def spend(size):
    current = operation.current.get()
    current.spent_bytes += size
    if current.spent_bytes > (current.byte_limit or BUDGET_BYTES):
        raise ValueError(TOO_LARGE)


def counted(value):
    spend(measure(value))
    return value


def resolve(original, value, *scope):
    with evaluation(SMALL_VALUE_BYTES):
        if not isinstance(value, dict) or not any(
            key == 'Ref' or str(key).startswith('Fn::') for key in value
        ):
            return original(value, *scope)

        counted(value)
        if 'Fn::Join' not in value:
            return counted(original(value, *scope))

        delimiter, items = value['Fn::Join']
        items = language._resolve_refs(items, *scope)
        spend(len(delimiter) * len(items))  # Before the text exists.
        return counted(delimiter.join(map(str, items)))


def substitute(pattern, replace, text):
    """Like re.sub(), but stops before a huge result exists."""
    return re.sub(pattern, lambda match: counted(replace(match)), counted(text))


def find_all(pattern, text):
    measure(text)
    return re.findall(pattern, text)


def include_files(original, template):
    result = original(template)
    measure(result)
    return result


def evaluate_rules(original, template, *more):
    measure(template.get('Rules'), MAX_RULES_BYTES)
    original(template, *more)


def read_rule_parameter(original, *arguments):
    value = counted(original(*arguments))
    spend(len(value) ** 2 if isinstance(value, list) else 0)
    return value


def install():
    overrides('_parse_template')(expand)
    overrides('_parse_snippet')(lambda original, text: counted(expand(original, text)))
    overrides('_apply_include_transform')(include_files)
    replaces(language.language_extensions, 'apply')(expand)
    overrides('_check_parameter_constraints')(check_constraints)

    overrides('_resolve_refs')(resolve)
    overrides('_resolve_dynamic_references')(resolve_dynamic_references)
    overrides('_evaluate_rules')(evaluate_rules)
    overrides('_rule_param_value')(read_rule_parameter)

    reference = language._DYNAMIC_REFERENCE
    language._DYNAMIC_REFERENCE = types.SimpleNamespace(
        finditer=reference.finditer,
        fullmatch=reference.fullmatch,
        sub=functools.partial(substitute, reference),
    )
    language.re = types.SimpleNamespace(**vars(re) | {'sub': substitute, 'findall': find_all})
