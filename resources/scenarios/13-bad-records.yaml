version: 1
name: bad-records
description: The input gets a duplicate, a tombstone, and records that cannot be read.
# This one is last in `all`, because its records stay in the topic.
needs: [input]
steps:
  - name: Write a duplicate
    bad_record: duplicate
  - name: Write a corrupt record
    bad_record: corrupt
  - name: Write a record with an unknown schema ID
    bad_record: unknown-schema
  - name: Write a tombstone
    bad_record: tombstone
  - name: Write a record with an empty value
    bad_record: empty-value
  # The built-in scenario only lists this step as not covered. A copy of this file takes it.
  - name: Write a record without a key
    bad_record: null-key
  - name: Write a record in a transaction that is aborted
    bad_record: aborted
  - name: Fail a dead letter with a non-retriable error
    provoke: rejected-dead-letter
