"""Parameters of Systems Manager."""

from ...json_types import JsonObject
from ..resource import Resource, updates


class Parameter(Resource):
    type = 'AWS::SSM::Parameter'
    kept_if_removed = ('Tier',)
    service = 'ssm'
    name_property = 'Name'
    tags_property = 'Tags'
    without_effect = ('Policies',)

    def generate_name(self) -> str:
        return 'CFN-' + super().generate_name()  # A stack's name may begin with "aws", which is reserved.

    def create(self) -> str:
        self.send('put_parameter')
        return self.name

    def find(self) -> str | None:
        return self.name if self.call('get_parameters', Names=[self.name])['Parameters'] else None

    @updates('Value', 'Type', 'Description', 'AllowedPattern', 'DataType', 'Tier')
    def update(self, _old: Resource) -> None:
        self.send(
            'put_parameter',
            Overwrite=True,
            Tags=None,
            Description=self.get('Description', ''),
            AllowedPattern=self.get('AllowedPattern', ''),
            DataType=self.get('DataType', 'text'),
        )

    @updates('Tags')
    def update_tags(self, old: Resource) -> None:
        self.retag(
            old,
            'add_tags_to_resource',
            'remove_tags_from_resource',
            ResourceType='Parameter',
            ResourceId=self.id,
        )

    def read_attributes(self) -> JsonObject:
        return {'Arn': self.arn('ssm', 'parameter/' + self.id.lstrip('/')), **self.pick('Type', 'Value')}

    def delete(self) -> None:
        self.call('delete_parameter', Name=self.id)
