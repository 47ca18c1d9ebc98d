package io.riparium.sql.catalog;

/** A Kafka topic. A replication factor of -1 and a null retention stand for the cluster's defaults. */
public record Topic(String name, int partitions, int replicas, Long retentionMs) {}
