version: 1
name: first-cluster
preset: ha
broker_config:
  # A failover is slow enough to watch.
  broker.session.timeout.ms: 6000

lab:
  title: Your first cluster
  summary: Start here. Write a record, cut off an availability zone, and watch Kafka carry on.
  minutes: 10
  aws: true
  files:
    cluster.json: |
      {"clusterName": "shop", "kafkaVersion": "3.9.x.kraft", "numberOfBrokerNodes": 3,
       "brokerNodeGroupInfo": {"instanceType": "kafka.m7g.large", "clientSubnets": ["subnet-00000000000000001", "subnet-00000000000000002", "subnet-00000000000000003"]}}
    create_cluster.py: |
      import boto3

      boto3.client('kafka').create_cluster(
          ClusterName='shop', KafkaVersion='3.9.x.kraft', NumberOfBrokerNodes=3,
          BrokerNodeGroupInfo={'InstanceType': 'kafka.m7g.large', 'ClientSubnets': ['subnet-00000000000000001', 'subnet-00000000000000002', 'subnet-00000000000000003']})
  questions:
    - question: >-
        A topic has 6 partitions and a replication factor of 3, on three brokers. How many of its replicas does each
        broker store?
      choices:
        - '2'
        - '6'
        - '18'
      answer: 2
      explanation: >-
        There are 6 × 3 = 18 replicas, and a broker never has two of the same partition. So each broker stores six, and
        normally leads two of them.
    - question: Why should a client's `bootstrap.servers` list a broker from each AZ?
      choices:
        - It can then start while an AZ is down
        - It sends each record to all of them
        - It can use only the listed brokers
      answer: 1
      explanation: >-
        A client asks any reachable broker of the list about the whole cluster, and then connects to the leaders. With a
        single address, it cannot start while that broker is down.
    - question: Which job remains yours on a provisioned Amazon MSK cluster?
      choices:
        - Replacing a failed broker
        - Running the controllers
        - Choosing each topic's partition count
        - Patching the operating system
      answer: 3
      explanation: >-
        AWS runs the machines, and you design the topics and configure the clients. To practise on a cluster that you
        keep, choose **New cluster…**, or call `create-cluster` on Riparium's AWS endpoint with the AWS CLI or boto3.

steps:
  - title: Create a topic
    text: >-
      Welcome! This lab has started a cluster just for you, so feel free to break it. It has three servers, called
      **brokers**. As on Amazon MSK, they are spread over **availability zones** (AZs), which fail separately.


      Records live in a **topic**. A topic is split into **partitions**, and each partition has copies, called
      **replicas**.
    task: Click **Create topic…**. Name it `orders`, with at least 3 partitions and a replication factor of 3.
    hint: The button is on **Topics**.
    page: topics
    check:
      - {run: topic list, in: '$[*]', until: $.name == "orders" && $.replicas == 3 && $.partitions >= 3}
    compare:
      - label: Topics
        wanted: orders
        run: topic list
        show: $[*].name
      - label: Partitions
        wanted: '3'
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
    solution:
      - run: topic create orders -p 3 -r 3
    measure:
      - label: Brokers that store partition 0, one in each AZ
        unit: (broker IDs)
        run: topic describe orders
        show: $[0].partition_details[0].replicas[*]

  - title: Write a record
    text: >-
      A **producer** sends each record to one replica of a partition, its **leader**. The leader gives the record a
      number, its **offset**, and the other replicas copy it.
    task: Double-click `orders` and click **Produce**. Type `hello` as the value, and click **Send**.
    hint: The key can stay empty. You can also right-click the topic and choose **Produce to orders**.
    page: topics
    check:
      - {run: consume orders -n 1, until: $.offset >= 0}
    compare:
      - label: Newest records
        wanted: hello
        run: consume orders --tail 3 --format '%s '
    solution:
      - shell: echo hello | ripariumctl produce orders
    measure:
      - label: Your record, read back
        run: consume orders -n 1 --format '%s (partition %p, offset %o)'

  - title: Bring it to life
    text: >-
      A **consumer** reads records. Consumers that share the work form a **consumer group**, and the records that it has
      yet to process are its **lag**.


      **Load generators** are real Kafka clients that write and read sample orders for you.
    task: >-
      Click **Start a producer…**, and then **Start consumers…**. Use the topic `orders`, and keep the other settings.
    hint: Ctrl+K finds any page or action by its name.
    page: applications
    check:
      - {run: status, in: '$.topics[*]', until: $.name ~ "orders" && $.records > 1}
      - {run: group list, until: '$[*].group'}
    compare:
      - label: Load generators
        wanted: a producer and a consumer
        run: workload list
        show: $[*].name
    solution:
      - run: workload produce orders
      - run: workload consume orders --group billing

  - title: Lose an availability zone
    text: >-
      Now for the fun part. Imagine that a whole data centre loses its network, together with its broker and the leaders
      on it.
    predict:
      question: Take a guess. What happens to the partitions whose leader is in that AZ?
      choices:
        - Their records are lost
        - They are offline until the AZ returns
        - They get a new leader and carry on
      answer: 3
      explanation: >-
        The **controller**, which manages the cluster, picks a new leader from the **in-sync replicas** (ISR). That
        takes six seconds here, and about nine with Kafka's default timeout. A client may pause until its own request
        times out.
    task: On the canvas of **Cluster**, right-click AZ b and choose **Cut off**. Watch the leaders move.
    hint: The **Faults** button has the same action. Cut off only one AZ.
    page: home
    check:
      - {run: status, until: '$.azs[*].cut == true && $.brokers_online == 2 && $.partitions.offline == 0'}
    compare:
      - label: AZ that is cut off
        wanted: b
        run: status
        in: $.azs[*]
        until: $.cut
        show: $.name
    mistakes:
      - say: >-
          That fault does not cut off a whole AZ. Choose **Cluster → Faults → Undo all faults**, and right-click the heading of
          the AZ.
        run: status
        until: $.brokers_online < 3 && $.faults[0] && !($.azs[*].cut == true)
      - say: Without two of its three AZs, the cluster cannot elect leaders. Undo all faults, and cut off only one.
        run: status
        until: ($.azs[0].cut && $.azs[1].cut) || ($.azs[0].cut && $.azs[2].cut) || ($.azs[1].cut && $.azs[2].cut)
    solution:
      - run: fault az cut b
    measure:
      - label: Brokers online
        unit: brokers
        run: status
        show: $.brokers_online
      - label: Partitions without a leader
        unit: partitions
        run: status
        show: $.partitions.offline

  - title: Watch it recover
    text: >-
      The cluster works, but each partition is one replica short: it is **under-replicated**. **Dashboards** shows that
      with MSK's own metrics, and **Problems** at the foot of the sidebar explains the cause.


      When the AZ returns, its broker fetches what it has missed.
    task: Choose **Cluster → Faults → Undo all faults**, and watch **Under-replicated partitions** return to 0.
    hint: '**Undo** in **Problems** works too.'
    page: dashboards/cluster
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
      - label: In-sync replicas of partition 0
        unit: (broker IDs)
        run: topic describe orders
        show: $[0].partition_details[0].isr[*]

  - title: Connect another application
    text: >-
      Any Kafka client on this machine can connect. It needs only the **bootstrap servers**, the addresses that it tries
      first. Click **Connect a client…** for settings to paste into Java, Python, Go or Node.js.
    predict:
      question: One group has already read your first record. Can a new group still read it?
      choices:
        - Yes, reading removes nothing
        - No, each record is delivered once
      answer: 1
      explanation: >-
        Unlike a queue, a topic keeps its records until their retention ends, after seven days by default. Each group
        has its own position.
    task: >-
      Read `orders` as the group `my-app`. Use your own client, or click **Start consumers…** and enter that **Group**.
    hint: The button is on **Applications → Load generators**.
    page: applications
    check:
      - {run: group list, until: '$[*].group == "my-app"'}
    compare:
      - label: Consumer groups
        wanted: my-app
        run: group list
        show: $[*].group
    solution:
      - run: consume orders --group my-app -n 5
    measure:
      - label: The oldest record in the topic
        run: consume orders -n 1
      - label: Bootstrap servers
        run: status
        show: $.cluster.bootstrap

  - title: Create a cluster as on AWS
    text: >-
      On AWS, you give MSK one **subnet** for each AZ, and a number of brokers that is a multiple of the number of AZs.
      This lab has a local copy of MSK's API, so you need no AWS account.
    task: Press Ctrl+K and choose **New MSK-style cluster…**. Create the MSK cluster `shop` in three AZs.
    hint: >-
      Enter the name, and set **Zones** to 3. In the lab's
      terminal, `create_cluster.py` does the same with boto3.
    page: account
    check:
      - shell: ripariumctl aws call kafka ListClusters clusterNameFilter=shop
        in: $.clusterInfoList[*]
        until: $.state == "ACTIVE" && $.brokerNodeGroupInfo.clientSubnets[2]
    compare:
      - label: Clusters of the account
        wanted: shop
        shell: ripariumctl aws call kafka ListClustersV2
        show: $.clusterInfoList[*].clusterName
    mistakes:
      - say: That cluster has only two AZs, which MSK cannot change later. Create `shop-2` with three.
        shell: ripariumctl aws call kafka ListClusters clusterNameFilter=shop
        until: $.clusterInfoList[0] && !$.clusterInfoList[*].brokerNodeGroupInfo.clientSubnets[2]
    solution:
      - shell: ripariumctl aws call kafka CreateCluster "$(cat cluster.json)"
    measure:
      - label: ARN of the new cluster
        shell: ripariumctl aws call kafka ListClusters clusterNameFilter=shop
        show: $.clusterInfoList[0].clusterArn
