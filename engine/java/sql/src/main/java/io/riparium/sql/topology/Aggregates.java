package io.riparium.sql.topology;

import io.riparium.sql.function.AggregateFunction;
import io.riparium.sql.plan.Formula;
import io.riparium.sql.plan.Step;
import io.riparium.sql.types.Row;
import io.riparium.sql.types.RowBudget;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Applies all aggregate calls of a step together. A state and a row of arguments have one element for each
 * call.
 */
final class Aggregates {
    private final List<Step.AggregateCall> calls;
    private final AggregateFunction[] functions;
    private final List<Formula> results;

    Aggregates(Step.Aggregate step) {
        calls = step.calls();
        functions = calls.stream().map(Step.AggregateCall::function).toArray(AggregateFunction[]::new);
        results = IntStream.range(0, functions.length)
                .mapToObj(i -> new Formula(calls.get(i).text(), functions[i].type(),
                        state -> functions[i].result(state[i])))
                .toList();
    }

    Row arguments(Row input, RowEvaluator rows) {
        return RowBudget.current().row(() -> each(i -> rows.project(calls.get(i).arguments(), input)));
    }

    Row init() {
        return each(i -> functions[i].init());
    }

    Row add(Row state, Row arguments, long offset) {
        return each(i -> functions[i].add(state.get(i), ((Row) arguments.get(i)).values(), offset));
    }

    Row retract(Row state, Row arguments) {
        return each(i -> functions[i].retract(state.get(i), ((Row) arguments.get(i)).values()));
    }

    Row merge(Row first, Row second) {
        return each(i -> functions[i].merge(first.get(i), second.get(i)));
    }

    /** Returns the row that HAVING and SELECT read, or null for a null state. */
    Row output(Row key, Row state, RowEvaluator rows) {
        return state == null ? null : Rows.append(key, rows.project(results, state).values());
    }

    private Row each(IntFunction<Object> element) {
        Object[] values = new Object[functions.length];
        Arrays.setAll(values, element);
        return new Row(values);
    }
}
