package io.riparium.sql.format;

import io.riparium.sql.format.LayoutInference.Layout;
import io.riparium.sql.syntax.SqlFormatter;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.Row;
import io.riparium.sql.types.SqlType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serde;

/**
 * Proposes a CREATE STREAM for a topic from some of its records. Its only I/O is reading the schema registry.
 */
public final class StreamInference {
    /** The name is the stream's, as it must be written in SQL. */
    public record Result(String name, String statement, List<String> warnings) {}

    private static final Set<String> PSEUDO_COLUMNS =
            Set.of("ROWTIME", "ROWPARTITION", "ROWOFFSET", "WINDOWSTART", "WINDOWEND");

    private final String topic;
    private final SerdeFactory serdes;
    private final List<String> warnings = new ArrayList<>();
    private final Set<String> columnNames = new HashSet<>(PSEUDO_COLUMNS);

    private StreamInference(String topic, SerdeFactory serdes) {
        this.topic = topic;
        this.serdes = serdes;
    }

    /**
     * The taken names are those of existing sources. Throws FormatException or RegistryUnavailableException.
     */
    public static Result infer(String topic, List<ConsumerRecord<byte[], byte[]>> samples,
            Set<String> takenNames,
            SerdeFactory serdes) {
        String base = FieldIndex.fold(topic).replaceAll("\\W", "_");
        String name = base;
        for (int number = 2; takenNames.contains(name); number++) {
            name = base + "_" + number;
        }

        return new StreamInference(topic, serdes).propose(SqlFormatter.name(name),
                samples.stream().map(ConsumerRecord::key).filter(Objects::nonNull).toList(),
                samples.stream().map(ConsumerRecord::value).filter(Objects::nonNull).toList());
    }

    private Result propose(String name, List<byte[]> keys, List<byte[]> values) {
        Layout key = layout(keys, true);
        Layout value = layout(values, false);

        if (values.isEmpty() && !value.spec().format().usesRegistry()) {
            warnings.add(
                    "The topic has no values to infer columns from. Produce a record and try again, or edit "
                            + "the statement.");
        }
        if (!keys.isEmpty() && keys.stream().allMatch(bytes -> Detection.windowBound(bytes, 1) != 0)) {
            warnings.add(
                    "The keys appear to end with a window. To read it, set WINDOW_TYPE and WINDOW_SIZE.");
        }

        List<String> columns = declare(value, "");
        columns.addAll(0, declare(key, " KEY"));
        String statement = "CREATE STREAM %s (\n  %s\n) WITH (%s);"
                .formatted(name, String.join(",\n  ", columns), properties(key.spec(), value.spec()));
        return new Result(name, statement, List.copyOf(warnings));
    }

    private Layout layout(List<byte[]> samples, boolean key) {
        Layout layout = new LayoutInference(samples, key, warnings).infer(serdes, topic);

        Serde<Row> serde = serdes.serde(layout.spec(), layout.columns(), key);
        List<String> errors = new ArrayList<>();
        for (byte[] sample : samples) {
            try {
                serde.deserializer().deserialize(topic, sample);
            } catch (FormatException e) {
                errors.add(e.getMessage());
            }
        }

        if (!errors.isEmpty()) {
            warnings.add("Queries will skip " + errors.size() + " of the " + samples.size() + " sampled "
                    + (key ? "keys. " : "values. ") + errors.get(0));
        }
        return layout;
    }

    private List<String> declare(Layout layout, String constraint) {
        List<String> declarations = new ArrayList<>();
        for (Column column : layout.columns()) {
            // Fields match in any case, so lower case avoids a name that is taken.
            String name = columnNames.contains(column.name()) ? column.name().toLowerCase(Locale.ROOT)
                    : column.name();
            if (columnNames.add(name)) {
                declarations.add(SqlFormatter.name(name) + " " + typeText(column.type()) + constraint);
            } else {
                warnings.add("The field " + column.name() + " was left out, because its name is taken.");
            }
        }

        return declarations;
    }

    private String properties(FormatSpec key, FormatSpec value) {
        List<String> properties = new ArrayList<>(List.of("KAFKA_TOPIC = " + SqlFormatter.string(topic)));

        // Queries inherit the key format, and GROUP BY needs one that can hold a column.
        if (key.format() != Format.NONE) {
            properties.add("KEY_FORMAT = '" + key.format() + "'");
        }
        properties.add("VALUE_FORMAT = '" + value.format() + "'");

        if (key.schemaFullName() != null) {
            properties.add("KEY_SCHEMA_FULL_NAME = " + SqlFormatter.string(key.schemaFullName()));
        }
        if (value.schemaFullName() != null) {
            properties.add("VALUE_SCHEMA_FULL_NAME = " + SqlFormatter.string(value.schemaFullName()));
        }

        if (value.delimiter() != null) {
            properties.add(
                    "VALUE_DELIMITER = '" + (value.delimiter() == '\t' ? "TAB" : value.delimiter()) + "'");
        }
        if (value.wrapSingleValue() != null) {
            properties.add("WRAP_SINGLE_VALUE = " + value.wrapSingleValue());
        }

        return String.join(", ", properties);
    }

    private static String typeText(SqlType type) {
        if (type instanceof SqlType.Struct struct) {
            return struct.fields().stream()
                    .map(field -> SqlFormatter.name(field.name()) + " " + typeText(field.type()))
                    .collect(Collectors.joining(", ", "STRUCT<", ">"));
        }
        return type instanceof SqlType.ArrayOf array ? "ARRAY<" + typeText(array.element()) + ">"
                : type.toString();
    }
}
