version: 1
name: groups
preset: ha
topics:
  - {name: orders, partitions: 3, replication_factor: 3}

lab:
  title: Consumer groups, lag and replay
  summary: Work off a backlog, find the limit of scaling out, and read a topic again.
  minutes: 10
  questions:
    - question: Billing and shipping must each get every order. How do you configure their consumers?
      choices:
        - One group.id, and a client.id for each
        - A group.id for each service
        - One group.id, and twice the partitions
        - A replica for each service
      answer: 2
      explanation: >-
        The members of one group divide the records. Separate groups each read all records, and have their own offsets.
        `client.id` only names a client in logs, metrics and quotas.
    - question: >-
        A group's committed offset is 100. Its consumer processes up to offset 149, and crashes before it commits. With
        auto.offset.reset=latest, where does its replacement start?
      choices:
        - At the end of the partition
        - At offset 150
        - At offset 101
        - At offset 100
      answer: 4
      explanation: >-
        The committed offset is the next one to read, so 50 records are processed twice. That is at-least-once delivery.
        `auto.offset.reset` applies only if the committed offset is missing or out of range.
    - question: >-
        A Java consumer with default settings needs 8 minutes for each batch. Its group keeps rebalancing. What helps?
      choices:
        - Lower max.poll.records
        - Raise session.timeout.ms
        - Lower heartbeat.interval.ms
        - Add brokers
      answer: 1
      explanation: >-
        A consumer leaves its group if it does not poll within `max.poll.interval.ms`, which is 5 minutes. Take smaller
        batches, or raise that limit. Heartbeats come from a background thread, so the session is not the problem.

steps:
  - title: Work off a backlog
    text: >-
      300 records wait in the three partitions of `orders`.


      A **consumer group** saves its position in each partition by committing an offset. Its **lag** is the number of
      records after those offsets.
    setup:
      - shell: seq -f 'order-%g:created' 300 | ripariumctl produce orders --key-separator ':'
    task: Start one consumer of `orders` in the group `billing`, and wait until its lag is 0.
    hint: >-
      On **Applications → Load generators**, click **Start consumers…** and enter the group. The first commit can take a few
      seconds.
    page: applications
    check:
      - {run: group describe billing, until: '$[0].lag == 0 && $[0].members[0]'}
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
      - run: workload consume orders --group billing
    measure:
      - label: Lag of billing
        unit: records
        run: group describe billing
        show: $[0].lag
      - label: Records still in the topic
        unit: records
        shell: ripariumctl consume orders --format '%o\n' | wc -l

  - title: Scale out
    text: >-
      The canvas shows the members of `billing` below the brokers, each with its partitions.


      When a member joins or leaves, the group **rebalances**: it divides the work among its members again.
    predict:
      question: How will four members share three partitions?
      choices:
        - Each gets a quarter of the records
        - The fourth member cannot join
        - Three read, and one is idle
      answer: 3
      explanation: >-
        A partition belongs to one member of a consumer group, which keeps its records in order. So the partition count
        limits the parallelism. An idle member can take over when another fails.
    task: Click **Add member** until `billing` has four members. Watch the partitions move after each click.
    hint: >-
      **Add member** is below the members on the canvas of **Cluster**. **Details** opens the group's page. Click a rebalance
      there, under **Who read which partition**, to see its cause, its pause and the partitions that moved.
    page: home/topic/orders/group/billing
    check:
      - {run: group list, in: '$[*]', until: $.group == "billing" && $.members >= 4 && $.state == "Stable"}
    compare:
      - label: Consumer groups
        wanted: billing
        run: group list
        show: $[*].group
      - label: Members of billing
        wanted: '4'
        run: group list
        in: $[*]
        until: $.group == "billing"
        show: $.members
    solution:
      - run: workload consume orders --group billing --count 3
    measure:
      - label: Members
        unit: consumers
        run: group list
        in: $[*]
        until: $.group == "billing"
        show: $.members
      - label: Readers of partitions 0, 1 and 2
        shell: ripariumctl group describe billing | sed -n 3,5p | tr -s ' ' | cut -d ' ' -f 6 | paste -s -d ' '

  - title: The application goes down
    text: Producers do not know who reads their records. They keep writing while the consumers are down.
    predict:
      question: All members stop, and a new record arrives. What is the group's lag?
      choices:
        - Only the new record
        - The whole topic, as the offsets are lost
        - Zero, as nobody is subscribed
      answer: 1
      explanation: >-
        The brokers keep the offsets in `__consumer_offsets`. By default they expire 7 days after the last member has
        left. Until then, the group resumes where it stopped.
    task: Stop the members of `billing` one by one, and watch the others take over. Then produce one record to `orders`.
    hint: >-
      Click **Stop** on each member. A killed one stays a member until its session times out.
      Ctrl+Shift+P opens **Produce**.
    page: home/topic/orders/group/billing
    check:
      - {run: group describe billing, until: '$[0].state == "Empty" && $[0].lag > 0'}
    compare:
      - label: Members of billing
        wanted: '0'
        run: group list
        in: $[*]
        until: $.group == "billing"
        show: $.members
      - label: Lag of billing
        wanted: '1'
        run: group describe billing
        show: $[0].lag
    mistakes:
      - say: A paused consumer is still a member. Choose **Stop** instead.
        run: workload list
        until: $[*].state == "paused"
    solution:
      - shell: |
          ripariumctl workload list | while read -r name kind rest; do
            if [ "$kind" = consumer ]; then ripariumctl workload stop "$name" || true; fi
          done
      - run: produce orders --key order-301
        input: created
    measure:
      - label: Lag of billing
        unit: record
        run: group describe billing
        show: $[0].lag

  - title: Reset the offsets
    text: >-
      Billing had a bug, and all invoices must be computed again. Reading does not delete records, so you only move the
      group's offsets back.


      Kafka allows that only while the group has no members.
    task: Reset the offsets of `billing` to the earliest record of every partition.
    hint: On **Applications → Groups and clients**, double-click `billing`, click **Reset offsets…** and choose **Earliest**.
    page: groups
    check:
      - {run: group describe billing, until: '$[0].lag > 0 && !($[0].partitions[*].committed > 0)'}
    compare:
      - label: Committed offsets
        wanted: 0, 0, 0
        run: group describe billing
        show: $[0].partitions[*].committed
    mistakes:
      - say: The group has a member again, so Kafka refuses the reset. Stop it first.
        run: group describe billing
        until: $[0].members[0]
    solution:
      - run: group reset billing --to-earliest --yes
    measure:
      - label: Lag of billing
        unit: records
        run: group describe billing
        show: $[0].lag

  - title: Replay
    text: >-
      The next member gets every record a second time. Other groups are not affected.


      A replay is safe only if processing is **idempotent**: billing must replace an invoice, and not send another one.
    task: Consume `orders` in the group `billing` until the lag is 0 again.
    hint: Click **Add member**, and watch the triangles of the committed offsets move along the logs.
    page: home/topic/orders/group/billing
    check:
      - {run: group describe billing, until: '$[0].lag == 0'}
    compare:
      - label: Consumer groups
        wanted: billing
        run: group list
        show: $[*].group
      - label: Members of billing
        wanted: '1'
        run: group list
        in: $[*]
        until: $.group == "billing"
        show: $.members
      - label: Lag of billing
        wanted: '0'
        run: group describe billing
        show: $[0].lag
    solution:
      - run: workload consume orders --group billing
    measure:
      - label: Lag of billing
        unit: records
        run: group describe billing
        show: $[0].lag
