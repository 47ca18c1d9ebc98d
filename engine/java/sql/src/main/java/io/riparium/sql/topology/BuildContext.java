package io.riparium.sql.topology;

import io.riparium.sql.catalog.KeyWindow;
import io.riparium.sql.format.InternalSerde;
import io.riparium.sql.format.SerdeFactory;
import io.riparium.sql.plan.Planner;
import io.riparium.sql.plan.QueryPlan;
import io.riparium.sql.types.Row;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.DslStoreFormat;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.DslKeyValueParams;
import org.apache.kafka.streams.state.DslStoreSuppliers;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueStore;

/** What the parts of one topology share: serdes, the settings of stores and the diagnostics. */
final class BuildContext {
    /** The default of max.request.size, and just below that of max.message.bytes. */
    private static final int DEFAULT_MAX_SIZE = 1024 * 1024;
    private static final int BATCH_OVERHEAD = 128;
    private static final String MAX_INTERNAL_SIZE =
            StreamsConfig.topicPrefix(TopicConfig.MAX_MESSAGE_BYTES_CONFIG);

    final StreamsBuilder builder;
    final SerdeFactory serdes;
    final QueryDiagnostics diagnostics;
    /** Whether stores have changelogs. The state of a push query ends with it. */
    final boolean durable;
    final int maxRequestSize;
    /** The limit for the key, value and headers of a record of an internal topic together. */
    final int maxRecordSize;
    final int maxValueSize;
    /** The serde of values in stores and internal topics. */
    final Serde<Row> values;
    final Placement placement;

    private final DslStoreSuppliers storeSuppliers;
    private final Map<String, String> storesByProcessor = new HashMap<>();
    private final boolean cached;
    private final long windowRetentionMs;

    BuildContext(QueryPlan plan, SerdeFactory serdes, QueryDiagnostics diagnostics, StreamsConfig config,
            SourceTopics topics, int stateVersion, boolean durable) {
        this.serdes = stateVersion == Planner.OLDEST_VERSION ? serdes.roundingFloats() : serdes;
        this.diagnostics = diagnostics;
        this.durable = durable;
        diagnostics.skipsUnwritableRows = "false".equalsIgnoreCase(
                String.valueOf(config.originals().get(QueryDiagnostics.FAIL_ON_PRODUCTION_ERROR)));
        windowRetentionMs = WindowExpirer.retentionMs(plan);
        builder = new StreamsBuilder(new TopologyConfig(config));
        storeSuppliers =
                config.getConfiguredInstance(StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
                        DslStoreSuppliers.class);
        cached = number(config, 0, StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG,
                "cache.max.bytes.buffering") > 0;

        String maxSize = ProducerConfig.MAX_REQUEST_SIZE_CONFIG;
        maxRequestSize =
                (int) number(config, DEFAULT_MAX_SIZE, StreamsConfig.producerPrefix(maxSize), maxSize);
        maxRecordSize = recordLimit(maxRequestSize, number(config, DEFAULT_MAX_SIZE, MAX_INTERNAL_SIZE));
        maxValueSize = maxRecordSize - maxRecordSize / 8;
        values = bounded(maxValueSize);
        placement = new Placement(this, plan, topics, stateVersion);
    }

    /** Gives a processor the store of a later step, which the DSL cannot do. */
    void connectLater(String processor, String store) {
        storesByProcessor.put(processor, store);
    }

    Topology build() {
        Topology topology = builder.build();
        storesByProcessor.forEach(topology::connectProcessorAndStateStores);
        return topology;
    }

    static int recordLimit(int maxRequestSize, long maxMessageBytes) {
        return (int) Math.min(maxRequestSize, maxMessageBytes) - BATCH_OVERHEAD;
    }

    /** Returns the row in the internal format, or throws RowTooLargeException. */
    static byte[] serializeWithin(Row row, int limit) {
        byte[] bytes = InternalSerde.ROW.serializer().serialize(null, row);
        if (bytes != null && bytes.length > limit) {
            throw new RowTooLargeException(bytes.length, limit, MAX_INTERNAL_SIZE + " in a new query");
        }
        return bytes;
    }

    /** Returns the serde of keys in stores and internal topics. The window may be null. */
    Serde<Row> keys(KeyWindow window) {
        Serde<Row> columns = bounded(maxRecordSize / 16);
        return window == null ? columns : new KeyCodec(columns, window).serde();
    }

    <S extends StateStore> Materialized<Row, Row, S> store(String name, KeyWindow window) {
        Materialized<Row, Row, S> store =
                Materialized.<Row, Row, S>as(name).withKeySerde(keys(window)).withValueSerde(values);
        store = cached ? store : store.withCachingDisabled();
        return durable ? store : store.withLoggingDisabled();
    }

    /** Returns a store for a processor. Like the DSL's stores, it must stay off the disk if so configured. */
    KeyValueBytesStoreSupplier keyValueStore(String name) {
        return storeSuppliers.keyValueStore(new DslKeyValueParams(name, DslStoreFormat.PLAIN));
    }

    KTable<Row, Row> table(KStream<Row, Row> changes, String name, KeyWindow window) {
        Materialized<Row, Row, KeyValueStore<Bytes, byte[]>> store = store(name, window);
        if (window == null || windowRetentionMs == Long.MAX_VALUE) {
            return changes.toTable(Named.as(name + "-table"), store);
        }

        // A cache would pass the removal of a window on as a tombstone.
        KTable<Row, Row> table = changes.toTable(Named.as(name + "-table"), store.withCachingDisabled());
        table.toStream(Named.as(name + "-windows"))
                .processValues(() -> new WindowExpirer(name, windowRetentionMs), Named.as(name + "-expire"),
                        name);
        return table;
    }

    Repartitioned<Row, Row> repartitioned(String name, KeyWindow window) {
        return Repartitioned.with(keys(window), values).withName(name);
    }

    <I, O> KStream<Row, O> process(KStream<Row, I> input, String name, ValueProcessor.Action<I, O> action) {
        return input.processValues(() -> new ValueProcessor<I, O>(diagnostics, action), Named.as(name));
    }

    /** Maps whole records. A null result drops the record. */
    <K, V> KStream<K, V> map(KStream<Row, Row> input, String name,
            BiFunction<Record<Row, Row>, RowEvaluator, Record<K, V>> mapper) {
        return input.process(() -> new ContextualProcessor<Row, Row, K, V>() {
            @Override
            public void process(Record<Row, Row> record) {
                Record<K, V> result = mapper.apply(record, new RowEvaluator(context(), diagnostics));
                if (result != null) {
                    context().forward(result);
                }
            }
        }, Named.as(name));
    }

    private static Serde<Row> bounded(int limit) {
        return Serdes.serdeFrom((topic, row) -> serializeWithin(row, limit),
                InternalSerde.ROW.deserializer());
    }

    /** Returns the first of these properties that is set. */
    private static long number(StreamsConfig config, long defaultValue, String... names) {
        return Arrays.stream(names).map(config.originals()::get).filter(Objects::nonNull).findFirst()
                .map(value -> Long.parseLong(value.toString().trim())).orElse(defaultValue);
    }
}
