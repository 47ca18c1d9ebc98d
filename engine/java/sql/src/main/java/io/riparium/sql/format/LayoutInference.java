package io.riparium.sql.format;

import com.fasterxml.jackson.core.JsonToken;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.SqlType.Primitive;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;

/** Chooses the format and the columns that fit most samples of a topic's keys, or of its values. */
final class LayoutInference {
    record Layout(FormatSpec spec, List<Column> columns) {}

    private static final int MAX_DELIMITED_FIELDS = 500;
    /** A leading zero marks a code, such as a postal code, which a number would change. */
    private static final Pattern INTEGER = Pattern.compile("-?(0|[1-9]\\d{0,17})");
    private static final Pattern NUMBER = Pattern.compile(INTEGER + "(\\.\\d{1,30})?([eE][-+]?\\d{1,2})?");

    private final List<byte[]> samples;
    private final boolean key;
    private final List<String> warnings;

    /** No sample is null. Warnings are appended to the list. */
    LayoutInference(List<byte[]> samples, boolean key, List<String> warnings) {
        this.samples = samples;
        this.key = key;
        this.warnings = warnings;
    }

    Layout infer(SerdeFactory serdes, String topic) {
        if (samples.isEmpty()) {
            return fromSubject(serdes, topic)
                    .orElseGet(() -> key ? new Layout(FormatSpec.of(Format.NONE), List.of()) : kafka());
        }
        return fromSchemaIds(new RegistryProbe(serdes, topic, key)).or(this::json).or(this::delimited)
                .filter(this::isValid).orElseGet(this::kafka);
    }

    private Optional<Layout> fromSubject(SerdeFactory serdes, String topic) {
        for (Format format : serdes.hasRegistry() ? RegistryProbe.FORMATS : List.<Format>of()) {
            try {
                return serdes.registry(format, key).latest(topic, null)
                        .map(latest -> layout(format, latest.schema()));
            } catch (FormatException e) {
                // The subject has another format.
            }
        }
        return Optional.empty();
    }

    /** The largest schema ID is the newest schema. */
    private Optional<Layout> fromSchemaIds(RegistryProbe probe) {
        RegistryProbe.Match newest = null;
        int matches = 0;
        for (byte[] sample : samples.stream().sorted(Comparator.comparingInt(Detection::schemaId)).toList()) {
            RegistryProbe.Match match = probe.read(sample);
            if (match != null && match.data().schema() != null) {
                newest = match;
                matches++;
            }
        }

        return isMost(matches) ? Optional.of(layout(newest.format(), newest.data().schema()))
                : Optional.empty();
    }

    private Optional<Layout> json() {
        List<byte[]> texts = samples.stream()
                .map(bytes -> Detection.isFramed(bytes) ? Detection.payload(bytes) : bytes).toList();
        // A key of digits is more often a string than a JSON number.
        Stream<Predicate<JsonToken>> kinds =
                Stream.of(JsonToken.START_OBJECT::equals, JsonToken.START_ARRAY::equals,
                        JsonToken.VALUE_STRING::equals, token -> token.isNumeric() && !key);
        return kinds.map(kind -> texts.stream().filter(text -> kind.test(Detection.jsonKind(text))).toList())
                .filter(documents -> isMost(documents.size())).findFirst().map(this::json);
    }

    private Layout json(List<byte[]> documents) {
        JsonShape shape = new JsonShape();
        documents.forEach(document -> Json.parse(document, shape::add));
        if (shape.omitsFields()) {
            warnings.add(
                    "Some fields were left out, because there are too many or their names cannot be "
                            + "column names.");
        }
        return layout(Format.JSON, shape.type(""));
    }

    private Optional<Layout> delimited() {
        for (char delimiter : (key ? "" : "\t|;,").toCharArray()) {
            DelimitedCodec codec = new DelimitedCodec(List.of(), delimiter);
            Optional<List<String[]>> lines =
                    samples.stream().filter(Detection::isText).map(sample -> split(codec, sample))
                            .filter(fields -> fields.length > 1 && fields.length <= MAX_DELIMITED_FIELDS)
                            .collect(Collectors.groupingBy(fields -> fields.length)).values().stream()
                            .filter(group -> isMost(group.size())).findAny();

            if (lines.isPresent()) {
                List<Column> columns = IntStream.range(0, lines.get().get(0).length)
                        .mapToObj(i -> new Column("COL" + (i + 1), fieldType(lines.get(), i))).toList();
                FormatSpec spec =
                        new FormatSpec(Format.DELIMITED, delimiter == ',' ? null : delimiter, null, null);
                return Optional.of(new Layout(spec, columns));
            }
        }

        return Optional.empty();
    }

    private static String[] split(DelimitedCodec codec, byte[] sample) {
        try {
            return codec.split(sample);
        } catch (FormatException e) {
            return new String[0];
        }
    }

    private static SqlType fieldType(List<String[]> lines, int index) {
        List<String> texts =
                lines.stream().map(fields -> fields[index]).filter(text -> !text.isEmpty()).toList();
        if (texts.isEmpty()) {
            return Primitive.STRING;
        } else if (texts.stream().allMatch(NUMBER.asMatchPredicate())) {
            return texts.stream().allMatch(INTEGER.asMatchPredicate()) ? Primitive.BIGINT : Primitive.DOUBLE;
        } else if (Set.of("true", "false").containsAll(texts)) {
            return Primitive.BOOLEAN;
        }

        return texts.stream().allMatch(Detection::isTimestamp) ? Primitive.TIMESTAMP : Primitive.STRING;
    }

    private Layout kafka() {
        List<Primitive> types = samples.stream().map(Detection::kafkaType).toList();
        Primitive type =
                types.stream().distinct().filter(candidate -> isMost(Collections.frequency(types, candidate)))
                        .findFirst().orElse(samples.isEmpty() ? Primitive.STRING : Primitive.BYTES);
        if (type == Primitive.BYTES && samples.stream().allMatch(Detection::isFramed)) {
            warnings.add("The " + (key ? "keys" : "values")
                    + " may be Avro or Protobuf, but no schema registry knows them.");
        }
        return layout(Format.KAFKA, type);
    }

    private Layout layout(Format format, Schema schema) {
        Layout layout = layout(format, ConnectSchemas.sqlType(schema));
        // A hand-written file may have several messages, and INSERT must write the same one.
        boolean needsName = format == Format.PROTOBUF
                && !String.valueOf(schema.name()).startsWith(RegistryCodec.NAMESPACE);
        return needsName ? new Layout(new FormatSpec(format, null, null, schema.name()), layout.columns())
                : layout;
    }

    private Layout layout(Format format, SqlType type) {
        FormatSpec spec = FormatSpec.of(format);
        if (type instanceof SqlType.Struct struct && spec.wraps(1, key)) {
            return new Layout(spec, struct.fields());
        }
        boolean mustUnwrap = !key && format.supportsWrapping(true) && format.supportsWrapping(false);
        return new Layout(mustUnwrap ? new FormatSpec(format, null, false, null) : spec,
                List.of(new Column(key ? "RECORD_KEY" : "RECORD_VALUE", type)));
    }

    private boolean isValid(Layout layout) {
        try {
            layout.spec().validate(layout.columns(), key);
            return !layout.columns().isEmpty();
        } catch (FormatException e) {
            warnings.add(e.getMessage());
            return false;
        }
    }

    private boolean isMost(int count) {
        return count > 0 && 2 * count >= samples.size();
    }
}
