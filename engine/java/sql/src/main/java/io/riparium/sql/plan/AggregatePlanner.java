package io.riparium.sql.plan;

import io.riparium.sql.catalog.Schema;
import io.riparium.sql.function.AggregateFunction;
import io.riparium.sql.function.FunctionRegistry;
import io.riparium.sql.syntax.Expression.Call;
import io.riparium.sql.syntax.Expression.ColumnRef;
import io.riparium.sql.syntax.Expression;
import io.riparium.sql.syntax.Position;
import io.riparium.sql.syntax.Query;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.types.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Plans GROUP BY with its WINDOW and HAVING. */
final class AggregatePlanner {
    private final Query query;
    private final Relation input;
    private final RowScope before;
    private RowScope after;

    AggregatePlanner(Query query, Relation input) {
        this.query = query;
        this.input = input;
        before = input.scope();
        after = new RowScope(before.fields(), Map.of(), 0, before.functionConfig());
    }

    Relation plan(List<SelectList.Item> items) {
        List<Expression> key = QueryPlanner.keyExpressions(query.groupBy(), before);
        List<Formula> keyFormulas = key.stream().map(before::compileKey).toList();
        for (int i = 0; i < key.size(); i++) {
            after = after.append(key.get(i), keyFormulas.get(i).type());
        }

        WindowSpec window = query.window() == null ? null : addWindow();
        Expression having = query.having() == null ? null : before.qualify(query.having());
        List<Expression> outputs =
                Stream.concat(items.stream().map(SelectList.Item::expression), Stream.ofNullable(having))
                        .toList();

        List<Step.AggregateCall> calls = new ArrayList<>();
        for (Call call : FunctionCalls.find(outputs.stream(), FunctionRegistry::isAggregate)) {
            calls.add(addCall(call));
        }

        // A misspelled aggregate is reported as such, before its arguments are found not to be grouped.
        outputs.forEach(after::compile);
        if (calls.isEmpty()) {
            throw new SqlException(key.get(0).position(),
                    "GROUP BY needs an aggregate function in SELECT or HAVING.",
                    Corrections.append(items.get(items.size() - 1).origin().position(), ", COUNT(*)"));
        }
        outputs.forEach(this::requireGrouped);

        boolean repartition = input.table() || input.key().window() != null || !input.key().matches(key)
                || !input.key().hasKnownPartitions();
        Step step = new Step.Aggregate(input.step(), input.table(), keyFormulas, repartition, calls, window,
                having == null ? null : after.compileCondition(having));
        return new Relation(step, after,
                RelationKey.of(key, window == null ? null : window.keyWindow(), null), true);
    }

    private WindowSpec addWindow() {
        Position position = query.window().position();
        if (input.table()) {
            throw new SqlException(position,
                    "WINDOW needs a stream. Remove it, or declare a stream over the table's topic.");
        }
        for (Column bound : Schema.WINDOW_BOUNDS) {
            after = after.append(new ColumnRef(position, null, bound.name()), bound.type());
        }
        return WindowSpec.of(query.window(), query.emit() != null && query.emit().isFinal());
    }

    private Step.AggregateCall addCall(Call call) {
        List<Formula> arguments = call.arguments().stream().map(before::compile).toList();
        AggregateFunction function =
                FunctionCalls.bind(call, arguments, before.functionConfig(), FunctionRegistry::aggregate);
        if (input.table() && !function.canRetract()) {
            throw new SqlException(call.position(), call.name()
                    + " cannot aggregate a table, because it cannot retract a row "
                    + "that changes. Use COUNT, SUM, AVG, COLLECT_LIST, HISTOGRAM, STDDEV_SAMPLE or "
                    + "CORRELATION.");
        }
        after = after.append(call, function.type());
        return new Step.AggregateCall(before.text(call), function, arguments);
    }

    private void requireGrouped(Expression expression) {
        if (after.computed().containsKey(expression)) {
            return;
        }

        if (expression instanceof ColumnRef) {
            Position at = expression.position();
            String column = before.text(expression);
            throw new SqlException(at,
                    column + " is not grouped. Add it to GROUP BY, or pass it to an aggregate function.",
                    input.table() || at.text().endsWith("*") ? null
                            : at.replacedBy("LATEST_BY_OFFSET(" + at.text() + ")"));
        }

        expression.children().forEach(this::requireGrouped);
    }
}
