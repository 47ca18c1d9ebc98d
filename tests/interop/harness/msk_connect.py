"""Helpers for the tests of MSK Connect."""

import base64
import json

from harness import aws
from harness.waiting import until

IAM_CLUSTER = {'ClientAuthentication': {'Sasl': {'Iam': {'Enabled': True}}}}
FILE_SINK = 'org.apache.kafka.connect.file.FileStreamSinkConnector'
CONVERTERS = ''.join(
    f'{part}.converter=org.apache.kafka.connect.json.JsonConverter\n' for part in ('key', 'value')
)
WAIT_SECONDS = 400


def eventually(probe, what):
    return until(probe, what, WAIT_SECONDS)


def fixed(workers, mcus=1):
    return {'provisionedCapacity': {'mcuCount': mcus, 'workerCount': workers}}


def scaling(scale_in=20, scale_out=80, **more):
    return {
        'autoScaling': {
            'mcuCount': 1,
            'minWorkerCount': 1,
            'maxWorkerCount': 2,
            'scaleInPolicy': {'cpuUtilizationPercentage': scale_in},
            'scaleOutPolicy': {'cpuUtilizationPercentage': scale_out},
            **more,
        }
    }


def encoded(text):
    return base64.b64encode(text.encode()).decode()


def location(bucket, key):
    return {'s3Location': {'bucketArn': f'arn:aws:s3:::{bucket}', 'fileKey': key}}


def create_role(account, name, *statements, service='kafkaconnect'):
    iam = account.client('iam')
    trust = {
        'Effect': 'Allow',
        'Action': 'sts:AssumeRole',
        'Principal': {'Service': f'{service}.amazonaws.com'},
    }
    role = iam.create_role(
        RoleName=name, AssumeRolePolicyDocument=json.dumps({'Version': '2012-10-17', 'Statement': [trust]})
    )
    if statements:
        iam.put_role_policy(RoleName=name, PolicyName='access', PolicyDocument=aws.policy(*statements))
    return role['Role']['Arn']


def create_plugin(client, name, key, bucket='riparium-plugins'):
    """Returns its description once it is no longer CREATING."""
    arn = client.create_custom_plugin(
        name=name, contentType='JAR' if key.endswith('.jar') else 'ZIP', location=location(bucket, key)
    )['customPluginArn']
    return eventually(
        lambda: (
            (it := client.describe_custom_plugin(customPluginArn=arn))['customPluginState'] != 'CREATING'
            and it
        ),
        'the plugin is copied',
    )


def connector_request(account, name, plugin, bootstrap, config, iam=False, **changes):
    assert plugin['customPluginState'] == 'ACTIVE', plugin
    return {
        'connectorName': name,
        'connectorConfiguration': config,
        'capacity': fixed(1),
        'kafkaConnectVersion': '3.7.x',
        'kafkaCluster': {
            'apacheKafkaCluster': {'bootstrapServers': bootstrap, 'vpc': {'subnets': aws.SUBNETS[1::-1]}}
        },
        'kafkaClusterClientAuthentication': {'authenticationType': 'IAM' if iam else 'NONE'},
        'kafkaClusterEncryptionInTransit': {'encryptionType': 'TLS' if iam else 'PLAINTEXT'},
        'plugins': [{'customPlugin': {'customPluginArn': plugin['customPluginArn'], 'revision': 1}}],
        'serviceExecutionRoleArn': account.service_role(),
        **changes,
    }


def settled(client, arn):
    """Returns the connector's description once its creation or operation has ended."""
    return eventually(
        lambda: (
            (it := client.describe_connector(connectorArn=arn))['connectorState']
            in ('RUNNING', 'PAUSED', 'FAILED')
            and it
        ),
        f'{arn} has settled',
    )


def delete_connector(client, arn):
    assert client.delete_connector(connectorArn=arn)['connectorState'] == 'DELETING'
    eventually(
        lambda: arn not in [it['connectorArn'] for it in client.list_connectors()['connectors']],
        'it is deleted',
    )
