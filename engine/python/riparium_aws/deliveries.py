"""Asks the gateway's IAM before one of MiniStack's resources writes to, invokes or reads another (decision 0076).

MiniStack makes these deliveries without a request. Each is checked when it happens, so resources and policies can be created in
any order. The checks block, also on the event loop: the gateway answers them without calling the emulator. If it cannot be
reached, they raise an exception, and nothing is delivered.
"""

import contextvars
import functools
import json
import time

from riparium_aws.adapter.patching import replaces

WRITE_ACTIONS = {'sqs': 'sqs:SendMessage', 'sns': 'sns:Publish', 'lambda': 'lambda:InvokeFunction'}
READ_ACTIONS = {
    'sqs': ['sqs:ReceiveMessage', 'sqs:DeleteMessage', 'sqs:GetQueueAttributes'],
    'kinesis': ['kinesis:GetRecords', 'kinesis:GetShardIterator'],
    'dynamodb': ['dynamodb:GetRecords', 'dynamodb:GetShardIterator'],
}
PROBLEM = 'PROBLEM: '


def service_of(arn):
    return ''.join(arn.split(':')[2:3])


def identity_of(config):
    """Returns a function's ARN without a version, as a trust policy names it, and its role."""
    return ':'.join(config['FunctionArn'].split(':')[:7]), config.get('Role') or ''


def with_policy(arn):
    """Returns the resource that MiniStack finds for an ARN, and its policy, as members of CheckDelivery."""
    from ministack.services import lambda_svc, sns, sqs

    if service_of(arn) == 'lambda' and (function := lambda_svc._get_base_func_record_for_ref(arn)[0]):
        # MiniStack accepts other spellings of a function's ARN, which a Deny would not match.
        qualifier = lambda_svc._lambda_function_name_and_qualifier_from_arn(arn)[1]
        return {
            'resource': function['config']['FunctionArn'] + (f':{qualifier}' if qualifier else ''),
            'policy': json.dumps(function['policy'], separators=(',', ':'))
            if function['policy']['Statement']
            else '',
        }

    found = sqs._queue_by_arn(arn) or sns._topic_by_arn_any_scope(arn)
    return {'resource': arn, 'policy': found['attributes'].get('Policy', '') if found else ''}


class Authorizer:
    """The gateway adds each denial to the account's warnings."""

    def __init__(self, gateway):
        self.gateway = gateway

    def require_gateway(self):
        """Pipelines and alarms run on without the endpoint. A write of theirs must then fail, and not lose its event."""
        if not self.gateway:
            raise ConnectionError('A delivery cannot be authorized while the AWS endpoint is off.')

    def denial(self, source, actions, **members):
        """Returns the reason, or an empty string. With `roleArn`, the source is a function. Otherwise its service acts."""
        self.require_gateway()
        region = source.split(':')[3] or members['resource'].split(':')[3]  # A bucket's ARN has none.
        return self.gateway.call(
            self.gateway.root,
            'riparium',
            region,
            'Riparium.CheckDelivery',
            sourceArn=source,
            principal=f'{service_of(source)}.amazonaws.com',
            actions=actions,
            **members,
        )['denial']

    def may_write(self, source, target, **members):
        action = WRITE_ACTIONS.get(service_of(target))
        return bool(action) and not self.denial(source, [action], **with_policy(target), **members)

    def function_may_write(self, function, target):
        arn, role = identity_of(function.get('config') or function)
        return self.may_write(arn, target, roleArn=role)


def guard_notifications(s3, authorizer):
    @replaces(s3, 'handle_request')
    async def handle_request(original, method, path, *more, **options):
        if method not in ('GET', 'HEAD') and s3._parse_notification_config(path.split('/')[1]):
            authorizer.require_gateway()
        return await original(method, path, *more, **options)

    @replaces(s3, '_deliver_event_to_sqs', '_deliver_event_to_sns', '_deliver_event_to_lambda')
    def notify(original, target, event, *more, **options):
        bucket = options.get('bucket_name') or event['Records'][0]['s3']['bucket']['name']
        if authorizer.may_write(f'arn:aws:s3:::{bucket}', target):
            original(target, event, *more, **options)


def guard_subscriptions(sns, authorizer):
    send_to_queue = sns._deliver_to_sqs

    def dead_letter_queue(topic, endpoint):
        """Returns the queue that takes a subscription's denied messages, or None."""
        subscription = next(
            it for it in sns._topic_by_arn_any_scope(topic)['subscriptions'] if it['endpoint'] == endpoint
        )
        queue = json_attribute(subscription, 'RedrivePolicy').get('deadLetterTargetArn')
        return queue if queue and authorizer.may_write(topic, str(queue)) else None

    @replaces(sns, '_fanout')
    def publish(original, *message, **options):
        authorizer.require_gateway()
        original(*message, **options)

    @replaces(sns, '_deliver_to_sqs')
    def send(original, endpoint, *message, topic_arn, **options):
        queue = (
            endpoint if authorizer.may_write(topic_arn, endpoint) else dead_letter_queue(topic_arn, endpoint)
        )
        if queue:
            original(queue, *message, topic_arn=topic_arn, **options)

    @replaces(sns, '_deliver_to_lambda')
    def invoke(original, endpoint, envelope, topic, *more):
        if authorizer.may_write(topic, endpoint):
            original(endpoint, envelope, topic, *more)
        elif queue := dead_letter_queue(topic, endpoint):
            send_to_queue(queue, envelope, raw=False, raw_message='', topic_arn=topic)


def json_attribute(resource, name):
    """MiniStack stores attributes unchecked. One that is no JSON object reads as an empty one."""
    try:
        value = json.loads(resource['attributes'].get(name, ''))
    except ValueError:
        return {}
    return value if isinstance(value, dict) else {}


def redrive_as_policy(allowed):
    """Expresses a RedriveAllowPolicy as a resource policy."""
    permission = allowed.get('redrivePermission')
    sources = (
        '*'
        if permission == 'allowAll'
        else allowed.get('sourceQueueArns')
        if permission == 'byQueue'
        else None
    )
    statement = {
        'Effect': 'Allow',
        'Principal': '*',
        'Action': '*',
        'Resource': '*',
        'Condition': {'StringLike': {'aws:SourceArn': sources}},
    }
    return json.dumps({'Statement': statement}) if sources else ''


def guard_redrive(sqs, authorizer):
    """As on AWS, only its RedriveAllowPolicy protects a dead-letter queue. A denied message stays in its queue."""

    @replaces(sqs, '_dlq_sweep')
    def move_dead_letters(original, queue):
        arn = str(json_attribute(queue, 'RedrivePolicy').get('deadLetterTargetArn'))
        target = sqs._queue_by_arn(arn)
        if not target or not target['attributes'].get('RedriveAllowPolicy'):
            return original(queue)

        # This runs many times in each long poll.
        if not any(
            message['receive_count'] and message['visible_at'] <= time.time() for message in queue['messages']
        ):
            return

        if not authorizer.denial(
            queue['attributes']['QueueArn'],
            ['sqs:SendMessage'],
            resource=arn,
            policyName='Its RedriveAllowPolicy',
            policy=redrive_as_policy(json_attribute(target, 'RedriveAllowPolicy')),
        ):
            original(queue)


def guard_destinations(service, authorizer):
    invoked = contextvars.ContextVar('invoked')  # A version can have another role than $LATEST.

    @replaces(service, 'invoke_async_with_retry')
    def invoke(original, function, event):
        invoked.set(function)
        original(function, event)

    @replaces(service, '_route_async_failure')
    def send_failed_event(original, target, *more):
        if authorizer.function_may_write(invoked.get(), target):
            original(target, *more)

    @replaces(service, '_send_ddb_stream_failure_record')
    def send_failed_batch(original, mapping, function, *more):
        target = ((mapping.get('DestinationConfig') or {}).get('OnFailure') or {}).get('Destination')
        if target and authorizer.function_may_write(function, target):
            original(
                {**mapping, 'DestinationConfig': {'OnFailure': {'Destination': target}}}, function, *more
            )


def guard_mappings(service, authorizer):
    """A mapping waits, and keeps its position, while its function's role may not read the source."""

    @functools.lru_cache(maxsize=1024)
    def read_denial(function, role, source, _second):
        """The poller lists the mappings three times for each batch, so an answer is used for up to a second."""
        try:
            return authorizer.denial(
                function, READ_ACTIONS[service_of(source)], **with_policy(source), roleArn=role
            )
        except Exception as error:  # The other mappings go on.
            return f'The permissions of the execution role could not be checked: {error}'

    def reader_of(account, region, mapping):
        function = service._functions.get_scoped(account, region, mapping['FunctionName'])
        config = service._effective_func_record_for_qualifier(function, mapping.get('Qualifier'))[1]
        return config and identity_of(config)

    def start_new_shards(account, region, mapping):
        """MiniStack reads a new shard from its end, and would skip what has arrived there since the split."""
        from ministack.services import kinesis

        positions = service._kinesis_positions.get_scoped(account, region, mapping['UUID'])
        stream = positions and kinesis._streams.get_scoped(
            account, region, mapping['EventSourceArn'].rpartition('/')[2]
        )
        for shard in list(stream['shards']) if stream else ():
            positions.setdefault(shard, 0)

    @replaces(service, '_iter_all_esms')
    def permitted_mappings(original):
        for account, region, mapping in original():
            reader = reader_of(account, region, mapping)
            if not reader or not mapping.get('Enabled', True):
                continue

            if denial := read_denial(*reader, mapping['EventSourceArn'], int(time.monotonic())):
                mapping['LastProcessingResult'] = PROBLEM + denial
            elif reader == reader_of(account, region, mapping):  # It can be updated during the check.
                if mapping['LastProcessingResult'].startswith(PROBLEM):
                    mapping['LastProcessingResult'] = 'No records processed'
                start_new_shards(account, region, mapping)
                yield account, region, mapping

    @replaces(service, '_init_stream_position')
    def set_starting_position(original, mapping_id, source, position):
        # MiniStack takes LATEST of Kinesis at the first poll, and would skip what arrives while the mapping waits.
        from ministack.services import kinesis

        original(mapping_id, source, position)
        stream = next((it for it in kinesis._streams.values() if it['StreamARN'] == source), None)
        if stream and position == 'LATEST':
            service._kinesis_positions[mapping_id] = {
                name: len(shard['records']) for name, shard in stream['shards'].items()
            }


def install(name, module, gateway):
    """Adapts one of MiniStack's service modules, before its state is restored."""
    guards = {
        's3': [guard_notifications],
        'sns': [guard_subscriptions],
        'sqs': [guard_redrive],
        'lambda_svc': [guard_destinations, guard_mappings],
    }
    for guard in guards.get(name, ()):
        guard(module, Authorizer(gateway))
