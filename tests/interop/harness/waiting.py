"""The one way for a test to wait: poll a condition, with pauses that grow, until a deadline.

The pauses leave the processor to the cluster under test. A test never sleeps for a time that it has guessed.
"""

import time

TIMEOUT_SECONDS = 60
FIRST_PAUSE_SECONDS = 0.005
LONGEST_PAUSE_SECONDS = 0.2


def retries(seconds=TIMEOUT_SECONDS):
    """Yields at once, and again after each pause, until `seconds` have passed."""
    deadline = time.monotonic() + seconds
    pause = FIRST_PAUSE_SECONDS
    yield
    while time.monotonic() < deadline:
        time.sleep(pause)
        pause = min(pause * 1.25, LONGEST_PAUSE_SECONDS)
        yield


def attempts(what, seconds=TIMEOUT_SECONDS):
    """Like retries(), but raises AssertionError unless the caller leaves the loop in time.

    `what` describes the condition for that error. It is a text, or a function that is called only after the
    timeout.
    """
    yield from retries(seconds)
    raise AssertionError(f'timed out after {seconds} s: {what() if callable(what) else what}')


def until(probe, what, seconds=TIMEOUT_SECONDS):
    """Returns the first truthy result of `probe`."""
    for _ in attempts(what, seconds):
        if found := probe():
            return found


def until_equal(probe, expected, seconds=TIMEOUT_SECONDS):
    """Waits until `probe` returns `expected`."""
    for _ in attempts(lambda: f'expected {expected!r}, but found {found!r}', seconds):
        if (found := probe()) == expected:
            return


def simulate_delay(due):
    """Blocks until `due`, an instant of time.monotonic(). It paces a simulated network or workload."""
    time.sleep(max(0, due - time.monotonic()))
