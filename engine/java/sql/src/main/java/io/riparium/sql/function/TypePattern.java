package io.riparium.sql.function;

import io.riparium.sql.types.Comparison;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.SqlType.ArrayOf;
import io.riparium.sql.types.SqlType.MapOf;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.Types;
import java.util.List;
import java.util.Map;

/**
 * A type in a signature: a SQL type, a {@link ParsedString}, ANY, a lambda, or a type variable. A variable
 * stands for the common type of all arguments that use it. The variables are single letters, NUMBER, and
 * SCALAR (any type with an order).
 *
 * @param parts the element of an array, the key and value of a map, or the parameters and then the result of
 * a lambda
 */
record TypePattern(String name, List<TypePattern> parts) {
    static final String LAMBDA = "=>";

    boolean isLambda() {
        return name.equals(LAMBDA);
    }

    boolean isVariable() {
        return name.length() == 1 || name.equals("NUMBER") || name.equals("SCALAR");
    }

    /** Returns whether a value of this type is accepted, and widens the variables to hold it. */
    boolean match(SqlType type, Map<String, SqlType> variables) {
        if (type == Primitive.NULL) {
            return !isLambda();
        }
        return switch (name) {
            case "ANY" -> true;
            case LAMBDA -> false;
            case "ARRAY" -> type instanceof ArrayOf array && parts.get(0).match(array.element(), variables);
            case "MAP" -> type instanceof MapOf map
                    && parts.get(0).match(map.key(), variables) && parts.get(1).match(map.value(), variables);
            case "NUMBER" -> Types.isNumeric(type) && widen(type, variables);
            case "SCALAR" -> Comparison.order(type) != null && widen(type, variables);
            default -> isVariable() ? widen(type, variables) : Types.widens(type, resolve(variables));
        };
    }

    /** Returns the SQL type. It is NULL for ANY, and for a variable that only NULL has matched. */
    SqlType resolve(Map<String, SqlType> variables) {
        if (isVariable()) {
            return variables.getOrDefault(name, name.equals("NUMBER") ? Primitive.INTEGER : Primitive.NULL);
        }
        return switch (name) {
            case "ANY" -> Primitive.NULL;
            case "INT" -> Primitive.INTEGER;
            case "ARRAY" -> new ArrayOf(parts.get(0).resolve(variables));
            case "MAP" -> new MapOf(parts.get(0).resolve(variables), parts.get(1).resolve(variables));
            default -> ParsedString.named(name) != null ? Primitive.STRING : Primitive.valueOf(name);
        };
    }

    private boolean widen(SqlType type, Map<String, SqlType> variables) {
        return variables.merge(name, type, Types::common) != null;
    }
}
