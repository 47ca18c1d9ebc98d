package io.riparium.sql.topology;

import io.riparium.sql.plan.WindowSpec;
import io.riparium.sql.types.Row;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.SessionStore;

/**
 * Keeps EMIT FINAL from counting rows twice. Kafka Streams merges a late row with every stored session near
 * it, also with one that it has emitted, and then emits the merged session too. This processor takes the
 * closed sessions out of the store while the row is aggregated. They return afterwards, for pull queries.
 */
final class ClosedSessions<V> extends ContextualFixedKeyProcessor<Row, V, V> {
    private static final String NAME = "closed-sessions";

    private final WindowSpec window;
    /** After a restart, the first record is a tick at the committed stream time. */
    private long streamTime;

    private ClosedSessions(WindowSpec window) {
        this.window = window;
    }

    static <V> KStream<Row, V> insert(BuildContext context, KStream<Row, V> input, WindowSpec window) {
        context.connectLater(NAME, AggregateBuilder.STORE);
        return input.processValues(() -> new ClosedSessions<V>(window), Named.as(NAME));
    }

    @Override
    public void process(FixedKeyRecord<Row, V> record) {
        long time = record.timestamp();
        streamTime = Math.max(streamTime, time);
        if (time >= streamTime - window.grace()) {
            context().forward(record); // No closed session is within the gap.
            return;
        }

        SessionStore<Row, Object> store = context().getStateStore(AggregateBuilder.STORE);
        List<KeyValue<Windowed<Row>, Object>> closed = new ArrayList<>();
        try (KeyValueIterator<Windowed<Row>, Object> near =
                store.findSessions(record.key(), time - window.size(), time + window.size())) {
            near.forEachRemaining(closed::add);
        }
        closed.removeIf(session -> session.key.window().end() + window.size() + window.grace() >= streamTime);

        closed.forEach(session -> store.remove(session.key));
        try {
            context().forward(record);
        } finally {
            closed.forEach(session -> store.put(session.key, session.value));
        }
    }
}
