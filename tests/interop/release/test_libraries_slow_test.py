"""The pytest plug-in and the JUnit extension with faults, IAM, scenarios, a killed suite, and Spring Boot's
cached context.
"""

import pathlib
import unittest

from harness import apache_kafka
from harness.server import Folder
from harness.test_libraries import PYTEST, SUITES, SuiteTest, junit_command

SPRING = 'spring-boot-test'
apache_kafka.OPTIONAL_ARTIFACTS[SPRING] = [
    'org.springframework.boot:spring-boot-starter:3.4.6',
    'org.springframework.boot:spring-boot-test:3.4.6',
    'org.springframework.kafka:spring-kafka:3.3.6',
    'org.slf4j:slf4j-api:2.0.17',
]


class TestLibraries(SuiteTest):
    def test_pytest(self):
        self.check_suite('4 passed', *PYTEST, '-k', 'scenarios or test_faults or iam or restored')
        self.check_killed(*PYTEST, '-s', '-k', 'killed')

    def test_junit(self):
        junit = junit_command(pathlib.Path(self.enterContext(Folder())), SUITES / 'ExtensionSuite.java')
        self.check_suite(
            ' 6 tests successful',
            *junit,
            *(f'--select-class=ExtensionSuite${name}' for name in ('Fresh', 'Shared', 'Scenarios')),
        )
        self.check_killed(*junit, '--select-class=ExtensionSuite$Killed')

    def test_a_cached_spring_context_keeps_its_cluster_until_it_is_closed(self):
        junit = junit_command(
            pathlib.Path(self.enterContext(Folder())),
            SUITES / 'SpringSuite.java',
            apache_kafka.FOLDER / SPRING,
        )
        self.check_suite(
            '(?s) 2 tests successful.*Written at shutdown: offset 2',
            *junit,
            '--select-class=SpringSuite$First',
            '--select-class=SpringSuite$Second',
        )


if __name__ == '__main__':
    for jars in apache_kafka.VERSION, apache_kafka.JUNIT, apache_kafka.AWS, SPRING:
        if reason := apache_kafka.missing(jars):
            apache_kafka.skip_or_fail(reason)
    unittest.main()
