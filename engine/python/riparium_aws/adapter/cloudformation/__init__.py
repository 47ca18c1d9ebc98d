"""MiniStack's template engine. The package stacks calls it through engine.py and parsing.py, and hooks.py
makes it call that package."""

import importlib
from collections.abc import Awaitable, Callable
from types import ModuleType

from riparium_aws.adapter.patching import Module, replaces
from riparium_aws.stacks import callbacks, isolation


def install(app: Module) -> None:
    """Loads the engine at the first request for a stack."""

    @replaces(app, '_get_module')
    def get_module(original: Callable[[str], ModuleType], name: str) -> ModuleType:
        if name != 'cloudformation':
            return original(name)

        isolation.prepare(f'{__name__}.parsing')
        importlib.import_module(f'{__name__}.hooks')
        return importlib.import_module('riparium_aws.stacks.api')

    @replaces(app, '_handle_post_body_shortcuts')
    async def handle_callback(
        original: Callable[..., Awaitable[object]],
        method: str,
        path: str,
        headers: dict[str, str],
        body: bytes,
        *more: object,
    ) -> object:
        if path.startswith((callbacks.PATH, '/_ministack/cfn-')):
            return callbacks.deliver(path, body), {}, b''
        return await original(method, path, headers, body, *more)

    del app._state_map['cloudformation']  # stacks/store.py saves stacks.
