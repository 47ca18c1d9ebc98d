package io.riparium.sql.runtime.cluster;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Iterator;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.internals.ClassicKafkaConsumer;
import org.apache.kafka.clients.consumer.internals.CompletedFetch;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.CloseableIterator;

/**
 * Reports the records that have neither a key nor a value, for which KafkaConsumer calls no deserializer. No
 * API exposes them during a poll, so this wraps the batches of each CompletedFetch: check this class when
 * upgrading Kafka.
 *
 * @param callback runs on the polling thread just before a deserializer would, and may throw
 * SerializationException too
 */
record HeaderOnlyRecords(Consumer<Header[]> callback) {
    /** Call this before the first poll. */
    void install(KafkaConsumer<?, ?> consumer) {
        write(fetchBuffer(consumer), "completedFetches", new ConcurrentLinkedQueue<CompletedFetch>() {
            @Override
            public CompletedFetch poll() {
                CompletedFetch fetch = super.poll();

                // The fetch of a paused partition passes through this queue repeatedly.
                if (fetch != null && !Proxy.isProxyClass(read(fetch, "batches").getClass())) {
                    write(fetch, "batches", intercept(Iterator.class, read(fetch, "batches"), "next",
                            batch -> wrapBatch(batch)));
                }
                return fetch;
            }
        });
    }

    private Object wrapBatch(Object batch) {
        return intercept(RecordBatch.class, batch, "streamingIterator",
                records -> intercept(CloseableIterator.class, records, "next",
                        record -> wrapRecord((Record) record)));
    }

    private Object wrapRecord(Record record) {
        if (record.hasKey() || record.hasValue()) return record;
        return intercept(Record.class, record, "headers", headers -> {
            callback.accept((Header[]) headers);
            return headers;
        });
    }

    /** Returns a proxy of {@code target} that passes the results of one method through {@code filter}. */
    private static Object intercept(Class<?> type, Object target, String name, UnaryOperator<Object> filter) {
        return Proxy.newProxyInstance(Record.class.getClassLoader(), new Class<?>[]{type},
                (proxy, method, arguments) -> {
                    try {
                        Object result = method.invoke(target, arguments);
                        return method.getName().equals(name) ? filter.apply(result) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static Object fetchBuffer(KafkaConsumer<?, ?> consumer) {
        Object delegate = read(consumer, "delegate");
        return read(delegate instanceof ClassicKafkaConsumer ? read(delegate, "fetcher") : delegate,
                "fetchBuffer");
    }

    static Object read(Object owner, String name) {
        try {
            return field(owner.getClass(), name).get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void write(Object owner, String name, Object value) {
        try {
            field(owner.getClass(), name).set(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Field field(Class<?> type, String name) {
        if (type == null)
            throw new IllegalStateException(
                    "Unsupported version of Kafka's consumer: it has no field " + name);
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            return field(type.getSuperclass(), name);
        }
    }
}
