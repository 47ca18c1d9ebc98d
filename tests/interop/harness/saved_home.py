"""Runs what a saved home folder holds, and collects what users see of it. See tests/data/README.md."""

import contextlib
import fcntl
import json
import os
import pathlib
import shutil
import tarfile

from harness import aws_emulator, kafka_connect, streaming_sql
from harness.aws import Account
from harness.server import ROOT, Server, ripariumctl
from harness.waiting import until

ARCHIVES = ROOT / 'tests/data/saved_homes'
# Stored files name their folder, and some are named after it. So every home has this path.
HOME = pathlib.Path('/tmp/riparium-saved-home')
PASSWORD = 'protects-nothing'
ALARM_KEYS = 'MetricName', 'ComparisonOperator', 'Threshold', 'EvaluationPeriods'
GROUPS = 'classic', 'consumer', 'share', 'streams'
TOPICS = 'orders', 'events', 'lines', 'readings'
SECONDS = 300


@contextlib.contextmanager
def empty_home():
    """Makes HOME the current folder and the home of all commands, while other test runs wait."""
    cache = aws_emulator.cache_home()
    kafka_connect.install()
    streaming_sql.install()

    lock = os.open(HOME.parent, os.O_RDONLY)
    fcntl.flock(lock, fcntl.LOCK_EX)
    shutil.rmtree(HOME, ignore_errors=True)
    HOME.mkdir(0o700)
    os.environ.update(
        HOME=str(HOME),
        XDG_CONFIG_HOME=str(HOME / '.config'),
        XDG_STATE_HOME=str(HOME / '.local/state'),
        XDG_DATA_HOME=str(HOME / '.local/share'),
        XDG_CACHE_HOME=cache,
    )
    try:
        with contextlib.chdir(HOME):
            yield
    finally:
        shutil.rmtree(HOME)
        os.close(lock)


def views_file(archive):
    return archive.with_name(archive.name.replace('.tar.xz', '.json'))


def unpack(archive):
    """Approvals belong to one copy of a folder, so they are granted again as after a restore."""
    with tarfile.open(archive) as files:
        for member in files:
            member.uid, member.gid = os.getuid(), os.getgid()
        files.extractall(HOME, numeric_owner=True)
    for path in 'shop.yaml', 'account':
        ripariumctl('approval', 'grant', path, '--yes')


@contextlib.contextmanager
def running():
    """Starts the two clusters and the account."""
    shop = Server('shop.yaml', '--master-key', 'shop.key')
    shop.ready_seconds = SECONDS
    with shop, Server('--data-dir', 'lab'), Account(str(HOME / 'account')) as account:
        yield shop, account


def only(row, *keys):
    return {key: row[key] for key in keys}


def json_of(*words):
    """Returns the JSON values that a command prints."""
    text, values = ripariumctl(*words, '-o', 'json').strip(), []
    while text:
        value, end = json.JSONDecoder().raw_decode(text)
        values.append(value)
        text = text[end:].lstrip()
    return values


def stopped_views():
    """Old log lines expire when the cluster starts."""
    return {'log': json_of('logs', '--level', 'warn', '--tail', '5', '-d', 'shop.data')}


def last_saved_events(shop):
    """Returns the last event of each type in the first run. The oldest ones make room for this run's."""
    events = [json.loads(line) for line in shop.ctl('cluster', 'events', '--all').splitlines()]
    stop = [(it['event'], it.get('state')) for it in events].index(('cluster_state_changed', 'stopped'))
    return {it['event']: it for it in events[stop - 1000 : stop]}


def settings_views(*target):
    """What local clusters and contexts both store."""
    plan = json_of('reassign', 'list', *target)[0].get('plan')
    return {
        'templates': [it for it in json_of('template', 'list', *target)[0] if not it['built_in']],
        'alarms': {
            it['AlarmName']: only(it['Trigger'], *ALARM_KEYS) for it in json_of('alarm', 'list', *target)
        },
        'plan': plan and only(plan, 'started_ms', 'state', 'limits', 'moves'),
    }


def shop_views(shop):
    def show(*words):
        return json_of(*words, '-d', 'shop.data')

    def table():
        with contextlib.suppress(AssertionError):  # The query first restores its state.
            return {row['K']: row['TOTAL'] for row in show('sql', '-e', 'SELECT * FROM totals;')}

    # The last record was written after the servers had stopped, or just before.
    until(lambda: (table() or {}).get('k0', 0) > 100, 'the table', SECONDS)
    until(lambda: 'running' in shop.ctl('connector', 'list'), 'the connector', SECONDS)
    [status], [keys] = show('status'), show('cluster', 'key', 'list', '--master-key', 'shop.key')
    return {
        **settings_views('-d', 'shop.data'),
        'cluster': only(status['cluster'], 'name', 'cluster_id', 'bootstrap'),
        'topic IDs': {it['name']: it['id'] for it in status['topics']},
        'dump': show('dump'),
        'events': last_saved_events(shop),
        'keys': [only(it, 'key', 'created_ms') for it in keys],
        'revoked certificates': [it for it in show('certificate', 'list')[0] if it['revoked']],
        'remote segment': show('topic', 'segments', 'events')[0][0],
        'transactions': show('transaction', 'list'),
        'connector offsets': show('connector', 'offsets', 'lines'),
        'table': table(),
        'groups': {name: show('group', 'describe', name) for name in GROUPS},
        'records': {topic: show('consume', topic, '--read-committed') for topic in TOPICS},
    }


def account_views(account):
    def without_metadata(response):
        del response['ResponseMetadata']
        return json.loads(json.dumps(response, default=str))

    stacks, s3 = account.client('cloudformation'), account.client('s3')
    return {
        'stacks': without_metadata(stacks.describe_stacks()),
        'stack resources': without_metadata(stacks.describe_stack_resources(StackName='shop')),
        'object': s3.get_object(Bucket='invoices', Key='1.txt')['Body'].read().decode(),
        'msk clusters': without_metadata(account.kafka.list_clusters_v2()),
        'iam roles': without_metadata(account.client('iam').list_roles()),
        'secret': account.client('secretsmanager').get_secret_value(SecretId='app')['SecretString'],
    }


def running_views(shop, account):
    return {
        'shop': shop_views(shop),
        'lab': {**settings_views('-d', 'lab'), 'records': json_of('consume', 'orders', '-d', 'lab')},
        'contexts': json_of('context', 'list'),
        'context shop': settings_views('--context', 'shop'),
        'account': account_views(account),
    }
