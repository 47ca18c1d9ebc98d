/**
 * Executes statements. The subpackages depend on each other in the order common, config, cluster, command,
 * query.
 */
package io.riparium.sql.runtime;
