#!/usr/bin/python3
"""Measures the creation of a stack with a cluster, a function and a mapping, on a running AWS emulator. Use
an idle machine.

The exit code is 1 if the goal is missed.
"""

import os
import pathlib
import statistics
import sys
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness import aws, aws_emulator
from harness.server import Folder
from harness.waiting import until

GOAL_SECONDS, RUNS = 10, 5
TEMPLATE = """
Parameters:
  Subnets: {Type: CommaDelimitedList}
Resources:
  Cluster:
    Type: AWS::MSK::Cluster
    Properties:
      ClusterName: !Ref AWS::StackName
      KafkaVersion: 3.9.x
      NumberOfBrokerNodes: 3
      BrokerNodeGroupInfo: {InstanceType: kafka.m5.large, ClientSubnets: !Ref Subnets}
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: 'sts:AssumeRole', Principal: {Service: lambda.amazonaws.com}}]}
      ManagedPolicyArns: ['arn:aws:iam::aws:policy/service-role/AWSLambdaMSKExecutionRole']
  Function:
    Type: AWS::Lambda::Function
    Properties: {Runtime: python3.12, Handler: index.handle, Role: !GetAtt Role.Arn, Code: {ZipFile: 'def handle(event, context): pass'}}
  Mapping:
    Type: AWS::Lambda::EventSourceMapping
    Properties: {FunctionName: !Ref Function, EventSourceArn: !Ref Cluster, Topics: [orders], StartingPosition: TRIM_HORIZON}
"""


def await_status(client, stack, expected):
    def settled():
        (description,) = client.describe_stacks(StackName=stack)['Stacks']
        return not description['StackStatus'].endswith('IN_PROGRESS') and description

    description = until(settled, expected)
    assert description['StackStatus'] == expected, description


def creation_seconds(client, name):
    started = time.monotonic()
    stack = client.create_stack(
        StackName=name,
        TemplateBody=TEMPLATE,
        Capabilities=['CAPABILITY_IAM'],
        Parameters=[{'ParameterKey': 'Subnets', 'ParameterValue': ','.join(aws.SUBNETS)}],
    )['StackId']
    await_status(client, stack, 'CREATE_COMPLETE')
    seconds = time.monotonic() - started

    client.delete_stack(StackName=stack)
    await_status(client, stack, 'DELETE_COMPLETE')
    return seconds


def main():
    os.environ['XDG_CACHE_HOME'] = aws_emulator.cache_home()
    with Folder() as folder, aws.Account(folder) as account:
        account.client('s3').list_buckets()  # Starts the emulator.
        times = [creation_seconds(account.client('cloudformation'), f'bench{run}') for run in range(RUNS)]

    print(
        f'From CreateStack to CREATE_COMPLETE: first {times[0]:.1f} s, median '
        f'{statistics.median(times):.1f} s, '
        f'slowest {max(times):.1f} s (goal: {GOAL_SECONDS})'
    )
    return max(times) > GOAL_SECONDS


if __name__ == '__main__':
    sys.exit(main())
