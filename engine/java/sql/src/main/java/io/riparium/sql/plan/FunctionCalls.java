package io.riparium.sql.plan;

import io.riparium.sql.function.Argument;
import io.riparium.sql.function.FunctionConfig;
import io.riparium.sql.function.FunctionException;
import io.riparium.sql.syntax.Expression.Call;
import io.riparium.sql.syntax.Expression.Literal;
import io.riparium.sql.syntax.Expression;
import io.riparium.sql.syntax.SqlException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds and binds the calls that get steps of their own: aggregate functions and table functions. */
final class FunctionCalls {
    /** A method of FunctionRegistry. */
    interface Binder<T> {
        T bind(String name, List<Argument> arguments, FunctionConfig functionConfig);
    }

    private FunctionCalls() {}

    /** Returns the distinct calls whose names match. */
    static List<Call> find(Stream<Expression> expressions, Predicate<String> matches) {
        return expressions.flatMap(Expression::walk)
                .filter(part -> part instanceof Call call && matches.test(call.name()))
                .map(Call.class::cast).distinct().toList();
    }

    static <T> T bind(Call call, List<Formula> arguments, FunctionConfig functionConfig, Binder<T> registry) {
        List<Argument> described = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            Object constant = call.arguments().get(i) instanceof Literal literal ? literal.value() : null;
            described.add(new Argument.Value(arguments.get(i).type(), constant));
        }

        try {
            return registry.bind(call.name(), described, functionConfig);
        } catch (FunctionException e) {
            throw new SqlException(call.position(), e.getMessage());
        }
    }
}
