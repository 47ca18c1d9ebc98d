package io.riparium.sql.runtime.cluster;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Bounds the decompressed bytes that one poll returns. Kafka bounds only their number and their compressed
 * size, so one fetch of large rows that compress well would fill the heap.
 *
 * <p>If a deserializer throws after the first record, poll() returns the earlier records, and the next poll
 * starts with the one that failed. See Kafka's CompletedFetch and FetchCollector.
 */
public class BoundedConsumer extends KafkaConsumer<byte[], byte[]> {
    private static final long MAX_POLL_BYTES = 8 << 20;

    static final class CountingDeserializer extends ByteArrayDeserializer {
        private long bytes;
        /**
         * A record's key and value arrive with the same object. The first record must not fail between the
         * two.
         */
        private Headers current;

        @Override
        public byte[] deserialize(String topic, Headers headers, byte[] data) {
            if (headers != current) {
                if (bytes > MAX_POLL_BYTES) {
                    throw new SerializationException("This poll has returned enough.");
                }
                current = headers;
                headers.forEach(header -> bytes +=
                        header.key().length() + (header.value() == null ? 0 : header.value().length));
            }

            bytes += data == null ? 0 : data.length;
            return data;
        }
    }

    private final CountingDeserializer counter;

    public BoundedConsumer(Map<String, Object> config) {
        this(config, new CountingDeserializer());
    }

    private BoundedConsumer(Map<String, Object> config, CountingDeserializer counter) {
        super(config, counter, counter);
        this.counter = counter;
        new HeaderOnlyRecords(headers -> counter.deserialize("", new RecordHeaders(headers), (byte[]) null))
                .install(this);
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        counter.bytes = 0;
        return super.poll(timeout);
    }
}
