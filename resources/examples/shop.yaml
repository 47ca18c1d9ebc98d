# yaml-language-server: $schema=../cluster.schema.json
# Start this cluster with:  CHECKOUT_PASSWORD=... ripariumctl run --file shop.yaml -- ./test
version: 1
name: shop
preset: ha
listeners:
  scram: true # Clients must log in. To open plaintext as well, add "plaintext: true".

topics:
  - name: orders
    partitions: 6
    replication_factor: 3
    config:
      retention.ms: 604800000
      min.insync.replicas: 2
  - name: customers
    partitions: 3
    config:
      cleanup.policy: compact
    seed: customers.jsonl

users:
  - name: checkout
    password_env: CHECKOUT_PASSWORD

# A resource with an ACL is closed to every principal that no ACL allows.
acls:
  - principal: User:checkout
    topic: payments.
    pattern: prefixed
    operations: [read, write, describe]

quotas:
  - user: checkout
    producer_byte_rate: 1048576
