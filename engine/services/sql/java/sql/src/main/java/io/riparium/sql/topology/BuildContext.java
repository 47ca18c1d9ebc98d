package io.riparium.sql.topology;

import io.riparium.sql.catalog.KeyWindow;
import io.riparium.sql.format.InternalSerde;
import io.riparium.sql.format.SerdeFactory;
import io.riparium.sql.types.Row;
import java.util.Map;
import java.util.function.BiFunction;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;

/** What the parts of one topology share: serdes, the settings of stores and the diagnostics. */
final class BuildContext {
    private static final int DEFAULT_MAX_REQUEST_SIZE = 1024 * 1024;
    private static final int BATCH_OVERHEAD = 128;

    final StreamsBuilder builder;
    final SerdeFactory serdes;
    final QueryDiagnostics diagnostics;
    /** Whether stores have changelogs. The state of a push query ends with it. */
    final boolean durable;
    final int maxRecordSize;
    /** The serde of values in stores and internal topics. */
    final Serde<Row> values;

    private final boolean cached;

    BuildContext(SerdeFactory serdes, QueryDiagnostics diagnostics, StreamsConfig config, boolean durable) {
        this.serdes = serdes;
        this.diagnostics = diagnostics;
        this.durable = durable;
        builder = new StreamsBuilder(new TopologyConfig(config));
        cached = number(config, StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, "cache.max.bytes.buffering", 0) > 0;
        String maxSize = ProducerConfig.MAX_REQUEST_SIZE_CONFIG;
        maxRecordSize = (int) number(config, StreamsConfig.producerPrefix(maxSize), maxSize, DEFAULT_MAX_REQUEST_SIZE)
                - BATCH_OVERHEAD;
        values = bounded(maxRecordSize - maxRecordSize / 8);
    }

    /** Returns the serde of keys in stores and internal topics. The window may be null. */
    Serde<Row> keys(KeyWindow window) {
        Serde<Row> columns = bounded(maxRecordSize / 16);
        return window == null ? columns : new KeyCodec(columns, window).serde();
    }

    <S extends StateStore> Materialized<Row, Row, S> store(String name, KeyWindow window) {
        Materialized<Row, Row, S> store = Materialized.<Row, Row, S>as(name).withKeySerde(keys(window)).withValueSerde(values);
        store = cached ? store : store.withCachingDisabled();
        return durable ? store : store.withLoggingDisabled();
    }

    KTable<Row, Row> table(KStream<Row, Row> changes, String name, KeyWindow window) {
        return changes.toTable(Named.as(name + "-table"), store(name, window));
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
        Serializer<Row> serializer = InternalSerde.ROW.serializer();
        return Serdes.serdeFrom((topic, row) -> {
            byte[] bytes = serializer.serialize(topic, row);
            if (bytes != null && bytes.length > limit) {
                throw new RowTooLargeException(bytes.length, limit);
            }
            return bytes;
        }, InternalSerde.ROW.deserializer());
    }

    private static long number(StreamsConfig config, String name, String fallbackName, long defaultValue) {
        Map<String, Object> given = config.originals();
        return Long.parseLong(given.getOrDefault(name, given.getOrDefault(fallbackName, defaultValue)).toString().trim());
    }
}
