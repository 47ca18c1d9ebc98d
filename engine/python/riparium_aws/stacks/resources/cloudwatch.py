"""AWS::CloudWatch::*. Source: the CloudFormation Template Reference."""

from ...json_types import JsonObject
from ..resource import Resource, updates


class Alarm(Resource):
    type = 'AWS::CloudWatch::Alarm'
    service = 'cloudwatch'
    name_property = 'AlarmName'
    name_length = 255
    tags_property = 'Tags'

    def create(self) -> str:
        self.send('put_metric_alarm')
        return self.name

    def find(self) -> str | None:
        return self.name if self.call('describe_alarms', AlarmNames=[self.name])['MetricAlarms'] else None

    def read_attributes(self) -> JsonObject:
        return {'Arn': self.arn('cloudwatch', f'alarm:{self.name}')}

    @updates('*')
    def update(self, old: Resource) -> None:
        self.create()

    @updates('Tags')
    def update_tags(self, old: Resource) -> None:
        self.retag(old, ResourceARN=self.read_attributes()['Arn'])

    def delete(self) -> None:
        self.call('delete_alarms', AlarmNames=[self.name])


class Dashboard(Resource):
    type = 'AWS::CloudWatch::Dashboard'
    service = 'cloudwatch'
    name_property = 'DashboardName'
    name_length = 255
    without_effect = ('Tags',)

    def create(self) -> str:
        self.send('put_dashboard')
        return self.name

    def find(self) -> str | None:
        return self.send('get_dashboard')['DashboardName']

    @updates('DashboardBody')
    def update(self, old: Resource) -> None:
        self.create()

    def delete(self) -> None:
        self.call('delete_dashboards', DashboardNames=[self.name])
