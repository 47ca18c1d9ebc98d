"""Runs a cluster of real Apache Kafka brokers with racks, an authorizer and three client listeners.

Each broker has its own loopback address. Port 9092 is PLAINTEXT, 9094 is mutual TLS, and 9096 is SASL_SSL
with SCRAM and PLAIN.
"""

import contextlib
import pathlib
import subprocess

from harness import apache_kafka
from harness.server import Folder, die_with_parent
from harness.waiting import attempts

KRAFT_3 = 'server-3.9.2'
ZOOKEEPER_2 = 'server-2.8.2'
TIERED = f'tiered-{apache_kafka.VERSION}'
apache_kafka.OPTIONAL_ARTIFACTS.update(
    {
        TIERED: [
            f'org.apache.kafka:kafka_2.13:{apache_kafka.VERSION}',
            f'org.apache.kafka:kafka-storage:{apache_kafka.VERSION}:test',
        ],
        KRAFT_3: ['org.apache.kafka:kafka_2.13:3.9.2'],
        ZOOKEEPER_2: ['org.apache.kafka:kafka_2.13:2.8.2'],
    }
)

PLAINTEXT, MUTUAL_TLS, SASL_SSL = 9092, 9094, 9096
USER, PASSWORD, STORE_PASSWORD = 'alice', 'alice-secret', 'store-secret'
LOGIN_MODULES = 'org.apache.kafka.common.security'


def write_properties(path, settings):
    pathlib.Path(path).write_text(''.join(f'{key}={value}\n' for key, value in settings.items()))
    return str(path)


class ApacheCluster:
    """`with ApacheCluster(version, racks) as cluster:` starts one broker per rack and waits until all of them
    listen.
    """

    java_options = ('-Xmx512m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1')

    def __init__(
        self,
        version=apache_kafka.VERSION,
        racks=('use1-az1', 'use1-az2', 'use1-az4'),
        network='127.202.0',
        settings=None,
    ):
        self.version, self.settings = version, settings or {}
        self.racks = dict(enumerate(racks, 1))
        self.hosts = {node: f'{network}.{node}' for node in self.racks}
        self.processes = {}
        self.cleanup = self.folder = None

    def __enter__(self):
        with contextlib.ExitStack() as cleanup:
            self.folder = pathlib.Path(cleanup.enter_context(Folder()))
            cleanup.callback(lambda: [self.kill(node) for node in list(self.processes)])

            self.issue_certificates()
            for node in self.racks:
                write_properties(self.folder / f'{node}.properties', self.node_settings(node))

            if self.version == ZOOKEEPER_2:
                self.spawn(
                    'zookeeper',
                    'org.apache.zookeeper.server.ZooKeeperServerMain',
                    write_properties(
                        self.folder / 'zoo.cfg',
                        {
                            'dataDir': self.folder / 'zookeeper',
                            'clientPortAddress': self.hosts[1],
                            'clientPort': 2181,
                            'admin.enableServer': 'false',
                        },
                    ),
                )
                self.await_port('zookeeper', (self.hosts[1], 2181))
            else:
                self.format_storage()

            self.start(*self.racks)
            apache_kafka.tool(
                self.bootstrap(),
                'kafka.admin.ConfigCommand',
                '--alter',
                '--entity-type',
                'users',
                '--entity-name',
                USER,
                '--add-config',
                f'SCRAM-SHA-512=[password={PASSWORD}]',
            )

            self.cleanup = cleanup.pop_all()
        return self

    def __exit__(self, *_):
        self.cleanup.close()

    def bootstrap(self, port=PLAINTEXT):
        return ','.join(f'{host}:{port}' for host in self.hosts.values())

    def start(self, *nodes):
        for node in nodes:
            self.spawn(node, 'kafka.Kafka', self.folder / f'{node}.properties')
        for node in nodes:
            self.await_port(node, (self.hosts[node], SASL_SSL))

    def kill(self, node):
        process = self.processes.pop(node)
        process.kill()
        process.wait()

    def client_file(self, kind):
        """Writes a Java client.properties file. `kind` is plaintext, scram, plain,
        mtls-pem or mtls-pkcs12.
        """
        trust = {
            'ssl.truststore.location': self.folder / 'trust.jks',
            'ssl.truststore.password': STORE_PASSWORD,
        }

        def sasl(mechanism, module):
            return {
                'bootstrap.servers': self.bootstrap(SASL_SSL),
                'security.protocol': 'SASL_SSL',
                'sasl.mechanism': mechanism,
                **trust,
                'sasl.jaas.config': f'{LOGIN_MODULES}.{module} required \\\n  username="{USER}" \\\n  '
                f'password="{PASSWORD}";',
            }

        tls = {'bootstrap.servers': self.bootstrap(MUTUAL_TLS), 'security.protocol': 'SSL'}
        return write_properties(
            self.folder / f'{kind}.properties',
            {
                'plaintext': {'bootstrap.servers': self.bootstrap()},
                'scram': sasl('SCRAM-SHA-512', 'scram.ScramLoginModule'),
                'plain': sasl('PLAIN', 'plain.PlainLoginModule'),
                'mtls-pem': {
                    **tls,
                    'ssl.truststore.type': 'PEM',
                    'ssl.truststore.location': self.folder / 'ca.crt',
                    'ssl.keystore.type': 'PEM',
                    'ssl.keystore.location': self.folder / 'client.pem',
                },
                'mtls-pkcs12': {
                    **tls,
                    **trust,
                    'ssl.keystore.type': 'PKCS12',
                    'ssl.keystore.location': self.folder / 'client.p12',
                    'ssl.keystore.password': STORE_PASSWORD,
                },
            }[kind],
        )

    def issue_certificates(self):
        def run(command):
            subprocess.run(command.split(), cwd=self.folder, check=True, capture_output=True)

        request = 'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2'
        run(f'{request} -subj /CN=ca -keyout ca.key -out ca.crt')
        names = ','.join(f'IP:{host}' for host in self.hosts.values())
        for name in ('broker', 'client'):
            run(
                f'{request} -subj /CN={name} -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE '
                f'-addext subjectAltName={names} '
                f'-keyout {name}.key -out {name}.crt'
            )
            run(
                f'openssl pkcs12 -export -in {name}.crt -inkey {name}.key -out {name}.p12 -passout '
                f'pass:{STORE_PASSWORD}'
            )
        (self.folder / 'client.pem').write_text(
            (self.folder / 'client.key').read_text() + (self.folder / 'client.crt').read_text()
        )
        run(
            'keytool -importcert -noprompt -alias ca -file ca.crt -storetype JKS -keystore trust.jks '
            f'-storepass {STORE_PASSWORD}'
        )

    def node_settings(self, node):
        host, replicas = self.hosts[node], min(3, len(self.racks))
        clients = f'PLAINTEXT://{host}:{PLAINTEXT},SSL://{host}:{MUTUAL_TLS},SASL_SSL://{host}:{SASL_SSL}'
        internal = ('offsets.topic', 'transaction.state.log', 'share.coordinator.state.topic')

        if self.version == ZOOKEEPER_2:
            mode = {
                'broker.id': node,
                'listeners': clients,
                'zookeeper.connect': f'{self.hosts[1]}:2181',
                'zookeeper.connection.timeout.ms': 60_000,
                'authorizer.class.name': 'kafka.security.authorizer.AclAuthorizer',
            }
        else:
            mode = {
                'node.id': node,
                'listeners': f'{clients},CONTROLLER://{host}:9093',
                'process.roles': 'broker,controller',
                'controller.listener.names': 'CONTROLLER',
                'initial.broker.registration.timeout.ms': 600_000,
                'listener.security.protocol.map': 'CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,'
                'SASL_SSL:SASL_SSL',
                'controller.quorum.voters': ','.join(
                    f'{voter}@{address}:9093' for voter, address in self.hosts.items()
                ),
                'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
            }

        return {
            **mode,
            'advertised.listeners': clients,
            'broker.rack': self.racks[node],
            'log.dirs': self.folder / f'data-{node}',
            'default.replication.factor': replicas,
            'super.users': 'User:ANONYMOUS',
            'allow.everyone.if.no.acl.found': 'true',
            **{f'{topic}.replication.factor': replicas for topic in internal},
            **{f'{topic}.num.partitions': 3 for topic in internal},
            **{f'{topic}.min.isr': 1 for topic in internal[1:]},
            'group.initial.rebalance.delay.ms': 0,
            'log.cleaner.dedupe.buffer.size': 4 << 20,
            'ssl.client.auth': 'required',
            'ssl.keystore.type': 'PKCS12',
            'ssl.keystore.location': self.folder / 'broker.p12',
            'ssl.keystore.password': STORE_PASSWORD,
            'ssl.truststore.location': self.folder / 'trust.jks',
            'ssl.truststore.password': STORE_PASSWORD,
            'sasl.enabled.mechanisms': 'SCRAM-SHA-512,PLAIN',
            'listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config': (
                f'{LOGIN_MODULES}.scram.ScramLoginModule required;'
            ),
            'listener.name.sasl_ssl.plain.sasl.jaas.config': f'{LOGIN_MODULES}.plain.PlainLoginModule '
            f'required user_{USER}="{PASSWORD}";',
            **self.settings,
        }

    def format_storage(self):
        for node in self.racks:
            self.spawn(
                node,
                'kafka.tools.StorageTool',
                'format',
                '-t',
                'MkU3OEVBNTcwNTJENDM2Qg',
                '-c',
                self.folder / f'{node}.properties',
            )
        for node in self.racks:
            assert self.processes.pop(node).wait(apache_kafka.START_SECONDS) == 0, self.log(node)

    def spawn(self, name, *arguments):
        with open(self.folder / f'{name}.log', 'ab') as log:
            self.processes[name] = subprocess.Popen(
                ['java', *self.java_options, '-cp', f'{apache_kafka.FOLDER / self.version}/*', *arguments],
                cwd=self.folder,
                stdout=log,
                stderr=log,
                preexec_fn=die_with_parent,
            )

    def await_port(self, name, address):
        for _ in attempts(lambda: self.log(name), apache_kafka.START_SECONDS):
            assert self.processes[name].poll() is None, self.log(name)
            if apache_kafka.is_listening(address):
                return

    def log(self, name):
        return (self.folder / f'{name}.log').read_text()[-3000:]


class TieredApacheCluster(ApacheCluster):
    """Uses LocalTieredStorage, the remote store in a folder that Apache Kafka's own tests use. Call
    apache_kafka.missing(TIERED) first.
    """

    def __init__(self, **options):
        super().__init__(TIERED, **options)

    def node_settings(self, node):
        return {
            'remote.log.storage.system.enable': 'true',
            'rsm.config.dir': self.folder / 'remote',
            'remote.log.storage.manager.class.name': (
                'org.apache.kafka.server.log.remote.storage.LocalTieredStorage'
            ),
            'remote.log.metadata.manager.listener.name': 'PLAINTEXT',
            'rlmm.config.remote.log.metadata.topic.num.partitions': 3,
            'rlmm.config.remote.log.metadata.topic.replication.factor': 1,
            'rlmm.config.remote.log.metadata.topic.min.isr': 1,
            'remote.log.manager.task.interval.ms': 500,
            'log.retention.check.interval.ms': 500,
            'log.initial.task.delay.ms': 500,
            'log.segment.delete.delay.ms': 0,
            **super().node_settings(node),
        }
