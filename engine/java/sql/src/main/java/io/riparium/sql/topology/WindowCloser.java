package io.riparium.sql.topology;

import io.riparium.sql.plan.WindowSpec;
import io.riparium.sql.types.Row;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorContext;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/**
 * Keeps EMIT FINAL from losing windows. Kafka Streams stores a row before it emits the windows that the row
 * closes, so a jump of stream time beyond the retention expires them unseen. Before such a row, this
 * processor sends a tick that closes all open windows. The aggregator must give the tick a null state, so
 * that nothing is stored for it.
 */
final class WindowCloser<V> extends ContextualFixedKeyProcessor<Row, V, V> {
    private static final String STORE = "stream-time";

    private final long lifetime;
    private final V tick;
    private KeyValueStore<String, Long> store;
    /** Less than one lifetime behind stream time, so that it is rarely written. Null before the first row. */
    private Long checkpoint;

    private WindowCloser(WindowSpec window, V tick) {
        lifetime = lifetime(window);
        this.tick = tick;
    }

    static <V> KStream<Row, V> insert(BuildContext context, KStream<Row, V> input, WindowSpec window,
            V tick) {
        var builder = Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore(STORE), Serdes.String(),
                Serdes.Long());
        context.builder.addStateStore(context.durable ? builder : builder.withLoggingDisabled());
        return input.processValues(() -> new WindowCloser<>(window, tick), Named.as("close-windows"), STORE);
    }

    /**
     * An open window starts at most one lifetime before the checkpoint, and the tick comes two lifetimes
     * after it.
     */
    static long retention(WindowSpec window) {
        return Math.max(window.retention(), 3 * lifetime(window) + 1);
    }

    /** After this much stream time, every window that is open now has closed. */
    private static long lifetime(WindowSpec window) {
        return window.size() + window.grace() + 1;
    }

    @Override
    public void init(FixedKeyProcessorContext<Row, V> context) {
        super.init(context);
        store = context.getStateStore(STORE);
        checkpoint = store.get(STORE);
    }

    @Override
    public void process(FixedKeyRecord<Row, V> record) {
        long time = record.timestamp();
        if (checkpoint != null && time > checkpoint + 2 * lifetime) {
            // The tick is more than one window after every stored row, so it touches no state of the key that
            // it borrows.
            context().forward(record.withValue(tick).withTimestamp(checkpoint + 2 * lifetime));
        }

        if (checkpoint == null || time >= checkpoint + lifetime) {
            checkpoint = time;
            store.put(STORE, checkpoint);
        }

        context().forward(record);
    }
}
