"""save_home.py NAME: adds a home folder of the build in RIPARIUM_BIN to tests/data/saved_homes.

It needs a display, and opens the window once. See tests/data/README.md.
"""

import json
import os
import pathlib
import subprocess
import sys
import tarfile

from harness import apache_kafka, registries, saved_home
from harness.aws import PLAIN, Account, provisioned
from harness.saved_home import HOME, PASSWORD, SECONDS
from harness.server import BIN, CTL, Folder, Server, ripariumctl, run_cli
from harness.waiting import until

FOREVER = 2**31 - 1
SHOP = f"""name: shop
preset: ha
listeners: {{plaintext: true, tls: true, scram: true}}
schema_registry: true
connect_workers: 1
sql_servers: 1
broker_config:
  log.retention.ms: -1
  offsets.retention.minutes: {FOREVER}
  transactional.id.expiration.ms: {FOREVER}
  offsets.topic.num.partitions: 2
  transaction.state.log.num.partitions: 2
  share.coordinator.state.topic.num.partitions: 2
topics:
  - {{name: orders, partitions: 2}}
  - {{name: moving, partitions: 2, replication_factor: 2, config: {{min.insync.replicas: 1}}}}
  - {{name: lines, partitions: 1}}
  - {{name: readings, partitions: 1}}
  - {{name: streams-lines, partitions: 1}}
  - {{name: streams-counts, partitions: 1}}
"""
STACK = """Resources:
  Invoices: {Type: 'AWS::S3::Bucket', Properties: {BucketName: invoices}}
  Jobs: {Type: 'AWS::SQS::Queue', Properties: {QueueName: jobs}}
Outputs:
  Bucket: {Value: !Ref Invoices}
"""
CLIENTS = """
import sys
from confluent_kafka import Consumer, Producer
servers = {'bootstrap.servers': sys.argv[1]}
producer = Producer({**servers, 'transactional.id': 'checkout'})
producer.init_transactions()
for number in range(12):
    producer.begin_transaction()
    producer.produce('orders', f'{{"total": {number}}}', f'k{number % 4}', headers={'n': str(number)})
    producer.flush()
    producer.commit_transaction() if number % 3 else producer.abort_transaction()
for protocol in 'classic', 'consumer':
    consumer = Consumer({**servers, 'group.id': protocol, 'group.protocol': protocol, 'auto.offset.reset': 'earliest'})
    consumer.subscribe(['orders'])
    assert len(consumer.consume(3, 120)) == 3
    consumer.close()
"""


def add_records_and_groups(shop):
    subprocess.run(
        [sys.executable, '-c', CLIENTS, shop.bootstrap], env=registries.python_environment(), check=True
    )

    shop.ctl('config', 'set', 'group', 'share', 'share.auto.offset.reset=earliest')
    share = 'org.apache.kafka.tools.consumer.ConsoleShareConsumer'
    options = '--group', 'share', '--topic', 'orders', '--max-messages', '5'
    subprocess.run(apache_kafka.java(share, '--bootstrap-server', shop.bootstrap, *options), check=True)

    shop.ctl('produce', 'streams-lines', stdin='under glass\n')
    with Folder() as state:
        command = apache_kafka.java('WordCount', shop.bootstrap, 'streams', state, 'group.protocol=streams')
        with subprocess.Popen(command, stdin=subprocess.PIPE, text=True) as application:
            until(lambda: shop.ctl('consume', 'streams-counts', '--read-committed'), 'the counts', SECONDS)
            application.communicate('close\n')

    tiering = 'remote.storage.enable=true', 'segment.bytes=1048576', 'local.retention.bytes=1'
    shop.ctl('topic', 'create', 'events', '-p', '1', '-r', '1', *(f'--config={it}' for it in tiering))
    add_one_segment(shop)


def add_one_segment(shop):
    """Encrypted data does not compress, so the segment is rolled by time."""
    shop.ctl('topic', 'alter', 'events', '-c', 'segment.ms=1000')
    for number in range(SECONDS):
        shop.ctl('produce', 'events', stdin=f'event {number}\n')
        if ' remote ' in shop.ctl('topic', 'segments', 'events'):
            break
    shop.ctl('topic', 'alter', 'events', '--delete-config', 'segment.ms')


def add_services(shop):
    for version in '', ', {"name": "unit", "type": "string", "default": "C"}':
        fields = f'{{"name": "degrees", "type": "int"}}{version}'
        pathlib.Path('reading.avsc').write_text(
            f'{{"type": "record", "name": "Reading", "fields": [{fields}]}}'
        )
        shop.ctl('schema', 'register', 'readings-value', 'reading.avsc')
        shop.ctl('produce', 'readings', '--value-subject', 'readings-value', stdin='{"degrees": 21}\n')

    pathlib.Path('lines.txt').write_text('one\ntwo\n')
    source = 'connector.class=FileStreamSource', f'file={HOME}/lines.txt', 'topic=lines'
    source += ('value.converter=org.apache.kafka.connect.storage.StringConverter',)
    shop.ctl('connector', 'create', 'lines', *(f'--config={it}' for it in source))
    until(lambda: 'position' in shop.ctl('connector', 'offsets', 'lines'), 'the offsets', SECONDS)

    statements = """SET 'auto.offset.reset'='earliest';
        CREATE STREAM orders (k STRING KEY, total INT) WITH (KAFKA_TOPIC='orders', VALUE_FORMAT='JSON');
        CREATE TABLE totals AS SELECT k, SUM(total) AS total FROM orders GROUP BY k;"""
    shop.ctl('sql', stdin=statements)
    until(lambda: shop.ctl('consume', 'TOTALS'), 'the table', SECONDS)


def secure(shop):
    shop.ctl('user', 'create', 'alice', '--password-stdin', stdin=PASSWORD)
    for resource in ['--topic', '*'], ['--group', '*'], ['--cluster']:
        shop.ctl('acl', 'allow', '--principal', 'User:alice', '--operation', 'all', *resource)
    shop.ctl('acl', 'deny', '--principal', 'User:mallory', '--operation', 'read', '--topic', 'orders')
    shop.ctl('quota', 'set', '--user', 'alice', 'producer_byte_rate=1048576')
    shop.ctl('certificate', 'issue', '--name', 'CN=former', '--out', 'former')
    shop.ctl('certificate', 'revoke', '--name', 'CN=former', '--yes')
    shop.ctl('cluster', 'key', 'rotate', '--master-key', 'shop.key')
    shop.ctl('config', 'set', '--rolling', 'allow.everyone.if.no.acl.found=false')
    shop.ctl('cluster', 'listeners', 'tls,scram')

    login = (
        'security.protocol=SASL_SSL',
        'sasl.mechanism=SCRAM-SHA-512',
        f'ssl.ca.location={shop.ready["ca"]}',
    )
    options = '--read-write', '--username', 'alice', '--password-stdin', *(f'-X{it}' for it in login)
    ripariumctl('context', 'create', 'shop', '-b', shop.ready['listeners']['scram'], *options, stdin=PASSWORD)
    ripariumctl('context', 'create', 'prod', '-b', '127.0.0.1:19092', '--production')


def add_settings():
    for target in ['-d', 'shop.data'], ['-d', 'lab'], ['--context', 'shop']:
        ripariumctl(
            'template', 'save', 'order', '--topic', 'orders', '--value', '{"id": "{{uuid}}"}', *target
        )
    for target in ['-d', 'shop.data'], ['--context', 'shop']:
        alarm = '--metric', 'SumOffsetLag', '--group', 'classic', '--above', '1000', '--periods', '3'
        ripariumctl('alarm', 'create', 'late', *alarm, *target)


def kill_when(probe, *words):
    with subprocess.Popen([CTL, *words]) as process:
        until(probe, ' '.join(words), SECONDS)
        process.kill()


def leave_work_unfinished(shop, lab):
    def copied():
        return run_cli('consume', 'orders', '-d', 'lab', code=None).stdout.count('\n') == 8

    kill_when(copied, 'copy', '--from', 'shop.data', '--to', 'lab', '--topic', 'orders', '--follow')
    shop.ctl('produce', 'orders', '--key', 'k0', stdin='{"total": 100}\n')

    # A throttle lets the first fetch through, so each partition needs several batches.
    lab.ctl('topic', 'create', 'moving', '-p', '2', '-r', '1')
    for cluster, target, factor in (lab, ['-d', 'lab'], '2'), (shop, ['--context', 'shop'], '3'):
        for _ in range(3):
            cluster.ctl('produce', 'moving', stdin='x\n' * 4)
        plan = ripariumctl('reassign', 'plan', '-r', factor, '-t', 'moving', '-o', 'json', *target)
        pathlib.Path('plan.json').write_text(plan)
        words = 'reassign', 'execute', 'plan.json', '--yes', '--throttle', '1B/s', '--moves-per-broker', '1'

        def has_started(target=target):
            return 'moving' in ripariumctl('reassign', 'list', *target)

        kill_when(has_started, *words, *target)
    lab.ctl('reassign', 'pause')


def fill_account(account):
    account.create('orders', Provisioned=provisioned(**PLAIN))
    account.service_role()
    account.secret('app', 'app', PASSWORD)

    stacks = account.client('cloudformation')
    stacks.create_stack(StackName='shop', TemplateBody=STACK)
    until(
        lambda: stacks.describe_stacks()['Stacks'][0]['StackStatus'] == 'CREATE_COMPLETE',
        'the stack',
        SECONDS,
    )
    account.client('s3').put_object(Bucket='invoices', Key='1.txt', Body=b'paid')


def fill_home():
    pathlib.Path('shop.yaml').write_text(SHOP)
    shop = Server('shop.yaml', '--master-key', 'shop.key', '--tiered-storage')
    shop.ready_seconds = SECONDS

    with shop, Server('--preset', 'dev', '--data-dir', 'lab') as lab:
        add_records_and_groups(shop)
        add_services(shop)
        secure(shop)
        add_settings()
        print('Follow the steps for the window in tests/data/README.md, and quit it.', flush=True)
        subprocess.run([BIN / 'riparium', 'shop.yaml'], check=True)
        leave_work_unfinished(shop, lab)

    with Account(str(HOME / 'account')) as account:
        fill_account(account)


def archived(member):
    """Each start of the emulator writes its own code again."""
    if member.name == 'account/aws-emulator/run':
        return None
    member.uid, member.gid, member.uname, member.gname = 0, 0, '', ''
    return member


def save_views(archive):
    with saved_home.empty_home():
        saved_home.unpack(archive)
        views = saved_home.stopped_views()
        with saved_home.running() as servers:
            views.update(saved_home.running_views(*servers))
    saved_home.views_file(archive).write_text(json.dumps(views, indent=1) + '\n')


def main(name):
    archive = saved_home.ARCHIVES / f'{name}.tar.xz'
    with saved_home.empty_home():
        fill_home()
        with tarfile.open(archive, 'x:xz') as files:
            for entry in sorted(os.listdir()):
                files.add(entry, filter=archived)
    save_views(archive)


if __name__ == '__main__':
    main(*sys.argv[1:])
