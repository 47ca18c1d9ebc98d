package io.riparium.sql.function;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.riparium.sql.expression.Compiled;
import io.riparium.sql.expression.ExpressionCompiler;
import io.riparium.sql.expression.Scope;
import io.riparium.sql.format.InternalSerde;
import io.riparium.sql.function.FunctionCases.Case;
import io.riparium.sql.syntax.Expression;
import io.riparium.sql.types.Row;
import io.riparium.sql.types.SqlType.ArrayOf;
import io.riparium.sql.types.SqlType.Primitive;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class AggregateTest {
    private static final Set<String> RETRACTABLE =
            Set.of("COUNT", "SUM", "AVG", "COLLECT_LIST", "HISTOGRAM", "STDDEV_SAMPLE",
                    "CORRELATION");

    /** The arguments of a function for each row of a group. */
    private record Group(AggregateFunction function, List<Object[]> rows) {
        /** Adds a range of rows. As in a store, each state is serialized. */
        Object add(Object state, int from, int to) {
            for (int i = from; i < to; i++) {
                byte[] stored = InternalSerde.ROW.serializer().serialize("",
                        new Row(function.add(state, rows.get(i), i)));
                state = InternalSerde.ROW.deserializer().deserialize("", stored).get(0);
            }
            return state;
        }

        Object added() {
            return add(function.init(), 0, rows.size());
        }

        Object merged() {
            int half = rows.size() / 2;
            Object first = function.merge(function.init(), add(function.init(), 0, half));
            return function.merge(first, add(function.init(), half, rows.size()));
        }

        Object retractedAndAddedAgain() {
            if (!function.canRetract()) {
                return added();
            }

            int half = rows.size() / 2;
            Object state = add(function.init(), 0, Math.min(half + 3, rows.size()));
            for (Object[] row : rows.subList(half, Math.min(half + 3, rows.size()))) {
                state = function.retract(state, row);
            }
            return add(state, half, rows.size());
        }
    }

    @TestFactory
    Stream<DynamicTest> addingRowsGivesTheExpectedResults() throws IOException {
        return cases(Group::added);
    }

    @TestFactory
    Stream<DynamicTest> mergingSessionsGivesTheSameResults() throws IOException {
        return cases(Group::merged);
    }

    @TestFactory
    Stream<DynamicTest> retractedRowsLeaveNoTrace() throws IOException {
        return cases(Group::retractedAndAddedAgain);
    }

    @Test
    void offsetsOrderTheValuesOfMergedSessions() {
        AggregateFunction latest =
                FunctionRegistry.aggregate("LATEST_BY_OFFSET",
                        List.of(new Argument.Value(Primitive.STRING, null)),
                        FunctionConfig.DEFAULT);
        Object newer = latest.add(latest.init(), new Object[]{"newer"}, 9);
        Object older = latest.add(latest.init(), new Object[]{"older"}, 3);
        assertEquals("newer", latest.result(latest.merge(newer, older)));
    }

    private static Stream<DynamicTest> cases(Function<Group, Object> finalState) throws IOException {
        return DynamicTest.stream(FunctionCases.load("aggregate.txt"), Case::sql, test -> {
            String[] parts = test.sql().split(" OVER ");
            Scope scope = expression -> {
                if (!(expression instanceof Expression.Call call)
                        || !FunctionRegistry.isAggregate(call.name())) {
                    return null;
                }

                Group group = group(call, FunctionCases.compile(parts[1], Scope.EMPTY));
                assertEquals(RETRACTABLE.contains(call.name()), group.function().canRetract());
                Object state = finalState.apply(group);
                return new Compiled(group.function().type(), row -> group.function().result(state));
            };

            FunctionCases.check(parts[0], scope, test.expected());
        });
    }

    private static Group group(Expression.Call call, Compiled array) {
        Compiled column = Compiled.column(((ArrayOf) array.type()).element(), 0);
        Scope scope = expression -> expression instanceof Expression.ColumnRef ? column : null;
        List<Compiled> arguments =
                call.arguments().stream().map(part -> ExpressionCompiler.compile(part, scope)).toList();

        List<Object[]> rows = new ArrayList<>();
        for (Object x : (List<?>) FunctionCases.evaluate(array)) {
            rows.add(arguments.stream().map(argument -> FunctionCases.evaluate(argument, x)).toArray());
        }

        return new Group(
                FunctionRegistry.aggregate(call.name(), FunctionCases.arguments(call, scope),
                        FunctionConfig.DEFAULT),
                rows);
    }
}
