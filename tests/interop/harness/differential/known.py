"""The differences from Apache Kafka that are intended. Each entry quotes its line in engine/FIDELITY.md and
matches as little as it can.
"""

import collections

from .comparison import values_of
from .protocol import CLOSED

# `diverges`: the two brokers are in different states afterwards, so the sequence ends there.
Known = collections.namedtuple('Known', 'apis quote matches diverges', defaults=[False])


def only(*allowed):
    """Matches if each differing field is one of these (end of its path, our value, Kafka's value); `...` is
    any value.
    """

    def matches(difference):
        return all(
            any(
                path.endswith(end) and mine in (ours, ...) and kafkas in (theirs, ...)
                for end, mine, kafkas in allowed
            )
            for path, ours, theirs in difference.fields
        )

    return matches


def regrouped(tree):
    """The rows of partitions, each with the fields of its topic, however the topics are repeated."""
    if isinstance(tree, list):
        return {row for item in tree for row in regrouped(item)}
    own = str({name: value for name, value in tree.items() if not isinstance(value, list)})
    lists = [value for value in tree.values() if isinstance(value, list)]
    return {own + row for rows in lists for row in regrouped(rows)} if lists else {own}


def repeats_an_entity_type(difference):
    return any(
        len({part['entity_type'] for part in entry['entity']}) < len(entry['entity'])
        for entry in difference.request['entries']
    )


def same_value_as_written(difference):
    def parsed(text):
        try:
            return float(text)
        except ValueError:
            return list(dict.fromkeys(text.strip().lower().split(',')))

    return all(
        path.endswith('config_source')
        and (ours, theirs) == (4, 5)
        and difference.api == 'CreateTopics'
        or path.endswith('configs.value')
        and None not in (ours, theirs)
        and parsed(ours) == parsed(theirs)
        for path, ours, theirs in difference.fields
    )


def acquired(response):
    return {
        (offset, item['delivery_count'])
        for ranges in values_of(response, 'acquired_records')
        for item in ranges
        for offset in range(item['first_offset'], item['last_offset'] + 1)
    }


def acquires_more(difference):
    """Kafka acquired all that we did and more, in a mode in which max_records is not strict."""
    return (difference.version < 2 or not difference.request['share_acquire_mode']) and set() < acquired(
        difference.ours
    ) < acquired(difference.theirs)


def splits_ranges_differently(difference):
    return all('acquired_records' in path for path, _, _ in difference.fields) and acquired(
        difference.ours
    ) == acquired(difference.theirs)


def kafka_failed(difference):
    return difference.theirs.get('error_code') == -1


KNOWN = [
    Known(
        'EndTxn',
        'with the epoch of a transaction that was aborted',
        lambda difference: difference.request['committed'] and only(('error_code', 90, 48))(difference),
    ),
    Known(
        'OffsetCommit TxnOffsetCommit OffsetDelete AddPartitionsToTxn ListOffsets AlterShareGroupOffsets',
        'Responses list topics as the request did',
        lambda difference: (
            difference.ours.get('error_code') == difference.theirs.get('error_code')
            and regrouped(difference.ours) == regrouped(difference.theirs)
        ),
    ),
    Known(
        'DeleteGroups',
        '(or, in DeleteGroups, a group) that is named twice',
        lambda difference: (
            len(set(difference.request['groups_names'])) < len(difference.request['groups_names'])
            and regrouped(difference.theirs) <= regrouped(difference.ours)
        ),
    ),
    Known('AlterClientQuotas', 'names an entity type twice', repeats_an_entity_type, True),
    Known(
        'CreateTopics',
        'DescribeConfigs calls unclean.leader.election.enable a static setting',
        only(('config_source', 4, 5)),
    ),
    Known(
        'CreateAcls',
        'Invalid ACLs are rejected one by one',
        only(('error_code', 42, -1), ('error_code', 0, -1), ('', ..., CLOSED)),
        True,
    ),
    Known(
        'CreateTopics DescribeConfigs',
        'DescribeConfigs shows a value as it was written',
        same_value_as_written,
    ),
    Known('Produce', 'A duplicate batch is acknowledged with', only(('log_append_time_ms', -1, ...))),
    Known(
        'JoinGroup',
        'A JoinGroup with a pending member id and an instance id',
        lambda difference: kafka_failed(difference) and difference.request['group_instance_id'],
        True,
    ),
    Known('DescribeGroups', 'A rejected first JoinGroup', only(('group_state', 'Dead', 'Empty')), True),
    Known(
        'ShareAcknowledge',
        'ShareAcknowledge lists a partition without acknowledgements',
        lambda difference: (
            only(('responses', ..., []))(difference)
            and values_of(difference.request, 'acknowledgement_batches') == [[]]
        ),
    ),
    Known(
        'ShareAcknowledge ShareFetch',
        'An acknowledgement that begins before the start offset',
        lambda difference: (
            kafka_failed(difference) and {42, 121} & set(values_of(difference.ours, 'error_code'))
        ),
        True,
    ),
    Known('ShareFetch', 'When records are delivered again', acquires_more, True),
    Known('ShareFetch', 'Adjacent ranges of acquired records', splits_ranges_differently),
    Known('SyncGroup', 'A request with two errors', only(('error_code', 24, 23))),
    Known('Produce', 'A request with two errors', only(('error_code', 42, 47))),
    Known('DeleteRecords', 'A request with two errors', only(('error_code', 44, 1))),
    Known(
        'AlterShareGroupOffsets',
        'AlterShareGroupOffsets with a negative partition',
        lambda difference: (
            kafka_failed(difference) and -1 in values_of(difference.request, 'partition_index')
        ),
        True,
    ),
    Known(
        'DescribeTopicPartitions',
        'DescribeTopicPartitions with an empty name',
        lambda difference: (
            '' in values_of(difference.request['topics'], 'name')
            and -1 in values_of(difference.theirs, 'error_code')
        ),
    ),
    Known(
        'ConsumerGroupHeartbeat',
        'A static member of the consumer protocol that was fenced',
        lambda difference: (
            (difference.ours['error_code'], difference.theirs['error_code']) == (0, 111)
            and difference.request['is_member']
        ),
        True,
    ),
]


def find(difference):
    return next(
        (known for known in KNOWN if difference.api in known.apis.split() and known.matches(difference)), None
    )
