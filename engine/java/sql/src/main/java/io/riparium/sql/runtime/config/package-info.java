/** The server's properties, the properties that a request may set, and the Kafka Streams configuration. */
package io.riparium.sql.runtime.config;
