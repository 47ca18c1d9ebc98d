package io.riparium.sql.format;

import io.riparium.connect.converters.ProtobufConverter;
import io.riparium.connect.converters.RegistryConverter.Registered;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.Row;
import io.riparium.sql.types.SqlType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;

/**
 * The formats AVRO, PROTOBUF and JSON_SR. A record is read with the schema that it names. A row is written
 * with the subject's latest schema, so that the topic's other consumers can read it. Writing adds a version
 * only to a schema that SQL created. With a schema ID in WITH, every row is written with that schema.
 */
final class RegistryCodec implements RowCodec {
    /** The prefix of the names of schemas that SQL creates. */
    static final String NAMESPACE = "io.riparium.sql.";

    private final Registry registry;
    private final FormatSpec spec;
    private final SqlType.Struct rowType;
    private final boolean wrapped;
    private final boolean roundsFloats;
    private final String defaultName;
    private final Map<String, Function<Row, byte[]>> writers = new ConcurrentHashMap<>();

    RegistryCodec(Registry registry, FormatSpec spec, List<Column> columns, boolean key,
            boolean roundsFloats) {
        this.registry = spec.nullable() == ProtobufConverter.Nullable.WRAPPER
                ? registry.enabling(ProtobufConverter.WRAPPER_FOR_NULLABLES)
                : registry;
        this.spec = spec;
        this.roundsFloats = roundsFloats;
        rowType = new SqlType.Struct(columns);
        wrapped = spec.wraps(columns.size(), key);
        defaultName = NAMESPACE + (key ? "Key" : "Value");
    }

    void register(String topic, boolean sink) {
        if (spec.schemaId() != null) {
            registry.register(topic, spec.schemaId());
            return;
        }
        Optional<Registered> latest = registry.latest(topic, spec.schemaFullName());
        if (latest.isEmpty() || sink && (isDerived(latest.get()) || !holdsColumns(latest.get().schema()))) {
            registry.register(topic, derivedSchema());
        }
    }

    @Override
    public byte[] write(String topic, Row row) {
        return !wrapped && row.get(0) == null ? null
                : writers.computeIfAbsent(topic, this::createWriter).apply(row);
    }

    @Override
    public Row read(String topic, byte[] bytes) {
        SchemaAndValue data = registry.read(topic, bytes);
        SqlType type = storedType(data.schema());
        Object value = new ConnectReader(roundsFloats).read(type, data.schema(), data.value());
        if (value == null) {
            return null;
        }
        return type == rowType ? new Row(((List<?>) value).toArray()) : new Row(value);
    }

    private Registered writerSchema(String topic) {
        if (spec.schemaId() != null) {
            return registry.byId(topic, spec.schemaId(), spec.schemaFullName());
        }
        return registry.latest(topic, spec.schemaFullName())
                .filter(latest -> !isDerived(latest) || holdsColumns(latest.schema()))
                .orElseGet(() -> registry.register(topic, derivedSchema()));
    }

    private Function<Row, byte[]> createWriter(String topic) {
        Registered target = writerSchema(topic);
        Schema schema = target.schema();
        SqlType type = storedType(schema);
        Function<Row, Object> data =
                row -> ConnectWriter.write(type, schema,
                        type == rowType ? Arrays.asList(row.values()) : row.get(0));

        if (spec.format() != Format.JSON_SR || isDerived(target)) {
            return data.andThen(value -> registry.write(topic, target.id(), schema, value));
        }

        // A Connect schema does not tell whether a property may be missing or may be null, so the JSON Schema
        // decides.
        Registry validating = registry.validating();
        return data.andThen(value -> {
            try {
                return validating.write(topic, target.id(), null, ConnectJson.plain(schema, value, false));
            } catch (FormatException e) {
                return validating.write(topic, target.id(), null, ConnectJson.plain(schema, value, true));
            }
        });
    }

    /** Returns the type that corresponds to a schema: the whole row, or its only column. */
    private SqlType storedType(Schema schema) {
        Column first = rowType.fields().get(0);
        if (rowType.fields().size() > 1 || schema == null || ConnectSchemas.isJsonText(schema)) {
            return wrapped ? rowType : first.type();
        } else if (schema.type() != Schema.Type.STRUCT) {
            return wrapped && schema.type() == Schema.Type.MAP ? rowType : first.type();
        }

        // Change data capture writes even a single key column as a record.
        boolean isField =
                Scalars.isScalar(first.type()) && ConnectSchemas.field(schema, first.name()) != null;
        return wrapped || isField ? rowType : first.type();
    }

    private Schema derivedSchema() {
        String name = Objects.requireNonNullElse(spec.schemaFullName(), defaultName);
        return ConnectSchemas.schema(wrapped ? rowType : rowType.fields().get(0).type(), name).build();
    }

    private boolean isDerived(Registered registered) {
        return defaultName.equals(registered.schema().name());
    }

    private boolean holdsColumns(Schema schema) {
        return ConnectSchemas.holds(schema, storedType(schema));
    }
}
