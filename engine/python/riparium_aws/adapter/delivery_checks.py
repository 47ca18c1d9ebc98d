"""Refuses to configure a delivery whose target is missing or denies it, as AWS does. Thread: event loop."""

from collections.abc import Iterable

from riparium_aws.adapter.patching import Module, Original, Response, replaces
from riparium_aws.deliveries import WRITE_ACTIONS, Dispatcher, identity_of
from riparium_aws.json_types import JsonObject
from riparium_aws.outbox import Event, service_of


def check_notifications(s3: Module, dispatcher: Dispatcher) -> None:
    @replaces(s3, '_validate_notification_configs')
    def validate(
        original: Original, configs: list[JsonObject], region: str, bucket: str, skips_targets: bool
    ) -> Response | None:
        if (error := original(configs, region, bucket, True)) or skips_targets:
            return error

        for config in configs:
            if problem := dispatcher.why_undeliverable(Event(config['arn'], '', f'arn:aws:s3:::{bucket}')):
                return s3._invalid_notification_config(
                    f'Unable to validate the following destination configurations: {config["arn"]}. {problem}'
                )
        return None


def check_destinations(lambda_svc: Module, dispatcher: Dispatcher) -> None:
    def refusal(config: JsonObject, targets: Iterable[str | None]) -> Response | None:
        for target in filter(None, targets):
            if service_of(target) not in WRITE_ACTIONS:
                message = (
                    f'Riparium cannot deliver to {target}. Use an SQS queue, an SNS topic or a function.'
                )
                return lambda_svc.error_response_json('UnsupportedOperation', message, 400)

            # Terraform retries on these words, because it may attach the policy at the same time.
            if problem := dispatcher.why_undeliverable(Event(target, '', *identity_of(config))):
                return lambda_svc._invalid_parameter_value(
                    f'The provided execution role does not have permissions to send to {target}. {problem}'
                )
        return None

    def stored_config(name: str) -> JsonObject:
        return lambda_svc._functions.get(name, {}).get('config', {})

    def check_dead_letter_queue(name: str, changes: JsonObject) -> Response | None:
        config = {'FunctionArn': lambda_svc._func_arn(name), **stored_config(name), **changes}
        return refusal(config, [(changes.get('DeadLetterConfig') or {}).get('TargetArn')])

    @replaces(lambda_svc, '_create_function')
    def create(original: Original, data: JsonObject) -> Response:
        return check_dead_letter_queue(data.get('FunctionName', ''), data) or original(data)

    @replaces(lambda_svc, '_update_config')
    def update(original: Original, name: str, data: JsonObject) -> Response:
        return check_dead_letter_queue(name, data) or original(name, data)

    @replaces(lambda_svc, '_put_event_invoke_config')
    def put_destinations(original: Original, name: str, qualifier: str | None, data: JsonObject) -> Response:
        config = stored_config(name)
        targets = [(it or {}).get('Destination') for it in (data.get('DestinationConfig') or {}).values()]
        return (refusal(config, targets) if config else None) or original(name, qualifier, data)
