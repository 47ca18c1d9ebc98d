package io.riparium.sql.plan;

import io.riparium.sql.types.Column;
import java.util.List;

/**
 * The selected columns of a query. A persistent query projects only its value columns.
 *
 * @param keyIndexes for each column of a push query, the element of the key that it shows in a tombstone, or
 * -1
 */
public record Projection(List<Column> columns, List<Formula> values, List<Integer> keyIndexes) {}
