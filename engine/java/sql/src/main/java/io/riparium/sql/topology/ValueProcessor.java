package io.riparium.sql.topology;

import io.riparium.sql.types.Row;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorContext;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.InternalFixedKeyRecordFactory;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.api.RecordMetadata;
import org.apache.kafka.streams.processor.internals.InternalProcessorContext;

/**
 * Runs an action for each record of one task. It keeps the key, so Kafka Streams does not repartition after
 * it.
 */
final class ValueProcessor<I, O> extends ContextualFixedKeyProcessor<Row, I, O> {
    /** Handles a record, and passes results on with {@link ValueProcessor#forward}. */
    interface Action<I, O> {
        void run(FixedKeyRecord<Row, I> record, ValueProcessor<I, O> task);
    }

    /**
     * The end of the year 9999. A later time is in another unit than milliseconds, and would close every
     * window.
     */
    private static final long MAX_WINDOW_TIME = 253_402_300_799_999L;

    private final QueryDiagnostics diagnostics;
    private final Action<I, O> action;
    private RowEvaluator rows;
    private QueryDiagnostics.ClockId clockId;
    private TaskClock clock;
    /** The name of the clock in the metadata that Kafka Streams commits with the offsets. */
    private String clockKey;

    ValueProcessor(QueryDiagnostics diagnostics, Action<I, O> action) {
        this.diagnostics = diagnostics;
        this.action = action;
    }

    @Override
    public void init(FixedKeyProcessorContext<Row, O> context) {
        super.init(context);
        rows = new RowEvaluator(context, diagnostics);
    }

    @Override
    public void process(FixedKeyRecord<Row, I> record) {
        action.run(record, this);
    }

    @Override
    public void close() {
        if (clock != null) {
            diagnostics.clocks.remove(clockId, clock);
            clock = null;
        }
    }

    void forward(FixedKeyRecord<Row, I> record, O value) {
        context().forward(record.withValue(value));
    }

    RowEvaluator rows() {
        return rows;
    }

    int partition() {
        return context().taskId().partition();
    }

    RecordMetadata metadata() {
        return context().recordMetadata().orElseThrow();
    }

    /** Returns the clock that the task's processors of this stage share. */
    TaskClock clock(int stage) {
        if (clock == null) {
            clockId = new QueryDiagnostics.ClockId(stage, context().taskId());
            clock = diagnostics.clocks.computeIfAbsent(clockId, id -> new TaskClock());
            clockKey = "stream-time-" + stage;
            Long committed = internals().processorMetadataForKey(clockKey);
            clock.advance(committed == null ? -1 : committed);
        }
        return clock;
    }

    /** Returns the stage's stream time after a row with this time. It survives restarts and rebalances. */
    long advanceStreamTime(int stage, long time) {
        long streamTime = clock(stage).advance(time);
        internals().addProcessorMetadataKeyValue(clockKey, streamTime);
        return streamTime;
    }

    /**
     * The first call forwards a tick at the committed stream time. Kafka Streams' aggregations forget theirs
     * in a restart, and would reopen a closed window for a late row.
     */
    void restoreStreamTime(int stage, Row key, O tick) {
        long committed = clock == null ? clock(stage).advance(-1) : -1;
        if (committed >= 0) {
            context().forward(InternalFixedKeyRecordFactory.create(new Record<>(key, tick, committed)));
        }
    }

    private InternalProcessorContext<?, ?> internals() {
        return (InternalProcessorContext<?, ?>) context();
    }

    /** Returns false, and counts the row, if its time cannot be put into a window. */
    boolean checkWindowTime(long time, Row row) {
        if (time > MAX_WINDOW_TIME) {
            rows.drop(DropReason.INVALID_TIMESTAMP, row,
                    () -> "The time " + time + " is not in milliseconds since 1970.");
        }
        return time <= MAX_WINDOW_TIME;
    }
}
