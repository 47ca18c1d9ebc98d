"""Creates, updates and deletes the resource types of the gateway's own services through stacks.
msk_connect_slow_test.py has the connector.
"""

import base64
import json
import os
import pathlib
import unittest

from harness import aws, aws_emulator
from harness.long_run import IS_LONG_RUN, long_run_only
from harness.plugins_case import class_file, zipped
from harness.waiting import until

TEMPLATES = pathlib.Path(__file__).with_name('resource_templates')


class StackResources(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        os.environ['XDG_CACHE_HOME'] = aws_emulator.cache_home()
        aws.serve(cls)
        cls.account.session.events.unregister(
            'after-call', aws.check_response
        )  # Some responses are the emulator's.
        cls.client, cls.stacks = cls.account.client, cls.account.client('cloudformation')

        s3 = cls.client('s3')
        s3.create_bucket(Bucket='shop')
        s3.put_object(Bucket='shop', Key='sink.jar', Body=zipped(class_file('example/Sink', java=11)))

    def settle(self, expected):
        """Waits for the stack's status, and returns the reasons of its events."""
        status = lambda: self.stacks.describe_stacks(StackName=self.stack)['Stacks'][0]['StackStatus']
        until(lambda: not status().endswith('IN_PROGRESS'), expected, 300)

        events = self.stacks.describe_stack_events(StackName=self.stack)['StackEvents']
        reasons = '\n'.join(
            f'{event["LogicalResourceId"]}: {event["ResourceStatusReason"]}'
            for event in events
            if event.get('ResourceStatusReason')
        )
        self.assertEqual(status(), expected, reasons)
        self.assertNotIn('DELETE_FAILED', [event['ResourceStatus'] for event in events], reasons)
        return reasons

    def submit(self, operation, name, stage, edit=('', '')):
        self.stack = operation(
            StackName=name,
            TemplateBody=(TEMPLATES / f'{name}.yaml').read_text().replace(*edit),
            Capabilities=['CAPABILITY_NAMED_IAM'],
            Parameters=[{'ParameterKey': 'Stage', 'ParameterValue': stage}],
            Tags=[{'Key': stage, 'Value': 'yes'}],
        )['StackId']

    def physical_ids(self):
        resources = self.stacks.describe_stack_resources(StackName=self.stack)['StackResources']
        return {resource['LogicalResourceId']: resource['PhysicalResourceId'] for resource in resources}

    def create(self, name):
        self.submit(self.stacks.create_stack, name, 'first')
        self.assertNotIn('have no effect in Riparium', self.settle('CREATE_COMPLETE'))
        return self.physical_ids()

    def update(self, name):
        """Exactly the resources whose logical ID says so are replaced."""
        before = self.physical_ids()
        self.submit(self.stacks.update_stack, name, 'second')
        self.settle('UPDATE_COMPLETE')

        after = self.physical_ids()
        self.assertEqual(
            {key for key in before if before[key] != after[key]},
            {key for key in before if key.startswith('Replaced')},
        )
        return after

    def refused_update(self, name, old, new):
        self.submit(self.stacks.update_stack, name, 'second', (old, new))
        return self.settle('UPDATE_ROLLBACK_COMPLETE')

    def delete(self):
        self.stacks.delete_stack(StackName=self.stack)
        self.settle('DELETE_COMPLETE')

    def assert_permissions(self, iam, ids, stage):
        actions = [
            f'{source}:{name}'
            for source in ('embedded', 'shared', 'managed', 'role', 'user', 'group')
            for name in ('first', 'second')
        ]
        for kind, own in ('Role', ['role']), ('User', ['user', 'group']):
            results = iam.simulate_principal_policy(
                PolicySourceArn=f'arn:aws:iam::000000000000:{kind.lower()}/{ids[kind]}', ActionNames=actions
            )
            self.assertEqual(
                [
                    result['EvalActionName']
                    for result in results['EvaluationResults']
                    if result['EvalDecision'] == 'allowed'
                ],
                [f'{source}:{stage}' for source in ('embedded', 'shared', 'managed', *own)],
            )

    def test_identities(self):
        iam = self.client('iam')
        everything = lambda: (
            iam.list_roles()['Roles']
            + iam.list_users()['Users']
            + iam.list_groups()['Groups']
            + iam.list_policies(Scope='Local')['Policies']
            + iam.list_instance_profiles()['InstanceProfiles']
        )
        before = everything()

        ids = self.create('identities')
        key_status = lambda: iam.list_access_keys(UserName=ids['User'])['AccessKeyMetadata'][0]['Status']
        self.assert_permissions(iam, ids, 'first')
        self.assertEqual(key_status(), 'Inactive')

        reasons = self.refused_update(
            'identities',
            'Description: !If [First, described, !Ref AWS::NoValue]',
            'PermissionsBoundary: arn:aws:iam::000000000000:policy/missing',
        )
        self.assertIn('policy/missing', reasons)
        self.assert_permissions(iam, ids, 'first')

        ids = self.update('identities')
        role = iam.get_role(RoleName=ids['Role'])['Role']
        self.assert_permissions(iam, ids, 'second')
        self.assertEqual(
            (key_status(), role.get('Description'), role['Tags']),
            ('Active', None, [{'Key': 'second', 'Value': 'yes'}]),
        )
        self.assertIn('second.amazonaws.com', str(role['AssumeRolePolicyDocument']))
        self.assertNotIn('AmazonS3FullAccess', str(iam.list_attached_role_policies(RoleName=ids['Role'])))
        self.assertEqual(
            iam.get_instance_profile(InstanceProfileName=ids['Profile'])['InstanceProfile']['Roles'][0][
                'Path'
            ],
            '/second/',
        )
        self.assertEqual(iam.get_role(RoleName='AWSServiceRoleForKafka')['Role']['Description'], 'second')

        self.delete()
        self.assertEqual(everything(), before)

    @long_run_only
    def test_services(self):
        kms, secrets, logs, watch, glue, pca, connect = map(
            self.client, ('kms', 'secretsmanager', 'logs', 'cloudwatch', 'glue', 'acm-pca', 'kafkaconnect')
        )
        ids = self.create('services')
        login = lambda: json.loads(secrets.get_secret_value(SecretId=ids['Secret'])['SecretString'])
        log_groups = lambda: logs.describe_log_groups(logGroupNamePrefix='shop')['logGroups']
        authority = lambda: pca.describe_certificate_authority(CertificateAuthorityArn=ids['Authority'])[
            'CertificateAuthority'
        ]['Status']
        settings = lambda: (
            kms.get_key_rotation_status(KeyId=ids['Key'])['KeyRotationEnabled'],
            log_groups()[0].get('retentionInDays'),
            authority(),
            glue.get_schema(SchemaId={'SchemaArn': ids['Schema']})['Compatibility'],
        )

        generated = login()
        self.assertEqual((generated['username'], len(generated['password'])), ('alice', 20))
        self.assertEqual(settings(), (True, 7, 'ACTIVE', 'NONE'))

        self.update('services')
        self.assertEqual(login(), generated)
        self.assertEqual(settings(), (False, None, 'DISABLED', 'BACKWARD'))
        for response in (
            kms.describe_key(KeyId='alias/shop'),
            secrets.describe_secret(SecretId=ids['Secret']),
            watch.describe_alarms(),
            secrets.get_resource_policy(SecretId=ids['Secret']),
            logs.describe_log_streams(logGroupName='shop'),
            glue.list_registries(),
            watch.get_dashboard(DashboardName='shop'),
            connect.list_worker_configurations(),
            connect.list_tags_for_resource(resourceArn=ids['Plugin']),
            pca.list_tags(CertificateAuthorityArn=ids['Authority']),
        ):
            self.assertIn('second', str(response))
            self.assertNotRegex(str(response), r'\bfirst\b')

        self.assertIn(
            'cannot update MultiRegion',
            self.refused_update('services', 'PendingWindowInDays: 7', 'MultiRegion: true'),
        )
        watch.put_dashboard(DashboardName='foreign', DashboardBody='{"widgets": []}')
        self.assertIn(
            'foreign already exists',
            self.refused_update('services', 'DashboardName: shop', 'DashboardName: foreign'),
        )

        self.delete()
        self.assertEqual(
            (kms.describe_key(KeyId=ids['Key'])['KeyMetadata']['KeyState'], authority()),
            ('PendingDeletion', 'DELETED'),
        )
        self.assertEqual(
            [entry['DashboardName'] for entry in watch.list_dashboards()['DashboardEntries']], ['foreign']
        )
        self.assertEqual(
            aws.expect_error(secrets.describe_secret, SecretId=ids['Secret'])[1], 'ResourceNotFoundException'
        )
        self.assertEqual(
            log_groups()
            + watch.describe_alarms()['MetricAlarms']
            + glue.list_registries()['Registries']
            + connect.list_custom_plugins()['customPlugins']
            + connect.list_worker_configurations()['workerConfigurations'],
            [],
        )

    def test_clusters(self):
        kafka, firehose, functions = map(self.client, ('kafka', 'firehose', 'lambda'))
        arn = self.create('clusters')['Cluster']
        self.assertIsNone(
            aws.round_trip(
                self.account.brokers(arn, 'Tls'),
                'orders',
                **{'security.protocol': 'SSL', 'ssl.ca.location': self.account.ca_file},
            )
        )
        if IS_LONG_RUN:
            self.check_cluster_update(arn)

        self.delete()
        self.assertEqual(
            kafka.list_clusters_v2()['ClusterInfoList']
            + kafka.list_configurations()['Configurations']
            + kafka.list_replicators()['Replicators']
            + kafka.list_vpc_connections()['VpcConnections']
            + firehose.list_delivery_streams()['DeliveryStreamNames']
            + functions.list_event_source_mappings()['EventSourceMappings'],
            [],
        )

    def check_cluster_update(self, arn):
        kafka, firehose, functions, scaling = map(
            self.client, ('kafka', 'firehose', 'lambda', 'application-autoscaling')
        )
        ids = self.update('clusters')
        cluster = kafka.describe_cluster(ClusterArn=arn)['ClusterInfo']
        brokers, software = cluster['BrokerNodeGroupInfo'], cluster['CurrentBrokerSoftwareInfo']
        self.assertEqual(
            [cluster[key] for key in ('State', 'NumberOfBrokerNodes', 'EnhancedMonitoring', 'Tags')],
            ['ACTIVE', 4, 'DEFAULT', {'second': 'yes'}],
        )
        self.assertEqual(
            (brokers['InstanceType'], brokers['StorageInfo']['EbsStorageInfo']['VolumeSize']),
            ('kafka.m5.xlarge', 20),
        )
        self.assertEqual((software['KafkaVersion'], software['ConfigurationRevision']), ('3.9.x.kraft', 2))
        self.assertEqual(
            {
                key.removeprefix('BootstrapBrokerString')
                for key in kafka.get_bootstrap_brokers(ClusterArn=arn)
            },
            {'ResponseMetadata', 'SaslIam', 'SaslScram', 'VpcConnectivitySaslIam'},
        )

        topic = kafka.describe_topic(ClusterArn=arn, TopicName='orders')
        self.assertEqual(
            (topic['PartitionCount'], json.loads(base64.b64decode(topic['Configs']))['retention.ms']),
            (2, '2000000'),
        )
        self.assertEqual(kafka.list_scram_secrets(ClusterArn=arn)['SecretArnList'], [ids['ReplacedSecret']])
        self.assertIn('second', kafka.get_cluster_policy(ClusterArn=arn)['Policy'])
        self.assertIn(
            'second', str(kafka.describe_replicator(ReplicatorArn=ids['Replicator'])['ReplicationInfoList'])
        )

        [policy] = scaling.describe_scaling_policies(ServiceNamespace='kafka')['ScalingPolicies']
        [target] = scaling.describe_scalable_targets(ServiceNamespace='kafka')['ScalableTargets']
        self.assertEqual(
            (policy['TargetTrackingScalingPolicyConfiguration']['TargetValue'], target['MaxCapacity']),
            (60, 200),
        )

        mapping = functions.get_event_source_mapping(UUID=ids['Mapping'])
        self.assertEqual((mapping['State'], mapping.get('FilterCriteria')), ('Enabled', None))
        self.assertEqual(functions.get_event_source_mapping(UUID=ids['QueueMapping'])['BatchSize'], 10)
        self.assertNotIn('first/', str(firehose.describe_delivery_stream(DeliveryStreamName='shop')))

        self.assertIn(
            'Rename shop',
            self.refused_update(
                'clusters',
                'ClientSubnets: [subnet-00000000000000001, subnet-00000000000000002]\n',
                'ClientSubnets: [subnet-00000000000000001, subnet-00000000000000003]\n',
            ),
        )
        self.assertEqual(self.account.info(arn)['CurrentVersion'], cluster['CurrentVersion'])


if __name__ == '__main__':
    unittest.main()
