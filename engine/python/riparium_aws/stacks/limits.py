"""Keeps a small template from growing until it exhausts the emulator. Errors are ValueError.

Parsing, transforms and patterns run in a limited process. Intrinsic functions need the stack and the gateway,
so they run here, and each operation has a budget for what they produce.
"""

import contextlib
import functools
import re
from collections.abc import Callable, Iterator

from riparium_aws.adapter.cloudformation import engine, parsing
from riparium_aws.adapter.patching import Original
from riparium_aws.json_types import Json, JsonObject

from . import isolation, operation, store
from .sizes import TOO_LARGE, measure

MAX_RULES_BYTES = 100_000  # A rule can compare each item of one list with each of another.
BUDGET_BYTES = 20_000_000
# Allowed even after the budget is spent, because the rollback has to resolve deletion policies.
SMALL_VALUE_BYTES = 4096
MAX_CPU_SECONDS = 30  # For all steps of a request. The largest YAML template needs several seconds.
PATTERN_CPU_SECONDS = 1


def isolated(subject: str, step: Callable[[], Json], cpu_seconds: float = MAX_CPU_SECONDS) -> Json:
    """Runs a step in the limited process, and charges its CPU time to the operation."""
    current = operation.current.get()
    with store.unlocked():
        outcome = isolation.run(step, min(cpu_seconds, MAX_CPU_SECONDS - current.cpu_seconds))

    current.cpu_seconds += outcome.cpu_seconds
    if outcome.is_exhausted:
        raise ValueError(f'{subject} needs too much time or memory. Simplify it.')
    if outcome.error:
        raise outcome.error
    return outcome.value


def expand(step: Callable[..., Json], *arguments: Json) -> Json:
    """Runs a parser or a transform."""
    return isolated('The template', functools.partial(parsing.measured, step, *arguments))


def check_constraints(name: str, definition: JsonObject, kind: str, value: str) -> None:
    check = functools.partial(parsing.check_constraints, name, definition, kind, value)
    if 'AllowedPattern' in definition:
        isolated(f'The AllowedPattern of {name}', check, PATTERN_CPU_SECONDS)
    else:
        check()


@contextlib.contextmanager
def evaluation(allowance: int) -> Iterator[None]:
    """The outermost one may spend the rest of the operation's budget, and at least its allowance."""
    current = operation.current.get()
    outer = current.byte_limit
    current.byte_limit = outer or max(BUDGET_BYTES, current.spent_bytes + allowance)
    try:
        yield
    finally:
        current.byte_limit = outer


def resolve_dynamic_references(original: Original, *arguments: Json, **options: Json) -> Json:
    with evaluation(SMALL_VALUE_BYTES):
        return original(*arguments, **options)


def spend(size: int) -> None:
    current = operation.current.get()
    current.spent_bytes += size
    if current.spent_bytes > (current.byte_limit or BUDGET_BYTES):
        raise ValueError(TOO_LARGE)


def counted(value: Json) -> Json:
    spend(measure(value))
    return value


def is_function(value: Json) -> bool:
    return isinstance(value, dict) and any(key == 'Ref' or str(key).startswith('Fn::') for key in value)


def resolve(original: Original, value: Json, *scope: Json) -> Json:
    with evaluation(SMALL_VALUE_BYTES):
        if not is_function(value):
            return original(value, *scope)

        counted(value)
        if 'Fn::Join' not in value:
            return counted(original(value, *scope))

        delimiter, items = value['Fn::Join']
        items = engine.resolve(items, *scope)
        if not isinstance(items, list) or any(isinstance(item, (dict, list)) for item in items):
            raise ValueError('Template error: Fn::Join needs a delimiter and a list of strings.')

        spend(len(delimiter) * len(items))  # Before the text exists.
        return counted(delimiter.join(map(str, items)))


def substitute(pattern: str | re.Pattern[str], replace: Callable[[re.Match[str]], str], text: str) -> str:
    """Like re.sub(), but stops before a huge result exists."""
    return re.sub(pattern, lambda match: counted(replace(match)), counted(text))


def find_all(pattern: str | re.Pattern[str], text: str) -> list[str]:
    measure(text)
    return re.findall(pattern, text)


def include_files(original: Original, template: JsonObject) -> JsonObject:
    result = original(template)
    measure(result)
    return result


def evaluate_rules(original: Original, template: JsonObject, *more: Json) -> None:
    measure(template.get('Rules'), MAX_RULES_BYTES)
    original(template, *more)


def read_rule_parameter(original: Original, *arguments: Json) -> Json:
    value = counted(original(*arguments))
    spend(len(value) ** 2 if isinstance(value, list) else 0)
    return value
