"""The admin steps (see ../harness/contract.py) of the current confluent-kafka and kafka-python: (method,
expected pattern, arguments...).
"""

import concurrent.futures
import enum

import confluent_kafka
import confluent_kafka.admin
import kafka
import kafka.admin


def rendered(value):
    """Futures are resolved, and objects are replaced by their attributes."""
    if isinstance(value, concurrent.futures.Future):
        return rendered(value.result(60))
    if isinstance(value, dict):
        return {str(key): rendered(item) for key, item in value.items()}
    if type(value) in (list, tuple):
        return [rendered(item) for item in value]
    if (
        type(value).__module__.startswith('confluent_kafka')
        and hasattr(value, '__dict__')
        and not isinstance(value, enum.Enum)
    ):
        return rendered(vars(value))

    return value


def confluent_steps(name):
    client, admin = confluent_kafka, confluent_kafka.admin
    extra, at = f'{name}-extra', lambda *offset: client.TopicPartition(name, 0, *offset)
    acl = (
        admin.ResourceType.TOPIC,
        f'{name}-acl',
        admin.ResourcePatternType.LITERAL,
        'User:alice',
        '*',
        admin.AclOperation.READ,
        admin.AclPermissionType.ALLOW,
    )
    retention = admin.ConfigEntry(
        'retention.ms', '7777777', incremental_operation=admin.AlterConfigOpType.SET
    )
    scram = admin.ScramCredentialInfo(admin.ScramMechanism.SCRAM_SHA_512, 4097)

    return [
        ('cluster_id', r'^\S{22}$', 30),
        ('describe_cluster', "'id':.3"),
        ('create_topics', 'None', [admin.NewTopic(extra, 1, 1)]),
        ('create_partitions', 'None', [admin.NewPartitions(extra, 2)]),
        ('describe_topics', "'id':.1,.'leader'", client.TopicCollection([extra])),
        ('list_topics', extra, None, 30),
        ('delete_topics', 'None', [extra]),
        (
            'alter_configs',
            'None',
            [admin.ConfigResource('topic', name, set_config={'segment.ms': '8888888'})],
        ),
        (
            'incremental_alter_configs',
            'None',
            [admin.ConfigResource('topic', name, incremental_configs=[retention])],
        ),
        ('describe_configs', '(?=.*7777777).*8888888', [admin.ConfigResource('topic', name)]),
        ('create_acls', 'None', [admin.AclBinding(*acl)]),
        ('describe_acls', 'alice', admin.AclBindingFilter(*acl)),
        ('delete_acls', 'alice', [admin.AclBindingFilter(*acl)]),
        (
            'alter_user_scram_credentials',
            'None',
            [admin.UserScramCredentialUpsertion(name, scram, b'secret')],
        ),
        ('describe_user_scram_credentials', '4097', [name]),
        ('list_offsets', "'offset':.11", {at(): admin.OffsetSpec.latest()}),
        ('delete_records', "'low_watermark':.2", [at(2)]),
        ('elect_leaders', 'ELECTION_NOT_NEEDED', client.ElectionType.PREFERRED, [at()]),
        ('list_groups', name, None, 30),
        ('list_consumer_groups', name),
        ('describe_consumer_groups', 'EMPTY', [name]),
        (
            'alter_consumer_group_offsets',
            'offset=7.*error=None',
            [client.ConsumerGroupTopicPartitions(name, [at(7)])],
        ),
        ('list_consumer_group_offsets', 'offset=7', [client.ConsumerGroupTopicPartitions(name)]),
        ('delete_consumer_groups', 'None', [name]),
    ]


def kafka_python_steps(name):
    admin, extra, partition = kafka.admin, f'{name}-extra', kafka.TopicPartition(name, 0)
    acl = (
        'User:alice',
        '*',
        admin.ACLOperation.READ,
        admin.ACLPermissionType.ALLOW,
        admin.ResourcePattern(admin.ResourceType.TOPIC, f'{name}-acl'),
    )
    topic = lambda configs=None: [admin.ConfigResource(admin.ConfigResourceType.TOPIC, name, configs)]

    return [
        ('api_versions', r"'3':.\[0,"),
        ('get_broker_version_data', 'BrokerVersionData.4', 1),
        ('describe_cluster', "'broker_id':.3"),
        ('describe_features', 'metadata.version'),
        ('update_features', 'OK', {'group.version': 1}, True),
        ('describe_metadata_quorum', "'leader_id':.10"),
        ('create_topics', "'error_code':.0", {extra: {'num_partitions': 1, 'replication_factor': 1}}),
        ('wait_for_topics', 'None', [extra]),
        ('create_partitions', 'error_code=0', {extra: 2}),
        ('describe_topics', "'partition_index':.1", [extra]),
        ('describe_topic_partitions', "'partition_index':.1", [extra]),
        ('list_topics', extra),
        ('delete_topics', "'error_code':.0", [extra]),
        ('alter_configs', 'OK', topic({'retention.ms': '7777777'})),
        ('describe_configs', '7777777', topic()),
        ('reset_configs', 'OK', topic(['retention.ms'])),
        ('list_config_resources', name, ['TOPIC']),
        ('create_acls', "'succeeded':..<ACL", [admin.ACL(*acl)]),
        ('describe_acls', 'alice', admin.ACLFilter(*acl)),
        ('delete_acls', r'\[<ACL.*NoError', [admin.ACLFilter(*acl)]),
        (
            'alter_user_scram_credentials',
            'None',
            [admin.UserScramCredentialUpsertion(name, admin.ScramMechanism.SCRAM_SHA_512, 'secret', 4097)],
        ),
        ('describe_user_scram_credentials', '4097', [name]),
        ('list_partition_offsets', 'offset=11', {partition: admin.OffsetSpec.LATEST}),
        ('delete_records', "'low_watermark':.2", {partition: 2}),
        ('describe_log_dirs', name, [name]),
        ('alter_replica_log_dirs', 'LogDirNotFound', {kafka.TopicPartitionReplica(name, 0, 1): '/nowhere'}),
        ('elect_leaders', 'error_code=84', 0, {name: [0]}),
        ('alter_partition_reassignments', 'None', {partition: [1, 2, 3]}),
        ('list_partition_reassignments', '^{}$', [partition]),
        ('list_transactions', name),
        ('describe_transactions', 'CompleteCommit', [name]),
        ('describe_producers', 'last_sequence=9', [partition]),
        ('find_hanging_transactions', r'^\[\]$'),
        ('abort_transaction', 'None', admin.AbortTransactionSpec(partition, 987654321, 0, 0)),
        ('list_groups', name),
        ('describe_groups', 'Empty', [name]),
        ('alter_group_offsets', 'NoError', name, {partition: kafka.OffsetAndMetadata(7, '', -1)}),
        ('list_group_offsets', 'offset=7', {name: None}),
        ('reset_group_offsets', "'offset':.2", name, {partition: admin.OffsetSpec.EARLIEST}),
        ('remove_group_members', 'UnknownMemberId', name, [admin.MemberToRemove(group_instance_id='absent')]),
        ('delete_group_offsets', 'NoError', name, [partition]),
        ('delete_groups', 'OK|NoError', [name]),
    ]
