/**
 * Authenticates the clients and servers of Kafka Connect workers and SQL servers. See .github/SECURITY.md.
 */
package io.riparium.access;
