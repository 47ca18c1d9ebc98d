"""Writes the folders that tests/interop/storage/old_folders_test.py and tests/engine/gateway open, with an older build.

    RIPARIUM_BIN=OLD_BUILD/bin tests/isolate /usr/bin/python3 -B tests/data/old_folders/write.py ARCHIVE.tar.gz

The archive has `account/`, `cluster/` and `responses.json`: what that build responded to the calls that read the account.
Nothing in it may expire: topics and group offsets are kept for ever. The test takes care of the certificates.
"""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tarfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / 'interop'))
from harness import aws  # noqa: E402
from harness.raw_client import ctl_output, until  # noqa: E402
from harness.server import Server  # noqa: E402

# The files record where they were written, so the place must say nothing about the machine.
ROOT = pathlib.Path('/tmp/riparium-old-folders')
RECORDS = ''.join(f'record {number}\n' for number in range(30))


def write_cluster(folder):
    with Server('--preset', 'single', '--data-dir', folder, '--listeners', 'plaintext,scram', '--config', 'offsets.retention.minutes=2000000000'):
        ctl_output(folder, 'topic', 'create', 'orders:2:1', 'prices:1:1', '--config', 'retention.ms=-1')
        ctl_output(folder, 'config', 'set', 'topic', 'prices', 'cleanup.policy=compact')
        ctl_output(folder, 'produce', 'orders', stdin=RECORDS)
        ctl_output(folder, 'produce', 'prices', '--key-separator', ':', stdin='tea:3\n')
        ctl_output(folder, 'consume', 'orders', '--group', 'billing', '--count', 30)
        ctl_output(folder, 'user', 'add', 'alice', '--password-stdin', stdin='alice-secret\n')
        ctl_output(folder, 'acl', 'allow', '--principal', 'alice', '--operation', 'read', '--topic', 'prices')
        ctl_output(folder, 'acl', 'deny', '--principal', 'mallory', '--operation', 'all', '--topic', 'prices')


def write_iam(account):
    iam, anything = account.client('iam'), aws.policy(('Allow', 'kafka-cluster:*', '*'))
    iam.create_user(UserName='alice')
    iam.put_user_policy(UserName='alice', PolicyName='lists', PolicyDocument=aws.policy(('Allow', 'kafka:List*', '*')))
    kept, deleted = (aws.keys_of(iam.create_access_key(UserName='alice')['AccessKey']) for _ in range(2))
    iam.delete_access_key(UserName='alice', AccessKeyId=deleted['AWS_ACCESS_KEY_ID'])
    trust = {'Version': '2012-10-17', 'Statement': [{'Effect': 'Allow', 'Action': 'sts:AssumeRole', 'Principal': {'Service': 'kafka.amazonaws.com'}}]}
    role = iam.create_role(RoleName='copier', AssumeRolePolicyDocument=json.dumps(trust))['Role']['Arn']
    iam.attach_role_policy(RoleName='copier', PolicyArn=iam.create_policy(PolicyName='copies', PolicyDocument=anything)['Policy']['Arn'])
    return role, {'kept': kept, 'deleted': deleted}


def write_authority(account):
    pca = account.client('acm-pca')
    arn = pca.create_certificate_authority(CertificateAuthorityType='ROOT', CertificateAuthorityConfiguration={
        'KeyAlgorithm': 'RSA_2048', 'SigningAlgorithm': 'SHA256WITHRSA', 'Subject': {}})['CertificateAuthorityArn']
    csr = subprocess.run(['openssl', 'req', '-new', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-keyout', os.devnull,
                          '-subj', '/CN=billing'], capture_output=True, check=True).stdout
    return arn, pca.issue_certificate(CertificateAuthorityArn=arn, Csr=csr, SigningAlgorithm='SHA256WITHRSA',
                                      Validity={'Type': 'YEARS', 'Value': 1})['CertificateArn']


def write_clusters(account):
    kafka, kms = account.kafka, account.client('kms')
    key = kms.create_key(Description='volumes')['KeyMetadata']['Arn']
    kms.create_alias(AliasName='alias/volumes', TargetKeyId=key)
    configuration = kafka.create_configuration(Name='tuned', KafkaVersions=['3.9.x.kraft'], ServerProperties=b'num.partitions=2')['Arn']
    kafka.update_configuration(Arn=configuration, Description='second', ServerProperties=b'num.partitions=3\nlog.retention.ms=-1')
    account.client('logs').create_log_group(logGroupName='brokers')
    orders = account.create('orders', Tags={'team': 'billing'}, Provisioned=aws.provisioned(
        ConfigurationInfo={'Arn': configuration, 'Revision': 2},
        ClientAuthentication={'Sasl': {'Scram': {'Enabled': True}, 'Iam': {'Enabled': True}}},
        LoggingInfo={'BrokerLogs': {'CloudWatchLogs': {'Enabled': True, 'LogGroup': 'brokers'}, 'Firehose': {'Enabled': False},
                                    'S3': {'Enabled': True, 'Bucket': 'logs', 'Prefix': 'msk'}}}))
    backup = aws.provisioned(EncryptionInfo={**aws.PLAIN['EncryptionInfo'], 'EncryptionAtRest': {'DataVolumeKMSKeyId': key}})
    backup['BrokerNodeGroupInfo'].update(ClientSubnets=['subnet-0a', 'subnet-0b'], SecurityGroups=['sg-0a'])
    backup = account.create('backup', Provisioned=backup)
    kafka.update_monitoring(ClusterArn=orders, CurrentVersion=account.info(orders)['CurrentVersion'], EnhancedMonitoring='PER_BROKER')
    account.active(orders)
    kafka.put_cluster_policy(ClusterArn=orders, Policy=json.dumps({'Version': '2012-10-17', 'Statement': [
        {'Effect': 'Deny', 'Principal': {'AWS': 'arn:aws:iam::000000000000:user/alice'}, 'Action': 'kafka-cluster:DeleteTopic', 'Resource': '*'}]}))
    return orders, backup, configuration


def write_replicator(account, source, target, role):
    ctl_output(account.data_dir('orders'), 'topic', 'create', 'orders:1:2', '--config', 'retention.ms=-1')
    ctl_output(account.data_dir('orders'), 'produce', 'orders', stdin=RECORDS)
    arn = account.kafka.create_replicator(
        ReplicatorName='copies', Description='to the backup', ServiceExecutionRoleArn=role, Tags={'team': 'billing'},
        KafkaClusters=[{'AmazonMskCluster': {'MskClusterArn': one}, 'VpcConfig': {'SubnetIds': aws.SUBNETS}} for one in (source, target)],
        ReplicationInfoList=[{'SourceKafkaClusterArn': source, 'TargetKafkaClusterArn': target, 'TargetCompressionType': 'ZSTD',
                              'ConsumerGroupReplication': {'ConsumerGroupsToReplicate': ['.*']},
                              'TopicReplication': {'TopicsToReplicate': ['ord.*'], 'TopicsToExclude': ['other'], 'StartingPosition': {'Type': 'EARLIEST'},
                                                   'TopicNameConfiguration': {'Type': 'IDENTICAL'}}}])['ReplicatorArn']
    stored = lambda: json.loads(pathlib.Path(account.folder, 'account.json').read_text())['replicators'][arn]
    until(lambda: 30 in stored().get('positions', {}).values() and stored().get('seen'), 'the records are copied')
    return arn


def write_account(account):
    """Returns the calls that read everything, and the keys of the IAM user."""
    role, keys = write_iam(account)
    authority, certificate = write_authority(account)
    orders, backup, configuration = write_clusters(account)
    replicator = write_replicator(account, orders, backup, role)
    secrets, secret = account.client('secretsmanager'), account.secret('AmazonMSK_alice', 'alice', 'first')
    secrets.update_secret(SecretId=secret, Description='SCRAM', SecretString=json.dumps({'username': 'alice', 'password': 'alice-secret'}))
    secrets.create_secret(Name='empty', Tags=[{'Key': 'team', 'Value': 'billing'}])
    account.kafka.batch_associate_scram_secret(ClusterArn=orders, SecretArnList=[secret])
    account.kafka.tag_resource(ResourceArn=configuration, Tags={'stage': 'test'})
    connection = account.kafka.create_vpc_connection(TargetClusterArn=orders, Authentication='SASL_IAM', VpcId='vpc-1', ClientSubnets=aws.SUBNETS,
                                                     SecurityGroups=['sg-0a'], Tags={'team': 'billing'})['VpcConnectionArn']
    account.client('cloudwatch').put_metric_alarm(
        AlarmName='offline', AlarmDescription='wakes us', Namespace='AWS/Kafka', MetricName='OfflinePartitionsCount', Statistic='Maximum', Period=60,
        Dimensions=[{'Name': 'Cluster Name', 'Value': 'orders'}], EvaluationPeriods=1, Threshold=0.5, ComparisonOperator='GreaterThanThreshold')
    scaling = account.client('application-autoscaling')
    target = {'ServiceNamespace': 'kafka', 'ResourceId': orders, 'ScalableDimension': 'kafka:broker-storage:VolumeSize'}
    scaling.register_scalable_target(MaxCapacity=100, **target)
    scaling.put_scaling_policy(PolicyName='grow', PolicyType='TargetTrackingScaling', **target, TargetTrackingScalingPolicyConfiguration={
        'TargetValue': 60, 'PredefinedMetricSpecification': {'PredefinedMetricType': 'KafkaBrokerStorageUtilization'}})
    account.call_raw('PutRate', item=account.call_raw('GetRates')['rates'][0]['item'], rate=0.25)
    # This operation stays pending, because it now takes as long as on AWS.
    account.call_raw('PutSettings', slow=True)
    account.kafka.update_storage(ClusterArn=backup, CurrentVersion=account.info(backup)['CurrentVersion'], VolumeSizeGB=20)
    of_orders, of_ca = {'ClusterArn': orders}, {'CertificateAuthorityArn': authority}
    return keys, [
        *(('kafka', name, of_orders) for name in ('describe_cluster', 'describe_cluster_v2', 'list_cluster_operations', 'list_cluster_operations_v2',
                                                  'list_scram_secrets', 'get_cluster_policy', 'list_client_vpc_connections')),
        ('kafka', 'list_configurations', {}), ('kafka', 'describe_configuration_revision', {'Arn': configuration, 'Revision': 2}),
        ('kafka', 'list_tags_for_resource', {'ResourceArn': configuration}), ('kafka', 'describe_vpc_connection', {'Arn': connection}),
        ('kafka', 'list_replicators', {}), ('kafka', 'describe_replicator', {'ReplicatorArn': replicator}),
        ('iam', 'list_users', {}), ('iam', 'list_roles', {}), ('iam', 'list_policies', {}), ('iam', 'list_access_keys', {'UserName': 'alice'}),
        ('iam', 'get_user_policy', {'UserName': 'alice', 'PolicyName': 'lists'}), ('iam', 'list_attached_role_policies', {'RoleName': 'copier'}),
        ('secretsmanager', 'list_secrets', {}), ('secretsmanager', 'get_secret_value', {'SecretId': secret}),
        ('secretsmanager', 'get_secret_value', {'SecretId': secret, 'VersionStage': 'AWSPREVIOUS'}),
        ('kms', 'list_keys', {}), ('kms', 'describe_key', {'KeyId': 'alias/volumes'}),
        ('acm-pca', 'list_certificate_authorities', {}), ('acm-pca', 'get_certificate', {**of_ca, 'CertificateArn': certificate}),
        ('ec2', 'describe_subnets', {}), ('ec2', 'describe_security_groups', {}), ('cloudwatch', 'describe_alarms', {}), ('logs', 'describe_log_groups', {}),
        ('application-autoscaling', 'describe_scalable_targets', {'ServiceNamespace': 'kafka'}),
        ('application-autoscaling', 'describe_scaling_policies', {'ServiceNamespace': 'kafka'}), ('riparium', 'GetRates', {})]


def anonymous(member):
    member.uid = member.gid = 0
    member.uname = member.gname = ''
    return member


def main(archive):
    ROOT.mkdir()
    try:
        write_cluster(str(ROOT / 'cluster'))
        with aws.Account(str(ROOT / 'account')) as account:
            keys, calls = write_account(account)
            responses = [[*call, account.stable_response(*call)] for call in calls]
        (ROOT / 'responses.json').write_text(json.dumps({'keys': keys, 'responses': responses}, indent=1))
        with tarfile.open(archive, 'w:gz') as tar:
            for name in 'account', 'cluster', 'responses.json':
                tar.add(ROOT / name, name, filter=anonymous)
    finally:
        shutil.rmtree(ROOT)


if __name__ == '__main__':
    main(sys.argv[1])
