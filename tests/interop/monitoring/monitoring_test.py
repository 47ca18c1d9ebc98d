"""Tests metrics, alarms, logs, the client list, request capture and fault rules against what real clients
measure.
"""

import gzip
import http.server
import json
import pathlib
import queue
import socket
import statistics
import struct
import subprocess
import threading
import time
import unittest

import confluent_kafka
import kafka
from kafka.record.default_records import DefaultRecordBatchBuilder

from harness.control import ctl
from harness.raw_client import TIMEOUT, RawConnection, ctl_output, encode_string
from harness.server import CTL, Folder, Server, serve
from harness.waiting import until


def json_lines(folder, *args):
    return [json.loads(line) for line in ctl_output(folder, *args, '-o', 'json').splitlines()]


def total(folder, metric, *args):
    return sum(
        point['value'] for point in json_lines(folder, 'metrics', 'history', metric, '--last', '10min', *args)
    )


def batch_of(records, size):
    builder = DefaultRecordBatchBuilder(2, 0, False, -1, -1, -1, 1 << 30)
    for offset in range(records):
        builder.append(offset, None, None, b'x' * size, [])
    return bytes(builder.build())


def produce(line, batch, *topics):
    """Sends Produce v3 to partition 0 of each topic and returns the error codes."""
    body = b''.join(encode_string(topic) + struct.pack('>iii', 1, 0, len(batch)) + batch for topic in topics)
    response = line.call(0, 3, struct.pack('>hhii', -1, -1, 30000, len(topics)) + body)
    return response and [
        struct.unpack_from('>h', response, response.index(encode_string(topic)) + len(topic) + 10)[0]
        for topic in topics
    ]


class Monitoring(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(
            cls,
            '--preset',
            'single',
            '--listeners',
            'plaintext,scram',
            '--config',
            'sasl.enabled.mechanisms=PLAIN',
            '--config',
            'group.initial.rebalance.delay.ms=0',
        )
        cls.bootstrap = cls.server.ready['listeners']['plaintext']

    def setUp(self):
        self.connection = self.enterContext(RawConnection(self.bootstrap))
        self.addCleanup(self.ctl, 'fault', 'heal')

    def ctl(self, *args, **more):
        return ctl_output(self.data_dir, *args, **more)

    def start_capture(self, *args):
        process = self.enterContext(
            subprocess.Popen(
                [CTL, '--data-dir', self.data_dir, 'client', 'capture', '--follow', '-o', 'json', *args],
                stdout=subprocess.PIPE,
                stderr=subprocess.PIPE,
                text=True,
            )
        )
        self.addCleanup(process.kill)
        self.assertIn('Capture started', process.stderr.readline())
        return lambda: json.loads(process.stdout.readline())

    def test_bytes_records_and_lag_are_what_a_client_counts(self):
        self.ctl('topic', 'create', 'counted:1')
        batch = batch_of(50, 200)
        for _ in range(300):
            self.assertEqual(produce(self.connection, batch, b'counted'), [0])

        # BytesOutPerSec omits the window's reads, but not those of a client that takes its ID.
        impostor = [
            'kcat',
            '-b',
            self.bootstrap,
            '-X',
            'client.id=riparium',
            '-C',
            '-t',
            'counted',
            '-e',
            '-f',
            '.',
        ]
        self.assertEqual(len(subprocess.run(impostor, capture_output=True, timeout=60).stdout), 15000)
        self.assertEqual(len(self.ctl('consume', 'counted').splitlines()), 15000)

        self.ctl('group', 'reset', 'late', '--topic', 'counted', '--to-offset', 4000, '--yes')
        self.assertEqual(
            until(
                lambda: [
                    p['value']
                    for p in json_lines(self.data_dir, 'metrics', 'SumOffsetLag')
                    if p['value'] >= 11000
                ],
                'lag',
            ),
            [11000],
        )

        for metric, expected in (
            ('BytesInPerSec', 300 * len(batch)),
            ('MessagesInPerSec', 15000),
            ('BytesOutPerSec', 600 * len(batch)),
        ):
            until(lambda: total(self.data_dir, metric, '--topic', 'counted') >= expected, metric)
            self.assertEqual(total(self.data_dir, metric, '--topic', 'counted'), expected)

        self.assertRegex(self.ctl('metrics', 'top'), r'late +11000')
        self.assertNotIn('ReplicationBytesInPerSec', self.ctl('metrics'))
        self.assertIn('ReplicationBytesInPerSec', self.ctl('metrics', '--level', 'PER_BROKER'))

    def test_a_consumer_that_keeps_up_has_no_lag(self):
        self.ctl('topic', 'create', 'kept:1')

        batch, offset, until_s = batch_of(10, 10), 0, time.time() + 4
        while time.time() < until_s:  # The group is never more than one batch behind.
            self.assertEqual(produce(self.connection, batch, b'kept'), [0])
            offset += 10
            self.connection.call(
                8,
                2,
                encode_string(b'keeps-up')
                + struct.pack('>i', -1)
                + encode_string(b'')
                + struct.pack('>qi', -1, 1)
                + encode_string(b'kept')
                + struct.pack('>iiq', 1, 0, offset)
                + encode_string(b''),
            )
            if offset == 10:
                self.ctl(
                    'group', 'reset', 'keeps-up', '--topic', 'kept', '--to-offset', offset, '--yes'
                )  # This creates the group's coordinator.

        lags = [
            point['value']
            for point in json_lines(
                self.data_dir, 'metrics', 'history', 'SumOffsetLag', '--group', 'keeps-up'
            )
        ]
        self.assertGreater(offset, 400)  # Otherwise one second of records would not count as lag either.
        self.assertLessEqual(statistics.median(lags), 10, lags)

    def test_latency_is_what_the_client_has_waited(self):
        self.ctl('topic', 'create', 'timed:1')
        self.ctl('fault', 'rule', 'create', '--api', 'Produce', '--delay', '2s', '--once')
        started = time.monotonic()
        produce(self.connection, batch_of(1, 1), b'timed')
        waited = 1000 * (time.monotonic() - started)
        for metric in 'ProduceTotalTimeMsMean', 'ProduceTotalTimeMsP99':
            result = until(
                lambda: [
                    p['value']
                    for p in json_lines(self.data_dir, 'metrics', 'history', metric)
                    if p['value'] > 1900
                ],
                metric,
            )
            self.assertTrue(0.99 * 2000 <= result[-1] <= 1.01 * waited, (result, waited))

    def test_the_removal_of_a_rule_releases_delayed_requests(self):
        self.ctl('topic', 'create', 'held:1')
        self.ctl('fault', 'rule', 'create', '--api', 'Produce', '--delay', '10min')
        responses = queue.Queue()
        threading.Thread(
            target=lambda: responses.put(produce(self.connection, batch_of(1, 1), b'held')), daemon=True
        ).start()
        until(lambda: json_lines(self.data_dir, 'fault', 'rule', 'list')[0][0]['triggered'], 'it is held')
        self.ctl('fault', 'heal')
        self.assertEqual(responses.get(timeout=TIMEOUT), [0])

    def test_a_rule_triggers_on_its_topic_at_the_configured_rate_and_nothing_is_written(self):
        self.ctl('topic', 'create', 'struck:1', 'spared:1')
        rule = self.ctl(
            'fault',
            'rule',
            'create',
            '--api',
            'Produce',
            '--topic',
            'struck',
            '--error',
            'NOT_ENOUGH_REPLICAS',
            '--every',
            3,
        )
        self.ctl('fault', 'rule', 'create', '--api', 'Produce', '--client-id', 'somebody-else', '--close')

        batch = batch_of(1, 1)
        self.assertEqual(produce(self.connection, batch, b'spared'), [0])
        self.assertEqual(
            [produce(self.connection, batch, b'struck', b'spared') for _ in range(6)],
            [[0, 0], [0, 0], [19, 0]] * 2,
        )
        self.assertEqual(len(self.ctl('consume', 'struck').splitlines()), 4)
        self.assertEqual(
            [
                (entry['matched'], entry['triggered'])
                for entry in json_lines(self.data_dir, 'fault', 'rule', 'list')[0]
            ],
            [(6, 2), (0, 0)],
        )
        self.assertIn('NOT_ENOUGH_REPLICAS, one in 3', self.ctl('status'))
        self.ctl('fault', 'rule', 'delete', rule)
        self.assertEqual([produce(self.connection, batch, b'struck') for _ in range(3)], [[0]] * 3)
        self.ctl('fault', 'rule', 'create', '--api', 'Produce', '--close', '--nth', 2)
        self.assertEqual([produce(self.connection, batch, b'struck') for _ in range(2)], [[0], None])

    def test_a_real_consumer_handles_every_injected_error(self):
        self.ctl('topic', 'create', 'rough:1')
        produce(self.connection, batch_of(1, 1), b'rough')
        for api, error in (
            ('FindCoordinator', 'COORDINATOR_NOT_AVAILABLE'),
            ('OffsetFetch', 'COORDINATOR_LOAD_IN_PROGRESS'),
            ('ListOffsets', 'NOT_LEADER_OR_FOLLOWER'),
            ('Fetch', 'NOT_LEADER_OR_FOLLOWER'),
            ('OffsetCommit', 'OFFSET_METADATA_TOO_LARGE'),
        ):
            self.ctl(
                'fault', 'rule', 'create', '--api', api, '--error', error, '--once', '--client-id', 'rough'
            )

        consumer = kafka.KafkaConsumer(
            'rough',
            bootstrap_servers=self.bootstrap,
            group_id='rough',
            client_id='rough',
            auto_offset_reset='earliest',
            enable_auto_commit=False,
            consumer_timeout_ms=1000 * TIMEOUT,
        )
        self.addCleanup(consumer.close)

        self.assertEqual(next(consumer).value, b'x')
        self.assertRaises(kafka.errors.OffsetMetadataTooLargeError, consumer.commit)
        self.assertEqual(
            [entry['triggered'] for entry in json_lines(self.data_dir, 'fault', 'rule', 'list')[0]], [1] * 5
        )

    def test_opening_the_metrics_reports_a_port_in_use(self):
        self.addCleanup(self.ctl, 'metrics', 'close')
        with (
            socket.create_server((self.bootstrap.split(':')[0], 11001)),
            self.assertRaisesRegex(AssertionError, '11001'),
        ):
            self.ctl('metrics', 'open')

    def test_the_capture_shows_a_client_that_uses_an_unsupported_version(self):
        seen = self.start_capture('--api', 'Produce')
        with RawConnection(self.bootstrap) as line:
            self.assertIsNone(line.call(0, 1, bytes(100_000)))
        entry = seen()
        self.assertEqual((entry['client_id'], entry['version']), ('test', 1))

    def test_the_capture_decodes_tls_and_sasl_traffic_and_stores_no_password(self):
        seen = self.start_capture()
        self.ctl('topic', 'create', 'tapped:1')
        self.ctl('user', 'create', 'anna', '--password-stdin', stdin='very-secret\n')

        ready = self.server.ready
        producer = confluent_kafka.Producer(
            {
                'bootstrap.servers': ready['listeners']['scram'],
                'security.protocol': 'sasl_ssl',
                'ssl.ca.location': ready['ca'],
                'sasl.mechanism': 'PLAIN',
                'sasl.username': 'anna',
                'sasl.password': 'very-secret',
                'client.id': 'shop',
                'acks': 1,
            }
        )
        producer.produce('tapped', b'y' * 100_000)
        self.assertEqual(producer.flush(TIMEOUT), 0)

        by_api = {}
        while 'Produce' not in by_api:
            entry = seen()
            by_api[entry['api']] = entry

        self.assertEqual(
            (entry['client_id'], entry['principal'], entry['listener'], entry['topics']),
            ('shop', 'User:anna', 'SASL_SSL', ['tapped']),
        )
        self.assertEqual((entry['request']['body']['acks'], entry['request']['kept']), (1, 'records_cut'))
        self.assertEqual(
            entry['request']['body']['topicData'][0]['partitionData'][0]['records']['recordCount'], 1
        )
        self.assertGreater(entry['request']['size'], 100_000)
        self.assertEqual(by_api['AlterUserScramCredentials']['request']['body'], {})

        capture = pathlib.Path(self.data_dir, 'seen.pcap')
        self.ctl('client', 'capture', '--pcap', capture)
        self.assertIn(b'yyyy', capture.read_bytes())
        self.assertNotIn(b'very-secret', capture.read_bytes())

        shop = until(
            lambda: [
                c
                for c in json_lines(self.data_dir, 'client', 'list')[0]
                if c['client_id'] == 'shop' and c['findings']
            ],
            'a finding',
        )
        self.assertEqual(
            [(c['software'], c['principal'], list(c['findings'])) for c in shop],
            [('confluent-kafka-python', 'User:anna', ['no_acks_all'])],
        )

    def test_an_alarm_runs_its_command_and_a_failing_webhook_is_logged_once_and_retried(self):
        calls, statuses = queue.Queue(), [204, 500, 500]

        class Hook(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                calls.put(
                    (
                        self.path,
                        self.headers['Authorization'],
                        json.loads(self.rfile.read(int(self.headers['Content-Length']))),
                    )
                )
                self.send_response(statuses.pop())
                self.end_headers()

        hook = self.enterContext(http.server.HTTPServer(('127.0.0.1', 0), Hook))
        threading.Thread(target=hook.serve_forever, daemon=True).start()
        self.addCleanup(hook.shutdown)
        result = pathlib.Path(self.data_dir, 'notifications')
        self.ctl(
            'alarm',
            'create',
            'led',
            '--metric',
            'ActiveControllerCount',
            '--at-least',
            1,
            '--period',
            '1s',
            '--command',
            f'echo "$RIPARIUM_ALARM" >> {result}; false',
            '--webhook',
            f'http://u:p%77@127.0.0.1:{hook.server_port}/hook?token=t',
        )
        received = [calls.get(timeout=TIMEOUT) for _ in range(3)]
        self.assertEqual(received, [('/hook?token=t', 'Basic dTpwdw==', json.loads(result.read_text()))] * 3)
        self.assertEqual((received[0][2]['AlarmName'], received[0][2]['NewStateValue']), ('led', 'ALARM'))
        until(lambda: 'status 500' not in self.ctl('alarm', 'list'), 'the webhook is well again')
        self.assertEqual(len(json_lines(self.data_dir, 'logs', '--grep', 'STATUS 500')), 1)
        self.assertIn('In ALARM: led', self.ctl('status'))

    def test_a_level_changes_at_once_and_logs_are_delivered_as_to_s3(self):
        self.ctl('logs', 'level', 'net', 'debug')
        self.assertIsNone(self.connection.call(9999, 0))
        self.assertRegex(self.ctl('logs', '--level', 'info'), r'9999.* not served')
        entries = until(
            lambda: json_lines(
                self.data_dir, 'logs', '--category', 'net', '--broker', 1, '--grep', 'closed:'
            ),
            'the line',
        )
        self.ctl('logs', 'level', 'net', 'info')

        with Folder() as bucket:
            self.ctl('logs', 'deliver', bucket)
            self.ctl('logs', 'deliver', '--stop')

            files = sorted(pathlib.Path(bucket).rglob('*.gz'))
            self.assertRegex(
                str(files[0]),
                r'/AWSLogs/\d{12}/KafkaBrokerLogs/us-east-1/single-[0-9a-f-]{36}-1/\d{4}(-\d\d){3}/'
                r'Broker-1_\d\d-\d\d_[0-9a-f]{8}\.log\.gz$',
            )
            self.assertIn(
                f'DEBUG {entries[0]["text"]}',
                ''.join(gzip.decompress(file.read_bytes()).decode() for file in files),
            )

    def test_nonsense_arguments_are_rejected_with_a_message(self):
        for args, message in (
            ('metrics BurstBalance', 'not available locally'),
            ('fault rule create --api Produce', 'needs an action'),
            ('fault rule create --api Heartbeat --topic t --close', 'have no topic'),
            ('fault rule create --api Vote --close', 'not one of them'),
            ('alarm create a --metric CpuUser --topic t --above 1', 'has no topic dimension'),
            ('logs level nobody info', 'categories are'),
        ):
            self.assertIn(message, ctl(self.data_dir, *args.split())[2])

        with socket.socket(socket.AF_UNIX) as session:
            session.connect(f'{self.data_dir}/control.sock')
            session.sendall(b'{"command":"attach"}\n')
            session.recv(100)
            session.sendall(struct.pack('>i', 40) + b'\xff' * 40)
            self.assertIn(b'cannot read', session.recv(1000))

        self.assertRaises(ConnectionRefusedError, socket.create_connection, (self.server.address()[0], 11001))


class Restart(unittest.TestCase):
    def test_after_a_restart_only_alarms_that_changed_state_notify(self):
        with Folder() as folder:
            result = pathlib.Path(folder, 'notifications')

            def received():
                return sorted(
                    (entry['AlarmName'], entry['NewStateValue'])
                    for entry in map(json.loads, result.read_text().splitlines())
                )

            with Server('--preset', 'single', '--data-dir', folder):
                result.touch()
                ctl_output(folder, 'topic', 'create', 'kept')
                for name, metric in ('ends', 'KafkaDataLogsDiskUsed'), ('lasts', 'GlobalTopicCount'):
                    ctl_output(
                        folder,
                        'alarm',
                        'create',
                        name,
                        '--metric',
                        metric,
                        '--at-least',
                        1,
                        '--period',
                        '2s',
                        '--statistic',
                        'Maximum',
                        '--command',
                        f'echo "$RIPARIUM_ALARM" >> {result}',
                    )
                ctl_output(folder, 'fault', 'disk', 'full', 1)
                until(lambda: len(received()) == 2, 'both')
            with Server('--data-dir', folder):
                until(lambda: len(received()) > 2, 'the end')
            self.assertEqual(received(), [('ends', 'ALARM'), ('ends', 'OK'), ('lasts', 'ALARM')])

    def test_metrics_and_alarms_persist_and_damaged_files_stop_no_broker(self):
        with Folder() as folder:
            with Server('--preset', 'single', '--data-dir', folder):
                ctl_output(folder, 'topic', 'create', 'kept')
                ctl_output(folder, 'produce', 'kept', stdin='a\nb\nc\n')
                ctl_output(folder, 'alarm', 'delete', 'cpu-busy', '--yes')
                until(lambda: total(folder, 'MessagesInPerSec') == 3, 'three records')

            with Server('--data-dir', folder):
                self.assertEqual(total(folder, 'MessagesInPerSec'), 3)
                self.assertEqual(len(json_lines(folder, 'alarm', 'list')), 8)
                self.assertIn('topic=kept', ctl_output(folder, 'logs'))
            self.assertEqual(
                total(folder, 'MessagesInPerSec'), 3
            )  # This also works while the cluster is stopped.

            settings = pathlib.Path(folder, 'watch.json')
            settings.write_text(broken := settings.read_text().replace('"periods":90', '"periods":"many"'))
            pathlib.Path(folder, 'watch.db').write_bytes(b'garbage' * 1000)

            with Server('--data-dir', folder):
                self.assertIn('watch.json: alarms[3].periods', ctl(folder, 'alarm', 'recommended')[2])
                self.assertEqual(settings.read_text(), broken)
                until(lambda: 'renamed to watch.db.damaged' in ctl_output(folder, 'logs'), 'a new store')


if __name__ == '__main__':
    unittest.main()
