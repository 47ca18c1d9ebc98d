"""Sends the value of each record to a queue, after the revision of the stack."""

import base64
import os

import boto3


def handle(event, _context):
    for records in event['records'].values():
        for record in records:
            text = f'{os.environ["REVISION"]} {base64.b64decode(record["value"]).decode()}'
            boto3.client('sqs').send_message(QueueUrl=os.environ['QUEUE'], MessageBody=text)
