/**
 * Access to the Kafka cluster. All classes are thread-safe, and their methods block and throw KafkaException.
 */
package io.riparium.sql.runtime.cluster;
