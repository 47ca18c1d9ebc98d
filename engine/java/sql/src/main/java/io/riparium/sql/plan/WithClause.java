package io.riparium.sql.plan;

import io.riparium.sql.syntax.Expression.Literal;
import io.riparium.sql.syntax.Name;
import io.riparium.sql.syntax.Position;
import io.riparium.sql.syntax.Spelling;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.Statement.Property;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Typed access to the properties in WITH. An absent property gives null. */
final class WithClause {
    private static final List<String> KNOWN =
            List.of("KAFKA_TOPIC", "PARTITIONS", "REPLICAS", "RETENTION_MS", "FORMAT",
                    "KEY_FORMAT", "VALUE_FORMAT", "KEY_DELIMITER", "VALUE_DELIMITER", "WRAP_SINGLE_VALUE",
                    "TIMESTAMP",
                    "TIMESTAMP_FORMAT", "WINDOW_TYPE", "WINDOW_SIZE", "KEY_SCHEMA_FULL_NAME",
                    "VALUE_SCHEMA_FULL_NAME",
                    "VALUE_AVRO_SCHEMA_FULL_NAME", "KEY_SCHEMA_ID", "VALUE_SCHEMA_ID",
                    "KEY_PROTOBUF_NULLABLE_REPRESENTATION",
                    "VALUE_PROTOBUF_NULLABLE_REPRESENTATION");

    private final Name owner;
    private final Map<String, Property> properties = new LinkedHashMap<>();

    WithClause(Name owner, List<Property> entries) {
        this.owner = owner;
        for (Property entry : entries) {
            if (!KNOWN.contains(entry.name().value())) {
                throw Spelling.unknown("property", entry.name(), KNOWN,
                        "WITH takes " + String.join(", ", KNOWN) + ".");
            }
            properties.put(entry.name().value(), entry);
        }
    }

    boolean has(String name) {
        return properties.containsKey(name);
    }

    String text(String name) {
        return has(name) ? String.valueOf(literal(name).value()) : null;
    }

    Literal literal(String name) {
        return has(name) ? properties.get(name).value() : null;
    }

    Long number(String name, long min, long max) {
        if (!has(name)) {
            return null;
        }

        String expected = name + " must be a whole number from " + min + " to " + max + ".";
        try {
            long number = Long.parseLong(text(name));
            if (number < min || number > max) {
                throw error(name, expected);
            }
            return number;
        } catch (NumberFormatException e) {
            throw error(name, expected);
        }
    }

    Boolean flag(String name) {
        if (has(name) && !text(name).matches("(?i)true|false")) {
            throw error(name, name + " must be true or false.");
        }
        return has(name) ? Boolean.valueOf(text(name)) : null;
    }

    /** Runs an action, and reports its IllegalArgumentException as an error in the property. */
    <T> T check(String name, Supplier<T> action) {
        try {
            return action.get();
        } catch (IllegalArgumentException e) {
            throw error(name, e.getMessage());
        }
    }

    SqlException error(String name, String reason) {
        return new SqlException(position(name), reason);
    }

    /** Returns an error whose corrected statement sets the property to a value, which is written in SQL. */
    SqlException error(String name, String reason, String value) {
        String corrected;
        if (has(name)) {
            corrected = position(name).replacedBy(value);
        } else if (properties.isEmpty()) {
            corrected = Corrections.append(owner.position(), " WITH (" + name + " = " + value + ")");
        } else {
            corrected = Corrections.prepend(properties.values().iterator().next().name().position(),
                    name + " = " + value + ", ");
        }

        return new SqlException(position(name), reason, corrected);
    }

    private Position position(String name) {
        return has(name) ? literal(name).position() : owner.position();
    }
}
