/**
 * The streams, tables, persistent queries and types that statements have declared. Immutable values; any
 * thread.
 */
package io.riparium.sql.catalog;
