"""Finds the test functions that each mutation affects, and tries a mutation with only those."""

import collections
import dataclasses
import math
import os
import subprocess
import tempfile

MAX_MUTATIONS = 200_000
QUICK_SECONDS = 0.1  # Quick functions of one file share a process, because starting it is most of their cost.


@dataclasses.dataclass(frozen=True)
class Test:
    name: str
    command: list
    environment: dict
    uses_threads: bool = False
    functions: tuple = ()
    seconds: float = (
        5  # CPU time without a mutation. Unlike wall time, it does not depend on the machine's load.
    )
    affected_by: frozenset = frozenset()


def run(test, **variables):
    """Returns (passed, CPU seconds). Resources are limited, because a mutation may loop or allocate without
    end.
    """
    cpu = math.ceil(4 * test.seconds + 0.5)
    limits = [
        'prlimit',
        f'--cpu={cpu}',
        f'--data={4 << 30}',
        f'--fsize={1 << 30}',
        '--core=0',
        'timeout',
        '--signal=KILL',
        str(60 + 10 * cpu),
    ]

    with tempfile.TemporaryDirectory() as scratch:
        environment = {
            **os.environ,
            **test.environment,
            **variables,
            'TMPDIR': scratch,
            'QTEST_FATAL_FAIL': '1',
            'QTEST_DISABLE_STACK_DUMP': '1',
        }
        with subprocess.Popen(
            [*limits, *test.command, *test.functions],
            env=environment,
            cwd=scratch,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
        ) as process:
            _, status, usage = os.wait4(process.pid, 0)

    return status == 0, usage.ru_utime + usage.ru_stime


def functions_of(test):
    """Returns one Test for each function of a Qt Test class."""
    listed = subprocess.run(
        [*test.command, '-functions'],
        env={**os.environ, **test.environment},
        check=True,
        capture_output=True,
        text=True,
    )
    return [dataclasses.replace(test, functions=(name.removesuffix('()'),)) for name in listed.stdout.split()]


def traced(test):
    """Returns the test with its time and the mutations that affect it. None do if it fails without a
    mutation.
    """
    with tempfile.NamedTemporaryFile() as trace:
        trace.truncate(MAX_MUTATIONS)
        passed, seconds = run(test, RIPARIUM_MUTANT_TRACE=trace.name)
        numbers = frozenset(number for number, byte in enumerate(trace.read()) if byte and passed)
    if not passed:
        print(
            test.name,
            *test.functions,
            'fails or takes too long without a mutation, and is skipped',
            flush=True,
        )
    return dataclasses.replace(test, seconds=seconds, affected_by=numbers)


def detects(test, number):
    """A test with threads must fail twice, so that a busy machine does not count as a detection."""
    fails = not any(run(test, RIPARIUM_MUTANT=str(number))[0] for _ in range(2 if test.uses_threads else 1))
    return fails and run(test)[0]  # The same functions must pass without the mutation.


def is_detected(number, tests, seconds):
    """Tries the affected tests, the cheapest first, until they have used `seconds` of CPU time."""
    groups = collections.defaultdict(list)
    for test in tests:
        if number in test.affected_by:
            groups[test.name, test.seconds > QUICK_SECONDS and test.functions].append(test)

    merged = [
        dataclasses.replace(
            group[0],
            functions=sum((test.functions for test in group), ()),
            seconds=sum(test.seconds for test in group),
        )
        for group in groups.values()
    ]
    for test in sorted(
        merged, key=lambda test: (test.uses_threads, test.seconds / max(1, len(test.functions)))
    ):
        if test.seconds <= seconds:
            if detects(test, number):
                return True
            seconds -= test.seconds

    return False
