package io.riparium.connect.extension;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.runtime.AbstractHerder;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.errors.ErrorReporter;
import org.apache.kafka.connect.runtime.errors.RetryWithToleranceOperator;
import org.apache.kafka.connect.runtime.rest.RestClient;
import org.apache.kafka.connect.runtime.rest.RestServer;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.apache.kafka.connect.storage.ConfigBackingStore;
import org.apache.kafka.connect.util.ConnectorTaskId;

/**
 * All access to private fields of Connect 4.3 and Debezium 3.6, for what their APIs lack. Check this class
 * when upgrading.
 */
final class WorkerInternals {
    private WorkerInternals() {}

    static Worker worker(AbstractHerder herder) {
        return get(herder, "worker");
    }

    static ConfigBackingStore configStore(AbstractHerder herder) {
        return get(herder, "configBackingStore");
    }

    /** Replaces the client that forwards requests to other workers. Call this before the worker starts. */
    static void setRestClient(RestServer server, RestClient client) {
        set(server, "restClient", client);
    }

    /** Returns a live, thread-safe view. The values are of the package-private class WorkerTask. */
    static Map<ConnectorTaskId, Object> tasks(Worker worker) {
        return get(worker, "tasks");
    }

    /**
     * Runs the callback after a task is added to {@link #tasks} and before it runs. Call this before the
     * worker starts.
     */
    static void beforeEachTask(Worker worker, Runnable callback) {
        // Apart from the callback, this is the cached thread pool that it replaces.
        set(worker, "executor",
                new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.MINUTES, new SynchronousQueue<>()) {
                    @Override
                    public void execute(Runnable job) {
                        callback.run();
                        super.execute(job);
                    }
                });
    }

    /**
     * Reports the record whose error the task does not tolerate (KIP-298). The task must not have started.
     */
    static void onFatalRecord(Object task, Consumer<Object> callback) {
        RetryWithToleranceOperator<?> operator = get(task, "retryWithToleranceOperator");
        Supplier<List<ErrorReporter<Object>>> original = get(task, "errorReportersSupplier");

        ErrorReporter<Object> reporter = context -> {
            if (!operator.withinToleranceLimits()) {
                callback.accept(context.original());
            }
            return CompletableFuture.completedFuture(null);
        };

        Supplier<List<ErrorReporter<Object>>> extended =
                () -> Stream.concat(Stream.of(reporter), original.get().stream()).toList();
        set(task, "errorReportersSupplier", extended);
    }

    /** Replaces the consumer of a sink task that has not started. */
    static void wrapSinkConsumer(Object task, UnaryOperator<Object> wrapper) {
        if (task.getClass().getSimpleName().equals("WorkerSinkTask")) {
            set(task, "consumer", wrapper.apply(get(task, "consumer")));
        }
    }

    /**
     * Replaces the plugin's object in a sink task that has not started. The wrapper also gets the task's
     * configuration.
     */
    static void wrapSinkTask(Object task, BiFunction<SinkTask, Map<String, String>, SinkTask> wrapper) {
        if (task.getClass().getSimpleName().equals("WorkerSinkTask") && get(task, "taskConfig") != null) {
            set(task, "task", wrapper.apply(get(task, "task"), get(task, "taskConfig")));
        }
    }

    /**
     * Returns and clears the error of the last put() of Debezium's JDBC task, which would throw it from the
     * next one.
     */
    static Throwable takeDebeziumError(SinkTask task) {
        Throwable error = get(task, "previousPutException");
        set(task, "previousPutException", null);
        return error;
    }

    /**
     * Moves a sink task's consumer, and the offsets that the task will commit, to offset 0. The task's thread
     * only.
     */
    static void rewindSink(Object task, Set<TopicPartition> partitions) {
        SinkTaskContext context = get(task, "context");
        partitions.forEach(partition -> context.offset(partition, 0));
        // These are the end offsets of a batch that is being retried. Its delivery would make them the
        // offsets to commit.
        WorkerInternals.<Map<TopicPartition, ?>>get(task, "origOffsets").keySet().removeAll(partitions);

        try {
            Method rewind = task.getClass().getDeclaredMethod("rewind");
            rewind.setAccessible(true);
            rewind.invoke(task);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Calls BaseSinkTask.trackTopics() of Riparium's own connectors, which have another class loader. The
     * task must not have started.
     */
    static void trackTopics(Object task, UnaryOperator<String> ids, BiPredicate<String, String> isDeleted,
            BooleanSupplier refresh) {
        Object sinkTask = get(task, "task");
        if (sinkTask.getClass().getName().startsWith("io.riparium.connect.")) {
            try {
                sinkTask.getClass()
                        .getMethod("trackTopics", UnaryOperator.class, BiPredicate.class,
                                BooleanSupplier.class)
                        .invoke(sinkTask, ids, isDeleted, refresh);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @SuppressWarnings("unchecked")
    private static <T> T get(Object owner, String name) {
        try {
            return (T) field(owner, name).get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void set(Object owner, String name, Object value) {
        try {
            field(owner, name).set(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Field field(Object owner, String name) {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        throw new IllegalStateException(
                "Unsupported version of Kafka Connect: " + owner.getClass() + " has no field " + name);
    }
}
