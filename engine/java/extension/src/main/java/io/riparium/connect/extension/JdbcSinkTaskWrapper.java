package io.riparium.connect.extension;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * Gives Debezium's JDBC task the error handling of Confluent's: a batch that the database rejects is retried,
 * and then written row by row, so that only the rejected rows go to the dead letter queue. The task's thread
 * only.
 *
 * <p>Debezium commits once for each table, kind of statement and batch.size records. It gets no more than
 * that at a time, so a failed batch has written nothing. put() returns only when all records are written or
 * reported, so any offset can be committed.
 */
final class JdbcSinkTaskWrapper extends SinkTask {
    private final SinkTask debezium;
    /** After a RetriableException, Connect delivers the same objects again. */
    private final Set<SinkRecord> completed = Collections.newSetFromMap(new IdentityHashMap<>());
    private Map<String, String> config;
    private int retries;

    private JdbcSinkTaskWrapper(SinkTask debezium) {
        this.debezium = debezium;
    }

    /** Does nothing unless the task replaces Confluent's. The task must not have started. */
    static void install(Object task) {
        WorkerInternals.wrapSinkTask(task, (sink, config) -> config.containsKey(KeyTable.COMPATIBLE)
                && sink.getClass().getName().equals(JdbcSinkTranslation.DEBEZIUM + "Task")
                        ? new JdbcSinkTaskWrapper(sink)
                        : sink);
    }

    @Override
    public String version() {
        return debezium.version();
    }

    @Override
    public void start(Map<String, String> given) {
        config = given;
        JdbcSinkDriver.checkLogin(config);
        debezium.initialize(context);
        debezium.start(config);
    }

    @Override
    public void put(Collection<SinkRecord> records) {
        List<SinkRecord> batch = new ArrayList<>();
        for (SinkRecord record : records) {
            if (completed.contains(record)) continue;

            if (!batch.isEmpty()
                    && (batch.size() >= number("batch.size") || !sharesStatement(batch.get(0), record))) {
                writeBatch(batch);
                batch = new ArrayList<>();
            }
            batch.add(record);
        }

        if (!batch.isEmpty()) writeBatch(batch);
        completed.clear();
    }

    @Override
    public void stop() {
        debezium.stop();
    }

    private static boolean sharesStatement(SinkRecord first, SinkRecord other) {
        return first.topic().equals(other.topic()) && Objects.equals(first.keySchema(), other.keySchema())
                && Objects.equals(first.valueSchema(), other.valueSchema());
    }

    private void writeBatch(List<SinkRecord> batch) {
        SQLException rejection = write(batch);
        if (rejection != null) {
            if (retries++ < number("flush.max.retries")) {
                Utils.sleep(number("flush.retry.delay.ms"));
                context.timeout(1); // Connect would otherwise wait for its next offset commit too.
                throw new RetriableException(rejection);
            }

            if (context.errantRecordReporter() == null) {
                throw new ConnectException(
                        "The database rejected a row of the topic " + batch.get(0).topic() + ". To skip such "
                                + "rows, set errors.tolerance=all and errors.deadletterqueue.topic.name.",
                        rejection);
            }

            for (SinkRecord record : batch) {
                SQLException error = write(List.of(record));
                if (error != null) context.errantRecordReporter().report(record, error);
            }
        }

        completed.addAll(batch);
        retries = 0;
    }

    /**
     * Returns the database's error, or null. It throws an error that would hit every row, such as a lost
     * connection.
     */
    private SQLException write(List<SinkRecord> records) {
        debezium.put(records);
        Throwable error = WorkerInternals.takeDebeziumError(debezium);
        if (error == null) return null;

        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            // These SQLSTATE classes are about the connection, the login, resources, an intervention and the
            // system.
            if (cause instanceof SQLException sql && sql.getSQLState() != null
                    && !sql.getSQLState().matches("(08|28|53|57|58).*")) {
                return sql;
            }
        }

        throw new ConnectException("Cannot write the records of the topic " + records.get(0).topic() + ".",
                error);
    }

    private long number(String key) {
        return Long.parseLong(config.get(key).trim());
    }
}
