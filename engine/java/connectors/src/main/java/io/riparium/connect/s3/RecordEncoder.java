package io.riparium.connect.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.riparium.connect.common.Options;
import io.riparium.connect.common.Settings;
import io.riparium.connect.format.AvroFormat;
import io.riparium.connect.format.DelimitedFormat;
import io.riparium.connect.format.Format;
import io.riparium.connect.format.ParquetFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.SchemaProjector;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Values;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Turns a record into entries for its objects: the value and, if they are stored, the key and the headers.
 */
final class RecordEncoder {
    private static final int MAX_KEY_BYTES = 1024;
    private static final String NULL_VALUES = "behavior.on.null.values";
    private static final Schema HEADER =
            SchemaBuilder.struct().name("Header").field("key", Schema.STRING_SCHEMA)
                    .field("value", Schema.OPTIONAL_STRING_SCHEMA).build();
    private static final Schema HEADERS = SchemaBuilder.array(HEADER).build();

    /** Entries of one {@code series} share an object, which gets the {@code objectKey} of the first. */
    record Entry(String series, String objectKey, Format format, Schema schema, byte[] bytes) {}

    /** {@code timeFolder} is null unless the partitioner uses time. */
    record Encoded(long timeMs, String timeFolder, List<Entry> entries) {}

    private record Part(String infix, Format format, Function<SinkRecord, SchemaAndValue> data) {}

    private final Settings settings;
    private final Partitioner partitioner;
    private final List<Part> parts = new ArrayList<>();

    static void define(Options options) {
        options.group("Format")
                .choice("format.class", "Format", "Avro and Parquet need records with a schema.",
                        S3Options.JSON, S3Options.AVRO, S3Options.PARQUET, S3Options.BYTES)
                .choice(NULL_VALUES, "Tombstones", "What to do with a null value. write stores its key.",
                        "fail", "ignore", "write")
                .advanced()
                .choice("schema.compatibility", "Schema compatibility",
                        "NONE starts an object at each schema change. "
                                + "BACKWARD and FULL project records to the object's newer schema, and "
                                + "FORWARD to its older one.",
                        "NONE", "BACKWARD", "FORWARD", "FULL")
                .choice("s3.compression.type", "Compression", "For JSON and byte arrays.", "none", "gzip")
                .integer("s3.compression.level", -1, -1, "Compression level",
                        "From 0 to 9, or -1 for gzip's default.")
                .choice("avro.codec", "Avro codec", "Compresses blocks.", "null", "deflate", "snappy",
                        "bzip2", "zstandard")
                .choice("parquet.codec", "Parquet codec", "Compresses pages.", "snappy", "none", "gzip",
                        "zstd")
                .choice("json.decimal.format", "JSON decimal format", "How JSON holds decimals.", "BASE64",
                        "NUMERIC")
                .text("format.bytearray.extension", ".bin", "Byte array extension",
                        "Ends the names of raw objects.")
                .with(S3Options::defineSeparator)
                .text("file.delim", "+", "File name delimiter", "Separates the topic, partition and offset.")
                .integer("filename.offset.zero.pad.width", 10, 0, "Offset width",
                        "The minimum digits of the offset.")
                .flag("store.kafka.keys", false, "Store keys", "Write the keys to separate objects.")
                .choice("keys.format.class", "Key format", "The format of stored keys.",
                        S3Options.AVRO, S3Options.JSON, S3Options.PARQUET, S3Options.BYTES)
                .flag("store.kafka.headers", false, "Store headers", "Write the headers to separate objects.")
                .choice("headers.format.class", "Header format", "The format of stored headers.",
                        S3Options.AVRO, S3Options.JSON)
                .text("tombstone.encoded.partition", "tombstone", "Tombstone folder",
                        "Holds the keys of tombstones.")
                .rejectIf("s3.compression.level", s -> s.getInt("s3.compression.level") > 9,
                        "Use a level up to 9.")
                .rejectIf("s3.compression.type", s -> s.is("s3.compression.type", "gzip")
                        && (s.is("format.class", "AvroFormat") || s.is("format.class", "ParquetFormat")),
                        "s3.compression.type applies to JSON and byte arrays. Use avro.codec or "
                                + "parquet.codec.")
                .rejectIf(NULL_VALUES, s -> s.is(NULL_VALUES, "write") && !s.getBoolean("store.kafka.keys"),
                        "Set store.kafka.keys=true to write tombstones.");
    }

    RecordEncoder(Settings settings) {
        this.settings = settings;
        partitioner = new Partitioner(settings);

        parts.add(new Part("", format("format.class"), r -> new SchemaAndValue(r.valueSchema(), r.value())));
        if (settings.getBoolean("store.kafka.keys")) {
            parts.add(new Part(".keys", format("keys.format.class"), RecordEncoder::key));
        }
        if (settings.getBoolean("store.kafka.headers")) {
            parts.add(new Part(".headers", format("headers.format.class"), RecordEncoder::headers));
        }
    }

    /**
     * Returns null for an ignored tombstone. {@code openSchema} gives the schema of a series' open object, or
     * null.
     */
    Encoded encode(SinkRecord record, long nowMs, Function<String, Schema> openSchema) throws IOException {
        boolean isTombstone = record.value() == null;
        if (isTombstone && settings.is(NULL_VALUES, "ignore")) return null;
        if (isTombstone && settings.is(NULL_VALUES, "fail")) {
            throw new DataException("It is a tombstone. Set behavior.on.null.values to ignore or write.");
        }

        boolean needsTime = partitioner.usesTime() || settings.getLong("rotate.interval.ms") > 0;
        long timeMs = needsTime ? partitioner.time(record, nowMs) : nowMs;

        String folder = isTombstone ? settings.getString("tombstone.encoded.partition")
                : partitioner.folder(record, timeMs);
        String delimiter = settings.getString("directory.delim");
        String path = S3Options.prefix(settings) + record.topic() + delimiter + folder + delimiter;

        List<Entry> entries = new ArrayList<>();
        for (Part part : parts.subList(isTombstone ? 1 : 0, parts.size())) {
            String key = path + fileName(record) + part.infix + part.format.extension();
            if (key.getBytes(UTF_8).length > MAX_KEY_BYTES) {
                throw new DataException("Its object key exceeds 1,024 bytes. Partition by shorter fields.");
            }

            SchemaAndValue data = project(part.data.apply(record), openSchema.apply(path + part.infix));
            byte[] bytes = part.format.encode(data.schema(), data.value());
            entries.add(new Entry(path + part.infix, key, part.format, data.schema(), bytes));
        }

        return new Encoded(timeMs, partitioner.usesTime() && !isTombstone ? folder : null, entries);
    }

    /**
     * Uses the topic from before the transforms, so that merged topics do not overwrite each other's objects.
     */
    private String fileName(SinkRecord record) {
        String offset = Long.toString(record.originalKafkaOffset());
        int padding =
                Math.min(settings.getInt("filename.offset.zero.pad.width"), MAX_KEY_BYTES) - offset.length();
        return String.join(settings.getString("file.delim"), record.originalTopic(),
                record.originalKafkaPartition().toString(), "0".repeat(Math.max(0, padding)) + offset);
    }

    private SchemaAndValue project(SchemaAndValue data, Schema target) {
        Schema source = data.schema();
        if (source == null || target == null || source.version() == null || target.version() == null)
            return data;

        boolean projects = switch (settings.choice("schema.compatibility")) {
            case "backward", "full" -> source.version() < target.version();
            case "forward" -> source.version() > target.version();
            default -> false;
        };

        try {
            return projects
                    ? new SchemaAndValue(target, SchemaProjector.project(source, data.value(), target))
                    : data;
        } catch (DataException incompatible) {
            return data; // The record starts a new object instead.
        }
    }

    private Format format(String key) {
        Integer gzip =
                settings.is("s3.compression.type", "gzip") ? settings.getInt("s3.compression.level") : null;
        return switch (settings.choice(key)) {
            case "avroformat" -> new AvroFormat(settings.choice("avro.codec"));
            case "parquetformat" -> new ParquetFormat(settings.choice("parquet.codec"));
            case "jsonformat" -> DelimitedFormat.json(settings.getString("json.decimal.format")).gzip(gzip);
            default -> DelimitedFormat
                    .bytes(settings.getString("format.bytearray.extension"), S3Options.separator(settings))
                    .gzip(gzip);
        };
    }

    private static SchemaAndValue key(SinkRecord record) {
        if (record.key() == null) throw new DataException("It has no key. Set store.kafka.keys=false.");
        return new SchemaAndValue(record.keySchema(), record.key());
    }

    private static SchemaAndValue headers(SinkRecord record) {
        List<Struct> headers = new ArrayList<>();
        record.headers().forEach(header -> headers.add(new Struct(HEADER).put("key", header.key())
                .put("value", Values.convertToString(header.schema(), header.value()))));
        return new SchemaAndValue(HEADERS, headers);
    }
}
