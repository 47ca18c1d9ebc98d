package io.riparium.sql.plan;

import io.riparium.connect.converters.ProtobufConverter.Nullable;
import io.riparium.sql.catalog.Encoding;
import io.riparium.sql.catalog.KeyWindow;
import io.riparium.sql.catalog.Schema;
import io.riparium.sql.format.Format;
import io.riparium.sql.format.FormatException;
import io.riparium.sql.format.FormatSpec;
import io.riparium.sql.syntax.Parser;
import io.riparium.sql.syntax.Query.WindowType;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType;
import java.util.Arrays;
import java.util.List;

/**
 * Chooses a source's formats from WITH, then from the source it is derived from, then from the default
 * properties.
 */
final class FormatResolver {
    private static final String WRAP = "WRAP_SINGLE_VALUE";

    private final PlanContext context;
    private final WithClause with;

    FormatResolver(PlanContext context, WithClause with) {
        this.context = context;
        this.with = with;
        if (with.has("FORMAT") && (with.has("KEY_FORMAT") || with.has("VALUE_FORMAT"))) {
            throw with.error("FORMAT",
                    "FORMAT sets both formats. Use either FORMAT, or KEY_FORMAT and VALUE_FORMAT.");
        }
    }

    /** The inherited format may be null. */
    FormatSpec key(FormatSpec inherited) {
        Format format =
                format(true, inherited, context.property("ksql.persistence.default.format.key", "KAFKA"));
        return spec(true, format, inherited, null, with.text("KEY_SCHEMA_FULL_NAME"));
    }

    FormatSpec value(FormatSpec inherited, int columnCount) {
        Format format =
                format(false, inherited, context.property("ksql.persistence.default.format.value", null));

        Boolean wrap = with.flag(WRAP);
        String byDefault = context.property("ksql.persistence.wrap.single.values", null);
        if (wrap == null && columnCount == 1 && byDefault != null
                && format.supportsWrapping(Boolean.parseBoolean(byDefault))) {
            wrap = Boolean.valueOf(byDefault);
        }

        if (with.has("VALUE_SCHEMA_FULL_NAME") && with.has("VALUE_AVRO_SCHEMA_FULL_NAME")) {
            throw with.error("VALUE_AVRO_SCHEMA_FULL_NAME",
                    "VALUE_SCHEMA_FULL_NAME already names the schema. Remove one.");
        }
        String name = with.text(with.has("VALUE_SCHEMA_FULL_NAME") ? "VALUE_SCHEMA_FULL_NAME"
                : "VALUE_AVRO_SCHEMA_FULL_NAME");
        return spec(false, format, inherited, wrap, name);
    }

    private FormatSpec spec(boolean key, Format format, FormatSpec inherited, Boolean wrap, String name) {
        Long id = with.number(idProperty(key), 1, Integer.MAX_VALUE);
        return new FormatSpec(format, delimiter(part(key) + "_DELIMITER", format, inherited), wrap, name,
                id == null ? null : id.intValue(),
                nullable(part(key) + "_PROTOBUF_NULLABLE_REPRESENTATION", format,
                        id == null ? inherited : null));
    }

    /** Returns the window that WINDOW_TYPE and WINDOW_SIZE declare, or null. */
    KeyWindow window() {
        if (!with.has("WINDOW_TYPE") && !with.has("WINDOW_SIZE")) {
            return null;
        }

        WindowType type = Arrays.stream(WindowType.values())
                .filter(candidate -> candidate.name().equalsIgnoreCase(with.text("WINDOW_TYPE"))).findFirst()
                .orElseThrow(() -> with.error("WINDOW_TYPE",
                        "WINDOW_TYPE must be TUMBLING, HOPPING or SESSION.", "'TUMBLING'"));
        if (type == WindowType.SESSION) {
            if (with.has("WINDOW_SIZE")) {
                throw with.error("WINDOW_SIZE", "Sessions have no fixed size. Remove WINDOW_SIZE.");
            }
            return new KeyWindow(type, 0);
        }

        long size = with.has("WINDOW_SIZE") ? Parser.duration(with.literal("WINDOW_SIZE")).toMillis() : 0;
        if (size == 0) {
            throw with.error("WINDOW_SIZE", type + " needs a WINDOW_SIZE, because keys hold only the start.",
                    "'1 MINUTE'");
        }
        return new KeyWindow(type, size);
    }

    List<Column> registeredColumns(String topic, boolean key, FormatSpec format) {
        List<Column> columns = with.check(format.schemaId() == null ? property(key) : idProperty(key),
                () -> context.facts().registeredColumns(topic, key, format));
        if (columns.isEmpty() && format.schemaId() != null) {
            throw with.error(idProperty(key), "The schema has no fields. Use another one.");
        }

        if (columns.isEmpty()) {
            String part = key ? "key" : "value";
            throw with.error(property(key),
                    "The schema registry has no subject '" + topic + "-" + part + "'. Declare the "
                            + part + " columns, or register a schema.");
        }
        return columns;
    }

    void requireUndeclared(boolean key, List<Column> declared) {
        if (with.has(idProperty(key)) && !declared.isEmpty()) {
            throw with.error(idProperty(key),
                    "The schema with this ID defines the columns. Remove either " + idProperty(key)
                            + " or the column " + declared.get(0).name() + ".");
        }
    }

    /** With a schema ID, the schema must start with a query's columns. Names match in any case. */
    void requireFit(String topic, boolean key, FormatSpec format, List<Column> columns) {
        if (format.schemaId() == null) {
            return;
        }

        List<Column> fields = registeredColumns(topic, key, format);
        if (fields.size() == 1 && fields.get(0).name().equals(key ? "ROWKEY" : "ROWVAL")) {
            // A bare value has no name, and several key columns are the fields of one record.
            SqlType bare = fields.get(0).type();
            if (columns.size() == 1 && isSame(bare, columns.get(0).type())) {
                return;
            }
            fields = bare instanceof SqlType.Struct struct ? struct.fields() : fields;
        }

        if (columns.isEmpty() || !startsWith(fields, columns)) {
            throw with.error(idProperty(key), "The query gives " + columns + ", but the schema has " + fields
                    + ". Select its first fields, in their order and with their types.");
        }
    }

    private static boolean startsWith(List<Column> fields, List<Column> columns) {
        return columns.size() <= fields.size()
                && isSame(new SqlType.Struct(fields.subList(0, columns.size())), new SqlType.Struct(columns));
    }

    private static boolean isSame(SqlType a, SqlType b) {
        return a.toString().replace("`", "").equalsIgnoreCase(b.toString().replace("`", ""));
    }

    void validate(Schema schema, Encoding encoding) {
        if (encoding.window() != null && schema.key().isEmpty()) {
            throw with.error("WINDOW_TYPE", "A windowed source needs a key column. Declare one with KEY.");
        }
        validate(encoding.key(), schema.key(), true);
        validate(encoding.value(), schema.value(), false);
    }

    private void validate(FormatSpec format, List<Column> columns, boolean key) {
        String problem = problem(format, columns, key);
        if (problem == null) {
            return;
        }
        throw problem(format.withFormat(Format.JSON), columns, key) == null
                ? with.error(property(key), problem, "'JSON'")
                : with.error(!key && with.has(WRAP) ? WRAP : property(key), problem);
    }

    private static String problem(FormatSpec format, List<Column> columns, boolean key) {
        try {
            format.validate(columns, key);
            return null;
        } catch (FormatException e) {
            return e.getMessage();
        }
    }

    private Format format(boolean key, FormatSpec inherited, String byDefault) {
        String property = property(key);
        if (!with.has(property) && inherited != null) {
            return inherited.format();
        }

        String name = with.has(property) ? with.text(property) : byDefault;
        if (name == null) {
            throw with.error(property, property + " is missing. Add it to WITH.", "'JSON'");
        }
        return with.check(property, () -> Format.parse(name));
    }

    private Character delimiter(String property, Format format, FormatSpec inherited) {
        if (with.has(property)) {
            return with.check(property, () -> FormatSpec.parseDelimiter(with.text(property)));
        }
        return inherited != null && inherited.format() == format ? inherited.delimiter() : null;
    }

    private Nullable nullable(String property, Format format, FormatSpec inherited) {
        if (with.has(property)) {
            return with.check(property, () -> FormatSpec.parseNullable(with.text(property)));
        }
        return inherited != null && inherited.format() == format ? inherited.nullable() : null;
    }

    private String property(boolean key) {
        if (with.has("FORMAT")) {
            return "FORMAT";
        }
        return part(key) + "_FORMAT";
    }

    private static String idProperty(boolean key) {
        return part(key) + "_SCHEMA_ID";
    }

    private static String part(boolean key) {
        return key ? "KEY" : "VALUE";
    }
}
