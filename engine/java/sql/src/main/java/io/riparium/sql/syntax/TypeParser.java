package io.riparium.sql.syntax;

import io.riparium.sql.types.Column;
import io.riparium.sql.types.Decimals;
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
import java.util.stream.Stream;

/** Parses types, and resolves the names that CREATE TYPE defined. */
final class TypeParser {
    static final List<String> NAMES =
            List.of("BOOLEAN", "INT", "INTEGER", "BIGINT", "DOUBLE", "DECIMAL", "STRING", "VARCHAR",
                    "BYTES", "DATE", "TIME", "TIMESTAMP", "ARRAY", "MAP", "STRUCT");

    private final Tokens tokens;
    private final Map<String, SqlType> customTypes;

    TypeParser(Tokens tokens, Map<String, SqlType> customTypes) {
        this.tokens = tokens;
        this.customTypes = customTypes;
    }

    SqlType type() {
        Position start = tokens.position();
        SqlType type = type(1);
        if (Types.isTooLarge(type)) {
            throw tooLarge(start);
        }
        return type;
    }

    private SqlType type(int depth) {
        if (depth > Types.MAX_DEPTH) {
            throw tooLarge(tokens.position());
        }

        Name name = tokens.name("a type");
        return switch (name.value()) {
            case "INT" -> primitive(name, Primitive.INTEGER);
            case "VARCHAR" -> primitive(name, Primitive.STRING);
            case "DECIMAL" -> decimal(name);
            case "ARRAY" -> new ArrayOf(lastMember("<", depth));
            case "MAP" -> {
                tokens.expect("<");
                yield new MapOf(type(depth + 1), lastMember(",", depth));
            }
            case "STRUCT" -> struct(depth);
            default -> NAMES.contains(name.value()) ? primitive(name, Primitive.valueOf(name.value()))
                    : custom(name);
        };
    }

    private SqlType lastMember(String separator, int depth) {
        tokens.expect(separator);
        SqlType member = type(depth + 1);
        tokens.expect(">");
        return member;
    }

    private SqlType primitive(Name name, Primitive type) {
        if (tokens.peek().is("(") && tokens.peek(2).is(")")) {
            // ksqlDB's DESCRIBE prints VARCHAR(STRING), which users paste.
            if (type == Primitive.STRING && tokens.peek(1).is("STRING")) {
                tokens.accept("(", "STRING", ")");
                return type;
            }

            Position length = tokens.position().through(tokens.peek(2).position());
            throw new SqlException(length, name + " takes no length or precision. Remove it.",
                    length.removed());
        }

        return type;
    }

    private SqlType decimal(Name name) {
        if (!tokens.accept("(")) {
            throw new SqlException(name.position(),
                    "DECIMAL needs a precision and a scale, as in DECIMAL(10, 2).",
                    name.position().replacedBy("DECIMAL(10, 2)"));
        }

        int precision = (int) tokens.integer("the precision", 1, Decimals.MAX_PRECISION);
        if (tokens.at(")")) {
            throw new SqlException(tokens.position(), "DECIMAL needs a scale. Add it.",
                    tokens.position().replacedBy(", 0)"));
        }

        tokens.expect(",");
        int scale = (int) tokens.integer("the scale", 0, precision);
        tokens.expect(")");
        return new Decimal(precision, scale);
    }

    private SqlType struct(int depth) {
        if (tokens.accept("<>")) {
            return new Struct(List.of());
        }

        tokens.expect("<");
        List<Name> names = new ArrayList<>();
        List<Column> fields = tokens.accept(">") ? List.of() : tokens.list(() -> {
            Name name = tokens.name("a field name");
            names.add(name);
            return new Column(name.value(), type(depth + 1));
        }, ">");

        SyntaxErrors.requireUnique("field", names);
        return new Struct(fields);
    }

    private SqlType custom(Name name) {
        SqlType type = customTypes.get(name.value());
        if (type != null) {
            return type;
        }

        String equivalent = switch (name.value()) {
            case "TEXT", "CHAR", "UUID", "JSON" -> "STRING";
            case "FLOAT", "REAL" -> "DOUBLE";
            case "LONG" -> "BIGINT";
            case "SMALLINT", "TINYINT" -> "INT";
            case "BOOL" -> "BOOLEAN";
            case "NUMERIC", "NUMBER" -> "DECIMAL";
            case "DATETIME", "TIMESTAMPTZ" -> "TIMESTAMP";
            case "BINARY", "VARBINARY", "BLOB", "BYTEA" -> "BYTES";
            default -> null;
        };
        if (equivalent != null) {
            throw new SqlException(name.position(), "Unknown type " + name + ". Use " + equivalent + ".",
                    name.position().replacedBy(equivalent));
        }

        List<String> known = Stream.concat(NAMES.stream(), customTypes.keySet().stream()).toList();
        throw Spelling.unknown("type", name, known,
                "Use one of " + String.join(", ", NAMES) + ", or run CREATE TYPE.");
    }

    private static SqlException tooLarge(Position position) {
        return new SqlException(position,
                "The type has more than " + Types.MAX_DEPTH + " levels or " + Types.MAX_PARTS
                        + " parts. Declare only the fields that you need.");
    }
}
