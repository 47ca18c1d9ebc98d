"""Runs Apache Kafka on the folders that `ripariumctl cluster export-kafka` has prepared."""

import pathlib
import subprocess

from confluent_kafka import admin as confluent_admin

from harness import apache_kafka, clients
from harness.server import die_with_parent
from harness.waiting import retries

TIMEOUT = 180


class ApacheKafka:
    """Runs one Apache Kafka process for each exported properties file."""

    def __init__(self, files, logs):
        self.nodes = {}
        for file in files:
            name = pathlib.Path(file).stem
            log = open(pathlib.Path(logs, f'{name}.log'), 'wb')
            self.nodes[name] = (
                subprocess.Popen(
                    [
                        'java',
                        '-Xms128m',
                        '-Xmx256m',
                        '-XX:+UseSerialGC',
                        '-XX:TieredStopAtLevel=1',
                        '-cp',
                        f'{apache_kafka.JARS}/*',
                        f'-Dkafka.logs.dir={logs}',
                        'kafka.Kafka',
                        file,
                    ],
                    stdout=log,
                    stderr=subprocess.STDOUT,
                    preexec_fn=die_with_parent,
                ),
                log.name,
            )
            log.close()

    def await_ready(self, bootstrap, rows):
        """Waits until every broker is registered and every partition has a leader."""
        client = confluent_admin.AdminClient({'bootstrap.servers': bootstrap, 'log_level': 0})

        seen = None
        for _ in retries(TIMEOUT):
            exit_error = self.exit_error()
            assert exit_error is None, exit_error

            try:
                seen = client.list_topics(timeout=2)
            except clients.confluent_kafka.KafkaException:
                continue

            leaders = [
                partition.leader for topic in seen.topics.values() for partition in topic.partitions.values()
            ]
            if len(seen.brokers) == len(rows['brokers']) and leaders and min(leaders) >= 0:
                return seen

        raise AssertionError(f'Apache Kafka is not ready: {seen and seen.brokers}')

    def exit_error(self):
        for name, (process, log) in self.nodes.items():
            if process.poll() is not None:
                return f'{name} ended with {process.returncode}: ' + pathlib.Path(log).read_text()[-3000:]
        return None

    def stop(self):
        """Kills the processes, because their data is no longer needed."""
        for process, _ in self.nodes.values():
            process.kill()
            process.wait()
