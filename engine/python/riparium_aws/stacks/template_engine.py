"""Imports MiniStack's template engine without its resource handlers, which change the services' state with no check of IAM."""

import functools
import importlib
import sys
import types

PACKAGE = 'ministack.services.cloudformation'


class EmptyModule(types.ModuleType):
    """Every name is None, so code that still uses the real module fails."""

    def __getattr__(self, name):
        return None


def _import_package():
    for name in (f'{PACKAGE}.provisioners', f'{PACKAGE}.drift'):
        sys.modules[name] = EmptyModule(name)

    # These are slow to load, and only serve the import of resources, which is refused.
    unused = {
        f'ministack.services.{name}' for name in ('apigateway_v1', 'cognito', 'iot')
    } - sys.modules.keys()
    sys.modules.update({name: EmptyModule(name) for name in unused})
    try:
        return importlib.import_module(PACKAGE)
    finally:
        for name in unused:
            del sys.modules[name]


service = _import_package()
language = service.engine  # Parsing, parameters, conditions and intrinsic functions.
deployment = service.stacks  # The order of an operation, and its rollback.
actions = service.handlers
change_sets = service.changesets
helpers = service.helpers


def overrides(name):
    """Like patching.replaces(), in each of the engine's modules that defines or imports the function."""

    def override(function):
        modules = [
            module for module in (language, deployment, actions, change_sets, helpers) if name in vars(module)
        ]
        replacement = functools.partial(function, getattr(modules[0], name))
        for module in modules:
            setattr(module, name, replacement)

    return override
