package io.riparium.sql.expression;

import io.riparium.sql.function.Closure;
import io.riparium.sql.syntax.Expression.LambdaVariable;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.LimitExceededException;
import io.riparium.sql.types.SqlType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The parameters of the enclosing lambdas, outermost first. A lambda's body reads a copy of the input row,
 * followed by a call counter and the values of these parameters.
 */
record LambdaFrame(List<Column> parameters) {
    static final LambdaFrame NONE = new LambdaFrame(List.of());
    /**
     * For one row, a lambda and those inside it. The time of nested lambdas grows exponentially with the
     * text.
     */
    private static final int MAX_CALLS = 1_000_000;

    private static final class CallCounter {
        private int calls;

        void increment() {
            if (++calls > MAX_CALLS) {
                throw new LimitExceededException(
                        "Lambdas were called more than " + MAX_CALLS + " times for one row.");
            }
        }
    }

    LambdaFrame with(List<String> names, List<SqlType> types) {
        List<Column> all = new ArrayList<>(parameters);
        for (int i = 0; i < names.size(); i++) {
            all.add(new Column(names.get(i), types.get(i)));
        }
        return new LambdaFrame(all);
    }

    Compiled variable(LambdaVariable variable) {
        int index = parameters.stream().map(Column::name).toList().lastIndexOf(variable.name());
        if (index < 0) {
            throw new SqlException(variable.position(),
                    "An aggregate or table function cannot read a lambda's parameter. Move the call out of "
                            + "the lambda.");
        }
        int fromEnd = parameters.size() - index;
        return new Compiled(parameters.get(index).type(), row -> row[row.length - fromEnd]);
    }

    /** Returns the evaluator of a lambda that appears in this frame. Its value is a Closure. */
    Evaluator closure(int parameterCount, Evaluator body) {
        boolean outermost = parameters.isEmpty();
        return row -> {
            Object[] extended = Arrays.copyOf(row, row.length + parameterCount + (outermost ? 1 : 0));
            if (outermost) {
                extended[row.length] = new CallCounter();
            }

            int first = extended.length - parameterCount;
            CallCounter counter = (CallCounter) extended[first - parameters.size() - 1];

            return (Closure) values -> {
                counter.increment();
                System.arraycopy(values, 0, extended, first, parameterCount);
                return body.evaluate(extended);
            };
        };
    }
}
