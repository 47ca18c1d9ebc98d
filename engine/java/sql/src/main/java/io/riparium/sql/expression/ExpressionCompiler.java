package io.riparium.sql.expression;

import io.riparium.sql.function.Argument;
import io.riparium.sql.function.FunctionConfig;
import io.riparium.sql.function.FunctionException;
import io.riparium.sql.function.FunctionRegistry;
import io.riparium.sql.function.ScalarFunction;
import io.riparium.sql.syntax.Expression.Call;
import io.riparium.sql.syntax.Expression.Cast;
import io.riparium.sql.syntax.Expression.ColumnRef;
import io.riparium.sql.syntax.Expression.FieldAccess;
import io.riparium.sql.syntax.Expression.Lambda;
import io.riparium.sql.syntax.Expression.LambdaVariable;
import io.riparium.sql.syntax.Expression.Literal;
import io.riparium.sql.syntax.Expression.Operation;
import io.riparium.sql.syntax.Expression.StructConstructor;
import io.riparium.sql.syntax.Expression;
import io.riparium.sql.syntax.Name;
import io.riparium.sql.syntax.Operator;
import io.riparium.sql.syntax.Spelling;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.SqlFormatter;
import io.riparium.sql.types.Casts;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.IntegerOverflowException;
import io.riparium.sql.types.RefusalException;
import io.riparium.sql.types.SqlType.ArrayOf;
import io.riparium.sql.types.SqlType.Decimal;
import io.riparium.sql.types.SqlType.MapOf;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.SqlType.Struct;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Compiles expressions to closures. The methods work on any thread and throw SqlException. */
public final class ExpressionCompiler {
    private final Scope scope;
    private final FunctionConfig functionConfig;
    private final LambdaFrame frame;

    private ExpressionCompiler(Scope scope, FunctionConfig functionConfig, LambdaFrame frame) {
        this.scope = scope;
        this.functionConfig = functionConfig;
        this.frame = frame;
    }

    public static Compiled compile(Expression expression, Scope scope) {
        return compile(expression, scope, FunctionConfig.DEFAULT);
    }

    public static Compiled compile(Expression expression, Scope scope, FunctionConfig functionConfig) {
        Operand operand = new ExpressionCompiler(scope, functionConfig, LambdaFrame.NONE).operand(expression);
        return new Compiled(operand.type(), operand.evaluator());
    }

    /** Compiles WHERE or HAVING. NULL counts as false. The predicate can throw, like an evaluator. */
    public static Predicate<Object[]> condition(Expression expression, Scope scope,
            FunctionConfig functionConfig) {
        return new ExpressionCompiler(scope, functionConfig, LambdaFrame.NONE).operand(expression)
                .condition();
    }

    /**
     * Compiles a value for a column. Besides widening, it rounds to DECIMAL, parses times and base64, and
     * matches fields.
     */
    public static Compiled compileAs(Expression expression, Scope scope, SqlType type) {
        Operand operand =
                new ExpressionCompiler(scope, FunctionConfig.DEFAULT, LambdaFrame.NONE).operand(expression);
        if (!assignable(operand.type(), type)) {
            throw operand.mismatch("The value must be " + type + ", but is " + operand.type(), type);
        }
        return new Compiled(type, operand.as(type));
    }

    private static boolean assignable(SqlType from, SqlType to) {
        if (from instanceof ArrayOf a && to instanceof ArrayOf b) {
            return assignable(a.element(), b.element());
        }
        if (from instanceof MapOf a && to instanceof MapOf b) {
            return assignable(a.key(), b.key()) && assignable(a.value(), b.value());
        }
        if (from instanceof Struct a && to instanceof Struct b) {
            Map<String, SqlType> targets =
                    b.fields().stream().collect(Collectors.toMap(Column::name, Column::type));
            return a.fields().stream()
                    .allMatch(field -> !targets.containsKey(field.name())
                            || assignable(field.type(), targets.get(field.name())));
        }

        return Types.widens(from, to)
                || (Types.isNumeric(from) && to instanceof Decimal)
                || (from == Primitive.STRING && (Types.isTemporal(to) || to == Primitive.BYTES));
    }

    private Operand operand(Expression expression) {
        Compiled compiled = scope.resolve(expression);
        if (compiled == null) {
            compiled = node(expression);
            if (Types.isTooLarge(compiled.type())) {
                throw new SqlException(expression.position(),
                        "The type of this expression is too large. Nest fewer values.");
            }
        }
        return new Operand(expression, compiled.type(), compiled.evaluator());
    }

    private Compiled node(Expression expression) {
        if (expression instanceof Literal literal) {
            Object value = literal.value();
            return new Compiled(literal.type(), row -> value);
        }
        if (expression instanceof ColumnRef column) {
            throw Spelling.unknown("column", new Name(column.position(), column.name()), List.of(),
                    "For a string, use single quotes.");
        }
        if (expression instanceof LambdaVariable variable) {
            return frame.variable(variable);
        }
        if (expression instanceof Lambda) {
            throw new SqlException(expression.position(),
                    "A lambda is allowed only in TRANSFORM, FILTER and REDUCE.");
        }
        if (expression instanceof Call call) {
            return call(call);
        }

        List<Operand> operands = new ArrayList<>();
        for (Expression child : expression.children()) {
            operands.add(operand(child));
        }

        if (expression instanceof Cast cast) {
            return cast(cast, operands.get(0));
        }
        if (expression instanceof FieldAccess access) {
            return Containers.field(operands.get(0), access.field());
        }
        if (expression instanceof StructConstructor struct) {
            return Containers.struct(struct.names(), operands);
        }

        Operator operator = ((Operation) expression).operator();
        return operation(expression, operator,
                operator == Operator.SUBSCRIPT ? operands : operands.stream().map(Operand::metered).toList());
    }

    private Compiled operation(Expression expression, Operator operator, List<Operand> operands) {
        return switch (operator) {
            case AND, OR -> Conditionals.junction(operator, operands.stream().map(this::truthValue).toList());
            case NOT -> Conditionals.not(truthValue(operands.get(0)));
            case SEARCHED_CASE -> Conditionals.searchedCase(operands);
            case SIMPLE_CASE -> Conditionals.simpleCase(operands);
            case IS_NULL -> Predicates.isNull(operands.get(0));
            case EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL, IS_DISTINCT_FROM ->
                Predicates.compare(operator, operands.get(0), operands.get(1));
            case BETWEEN -> Predicates.between(operands.get(0), operands.get(1), operands.get(2));
            case IN -> Predicates.in(operands.get(0), operands.subList(1, operands.size()));
            case LIKE -> LikePattern.compile(operands);
            case NEGATE, ADD, SUBTRACT, MULTIPLY, DIVIDE, MODULO ->
                arithmetic(expression, operator, operands);
            case CONCAT -> Arithmetic.concat(operands.get(0), operands.get(1));
            case SUBSCRIPT -> Containers.subscript(operands.get(0), operands.get(1));
            case ARRAY -> Containers.array(operands);
            case MAP ->
                Containers.map(functionConfig.version3() ? operands : Containers.requireKeys(operands));
        };
    }

    /** The logic of version 3 has two values. */
    private Evaluator truthValue(Operand operand) {
        return functionConfig.version3() ? operand.condition()::test : operand.truthValue();
    }

    /** As in ksqlDB, a NULL number is an error in a lambda, and so makes the function's whole result NULL. */
    private Compiled arithmetic(Expression expression, Operator operator, List<Operand> written) {
        boolean failsOnNull = !frame.parameters().isEmpty() && !functionConfig.version3();
        List<Operand> operands =
                failsOnNull ? written.stream().map(Operand::failingOnNullNumber).toList() : written;

        Compiled result = operator == Operator.NEGATE ? Arithmetic.negate(operands.get(0))
                : Arithmetic.binary(operator, operands.get(0), operands.get(1));
        return new Compiled(result.type(), refusingOverflow(expression, result.evaluator()));
    }

    private Evaluator refusingOverflow(Expression expression, Evaluator evaluator) {
        if (functionConfig.version3()) {
            return evaluator;
        }

        return row -> {
            try {
                return evaluator.evaluate(row);
            } catch (IntegerOverflowException error) {
                throw new RefusalException(SqlFormatter.format(expression)
                        + " overflows its integer type. Use a wider type, or skip such rows with WHERE.");
            }
        };
    }

    private Compiled cast(Cast cast, Operand operand) {
        UnaryOperator<Object> convert = Casts.explicitConverter(operand.type(), cast.type());
        if (convert == null) {
            throw operand.mismatch("Cannot cast " + operand.type() + " to " + cast.type(), cast.type());
        }
        Evaluator value = operand.evaluator();
        return new Compiled(cast.type(),
                ErrorRecovery.nullOnError(refusingOverflow(cast, row -> convert.apply(value.evaluate(row)))));
    }

    private Compiled call(Call call) {
        if (FunctionRegistry.isAggregate(call.name())) {
            throw new SqlException(call.position(), "The aggregate function " + call.name()
                    + " is not allowed here. "
                    + "Use it in SELECT or HAVING of a query with GROUP BY, outside other aggregates.");
        }
        if (FunctionRegistry.isTable(call.name())) {
            throw new SqlException(call.position(),
                    "The table function " + call.name() + " is not allowed here. "
                            + "Use it in SELECT, and process its rows in a second query.");
        }

        List<Argument> arguments = new ArrayList<>();
        Evaluator[] evaluators = new Evaluator[call.arguments().size()];
        for (Expression argument : call.arguments()) {
            int index = arguments.size();
            arguments.add(argument(argument, evaluator -> evaluators[index] = evaluator));
        }

        try {
            ScalarFunction function = FunctionRegistry.scalar(call.name(), arguments, functionConfig);
            return new Compiled(function.type(),
                    ErrorRecovery.nullOnError(row -> function.apply(Operand.evaluateAll(evaluators, row))));
        } catch (FunctionException error) {
            String text = call.position().text();
            String name = error.suggestedName();
            throw new SqlException(call.position(), error.getMessage(),
                    name == null ? null
                            : call.position().replacedBy(name + text.substring(text.indexOf('('))));
        }
    }

    /**
     * The evaluator of a lambda is delivered later, when the function has chosen the types of its parameters.
     */
    private Argument argument(Expression expression, Consumer<Evaluator> destination) {
        if (expression instanceof Lambda lambda) {
            return new Argument.Lambda(lambda.parameters().size(), types -> {
                Operand body =
                        new ExpressionCompiler(scope, functionConfig, frame.with(lambda.parameters(), types))
                                .operand(lambda.body());
                destination.accept(frame.closure(types.size(), body.evaluator()));
                return body.type();
            });
        }

        Operand operand = operand(expression);
        destination.accept(ErrorRecovery.nullOnError(operand.evaluator()));
        return new Argument.Value(operand.type(), operand.constant());
    }
}
