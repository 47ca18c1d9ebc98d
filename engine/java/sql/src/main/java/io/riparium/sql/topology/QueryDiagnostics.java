package io.riparium.sql.topology;

import io.riparium.sql.topology.ProcessingError.Type;
import io.riparium.sql.types.RefusalException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What one query has read, written and dropped on this server. Any thread. */
public final class QueryDiagnostics {
    /** The property that decides whether a row that cannot be written stops the query, or is skipped. */
    public static final String FAIL_ON_PRODUCTION_ERROR = "ksql.fail.on.production.error";
    /** The Kafka Streams property through which the exception handlers get this object. */
    static final String PROPERTY = "riparium.sql.diagnostics";

    private static final Logger LOG = LoggerFactory.getLogger(QueryDiagnostics.class);
    private static final long EXAMPLE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_EXAMPLE_LENGTH = 600;

    private static final class Counter {
        final LongAdder count = new LongAdder();
        volatile String example;
        volatile long exampleTime;
    }

    /** Stage 0 is the scans. Each windowed step has a higher stage than the steps before it. */
    record ClockId(int stage, TaskId task) {}

    final LongAdder read = new LongAdder();
    final LongAdder written = new LongAdder();
    final Map<ClockId, TaskClock> clocks = new ConcurrentHashMap<>();

    volatile boolean skipsUnwritableRows;

    private final String queryId;
    private final Consumer<Supplier<ProcessingError>> processingLog;
    private final LongSupplier nanoTime;
    private final Map<DropReason, Counter> counters = new EnumMap<>(DropReason.class);

    public QueryDiagnostics(String queryId) {
        this(queryId, error -> {});
    }

    /** The processing log must not block. It need not build an entry that it has no room for. */
    public QueryDiagnostics(String queryId, Consumer<Supplier<ProcessingError>> processingLog) {
        this(queryId, processingLog, System::nanoTime);
    }

    QueryDiagnostics(String queryId, Consumer<Supplier<ProcessingError>> processingLog,
            LongSupplier nanoTime) {
        this.queryId = queryId;
        this.nanoTime = nanoTime;
        this.processingLog = processingLog;
        for (DropReason reason : DropReason.values()) {
            counters.put(reason, new Counter());
        }
    }

    /** Returns the properties that the query's Kafka Streams instance must have. */
    public Map<String, Object> streamsConfig() {
        return Map.of(PROPERTY, this,
                StreamsConfig.DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG, RecordErrorHandler.class,
                StreamsConfig.PROCESSING_EXCEPTION_HANDLER_CLASS_CONFIG, RecordErrorHandler.class,
                StreamsConfig.PRODUCTION_EXCEPTION_HANDLER_CLASS_CONFIG, WriteErrorHandler.class,
                // By default, a window that closes within a second of the last one is not emitted until
                // another row arrives.
                StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_WINDOWED_AGGREGATION, 0L,
                StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_OUTER_JOIN_SPURIOUS_RESULTS_FIX, 0L);
    }

    public long rowsIn() {
        return read.sum();
    }

    public long rowsOut() {
        return written.sum();
    }

    /** Returns the reasons that have occurred. */
    public List<Drop> drops() {
        return counters.entrySet().stream().filter(entry -> entry.getValue().example != null)
                .map(entry -> new Drop(entry.getKey(), entry.getValue().count.sum(),
                        entry.getValue().example))
                .toList();
    }

    /**
     * Returns the times of the last windowed step, or else of the scans, for each partition that has had a
     * row.
     */
    public List<TaskTime> tasks() {
        int stage = clocks.keySet().stream().mapToInt(ClockId::stage).max().orElse(0);

        Map<Integer, TaskTime> times = new TreeMap<>();
        clocks.forEach((id, clock) -> {
            TaskTime time = clock.snapshot(id.task().partition());
            if (id.stage() == stage && time.streamTimeMs() >= 0) {
                times.merge(time.partition(), time, (a, b) -> a.streamTimeMs() > b.streamTimeMs() ? a : b);
            }
        });

        return List.copyOf(times.values());
    }

    public void log(Supplier<ProcessingError> error) {
        processingLog.accept(error);
    }

    /** Counts and logs a source's record that is unreadable or has no valid time. */
    void skip(DropReason reason, ConsumerRecord<?, ?> record, Exception error) {
        drop(reason, () -> Examples.of(record, error));
        boolean inKey = error instanceof KeyCodec.UnreadableKeyException;
        log(() -> new ProcessingError(
                reason == DropReason.UNREADABLE_RECORD ? Type.DESERIALIZATION : Type.RECORD_PROCESSING,
                Examples.position(record.topic(), record.partition(), record.offset())
                        + Examples.message(error),
                error,
                inKey ? record.key() : record.value(), record.topic(), inKey));
    }

    void refuse(String message, Throwable error) {
        refuse(ProcessingError.of(Type.PRODUCTION, message, error, null), message);
    }

    /**
     * Counts and logs a row that is too large, or that its topic refuses. Throws RefusalException unless the
     * query skips such rows.
     */
    void refuse(ProcessingError entry, String message) {
        drop(DropReason.UNWRITABLE_ROW, () -> message);
        log(() -> entry);
        if (!skipsUnwritableRows) {
            throw new RefusalException(
                    Examples.shorten(message, MAX_EXAMPLE_LENGTH) + " To skip such rows, set "
                            + FAIL_ON_PRODUCTION_ERROR
                            + " to false. A persistent query takes it with CREATE OR REPLACE.");
        }
    }

    /** Counts a row. The example is built and logged at most once in an interval. */
    void drop(DropReason reason, Supplier<String> example) {
        Counter counter = counters.get(reason);
        counter.count.increment();

        long now = nanoTime.getAsLong();
        if (counter.example != null && now - counter.exampleTime < EXAMPLE_INTERVAL_NS) {
            return;
        }

        counter.exampleTime = now;
        counter.example = Examples.shorten(example.get(), MAX_EXAMPLE_LENGTH);
        if (reason.isProblem()) {
            LOG.warn("{}: {} ({} so far): {}", queryId, reason, counter.count.sum(), counter.example);
        }
    }
}
