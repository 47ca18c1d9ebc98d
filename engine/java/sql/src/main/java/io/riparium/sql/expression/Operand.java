package io.riparium.sql.expression;

import io.riparium.sql.syntax.Expression.Literal;
import io.riparium.sql.syntax.Expression;
import io.riparium.sql.syntax.Literals;
import io.riparium.sql.syntax.Position;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.SqlFormatter;
import io.riparium.sql.types.Casts;
import io.riparium.sql.types.RowBudget;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.Types;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A compiled expression with its syntax, which gives errors their positions. */
record Operand(Expression syntax, SqlType type, Evaluator evaluator) {
    /** Returns the type that all operands widen to. The description names them in the error. */
    static SqlType commonType(List<Operand> operands, String description) {
        SqlType common = Primitive.NULL;
        for (Operand operand : operands) {
            SqlType wider = Types.common(common, operand.type);
            if (wider == null) {
                throw operand.mismatch(
                        description + " must have one type, but have " + common + " and " + operand.type,
                        common);
            }
            common = wider;
        }

        return common;
    }

    /** Converts literals to the type of the first operand that is not NULL. */
    static List<Operand> coerceLiterals(List<Operand> operands) {
        SqlType first = operands.stream().map(Operand::type).filter(type -> type != Primitive.NULL)
                .findFirst().orElse(null);
        return operands.stream().map(operand -> operand.coerceLiteral(first)).toList();
    }

    static Evaluator[] evaluators(List<Operand> operands, SqlType type) {
        return operands.stream().map(operand -> operand.as(type)).toArray(Evaluator[]::new);
    }

    static Object[] evaluateAll(Evaluator[] evaluators, Object[] row) {
        Object[] values = new Object[evaluators.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = evaluators[i].evaluate(row);
        }
        return values;
    }

    /** Returns the value of a literal, and otherwise null. */
    Object constant() {
        return syntax instanceof Literal literal ? literal.value() : null;
    }

    /**
     * Converts any literal to a wanted STRING, and a string literal to a number, a BOOLEAN or a time. Keeps
     * other operands.
     */
    Operand coerceLiteral(SqlType wanted) {
        if (constant() == null || (type != Primitive.STRING && wanted != Primitive.STRING)) {
            return this;
        }

        Literal parsed = (Literal) syntax;
        if (Types.isNumeric(wanted)) {
            parsed = Literals.unquotedNumber(parsed);
        } else if (wanted == Primitive.STRING || wanted == Primitive.BOOLEAN || Types.isTemporal(wanted)) {
            parsed = new Literal(syntax.position(), wanted, as(wanted).evaluate(null));
        }

        Object value = parsed.value();
        return new Operand(parsed, parsed.type(), row -> value);
    }

    /** Returns an operand whose value counts as work, if it can be large. */
    Operand metered() {
        boolean small = type instanceof Primitive && type != Primitive.STRING && type != Primitive.BYTES;
        return small || syntax instanceof Literal
                ? this
                : new Operand(syntax, type, row -> RowBudget.current().read(evaluator.evaluate(row)));
    }

    /** Keeps an operand that is not a number. */
    Operand failingOnNullNumber() {
        if (!Types.isNumeric(type)) {
            return this;
        }

        return new Operand(syntax, type, row -> {
            Object value = evaluator.evaluate(row);
            if (value == null) {
                throw new IllegalArgumentException(
                        SqlFormatter.format(syntax) + " is NULL in a lambda. Guard it with CASE or IFNULL.");
            }
            return value;
        });
    }

    /** Converts to a type to which a cast exists. */
    Evaluator as(SqlType target) {
        return type.equals(target) ? evaluator : map(Casts.converter(type, target));
    }

    /** Applies a conversion. A literal is converted now, so that a bad one rejects the statement. */
    Evaluator map(UnaryOperator<Object> convert) {
        if (!(syntax instanceof Literal literal)) {
            return row -> convert.apply(evaluator.evaluate(row));
        }
        try {
            Object value = convert.apply(literal.value());
            return row -> value;
        } catch (IllegalArgumentException | ArithmeticException error) {
            throw new SqlException(syntax.position(), error.getMessage());
        }
    }

    /** Widens to the target, or rejects the statement. */
    Evaluator require(SqlType target, String description) {
        if (!Types.widens(type, target)) {
            throw mismatch(description + " must be " + target + ", but is " + type, target);
        }
        return as(target);
    }

    /** NULL counts as false. */
    Predicate<Object[]> condition() {
        Evaluator truth = truthValue();
        return row -> Boolean.TRUE.equals(truth.evaluate(row));
    }

    /** Returns an evaluator of true, false or NULL, or rejects the statement. */
    Evaluator truthValue() {
        if (!Types.widens(type, Primitive.BOOLEAN)) {
            throw new SqlException(syntax.position(),
                    "A condition must be BOOLEAN, but this is " + type + ". Add a comparison.");
        }
        return evaluator;
    }

    /** Returns an error that suggests how to get the wanted type. */
    SqlException mismatch(String problem, SqlType wanted) {
        Position position = syntax.position();
        if (type == Primitive.BIGINT && wanted == Primitive.TIMESTAMP) {
            return suggestCall(problem, "FROM_UNIXTIME", "");
        }
        if (type == Primitive.TIMESTAMP && wanted == Primitive.BIGINT) {
            return suggestCall(problem, "UNIX_TIMESTAMP", "");
        }
        if (type == Primitive.BYTES && wanted == Primitive.STRING) {
            return suggestCall(problem, "FROM_BYTES", ", 'base64'");
        }
        if (type == Primitive.STRING && wanted == Primitive.BYTES) {
            return suggestCall(problem, "TO_BYTES", ", 'base64'");
        }

        if (constant() instanceof String text && Types.isNumeric(wanted)
                && text.matches("-?\\d+(\\.\\d+)?")) {
            return new SqlException(position, problem + ". Remove the quotes.", position.replacedBy(text));
        }
        if (constant() != null && wanted == Primitive.STRING) {
            return new SqlException(position,
                    problem + ". Add quotes.", position.replacedBy(SqlFormatter.string(position.text())));
        }

        if (constant() != null || Casts.explicitConverter(type, wanted) == null) {
            return new SqlException(position, problem + ". Use a value of type " + wanted + ".");
        }
        return suggestCall(problem, "CAST", " AS " + wanted);
    }

    private SqlException suggestCall(String problem, String function, String suffix) {
        Position position = syntax.position();
        return new SqlException(position, problem + ". Convert it with " + function + ".",
                position.replacedBy(function + "(" + position.text() + suffix + ")"));
    }
}
