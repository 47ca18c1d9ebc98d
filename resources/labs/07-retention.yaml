version: 1
name: retention
azs:
  - {name: a, brokers: [{id: 1, storage_gib: 1}]}
  - {name: b, brokers: [{id: 2, storage_gib: 1}]}
  - {name: c, brokers: [{id: 3, storage_gib: 1}]}
tiered_storage: true
enforce_volume_size: true
topics:
  - {name: clicks, partitions: 1, replication_factor: 3}
  - {name: prices, partitions: 1, replication_factor: 3, config: {cleanup.policy: compact}}
  - {name: audit, partitions: 1, replication_factor: 3, config: {retention.ms: -1}}

lab:
  title: Retention, full disks and tiered storage
  summary: Expire and compact records, fill a disk, and read old records from the remote tier.
  minutes: 12
  files:
    old-records.sh: |
      # Writes 1,000 records to the topic $1, with a timestamp of two days ago.
      timestamp=$(($(date +%s) - 2 * 86400))000
      seq -f "{\"timestamp\": $timestamp, \"value\": \"event %g\"}" 1000 | ripariumctl produce "$1" --json
  questions:
    - question: >-
        A topic has 10 partitions, 3 replicas and a retention.bytes of 1 GiB. About how much disk space can it keep in
        the cluster?
      choices:
        - 1 GiB
        - 3 GiB
        - 10 GiB
        - 30 GiB or more
      answer: 4
      explanation: >-
        The limit applies to each partition, and every replica has a full copy. Only whole segments are deleted, so each
        can exceed the limit by about one segment.
    - question: >-
        Storage auto scaling has doubled the volumes of an MSK cluster. A week later they are 10% full. What does MSK
        do?
      choices:
        - It keeps their size, and bills for it
        - It shrinks them after six hours
        - It shrinks them at the next patch
        - It bills only for the used space
      answer: 1
      explanation: >-
        The volumes of Standard brokers only grow, and you pay for the provisioned size. Smaller ones need a new
        cluster. Six hours is the minimum time between two increases.
    - question: >-
        Kafka consumers must be able to replay a year of events, but mostly read the last day. What does that at the
        lowest cost?
      choices:
        - Compaction with larger volumes
        - Tiering, with a local retention of a day
        - Tiering, with the default local retention
        - Tiering, with a retention.ms of a day
      answer: 2
      explanation: >-
        `retention.ms` covers both tiers, so it must be a year. By default the local retention is just as long, which
        frees no space. Compaction would discard history, and a compacted topic cannot be tiered.

steps:
  - title: Let records expire
    text: >-
      A partition is stored in files called **segments**. Kafka deletes a segment when its newest record is older than
      `retention.ms`, which is 7 days by default.


      The topic `clicks` has a segment with 1,000 records from two days ago, and another with 10 from today.
    setup:
      - shell: sh old-records.sh clicks
      - run: topic clean clicks
      - shell: seq 10 | ripariumctl produce clicks
    predict:
      question: Nobody has read these records. What remains with a retention of one day?
      choices:
        - All of them, until they are read
        - 10 records, from offset 0
        - 10 records, from offset 1000
      answer: 3
      explanation: >-
        Retention does not wait for consumers, and offsets never change. A group that falls behind the first offset has
        missed those records, and continues according to `auto.offset.reset`.
    task: Set `retention.ms` of `clicks` to one day, which is 86400000.
    hint: Open `clicks` and choose **Records → Configuration**. Select the key, press F2, and click **Save…**.
    page: topics
    check:
      - {run: config describe topic clicks retention.ms, until: '$[0].value >= 3600000 && $[0].value <= 86400000'}
    compare:
      - label: retention.ms of clicks
        wanted: '86400000'
        run: config describe topic clicks retention.ms
        show: $[0].value
    mistakes:
      - say: The unit is milliseconds. Such a short time also deletes today's records.
        run: config describe topic clicks retention.ms
        until: $[0].value >= 0 && $[0].value < 3600000
    solution:
      - run: config set topic clicks retention.ms=86400000
    measure:
      - label: First offset
        shell: ripariumctl topic clean clicks >&2; ripariumctl topic describe clicks -o json
        in: $[0].partition_details[0]
        until: $.first_offset > 0
        show: $.first_offset
        timeout: 20s
      - label: Records left
        unit: records
        shell: ripariumctl consume clicks --format '%o\n' | wc -l

  - title: Compact a topic
    text: >-
      With `cleanup.policy=compact`, Kafka removes records by key instead of by age. The topic `prices` has tea=1,
      coffee=2, tea=3 and tea=4.


      Kafka compacts only closed segments, in the background. Riparium can close the segment and do it now.
    setup:
      - shell: printf '%s\n' tea=1 coffee=2 tea=3 tea=4 | ripariumctl produce prices --key-separator =
    predict:
      question: Which records survive the compaction?
      choices:
        - coffee=2 and tea=4
        - tea=1 and coffee=2
        - Only tea=4
      answer: 1
      explanation: >-
        The newest record of each key stays, with its offset, however old it is. To delete a key, produce a
        **tombstone**, which is a record with a null value.
    task: Run compaction on `prices`.
    hint: On **Topics**, right-click `prices` and choose **Run retention and compaction…**.
    page: topics
    check:
      - {run: consume prices --max-messages 1, until: $.offset > 0}
    compare:
      - label: Records left
        wanted: coffee=2 tea=4
        run: consume prices --format '%k=%s '
    solution:
      - run: topic clean prices
    measure:
      - label: Records left
        run: consume prices --format '%k=%s (offset %o) '

  - title: Fill a disk
    text: >-
      Each Standard broker on MSK has an EBS volume of a fixed size, which is 1 GiB here. The topic `video` is only on
      broker 1, and `audit` is on all three.


      This step really writes 1 GiB to your temporary folder.
      **Problems** warns that `video` has one replica, which saves space here.
    setup:
      - shell: sh old-records.sh audit
      - run: topic clean audit
      # One replica and a size limit keep the use of the real disk small.
      - run: >-
          topic create video:1:1 --if-not-exists -c min.insync.replicas=1 -c retention.bytes=1342177280
          -c segment.bytes=134217728
      - run: reassign video 0 1
      - {run: topic describe video, until: '$[0].replicas == 1 && $[0].partition_details[0].leader == 1'}
    predict:
      question: What does a broker do when its disk is full?
      choices:
        - It deletes its oldest segments
        - It stops accepting writes, for all its topics
        - It moves replicas to other brokers
      answer: 2
      explanation: >-
        Kafka never deletes records early to make room, so one topic can block all others. Here producers get
        `KAFKA_STORAGE_ERROR`, and an Apache Kafka broker halts. AWS recommends an alarm at 85% of
        `KafkaDataLogsDiskUsed`.
    task: Produce 500 records of 100000 bytes a second to `video`. Watch the volume fill on **Cluster → Brokers → Storage**.
    hint: >-
      Click **Start a producer…**, and set **Topic**, **Rate** and **Record size**. Leave compression off. It takes
      about 20 seconds.
    page: applications
    check:
      - {run: status, until: $.partitions.volume_full > 0, timeout: 5min}
    compare:
      - label: Bytes used on broker 1
        wanted: '1073741824'
        run: status
        show: $.brokers[0].disk_used
    mistakes:
      - say: That fault only simulates a full disk. Undo it, and fill the volume with records.
        run: status
        until: $.brokers[*].disk == "full"
      - say: At this rate, the volume takes long to fill. Start a producer with larger records.
        run: status
        until: $.topics[*].records > 1500 && $.brokers[0].disk_used < 50000000
    solution:
      - run: workload produce video --name camera --rate 500 --size 100000
    measure:
      - label: Used on broker 1
        unit: bytes
        run: status
        show: $.brokers[0].disk_used
      - label: Partitions that refuse writes
        unit: partitions
        run: status
        show: $.partitions.volume_full
      - label: Reading audit
        run: consume audit -n 1

  - title: Grow the volume
    text: >-
      MSK's `UpdateBrokerStorage` grows the volumes of all brokers without a restart, up to 16 TiB each. Auto scaling
      can do it for you.


      After an increase, you must wait at least six hours for the next one.
    setup:
      - shell: |
          ripariumctl workload list | while read -r name kind rest; do
            if [ "$kind" = producer ]; then ripariumctl workload kill "$name" || true; fi
          done
    task: The lab has stopped the producer. Grow the full volume to 2 GiB.
    hint: Right-click broker 1 and choose **Grow storage…**. Repeat that for any other full broker.
    page: brokers
    check:
      - {run: status, until: '$.brokers[0].disk_size >= 2147483648 && $.partitions.volume_full == 0'}
    compare:
      - label: Volume sizes in bytes
        wanted: 2147483648 for broker 1
        run: status
        show: $.brokers[*].disk_size
      - label: Partitions that refuse writes
        wanted: '0'
        run: status
        show: $.partitions.volume_full
    solution:
      - run: broker resize 1 --storage-gib 2
    measure:
      - label: Write with acks=all
        run: produce audit
        input: There is room again.

  - title: Tier the old records
    text: >-
      With **tiered storage**, the leader copies closed segments to a cheaper remote store. The brokers delete their
      copies after `local.retention.ms`.


      You enable it first for the cluster, which is done here, and then for each topic.
    predict:
      question: Offset 0 has left the brokers' disks. What does a consumer need to read it?
      choices:
        - Credentials for the remote store
        - A restore of the segment
        - Nothing special
      answer: 3
      explanation: >-
        The broker reads the remote segment and answers an ordinary fetch. The first bytes take longer, and MSK charges
        for the retrieval.
    task: Enable tiering for `audit`, with a local retention of one hour. Keep its total retention unlimited.
    hint: Open `audit` and choose **Records → Storage**. Click **Enable tiering…** and set **Local retention**.
    page: topics
    check:
      - {run: cluster tiered-storage describe audit, until: '$.partitions[0].remote.local_log_start_offset >= 1000'}
    compare:
      - label: remote.storage.enable of audit
        wanted: 'true'
        run: config describe topic audit remote.storage.enable
        show: $[0].value
      - label: local.retention.ms of audit
        wanted: '3600000'
        run: config describe topic audit local.retention.ms
        show: $[0].value
    mistakes:
      - say: Without a local retention, the brokers keep their copies as long as the remote store does.
        run: topic describe audit
        until: $[0].config["remote.storage.enable"] == "true" && !($[0].config["local.retention.ms"] > 0)
    solution:
      - run: topic alter audit -c remote.storage.enable=true -c local.retention.ms=3600000
    measure:
      - label: First offset on the leader's disk
        run: cluster tiered-storage describe audit
        show: $.partitions[0].remote.local_log_start_offset
      - label: First offset that a consumer reads
        run: consume audit --max-messages 1
        show: $.offset
