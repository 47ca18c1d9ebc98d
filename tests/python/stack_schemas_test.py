"""What AWS's resource schemas refuse, and what CloudFormation's conversions allow."""

import unittest

from riparium_aws.json_types import Json
from riparium_aws.stacks import schemas


def problems(kind: str, **properties: Json) -> str:
    try:
        schemas.check({'A': {'Type': f'AWS::{kind}', 'Properties': properties}}, with_patterns=True)
    except ValueError as error:
        return str(error)
    return ''


class Schemas(unittest.TestCase):
    def test_a_misspelt_key_is_found_at_any_depth(self) -> None:
        found = problems('MSK::Cluster', ClientAuthentication={'Sasl': {'Scrum': {}}})
        self.assertIn('A.ClientAuthentication.Sasl: extraneous key [Scrum]', found)
        self.assertIn('Did you mean Scram?', found)

    def test_a_required_key_is_found_in_a_list(self) -> None:
        self.assertIn('A.Tags[0]: required key [Value]', problems('SQS::Queue', Tags=[{'Key': 'a'}]))

    def test_scalars_and_documents_are_converted(self) -> None:
        self.assertEqual(
            problems('SQS::Queue', DelaySeconds='5', FifoQueue='True', QueueName=7, RedrivePolicy='{}'), ''
        )
        self.assertEqual(problems('Logs::LogGroup', RetentionInDays='7'), '')

    def test_the_case_of_an_enum_is_free_only_for_a_placeholder(self) -> None:
        kind = 'AWS::ECS::TaskDefinition'
        container = {'Name': 'a', 'Image': 'a', 'PortMappings': [{'Protocol': 'TCP'}]}
        resources = {'A': {'Type': kind, 'Properties': {'ContainerDefinitions': [container]}}}

        schemas.check(resources, with_patterns=True, placeholder_types=[kind])
        self.assertIn('one of', problems('MSK::Cluster', StorageMode='tiered'))

    def test_unknown_values_pass(self) -> None:
        self.assertEqual(problems('SQS::Queue', Tags=schemas.UNKNOWN, DelaySeconds='{{resolve:ssm:a}}'), '')

    def test_a_custom_resource_has_any_properties(self) -> None:
        self.assertEqual(problems('CloudFormation::CustomResource', ServiceToken='a', Other=[]), '')

    def test_a_wrong_value_is_refused_without_being_quoted(self) -> None:
        for kind, key, value, rule in (
            ('SQS::Queue', 'DelaySeconds', '1.5', 'type integer'),
            ('SQS::Queue', 'FifoQueue', 'hush', 'type boolean'),
            ('MSK::Cluster', 'StorageMode', 'hush', 'one of'),
            ('MSK::Cluster', 'ClusterName', 'hush' * 20, 'at most 64'),
            ('MSK::Topic', 'PartitionCount', '-77', 'at least 1'),
            ('S3::Bucket', 'BucketName', 'HUSH', 'pattern'),
        ):
            with self.subTest(key):
                found = problems(kind, **{key: value})
                self.assertIn(rule, found)
                self.assertNotIn(value, found)
