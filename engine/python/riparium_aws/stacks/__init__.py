"""CloudFormation: MiniStack's template engine with resource handlers that call the gateway (decision 0183).

api.py receives requests, lifecycle.py runs the operations that they start, and provisioning.py connects the engine to resources/.
"""

import importlib

from riparium_aws.adapter.patching import replaces

from . import callbacks


def install(app):
    """Loads the rest of this package at the first request for a stack."""

    @replaces(app, '_get_module')
    def get_module(original, name):
        return (
            importlib.import_module('riparium_aws.stacks.api') if name == 'cloudformation' else original(name)
        )

    @replaces(app, '_handle_post_body_shortcuts')
    async def handle_callback(original, method, path, headers, body, *more):
        if path.startswith((callbacks.PATH, '/_ministack/cfn-')):
            return callbacks.deliver(path, body), {}, b''
        return await original(method, path, headers, body, *more)

    del app._state_map['cloudformation']  # store.py saves stacks.
