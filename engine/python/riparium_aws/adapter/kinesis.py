"""Completes MiniStack's Kinesis."""

import json
from collections.abc import Callable

from riparium_aws.adapter.patching import Module, Original, Response, replaces
from riparium_aws.json_types import JsonObject


def keep_parent_shards(kinesis: Module) -> None:
    """Closes a shard that is split or merged, as Kinesis does. MiniStack deletes it with its records."""

    def open_shards(stream: JsonObject) -> JsonObject:
        return {
            name: shard for name, shard in stream['shards'].items() if 'ending_sequence_number' not in shard
        }

    def with_changes(response: Response, change: Callable[[JsonObject], None]) -> Response:
        if response[0] != 200:
            return response
        result = json.loads(response[2])
        change(result)
        return kinesis.json_response(result)

    @replaces(kinesis, '_split_shard', '_merge_shards')
    def reshard(original: Original, data: JsonObject) -> Response:
        _, stream = kinesis._resolve_stream(data)
        if not stream:
            return original(data)
        before, end = stream['shards'], kinesis._next_sequence_number()
        stream['shards'] = open_shards(stream)
        try:
            return original(data)
        finally:
            for name in before.keys() - stream['shards'].keys():
                before[name].setdefault('ending_sequence_number', end)
            stream['shards'] = {**before, **stream['shards']}

    @replaces(kinesis, '_route_to_shard')
    def route(original: Original, hash_key: int, stream: JsonObject) -> str:
        return original(hash_key, {'shards': open_shards(stream)})

    @replaces(kinesis, '_shard_out')
    def describe_shard(original: Original, name: str, shard: JsonObject) -> JsonObject:
        result = original(name, shard)
        if 'ending_sequence_number' in shard:
            result['SequenceNumberRange']['EndingSequenceNumber'] = shard['ending_sequence_number']
        return result

    @replaces(kinesis, '_describe_stream_summary')
    def describe_summary(original: Original, data: JsonObject) -> Response:
        return with_changes(
            original(data),
            lambda result: result['StreamDescriptionSummary'].update(
                OpenShardCount=len(open_shards(kinesis._resolve_stream(data)[1]))
            ),
        )

    @replaces(kinesis, '_get_records')
    def get_records(original: Original, data: JsonObject) -> Response:
        def end_closed_shard(result: JsonObject) -> None:
            iterator = kinesis._shard_iterators[result['NextShardIterator']]
            stream, parent = kinesis._streams[iterator['stream']], iterator['shard_id']
            if result['Records'] or parent in open_shards(stream):
                return
            del result['NextShardIterator']
            for name, shard in stream['shards'].items():
                parents = [
                    shard[key] for key in ('parent_shard_id', 'adjacent_parent_shard_id') if shard.get(key)
                ]
                if parent in parents:
                    result.setdefault('ChildShards', []).append(
                        {
                            'ShardId': name,
                            'ParentShards': parents,
                            'HashKeyRange': kinesis._shard_out(name, shard)['HashKeyRange'],
                        }
                    )

        return with_changes(original(data), end_closed_shard)
