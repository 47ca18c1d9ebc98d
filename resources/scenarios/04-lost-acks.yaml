version: 1
name: lost-acks
description: Brokers write records, but some of their acknowledgements never arrive.
needs: [output]
steps:
  - name: Store a write, and drop its response
    provoke: lost-ack
    times: 3
  - name: Refuse a write, and accept those behind it
    provoke: overtaken-write
    times: 3
  - name: Make a transaction fail
    provoke: failed-transaction
  - name: Fail a write with a non-retriable error
    provoke: rejected-write
