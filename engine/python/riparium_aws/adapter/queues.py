"""Adapts SQS and its mappings. A message stays in its queue until it is handled, so it needs no outbox."""

import contextlib
import contextvars
import functools
import itertools
import json
import time
from collections.abc import Iterator

from riparium_aws.adapter.functions import response_of
from riparium_aws.adapter.loop_detection import (
    Generation,
    add_trace_header,
    continues_loop,
    current_depth,
    generation_of,
    next_of_generation,
    track_depth,
)
from riparium_aws.adapter.patching import Module, Original, Response, replaces
from riparium_aws.adapter.state import State
from riparium_aws.deliveries import failed_messages, identity_of
from riparium_aws.gateway import Gateway
from riparium_aws.json_types import JsonObject
from riparium_aws.outbox import service_of

READ_ACTIONS = ['sqs:ReceiveMessage', 'sqs:DeleteMessage', 'sqs:GetQueueAttributes']
PROBLEM = 'PROBLEM: '
MAX_BATCH_SIZE = 10


def json_attribute(resource: JsonObject, name: str) -> JsonObject:
    """MiniStack stores attributes unchecked. One that is no JSON object reads as an empty one."""
    try:
        value = json.loads(resource['attributes'].get(name, ''))
    except ValueError:
        return {}
    return value if isinstance(value, dict) else {}


def dead_letter_queue_of(resource: JsonObject) -> str:
    return str(json_attribute(resource, 'RedrivePolicy').get('deadLetterTargetArn', ''))


def redrive_as_policy(allowed: JsonObject) -> str:
    """Expresses a RedriveAllowPolicy as a resource policy."""
    by_permission = {'allowAll': '*', 'byQueue': allowed.get('sourceQueueArns')}
    sources = by_permission.get(str(allowed.get('redrivePermission')))
    statement = {
        'Effect': 'Allow',
        'Principal': '*',
        'Action': '*',
        'Resource': '*',
        'Condition': {'StringLike': {'aws:SourceArn': sources}},
    }
    return json.dumps({'Statement': statement}) if sources else ''


def may_redrive(sqs: Module, gateway: Gateway | None, queue: JsonObject) -> bool:
    """As on AWS, only its RedriveAllowPolicy protects a dead-letter queue."""
    arn = dead_letter_queue_of(queue)
    target = sqs._queue_by_arn(arn)
    if not target or not target['attributes'].get('RedriveAllowPolicy'):
        return True

    # This runs many times in each long poll.
    has_candidates = any(it['receive_count'] and it['visible_at'] <= time.time() for it in queue['messages'])
    if not gateway or not has_candidates:
        return False

    source = queue['attributes']['QueueArn']
    policy = redrive_as_policy(json_attribute(target, 'RedriveAllowPolicy'))
    return not gateway.denial(source, ['sqs:SendMessage'], arn, policy, policyName='Its RedriveAllowPolicy')


def keep_system_attributes_of_batches(sqs: Module) -> None:
    """MiniStack sends the entries of a batch one by one, in order, but without their AWSTraceHeader."""
    unsent = contextvars.ContextVar[Iterator[JsonObject]]('unsent', default=iter(()))
    send_batch = sqs._HANDLERS['SendMessageBatch']

    def send_entries(request: JsonObject, url: str) -> JsonObject:
        context = contextvars.copy_context()
        context.run(unsent.set, iter(request.get('Entries', [])))
        return context.run(send_batch, request, url)

    @replaces(sqs, '_act_send_message')
    def send_message(original: Original, message: JsonObject, url: str) -> JsonObject:
        attributes = next(unsent.get(), message).get('MessageSystemAttributes')
        return original({**message, 'MessageSystemAttributes': attributes}, url)

    sqs._HANDLERS['SendMessageBatch'] = send_entries


def receive_generation(
    sqs: Module, url: str, limit: int | None, generation: Generation | None = None
) -> list[JsonObject]:
    """Receives for a mapping. It needs the event loop: on a mapping's thread, the sweeps would replace the
    queue's list, and drop a message that is sent meanwhile.
    """
    with sqs._queues_lock:
        queue = sqs._get_q(url)
        for message in queue['messages']:
            sqs._ensure_msg_fields(message)
        sqs._expire_retained(queue)
        sqs._dlq_sweep(queue)

        chosen = list(itertools.islice(next_of_generation(queue, generation), limit))
        timeout = int(queue['attributes'].get('VisibilityTimeout', 30))
        return sqs._collect_msgs({**queue, 'messages': chosen}, len(chosen), timeout)


def install(sqs: Module, state: State, gateway: Gateway | None) -> None:
    track_depth(sqs)
    keep_system_attributes_of_batches(sqs)

    @replaces(sqs, '_build_send_sys_attrs')
    def system_attributes(original: Original, now: float, given: JsonObject) -> JsonObject:
        attributes = original(now, given)
        add_trace_header(attributes, current_depth.get())
        return attributes

    @replaces(sqs, 'handle_request')
    async def handle_request(
        original: Original, method: str, path: str, headers: dict[str, str], *more: object
    ) -> Response:
        # Queue URLs are made from the host that the client called.
        if host := headers.get('x-riparium-forwarded'):
            headers = {**headers, 'host': host}
        return await original(method, path, headers, *more)

    @replaces(sqs, '_dlq_sweep')
    def move_dead_letters(original: Original, queue: JsonObject) -> None:
        if may_redrive(sqs, gateway, queue):
            original(queue)

    @replaces(sqs, '_receive_messages_for_esm')
    def receive_batch(_: Original, url: str, size: int) -> list[JsonObject]:
        return state.on_loop(receive_generation, sqs, url, min(int(size or 1), MAX_BATCH_SIZE))


def denial_of_reader(gateway: Gateway | None, function: str, role: str, source: str) -> str:
    from ministack.services import sqs

    if not gateway:
        return 'The AWS endpoint is off.'

    queue = sqs._queue_by_arn(source)
    policy = queue['attributes'].get('Policy', '') if queue else ''
    try:
        return gateway.denial(function, READ_ACTIONS, source, policy, roleArn=role)
    except Exception as error:  # The other mappings go on.
        return f'The permissions of the execution role could not be checked: {error}'


@functools.lru_cache(maxsize=1024)
def recent_denial_of_reader(
    gateway: Gateway | None, function: str, role: str, source: str, _second: int
) -> str:
    """The poller lists the mappings for each batch, so an answer is used for up to a second."""
    return denial_of_reader(gateway, function, role, source)


def guard_mappings(lambda_svc: Module, gateway: Gateway | None) -> None:
    """A mapping reads only from SQS, and waits while its function's role may not read the queue."""
    lambda_svc._poll_kinesis = lambda_svc._poll_dynamodb_streams = lambda: False

    def problem_of_mapping(source: str, config: JsonObject) -> str:
        from ministack.services import sqs

        queue = sqs._queue_by_arn(source)
        if not queue:
            return f'The queue {source} does not exist. Create it first.'
        if denial := denial_of_reader(gateway, *identity_of(config), source):
            return f'The provided execution role does not have permissions to read the queue. {denial}'

        visibility = int(queue['attributes'].get('VisibilityTimeout', 30))
        if visibility < config['Timeout']:
            return (
                f'Queue visibility timeout: {visibility} seconds is less than Function timeout: '
                f'{config["Timeout"]} seconds. Raise the VisibilityTimeout of the queue.'
            )
        return ''

    @replaces(lambda_svc, '_create_esm')
    def create(original: Original, data: JsonObject) -> Response:
        source = str(data.get('EventSourceArn'))
        if service_of(source) != 'sqs':
            message = (
                'Riparium runs event source mappings only for Kafka and SQS, because others could lose '
                'records. Read the stream with GetRecords, or use another emulator with --upstream.'
            )
            return lambda_svc.error_response_json('UnsupportedOperation', message, 400)

        name, qualifier, error = lambda_svc._resolve_existing_esm_function(data.get('FunctionName', ''))
        if error:
            return error

        problem = problem_of_mapping(source, lambda_svc._get_func_record_for_qualifier(name, qualifier)[1])
        return lambda_svc._invalid_parameter_value(problem) if problem else original(data)

    def reader_of(account: str, region: str, mapping: JsonObject) -> tuple[str, str] | None:
        function = lambda_svc._functions.get_scoped(account, region, mapping['FunctionName'])
        config = lambda_svc._effective_func_record_for_qualifier(function, mapping.get('Qualifier'))[1]
        return config and identity_of(config)

    @replaces(lambda_svc, '_iter_all_esms')
    def permitted_mappings(original: Original) -> Iterator[tuple[str, str, JsonObject]]:
        for account, region, mapping in original():
            reader = reader_of(account, region, mapping)
            if not reader or not mapping.get('Enabled', True):
                continue

            if denial := recent_denial_of_reader(
                gateway, *reader, mapping['EventSourceArn'], int(time.monotonic())
            ):
                mapping['LastProcessingResult'] = PROBLEM + denial
            elif reader == reader_of(account, region, mapping):  # It can be updated during the check.
                if mapping['LastProcessingResult'].startswith(PROBLEM):
                    mapping['LastProcessingResult'] = 'No records processed'
                yield account, region, mapping


def delete_only_handled_messages(lambda_svc: Module, state: State) -> None:
    """MiniStack deletes a whole batch if it cannot read the function's report of failures."""

    # MiniStack's poller removes filtered messages on its own thread, which can drop another message.
    apply_filters = lambda_svc._apply_filter_criteria
    lambda_svc._apply_filter_criteria = lambda records, _mapping: records

    def delete(url: str, receipts: set[str]) -> None:
        from ministack.services import sqs

        state.on_loop(sqs._delete_messages_for_esm, url, receipts)
        with contextlib.suppress(OSError):  # At worst, the messages are handled again.
            state.on_loop(state.save, 'sqs')

    def fail(mapping: JsonObject) -> None:
        mapping['LastProcessingResult'] = 'FAILED'
        lambda_svc._esm_backoff_until[mapping['UUID']] = time.time() + lambda_svc._ESM_BACKOFF_SECONDS

    def stop_loop(mapping: JsonObject, url: str, message: JsonObject) -> None:
        """Receives all such messages at once, which counts for a redrive policy and frees the mapping."""
        from ministack.services import sqs

        state.on_loop(receive_generation, sqs, url, None, generation_of(message))
        mapping['LastProcessingResult'] = 'FAILED'

        # A pause would let them become visible again before later ones are read.
        if message['visible_at'] <= time.time():
            fail(mapping)

    @replaces(lambda_svc, '_run_sqs_batch')
    def run_batch(
        _: Original,
        mapping: JsonObject,
        function: JsonObject,
        event: JsonObject,
        batch: list[JsonObject],
        url: str,
        _name: str,
    ) -> None:
        matching = {record['messageId'] for record in apply_filters(event['Records'], mapping)}
        if filtered := {message['receipt_handle'] for message in batch if message['id'] not in matching}:
            delete(url, filtered)

        batch = [message for message in batch if message['id'] in matching]
        if not batch:
            return

        generation = generation_of(batch[0])
        if continues_loop(lambda_svc, function, generation):
            return stop_loop(mapping, url, batch[0])

        receipts = {message['id']: message['receipt_handle'] for message in batch}
        records = [record for record in event['Records'] if record['messageId'] in receipts]
        lambda_svc._invoke_depth.set(generation.depth + 1)
        result = lambda_svc._execute_function(function, {'Records': records})

        if result.get('error'):
            failed = set(receipts)
        elif 'ReportBatchItemFailures' in mapping['FunctionResponseTypes']:
            failed = failed_messages(response_of(result), set(receipts))
        else:
            failed = set()

        handled = {receipts[name] for name in receipts.keys() - failed}
        if not handled:
            return fail(mapping)

        delete(url, handled)
        mapping['LastProcessingResult'] = f'OK - {len(handled)} of {len(batch)} records'
