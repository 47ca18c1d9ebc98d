/** Authenticates the clients and servers of Kafka Connect workers and SQL servers. See engine/docs/threat-model.md. */
package io.riparium.access;
