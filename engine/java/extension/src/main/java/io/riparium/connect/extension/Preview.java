package io.riparium.connect.extension;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.HeaderConverter;
import org.apache.kafka.connect.transforms.Transformation;
import org.apache.kafka.connect.transforms.predicates.Predicate;

/**
 * Passes records through a connector's converters and transforms. The converters only deserialize, also for a
 * source connector, so no schema is registered. One thread.
 */
final class Preview<R extends ConnectRecord<R>> {
    record Header(String key, byte[] value) {}

    record Input(int partition, long offset, Long timestamp, byte[] key, byte[] value,
            List<Header> headers) {}

    /** A record after one step. Key and value are JSON text, and null after a drop or an error. */
    record Stage(String name, String topic, String key, String value, boolean dropped, String error) {}

    private final PreviewPlugins plugins;
    private final Function<SinkRecord, R> toTaskRecord;
    private final Converter keyConverter, valueConverter;
    private final HeaderConverter headerConverter;
    private final Map<String, UnaryOperator<R>> transforms = new LinkedHashMap<>();

    private Preview(PreviewPlugins plugins, Function<SinkRecord, R> toTaskRecord) {
        this.plugins = plugins;
        this.toTaskRecord = toTaskRecord;

        keyConverter =
                plugins.create("key.converter", "key.converter.",
                        (converter, settings) -> converter.configure(settings, true));
        valueConverter = plugins.create("value.converter", "value.converter.",
                (converter, settings) -> converter.configure(settings, false));
        headerConverter = plugins.create("header.converter", "header.converter.", (converter, settings) -> {
            settings.put("converter.type", "header");
            converter.configure(settings);
        });

        Translation.split(plugins.setting("transforms"))
                .forEach(alias -> transforms.put(alias, transform("transforms." + alias + ".")));
    }

    static Preview<?> create(PreviewPlugins plugins) {
        if (!plugins.isSource()) {
            return new Preview<SinkRecord>(plugins, record -> record);
        }
        return new Preview<SourceRecord>(plugins,
                record -> new SourceRecord(Map.of(), Map.of(), record.topic(), record.kafkaPartition(),
                        record.keySchema(), record.key(), record.valueSchema(), record.value(),
                        record.timestamp(),
                        record.headers()));
    }

    static String describe(Throwable error) {
        return TaskErrorAppender.describe(Objects.requireNonNullElse(error.getMessage(), error.toString()),
                error.getCause());
    }

    /** Returns the stages up to the first error or drop. */
    List<Stage> run(String topic, Input input) {
        List<Stage> stages = new ArrayList<>();
        R record = step(stages, "converter", topic, () -> toTaskRecord.apply(convert(topic, input)));

        for (Map.Entry<String, UnaryOperator<R>> transform : transforms.entrySet()) {
            if (record == null) {
                break;
            }
            R previous = record;
            record = step(stages, transform.getKey(), previous.topic(),
                    () -> transform.getValue().apply(previous));
        }

        return stages;
    }

    private R step(List<Stage> stages, String name, String topic, Supplier<R> operation) {
        try {
            R record = operation.get();
            stages.add(record == null ? new Stage(name, topic, null, null, true, null)
                    : new Stage(name, record.topic(), json(record.key()).toString(),
                            json(record.value()).toString(), false,
                            null));
            return record;
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            stages.add(new Stage(name, topic, null, null, false, describe(e)));
            return null;
        }
    }

    private SinkRecord convert(String topic, Input input) {
        RecordHeaders rawHeaders = new RecordHeaders();
        ConnectHeaders headers = new ConnectHeaders();
        for (Header header : Objects.requireNonNullElse(input.headers(), List.<Header>of())) {
            rawHeaders.add(header.key(), header.value());
            headers.add(header.key(),
                    plugins.call(headerConverter,
                            () -> headerConverter.toConnectHeader(topic, header.key(), header.value())));
        }

        SchemaAndValue key = deserialize("key", keyConverter,
                () -> keyConverter.toConnectData(topic, rawHeaders, input.key()));
        SchemaAndValue value =
                deserialize("value", valueConverter,
                        () -> valueConverter.toConnectData(topic, rawHeaders, input.value()));

        Long timestamp = input.timestamp() == null || input.timestamp() < 0 ? null : input.timestamp();
        return new SinkRecord(topic, input.partition(), key.schema(), key.value(), value.schema(),
                value.value(), input.offset(),
                timestamp, TimestampType.CREATE_TIME, headers);
    }

    private SchemaAndValue deserialize(String part, Converter converter, Supplier<SchemaAndValue> operation) {
        try {
            return plugins.call(converter, operation);
        } catch (RuntimeException e) {
            throw new DataException(part + ".converter: " + e.getMessage(), e.getCause());
        }
    }

    /** Source: KIP-585 (predicates). */
    private UnaryOperator<R> transform(String prefix) {
        Transformation<R> transform = plugins.create(prefix + "type", prefix, (created, settings) -> {
            settings.keySet().removeAll(Set.of("predicate", "negate"));
            created.configure(settings);
        });
        UnaryOperator<R> apply = record -> plugins.call(transform, () -> transform.apply(record));
        if (plugins.setting(prefix + "predicate").isEmpty()) {
            return apply;
        }

        String predicatePrefix = "predicates." + plugins.setting(prefix + "predicate") + ".";
        Predicate<R> predicate =
                plugins.create(predicatePrefix + "type", predicatePrefix, Predicate::configure);
        boolean negate = Boolean.parseBoolean(plugins.setting(prefix + "negate"));
        return record -> plugins.call(predicate, () -> predicate.test(record)) != negate ? apply.apply(record)
                : record;
    }

    /**
     * Unlike JsonConverter, this accepts any value that a transform returns, such as a date without a schema.
     */
    private static JsonNode json(Object value) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        ObjectNode object = nodes.objectNode();

        if (value instanceof Struct struct) {
            struct.schema().fields()
                    .forEach(field -> object.set(field.name(), json(struct.getWithoutDefault(field.name()))));
            return object;
        } else if (value instanceof Map<?, ?> map) {
            map.forEach((key, member) -> object.set(String.valueOf(key), json(member)));
            return object;
        } else if (value instanceof Collection<?> items) {
            return nodes.arrayNode().addAll(items.stream().map(Preview::json).toList());
        } else if (value instanceof java.util.Date date) {
            return nodes.textNode(Instant.ofEpochMilli(date.getTime()).toString());
        }
        return nodes.pojoNode(value);
    }
}
