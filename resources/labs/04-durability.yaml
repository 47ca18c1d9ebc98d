version: 1
name: durability
preset: ha
broker_config:
  # A failover is slow enough to watch.
  broker.session.timeout.ms: 6000
topics:
  - {name: payments, partitions: 1, replication_factor: 3, config: {min.insync.replicas: 2}}
  - {name: clicks, partitions: 1, replication_factor: 3, config: {min.insync.replicas: 2}}

lab:
  title: acks, ISR and an AZ outage
  summary: Break brokers and an availability zone, and count the acknowledged records that are lost.
  minutes: 12
  files:
    count-lost.sh: |
      # Stops the producer $1, and prints how many of its acknowledged records the topic $2 lacks.
      # Each record has a unique header, so a duplicate counts once.
      ripariumctl workload stop "$1" || true
      ripariumctl consume "$2" --grep riparium-number --format '%h\n' > "$2.headers"
      ripariumctl workload list | while read -r name kind state acknowledged rest; do
        if [ "$name" = "$1" ]; then echo $((acknowledged - $(sort -u "$2.headers" | wc -l))); fi
      done
  questions:
    - question: >-
        A topic has three replicas in three AZs. If one AZ fails, writes must continue and no acknowledged record may be
        lost. Which settings do that?
      choices:
        - acks=1, min.insync.replicas=2
        - acks=all, min.insync.replicas=1
        - acks=all, min.insync.replicas=2
        - acks=all, min.insync.replicas=3
      answer: 3
      explanation: >-
        Every acknowledged record is then in at least two AZs. With a minimum of 1, the ISR may have shrunk to the
        leader before it fails. With 3, any outage stops writes. With `acks=1`, the producer waits for no follower.
    - question: >-
        Three replicas are in sync, and min.insync.replicas is 2. How many must have a record before a write with
        acks=all is acknowledged?
      choices:
        - All three
        - The leader and the faster follower
        - The leader, after a flush to disk
      answer: 1
      explanation: >-
        The leader waits for the whole current ISR. The minimum only decides when it refuses writes. So one slow
        follower delays every write until it leaves the ISR.
    - question: >-
        All in-sync replicas are down, and an out-of-sync one is running. What does unclean.leader.election.enable=true
        do?
      choices:
        - The partition waits for the ISR
        - That replica serves only reads
        - It leads, and the logs are merged later
        - It leads, and what it lacks is lost
      answer: 4
      explanation: >-
        The setting prefers availability to durability, even for records written with `acks=all`. It is false by default
        in Apache Kafka, but true on MSK's Standard brokers without tiered storage.

steps:
  - title: Lose a follower
    text: >-
      The topic `payments` has a replica in each of three AZs. Broker 1 is the **leader**, and the others copy its log.
      The replicas that keep up are the **in-sync replicas** (ISR).


      The topic has `min.insync.replicas=2`, which is MSK's default for three AZs.
    setup:
      - run: reassign payments 0 1,2,3
      - run: reassign clicks 0 1,2,3
      - shell: ripariumctl topic elect-leaders; ripariumctl topic describe payments clicks -o json
        until: $[0].partition_details[0].leader == 1 && $[1].partition_details[0].leader == 1
    predict:
      question: Broker 3 is down. What happens to a write with acks=all?
      choices:
        - It waits until broker 3 is back
        - It succeeds
        - It is refused
      answer: 2
      explanation: >-
        `acks=all` means all in-sync replicas. Broker 3 has left the ISR, and the other two still meet the minimum.
    task: Stop or kill broker 3.
    hint: On the canvas of **Cluster**, right-click broker 3 and choose **Stop gracefully**.
    page: home/topic/payments
    check:
      - {run: status, until: '$.brokers[2].state != "online" && $.partitions.at_min_isr >= 2'}
    compare:
      - label: States of the brokers
        wanted: only broker 3 is down
        run: status
        show: $.brokers[*].state
    mistakes:
      - say: That is the wrong broker. Right-click it and choose **Start**.
        run: status
        until: $.brokers[0].state != "online" || $.brokers[1].state != "online"
    solution:
      - run: fault broker stop 3
    measure:
      - label: Write with acks=all
        run: produce payments --acks all
        input: two replicas
      - label: ISR of payments
        unit: (broker IDs)
        run: topic describe payments
        show: $[0].partition_details[0].isr[*]

  - title: Fall below the minimum
    text: The partition is now **at min ISR**. It works, but one more failure leaves the leader alone.
    predict:
      question: Which writes does the leader accept when it is alone?
      choices:
        - Both acks=1 and acks=all
        - Neither of them
        - Those with acks=1, but not acks=all
      answer: 3
      explanation: >-
        The minimum protects only producers that use `acks=all`. They get `NOT_ENOUGH_REPLICAS`, and retry until their
        delivery timeout. The record with `acks=1` was acknowledged with a single copy.
    task: Stop or kill broker 2 as well. The lab then tries both kinds of write, for up to 20 seconds.
    hint: Right-click broker 2 and choose **Stop gracefully**.
    page: home/topic/payments
    check:
      - run: status
        until: $.brokers_online == 1 && $.brokers[0].state == "online" && $.partitions.under_min_isr >= 2
    compare:
      - label: States of the brokers
        wanted: only broker 1 is online
        run: status
        show: $.brokers[*].state
    mistakes:
      - say: That is the wrong broker. Right-click it and choose **Start**.
        run: status
        until: $.brokers[0].state != "online"
    solution:
      - run: fault broker stop 2
    measure:
      - label: Write with acks=1
        run: produce payments --acks 1
        input: one replica
      - label: Write with acks=all
        shell: |
          echo refused | ripariumctl produce payments 2> error.txt || { sed 's/\. .*/./' error.txt; exit 1; }
        fails: replicas

  - title: Recover
    text: >-
      A broker that returns first fetches the records that it missed. It rejoins the ISR once it has caught up, and
      writes resume by themselves.
    task: Start both brokers again, and watch the ISR grow on **Partitions**.
    hint: Choose **Cluster → Faults → Undo all faults**.
    page: partitions
    check:
      - {run: status, until: $.brokers_online >= 3 && $.partitions.healthy == $.partitions.total}
    compare:
      - label: Active faults
        wanted: none
        run: status
        show: $.faults[*].kind
      - label: Brokers online
        wanted: '3'
        run: status
        show: $.brokers_online
    solution:
      - run: fault heal
    measure:
      - label: ISR of payments
        unit: (broker IDs)
        run: topic describe payments
        show: $[0].partition_details[0].isr[*]

  - title: Lose the leader's AZ
    text: >-
      Two producers now write to broker 1 in AZ a: `fast` to `clicks` with `acks=1`, and `safe` to `payments` with
      `acks=all`.


      Followers are always a little behind their leader. To make that visible, the lab delays the traffic from AZ a by
      150 ms.
    setup:
      - shell: ripariumctl topic elect-leaders; ripariumctl topic describe payments clicks -o json
        until: $[0].partition_details[0].leader == 1 && $[1].partition_details[0].leader == 1
      - run: workload produce clicks --name fast --acks 1 --rate 50 --timeout 1h
      - run: workload produce payments --name safe --rate 50 --timeout 1h
      - {fault: link, az: a, to_az: b, latency: 150ms}
      - {fault: link, az: a, to_az: c, latency: 150ms}
      - {run: workload list, in: '$[*]', until: $.name == "fast" && $.acknowledged > 0}
    predict:
      question: AZ a becomes unreachable. What happens to the two partitions?
      choices:
        - An in-sync follower becomes the leader
        - They are offline until the AZ is back
        - They wait for an operator to fail over
      answer: 1
      explanation: >-
        Two of the three controllers remain, which is a majority. They fence broker 1 when its heartbeats stop, and
        elect leaders from the ISR. That takes 6 seconds in this lab, and 9 with Kafka's defaults.
        The producers find the new leader only when their requests time out, after about a minute.
    task: Cut off AZ a.
    hint: On the canvas of **Cluster**, right-click AZ a and choose **Cut off**.
    page: home/topic/payments
    check:
      - {run: status, until: '$.azs[0].cut && $.brokers[0].state != "online" && $.brokers[0].leaders == 0'}
    compare:
      - label: AZ that is cut off
        wanted: a
        run: status
        in: $.azs[*]
        until: $.cut
        show: $.name
    mistakes:
      - say: That takes down only a broker. Start it again, and right-click the heading of the AZ.
        run: status
        until: $.brokers_online < 3 && $.faults[0] && !($.azs[*].cut == true)
      - say: The leaders are in AZ a. Right-click the other AZ and choose **Heal**.
        run: status
        until: $.azs[1].cut || $.azs[2].cut
    solution:
      - run: fault az cut a
    measure:
      - label: New leader of payments
        unit: (broker ID)
        run: status --partitions
        in: $.partition_details[*]
        until: $.topic == "payments" && $.leader > 1
        show: $.leader
        timeout: 20s

  - title: Count the losses
    text: >-
      Broker 1 still has the last records that it received, which never reached a follower. It will return as a follower
      of the new leaders.
    predict:
      question: Which producer will have lost acknowledged records?
      choices:
        - Neither, broker 1 hands them over
        - Only the one with acks=1
        - Both of them
      answer: 2
      explanation: >-
        Broker 1 truncates its log to match the new leader. With `acks=1` those records were already acknowledged, so
        they vanish without an error. With `acks=all` they were not, so the producer sent them again.
    task: Reconnect AZ a. The lab then compares the acknowledgements with the topics.
    hint: Choose **Cluster → Faults → Undo all faults**. **Monitoring → Events** then shows the truncation.
    page: home/topic/payments
    check:
      - {run: status, until: $.brokers_online >= 3 && $.partitions.healthy == $.partitions.total}
    compare:
      - label: Active faults
        wanted: none
        run: status
        show: $.faults[*].kind
      - label: Brokers online
        wanted: '3'
        run: status
        show: $.brokers_online
    solution:
      - run: fault heal
    measure:
      - label: Records lost with acks=1
        unit: records
        shell: sh -e count-lost.sh fast clicks
      - label: Records lost with acks=all
        unit: records
        shell: sh -e count-lost.sh safe payments
