/**
 * Converts between rows and bytes. {@link io.riparium.sql.format.SerdeFactory} serves the topics of streams
 * and tables, {@link io.riparium.sql.format.InternalSerde} state stores, and {@link
 * io.riparium.sql.format.JsonValues} the REST API. The registry formats go through the Kafka Connect
 * converters, whose libraries are loaded on first use.
 *
 * <p>Records are untrusted: reading one takes time and memory in proportion to its size.
 */
package io.riparium.sql.format;
