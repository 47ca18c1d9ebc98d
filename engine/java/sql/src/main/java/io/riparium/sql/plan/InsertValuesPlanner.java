package io.riparium.sql.plan;

import io.riparium.sql.catalog.Catalog;
import io.riparium.sql.catalog.Schema;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.expression.Evaluator;
import io.riparium.sql.expression.ExpressionCompiler;
import io.riparium.sql.expression.Scope;
import io.riparium.sql.syntax.Expression;
import io.riparium.sql.syntax.Name;
import io.riparium.sql.syntax.Spelling;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.Statement.InsertValues;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.RowBudget;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Evaluates INSERT ... VALUES. */
final class InsertValuesPlanner {
    private InsertValuesPlanner() {}

    static InsertedRow plan(Catalog catalog, InsertValues insert) {
        Source target = catalog.require(insert.target());
        List<Column> columns = columns(target.schema(), insert.columns());
        if (columns.size() != insert.values().size()) {
            throw new SqlException(insert.target().position(),
                    "Expected " + columns.size() + " values but found "
                            + insert.values().size() + ". Give one for each of "
                            + String.join(", ", Schema.names(columns)) + ".");
        }

        Map<String, Object> values = new HashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            values.put(columns.get(i).name(), evaluate(insert.values().get(i), columns.get(i)));
        }

        try {
            return InsertedRow.of(target, values);
        } catch (IllegalArgumentException e) {
            throw new SqlException(insert.target().position(), e.getMessage());
        }
    }

    private static List<Column> columns(Schema schema, List<Name> names) {
        if (names.isEmpty()) {
            return Stream.concat(schema.key().stream(), schema.value().stream()).toList();
        }

        Map<String, Column> known = new LinkedHashMap<>();
        schema.columns().forEach(column -> known.put(column.name(), column));
        known.put(Schema.ROWTIME.name(), Schema.ROWTIME);

        Set<Column> columns = new LinkedHashSet<>();
        for (Name name : names) {
            if (!known.containsKey(name.value())) {
                throw Spelling.unknown("column", name, known.keySet(), "The columns are " + schema + ".");
            }
            if (!columns.add(known.get(name.value()))) {
                throw new SqlException(name.position(),
                        "The column " + name + " is listed twice. Remove one.");
            }
        }

        return List.copyOf(columns);
    }

    private static Object evaluate(Expression expression, Column column) {
        Evaluator evaluator =
                ExpressionCompiler.compileAs(expression, Scope.EMPTY, column.type()).evaluator();
        try {
            return RowBudget.current().column(column.type(), () -> evaluator.evaluate(new Object[0]));
        } catch (RuntimeException e) {
            throw new SqlException(expression.position(),
                    "Invalid value for " + column + ": " + e.getMessage());
        }
    }
}
