package io.riparium.sql.plan;

import io.riparium.sql.catalog.HeaderColumn;
import io.riparium.sql.catalog.Schema;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.Row;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A row to write to a source's topic. The key is null if all its columns are. A null timestamp means the
 * present time.
 */
public record InsertedRow(Source target, Row key, Row value, Long timestamp) {
    /**
     * Takes values of the columns' types by column name, and optionally ROWTIME. Throws
     * IllegalArgumentException.
     */
    public static InsertedRow of(Source target, Map<String, Object> values) {
        String problem = problem(target, values);
        if (problem != null) {
            throw new IllegalArgumentException(problem);
        }
        Object[] key = select(target.schema().key(), values);
        return new InsertedRow(target, Arrays.stream(key).allMatch(Objects::isNull) ? null : new Row(key),
                new Row(select(target.schema().value(), values)), (Long) values.get(Schema.ROWTIME.name()));
    }

    private static String problem(Source target, Map<String, Object> values) {
        if (target.encoding().window() != null) {
            return "Cannot insert values into " + target.name()
                    + ", which is windowed. Insert them into its input.";
        }

        for (HeaderColumn header : target.schema().headers()) {
            if (values.get(header.column().name()) != null) {
                return "The header column " + header.column().name() + " is read-only. Leave it out.";
            }
        }
        for (Column column : target.schema().key()) {
            if (target.table() && values.get(column.name()) == null) {
                return "The PRIMARY KEY column " + column.name() + " cannot be NULL. Give it a value.";
            }
        }

        if (values.get(Schema.ROWTIME.name()) instanceof Long time && time < 0) {
            return "ROWTIME cannot be negative. Give milliseconds since 1970.";
        }
        return SourceRules.whyReadOnly(target);
    }

    private static Object[] select(List<Column> columns, Map<String, Object> values) {
        return columns.stream().map(column -> values.get(column.name())).toArray();
    }
}
