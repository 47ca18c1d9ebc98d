"""Runs the client contract (contract.py) with Java's kafka-clients 3.9 and with the newest release."""

import unittest

from harness import apache_kafka
from harness.contract import Contract


class Java(Contract):
    version = None

    @classmethod
    def start(cls):
        host = apache_kafka.host()
        host.call('use', apache_kafka.FOLDER / cls.version, cls.server.bootstrap)
        return host

    def stop(self):
        """Leaves the JVM running, because the other version shares it."""


class Older(Java, unittest.TestCase):
    name, version = 'java-3.9', apache_kafka.OLDER


class Newest(Java, unittest.TestCase):
    name, version = 'java-4.4', apache_kafka.NEWEST_CLIENT


if __name__ == '__main__':
    if (
        reason := apache_kafka.missing()
        or apache_kafka.missing(apache_kafka.OLDER)
        or apache_kafka.missing(apache_kafka.NEWEST_CLIENT)
    ):
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
