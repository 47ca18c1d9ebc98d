"""MiniStack's queues, topics and functions as the targets of deliveries."""

import contextlib
import dataclasses
import json
import uuid

from ministack.core import responses

from riparium_aws.adapter.functions import response_of
from riparium_aws.adapter.loop_detection import add_trace_header, current_depth, is_recursive
from riparium_aws.adapter.state import State
from riparium_aws.deliveries import Attempt, MissingTarget
from riparium_aws.json_types import Json, JsonObject
from riparium_aws.outbox import Event, service_of


def scope_of(arn: str) -> contextlib.AbstractContextManager[None]:
    parts = arn.split(':')
    if len(parts) < 6:
        raise MissingTarget
    return responses.request_scope(parts[4], parts[3])


@dataclasses.dataclass
class EmulatedTargets:
    """Implements deliveries.Targets for the outbox's threads."""

    state: State

    def policy_of(self, arn: str) -> tuple[str, str]:
        from ministack.services import lambda_svc, sns, sqs

        with scope_of(arn):
            function = service_of(arn) == 'lambda' and lambda_svc._get_base_func_record_for_ref(arn)[0]
            if not function:
                found = sqs._queue_by_arn(arn) or sns._topic_by_arn_any_scope(arn)
                if not found:
                    raise MissingTarget
                return arn, found['attributes'].get('Policy', '')

        # MiniStack accepts other spellings of a function's ARN, which a Deny would not match.
        qualifier = lambda_svc._lambda_function_name_and_qualifier_from_arn(arn)[1]
        canonical = function['config']['FunctionArn'] + (f':{qualifier}' if qualifier else '')
        policy = function['policy']
        return canonical, json.dumps(policy, separators=(',', ':')) if policy['Statement'] else ''

    def send(self, event: Event) -> None:
        with scope_of(event.target):
            self.state.on_loop(self.enqueue if service_of(event.target) == 'sqs' else self.publish, event)

    def enqueue(self, event: Event) -> None:
        from ministack.services import sns, sqs

        queue = sqs._queue_by_arn(event.target)
        if not queue:
            raise MissingTarget

        length = len(queue['messages'])
        sns._deliver_to_sqs(
            event.target,
            envelope='',
            raw=True,
            raw_message=event.body,
            message_group_id=event.group_id,
            message_dedup_id=event.deduplication_id,
            message_attributes=event.attributes,
        )
        for message in queue['messages'][length:]:
            add_trace_header(message['sys'], event.depth)

        try:
            self.state.save('sqs')
        except OSError:
            del queue['messages'][length:]  # Each retry would add a duplicate.
            raise

    def publish(self, event: Event) -> None:
        from ministack.services import sns

        if not sns._topic_by_arn_any_scope(event.target):
            raise MissingTarget

        current_depth.set(event.depth)
        sns._fanout(event.target, str(uuid.uuid4()), event.body, event.subject, '', event.attributes)

    def invoke(self, arn: str, payload: Json, depth: int) -> Attempt:
        from ministack.services import lambda_svc

        with scope_of(arn):
            function = lambda_svc._get_base_func_record_for_ref(arn)[0]
            version, config, _ = lambda_svc._get_func_record_for_ref(arn)
            if not function or not version:
                raise MissingTarget

            is_stopped = is_recursive(lambda_svc, version, depth)
            result = {'error': True, 'body': {'errorMessage': 'Lambda has stopped a recursive loop.'}}
            if not is_stopped:
                lambda_svc._invoke_depth.set(depth)
                invoked = {**version, 'config': {**config, 'FunctionArn': arn}}
                result = lambda_svc._execute_function(invoked, payload)

        # A shutdown also kills the function. The event loop then exits before that can count as a failure.
        self.state.on_loop(lambda: None)

        qualifier = lambda_svc._lambda_function_name_and_qualifier_from_arn(arn)[1]
        names = ('', '$LATEST') if qualifier in (None, '$LATEST') else (qualifier, config['Version'])
        settings: JsonObject = next(
            filter(None, (lambda_svc._event_invoke_config(function, it) for it in names)), {}
        )

        is_throttled = bool(result.get('throttle'))
        has_failed = is_throttled or bool(result.get('error'))
        return Attempt(config, settings, response_of(result), has_failed, is_throttled, is_stopped)
