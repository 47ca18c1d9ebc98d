/** Runs persistent, push and pull queries, and deletes what they leave behind. */
package io.riparium.sql.runtime.query;
