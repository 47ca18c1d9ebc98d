"""`ripariumctl connect plugin` with the real Java, Maven and Maven Central."""

import pathlib
import shutil
import unittest
import zipfile

from harness import kafka_connect
from harness.plugins_case import PrivateCache


def connector_classes(folder):
    """Returns the connectors in the service manifests of all jars below `folder`."""
    classes = set()
    for file in folder.rglob('*.jar'):
        with zipfile.ZipFile(file) as jar:
            for name in jar.namelist():
                if name.startswith('META-INF/services/') and name.endswith('Connector'):
                    classes.update(jar.read(name).decode().split())
    return classes


class InstallationTest(PrivateCache):
    def test_each_plugin_has_the_connectors_that_the_catalogue_names(self):
        for row in self.plugin('list'):
            packages = pathlib.Path(
                kafka_connect.install(row['name']), 'riparium/components/connect/packages'
            )
            folder = packages / ('connect' if row['origin'] == 'apache-kafka' else row['name'])
            self.assertLessEqual(set(row['connectorClasses']), connector_classes(folder))

    def test_changed_sources_are_compiled_without_maven_and_another_builds_folder_stays(self):
        self.environment['HOME'] = str(self.home)  # Riparium finds no jars there, so it runs Maven.
        self.plugin('install', 'connect')
        [compiled] = self.packages.rglob('0-connect.jar')

        other = compiled.parent.rename(f'{compiled.parent}0')
        self.write('bin/mvn', '#!/bin/sh\nexit 1')
        self.environment['PATH'] = f'{self.home}/bin:{self.environment["PATH"]}'

        self.plugin('install', 'connect')
        self.assertTrue(compiled.exists())
        runtime = next(other.glob('connect-runtime-*'))
        self.assertTrue(runtime.samefile(compiled.parent / runtime.name))

    def test_a_java_without_a_compiler_suffices(self):
        self.write(
            'jre/bin/java',
            f'#!/bin/sh\nexec {shutil.which("java")} --limit-modules '
            'java.se,jdk.zipfs,jdk.unsupported,jdk.crypto.ec "$@"',
        )
        self.environment['JAVA_HOME'] = str(self.home / 'jre')
        for name in 'riparium-converters', 'riparium-connectors':
            self.assertEqual(self.plugin('install', name)['state'], 'INSTALLED')
        self.assertTrue((self.packages / 'ecj').exists())

    def test_coordinates_bring_the_dependencies_but_not_kafka(self):
        self.borrow_worker()
        row = self.plugin('install', 'io.debezium:debezium-connector-postgres:3.7.1.Final')
        self.assertEqual(row['connectorClasses'], ['io.debezium.connector.postgresql.PostgresConnector'])
        jars = ' '.join(jar.name for jar in self.packages.rglob('*.jar'))
        self.assertIn('-postgresql-', jars)
        self.assertNotRegex(jars, 'kafka-clients|connect-api|slf4j')

    def test_coordinates_can_name_an_archive(self):
        self.borrow_worker()
        row = self.plugin('install', 'io.debezium:debezium-connector-postgres:3.7.1.Final:tar.gz:plugin')
        self.assertEqual(row['connectorClasses'], ['io.debezium.connector.postgresql.PostgresConnector'])

    def test_an_unreachable_mirror_is_reported_without_its_password(self):
        self.write(
            '.m2/settings.xml',
            '<settings><mirrors><mirror><id>own</id><mirrorOf>*</mirrorOf>'
            '<url>http://user:hunter2@127.0.0.1:1/</url></mirror></mirrors></settings>',
        )
        self.environment.update(HOME=str(self.home), MAVEN_OPTS=f'-Duser.home={self.home}')
        message = self.refused('connect')
        self.assertRegex(
            message,
            '(?s)MB to download.*Licence: .*Cannot download connect: the repository cannot be '
            'reached.*settings.xml',
        )
        self.assertNotIn('hunter2', message)


if __name__ == '__main__':
    unittest.main()
