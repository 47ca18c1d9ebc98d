/** Limits a REST API that holds the user's credentials to that OS user. Kafka Connect workers and SQL servers use it. */
package io.riparium.access;
