version: 1
name: monitoring
preset: ha
topics:
  - {name: orders, partitions: 3, replication_factor: 3}
load:
  - {produce: orders, name: shop, rate: 100}
  - {consume: orders, name: billing}

lab:
  title: Metrics, alarms and logs
  summary: Catch a stuck consumer with an alarm, then use monitoring levels, Prometheus and broker logs.
  minutes: 10
  aws: true
  files:
    set-level.sh: |
      # Usage: sh set-level.sh LEVEL
      # An update must name the cluster's current version, so that it cannot overwrite a change that you have not seen.
      cluster=$(ripariumctl aws call kafka DescribeCluster clusterArn="$MSK_CLUSTER_ARN") || exit
      version=${cluster#*'"currentVersion":"'}
      ripariumctl aws call kafka UpdateMonitoring clusterArn="$MSK_CLUSTER_ARN" \
        currentVersion="${version%%\"*}" enhancedMonitoring="$1"
  questions:
    - question: >-
        Which metric above zero means that producers with `acks=all` are refused, although the partition has a leader?
      choices:
        - UnderReplicatedPartitions
        - OfflinePartitionsCount
        - MaxOffsetLag
        - UnderMinIsrPartitionCount
      answer: 4
      explanation: >-
        Below `min.insync.replicas`, the leader answers NOT_ENOUGH_REPLICAS. An under-replicated partition can still be
        writable, as during patching. An offline one has no leader.
    - question: >-
        A team runs Prometheus, and wants each partition's lag without paying for more CloudWatch metrics. What should
        it enable?
      choices:
        - Open monitoring with the JMX Exporter
        - Open monitoring with the Node Exporter
        - The level PER_TOPIC_PER_PARTITION
        - CloudTrail
      answer: 1
      explanation: >-
        The JMX Exporter has Kafka's metrics, including lag, and costs only the traffic between AZs. The Node Exporter
        describes the machine. Levels above DEFAULT are billed, and CloudTrail records API calls.
    - question: Why does AWS recommend keeping `CpuUser` + `CpuSystem` below 60%?
      choices:
        - MSK adds a broker above that
        - Brokers must absorb the load of one that is down
        - CPU above that is billed separately
      answer: 2
      explanation: >-
        During patching or a failure, the other brokers take over the leaders. Three brokers at 60% become two at up to
        90%. MSK can grow a provisioned cluster's storage automatically, but does not add brokers.

steps:
  - title: Set an alarm on lag
    text: >-
      A shop writes 100 orders a second, and the group `billing` reads them. `SumOffsetLag` counts the records after the
      group's committed offsets. It commits every five seconds, so a lag of up to 500 is normal.


      An **alarm** compares a metric with a threshold over one or more periods. MSK sends CloudWatch a value each
      minute. Here you get one each second.
    task: Click **Add alarm…**. Name it `late`, and make it fire when `SumOffsetLag` is **above** 700.
    hint: The button is on **Monitoring → Alarms**. A short **Period length** saves you waiting.
    page: alarms
    check:
      - run: alarm list
        until: >-
          $.Trigger.MetricName == "SumOffsetLag" && $.Trigger.ComparisonOperator ~ "Greater" &&
          $.Trigger.Threshold == 700
    compare:
      - label: Metric of the alarm late
        wanted: SumOffsetLag
        run: alarm list
        until: $.AlarmName == "late"
        show: $.Trigger.MetricName
      - label: Threshold
        wanted: '700'
        run: alarm list
        until: $.Trigger.MetricName == "SumOffsetLag"
        show: $.Trigger.Threshold
    mistakes:
      - say: That alarm fires when the lag is low. Make it fire above the threshold.
        run: alarm list
        until: $.Trigger.MetricName == "SumOffsetLag" && $.Trigger.ComparisonOperator ~ "Less"
    solution:
      - run: alarm create late --metric SumOffsetLag --above 700 --period 1s --no-notify --replace

  - title: Make the consumer hang
    text: >-
      The cluster also has alarms on its controller, partitions, disks and CPU. Suppose that `billing` waits for a
      locked database: it stays connected, but processes nothing.
    setup:
      - {run: workload list, until: '$[1].read > 50'}
    predict:
      question: What shows that the consumer hangs?
      choices:
        - The producer gets errors
        - Only the lag grows
        - Partitions become under-replicated
      answer: 2
      explanation: >-
        Brokers and producers never wait for consumers, so a healthy cluster can hide a dead application. MSK reports no
        lag while a group rebalances, so also decide how your alarm treats missing data.
    task: Select the load generator `billing` and choose **Pause**. Wait until your alarm appears at the foot of the sidebar.
    hint: >-
      Right-click `billing` on **Applications → Load generators**. The lag must exceed the threshold in each of the alarm's
      periods.
    page: applications
    check:
      - {run: workload list, until: '!($[1].state == "running")'}
      - {run: alarm list, until: $.Trigger.MetricName == "SumOffsetLag" && $.NewStateValue == "ALARM"}
    compare:
      - label: State of billing
        wanted: paused
        run: workload list
        show: $[1].state
      - label: State of the alarm
        wanted: ALARM
        run: alarm list
        until: $.Trigger.MetricName == "SumOffsetLag"
        show: $.NewStateValue
    mistakes:
      - say: You paused the producer, so the lag cannot grow. Resume `shop`.
        run: workload list
        until: $[0].state == "paused"
    solution:
      - run: workload pause billing
    measure:
      - label: Lag of billing
        unit: records
        run: group describe billing
        show: $[0].lag
      - label: Failed writes
        unit: records
        run: workload list
        show: $[0].failed
      - label: Under-replicated partitions
        unit: partitions
        run: status
        show: $.partitions.under_replicated

  - title: Clear the alarm
    text: >-
      The orders wait in the topic until their retention ends. A consumer that is faster than the producer catches up,
      and the alarm returns to OK by itself. On AWS, an SNS topic can notify you of both changes.
    task: Select `billing` and choose **Resume**. Wait until the alarm is OK.
    hint: >-
      If you stopped it, choose **Start again**. There is always some lag between commits, so raise a threshold that is
      below 700.
    page: applications
    check:
      - {run: alarm list, until: $.Trigger.MetricName == "SumOffsetLag" && $.NewStateValue == "OK"}
    compare:
      - label: State of billing
        wanted: running
        run: workload list
        show: $[1].state
      - label: State of the alarm
        wanted: OK
        run: alarm list
        until: $.Trigger.MetricName == "SumOffsetLag"
        show: $.NewStateValue
    solution:
      - run: workload resume billing
    measure:
      - label: Lag of billing
        unit: records
        run: group describe billing
        show: $[0].lag

  - title: Choose a monitoring level
    text: >-
      The **monitoring level** decides what MSK sends to CloudWatch. `DEFAULT` is free, and has each group's total lag.
      `PER_BROKER`, `PER_TOPIC_PER_BROKER` and `PER_TOPIC_PER_PARTITION` each add billed metrics. **CloudWatch view**
      previews a level without changing it.
    task: You need `OffsetLag`, which tells which partition is behind. Set the monitoring level that has it.
    hint: On **AWS → Amazon MSK**, click **Monitoring level…** and choose the most detailed level.
    page: msk
    check:
      - shell: ripariumctl aws call kafka DescribeCluster clusterArn="$MSK_CLUSTER_ARN"
        until: $.clusterInfo.enhancedMonitoring == "PER_TOPIC_PER_PARTITION" && $.clusterInfo.state == "ACTIVE"
    compare:
      - label: Monitoring level
        wanted: one with metrics for each partition
        shell: ripariumctl aws call kafka DescribeCluster clusterArn="$MSK_CLUSTER_ARN"
        show: $.clusterInfo.enhancedMonitoring
    mistakes:
      - say: That level has no metrics for single partitions.
        shell: ripariumctl aws call kafka DescribeCluster clusterArn="$MSK_CLUSTER_ARN"
        until: $.clusterInfo.enhancedMonitoring ~ "PER_BROKER" && $.clusterInfo.state == "ACTIVE"
    solution:
      - shell: sh set-level.sh PER_TOPIC_PER_PARTITION
    measure:
      - label: Time series at DEFAULT
        unit: series
        shell: ripariumctl metrics --level DEFAULT -o json | wc -l
      - label: Time series at the new level
        unit: series
        shell: ripariumctl metrics --level PER_TOPIC_PER_PARTITION -o json | wc -l

  - title: Let Prometheus in
    text: >-
      With **open monitoring**, Prometheus reads each broker directly, whatever the monitoring level. The JMX Exporter
      serves Kafka's metrics on port 11001. The Node Exporter serves CPU and disk metrics on port 11002.
    task: On **Dashboards**, choose **More → Export → Open monitoring for Prometheus**.
    hint: The same menu saves a scrape file and a Grafana dashboard.
    page: dashboards
    check:
      - {shell: cat "$RIPARIUM_DATA_DIR/watch.json", until: $.open_monitoring == true}
    compare:
      - label: Open monitoring
        wanted: 'true'
        shell: cat "$RIPARIUM_DATA_DIR/watch.json"
        show: $.open_monitoring
    solution:
      - run: metrics open
    measure:
      - label: Open this in a browser
        shell: ripariumctl metrics export prometheus | sed -n 's|.*targets.*"\(.*\)".*|http://\1/metrics|p' | sed -n 1p

  - title: Find the cause in the logs
    text: >-
      Metrics show that something happened, and **broker logs** say why. You cannot log in to an MSK broker, so enable
      log delivery before you need it. The destinations are CloudWatch Logs, S3 and Amazon Data Firehose.
    predict:
      question: One of the three brokers crashes. Which metric stays above zero until it returns?
      choices:
        - UnderReplicatedPartitions
        - UnderMinIsrPartitionCount
        - OfflinePartitionsCount
      answer: 1
      explanation: >-
        Each partition keeps a leader and two in-sync replicas, so it has only lost its spare. Patching does the same,
        which is why the alarm `under-replicated` waits 15 minutes.
    task: Kill one broker from the **Cluster → Faults** menu. Then search **Logs** for `fenced`.
    hint: Choose **Cluster → Faults → Brokers**, then broker 3 and **Kill**. The controller fences a broker whose heartbeats stop.
    commands:
      - ripariumctl fault broker kill 3
      - ripariumctl logs --grep fenced
    page: logs
    check:
      - {run: status, until: $.brokers_online == 2 && $.partitions.under_replicated > 0 && $.partitions.offline == 0}
    compare:
      - label: States of the brokers
        wanted: only one broker is down
        run: status
        show: $.brokers[*].state
    mistakes:
      - say: That was a controller, which stores no partitions. Undo all faults, and kill a broker.
        run: status
        until: $.controllers_alive < 3
    solution:
      - run: fault broker kill 3
    measure:
      - label: Under-replicated partitions, including internal ones
        unit: partitions
        run: status
        show: $.partitions.under_replicated
      - label: Partitions under min ISR
        unit: partitions
        run: status
        show: $.partitions.under_min_isr
      - label: From the log
        run: 'logs --grep ''isr changed: topic=orders'' -n 1'
        until: success
        show: $.text
