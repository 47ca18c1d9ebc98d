# No published port, node 0, root, JVM settings, and an init container that starts before the broker listens.
services:
  kafka:
    image: apache/kafka:3.9.1
    user: root
    command: bash -c "sleep 2 && exec /etc/kafka/docker/run"
    environment:
      - KAFKA_NODE_ID=0
      - KAFKA_PROCESS_ROLES=controller,broker
      - KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093
      - KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:9092
      - KAFKA_CONTROLLER_QUORUM_VOTERS=0@localhost:9093
      - KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
      - KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1
      - KAFKA_NUM_PARTITIONS=5
      - KAFKA_LOG_RETENTION_HOURS=24
      - KAFKA_LOG_DIRS=/data
      - KAFKA_HEAP_OPTS=-Xmx512m
      - KAFKA_JMX_PORT=9101
      - KAFKA_LOG4J_ROOT_LOGLEVEL=WARN
    volumes: ["data:/data"]
    healthcheck:
      test: [CMD, /opt/kafka/bin/kafka-topics.sh, --list, --bootstrap-server=localhost:9092]
      interval: 2s
      retries: 30
  init:
    image: apache/kafka:3.9.1
    depends_on: [kafka]
    working_dir: /opt/kafka/bin
    command: ./kafka-topics.sh --create --topic orders --config cleanup.policy=compact --bootstrap-server PLAINTEXT://kafka:9092
volumes:
  data:
