"""Downloads Apache Kafka's jars from Maven Central into build/ and runs its tools. As a script, it prints the
jar folder.
"""

import atexit
import contextlib
import os
import pathlib
import shutil
import socket
import subprocess
import sys
from urllib.parse import quote_plus, unquote_plus

from harness.peer import Peer
from harness.server import Folder, die_with_parent
from harness.waiting import until

VERSION = '4.3.1'
OLDER = '3.9.2'
NEWEST_CLIENT = '4.4.0'
PEERS = pathlib.Path(__file__).resolve().parents[1] / 'peers'
FOLDER = PEERS.parents[2] / 'build/apache-kafka'
JARS = FOLDER / VERSION
JUNIT = 'junit'
AWS = 'aws'
ARTIFACTS = {  # Maps a folder to its Maven artifacts. Their dependencies are downloaded too.
    VERSION: [
        f'org.apache.kafka:{part}:{VERSION}'
        for part in ('kafka_2.13', 'kafka-tools', 'kafka-streams', 'connect-runtime', 'connect-file')
    ],
    OLDER: [f'org.apache.kafka:kafka-clients:{OLDER}'],
    NEWEST_CLIENT: [f'org.apache.kafka:kafka-clients:{NEWEST_CLIENT}'],
    AWS: ['software.amazon.msk:aws-msk-iam-auth:2.4.0', 'software.amazon.awssdk:kafka:2.57.11'],
    JUNIT: ['org.junit.platform:junit-platform-console-standalone:6.1.3'],
}
# Like ARTIFACTS, but downloaded only when a slow test or a benchmark calls missing().
OPTIONAL_ARTIFACTS = {}

START_SECONDS = 180
HOSTS = []


def pom(folder):
    def elements(artifact):
        return ''.join(
            f'<{tag}>{value}</{tag}>'
            for tag, value in zip(('groupId', 'artifactId', 'version', 'classifier'), artifact.split(':'))
        )

    parts = ''.join(
        f'<dependency>{elements(part)}</dependency>\n' for part in {**ARTIFACTS, **OPTIONAL_ARTIFACTS}[folder]
    )
    return f"""<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion><groupId>riparium</groupId><artifactId>kafka</artifactId><version>1</version>
  <dependencies>{parts}</dependencies>
</project>
"""


def missing(folder=VERSION):
    """Downloads the jars of an ARTIFACTS folder if needed. Returns the reason why they are unavailable, or
    None.
    """
    for program in ('java', 'mvn'):
        if not shutil.which(program):
            return f'{program} is not installed'

    jars, expected = FOLDER / folder, pom(folder)
    complete = jars / 'complete.xml'
    if complete.exists() and complete.read_text() == expected:
        return None

    shutil.rmtree(jars, ignore_errors=True)  # It may have the jars of other versions.
    jars.mkdir(parents=True)
    (jars / 'pom.xml').write_text(expected)
    done = subprocess.run(
        [
            'mvn',
            '-q',
            '-B',
            '-f',
            str(jars / 'pom.xml'),
            'dependency:copy-dependencies',
            f'-DoutputDirectory={jars}',
        ],
        capture_output=True,
        text=True,
        timeout=400,
        check=False,
    )
    if done.returncode != 0:
        return 'Maven could not get the jars: ' + done.stdout[-800:]

    complete.write_text(expected)
    return None


def compile_java(classes, sources, jars=(), options=()):
    """Compiles with the jdk.compiler module, so that javac need not be installed."""
    done = subprocess.run(
        [
            'java',
            '-XX:TieredStopAtLevel=1',
            '--module',
            'jdk.compiler/com.sun.tools.javac.Main',
            '-d',
            classes,
            '-cp',
            ':'.join(map(str, [*JARS.glob('*.jar'), *jars])),
            *options,
            *sources,
        ],
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr


def compiled():
    """Compiles peers/java if needed and returns the class folder."""
    classes, sources = FOLDER / 'classes', sorted((PEERS / 'java').glob('*.java'))
    if not classes.exists() or classes.stat().st_mtime < max(source.stat().st_mtime for source in sources):
        compile_java(classes, sources)
        os.utime(classes)
    return classes


def java(program, *args):
    """Returns the command line for a Kafka main class or for one in peers/java."""
    return [
        'java',
        '-Xmx512m',
        '-XX:+UseSerialGC',
        '-XX:TieredStopAtLevel=1',
        '-XX:-UsePerfData',
        '-cp',
        f'{compiled()}:{JARS}/*',
        program,
        *args,
    ]


def host():
    """Returns the JVM that this test process shares (peers/java/Host.java),
    and restarts it if it has exited.
    """
    if not HOSTS or HOSTS[-1].process.poll() is not None:
        HOSTS.append(Peer(*java('Host')))
        atexit.register(HOSTS[-1].close)
    return HOSTS[-1]


def run(program, *args, stdin=''):
    """Runs a Kafka tool and returns (exit code, stdout, stderr)."""
    code, stdout, stderr = host().call('tool', program, quote_plus(stdin), *args)
    return int(code), unquote_plus(stdout)[4:], unquote_plus(stderr)[4:]


def tool(bootstrap, name, *args, stdin=''):
    """Runs a Kafka tool that must succeed and returns its stdout."""
    program = name if name.startswith('kafka.') else f'org.apache.kafka.tools.{name}'
    code, stdout, stderr = run(program, '--bootstrap-server', bootstrap, *args, stdin=stdin)
    if code != 0:
        raise AssertionError(f'{name} {" ".join(args)}: {code} {stdout[-2000:]} {stderr[-2000:]}')
    return stdout


def start(*args, **options):
    """Starts a Kafka main class in a separate JVM, which exits with this process."""
    return subprocess.Popen(
        ['java', '-Xmx512m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-cp', f'{JARS}/*', *args],
        preexec_fn=die_with_parent,
        **options,
    )


def is_listening(address):
    with socket.socket() as probe:
        return probe.connect_ex(address) == 0


@contextlib.contextmanager
def broker(settings, address='127.201.0.1'):
    """Runs a single node of Apache Kafka with these settings, and yields its (host, port) once it listens."""
    internal = ('offsets.topic', 'transaction.state.log', 'share.coordinator.state.topic')
    with Folder() as folder, open(f'{folder}/log', 'wb') as log:
        settings = {
            'process.roles': 'broker,controller',
            'node.id': 1,
            'controller.quorum.voters': f'1@{address}:9093',
            'listeners': f'PLAINTEXT://{address}:9092,CONTROLLER://{address}:9093',
            'controller.listener.names': 'CONTROLLER',
            **{f'{topic}.replication.factor': 1 for topic in internal},
            **{f'{topic}.num.partitions': 3 for topic in internal},
            **{f'{topic}.min.isr': 1 for topic in internal[1:]},
            'log.dirs': f'{folder}/data',
            **settings,
        }

        file = pathlib.Path(folder, 'server.properties')
        file.write_text(''.join(f'{key}={value}\n' for key, value in settings.items()))

        formatted = start(
            'kafka.tools.StorageTool',
            'format',
            '-t',
            'MkU3OEVBNTcwNTJENDM2Qg',
            '-c',
            str(file),
            stdout=log,
            stderr=log,
        )
        assert formatted.wait(START_SECONDS) == 0, pathlib.Path(log.name).read_text()

        kafka = start('kafka.Kafka', str(file), stdout=log, stderr=log)
        try:

            def log_end():
                return pathlib.Path(log.name).read_text()[-3000:]

            until(lambda: kafka.poll() is not None or is_listening((address, 9092)), log_end, START_SECONDS)
            assert kafka.poll() is None, log_end()
            yield address, 9092
        finally:
            kafka.kill()
            kafka.wait()


def skip_or_fail(reason):
    """Exits because Kafka is unavailable: as skipped (77), or as failed in CI."""
    print(f'Apache Kafka cannot be used here: {reason}')
    sys.exit(1 if os.environ.get('CI') == 'true' else 77)


if __name__ == '__main__':
    reason = missing()
    if reason:
        sys.exit(reason)
    print(JARS)
