package io.riparium.sql.plan;

/** A step together with what planning knows about its output. */
record Relation(Step step, RowScope scope, RelationKey key, boolean table) {}
