"""kafka_tools.txt is what Apache Kafka's own tools print."""

import unittest

from harness import apache_kafka
from harness.kafka_tools import KafkaToolsCase

CLASSES = {
    'topics': 'TopicCommand',
    'console-producer': 'ConsoleProducer',
    'console-consumer': 'consumer.ConsoleConsumer',
    'consumer-groups': 'consumer.group.ConsumerGroupCommand',
    'get-offsets': 'GetOffsetShell',
    'acls': 'AclCommand',
    'cluster': 'ClusterTool',
    'metadata-quorum': 'MetadataQuorumCommand',
    'broker-api-versions': 'BrokerApiVersionsCommand',
}


def run_original(tool, words, stdin):
    program = 'kafka.admin.ConfigCommand' if tool == 'configs' else f'org.apache.kafka.tools.{CLASSES[tool]}'
    return apache_kafka.run(program, *words, stdin=stdin)[:2]


class Originals(KafkaToolsCase):
    def test_the_tools_print_the_transcript(self):
        self.replay(run_original)


if __name__ == '__main__':
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main()
