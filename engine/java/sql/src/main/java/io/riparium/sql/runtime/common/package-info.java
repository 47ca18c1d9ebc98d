/** Errors, JSON and threads, for all parts of the server. */
package io.riparium.sql.runtime.common;
