#!/usr/bin/env python3
"""Apache Kafka's jars, from Maven Central through Maven, kept under build/. Run alone it prints their folder."""
import atexit
import os
import pathlib
import shutil
import subprocess
import sys
from urllib.parse import quote_plus, unquote_plus

from peer import Peer

VERSION = '4.3.1'
OLDER = '3.9.2'
PEERS = pathlib.Path(__file__).resolve().parent / 'peers'
FOLDER = PEERS.parents[2] / 'build/apache-kafka'
JARS = FOLDER / VERSION
JUNIT = 'junit'
AWS = 'aws'
WANTED = {  # folder: what it holds beside that which those need
    VERSION: [f'org.apache.kafka:{part}:{VERSION}' for part in ('kafka_2.13', 'kafka-tools', 'kafka-streams', 'connect-runtime', 'connect-file')],
    OLDER: [f'org.apache.kafka:kafka-clients:{OLDER}'],
    AWS: ['software.amazon.msk:aws-msk-iam-auth:2.4.0', 'software.amazon.awssdk:kafka:2.50.2'],
    JUNIT: ['org.junit.platform:junit-platform-console-standalone:1.10.2']}

HOSTS = []


def pom(folder):
    parts = ''.join('<dependency><groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version></dependency>\n'.format(*part.split(':'))
                    for part in WANTED[folder])
    return f'''<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion><groupId>riparium</groupId><artifactId>kafka</artifactId><version>1</version>
  <dependencies>{parts}</dependencies>
</project>
'''


def missing(folder=VERSION):
    """Why Kafka, or what else WANTED names, cannot be had, or None when its jars are there."""
    for program in ('java', 'mvn'):
        if not shutil.which(program):
            return f'{program} is not installed'
    jars, wanted = FOLDER / folder, pom(folder)
    complete = jars / 'complete.xml'
    if complete.exists() and complete.read_text() == wanted:
        return None
    jars.mkdir(parents=True, exist_ok=True)
    (jars / 'pom.xml').write_text(wanted)
    done = subprocess.run(['mvn', '-q', '-B', '-f', str(jars / 'pom.xml'), 'dependency:copy-dependencies',
                           f'-DoutputDirectory={jars}'], capture_output=True, text=True, timeout=400, check=False)
    if done.returncode != 0:
        return 'Maven could not get the jars: ' + done.stdout[-800:]
    complete.write_text(wanted)
    return None


def compile_java(classes, sources, jars=()):
    """With the compiler that a Java runtime has too."""
    done = subprocess.run(['java', '-XX:TieredStopAtLevel=1', '--module', 'jdk.compiler/com.sun.tools.javac.Main', '-d', classes, '-cp',
                           ':'.join(map(str, [*JARS.glob('*.jar'), *jars])), *sources], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr


def compiled():
    """The folder with the classes of peers/java."""
    classes, sources = FOLDER / 'classes', sorted((PEERS / 'java').glob('*.java'))
    if not classes.exists() or classes.stat().st_mtime < max(source.stat().st_mtime for source in sources):
        compile_java(classes, sources)
        os.utime(classes)
    return classes


def java(program, *words):
    """The command line of one of Kafka's programs, or of one in peers/java."""
    return ['java', '-Xmx512m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData', '-cp', f'{compiled()}:{JARS}/*',
            program, *words]


def host():
    """The one Java machine of this test program, and another when that has died: peers/java/Host.java."""
    if not HOSTS or HOSTS[-1].process.poll() is not None:
        HOSTS.append(Peer(*java('Host')))
        atexit.register(HOSTS[-1].close)
    return HOSTS[-1]


def run(program, *words, given=''):
    """(exit code, what one of Kafka's own tools prints, what it complains of)"""
    code, written, complained = host().ask('tool', program, quote_plus(given), *words)
    return int(code), unquote_plus(written)[4:], unquote_plus(complained)[4:]


def tool(bootstrap, name, *words, given=''):
    """What a tool prints that must not fail."""
    program = name if name.startswith('kafka.') else f'org.apache.kafka.tools.{name}'
    code, written, complained = run(program, '--bootstrap-server', bootstrap, *words, given=given)
    if code != 0:
        raise AssertionError(f'{name} {" ".join(words)}: {code} {written[-2000:]} {complained[-2000:]}')
    return written


def skip_or_fail(reason):
    """Ends a test that needs Kafka: skipped (77), in CI failed."""
    print(f'Apache Kafka cannot be used here: {reason}')
    sys.exit(1 if os.environ.get('CI') == 'true' else 77)


if __name__ == '__main__':
    reason = missing()
    if reason:
        sys.exit(reason)
    print(JARS)
