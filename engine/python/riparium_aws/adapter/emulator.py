"""Applies every adaptation to MiniStack. It loads a service at first use, so each is adapted then."""

import asyncio

from ministack import app

from riparium_aws.adapter import (
    cloudformation,
    code_archives,
    delivery_checks,
    event_sources,
    kinesis,
    networks,
    placeholders,
    queues,
    routing,
    security_groups,
)
from riparium_aws.adapter.event_targets import EmulatedTargets
from riparium_aws.adapter.functions import connect_functions, refuse_functions_that_cannot_run
from riparium_aws.adapter.patching import Module, Original, replaces
from riparium_aws.adapter.state import FOLDER, State
from riparium_aws.deliveries import Dispatcher
from riparium_aws.gateway import Gateway
from riparium_aws.json_types import JsonObject
from riparium_aws.outbox import Outbox


class Emulator:
    """Must be created on the event loop."""

    def __init__(self, gateway: Gateway | None) -> None:
        self.application = app.app
        self.gateway = gateway
        self.state = State(asyncio.get_running_loop())
        self.outbox = Outbox(FOLDER.with_name('outbox'))
        self.dispatcher = gateway and Dispatcher(gateway, EmulatedTargets(self.state), self.outbox.add)

        routing.install(app)
        cloudformation.install(app)
        placeholders.add_services(app)

        self.unadapted = {module: service for service, module in app._state_map.items()}
        replaces(app, '_get_module')(self.load_service)
        replaces(app, '_load_persisted_state')(self.restore)

    def load_service(self, original: Original, name: str) -> Module:
        module = original(name)
        if name in self.unadapted and hasattr(module, 'handle_request'):
            service = self.unadapted.pop(name)
            self.adapt(name, module)
            placeholders.install(name, module)
            self.state.save_changes(service, module)
        return module

    def adapt(self, name: str, module: Module) -> None:
        match name:
            case 'apigateway':  # It imports this module directly.
                app._get_module('apigateway_v1')
            case 'ec2':
                security_groups.install(module)
                networks.install(module)
            case 'kinesis':
                kinesis.keep_parent_shards(module)
            case 'lambda_svc':
                event_sources.accept_invocations(module, self.outbox)
                queues.guard_mappings(module, self.gateway)
                queues.delete_only_handled_messages(module, self.state)
                activate_restored_functions(module)
                refuse_functions_that_cannot_run(module)
                code_archives.install(module)
                connect_functions(module, self.gateway)
                if self.dispatcher:
                    delivery_checks.check_destinations(module, self.dispatcher)
            case 's3':
                event_sources.accept_notifications(module, self.outbox)
                default_to_managed_key(module)
                if self.dispatcher:
                    delivery_checks.check_notifications(module, self.dispatcher)
            case 'sns':
                event_sources.accept_messages(module, self.outbox)
            case 'sqs':
                queues.install(module, self.state, self.gateway)

    def restore(self, original: Original) -> None:
        original()
        self.state.is_restored = True

        if self.dispatcher:  # Without a gateway nothing can be authorized, so the events wait.
            self.outbox.start(self.dispatcher.deliver)


def activate_restored_functions(lambda_svc: Module) -> None:
    """A function is saved while it is Pending, and the timer that activates it does not survive."""
    reasons = 'StateReason', 'StateReasonCode', 'LastUpdateStatusReason', 'LastUpdateStatusReasonCode'
    active = {'State': 'Active', 'LastUpdateStatus': 'Successful', **dict.fromkeys(reasons, '')}

    @replaces(lambda_svc, 'load_persisted_state')
    def restore(original: Original, data: JsonObject) -> None:
        original(data)
        for function in lambda_svc._functions._data.values():
            for version in function, *function.get('versions', {}).values():
                if version['config'].get('State') == 'Pending':
                    version['config'].update(active)


def default_to_managed_key(s3: Module) -> None:
    """SSE-KMS without a key means the AWS managed key. MiniStack would refuse CDK's assets."""

    @replaces(s3, '_resolve_sse_write_headers')
    def resolve(original: Original, headers: dict[str, str], bucket: str) -> object:
        return original({'x-amz-server-side-encryption-aws-kms-key-id': 'alias/aws/s3', **headers}, bucket)
