version: 1
name: patching
preset: ha
broker_config:
  # Otherwise the controller would do the task of step 2.
  auto.leader.rebalance.enable: false
topics:
  - {name: orders, partitions: 6, replication_factor: 3}
  - {name: legacy, partitions: 1, replication_factor: 1, config: {min.insync.replicas: 1}}
load:
  - {produce: orders, name: shop, rate: 20}

lab:
  title: Patching and scaling out
  summary: Restart every broker under load, add brokers, and move partitions to them.
  minutes: 12
  questions:
    - question: >-
        During each MSK maintenance, producers get NOT_ENOUGH_REPLICAS for minutes. The topic has three replicas. What
        is the likely cause?
      choices:
        - The producers use acks=1
        - min.insync.replicas is 3
        - There is one bootstrap address
        - Unclean leader election is off
      answer: 2
      explanation: >-
        While one broker restarts, only two replicas are in sync. Keep the minimum below the replication factor. A
        single bootstrap address is a risk too, but it causes connection errors when a client starts.
    - question: An MSK cluster has 6 Standard brokers in 3 AZs. What is the next larger broker count?
      choices:
        - 7 brokers
        - 8 brokers
        - 9 brokers
        - 12 brokers
      answer: 3
      explanation: The count must be a multiple of the number of AZs, so that each AZ has the same number of brokers.
    - question: All Standard brokers of a cluster are at 65% CPU. What relieves them without moving partitions?
      choices:
        - A larger broker size
        - Three more brokers
        - Storage auto scaling
        - A higher replication factor
      answer: 1
      explanation: >-
        MSK changes the size in a rolling restart, and the brokers keep their data. New brokers would stay empty. AWS
        recommends less than 60% CPU, so that the others can take over while one is patched.

steps:
  - title: Patch the brokers
    text: >-
      MSK installs patches with a **rolling restart**: one broker at a time hands over its leaders, restarts and catches
      up.


      The producer `shop` is writing to `orders`, which has three replicas. The topic `legacy` has only one.
    predict:
      question: What will the restart do to these topics?
      choices:
        - Both stay available
        - A third of the writes to orders fail
        - Only legacy is offline for a while
      answer: 3
      explanation: >-
        Followers take over `orders`, and the producer retries on the new leaders. Nobody can take over `legacy`. On
        MSK, it would be offline for the minutes that its broker needs to restart.
    task: Run a rolling restart that keeps each broker down for 10 seconds, and watch until it ends.
    hint: Choose **Cluster → Faults → Rolling restart (MSK maintenance)…**, and keep each broker down **for 10 seconds**.
    page: home/topic/orders
    check:
      - {run: cluster events, until: $.event == "maintenance_changed" && $.step == "finished"}
    compare:
      - label: States of the brokers
        wanted: each restarts in turn
        run: status
        show: $.brokers[*].state
    mistakes:
      - say: A killed broker cannot hand over its leaders. Undo all faults, and use the rolling restart.
        run: status
        until: $.faults[*].kind ~ "killed"
    solution:
      - run: cluster maintenance --hold 6s
    measure:
      - label: Failed records of shop
        unit: records
        run: workload list
        show: $[0].failed
      - label: Topic that had no leader
        run: cluster events
        until: $.event == "leader_changed" && !($.to > 0 && $.to != null)
        show: $.topic
        timeout: 10s
      - label: Leaders of the partitions of orders
        unit: (broker IDs)
        run: topic describe orders
        show: $[0].partition_details[*].leader

  - title: Balance the leaders
    text: >-
      The broker that restarted last leads no partition of `orders`, so the others serve all of its clients.


      A partition's first replica is its **preferred leader**. Kafka returns to those every five minutes. In this lab,
      you do it yourself.
    task: Elect the preferred leaders.
    hint: Press Ctrl+K and choose **Elect preferred leaders**. No data is copied.
    page: brokers
    check:
      - run: topic describe orders
        in: $[0].partition_details
        until: $[*].leader == 1 && $[*].leader == 2 && $[*].leader == 3
    compare:
      - label: Leaders of the partitions of orders
        wanted: brokers 1, 2 and 3
        run: topic describe orders
        show: $[0].partition_details[*].leader
    solution:
      - run: topic elect-leaders
    measure:
      - label: Leaders of the partitions of orders
        unit: (broker IDs)
        run: topic describe orders
        show: $[0].partition_details[*].leader

  - title: Prepare for the next patch
    text: >-
      The topic `legacy` needs more replicas. The replication factor is not a topic config. You change it with a
      **reassignment**, which gives each partition a new list of brokers.
    task: Give `legacy` three replicas.
    hint: >-
      Press Ctrl+K and choose **Change the replication factor…**. Click **Add to planned changes**, then **Apply…**.
    page: partitions
    check:
      - {run: topic describe legacy, until: '$[0].replicas >= 3 && $[0].under_replicated == 0'}
    compare:
      - label: Replication factor
        wanted: '3'
        run: topic describe legacy
        show: $[0].replicas
    mistakes:
      - say: '`min.insync.replicas` adds no replicas. It only refuses writes while there are too few.'
        run: topic describe legacy
        until: $[0].replicas == 1 && $[0].config["min.insync.replicas"] > 1
    solution:
      - run: reassign legacy 0 1,2,3
    measure:
      - label: ISR of legacy
        unit: (broker IDs)
        run: topic describe legacy
        show: $[0].partition_details[0].isr[*]

  - title: Add brokers
    text: >-
      Traffic is growing. MSK's `UpdateBrokerCount` adds the same number of brokers to each AZ, while the cluster keeps
      running.
    predict:
      question: How many of the existing replicas will move to three new Standard brokers?
      choices:
        - None of them
        - Half of them
        - Only the followers
      answer: 1
      explanation: >-
        Kafka places only new partitions on them. Until you reassign the existing ones, you pay for idle brokers. MSK
        rebalances by itself only on Express brokers.
    task: Add one broker to each of the AZs a, b and c.
    hint: >-
      On **Brokers**, click **Add brokers…** and **Add to planned changes**. Then click **Apply…**, without a balance.
    page: brokers
    check:
      - {run: status, in: '$.brokers[*]', until: $.id > 3 && $.az == "a" && $.state == "online"}
      - {run: status, in: '$.brokers[*]', until: $.id > 3 && $.az == "b" && $.state == "online"}
      - {run: status, in: '$.brokers[*]', until: $.id > 3 && $.az == "c" && $.state == "online"}
    compare:
      - label: AZs of the brokers
        wanted: a, b, c, a, b, c
        run: status
        show: $.brokers[*].az
    solution:
      - run: broker create a
      - run: broker create b
      - run: broker create c
    measure:
      - label: Replicas on broker 1
        unit: replicas
        run: status
        show: $.brokers[0].replicas
      - label: Replicas on broker 4
        unit: replicas
        run: status
        show: $.brokers[3].replicas

  - title: Move partitions
    text: >-
      In a reassignment, the new replicas copy the log and join the ISR. Only then are the old ones deleted, so clients
      keep working.


      Keep one replica in each AZ. In production, throttle the copying and move a few partitions at a time.
    task: Reassign `orders`, so that brokers 4, 5 and 6 each have replicas of it.
    hint: Press Ctrl+K and choose **Balance topics…**. Click **Add to planned changes**, then **Apply…**.
    page: brokers
    check:
      - run: topic describe orders
        in: $[0].partition_details
        until: $[*].isr[*] == 4 && $[*].isr[*] == 5 && $[*].isr[*] == 6 && !$[*].replicas[3]
    compare:
      - label: Replicas of orders
        wanted: three for each partition, also on 4, 5 and 6
        run: topic describe orders
        show: $[0].partition_details[*].replicas
    solution:
      - run: reassign orders 3 4,5,6
      - run: reassign orders 4 5,6,4
      - run: reassign orders 5 6,4,5
    measure:
      - label: Leaders of the partitions of orders
        unit: (broker IDs)
        run: topic describe orders
        show: $[0].partition_details[*].leader
      - label: Acknowledged records of shop
        unit: records
        run: workload list
        show: $[0].acknowledged
      - label: Failed records of shop
        unit: records
        run: workload list
        show: $[0].failed
