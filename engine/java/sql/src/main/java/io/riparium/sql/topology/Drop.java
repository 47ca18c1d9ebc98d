package io.riparium.sql.topology;

/** How often a reason has applied, with the position, the cause and the content of a recent case. */
public record Drop(DropReason reason, long count, String example) {}
