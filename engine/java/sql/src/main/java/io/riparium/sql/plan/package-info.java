/**
 * Checks statements against the catalog and turns them into plans. Start at {@link
 * io.riparium.sql.plan.Planner}. Planning does no I/O and has no side effects. Plans are immutable and can be
 * used on any thread.
 */
package io.riparium.sql.plan;
