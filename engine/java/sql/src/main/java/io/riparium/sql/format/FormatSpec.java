package io.riparium.sql.format;

import io.riparium.connect.converters.ProtobufConverter.Nullable;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.SqlType.Primitive;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The format of a key or a value, with its options from the WITH clause. An option that is null has its
 * default.
 */
public record FormatSpec(Format format, Character delimiter, Boolean wrapSingleValue, String schemaFullName,
        Integer schemaId,
        Nullable nullable) {
    private static final Set<SqlType> KAFKA_TYPES =
            Set.of(Primitive.INTEGER, Primitive.BIGINT, Primitive.DOUBLE, Primitive.STRING, Primitive.BYTES);
    private static final Pattern SCHEMA_NAME = Pattern.compile("[A-Za-z_]\\w*");

    FormatSpec(Format format, Character delimiter, Boolean wrapSingleValue, String schemaFullName) {
        this(format, delimiter, wrapSingleValue, schemaFullName, null, null);
    }

    public static FormatSpec of(Format format) {
        return new FormatSpec(format, null, null, null);
    }

    /** Reads the value of KEY_DELIMITER or VALUE_DELIMITER. Throws FormatException. */
    public static char parseDelimiter(String text) {
        String character = text.equalsIgnoreCase("TAB") ? "\t" : text.equalsIgnoreCase("SPACE") ? " " : text;
        require(character.length() == 1 && !"\"\r\n".contains(character),
                "Invalid delimiter. Use 'TAB', 'SPACE', or one character that is not a double quote or a "
                        + "line break.");
        return character.charAt(0);
    }

    /** Reads the value of KEY_ or VALUE_PROTOBUF_NULLABLE_REPRESENTATION. Throws FormatException. */
    public static Nullable parseNullable(String text) {
        require(text.matches("(?i)OPTIONAL|WRAPPER"), "Unknown representation. Use 'OPTIONAL' or 'WRAPPER'.");
        return text.equalsIgnoreCase("WRAPPER") ? Nullable.WRAPPER : Nullable.OPTIONAL;
    }

    public FormatSpec withSchemaId(int id) {
        return new FormatSpec(format, delimiter, wrapSingleValue, schemaFullName, id, nullable);
    }

    public FormatSpec withFormat(Format other) {
        return new FormatSpec(other, delimiter, wrapSingleValue, schemaFullName, schemaId, nullable);
    }

    /**
     * Throws FormatException unless the options fit the format, and the format can hold these key or value
     * columns.
     */
    public void validate(List<Column> columns, boolean key) {
        String part = key ? "KEY" : "VALUE";
        require(delimiter == null || format == Format.DELIMITED,
                part + "_DELIMITER needs " + part + "_FORMAT = 'DELIMITED'.");
        require(schemaFullName == null || format.usesRegistry(),
                part + "_SCHEMA_FULL_NAME needs AVRO, PROTOBUF or JSON_SR.");
        require(schemaId == null || format.usesRegistry(),
                part + "_SCHEMA_ID needs AVRO, PROTOBUF or JSON_SR.");
        require(nullable == null || format.isProtobuf() && schemaId == null,
                part + "_PROTOBUF_NULLABLE_REPRESENTATION needs PROTOBUF or PROTOBUF_NOSR, and no " + part
                        + "_SCHEMA_ID.");

        if (!key && wrapSingleValue != null) {
            require(format.supportsWrapping(wrapSingleValue),
                    "The " + format + " format does not support WRAP_SINGLE_VALUE = " + wrapSingleValue
                            + ". Remove it.");
            require(columns.size() == 1, "WRAP_SINGLE_VALUE needs exactly one value column. Remove it.");
        }

        String advice = " Use " + part + "_FORMAT = 'JSON'.";
        require(format != Format.NONE || key, "The NONE format is only for keys." + advice);
        require(format != Format.NONE || columns.isEmpty(),
                "The NONE format allows no key columns." + advice);
        require(format != Format.KAFKA || columns.size() <= 1,
                "The KAFKA format holds only one column, but there are " + columns.size() + "." + advice);

        for (Column column : columns) {
            require(format != Format.KAFKA || KAFKA_TYPES.contains(column.type()),
                    "The KAFKA format holds only INT, BIGINT, DOUBLE, STRING and BYTES, not " + column + "."
                            + advice);
            require(format != Format.DELIMITED || Scalars.isScalar(column.type()),
                    "The DELIMITED format cannot hold " + column + "." + advice);
            validateField(column, key, wraps(columns.size(), key));
        }
    }

    /** Tells whether the columns are stored as the fields of an object, rather than as one bare value. */
    boolean wraps(int columns, boolean key) {
        return columns != 1 || format.isProtobuf() || !key && !Boolean.FALSE.equals(wrapSingleValue);
    }

    private void validateField(Column field, boolean key, boolean nameIsStored) {
        try {
            if (nameIsStored && (format == Format.AVRO || format.isProtobuf())) {
                require(SCHEMA_NAME.matcher(field.name()).matches(),
                        "A name in " + format
                                + " has only ASCII letters, digits and _, and no digit first. Rename it.");
            }
            validateType(field.type(), key, false);
        } catch (FormatException e) {
            throw e.in(field.name());
        }
    }

    private void validateType(SqlType type, boolean key, boolean inCollection) {
        if (type instanceof SqlType.Struct struct) {
            struct.fields().forEach(field -> validateField(field, key, true));
        } else if (format.isProtobuf() && inCollection && !Scalars.isScalar(type)) {
            throw new FormatException(
                    "The PROTOBUF format cannot nest arrays and maps. Put the inner one in a STRUCT.");
        } else if (type instanceof SqlType.ArrayOf array) {
            validateType(array.element(), key, true);
        } else if (type instanceof SqlType.MapOf map) {
            require(!key,
                    "A key cannot contain a MAP, because equal maps can have different bytes. Use a STRUCT.");
            require(map.key() == Primitive.STRING, "The " + format + " format needs STRING keys in a MAP.");
            validateType(map.value(), key, true);
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new FormatException(message);
        }
    }
}
