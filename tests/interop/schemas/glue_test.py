"""AWS Glue Schema Registry with boto3."""

import json
import unittest

from harness import aws
from harness.server import Folder

ARN = 'arn:aws:glue:us-east-1:000000000000:'
LATEST = {'LatestVersion': True}


def avro(**fields):
    return json.dumps(
        {
            'type': 'record',
            'name': 'Order',
            'fields': [{'name': name, 'type': kind} for name, kind in fields.items()],
        },
        indent=1,
    )


class Glue(unittest.TestCase):
    """Each test has its own registry."""

    @classmethod
    def setUpClass(cls):
        aws.serve(cls)
        cls.glue = cls.account.client('glue')

    def setUp(self):
        self.name = self.id().split('.test_')[1][:40]
        self.registry = {'RegistryArn': self.glue.create_registry(RegistryName=self.name)['RegistryArn']}

    def create(self, name='orders', definition=avro(a='int'), kind='AVRO', **more):
        self.schema = {'RegistryName': self.name, 'SchemaName': name}
        return self.glue.create_schema(
            RegistryId=self.registry, SchemaName=name, DataFormat=kind, SchemaDefinition=definition, **more
        )

    def register(self, definition):
        version = self.glue.register_schema_version(SchemaId=self.schema, SchemaDefinition=definition)
        return version['VersionNumber'], version['Status']

    def fails(self, pattern, call, **parameters):
        self.assertRegex(': '.join(aws.expect_error(call, **parameters)[1:]), pattern)

    def test_serializers_can_tell_a_missing_schema_from_a_missing_version(self):
        created, find = self.create(), self.glue.get_schema_by_definition
        self.fails(
            r'^EntityNotFoundException: Schema is not found\.',
            find,
            SchemaId={**self.schema, 'SchemaName': 'x'},
            SchemaDefinition=avro(),
        )
        self.fails(
            r'^EntityNotFoundException: Schema version is not found\.',
            find,
            SchemaId=self.schema,
            SchemaDefinition=avro(),
        )
        self.fails('^AlreadyExists', self.create)
        compact = ''.join(avro(a='int').split())
        self.assertEqual(
            find(SchemaId=self.schema, SchemaDefinition=compact)['SchemaVersionId'],
            created['SchemaVersionId'],
        )
        self.assertEqual(self.register(compact), (1, 'AVAILABLE'))

    def test_each_mode_checks_its_directions(self):
        for mode, expected in {
            'NONE': 'AA',
            'BACKWARD': 'AF',
            'BACKWARD_ALL': 'AF',
            'FORWARD': 'FA',
            'FORWARD_ALL': 'FA',
            'FULL': 'FF',
            'FULL_ALL': 'FF',
        }.items():
            for kind, status in zip(('double', 'int'), expected):
                self.create(mode + kind, avro(a='long'), Compatibility=mode)
                self.assertEqual(self.register(avro(a=kind))[1][0], status, (mode, kind))
        self.create(Compatibility='DISABLED')
        self.fails('^InvalidInput.*DISABLED does not allow versioning', self.register, definition=avro())

    def test_a_failed_version_is_kept_but_is_not_the_latest(self):
        for kind, text, first, wrong, right in (
            ('AVRO', avro(a='%s'), 'int', 'string', 'long'),
            ('JSON', '{"type": "%s"}', 'integer', 'string', 'number'),
            ('PROTOBUF', 'syntax = "proto3";\nmessage A { %s a = 1; }', 'int32', 'string', 'int64'),
        ):
            self.create(kind, text % first, kind)
            self.assertEqual([self.register(text % wrong) for _ in range(2)], [(2, 'FAILURE')] * 2)
            self.assertEqual(
                self.glue.get_schema_version(SchemaId=self.schema, SchemaVersionNumber=LATEST)[
                    'SchemaDefinition'
                ],
                text % first,
            )
            self.assertEqual(self.register(text % right), (3, 'AVAILABLE'))

            self.assertTrue(
                self.glue.check_schema_version_validity(DataFormat=kind, SchemaDefinition=text % first)[
                    'Valid'
                ]
            )
            self.assertIn(
                'line',
                self.glue.check_schema_version_validity(DataFormat=kind, SchemaDefinition=text % 'nothing')[
                    'Error'
                ],
            )

            self.fails('^InvalidInput', self.create, name='invalid', definition=text % 'nothing', kind=kind)
            self.fails('^EntityNotFound', self.glue.get_schema, SchemaId=self.schema)

    def test_the_checkpoint_limits_checks_and_deletion(self):
        self.create(definition=avro(a='string'), Compatibility='NONE')
        self.register(avro(a='int'))
        self.fails(
            '^InvalidInput', self.glue.update_schema, SchemaId=self.schema, Compatibility='BACKWARD_ALL'
        )

        self.glue.update_schema(
            SchemaId=self.schema, Compatibility='BACKWARD_ALL', SchemaVersionNumber={'VersionNumber': 1}
        )
        self.assertEqual(self.register(avro(a='long')), (3, 'FAILURE'))

        self.glue.update_schema(SchemaId=self.schema, SchemaVersionNumber=LATEST)
        for versions in '1', '2-3', '4-3', '3-100', '9' * 30:
            self.fails(
                '^InvalidInput', self.glue.delete_schema_versions, SchemaId=self.schema, Versions=versions
            )

        errors = self.glue.delete_schema_versions(SchemaId=self.schema, Versions='3-4')['SchemaVersionErrors']
        self.assertEqual([error['VersionNumber'] for error in errors], [4])
        self.assertEqual(self.register(avro(a='long')), (4, 'AVAILABLE'))

        pages = self.glue.get_paginator('list_schema_versions').paginate(SchemaId=self.schema, MaxResults=2)
        self.assertEqual(
            [[version['VersionNumber'] for version in page['Schemas']] for page in pages], [[1, 2], [4]]
        )

    def test_a_diff_is_a_json_patch(self):
        self.create(definition=avro(a='int', b='int', c='int'))
        self.register(avro(a='long', c='int'))
        diff = self.glue.get_schema_versions_diff(
            SchemaId=self.schema,
            FirstSchemaVersionNumber={'VersionNumber': 1},
            SecondSchemaVersionNumber=LATEST,
            SchemaDiffType='SYNTAX_DIFF',
        )['Diff']
        self.assertEqual(
            json.loads(diff),
            [
                {'op': 'replace', 'path': '/fields/0/type', 'value': 'long'},
                {'op': 'remove', 'path': '/fields/1'},
            ],
        )

    def test_a_version_has_up_to_ten_metadata_pairs(self):
        version, put, query = (
            self.create()['SchemaVersionId'],
            self.glue.put_schema_version_metadata,
            self.glue.query_schema_version_metadata,
        )
        pair = lambda number: {
            'SchemaVersionId': version,
            'MetadataKeyValue': {'MetadataKey': f'k.{number % 3}', 'MetadataValue': str(number)},
        }

        for number in range(10):
            put(**pair(number))
        self.fails('^AlreadyExists', put, **pair(0))
        self.fails('^ResourceNumberLimitExceeded', put, **pair(10))

        self.glue.remove_schema_version_metadata(**pair(4))
        self.fails('^EntityNotFound', self.glue.remove_schema_version_metadata, **pair(4))

        [info] = query(SchemaVersionId=version, MetadataList=[{'MetadataKey': 'k.1'}])[
            'MetadataInfoMap'
        ].values()
        self.assertEqual(
            [item['MetadataValue'] for item in (info, *info['OtherMetadataValueList'])], ['7', '1']
        )
        token = query(SchemaVersionId=version, MaxResults=2)['NextToken']
        self.assertEqual(list(query(SchemaVersionId=version, NextToken=token)['MetadataInfoMap']), ['k.2'])

    def test_a_registry_is_updated_listed_and_deleted_with_its_schemas(self):
        arns = [self.create(name, Tags={'old': '1'})['SchemaArn'] for name in 'abc']

        self.glue.update_registry(RegistryId=self.registry, Description='new')
        self.assertEqual(self.glue.get_registry(RegistryId={'RegistryName': self.name})['Description'], 'new')

        self.glue.tag_resource(ResourceArn=arns[0], TagsToAdd={'new': '2'})
        self.glue.untag_resource(ResourceArn=arns[0], TagsToRemove=['old'])
        self.assertEqual(self.glue.get_tags(ResourceArn=arns[0])['Tags'], {'new': '2'})

        token = self.glue.list_schemas(RegistryId=self.registry, MaxResults=1)['NextToken']
        self.glue.delete_schema(SchemaId={'SchemaArn': arns[0]})
        self.assertEqual(
            [
                item['SchemaArn']
                for item in self.glue.list_schemas(RegistryId=self.registry, NextToken=token)['Schemas']
            ],
            arns[1:],
        )

        self.glue.delete_registry(RegistryId=self.registry)
        self.fails('^EntityNotFound', self.glue.get_schema, SchemaId=self.schema)
        self.fails('Registry is not found', self.create)

    def test_regions_have_their_own_resources_and_quotas(self):
        other = self.account.client('glue', region='eu-west-1')
        self.fails(
            '^EntityNotFound', other.get_schema_version, SchemaVersionId=self.create()['SchemaVersionId']
        )
        for number in range(100):
            other.create_registry(RegistryName=str(number))
        self.fails('^ResourceNumberLimitExceeded', other.create_registry, RegistryName='more')
        self.assertEqual(
            [len(page['Registries']) for page in other.get_paginator('list_registries').paginate()], [25] * 4
        )

    def test_an_action_is_needed_on_the_registry_and_on_the_schema(self):
        secret, own, iam = self.create('secret'), self.create(), self.account.client('iam')
        iam.create_user(UserName='app')
        app = self.account.client('glue', aws.keys_of(iam.create_access_key(UserName='app')['AccessKey']))
        allow = lambda *arns: iam.put_user_policy(
            UserName='app', PolicyName='p', PolicyDocument=aws.policy(('Allow', 'glue:*', arns))
        )

        allow(own['SchemaArn'])
        self.fails(f'^AccessDenied.*{ARN}registry/{self.name} ', app.get_schema, SchemaId=self.schema)

        allow(own['SchemaArn'], own['RegistryArn'])
        app.get_schema(SchemaId=self.schema)
        app.query_schema_version_metadata(SchemaVersionId=own['SchemaVersionId'])

        self.fails(
            '^AccessDenied', app.query_schema_version_metadata, SchemaVersionId=secret['SchemaVersionId']
        )
        self.fails(
            '^InvalidInput', app.get_schema, SchemaId={**self.schema, 'SchemaArn': secret['SchemaArn']}
        )
        self.fails(
            '^AccessDenied', app.create_schema, RegistryId=self.registry, SchemaName='new', DataFormat='AVRO'
        )
        self.fails('^AccessDenied', app.list_schemas)
        self.fails('^AccessDenied', app.get_schema_version, SchemaVersionId=own['SchemaVersionId'])

        iam.attach_user_policy(
            UserName='app', PolicyArn='arn:aws:iam::aws:policy/AWSGlueSchemaRegistryReadonlyAccess'
        )
        app.get_schema_version(SchemaVersionId=own['SchemaVersionId'])
        self.fails('^AccessDenied', app.delete_schema, SchemaId={'SchemaArn': secret['SchemaArn']})

    def test_other_operations_go_to_the_emulator(self):
        self.fails('^UpstreamUnavailable', self.glue.get_databases)
        self.fails('^UpstreamUnavailable', self.glue.get_tags, ResourceArn=ARN + 'job/nightly')

    def test_everything_survives_a_kill(self):
        schema = {'SchemaId': {'SchemaArn': ARN + 'schema/default-registry/a'}}
        version = {**schema, 'SchemaVersionNumber': LATEST}
        reads = {
            'list_registries': {},
            'get_schema': schema,
            'list_schema_versions': schema,
            'get_schema_version': version,
            'query_schema_version_metadata': version,
            'get_schema_by_definition': {**schema, 'SchemaDefinition': '{ }'},
        }
        state = lambda glue: [
            {**getattr(glue, name)(**parameters), 'ResponseMetadata': None}
            for name, parameters in reads.items()
        ]

        with Folder() as folder, aws.Account(folder) as account:
            glue = account.client('glue')
            glue.create_schema(
                SchemaName='a',
                DataFormat='JSON',
                Compatibility='FULL',
                Description='kept',
                SchemaDefinition='{}',
            )
            glue.register_schema_version(**schema, SchemaDefinition='{"type": "string"}')
            glue.put_schema_version_metadata(
                **version, MetadataKeyValue={'MetadataKey': 'k', 'MetadataValue': 'v'}
            )

            before = state(glue)
            account.kill()
            self.assertEqual(state(account.start().client('glue')), before)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
