"""Puts the events of S3, SNS and Lambda in the outbox. MiniStack would keep them only in a thread."""

import json

from riparium_aws.adapter.loop_detection import current_depth, track_depth
from riparium_aws.adapter.patching import Module, Original, replaces
from riparium_aws.adapter.queues import dead_letter_queue_of
from riparium_aws.json_types import Json, JsonObject
from riparium_aws.outbox import Event, Outbox


def accept_notifications(s3: Module, outbox: Outbox) -> None:
    track_depth(s3)

    @replaces(s3, '_fire_s3_event_async')
    def fire_at_once(_: Original, bucket: str, key: str, name: str, *more: Json, **options: Json) -> None:
        if bucket in s3._bucket_notifications:
            s3._fire_s3_event(bucket, key, name, *more, **options, sequencer=s3._next_event_sequencer(name))

    @replaces(s3, '_deliver_event_to_sqs', '_deliver_event_to_sns', '_deliver_event_to_lambda')
    def notify(_: Original, target: str, payload: JsonObject, _region: str, bucket_name: str = '') -> None:
        bucket = bucket_name or payload['Records'][0]['s3']['bucket']['name']
        source, subject = f'arn:aws:s3:::{bucket}', 'Amazon S3 Notification'
        outbox.add(Event(target, json.dumps(payload), source, subject=subject, depth=current_depth.get()))


def accept_messages(sns: Module, outbox: Outbox) -> None:
    track_depth(sns)

    @replaces(sns, '_fanout')
    def publish(
        _: Original,
        arn: str,
        message_id: str,
        message: str,
        subject: str,
        structure: str,
        attributes: JsonObject,
        message_group_id: str = '',
        message_dedup_id: str = '',
    ) -> None:
        topic = sns._topic_by_arn_any_scope(arn)
        attributes = attributes or {}

        for subscription in topic['subscriptions']:
            protocol = subscription['protocol']
            text = sns._resolve_message_for_protocol(message, structure, protocol)
            is_placeholder = protocol not in ('sqs', 'lambda')
            if is_placeholder or not sns._matches_filter_policy(subscription, attributes, text):
                continue

            is_raw = protocol == 'sqs' and subscription['attributes'].get('RawMessageDelivery') == 'true'
            event = Event(
                target=subscription['endpoint'],
                body=sns._build_envelope(arn, message_id, text, subject, attributes, is_raw),
                source=arn,
                subscription=subscription['arn'],
                dead_letter_queue=dead_letter_queue_of(subscription),
                attributes=attributes if is_raw else {},
                group_id=message_group_id,
                deduplication_id=message_dedup_id,
                depth=current_depth.get(),
            )
            try:
                outbox.add(event)
            except OSError:
                topic.get('dedup_cache', {}).pop(message_dedup_id, None)  # The sender's retry must count.
                raise


def accept_invocations(lambda_svc: Module, outbox: Outbox) -> None:
    track_depth(lambda_svc)

    @replaces(lambda_svc, 'invoke_async_with_retry')
    def invoke(_: Original, function: JsonObject, payload: Json) -> None:
        arn = function['config']['FunctionArn']
        outbox.add(Event(arn, json.dumps(payload), depth=current_depth.get()))
