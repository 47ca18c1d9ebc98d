"""Helpers for the tests of event source mappings that use a schema registry."""

from harness.lambda_case import records_of


def config(uri, record_format='JSON', attributes=('VALUE',), **more):
    return {
        'SchemaRegistryURI': uri,
        'EventRecordFormat': record_format,
        'SchemaValidationConfigs': [{'Attribute': it} for it in attributes],
        **more,
    }


def received(handler, count):
    records = []
    while len(records) < count:
        records += records_of(handler.next_event())
    return records
