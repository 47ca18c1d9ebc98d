version: 1
name: keys
preset: ha
topics:
  - {name: orders, partitions: 3, replication_factor: 3}

lab:
  title: Keys, order and partitions
  summary: See which order Kafka guarantees, and how adding partitions breaks it.
  minutes: 8
  questions:
    - question: A bank must process each account's transfers in order, with many consumers in parallel. Which key fits?
      choices:
        - The transfer ID
        - The time of the transfer
        - The account ID
        - One constant key
      answer: 3
      explanation: >-
        The account ID keeps each account in one partition, and spreads the accounts. A transfer ID or a time scatters
        an account's records. A constant key keeps the order, but gives all the work to one consumer.
    - question: One customer's key has 60% of a topic's records, and its partition lags. What spreads that load?
      choices:
        - A finer key, such as the order ID
        - Twice as many partitions
        - More consumers in the group
        - A higher replication factor
      answer: 1
      explanation: >-
        A key maps to one partition, and one member of the group reads it, however many you add. A finer key spreads the
        records, but they are then ordered only for that finer key.
    - question: >-
        A producer has five requests in flight, and retries the first. Which setting keeps the partition in order?
      choices:
        - acks=all
        - enable.idempotence=true
        - linger.ms=0
        - min.insync.replicas=2
      answer: 2
      explanation: >-
        An idempotent producer numbers its batches, so the leader refuses one that is out of order and ignores a
        duplicate. It requires `acks=all`, but that setting alone does not stop a later batch from overtaking a retry.

steps:
  - title: One key, one partition
    text: >-
      The topic `orders` has three **partitions**. Each is a log that keeps its records in the order in which they
      arrived.


      The producer chooses the partition: the hash of the record's **key**, modulo the number of partitions.
    task: Produce three records to `orders` with the key `alice` and the values `created`, `paid` and `shipped`.
    hint: >-
      On **Topics**, double-click `orders` and click **Produce**. Enter the key and a value, and click **Send**. Repeat
      that for each value.
    page: topics
    check:
      - shell: test "$(ripariumctl consume orders --key alice --format '%o\n' | wc -l)" -ge 3
    compare:
      - label: Newest records
        wanted: alice=created alice=paid alice=shipped
        run: consume orders --tail 3 --format '%k=%s '
    mistakes:
      - say: A record has no key, so it could go to any partition. Fill in **Key**, and send it again.
        run: consume orders
        until: $.topic && !$.key
    solution:
      - shell: printf '%s\n' created paid shipped | ripariumctl produce orders --key alice
    measure:
      - label: Partitions of alice's records
        run: consume orders --key alice --max-messages 10 --format '%p '
      - label: Their offsets
        run: consume orders --key alice --max-messages 10 --format '%o '

  - title: Another key
    text: >-
      The broker gives each record a number, its **offset**. The records of `alice` got 0, 1 and 2. The key `carol`
      hashes to another partition.
    predict:
      question: Which offset will carol's first record get?
      choices:
        - 3, because the topic counts offsets
        - 0, because each partition counts them
        - 0, because each key counts them
      answer: 2
      explanation: >-
        Each partition has its own offsets, which all of its keys share. There is no order between partitions, so a
        consumer may get carol's record before alice's.
    task: Produce a record with the key `carol` to `orders`.
    hint: In the **Produce** panel, change the key and click **Send**.
    page: topics
    check:
      - {run: consume orders --key carol, until: $.key}
    compare:
      - label: Newest records
        wanted: carol=created
        run: consume orders --tail 3 --format '%k=%s '
    mistakes:
      - say: Keys are compared as bytes, so `Carol` and `carol` differ.
        run: consume orders
        until: $.key == "Carol"
    solution:
      - run: produce orders --key carol
        input: created
    measure:
      - label: Partition of carol's record
        run: consume orders --key carol
        show: $.partition
      - label: Its offset
        run: consume orders --key carol
        show: $.offset

  - title: Add partitions
    text: More partitions let more consumers work in parallel. You can add them while the topic is in use.
    predict:
      question: What will happen to the existing records?
      choices:
        - They stay where they are
        - They move to their key's new partition
        - They are spread evenly
      answer: 1
      explanation: Kafka never moves a record to another partition. The new partitions start empty.
    task: Increase `orders` to 6 partitions.
    hint: Open `orders`, choose **Records → Partitions** and click **Add partitions…**.
    page: topics
    check:
      - {run: topic describe orders, until: '$[0].partitions >= 6'}
    compare:
      - label: Partitions
        wanted: '6'
        run: topic describe orders
        show: $[0].partitions
    solution:
      - run: topic alter orders --partitions 6
    measure:
      - label: Partitions of alice's records
        run: consume orders --key alice --max-messages 10 --format '%p '
        until: success

  - title: The same key again
    text: >-
      Alice's parcel has arrived. The application must see `delivered` after `shipped`, so it uses the same key as
      before.
    predict:
      question: Is that order still guaranteed?
      choices:
        - Yes, brokers remember a key's partition
        - Yes, consumers sort by timestamp
        - No, the key may change its partition
      answer: 3
      explanation: >-
        The hash is now taken modulo 6, so about half of all keys change their partition. A lagging group can process
        `delivered` before `shipped`. Create enough partitions at the start, or pause producers until the lag is zero
        before you add any.
    task: Produce a record to `orders` with the key `alice` and the value `delivered`.
    hint: Use the **Produce** panel, and do not choose a partition yourself.
    page: topics
    check:
      - {run: consume orders --key alice --grep delivered, until: $.key}
    compare:
      - label: Newest records
        wanted: alice=delivered
        run: consume orders --tail 3 --format '%k=%s '
    mistakes:
      - say: A record has no key, so it could go to any partition. Fill in **Key**, and send it again.
        run: consume orders --grep delivered
        until: $.topic && !$.key
    solution:
      - run: produce orders --key alice
        input: delivered
    measure:
      - label: Partition of alice's first record
        run: consume orders --key alice
        show: $.partition
      - label: Partition of the new record
        run: consume orders --key alice --grep delivered
        show: $.partition

  - title: Fewer partitions need a new topic
    text: >-
      An auditor wants all records in one order. Only a topic with a single partition guarantees that.


      Kinesis can merge shards, but Kafka cannot remove partitions. You create another topic and move the clients to it.
    task: Create the topic `ledger` with 1 partition. The lab then tries to shrink `orders`, to show you the error.
    hint: >-
      On **Topics**, click **Create topic…**. If you chose too many partitions, delete the topic and create it again.
    page: topics
    check:
      - {run: topic describe ledger, until: '$[0].partitions == 1'}
    compare:
      - label: Topics
        wanted: ledger
        run: topic list
        show: $[*].name
      - label: Partitions
        wanted: '1'
        run: topic describe ledger
        show: $[0].partitions
    mistakes:
      - say: The topic has too many partitions, and Kafka cannot remove any. Delete it and create it again.
        run: topic describe ledger
        until: $[0].partitions > 1
    solution:
      - run: topic create ledger --partitions 1
    measure:
      - label: Shrinking orders to 1 partition
        run: topic alter orders --partitions 1
        fails: partition
