"""The gateway in front of a fake AWS emulator: authentication, authorization, streaming, errors, subnets and
broker logs.
"""

import gzip
import hashlib
import hmac
import http.client
import http.server
import json
import os
import pathlib
import subprocess
import sys
import threading
import unittest
import urllib.parse
from unittest import mock

import confluent_kafka.admin

from harness import aws
from harness.aws import expect_error
from botocore import auth, awsrequest, credentials
from harness.forwarding import cluster_in, send
from harness.impostors import MADE_UP_KEYS, OTHER_UID, RELAY
from harness.raw_client import ctl_output
from harness.root import needs_root
from harness.server import CTL, IS_SANITIZED, Folder
from harness.waiting import until

SUBNET_AZS = {'subnet-east': 'use1-az4', 'subnet-west': 'use1-az2', 'subnet-west2': 'use1-az2'}
MIB = 1 << 20


class FakeEmulator(http.server.BaseHTTPRequestHandler):
    """Stores S3 objects, knows a few subnets, and responds to everything else with an empty result."""

    protocol_version = 'HTTP/1.1'
    disable_nagle_algorithm = True

    def log_message(self, *_):
        pass

    def serve(self):
        size = int(self.headers.get('Content-Length', 0))
        self.body = self.rfile.read(size)
        if len(self.body) < size:
            self.close_connection = True
            return

        self.service = self.headers['Authorization'].split('/')[3]
        if 'x-riparium-forwarded' in self.headers:  # Not the gateway's own polling and log deliveries.
            self.server.requests.append((self.service, self.command, self.path, self.headers))
        if self.headers['x-drop-connection']:
            self.close_connection = True
            return

        status, body = {'s3': self.s3, 'ec2': self.ec2}.get(self.service, lambda: (200, b'{}'))()

        self.send_response(status)
        self.send_header('Content-Length', len(body))
        self.send_header('Access-Control-Allow-Origin', '*')
        self.end_headers()
        if self.command != 'HEAD':
            self.wfile.write(body)

    do_GET = do_HEAD = do_PUT = do_POST = do_DELETE = serve

    def s3(self):
        path, objects = urllib.parse.unquote(self.path.partition('?')[0]), self.server.objects
        bucket = '/' + path.split('/')[1]
        if bucket not in objects and (self.command, path) != ('PUT', bucket):
            return 404, b'<Error><Code>NoSuchBucket</Code><Message>No such bucket</Message></Error>'
        if self.command == 'PUT':
            objects[path] = self.body
            return 200, b''
        return (
            (200, objects[path])
            if path in objects
            else (404, b'<Error><Code>NoSuchKey</Code><Message>No such key</Message></Error>')
        )

    def ec2(self):
        items = ''.join(
            f'<item><subnetId>{subnet}</subnetId><availabilityZoneId>{az}</availabilityZoneId></item>'
            for subnet, az in SUBNET_AZS.items()
        )
        return (
            200,
            f'<DescribeSubnetsResponse><subnetSet>{items}</subnetSet></DescribeSubnetsResponse>'.encode(),
        )


def start_emulator(test_class):
    test_class.emulator = emulator = http.server.ThreadingHTTPServer(('127.0.0.1', 0), FakeEmulator)
    emulator.requests, emulator.objects = [], {'/data': b'', '/broker-logs': b''}
    threading.Thread(target=emulator.serve_forever, args=(0.01,), daemon=True).start()
    test_class.addClassCleanup(emulator.shutdown)
    return f'http://127.0.0.1:{emulator.server_port}'


class Forwarding(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        aws.serve(cls, '--upstream', start_emulator(cls))
        cls.s3 = cls.account.client('s3', signature_version='s3v4')

    def setUp(self):
        self.emulator.requests.clear()

    def sign(self, service, method, target, body=b'', keys=None, **headers):
        """Returns the headers of a signed request. For S3, x_amz_content_sha256 is signed as it is given."""
        request = awsrequest.AWSRequest(
            method,
            self.account.endpoint + target,
            {name.replace('_', '-'): value for name, value in headers.items()},
            body,
        )
        signer = (auth.S3SigV4Auth if service == 's3' else auth.SigV4Auth)(
            credentials.Credentials(*(keys or self.account.root).values()), service, aws.REGION
        )
        if 'x_amz_content_sha256' in headers:
            signer.payload = lambda _: headers['x_amz_content_sha256']
        signer.add_auth(request)
        return dict(request.headers)

    def send_signed(self, service, method, target, body=b'', keys=None, **headers):
        return send(
            self.account.endpoint + target,
            method,
            body,
            **self.sign(service, method, target, body, keys, **headers),
        )

    def user(self, name, *statements):
        iam = self.account.client('iam')
        iam.create_user(UserName=name)
        iam.put_user_policy(UserName=name, PolicyName='p', PolicyDocument=aws.policy(*statements))
        return aws.keys_of(iam.create_access_key(UserName=name)['AccessKey'])

    def test_a_change_whose_response_is_lost_is_not_sent_again(self):
        self.send_signed('s3', 'GET', '/data')  # Leaves a connection open.
        response = self.send_signed(
            'dynamodb',
            'POST',
            '/',
            b'{"TableName": "items"}',
            x_amz_target='DynamoDB_20120810.PutItem',
            x_drop_connection='1',
        )
        self.assertEqual(
            (response[0], [request[0] for request in self.emulator.requests]), (503, ['s3', 'dynamodb'])
        )

    def test_unfinished_bodies_share_the_memory_budget(self):
        headers, uploads = {**self.sign('sqs', 'POST', '/'), 'Content-Length': 16 * MIB}, []
        for _ in range(20):
            uploads.append(
                http.client.HTTPConnection(self.account.endpoint.removeprefix('http://'), timeout=30)
            )
            self.addCleanup(uploads[-1].close)
            uploads[-1].request('POST', '/', bytes(15 * MIB), headers)
        self.assertEqual(uploads[0].getresponse().status, 503)
        self.account.client('sqs').send_message(
            QueueUrl=self.account.endpoint + '/0/queue', MessageBody='a' * MIB
        )

    def test_objects_pass_unchanged_and_the_callers_credentials_stay_behind(self):
        session = aws.keys_of(self.account.client('sts').get_session_token()['Credentials'])
        s3, key = self.account.client('s3', session), 'a b/year=2026/ü+%41'

        s3.put_object(Bucket='data', Key=key, Body=b'hello', Metadata={'colour': 'red'})
        self.assertEqual(self.emulator.objects['/data/' + key], b'hello')

        headers = self.emulator.requests[0][3]
        self.assertEqual(headers['x-amz-meta-colour'], 'red')
        self.assertFalse([value for value in session.values() if value in str(headers)])

        self.assertEqual(s3.head_object(Bucket='data', Key=key)['ContentLength'], 5)
        self.assertEqual(s3.get_object(Bucket='data', Key=key)['Body'].read(), b'hello')
        self.assertEqual(expect_error(s3.get_object, Bucket='data', Key='missing')[:2], (404, 'NoSuchKey'))

    def test_a_bucket_in_the_host_name_moves_into_the_path(self):
        self.assertEqual(self.send_signed('s3', 'PUT', '/virtual', b'x', Host='data.localhost:1')[0], 200)
        self.assertEqual(self.emulator.objects['/data/virtual'], b'x')

    def test_large_bodies_are_streamed_with_bounded_memory(self):
        def peak_kb():
            return int(
                pathlib.Path(f'/proc/{self.account.pid}/status').read_text().split('VmHWM:')[1].split()[0]
            )

        self.s3.put_object(Bucket='data', Key='large', Body=bytes(MIB))
        before, body = peak_kb(), os.urandom(MIB) * 48
        self.addCleanup(self.emulator.objects.pop, '/data/large')

        self.s3.put_object(Bucket='data', Key='large', Body=body)
        download = self.s3.get_object(Bucket='data', Key='large')['Body']
        self.kafka.list_clusters()  # The gateway serves others while nobody reads the download.
        self.assertTrue(download.read() == body)
        if not IS_SANITIZED:  # A sanitizer keeps freed memory.
            self.assertLess(peak_kb() - before, 20_000)

    def test_a_wrong_signature_or_body_is_not_forwarded(self):
        wrong = {**self.account.root, 'AWS_SECRET_ACCESS_KEY': 'wrong'}
        self.assertEqual(
            expect_error(self.account.client('s3', wrong).list_buckets)[:2], (403, 'SignatureDoesNotMatch')
        )
        self.assertEqual(
            expect_error(self.account.client('sqs', wrong).list_queues)[:2],
            (403, 'InvalidSignatureException'),
        )
        status, text, _ = self.send_signed(
            's3', 'PUT', '/data/forged', b'forged', x_amz_content_sha256=hashlib.sha256(b'signed').hexdigest()
        )
        self.assertEqual(status, 400)
        self.assertIn('<Code>XAmzContentSHA256Mismatch</Code>', text)
        self.assertEqual(self.emulator.requests, [])
        self.assertEqual(
            self.send_signed('s3', 'PUT', '/data/unsigned', b'any', x_amz_content_sha256='UNSIGNED-PAYLOAD')[
                0
            ],
            200,
        )

    def test_each_chunk_of_a_signed_stream_is_verified(self):
        headers = self.sign(
            's3',
            'PUT',
            '/data/chunked',
            x_amz_content_sha256='STREAMING-AWS4-HMAC-SHA256-PAYLOAD',
            Content_Encoding='aws-chunked',
        )
        scope, signature = (
            f'{headers["X-Amz-Date"][:8]}/{aws.REGION}/s3/aws4_request',
            headers['Authorization'][-64:],
        )

        key, body = b'AWS4' + self.account.root['AWS_SECRET_ACCESS_KEY'].encode(), b''
        for part in scope.split('/'):
            key = hmac.digest(key, part.encode(), 'sha256')
        for data in b'x' * 70_000, b'tail', b'':
            lines = (
                'AWS4-HMAC-SHA256-PAYLOAD',
                headers['X-Amz-Date'],
                scope,
                signature,
                hashlib.sha256().hexdigest(),
                hashlib.sha256(data).hexdigest(),
            )
            signature = hmac.digest(key, '\n'.join(lines).encode(), 'sha256').hex()
            body += b'%x;chunk-signature=%s\r\n%s\r\n' % (len(data), signature.encode(), data)

        url = self.account.endpoint + '/data/chunked'
        for damaged in (
            body.replace(b'tail', b'evil'),
            body[: body.index(b'tail') + 6],
            body[:-2] + b'x-amz-copy-source:data/secret\r\n\r\n',
        ):
            self.assertEqual(send(url, 'PUT', damaged, **headers)[0], 403)
        self.assertNotIn('/data/chunked', self.emulator.objects)

        self.assertEqual(send(url, 'PUT', body, **headers)[0], 200)
        self.assertEqual(self.emulator.objects['/data/chunked'], body)

    def test_a_chunked_body_cannot_hide_another_request(self):
        chunked = lambda trailer: b'2\r\n{}\r\n0\r\n%s\r\n\r\n' % trailer
        streaming = {'x_amz_content_sha256': 'STREAMING-UNSIGNED-PAYLOAD-TRAILER'}
        for headers in streaming, {'Content_Encoding': 'aws-chunked'}, {'x_amz_decoded_content_length': '2'}:
            self.assertEqual(
                self.send_signed(
                    's3', 'PUT', '/data/hidden', chunked(b'x-amz-target:AWSGlue.StartJobRun'), **headers
                )[0],
                400,
            )

        two_lines = chunked(b'x-amz-checksum-crc32:o6a/Qw==\nx-amz-target:AWSGlue.StartJobRun')
        self.assertEqual(self.send_signed('s3', 'PUT', '/data/hidden', two_lines, **streaming)[0], 400)

        form = b'12;&Action=ListTopics&a=\r\nAction=DeleteTopic\r\n0\r\n\r\n'
        self.assertIn(
            'aws-chunked', self.send_signed('sns', 'POST', '/', form, x_amz_decoded_content_length='18')[1]
        )
        self.assertEqual(self.emulator.requests, [])

        self.assertEqual(
            self.send_signed(
                's3', 'PUT', '/data/hidden', chunked(b'x-amz-checksum-crc32:o6a/Qw=='), **streaming
            )[0],
            200,
        )

    def test_a_presigned_url_allows_only_its_own_request_until_it_expires(self):
        where = {'Bucket': 'data', 'Key': 'shared file'}
        put, get = (self.s3.generate_presigned_url(name, where) for name in ('put_object', 'get_object'))

        self.assertEqual(send(put, 'PUT', b'<html>')[0], 200)
        self.assertEqual(self.emulator.requests[0][2], '/data/shared%20file')

        status, text, headers = send(get, Sec_Fetch_Site='cross-site')
        self.assertEqual(
            (status, text, headers['Content-Security-Policy'], headers['Access-Control-Allow-Origin']),
            (200, '<html>', 'sandbox', None),
        )

        self.assertEqual(send(get.replace('shared', 'secret'))[0], 403)
        self.assertEqual(send(put, 'PUT', x_amz_copy_source='data/secret')[0], 403)
        self.assertIn('Request has expired', send(get.replace('X-Amz-Date=20', 'X-Amz-Date=19'))[1])

        legacy = lambda keys: self.account.client('s3', keys, signature_version='s3').generate_presigned_url(
            'get_object', where
        )
        self.assertEqual(send(legacy(MADE_UP_KEYS))[:2], (200, '<html>'))
        self.assertIn('s3v4', send(legacy(self.account.root))[1])

    def test_web_pages_and_the_emulators_own_paths_are_refused(self):
        link = self.account.client('s3', MADE_UP_KEYS, signature_version='s3v4').generate_presigned_url(
            'get_object', {'Bucket': 'data', 'Key': 'k'}
        )
        invoke = self.account.client('lambda', MADE_UP_KEYS).generate_presigned_url(
            'invoke', {'FunctionName': 'f'}
        )
        for response in (
            send(link, Sec_Fetch_Site='cross-site'),
            send(link, Origin='http://example.com'),
            send(link, Host='example.com'),
            send(link, Host='0.0.0.0:4566'),
            send(invoke, 'POST'),
            send(self.account.endpoint + '/_ministack/reset', 'POST'),
            self.send_signed('kafka', 'GET', '/v1/clusters', Origin='null'),
        ):
            self.assertEqual(response[0], 403, response[1])
        for target in (
            '/_ministack/reset',
            '/%5Fministack/reset',
            '/data/../_ministack/reset',
            '//_ministack/reset',
        ):
            self.assertIn(self.send_signed('s3', 'POST', target, keys=MADE_UP_KEYS)[0], (400, 403), target)
        self.assertEqual(self.emulator.requests, [])

    def test_repeated_fields_are_refused_before_they_are_expanded(self):
        self.assertEqual(self.send_signed('ec2', 'POST', '/', b'a&' * 20_000)[0], 413)
        headers = self.sign('s3', 'GET', '/data/k')
        headers['Authorization'] = headers['Authorization'].replace('host;', 'host;host;')
        self.assertIn('must not repeat', send(self.account.endpoint + '/data/k', **headers)[1])

    def test_policies_apply_to_forwarded_requests(self):
        keys = self.user(
            'reader',
            ('Allow', 's3:GetObject', 'arn:aws:s3:::data/public/*'),
            ('Allow', 'sqs:SendMessage', 'arn:aws:sqs:*:*:jobs'),
        )
        self.emulator.objects['/data/public/a'] = b''
        s3, sqs = self.account.client('s3', keys), self.account.client('sqs', keys)

        s3.get_object(Bucket='data', Key='public/a')
        sqs.send_message(QueueUrl='http://localhost/000000000000/jobs', MessageBody='x')

        status, code, message = expect_error(s3.get_object, Bucket='data', Key='private/a')
        self.assertEqual((status, code), (403, 'AccessDenied'))
        self.assertIn('s3:GetObject on resource: arn:aws:s3:::data/private/a', message)
        self.assertEqual(
            expect_error(sqs.send_message, QueueUrl='http://localhost/000000000000/other', MessageBody='x')[
                0
            ],
            403,
        )
        self.assertEqual(
            expect_error(self.account.client('ec2', keys).create_vpc, CidrBlock='10.0.0.0/16')[1],
            'UnauthorizedOperation',
        )
        self.assertEqual(len(self.emulator.requests), 2)

    def assert_forwarded(self, expected, service, *request, **options):
        self.emulator.requests.clear()
        status, text, _ = self.send_signed(service, *request, **options)
        self.assertEqual(any(it[0] == service for it in self.emulator.requests), expected, (request, text))
        self.assertLess(status, 500, text)
        return text

    def test_a_deny_applies_to_each_deleted_or_copied_object(self):
        keys = self.user(
            'cleaner',
            ('Allow', 's3:*', 'arn:aws:s3:::data/a/*'),
            ('Deny', ['s3:DeleteObject', 's3:GetObject'], 'arn:aws:s3:::data/a/kept'),
        )
        for expected, item in (
            (True, '<Key>a/&amp;</Key>'),
            (True, '<Key>a/kept</Key><VersionId>1</VersionId>'),
            (False, '<Key>b</Key>'),
            (False, '<Key>a/kept</Key>'),
            (False, '<Key>a/&#x6b;ept</Key>'),
            (False, '<Key>a/<![CDATA[kept]]></Key>'),
            (False, '<Key>a/k<!-- -->ept</Key>'),
            (False, '<Key>a/kept</Key><Key>a/x</Key>'),
            (False, '<Key>a/x/../kept</Key>'),
            (False, '<Key>a/kept </Key>'),
            (False, '<Key>a/kept</Key><VersionId></VersionId>'),
        ):
            body = (
                '<?xml version="1.0" encoding="UTF-8"?>\n<Delete xmlns="x"><Object><Key>a/x</Key></Object> '
                f'<Object>{item}</Object><Quiet>true</Quiet></Delete>'
            )
            self.assert_forwarded(expected, 's3', 'POST', '/data?delete', body.encode(), keys)

        self.assert_forwarded(
            False,
            's3',
            'POST',
            '/data?delete',
            b'forged',
            x_amz_content_sha256=hashlib.sha256(b'signed').hexdigest(),
        )
        self.assert_forwarded(False, 's3', 'GET', '/data/a/kept?versionId=', keys=keys)
        for source in 'x', 'kept', 'kept?x', 'kept?versionId=':
            self.assert_forwarded(
                source == 'x', 's3', 'PUT', '/data/a/copy', keys=keys, x_amz_copy_source='data/a/' + source
            )

    def test_a_deny_applies_to_each_table_and_parameter_of_a_batch(self):
        keys = self.user(
            'batches',
            ('Allow', '*', '*'),
            (
                'Deny',
                '*',
                [
                    'arn:aws:dynamodb:*:*:table/secret',
                    'arn:aws:ssm:*:*:parameter/secret',
                    'arn:aws:glue:*:*:table/shop/secret',
                ],
            ),
        )

        def check(expected, service, target, **body):
            self.assert_forwarded(
                expected, service, 'POST', '/', json.dumps(body).encode(), keys, X_Amz_Target=target
            )

        for name, expected in ('mine', True), ('secret', False):
            check(expected, 'ssm', 'AmazonSSM.GetParameters', Names=['mine', f'/{name}:1'])
            check(
                expected, 'dynamodb', 'DynamoDB_20120810.BatchWriteItem', RequestItems={'mine': [], name: []}
            )
            for text in (
                'SELECT a, "b"\nFROM "%s"."index"',
                "insert into %s value {'a': 1}",
                'UPDATE "%s" SET a=1',
                'DELETE FROM %s WHERE a=1',
            ):
                check(
                    expected,
                    'dynamodb',
                    'DynamoDB_20120810.BatchExecuteStatement',
                    Statements=[{'Statement': text % it} for it in ('mine', name)],
                )
        for text in (
            'SELECT " FROM mine " FROM secret',
            'SELECT * /* FROM mine */ FROM secret',
            'SELECT*FROM"secret"',
        ):
            check(False, 'dynamodb', 'DynamoDB_20120810.ExecuteStatement', Statement=text)
        check(False, 'events', 'AmazonSSM.GetParameter', Name='secret')
        check(False, 'glue', 'AWSGlue.BatchDeleteTable', DatabaseName='shop', TablesToDelete=['secret'])
        check(True, 'events', 'AWSEvents.DeleteRule', Name='r')

    def test_deploying_a_function_needs_pass_role_and_access_to_its_code(self):
        role, code = 'arn:aws:iam::000000000000:role/', {'ZipFile': b'zip'}
        for name in 'app', 'admin':
            self.account.client('iam').create_role(
                RoleName=name,
                AssumeRolePolicyDocument=json.dumps(
                    {
                        'Statement': [
                            {
                                'Effect': 'Allow',
                                'Action': 'sts:AssumeRole',
                                'Principal': {'Service': 'lambda.amazonaws.com'},
                            }
                        ]
                    }
                ),
            )
        functions = self.account.client(
            'lambda',
            self.user('deployer', ('Allow', 'lambda:*', '*'), ('Allow', 'iam:PassRole', role + 'app*')),
        )

        for name, reason in (
            ('admin', 'iam:PassRole'),
            ('app/admin', 'iam:PassRole'),
            ('app-missing', 'does not exist'),
        ):
            self.assertIn(
                reason,
                expect_error(
                    functions.create_function,
                    FunctionName='f',
                    Role=role + name,
                    Code=code,
                    Runtime='java21',
                    Handler='App',
                )[2],
            )
            self.assertIn(
                reason,
                expect_error(functions.update_function_configuration, FunctionName='f', Role=role + name)[2],
            )
        self.assertIn(
            's3:GetObject',
            expect_error(functions.update_function_code, FunctionName='f', S3Bucket='data', S3Key='k')[2],
        )
        self.assertEqual(self.emulator.requests, [])

        functions.create_function(
            FunctionName='f', Role=role + 'app', Code=code, Runtime='java21', Handler='App'
        )

    def test_stacks_and_pipes_are_forwarded_unless_they_involve_ripariums_resources(self):
        def deploy(expected, **form):
            return self.assert_forwarded(
                expected, 'cloudformation', 'POST', '/', urllib.parse.urlencode(form).encode()
            )

        nested = 'Resources: {N: {Type: "AWS::CloudFormation::Stack", Properties: {TemplateURL: %s}}}'
        self.emulator.objects['/data/outer'] = (
            nested % '"https://data.s3.us-east-1.amazonaws.com/inner"'
        ).encode()

        for expected, template in (
            (True, '{"Description": "AWS::MSK::Cluster", "Resources": {"Q": {"Type": "AWS::SQS::Queue"}}}'),
            (
                True,
                'Resources: {M: {Type: "AWS::Lambda::EventSourceMapping", Properties: {FunctionName: f, '
                'EventSourceArn: !Ref Queue}}}',
            ),
            (
                False,
                'Resources: {M: {Type: "AWS::Lambda::EventSourceMapping", Properties: {FunctionName: f, '
                'Topics: !Ref Topics}}}',
            ),
            (
                False,
                'Resources: {F: {Type: "AWS::Serverless::Function", Properties: {Events: {E: {Type: MSK}}}}}',
            ),
            (False, '{"Resources": {"C": {"Type": "AWS::MSK::Cluster"}}}'),
        ):
            self.emulator.objects['/data/inner'] = template.encode()
            for text in (
                deploy(expected, Action='CreateStack', TemplateBody=template),
                deploy(expected, Action='CreateChangeSet', TemplateURL=self.account.endpoint + '/data/outer'),
            ):
                self.assertEqual('which Riparium implements itself' in text, not expected)

        for location in '!Ref Url', '"s3://data/missing"':
            self.assertIn('cannot check', deploy(False, Action='UpdateStack', TemplateBody=nested % location))
        for service in 'sqs', 'kafka':
            self.assert_forwarded(
                service == 'sqs',
                'pipes',
                'POST',
                '/v1/pipes/p',
                json.dumps({'Source': f'arn:aws:{service}:r:0:x'}).encode(),
            )

    @needs_root
    def test_as_root_another_user_of_the_machine_cannot_deploy_code_even_with_the_roots_key(self):
        def call_as_other_user(service, operation, **parameters):
            relay = self.enterContext(
                subprocess.Popen(
                    [sys.executable, '-I', '-c', RELAY, *self.account.endpoint[7:].split(':')],
                    user=OTHER_UID,
                    cwd='/',
                    stdout=subprocess.PIPE,
                )
            )
            self.addCleanup(relay.kill)
            with mock.patch.object(
                self.account, 'endpoint', f'http://127.0.0.1:{int(relay.stdout.readline())}'
            ):
                return getattr(self.account.client(service), operation)(**parameters)

        function = {'FunctionName': 'f', 'Role': self.account.service_role(), 'Code': {'ZipFile': b'zip'}}
        call_as_other_user('s3', 'put_object', Bucket='data', Key='theirs')
        call_as_other_user('lambda', 'invoke', FunctionName='f')

        self.assertIn(
            'can run code', expect_error(call_as_other_user, 'lambda', 'create_function', **function)[2]
        )
        self.assertIn(
            'can run code',
            expect_error(call_as_other_user, 'cloudformation', 'create_stack', StackName='s')[2],
        )
        self.assertEqual(len(self.emulator.requests), 2)

        self.account.client('lambda').create_function(
            **{**function, 'Runtime': 'java21', 'Handler': 'App', 'Code': {'ZipFile': bytes(20 * MIB)}}
        )

    def test_lambda_and_ec2_are_divided_between_the_gateway_and_the_emulator(self):
        functions, ec2 = self.account.client('lambda'), self.account.client('ec2')
        self.assertEqual(
            functions.list_event_source_mappings(
                EventSourceArn='arn:aws:kafka:us-east-1:000000000000:cluster/c/1'
            )['EventSourceMappings'],
            [],
        )
        self.assertEqual(len(ec2.describe_subnets(SubnetIds=aws.SUBNETS)['Subnets']), 3)
        self.account.client('kms').list_aliases()
        self.assertEqual(self.emulator.requests, [])

        functions.list_functions()
        functions.list_tags(Resource='arn:aws:lambda:us-east-1:000000000000:function:f')
        functions.create_event_source_mapping(
            FunctionName='f', EventSourceArn='arn:aws:kinesis:us-east-1:000000000000:stream/s'
        )
        self.assertEqual(ec2.describe_subnets()['Subnets'][0]['SubnetId'], 'subnet-east')
        self.assertEqual(
            [request[0] for request in self.emulator.requests], ['lambda', 'lambda', 'lambda', 'ec2']
        )

    def test_a_cluster_uses_the_emulators_subnets_and_delivers_its_logs_to_the_bucket_and_the_stream(self):
        role = self.account.service_role()
        self.account.client('firehose').create_delivery_stream(
            DeliveryStreamName='logs',
            ExtendedS3DestinationConfiguration={
                'RoleARN': role,
                'BucketARN': 'arn:aws:s3:::data',
                'Prefix': 'firehose/',
                'BufferingHints': {'SizeInMBs': 1, 'IntervalInSeconds': 0},
            },
        )
        logs = {
            'S3': {'Enabled': True, 'Bucket': 'broker-logs', 'Prefix': 'p'},
            'Firehose': {'Enabled': True, 'DeliveryStream': 'logs'},
        }
        arn = self.account.create(
            'placed', Provisioned=cluster_in('subnet-east', 'subnet-west', LoggingInfo={'BrokerLogs': logs})
        )
        self.assertEqual(
            self.account.info(arn)['Provisioned']['BrokerNodeGroupInfo']['ZoneIds'], ['use1-az4', 'use1-az2']
        )

        def delivered(prefix):
            return until(
                lambda: [
                    body for path, body in list(self.emulator.objects.items()) if path.startswith(prefix)
                ],
                f'logs in {prefix}',
            )[0]

        line = rb'^\[\d{4}-\d\d-\d\d [\d:,]+\] [A-Z]+ .*\n'
        self.assertRegex(
            gzip.decompress(
                delivered(
                    '/broker-logs/p/AWSLogs/000000000000/KafkaBrokerLogs/us-east-1/'
                    f'placed-{arn.split("/")[-1]}/'
                )
            ),
            line,
        )
        self.assertRegex(delivered('/data/firehose/'), line)
        until(
            lambda: not list(pathlib.Path(self.account.folder, 'buckets').rglob('*.gz')),
            'the files were moved',
        )

    def test_denials_go_to_the_destinations_of_authorizer_logs_and_not_to_the_broker_logs(self):
        self.account.client('firehose').create_delivery_stream(
            DeliveryStreamName='denials',
            ExtendedS3DestinationConfiguration={
                'RoleARN': self.account.service_role(),
                'BucketARN': 'arn:aws:s3:::data',
                'Prefix': 'denials/',
                'BufferingHints': {'SizeInMBs': 1, 'IntervalInSeconds': 0},
            },
        )
        arn = self.account.create('audited', Provisioned=aws.provisioned(**aws.PLAIN))
        self.kafka.create_topic(ClusterArn=arn, TopicName='secret', PartitionCount=1, ReplicationFactor=2)
        ctl_output(
            self.account.data_dir('audited'),
            'acl',
            'deny',
            '--principal',
            'User:ANONYMOUS',
            '--operation',
            'all',
            '--topic',
            'secret',
        )
        admin = confluent_kafka.admin.AdminClient({'bootstrap.servers': self.account.brokers(arn)})
        until(lambda: admin.list_topics('secret', 30).topics['secret'].error, 'the topic is denied')
        logging = {
            'BrokerLogs': {'CloudWatchLogs': {'Enabled': True, 'LogGroup': 'brokers'}},
            'AuthorizerLogs': {
                'CloudWatchLogs': {'Enabled': True, 'LogGroup': 'denials'},
                'S3': {'Enabled': True, 'Bucket': 'data', 'Prefix': 'audit'},
                'Firehose': {'Enabled': True, 'DeliveryStream': 'denials'},
            },
        }
        self.kafka.update_monitoring(
            ClusterArn=arn, CurrentVersion=self.account.info(arn)['CurrentVersion'], LoggingInfo=logging
        )
        self.assertEqual(self.account.active(arn)['Provisioned']['LoggingInfo'], logging)

        def lines_of(group):
            return [
                event['message']
                for event in self.account.client('logs').filter_log_events(logGroupName=group)['events']
            ]

        def delivered(prefix):
            return until(
                lambda: [
                    body for path, body in list(self.emulator.objects.items()) if path.startswith(prefix)
                ],
                f'logs in {prefix}',
            )[0]

        in_bucket = gzip.decompress(delivered('/data/audit/AWSLogs/000000000000/KafkaAuthorizerLogs/'))
        for line in (
            until(lambda: lines_of('denials'), 'a denial')
            + (in_bucket + delivered('/data/denials/')).decode().splitlines()
        ):
            self.assertRegex(
                line,
                r'INFO Principal = User:ANONYMOUS is Denied operation = DESCRIBE from host = 127\.[\d.]+ on '
                r'resource = '
                r'Topic:LITERAL:secret for request = Metadata .* MatchingAcl\(.*permissionType=DENY',
            )
        self.assertNotIn('Denied', ''.join(until(lambda: lines_of('brokers'), 'broker logs')))

    def test_only_a_missing_operation_counts_as_an_emulator_without_ec2(self):
        request = aws.provisioned()
        request['BrokerNodeGroupInfo']['SecurityGroups'] = ['sg-unread']

        def create(status, code):
            body = f'<Response><Errors><Error><Code>{code}</Code></Error></Errors></Response>'.encode()
            with mock.patch.object(FakeEmulator, 'ec2', return_value=(status, body)):
                return account.create('guarded', Provisioned=request)

        with (
            Folder() as folder,
            aws.Account(folder, '--upstream', f'http://127.0.0.1:{self.emulator.server_port}') as account,
        ):
            for status, code in (
                (401, 'AuthFailure'),
                (403, 'UnauthorizedOperation'),
                (400, 'Throttling'),
                (429, ''),
                (400, ''),
            ):
                error = expect_error(create, status, code)
                self.assertEqual(error[:2], (503, 'ServiceUnavailableException'))
                self.assertIn(code or f'HTTP {status}', error[2])
            self.assertEqual(account.kafka.list_clusters_v2()['ClusterInfoList'], [])

            create(400, 'InvalidAction')

    def test_a_cluster_needs_subnets_and_a_log_bucket_that_exist(self):
        refusal = lambda request: expect_error(
            self.kafka.create_cluster_v2, ClusterName='wrong', Provisioned=request
        )[2]
        self.assertIn("'subnet-none' does not exist", refusal(cluster_in('subnet-west', 'subnet-none')))
        logs = {'BrokerLogs': {'S3': {'Enabled': True, 'Bucket': 'no-bucket'}}}
        self.assertIn(
            "'no-bucket' does not exist", refusal(cluster_in('subnet-west', 'subnet-east', LoggingInfo=logs))
        )

        self.account.call_raw('PutSettings', strict=True)
        self.addCleanup(self.account.call_raw, 'PutSettings', strict=False)
        self.assertIn('different Availability Zones', refusal(cluster_in('subnet-west', 'subnet-west2')))

    def test_log_delivery_needs_the_callers_rights_to_the_bucket(self):
        kafka = self.account.client(
            'kafka',
            self.user(
                'logger', ('Allow', 'kafka:*', '*'), ('Allow', 's3:*BucketPolicy', 'arn:aws:s3:::broker-logs')
            ),
        )
        own, foreign = (
            {'BrokerLogs': {'S3': {'Enabled': True, 'Bucket': bucket}}} for bucket in ('broker-logs', 'data')
        )
        self.assertIn(
            'BucketPolicy',
            expect_error(
                kafka.create_cluster_v2,
                ClusterName='logged',
                Provisioned=aws.provisioned(LoggingInfo=foreign),
            )[2],
        )

        arn = kafka.create_cluster_v2(ClusterName='logged', Provisioned=aws.provisioned(LoggingInfo=own))[
            'ClusterArn'
        ]
        self.addCleanup(kafka.delete_cluster, ClusterArn=arn)
        version = self.account.active(arn)['CurrentVersion']
        self.assertIn(
            'BucketPolicy',
            expect_error(
                kafka.update_monitoring, ClusterArn=arn, CurrentVersion=version, LoggingInfo=foreign
            )[2],
        )


class NoEmulator(unittest.TestCase):
    def errors(self, *arguments):
        """Returns the errors of a call in each protocol."""
        with Folder() as folder, aws.Account(folder, *arguments) as account:
            calls = (
                ('s3', 'list_buckets'),
                ('ec2', 'describe_route_tables'),
                ('sns', 'list_topics'),
                ('kinesis', 'list_streams'),
                ('lambda', 'list_functions'),
            )
            return [expect_error(getattr(account.client(service), operation)) for service, operation in calls]

    def test_without_an_upstream_the_error_names_both_ways_to_get_one(self):
        for status, code, message in self.errors():
            self.assertEqual((status, code), (400, 'UpstreamUnavailableException'))
            self.assertRegex(message, 'ripariumctl components install aws-emulator.*--upstream')

    def test_a_dead_upstream_gives_each_protocols_503(self):
        errors = self.errors('--upstream', 'http://127.0.0.1:1')
        self.assertEqual(
            [error[:2] for error in errors],
            [
                (503, code)
                for code in (
                    'ServiceUnavailable',
                    'Unavailable',
                    'ServiceUnavailable',
                    'ServiceUnavailableException',
                    'ServiceUnavailableException',
                )
            ],
        )
        self.assertIn('127.0.0.1:1', errors[0][2])

    def test_an_upstream_must_be_a_plain_url(self):
        with Folder() as folder:
            done = subprocess.run(
                [CTL, 'aws', 'serve', '--data-dir', folder, '--upstream', 'localhost:4566'],
                capture_output=True,
                text=True,
                timeout=60,
            )
        self.assertIn('such as http://127.0.0.1:4566', done.stderr)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
