version: 1
name: migration
preset: ha

lab:
  title: Migrate with offsets
  summary: Move a topic and its consumer group to a new cluster, without skipping or repeating an order.
  minutes: 10
  files:
    old.yaml: |
      version: 1
      name: old
      preset: single
      topics:
        - {name: orders, partitions: 1}
  questions:
    - question: >-
        You need a standby copy of an MSK cluster in another Region, with group offsets and the least operational work.
        What do you use?
      choices:
        - MirrorMaker 2 on EC2
        - A higher replication factor
        - MSK Replicator
        - Tiered storage
      answer: 3
      explanation: >-
        MSK Replicator is a managed service that copies records, topic configs and group offsets. MirrorMaker 2 does so
        too, but you run it. Replicas and tiered storage belong to one cluster in one Region.
    - question: A group moves to the new cluster without its offsets. It has `auto.offset.reset=latest`. What happens?
      choices:
        - It silently skips its unread records
        - It reads the whole topic again
        - It fails with an error
      answer: 1
      explanation: >-
        Without a committed offset, `latest` starts at the end, and it is the default. `earliest` repeats everything.
        `none` fails, which is the safest choice during a migration.
    - question: The source Region fails while MSK Replicator is running. What must consumers on the target expect?
      choices:
        - Every record exactly once
        - Some records repeat, and the newest may be missing
        - Nothing is missing if producers used acks=all
      answer: 2
      explanation: >-
        Replication between clusters is asynchronous and at least once, and offsets are synced at intervals. `acks=all`
        waits only for the source's replicas. Make consumers idempotent, and watch `MessageLag`.

steps:
  - title: Prepare the target
    text: >-
      Your shop runs on the cluster `old` with one broker, and must move to `migration` with three AZs. In the lab's
      terminal, they are `"$(cat old)"` and `local`.


      The old topic `orders` has one partition and one replica. Keep the partition count, so that keys stay in their
      partitions, but add replicas.
    setup:
      - background: |
          # TMPDIR puts the old cluster into the lab's folder, so that both are deleted together.
          exec env TMPDIR="$PWD" ripariumctl run --file old.yaml -- sh -c 'echo "$RIPARIUM_DATA_DIR" > old; exec sleep infinity'
      - {shell: test -s old, until: success}
      - shell: |
          seq -f order-%g 0 99 | ripariumctl produce orders -d "$(cat old)"
          ripariumctl consume orders --group billing -n 70 -d "$(cat old)"
          ripariumctl topic delete-records orders -p 0 --offset 40 --yes -d "$(cat old)"
    cluster: old
    task: Click **Create topic…**. Create `orders` with 1 partition and a replication factor of 3, and leave it empty.
    hint: Make sure that the cluster `migration` is selected. The button is on **Topics**.
    page: topics
    check:
      - {run: topic list, in: '$[*]', until: $.name == "orders" && $.partitions == 1 && $.replicas == 3}
    compare:
      - label: Topics
        wanted: orders
        run: topic list
        show: $[*].name
      - label: Partitions
        wanted: '1'
        run: topic describe orders
        show: $[0].partitions
      - label: Replication factor
        wanted: '3'
        run: topic describe orders
        show: $[0].replicas
    mistakes:
      - say: The topic has another replication factor. Right-click it, delete it, and create it again.
        run: topic describe orders
        until: $[0].replicas != 3
      - say: The topic has too many partitions, and Kafka cannot remove any. Delete it and create it again.
        run: topic describe orders
        until: $[0].partitions > 1
    solution:
      - run: topic create orders -p 1 -r 3

  - title: Copy the history
    text: >-
      Copy most of the data while the shop is still open. On AWS, MSK Replicator or MirrorMaker 2 does this job.


      The oldest 40 orders have been deleted. The old topic now holds `order-40` to `order-99`, at the offsets 40 to 99.
    predict:
      question: Which offset will `order-40` have on the new cluster?
      choices:
        - '0'
        - '40'
        - '100'
      answer: 1
      explanation: >-
        A copier is an ordinary producer, and the new leader numbers records from 0. Retention, compaction and
        transaction markers all make offsets differ between clusters.
    task: Copy `orders` from `old` to `migration`, without consumer group offsets.
    hint: >-
      Press Ctrl+K and choose **Copy topics to another cluster…**. The **Source** is `old`, so you may need **Swap**.
      Leave **Follow** off.
    page: topics
    check:
      - {run: consume orders, until: $.value == "order-99"}
    compare:
      - label: Records in orders
        wanted: '60'
        run: topic describe orders
        show: $[0].partition_details[0].end_offset
    mistakes:
      - say: The copy refuses a topic that has other records. Delete the new topic and create it again.
        run: consume orders -n 1
        until: $.topic && $.value != "order-40"
    solution:
      - shell: ripariumctl copy --from "$(cat old)" --to local --topic orders
    measure:
      - label: First record on the old cluster
        shell: ripariumctl consume orders -n 1 --format '%s, offset %o' -d "$(cat old)"
      - label: First record on the new cluster
        run: consume orders -n 1 --format '%s, offset %o'

  - title: Translate the offsets
    text: >-
      Meanwhile, 20 more orders have arrived. For the **cutover**, the shop has now stopped its producers and consumers.
      The group `billing` has committed offset 90, so its next record is `order-90`.
    setup:
      - shell: |
          seq -f order-%g 100 119 | ripariumctl produce orders -d "$(cat old)"
          ripariumctl group reset billing --to-offset 90 --yes -d "$(cat old)"
    predict:
      question: Which offset must `billing` have on the new cluster?
      choices:
        - '90'
        - '80'
        - '50'
      answer: 3
      explanation: >-
        Every record has moved down by 40, so `order-90` is at 50. The new log ends at 80. An untranslated 90 would be
        out of range, and a consumer with the default settings would skip 30 orders.
    task: >-
      Copy the topic again, now with consumer group offsets. That copies only what is new, and then the group's
      position.
    hint: Repeat the copy, and check **Consumer group offsets** under **Options**.
    page: groups
    check:
      - {run: group describe billing, in: '$[0].partitions[*]', until: $.committed >= 50 && $.end >= 80}
    compare:
      - label: Records in orders
        wanted: '80'
        run: topic describe orders
        show: $[0].partition_details[0].end_offset
      - label: Committed offsets
        wanted: '50'
        run: group describe billing
        show: $[0].partitions[*].committed
    mistakes:
      - say: The group already has a member here, so its offsets cannot be set. Stop that consumer.
        run: group describe billing
        until: $[0].members[0]
    solution:
      - shell: ripariumctl copy --from "$(cat old)" --to local --topic orders --groups
    measure:
      - label: Committed offset on the new cluster
        run: group describe billing
        show: $[0].partitions[0].committed
      - label: The record at offset 50
        run: consume orders --offset 50 -n 1
      - label: Lag on the old cluster
        unit: records
        shell: ripariumctl group describe billing -o json -d "$(cat old)"
        show: $[0].lag
      - label: Lag on the new cluster
        unit: records
        run: group describe billing
        show: $[0].lag

  - title: Move the consumers
    text: >-
      The lag is the same on both clusters, so nothing will be skipped or repeated. The consumers keep their code and
      their `group.id`. They need only the new bootstrap servers and credentials.
    task: Click **Start consumers…**, and read `orders` as the group `billing`. It should get exactly 30 records.
    hint: The button is on **Applications → Load generators** of the cluster `migration`.
    commands:
      - ripariumctl consume orders --group billing -n 30
    page: applications
    check:
      - {run: group describe billing, until: '$[0].partitions[0].committed >= 80'}
    compare:
      - label: Consumer groups
        wanted: billing
        run: group list
        show: $[*].group
      - label: Lag of billing
        wanted: '0'
        run: group describe billing
        show: $[0].lag
    mistakes:
      - say: The consumer is in another group, which has its own offsets. Enter `billing` as the **Group**.
        run: group list
        in: $[*]
        until: $.group != "billing" && $.members > 0 && !($.group ~ "_")
    solution:
      - run: workload consume orders --name billing --group billing
    measure:
      - label: Lag on the new cluster
        unit: records
        run: group describe billing
        show: $[0].lag

  - title: Move the producers
    text: >-
      Producers move after the last copy. Otherwise a new order could land before an older one that has not been copied
      yet.
    predict:
      question: After that, can you roll back by just restoring the old addresses?
      choices:
        - Yes, both clusters have the same data
        - No, the old records and offsets are out of date
      answer: 2
      explanation: >-
        The copy went one way. The old cluster lacks the new order, and `billing` would charge 30 orders again there. A
        rollback needs replication in the other direction, so plan it before the cutover.
    task: Open `orders`, click **Produce**, and send the value `order-120`.
    hint: Select the cluster `migration`, and double-click `orders` on **Topics**.
    page: topics
    check:
      - {run: topic describe orders, until: '$[0].partition_details[0].end_offset > 80'}
    compare:
      - label: Newest records
        wanted: order-120
        run: consume orders --tail 3 --format '%s '
    mistakes:
      - say: That order went to the old cluster, where nobody reads it any more.
        shell: ripariumctl topic describe orders -o json -d "$(cat old)"
        until: $[0].partition_details[0].end_offset > 120
    solution:
      - shell: echo order-120 | ripariumctl produce orders
    measure:
      - label: Last record on the new cluster
        run: consume orders --tail 1
      - label: Last record on the old cluster
        shell: ripariumctl consume orders --tail 1 -d "$(cat old)"
