"""Cases that need root are named test_as_root_*, and run as the separate test NAME_as_root (see
CMakeLists.txt).
"""

import sys


def needs_root(test):
    """Leaves a test method out unless the command line selects it. It is not reported as skipped, which would
    fail in CI.
    """
    assert test.__name__.startswith('test_as_root_'), test.__name__
    return test if any('test_as_root_' in argument for argument in sys.argv) else None
