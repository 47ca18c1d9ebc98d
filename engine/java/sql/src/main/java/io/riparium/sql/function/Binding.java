package io.riparium.sql.function;

import io.riparium.sql.types.Casts;
import io.riparium.sql.types.Comparison;
import io.riparium.sql.types.RowBudget;
import io.riparium.sql.types.SqlType.Decimal;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.Types;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** An overload that accepts the arguments of one call, and the conversions of their values. Immutable. */
final class Binding {
    private final Overload overload;
    private final FunctionConfig functionConfig;
    private final List<Signature.Parameter> parameters;
    private final List<Argument> arguments;
    private final Map<String, SqlType> variables;
    private final List<UnaryOperator<Object>> converters = new ArrayList<>();
    private final List<SqlType> types = new ArrayList<>();
    private final SqlType resultType;

    /**
     * Returns null if the overload does not take these arguments. Throws FunctionException for a bad literal
     * or lambda.
     */
    static Binding match(Overload overload, List<Argument> arguments, FunctionConfig functionConfig) {
        Signature signature = new Signature(overload.info().signature());
        List<Signature.Parameter> parameters = signature.parametersFor(arguments.size());
        if (parameters == null) {
            return null;
        }

        Map<String, SqlType> variables = new HashMap<>();
        for (int i = 0; i < arguments.size(); i++) {
            TypePattern pattern = parameters.get(i).type();
            boolean accepted = arguments.get(i) instanceof Argument.Lambda lambda
                    ? pattern.isLambda() && pattern.parts().size() == lambda.parameterCount() + 1
                    : matches(pattern, (Argument.Value) arguments.get(i), variables);
            if (!accepted) {
                return null;
            }
        }
        return new Binding(overload, signature, arguments, variables, functionConfig);
    }

    /**
     * A string literal also stands for a date or a time, if the signature or an earlier argument asks for
     * one.
     */
    private static boolean matches(TypePattern pattern, Argument.Value value,
            Map<String, SqlType> variables) {
        return (value.constant() instanceof String && !pattern.isLambda()
                && Types.isTemporal(pattern.resolve(variables)))
                || pattern.match(value.type(), variables);
    }

    private Binding(Overload overload, Signature signature, List<Argument> arguments,
            Map<String, SqlType> variables,
            FunctionConfig functionConfig) {
        this.overload = overload;
        this.functionConfig = functionConfig;
        this.parameters = signature.parametersFor(arguments.size());
        this.arguments = arguments;
        this.variables = variables;

        for (int i = 0; i < arguments.size(); i++) {
            if (arguments.get(i) instanceof Argument.Lambda lambda) {
                bindLambda(i, lambda);
            } else {
                bindValue(i, (Argument.Value) arguments.get(i));
            }
        }

        resultType = overload.resultType(this, signature.result(), variables);
    }

    Overload overload() {
        return overload;
    }

    FunctionConfig functionConfig() {
        return functionConfig;
    }

    int count() {
        return arguments.size();
    }

    /** The type of an argument after widening. */
    SqlType type(int index) {
        return types.get(index);
    }

    SqlType resultType() {
        return resultType;
    }

    /** The order of the type that SCALAR stands for. */
    Comparator<Object> order() {
        return Comparison.order(variables.getOrDefault("SCALAR", Primitive.NULL));
    }

    /** Returns the value of an argument that has to be a literal. */
    Object constant(int index) {
        Object constant = ((Argument.Value) arguments.get(index)).constant();
        if (constant == null) {
            throw invalid(index, "It must be a literal, and not NULL.");
        }
        return constant;
    }

    /** Widens or parses the value of an argument. */
    Object convert(int index, Object value) {
        return value == null ? null : converters.get(index).apply(value);
    }

    FunctionException invalid(int index, String reason) {
        return new FunctionException("Argument " + (index + 1) + " (" + parameters.get(index).name() + ") of "
                + overload.info().name() + " is invalid. " + reason);
    }

    private void bindValue(int index, Argument.Value value) {
        TypePattern pattern = parameters.get(index).type();
        SqlType type = pattern.name().equals("ANY") ? value.type() : pattern.resolve(variables);
        ParsedString parsed = ParsedString.named(pattern.name());

        types.add(type);
        converters.add(parsed != null ? parsed.parser() : Casts.converter(value.type(), type));

        try {
            convert(index, value.constant());
        } catch (IllegalArgumentException | DateTimeException e) {
            throw invalid(index, e.getMessage());
        }
    }

    private void bindLambda(int index, Argument.Lambda lambda) {
        List<TypePattern> parts = parameters.get(index).type().parts();
        SqlType body = lambda.compiler().apply(
                parts.subList(0, lambda.parameterCount()).stream().map(part -> part.resolve(variables))
                        .toList());
        TypePattern result = parts.get(lambda.parameterCount());
        if (result.isVariable() && !parts.subList(0, lambda.parameterCount()).contains(result)) {
            variables.put(result.name(), body);
        }

        SqlType expected = result.resolve(variables);
        // Decimal arithmetic always adds digits, so the state of REDUCE has to be narrowed again.
        boolean decimals =
                body instanceof Decimal from && expected instanceof Decimal to && from.scale() <= to.scale();
        if (!decimals && !Types.widens(body, expected)) {
            throw invalid(index, "The lambda returns " + body + ", but must return " + expected + "."
                    + (result.isVariable() ? " CAST the initial state or the lambda's result." : ""));
        }

        UnaryOperator<Object> converter = Casts.converter(body, expected);
        types.add(expected);
        converters.add(closure -> (Closure) values -> RowBudget.current().temporarily(() -> {
            Object value = ((Closure) closure).call(values);
            RowBudget.current().chargeCall(Limits.checkSize(RowBudget.sizeOf(value)));
            return converter.apply(value);
        }));
    }
}
