"""Some test files run twice: briefly as a default test, and in full as the slow test NAME_long, which sets
LONG_RUN.
"""

import os

IS_LONG_RUN = bool(os.environ.get('LONG_RUN'))


def long_run_only(test):
    """Leaves a test method out of the default run. It is not reported as skipped, which would fail in CI."""
    return test if IS_LONG_RUN else None
