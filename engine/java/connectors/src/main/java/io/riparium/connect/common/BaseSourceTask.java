package io.riparium.connect.common;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.slf4j.LoggerFactory;

/**
 * Discovers a connector's inputs, polls those of this task in turn, and retries transient errors without
 * limit.
 */
public abstract class BaseSourceTask extends SourceTask {
    /** Connect can pause or stop a task only between polls. */
    private static final long MAX_SLEEP_MS = 250;

    private static final class Input {
        SourceReader reader;
        long dueMs = nowMs();
    }

    /** The delay between discoveries, and after a transient error. */
    public record Intervals(long discoveryMs, long retryMs) {}

    protected Settings settings;
    private final Options options;
    private final TaskNotice notice = new TaskNotice();
    private final Map<String, Input> inputs = new TreeMap<>();
    private Intervals intervals;
    private String warning;
    private long discoveryDueMs = nowMs();
    private long retryDueMs = nowMs();

    protected BaseSourceTask(Options options) {
        this.options = options;
    }

    /** Prepares the task from {@code settings}. */
    protected abstract Intervals configure();

    /** Returns the names of the inputs of all tasks. */
    protected abstract List<String> discover();

    protected abstract SourceReader open(String input);

    /** Releases what {@link #configure} created, even if it failed. */
    protected void release() {}

    /** Converts a client library's error into one with the fix. */
    protected RuntimeException explain(RuntimeException error) {
        return error;
    }

    /** Returns the notice to show while nothing fails, or null. */
    protected String status() {
        return warning;
    }

    /** Logs a warning, and makes it the notice until the task stops. */
    protected final void warn(String text) {
        LoggerFactory.getLogger(getClass()).warn(text);
        warning = text;
    }

    @Override
    public String version() {
        return Settings.VERSION;
    }

    @Override
    public final void start(Map<String, String> config) {
        settings = options.parse(config);
        intervals = configure();
        notice.register(settings);
    }

    @Override
    public final List<SourceRecord> poll() throws InterruptedException {
        if (!sleepUntil(retryDueMs)) return null;

        try {
            if (nowMs() >= discoveryDueMs) refreshInputs();
            var next =
                    inputs.entrySet().stream().min(Comparator.comparingLong(each -> each.getValue().dueMs));
            boolean isDue = sleepUntil(next.map(each -> each.getValue().dueMs).orElse(discoveryDueMs));
            var records = isDue && next.isPresent() ? read(next.get().getKey(), next.get().getValue()) : null;

            notice.set(status());
            return records;
        } catch (RuntimeException e) {
            RuntimeException error = explain(e);
            if (error instanceof RetriableException) notice.set("Retrying: " + error.getMessage());
            retryDueMs = nowMs() + intervals.retryMs;
            throw error;
        }
    }

    @Override
    public final void stop() {
        retainInputs(Set.of());
        release();
        notice.unregister();
    }

    private List<SourceRecord> read(String name, Input input) {
        long previousDueMs = input.dueMs;
        input.dueMs = nowMs(); // If this input fails, the others go first.
        if (input.reader == null) input.reader = open(name);
        SourceReader.Page page = input.reader.read();
        input.dueMs = page.delayMs() == SourceReader.Page.CONTINUE ? previousDueMs : nowMs() + page.delayMs();
        return page.records();
    }

    private void refreshInputs() {
        Set<String> names = discover().stream().filter(settings::isAssigned).collect(Collectors.toSet());
        retainInputs(names);
        names.forEach(name -> inputs.putIfAbsent(name, new Input()));
        discoveryDueMs = nowMs() + intervals.discoveryMs;
    }

    private void retainInputs(Set<String> names) {
        inputs.forEach((name, input) -> {
            if (!names.contains(name) && input.reader != null) input.reader.close();
        });
        inputs.keySet().retainAll(names);
    }

    /** Sleeps for a limited time, and returns whether the deadline was reached. */
    private static boolean sleepUntil(long deadlineMs) throws InterruptedException {
        long remainingMs = deadlineMs - nowMs();
        if (remainingMs > 0) Thread.sleep(Math.min(remainingMs, MAX_SLEEP_MS));
        return remainingMs <= MAX_SLEEP_MS;
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
