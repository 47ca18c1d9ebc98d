package io.riparium.connect.extension;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.ObjectName;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.utils.ThreadUtils;
import org.apache.kafka.connect.runtime.ConnectMetrics;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.util.ConnectorTaskId;

/** Tracks this worker's tasks. Any thread. Source: the metrics of KIP-196 and KIP-298. */
final class TaskMonitor {
    /** An element of the response to GET /riparium/tasks. The last five members may be null. */
    record TaskReport(String connector, int task, long records, long skipped, long activeRecords,
            Long lastRecordMs,
            TaskProgress.FailedRecord failedRecord, String notice, String lastError, String offsetReset) {}

    private static final String SOURCE = "source-task-metrics", SINK = "sink-task-metrics";
    private final ConnectMetrics metrics;
    private final Map<ConnectorTaskId, Object> tasks;
    private final boolean isStrict;
    /** The key is the task object, which a restart replaces. */
    private final Map<Object, TaskProgress> progress = new ConcurrentHashMap<>();

    private TaskMonitor(Worker worker) {
        metrics = worker.metrics();
        tasks = WorkerInternals.tasks(worker);
        isStrict = StrictMode.isOn(worker.config().originals());
    }

    /** Monitors a worker that has not started yet, until the process exits. */
    static TaskMonitor attach(Worker worker) {
        TaskMonitor monitor = new TaskMonitor(worker);
        WorkerInternals.beforeEachTask(worker, () -> monitor.tasks.values().forEach(monitor::progressOf));
        TaskErrorAppender.install(monitor::onError, monitor::onOffsetReset);
        Executors
                .newSingleThreadScheduledExecutor(
                        ThreadUtils.createThreadFactory("riparium-task-monitor", true))
                .scheduleWithFixedDelay(monitor::sample, 1, 1, TimeUnit.SECONDS);
        return monitor;
    }

    List<TaskReport> reports() {
        sample();

        List<TaskReport> reports = new ArrayList<>();
        new TreeMap<>(tasks).forEach((id, task) -> {
            TaskProgress state = progressOf(task);
            long active = metric(id, SOURCE, "source-record-active-count")
                    + metric(id, SINK, "sink-record-active-count");
            reports.add(new TaskReport(id.connector(), id.task(), state.records(),
                    metric(id, "task-error-metrics", "total-records-skipped"),
                    active, state.lastRecordMs(), state.failedRecord(), notice(id),
                    state.repeatingError(System.currentTimeMillis()),
                    state.offsetReset()));
        });

        return reports;
    }

    private TaskProgress progressOf(Object task) {
        return progress.computeIfAbsent(task, added -> {
            TaskProgress state = new TaskProgress();
            if (!isStrict) SinkConsumerProxy.install(added);
            JdbcSinkTaskWrapper.install(added);

            WorkerInternals.onFatalRecord(added, original -> {
                if (original instanceof ConsumerRecord<?, ?> record) {
                    state.onFailure(new TaskProgress.FailedRecord(record.topic(), record.partition(),
                            record.offset()));
                }
            });
            return state;
        });
    }

    private void onError(ConnectorTaskId id, String error) {
        Optional.ofNullable(tasks.get(id))
                .ifPresent(task -> progressOf(task).onError(error, System.currentTimeMillis()));
    }

    private void onOffsetReset(ConnectorTaskId id, String description) {
        Optional.ofNullable(tasks.get(id)).ifPresent(task -> progressOf(task).onOffsetReset(description));
    }

    private void sample() {
        progress.keySet().retainAll(tasks.values());
        tasks.forEach((id, task) -> progressOf(task).onSample(
                metric(id, SOURCE, "source-record-write-total") + metric(id, SINK, "sink-record-send-total"),
                System.currentTimeMillis()));
    }

    private long metric(ConnectorTaskId id, String group, String name) {
        Map<String, String> tags = Map.of("connector", id.connector(), "task", Integer.toString(id.task()));
        Metric metric = metrics.metrics().metric(new MetricName(name, group, "", tags));
        return metric != null && metric.metricValue() instanceof Number value ? value.longValue() : 0;
    }

    /** Returns what a task of Riparium's own connectors publishes, and null for any other. */
    private static String notice(ConnectorTaskId id) {
        try {
            ObjectName name = new ObjectName(
                    "io.riparium.connect:type=task,connector=" + ObjectName.quote(id.connector()) + ",task="
                            + id.task());
            return ManagementFactory.getPlatformMBeanServer().getAttribute(name,
                    "Notice") instanceof String text
                    && !text.isEmpty() ? text : null;
        } catch (JMException | JMRuntimeException e) {
            return null;
        }
    }
}
