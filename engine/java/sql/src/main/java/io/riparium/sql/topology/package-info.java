/**
 * Builds Kafka Streams topologies from plans, reads their stores for pull queries, and counts the rows that
 * they drop. Start at {@link io.riparium.sql.topology.QueryTopology}.
 */
package io.riparium.sql.topology;
