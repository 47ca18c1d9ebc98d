#!/usr/bin/python3
"""Measures event source mappings, Firehose and forwarding, with the real AWS emulator. Use an idle machine.

The exit code is 1 if a goal is missed.
"""

import http.server
import io
import os
import pathlib
import queue
import statistics
import subprocess
import sys
import threading
import time
import zipfile

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness import aws, aws_emulator
import confluent_kafka
from harness import copying
from harness.server import CTL, Folder
from harness.waiting import until

RECORDS, RECORD_BYTES, CALLS = 300_000, 1000, 1000
# It reports to the benchmark when it was invoked.
FUNCTION = """import os, time, urllib.request
def handler(event, context):
    urllib.request.urlopen(os.environ['REPORT_URL'], str(time.time()).encode())
"""


class Sink(http.server.ThreadingHTTPServer):
    """Queues the arrival time and the body of each request, and responds with an empty JSON object."""

    class Handler(http.server.BaseHTTPRequestHandler):
        protocol_version, disable_nagle_algorithm = 'HTTP/1.1', True

        def do_POST(self):
            self.server.requests.put((time.time(), self.rfile.read(int(self.headers['Content-Length']))))
            self.wfile.write(b'HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}')

    def __init__(self):
        super().__init__(('127.0.0.1', 0), self.Handler)
        self.requests, self.url = queue.Queue(), f'http://127.0.0.1:{self.server_port}'
        threading.Thread(target=self.serve_forever, daemon=True).start()


def create_topic(account, arn, name, records):
    account.kafka.create_topic(ClusterArn=arn, TopicName=name, PartitionCount=4, ReplicationFactor=2)
    producer = confluent_kafka.Producer(
        {'bootstrap.servers': account.brokers(arn), 'linger.ms': 20 if records else 0}
    )
    for number in range(records):
        copying.produce(producer, name, partition=number % 4, value=os.urandom(RECORD_BYTES))
    assert producer.flush(600) == 0
    return producer


def create_mapping(account, arn, function, topic, **more):
    account.client('lambda').create_event_source_mapping(
        EventSourceArn=arn, FunctionName=function, Topics=[topic], StartingPosition='TRIM_HORIZON', **more
    )


def delivered_records(account, topic, kind):
    return sum(
        item['deliveredRecords']
        for item in account.call_raw('DescribePipelines')['pipelines']
        if (item['topics'], item['kind']) == ([topic], kind)
    )


def delay_after_window_ms(account, arn):
    """The median time from sending a record to its invocation, less the batching window of one second."""
    sink, archive = Sink(), io.BytesIO()
    with zipfile.ZipFile(archive, 'w') as files:
        files.writestr('report.py', FUNCTION)
    account.client('lambda').create_function(
        FunctionName='warm',
        Role=account.service_role(),
        Runtime='python3.11',
        Handler='report.handler',
        Code={'ZipFile': archive.getvalue()},
        Environment={'Variables': {'REPORT_URL': sink.url}},
    )

    producer = create_topic(account, arn, 'single', 0)
    create_mapping(account, arn, 'warm', 'single', MaximumBatchingWindowInSeconds=1)

    delays = []
    for number in range(16):
        # The next window cannot open before the previous invocation has ended.
        until(lambda: delivered_records(account, 'single', 'mapping') == number, 'the invocation ends')
        sent = time.time()
        producer.produce('single', b'record', partition=0)
        delays.append((float(sink.requests.get(timeout=120)[1]) - sent - 1) * 1000)

    producer.flush()
    return statistics.median(delays[1:])


def mapping_records_per_second(account, arn):
    sink = Sink()
    subprocess.run(
        [CTL, 'aws', 'function', 'create', 'sink', '--url', sink.url, '--account', account.folder],
        check=True,
        capture_output=True,
    )
    create_mapping(account, arn, 'sink', 'bulk')
    started, body = sink.requests.get(timeout=120)
    first = received = body.count(b'"offset"')
    while received < RECORDS:
        ended, body = sink.requests.get(timeout=120)
        received += body.count(b'"offset"')
    return (received - first) / (ended - started)


def firehose_megabytes_per_second(account, arn):
    account.client('s3').create_bucket(Bucket='bench')
    account.client('firehose').create_delivery_stream(
        DeliveryStreamName='bench',
        DeliveryStreamType='MSKAsSource',
        MSKSourceConfiguration={
            'MSKClusterARN': arn,
            'TopicName': 'bulk',
            'ReadFromTimestamp': 0,
            'AuthenticationConfiguration': {'RoleARN': account.service_role(), 'Connectivity': 'PRIVATE'},
        },
        ExtendedS3DestinationConfiguration={
            'RoleARN': account.service_role(),
            'BucketARN': 'arn:aws:s3:::bench',
            'BufferingHints': {'SizeInMBs': 5, 'IntervalInSeconds': 1},
        },
    )

    def delivered():
        return delivered_records(account, 'bulk', 'firehose')

    first, started = until(delivered, 'the first object'), time.monotonic()
    until(lambda: delivered() >= RECORDS, 'the last object')
    return (RECORDS - first) * RECORD_BYTES / 1e6 / (time.monotonic() - started)


def forwarding_overhead_ms():
    """The median time of a call through the gateway, less that of the same call straight to the upstream."""
    sink = Sink()
    with Folder() as folder, aws.Account(folder, '--upstream', sink.url) as account:
        direct = account.session.client(
            'kinesis', endpoint_url=sink.url, aws_access_key_id='a', aws_secret_access_key='b'
        )
        times = {direct: [], account.client('kinesis'): []}

        for _ in range(CALLS):
            for client, samples in times.items():
                started = time.perf_counter()
                client.delete_stream(StreamName='none')
                samples.append(time.perf_counter() - started)

    straight, forwarded = map(statistics.median, times.values())
    return (forwarded - straight) * 1000


def main():
    os.environ['XDG_CACHE_HOME'] = aws_emulator.cache_home()
    with Folder() as folder, aws.Account(folder) as account:
        account.session.events.unregister(
            'after-call', aws.check_response
        )  # The emulator's responses are not ours to check.
        arn = account.create('bench', Provisioned=aws.provisioned(**aws.PLAIN))
        delay = delay_after_window_ms(account, arn)
        create_topic(account, arn, 'bulk', RECORDS)
        rate, throughput = (
            mapping_records_per_second(account, arn),
            firehose_megabytes_per_second(account, arn),
        )
    overhead = forwarding_overhead_ms()

    print(f'From the end of the batching window to a warm function: {delay:.1f} ms (goal: 50)')
    print(f'One mapping to a local URL, batches of 100: {rate:,.0f} records/s (goal: 20,000)')
    print(f'Firehose to the emulator: {throughput:.0f} MB/s (goal: 20)')
    print(f'Forwarding adds {overhead:.2f} ms a call (goal: 2)')
    return not (delay <= 50 and rate >= 20_000 and throughput >= 20 and overhead < 2)


if __name__ == '__main__':
    sys.exit(main())
