# The settings are in a mounted file, and a variable overrides one of them.
services:
  kafka:
    image: apache/kafka-native:4.1.0
    ports: ["39092:39092"]
    environment:
      KAFKA_NUM_PARTITIONS: 3
    volumes:
      - ./server.properties:/mnt/shared/config/server.properties:ro
      - data:/var/lib/kafka/data
    healthcheck:
      test: [CMD, bash, -c, "</dev/tcp/localhost/39092"]
      interval: 2s
      retries: 30
volumes:
  data:
