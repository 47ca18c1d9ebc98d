package io.riparium.sql.syntax;

import io.riparium.sql.syntax.Expression.Call;
import io.riparium.sql.syntax.Expression.Cast;
import io.riparium.sql.syntax.Expression.ColumnRef;
import io.riparium.sql.syntax.Expression.FieldAccess;
import io.riparium.sql.syntax.Expression.Lambda;
import io.riparium.sql.syntax.Expression.LambdaVariable;
import io.riparium.sql.syntax.Expression.Literal;
import io.riparium.sql.syntax.Expression.Operation;
import io.riparium.sql.syntax.Expression.StructConstructor;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes SQL text that parses back to the same tree. */
public final class SqlFormatter {
    private static final Pattern PLAIN_NAME = Pattern.compile("[A-Z_][A-Z0-9_]*");
    private static final Set<Operator> SELF_DELIMITING =
            Set.of(Operator.SUBSCRIPT, Operator.ARRAY, Operator.MAP, Operator.SEARCHED_CASE,
                    Operator.SIMPLE_CASE);

    private SqlFormatter() {}

    /** Adds back-ticks if the name needs them. */
    public static String name(String name) {
        boolean plain = PLAIN_NAME.matcher(name).matches() && !Keywords.RESERVED.contains(name)
                && !name.equals("ARRAY");
        return plain ? name : "`" + name.replace("`", "``") + "`";
    }

    public static String string(String value) {
        return "'" + value.replace("'", "''") + "'";
    }

    /** Puts each nested operator in parentheses. */
    public static String format(Expression expression) {
        if (expression instanceof Literal literal) {
            return literal(literal.value());
        }
        if (expression instanceof ColumnRef column) {
            return (column.qualifier() == null ? "" : name(column.qualifier()) + ".") + name(column.name());
        }
        if (expression instanceof LambdaVariable variable) {
            return name(variable.name());
        }
        if (expression instanceof Call call) {
            boolean countsRows = call.name().equals("COUNT") && call.arguments().isEmpty();
            return name(call.name()) + "(" + (countsRows ? "*" : join(call.arguments(), SqlFormatter::format))
                    + ")";
        }
        if (expression instanceof Cast cast) {
            return "CAST(" + format(cast.value()) + " AS " + cast.type() + ")";
        }
        if (expression instanceof FieldAccess access) {
            return operand(access.struct()) + "->" + name(access.field().value());
        }
        if (expression instanceof StructConstructor struct) {
            return IntStream.range(0, struct.names().size())
                    .mapToObj(i -> name(struct.names().get(i)) + " := " + format(struct.children().get(i)))
                    .collect(Collectors.joining(", ", "STRUCT(", ")"));
        }
        if (expression instanceof Lambda lambda) {
            return "(" + join(lambda.parameters(), SqlFormatter::name) + ") => " + format(lambda.body());
        }

        return operation((Operation) expression);
    }

    private static String operation(Operation operation) {
        List<String> parts = new ArrayList<>();
        for (Expression operand : operation.operands()) {
            parts.add(operand(operand));
        }

        return switch (operation.operator()) {
            case NOT -> "NOT " + parts.get(0);
            case NEGATE -> operation.operands().get(0) instanceof Literal ? "-(" + parts.get(0) + ")"
                    : "-" + parts.get(0);
            case IS_NULL -> parts.get(0) + " IS NULL";
            case SUBSCRIPT -> parts.get(0) + "[" + parts.get(1) + "]";
            case BETWEEN -> parts.get(0) + " BETWEEN " + parts.get(1) + " AND " + parts.get(2);
            case IN -> parts.get(0) + " IN (" + String.join(", ", parts.subList(1, parts.size())) + ")";
            case LIKE -> parts.get(0) + " LIKE " + String.join(" ESCAPE ", parts.subList(1, parts.size()));
            case SEARCHED_CASE -> "CASE" + branches(parts);
            case SIMPLE_CASE -> "CASE " + parts.get(0) + branches(parts.subList(1, parts.size()));
            case ARRAY -> "ARRAY[" + String.join(", ", parts) + "]";
            case MAP -> "MAP(" + pairs(parts, " := ", ", ") + ")";
            default -> String.join(" " + operation.operator().symbol() + " ", parts);
        };
    }

    private static String branches(List<String> parts) {
        return " WHEN " + pairs(parts, " THEN ", " WHEN ") + " ELSE " + parts.get(parts.size() - 1) + " END";
    }

    private static String pairs(List<String> parts, String within, String between) {
        return IntStream.range(0, parts.size() / 2)
                .mapToObj(i -> parts.get(2 * i) + within + parts.get(2 * i + 1))
                .collect(Collectors.joining(between));
    }

    private static String operand(Expression expression) {
        boolean enclose =
                expression instanceof Operation operation && !SELF_DELIMITING.contains(operation.operator());
        return enclose ? "(" + format(expression) + ")" : format(expression);
    }

    private static String literal(Object value) {
        if (value instanceof String text) {
            return string(text);
        }
        if (value instanceof BigDecimal decimal) {
            return decimal.toPlainString() + (decimal.scale() == 0 ? "." : "");
        }
        String text = String.valueOf(value).toUpperCase(Locale.ROOT);
        return value instanceof Double && !text.contains("E") ? text + "E0" : text;
    }

    private static <T> String join(List<T> elements, Function<T, String> format) {
        return elements.stream().map(format).collect(Collectors.joining(", "));
    }
}
