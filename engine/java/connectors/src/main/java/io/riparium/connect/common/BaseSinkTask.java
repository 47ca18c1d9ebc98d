package io.riparium.connect.common;

import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * Gives a sink task retries, the dead letter queue and a notice. Connect does the waiting between retries, so
 * the task stays in its consumer group and can be stopped. Everything runs on the task's thread.
 */
public abstract class BaseSinkTask extends SinkTask {
    private static final long MAX_BACKOFF_MS = 30_000;
    private static final long MAX_SLEEP_MS = 250;

    /** The backoff doubles with each retry. A negative {@code maxRetries} means no limit. */
    public record RetryPolicy(int maxRetries, long backoffMs) {}

    protected Settings settings;
    private final Options options;
    private final TaskNotice notice = new TaskNotice();
    /** After a RetriableException, Connect delivers the same objects again. */
    private final Set<SinkRecord> completed = Collections.newSetFromMap(new IdentityHashMap<>());
    private UnaryOperator<String> topicIds = topic -> "";
    private BiPredicate<String, String> deletedTopics = (topic, id) -> false;
    private BooleanSupplier topicRefresh = () -> true;
    private int retries;
    private RetriableException lastError;
    private long retryDueMs;

    protected BaseSinkTask(Options options) {
        this.options = options;
    }

    /** Prepares the task from {@code settings}. */
    protected abstract void configure();

    protected abstract RetryPolicy retryPolicy();

    /**
     * Completes or rejects each record, or throws RetriableException to be called again with the remaining
     * ones.
     */
    protected abstract void write(List<SinkRecord> records);

    /** Returns the notice to show while nothing fails, or null. */
    protected String status() {
        return null;
    }

    @Override
    public String version() {
        return Settings.VERSION;
    }

    @Override
    public final void start(Map<String, String> config) {
        settings = options.parse(config);
        configure();
        notice.register(settings);
    }

    @Override
    public final void put(Collection<SinkRecord> records) {
        if (lastError != null) awaitRetry();
        try {
            write(records.stream().filter(record -> !completed.contains(record)).toList());
        } catch (RetriableException e) {
            RetryPolicy policy = retryPolicy();
            if (isLastAttempt()) {
                throw new ConnectException(e.getMessage() + " Then restart the task: its " + retries
                        + " retries are used up.");
            }

            double backoffMs = Math.min(policy.backoffMs * Math.pow(2, retries++), MAX_BACKOFF_MS);
            long delayMs = Math.max(policy.backoffMs, (long) backoffMs);
            context.timeout(delayMs);
            retryDueMs = Time.SYSTEM.hiResClockMs() + delayMs;

            lastError = e;
            notice.set("Retry " + retries + ": " + e.getMessage());
            throw e;
        }

        completed.clear();
        retries = 0;
        notice.set(status());
    }

    @Override
    public void stop() {
        notice.unregister();
    }

    /** Riparium's worker calls this before start(), because Connect's API has no topic IDs. */
    public final void trackTopics(UnaryOperator<String> ids, BiPredicate<String, String> isDeleted,
            BooleanSupplier refresh) {
        topicIds = ids;
        deletedTopics = isDeleted;
        topicRefresh = refresh;
    }

    /** Tells a re-created topic from its predecessor. It is empty for brokers before Kafka 2.8. */
    protected final String topicId(SinkRecord record) {
        return topicIds.apply(record.originalTopic());
    }

    /** Whether the records that came with this topicId() can no longer be read again. */
    protected final boolean isDeleted(String topic, String id) {
        return deletedTopics.test(topic, id);
    }

    /** Brings isDeleted() up to date, which can take seconds. Returns false if no broker responded. */
    protected final boolean refreshTopics() {
        return topicRefresh.getAsBoolean();
    }

    /** Whether a RetriableException would now fail the task. */
    protected final boolean isLastAttempt() {
        return retries == retryPolicy().maxRetries;
    }

    protected final void complete(SinkRecord record) {
        completed.add(record);
        retries = 0;
    }

    /** Sends a record to the errant record reporter (KIP-610), or fails the task if there is none. */
    protected final void reject(SinkRecord record, String reason) {
        String message = "Cannot write the record at topic " + record.originalTopic() + ", partition "
                + record.originalKafkaPartition() + ", offset " + record.originalKafkaOffset() + ". "
                + reason;
        ErrantRecordReporter reporter = context.errantRecordReporter();
        if (reporter == null) {
            throw new DataException(message
                    + " To skip such records, set errors.tolerance=all and "
                    + "errors.deadletterqueue.topic.name.");
        }

        reporter.report(record, new DataException(message));
        complete(record);
    }

    /** Connect ends its wait at every offset commit (WorkerSinkTask.poll), which must not use up a retry. */
    private void awaitRetry() {
        long remainingMs = retryDueMs - Time.SYSTEM.hiResClockMs();
        if (remainingMs > MAX_SLEEP_MS) {
            context.timeout(remainingMs);
            throw lastError;
        }
        if (remainingMs > 0) Time.SYSTEM.sleep(remainingMs);
        lastError = null;
    }
}
