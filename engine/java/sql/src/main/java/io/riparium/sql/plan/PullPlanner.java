package io.riparium.sql.plan;

import io.riparium.sql.catalog.PersistentQuery;
import io.riparium.sql.catalog.Schema;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.expression.ExpressionCompiler;
import io.riparium.sql.expression.Scope;
import io.riparium.sql.syntax.Expression;
import io.riparium.sql.syntax.Expression.ColumnRef;
import io.riparium.sql.syntax.Expression.Operation;
import io.riparium.sql.syntax.Position;
import io.riparium.sql.syntax.Query;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.SqlFormatter;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.Row;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.SqlType.Primitive;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Plans a SELECT without EMIT, and finds the keys that its WHERE clause allows. */
final class PullPlanner {
    /** More combinations of key values than this are answered by a scan. */
    private static final int MAX_KEYS = 10_000;
    private static final String SCAN_ENABLED = "ksql.query.pull.table.scan.enabled";

    private final PlanContext context;
    private final Query query;

    PullPlanner(PlanContext context, Query query) {
        this.context = context;
        this.query = query;
    }

    PullPlan plan() {
        Source source = context.catalog().require(query.from().name());
        checkClauses();
        SelectList select = new QueryPlanner(context, query).plan(false);
        Long limit = query.limit() == null ? null : query.limit().count();

        if (!source.table()) {
            return new PullPlan(source, null, select.input().step(), select.transientProjection(), null,
                    limit);
        }

        String queryId = materializer(source).id();
        for (ColumnRef column : QueryPlanner.columnsIn(query).toList()) {
            if (column.name().equals(Schema.ROWPARTITION.name())
                    || column.name().equals(Schema.ROWOFFSET.name())) {
                throw needsPush(column.position(), column.name() + " on a table");
            }
        }

        List<Row> keys = keys(source.schema().key());
        if (keys == null && !Boolean.parseBoolean(context.property(SCAN_ENABLED, "true"))) {
            throw new SqlException(query.from().position(),
                    "The query names no key, and table scans are disabled. Compare each "
                            + "key column with a constant, or set '" + SCAN_ENABLED + "' to 'true'.");
        }

        return new PullPlan(source, queryId, select.input().step(), select.transientProjection(), keys,
                limit);
    }

    private void checkClauses() {
        if (!query.joins().isEmpty()) {
            throw needsPush(query.joins().get(0).position(), "JOIN");
        } else if (query.window() != null) {
            throw needsPush(query.window().position(), "WINDOW");
        } else if (!query.groupBy().isEmpty()) {
            throw needsPush(query.groupBy().get(0).position(), "GROUP BY");
        } else if (!query.partitionBy().isEmpty()) {
            throw needsPush(query.partitionBy().get(0).position(), "PARTITION BY");
        }
    }

    private SqlException needsPush(Position position, String feature) {
        return new SqlException(position,
                "A pull query cannot use " + feature + ". Add EMIT CHANGES to make it a push query.",
                query.limit() == null ? Corrections.append(query.position(), " EMIT CHANGES")
                        : Corrections.prepend(query.limit().position(), "EMIT CHANGES "));
    }

    private PersistentQuery materializer(Source table) {
        PersistentQuery materializer = context.catalog().materializer(table.name());
        if (materializer == null) {
            String create =
                    "CREATE TABLE " + SqlFormatter.name("QUERYABLE_" + table.name()) + " AS SELECT * FROM "
                            + SqlFormatter.name(table.name()) + ";";
            throw new SqlException(query.from().position(),
                    "The table " + table.name() + " is not queryable, because no query "
                            + "keeps it in a store. Add EMIT CHANGES, or query a copy: " + create,
                    create);
        }
        return materializer;
    }

    /**
     * Returns a superset of the matching keys, or null. WHERE is still applied to the rows that are found.
     */
    private List<Row> keys(List<Column> columns) {
        List<List<Object>> keys = List.of(List.of());
        for (Column column : columns) {
            // Equal DOUBLE values, such as 0 and -0, can have different bytes.
            Set<Object> values = column.type() == Primitive.DOUBLE ? null : candidates(query.where(), column);
            if (values == null || (long) keys.size() * values.size() > MAX_KEYS) {
                return null;
            }
            keys = keys.stream().flatMap(prefix -> values.stream()
                    .map(value -> Stream.concat(prefix.stream(), Stream.of(value)).toList())).toList();
        }

        return keys.stream().map(key -> new Row(key.toArray())).toList();
    }

    /**
     * Returns the values that the column can have where the condition holds, or null if they are not limited.
     */
    private static Set<Object> candidates(Expression condition, Column column) {
        if (!(condition instanceof Operation operation)) {
            return null;
        }

        List<Expression> operands = operation.operands();
        return switch (operation.operator()) {
            case AND -> operands.stream().map(part -> candidates(part, column)).filter(Objects::nonNull)
                    .findFirst().orElse(null);
            case OR -> union(operands, part -> candidates(part, column));
            case EQUAL, IN -> {
                if (isColumn(operands.get(0), column)) {
                    yield union(operands.subList(1, operands.size()), part -> constant(part, column.type()));
                }
                yield operands.size() == 2 && isColumn(operands.get(1), column)
                        ? constant(operands.get(0), column.type()) : null;
            }
            default -> null;
        };
    }

    private static Set<Object> union(List<Expression> parts, Function<Expression, Set<Object>> valuesOf) {
        Set<Object> all = new LinkedHashSet<>();
        for (Expression part : parts) {
            Set<Object> values = valuesOf.apply(part);
            if (values == null) {
                return null;
            }
            all.addAll(values);
        }

        return all;
    }

    private static boolean isColumn(Expression expression, Column column) {
        return expression instanceof ColumnRef reference && reference.name().equals(column.name());
    }

    /** Returns null if the expression is not a constant that fits the type. */
    private static Set<Object> constant(Expression expression, SqlType type) {
        try {
            Object value = ExpressionCompiler.compileAs(expression, Scope.EMPTY, type).evaluator()
                    .evaluate(new Object[0]);
            return value == null ? Set.of() : Set.of(value);
        } catch (RuntimeException e) {
            return null;
        }
    }
}
