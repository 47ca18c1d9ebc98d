package io.riparium.connect.extension;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.transforms.Transformation;

/**
 * Reshapes a record so that Debezium's JDBC sink writes the row that Confluent's would. See {@link
 * JdbcSinkTranslation}.
 */
public final class JdbcSinkTransform<R extends ConnectRecord<R>> implements Transformation<R> {
    static final String KEY_MODE = "pk.mode", KEY_FIELDS = "pk.fields", FIELDS = "fields.whitelist";
    static final String DELETES = "delete.enabled", DEFAULTS = "replace.null.with.default";

    private AbstractConfig settings;

    @Override
    public ConfigDef config() {
        return new ConfigDef()
                .define(KEY_MODE, Type.STRING, "none", Importance.HIGH, "The origin of the primary key.")
                .define(KEY_FIELDS, Type.LIST, "", Importance.HIGH, "The columns of the primary key.")
                .define(FIELDS, Type.LIST, "", Importance.LOW,
                        "The other fields to write. If empty, all are written.")
                .define(DELETES, Type.BOOLEAN, false, Importance.LOW, "If false, a tombstone is an error.")
                .define(DEFAULTS, Type.BOOLEAN, true, Importance.LOW,
                        "Write a field's default value instead of null.");
    }

    @Override
    public void configure(Map<String, ?> given) {
        settings = new AbstractConfig(config(), given, false);
    }

    @Override
    public R apply(R record) {
        if (record.value() == null && !settings.getBoolean(DELETES)) {
            throw new DataException(
                    "The record is a tombstone. Set delete.enabled=true and pk.mode=record_key, "
                            + "or drop tombstones with the transform Filter.");
        }

        Struct key = hasKeyMode("record_key") ? key(record) : null;
        Struct row = record.value() == null ? null : row(record.value());
        return record.newRecord(record.topic(), record.kafkaPartition(),
                key == null ? record.keySchema() : key.schema(),
                key == null ? record.key() : key, row == null ? null : row.schema(), row, record.timestamp());
    }

    private Struct key(R record) {
        if (record.key() instanceof Struct key) return withKeyFields(key, "key");
        List<String> names = settings.getList(KEY_FIELDS);
        if (record.key() == null || record.keySchema() == null || !record.keySchema().type().isPrimitive()) {
            throw new DataException(
                    "pk.mode=record_key needs a struct or a primitive key with a schema. Check "
                            + "key.converter.");
        }
        if (names.size() != 1)
            throw new DataException("The key is primitive. Set pk.fields to the name of its one column.");
        return new Struct(SchemaBuilder.struct().field(names.get(0), record.keySchema()).build())
                .put(names.get(0), record.key());
    }

    private Struct row(Object value) {
        if (!(value instanceof Struct struct)) {
            throw new DataException("The value is not a struct with a schema. Check value.converter.");
        }

        // Debezium takes a struct with a field "op" for a change event, unless its schema has another name.
        String name = Objects.requireNonNullElse(struct.schema().name(), "Row");
        if (name.endsWith(".Envelope")) {
            throw new DataException("The value is a change event. Add the transform ExtractNewRecordState.");
        }
        if (hasKeyMode("record_value")) withKeyFields(struct, "value");

        SchemaBuilder builder = SchemaBuilder.struct().name(name);
        struct.schema().fields().stream().filter(this::isWritten)
                .forEach(field -> builder.field(field.name(), field.schema()));
        Schema schema = builder.build();

        Struct row = new Struct(schema);
        for (Field field : schema.fields()) {
            boolean usesDefault = settings.getBoolean(DEFAULTS) || !field.schema().isOptional();
            row.put(field, usesDefault ? struct.get(field.name()) : struct.getWithoutDefault(field.name()));
        }
        return row;
    }

    private boolean isWritten(Field field) {
        List<String> fields = settings.getList(FIELDS), keyFields = settings.getList(KEY_FIELDS);
        return fields.isEmpty() || fields.contains(field.name())
                || hasKeyMode("record_value") && (keyFields.isEmpty() || keyFields.contains(field.name()));
    }

    /** Debezium ignores a missing key field, and would then update or delete too many rows. */
    private Struct withKeyFields(Struct struct, String part) {
        for (String name : settings.getList(KEY_FIELDS)) {
            if (struct.schema().field(name) == null) {
                throw new DataException(
                        "The record's " + part + " has no field " + name + ". Check pk.fields.");
            }
        }
        return struct;
    }

    private boolean hasKeyMode(String mode) {
        return settings.getString(KEY_MODE).equalsIgnoreCase(mode);
    }

    @Override
    public void close() {}
}
