"""Tests TLS with kcat, librdkafka, kafka-python and OpenSSL, with and without client certificates."""

import json
import os
import pathlib
import socket
import ssl
import subprocess
import unittest

import confluent_kafka
import kafka

from harness import clients
from harness.certificates import openssl
from harness.framing import request
from harness.raw_client import first_address
from harness.server import Folder, Server, serve

RECORDS = [b'record %d' % number for number in range(2000)] + [os.urandom(300_000)]


class Certificates:
    """A client key and certificate, created with openssl and signed by the cluster's CA."""

    def __init__(self, data_dir, folder, subject):
        secrets = pathlib.Path(data_dir, 'security')
        self.key, request, self.certificate = (
            str(pathlib.Path(folder, name)) for name in ('key', 'request', 'pem')
        )
        for done in (
            openssl(
                'req',
                '-new',
                '-newkey',
                'ec',
                '-pkeyopt',
                'ec_paramgen_curve:P-256',
                '-nodes',
                '-subj',
                subject,
                '-keyout',
                self.key,
                '-out',
                request,
            ),
            openssl(
                'x509',
                '-req',
                '-in',
                request,
                '-CA',
                secrets / 'ca.pem',
                '-CAkey',
                secrets / 'ca.key',
                '-days',
                '1',
                '-set_serial',
                '77',
                '-out',
                self.certificate,
            ),
        ):
            if done.returncode != 0:
                raise AssertionError(done.stderr.decode())


class Tls(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls, '--preset', 'ha', '--listeners', 'plaintext,tls,mtls,scram', '--inter-broker', 'tls')
        folder = Folder()
        cls.addClassCleanup(folder.__exit__)
        cls.client_certificate = Certificates(cls.data_dir, folder.path, '/O=Acme/CN=app')
        cls.ca_file = cls.server.ready['ca']
        cls.brokers = cls.server.ready['listeners']['tls']
        cls.librdkafka = {
            'bootstrap.servers': cls.brokers,
            'security.protocol': 'ssl',
            'ssl.ca.location': cls.ca_file,
        }

    def kcat(self, *arguments, stdin=b'', **config):
        settings = {**self.librdkafka, **{key.replace('_', '.'): value for key, value in config.items()}}
        args = [word for key, value in settings.items() for word in ('-X', f'{key}={value}')]
        return subprocess.run(
            ['kcat', *args, *arguments], input=stdin, capture_output=True, timeout=60, check=False
        )

    def test_the_ready_line_names_every_listener(self):
        ready = self.server.ready
        ports = {
            word: {address.rsplit(':', 1)[1] for address in addresses.split(',')}
            for word, addresses in ready['listeners'].items()
        }
        self.assertEqual(ports, {'plaintext': {'9092'}, 'tls': {'9094'}, 'mtls': {'9094'}, 'scram': {'9096'}})
        self.assertIn('BEGIN CERTIFICATE', pathlib.Path(ready['ca']).read_text())
        self.assertEqual(ready['bootstrap'], ready['listeners']['plaintext'])

    def test_kcat_reaches_every_broker_over_tls(self):
        listed = json.loads(self.kcat('-L', '-J').stdout)
        self.assertEqual(
            sorted(broker['name'] for broker in listed['brokers']), sorted(self.brokers.split(','))
        )
        self.server_topic('kcat')
        lines = b''.join(b'%d\n' % number for number in range(5000))
        produced = self.kcat('-P', '-t', 'kcat', stdin=lines)
        self.assertEqual(produced.returncode, 0, produced.stderr)
        consumed = self.kcat('-C', '-t', 'kcat', '-o', 'beginning', '-e', '-q')
        self.assertEqual(sorted(consumed.stdout.splitlines()), sorted(lines.splitlines()))

    def server_topic(self, name):
        clients.create_topic(self.server, name, 3)

    def test_librdkafka_writes_and_reads_with_a_certificate(self):
        self.server_topic('mutual')
        own = {
            **self.librdkafka,
            'ssl.certificate.location': self.client_certificate.certificate,
            'ssl.key.location': self.client_certificate.key,
        }

        producer = confluent_kafka.Producer(own)
        for value in RECORDS:
            producer.produce('mutual', value, partition=1)
            producer.poll(0)
        self.assertEqual(producer.flush(60), 0)

        consumer = confluent_kafka.Consumer({**own, 'group.id': 'mutual', 'auto.offset.reset': 'earliest'})
        consumer.subscribe(['mutual'])

        read = []
        while len(read) < len(RECORDS):
            message = consumer.poll(30)
            self.assertIsNotNone(message, f'{len(read)} records, then silence')
            self.assertIsNone(message.error())
            read.append(message.value())

        consumer.close()
        self.assertEqual(read, RECORDS)

    def test_kafka_python_writes_and_reads(self):
        self.server_topic('pure')
        config = {
            'bootstrap_servers': self.brokers.split(','),
            'security_protocol': 'SSL',
            'ssl_cafile': self.ca_file,
        }

        producer = kafka.KafkaProducer(**config)
        for value in RECORDS:
            producer.send('pure', value, partition=0)
        producer.flush(60)
        producer.close()

        consumer = kafka.KafkaConsumer(
            'pure', auto_offset_reset='earliest', consumer_timeout_ms=20000, **config
        )
        read = []
        for message in consumer:
            read.append(message.value)
            if len(read) == len(RECORDS):
                break

        consumer.close()
        self.assertEqual(read, RECORDS)

    def test_openssl_verifies_the_address_in_both_versions_of_tls(self):
        for broker in self.brokers.split(','):
            for version in ('-tls1_2', '-tls1_3'):
                result = openssl(
                    's_client',
                    '-connect',
                    broker,
                    version,
                    '-CAfile',
                    self.ca_file,
                    '-verify_return_error',
                    '-verify_ip',
                    broker.split(':')[0],
                    '-brief',
                    input=b'',
                )
                self.assertIn(b'Verification: OK', result.stderr + result.stdout)
        old = openssl(
            's_client',
            '-connect',
            self.brokers.split(',')[0],
            '-tls1_1',
            '-cipher',
            'ALL:@SECLEVEL=0',
            input=b'',
        )
        self.assertNotEqual(old.returncode, 0)

    def test_a_client_that_does_not_trust_the_ca_fails(self):
        untrusting = self.kcat('-L', '-m', '5', ssl_ca_location=self.client_certificate.certificate)
        self.assertNotEqual(untrusting.returncode, 0)
        self.assertIn(b'certificate verify failed', untrusting.stderr)

    def test_the_inter_broker_listener_is_closed_to_clients(self):
        inner = self.brokers.split(',')[0].rsplit(':', 1)[0] + ':9095'
        known = self.kcat(
            '-L',
            '-m',
            '5',
            bootstrap_servers=inner,
            ssl_certificate_location=self.client_certificate.certificate,
            ssl_key_location=self.client_certificate.key,
        )
        self.assertNotEqual(known.returncode, 0)

    def test_security_files_are_private(self):
        for path in pathlib.Path(self.data_dir, 'security').rglob('*'):
            self.assertEqual(path.stat().st_mode & 0o077, 0, path)


class RequiredCertificates(unittest.TestCase):
    def test_an_mtls_only_cluster_works_and_requires_a_client_certificate(self):
        with (
            Folder() as data_dir,
            Folder() as folder,
            Server('--preset', 'dev', '--data-dir', data_dir, '--listeners', 'mtls') as server,
        ):
            self.assertEqual(list(server.ready['listeners']), ['mtls'])
            self.assertTrue(all(address.endswith(':9094') for address in server.bootstrap.split(',')))

            config = {
                'bootstrap.servers': server.bootstrap,
                'security.protocol': 'ssl',
                'ssl.ca.location': server.ready['ca'],
            }
            with self.assertRaises(confluent_kafka.KafkaException):
                confluent_kafka.Producer(config).list_topics(timeout=3)

            own = Certificates(data_dir, folder, '/CN=app')
            config.update({'ssl.certificate.location': own.certificate, 'ssl.key.location': own.key})
            self.assertEqual(len(confluent_kafka.Producer(config).list_topics(timeout=30).brokers), 3)


class NodeCertificates(unittest.TestCase):
    def test_a_ca_that_is_trusted_for_clients_cannot_vouch_for_a_node(self):
        with Folder() as other, Folder() as own:
            for folder in other, own:
                with Server('--preset', 'single', '--data-dir', folder, '--listeners', 'mtls'):
                    pass

            ca_bundle = ''.join(
                pathlib.Path(folder, 'security/ca.pem').read_text() for folder in (own, other)
            )
            trusted = pathlib.Path(
                own, 'security/client-cas.pem'
            )  # As in a cluster that an AWS account manages.
            trusted.touch(0o600)
            trusted.write_text(ca_bundle)
            client = Certificates(other, other, '/CN=app')

            with Server('--data-dir', own) as server:

                def is_served(certificate, key):
                    context = ssl.create_default_context(cafile=server.ready['ca'])
                    context.load_cert_chain(certificate, key)
                    address = first_address(server.ready['listeners']['mtls'])

                    try:
                        with context.wrap_socket(
                            socket.create_connection(address, 60), server_hostname=address[0]
                        ) as connection:
                            connection.sendall(request(18, 0, 1, b''))
                            return bool(connection.recv(4))
                    except (ConnectionError, ssl.SSLError):
                        return False

                self.assertTrue(is_served(client.certificate, client.key))
                self.assertTrue(is_served(f'{own}/security/broker-1.pem', f'{own}/security/broker-1.key'))
                self.assertFalse(
                    is_served(f'{other}/security/broker-1.pem', f'{other}/security/broker-1.key')
                )


if __name__ == '__main__':
    unittest.main()
