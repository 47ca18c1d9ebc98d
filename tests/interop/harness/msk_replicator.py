"""Creates an MSK replicator between two clusters."""

from harness import aws


def replicate(account, name, source, target, role=None, keys=None, **topics):
    return account.client('kafka', keys).create_replicator(
        ReplicatorName=name,
        ServiceExecutionRoleArn=f'arn:aws:iam::000000000000:role/{role}' if role else account.service_role(),
        KafkaClusters=[
            {'AmazonMskCluster': {'MskClusterArn': item}, 'VpcConfig': {'SubnetIds': aws.SUBNETS}}
            for item in (source, target)
        ],
        ReplicationInfoList=[
            {
                'SourceKafkaClusterArn': source,
                'TargetKafkaClusterArn': target,
                'TargetCompressionType': 'NONE',
                'TopicReplication': {
                    'TopicsToReplicate': ['.*'],
                    'StartingPosition': {'Type': 'EARLIEST'},
                    **topics,
                },
                'ConsumerGroupReplication': {
                    'ConsumerGroupsToReplicate': ['.*'],
                    'ConsumerGroupsToExclude': ['apart'],
                },
            }
        ],
    )['ReplicatorArn']
