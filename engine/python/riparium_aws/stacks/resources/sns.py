"""SNS topics, their subscriptions and their policies."""

from collections.abc import Iterable

from ...json_types import JsonObject
from ..resource import Ownership, Resource, configures, ignoring_not_found, updates
from . import placeholder

TOPIC_DEFAULTS = {'DisplayName': '', 'ContentBasedDeduplication': False}
SUBSCRIPTION_DEFAULTS = {
    'FilterPolicy': {},
    'FilterPolicyScope': 'MessageAttributes',
    'RawMessageDelivery': False,
    'RedrivePolicy': '',
    'DeliveryPolicy': '',
}
PLACEHOLDER_PROTOCOLS = ('email', 'email-json', 'sms')


class Topic(Resource):
    type = 'AWS::SNS::Topic'
    service = 'sns'
    name_property = 'TopicName'
    tags_property = 'Tags'
    without_effect = ('KmsMasterKeyId', 'DeliveryStatusLogging', 'SignatureVersion', 'TracingConfig')

    def generate_name(self) -> str:
        return super().generate_name() + ('.fifo' if self.flag('FifoTopic') else '')

    def create(self) -> str:
        return self.send('create_topic', Name=self.name, Attributes=self.pick('FifoTopic', *TOPIC_DEFAULTS))[
            'TopicArn'
        ]

    def find(self) -> str | None:
        return self.call('get_topic_attributes', TopicArn=self.arn('sns', self.name))['Attributes'][
            'TopicArn'
        ]

    def subscription(self, properties: JsonObject) -> Resource:
        return Subscription(self.context, {**properties, 'TopicArn': self.id})

    @configures('Subscription')
    def set_subscriptions(self, old: Resource) -> None:
        for properties in old.missing_from(self, 'Subscription'):
            self.subscription(properties).delete()
        for properties in self.missing_from(old, 'Subscription'):
            self.subscription(properties).create()

    @updates(*TOPIC_DEFAULTS)
    def update_attributes(self, old: Resource) -> None:
        for name, value in self.changed_values(old, TOPIC_DEFAULTS).items():
            self.call('set_topic_attributes', TopicArn=self.id, AttributeName=name, AttributeValue=value)

    @updates('Tags')
    def update_tags(self, old: Resource) -> None:
        self.retag(old, ResourceArn=self.id)

    def read_attributes(self) -> JsonObject:
        return {'TopicArn': self.id, 'TopicName': self.name}

    def delete(self) -> None:
        for properties in self.get('Subscription', []):
            self.subscription(properties).delete()
        self.call('delete_topic', TopicArn=self.id)


class Subscription(Resource):
    type = 'AWS::SNS::Subscription'
    service = 'sns'

    def placeholder_id(self) -> str:
        """Empty if the emulator can deliver the messages."""
        is_placeholder = self['Protocol'].lower() in PLACEHOLDER_PROTOCOLS
        return f'{self["TopicArn"]}:{self["Protocol"]}-{self["Endpoint"]}' if is_placeholder else ''

    def create(self) -> str:
        if placeholder_id := self.placeholder_id():
            return placeholder.register(self, placeholder_id)

        return self.send('subscribe', Attributes=self.pick(*SUBSCRIPTION_DEFAULTS))['SubscriptionArn']

    def find(self) -> str | None:
        for item in self.search('list_subscriptions_by_topic', 'Subscriptions', TopicArn=self['TopicArn']):
            if (item['Protocol'], item['Endpoint']) == (self['Protocol'], self['Endpoint']):
                return item['SubscriptionArn']
        return None

    def recover(self) -> Ownership:
        if not self.placeholder_id():
            return super().recover()

        self.state.id = self.placeholder_id()
        return Ownership.OWN

    @updates(*SUBSCRIPTION_DEFAULTS)
    def update_attributes(self, old: Resource) -> None:
        if not self.placeholder_id():
            for name, value in self.changed_values(old, SUBSCRIPTION_DEFAULTS).items():
                self.call(
                    'set_subscription_attributes',
                    SubscriptionArn=self.id,
                    AttributeName=name,
                    AttributeValue=value,
                )

    def read_attributes(self) -> JsonObject:
        return {'Arn': self.id}

    def delete(self) -> None:
        if self.placeholder_id():
            placeholder.unregister(self, self.placeholder_id())
        elif arn := self.existing_id():
            self.call('unsubscribe', SubscriptionArn=arn)


class TopicPolicy(Resource):
    type = 'AWS::SNS::TopicPolicy'
    service = 'sns'
    is_attachment = True

    def create(self) -> str:
        return self.generate_name()

    @configures('Topics', 'PolicyDocument')
    def attach(self, old: Resource) -> None:
        for topic in self['Topics']:
            self.call(
                'set_topic_attributes',
                TopicArn=topic,
                AttributeName='Policy',
                AttributeValue=self['PolicyDocument'],
            )
        self.detach(old.missing_from(self, 'Topics'))

    def detach(self, topics: Iterable[str]) -> None:
        for topic in topics:
            default = {
                'Effect': 'Allow',
                'Principal': {'AWS': '*'},
                'Action': ['SNS:Publish', 'SNS:Subscribe'],
                'Resource': topic,
                'Condition': {'StringEquals': {'AWS:SourceOwner': self.context.account}},
            }
            with ignoring_not_found():
                self.call(
                    'set_topic_attributes',
                    TopicArn=topic,
                    AttributeName='Policy',
                    AttributeValue={'Statement': [default]},
                )

    def delete(self) -> None:
        self.detach(self.get('Topics', []))
