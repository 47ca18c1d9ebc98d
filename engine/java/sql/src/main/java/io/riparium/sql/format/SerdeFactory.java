package io.riparium.sql.format;

import io.riparium.sql.types.Column;
import io.riparium.sql.types.Row;
import io.riparium.sql.types.SqlType.Primitive;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;

/**
 * Creates the serdes of source and sink topics, and manages their subjects in the schema registry. Any
 * thread. The methods and the serdes throw {@link FormatException} or {@link RegistryUnavailableException}.
 */
public final class SerdeFactory {
    private final Map<String, Object> registrySettings = new HashMap<>();
    private final boolean roundsFloats;

    /** Reads the server's properties ksql.schema.registry.*. */
    public SerdeFactory(Map<String, ?> properties) {
        Utils.entriesWithPrefix(properties, "ksql.schema.registry.")
                .forEach((name, value) -> registrySettings.put("schema.registry." + name, value));
        roundsFloats = false;
    }

    private SerdeFactory(SerdeFactory original) {
        registrySettings.putAll(original.registrySettings);
        roundsFloats = true;
    }

    /** Plan version 3 read a 32-bit float by its shortest text, and its state can have such keys. */
    public SerdeFactory roundingFloats() {
        return new SerdeFactory(this);
    }

    /**
     * Returns a serde for any thread, without I/O. Null stays null. Without columns, every key becomes null.
     */
    public Serde<Row> serde(FormatSpec spec, List<Column> columns, boolean key) {
        if (columns.isEmpty() && !key) {
            // The value of a key-only stream is an empty row, because queries drop null values.
            byte[] empty = Utils.utf8(spec.format() == Format.JSON ? "{}" : "");
            return Serdes.serdeFrom((topic, row) -> row == null ? null : empty,
                    (topic, bytes) -> bytes == null ? null : new Row());
        }

        return switch (columns.isEmpty() ? Format.NONE : spec.format()) {
            case NONE -> Serdes.serdeFrom((topic, row) -> null, (topic, bytes) -> null);
            case KAFKA -> new KafkaCodec((Primitive) columns.get(0).type()).serde();
            case JSON -> new JsonCodec(columns, spec.wraps(columns.size(), key)).serde();
            case DELIMITED ->
                new DelimitedCodec(columns, Objects.requireNonNullElse(spec.delimiter(), ',')).serde();
            case PROTOBUF_NOSR -> new PlainProtobufCodec(columns, spec.nullable()).serde();
            case AVRO, PROTOBUF, JSON_SR ->
                new RegistryCodec(registry(spec.format(), key), spec, columns, key, roundsFloats).serde();
        };
    }

    /**
     * Returns the columns of the subject's latest schema in upper case, or none if there is no subject. A
     * bare value is the column ROWKEY or ROWVAL. With a schema ID, it returns the columns of that schema, in
     * their own case.
     */
    public List<Column> registeredColumns(String topic, boolean key, FormatSpec spec) {
        if (!spec.format().usesRegistry()) {
            return List.of();
        }

        Registry registry = requireRegistry(spec, key);
        if (spec.schemaId() != null) {
            return ConnectSchemas.columns(
                    registry.byId(topic, spec.schemaId(), spec.schemaFullName()).schema(), spec, key);
        }
        return registry.latest(topic, spec.schemaFullName())
                .map(latest -> ConnectSchemas.columns(latest.schema(), spec, key)).orElse(List.of());
    }

    /**
     * Registers the columns if the format needs it. Only the sink of a query may add a version to an existing
     * subject.
     */
    public void register(String topic, boolean key, FormatSpec spec, List<Column> columns, boolean sink) {
        if (spec.format().usesRegistry() && !columns.isEmpty()) {
            new RegistryCodec(requireRegistry(spec, key), spec, columns, key, roundsFloats).register(topic,
                    sink);
        }
    }

    /** Soft-deletes the subject, if there is one. */
    public void deleteSubject(String topic, boolean key, FormatSpec spec) {
        if (spec.format().usesRegistry() && hasRegistry()) {
            registry(spec.format(), key).deleteSubject(topic);
        }
    }

    boolean hasRegistry() {
        return !Objects.toString(registrySettings.get("schema.registry.url"), "").isBlank();
    }

    Registry registry(Format format, boolean key) {
        return new Registry(hasRegistry() ? registrySettings : null, format, key);
    }

    private Registry requireRegistry(FormatSpec spec, boolean key) {
        if (!hasRegistry()) {
            throw new FormatException(Registry.notConfigured(spec.format()));
        }
        return registry(spec.format(), key);
    }
}
