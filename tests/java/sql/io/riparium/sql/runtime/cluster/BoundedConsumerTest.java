package io.riparium.sql.runtime.cluster;

import static io.riparium.sql.runtime.cluster.HeaderOnlyRecords.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.internals.CompletedFetch;
import org.apache.kafka.clients.consumer.internals.FetchBuffer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.BufferSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BoundedConsumerTest {
    @ParameterizedTest
    @CsvSource({"9000000,1,1", "1,9000000,1", "1,1,9000000"})
    void aLargeRecordIsReturnedAndEndsThePoll(int keyBytes, int valueBytes, int headerBytes) {
        var counter = new BoundedConsumer.CountingDeserializer();
        Headers headers = new RecordHeaders().add("large", new byte[headerBytes]).add("empty", null);
        counter.deserialize("t", headers, ByteBuffer.allocate(keyBytes));
        counter.deserialize("t", headers, ByteBuffer.allocate(valueBytes));
        assertThrows(SerializationException.class,
                () -> counter.deserialize("t", new RecordHeaders(), ByteBuffer.allocate(1)));
    }

    @Test
    void recordsWithOnlyHeadersEndThePollAndNoneIsLost() throws Exception {
        var partition = new TopicPartition("t", 0);
        var large = new SimpleRecord(0, (byte[]) null, null,
                new RecordHeaders().add("h", new byte[5 << 20]).toArray());

        try (var consumer = new BoundedConsumer(Map.of("bootstrap.servers", "127.0.0.1:1"))) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            receive(consumer, partition,
                    MemoryRecords.withRecords(Compression.gzip().build(), large, large, large, large, large));

            for (List<Long> offsets : List.of(List.of(0L, 1L), List.of(2L, 3L), List.of(4L))) {
                consumer.pause(List.of(partition));
                assertEquals(0, consumer.poll(Duration.ZERO).count());

                consumer.resume(List.of(partition));
                assertEquals(offsets, consumer.poll(Duration.ZERO).records(partition).stream()
                        .map(it -> it.offset()).toList());
            }
        }
    }

    @Test
    void theConsumerOfKip848CanBeBoundedToo() {
        new BoundedConsumer(Map.of("bootstrap.servers", "127.0.0.1:1", "group.protocol", "consumer")).close();
    }

    /** Buffers the records as a fetch response would. */
    private static void receive(BoundedConsumer consumer, TopicPartition partition, MemoryRecords records)
            throws Exception {
        Object fetcher = read(read(consumer, "delegate"), "fetcher");
        var metrics =
                Class.forName(CompletedFetch.class.getPackageName() + ".FetchMetricsAggregator")
                        .getDeclaredConstructors()[0];
        var fetch = CompletedFetch.class.getDeclaredConstructors()[0];
        var add = FetchBuffer.class.getDeclaredMethod("add", CompletedFetch.class);
        List.of(metrics, fetch, add).forEach(member -> member.setAccessible(true));

        add.invoke(read(fetcher, "fetchBuffer"),
                fetch.newInstance(read(fetcher, "log"), read(fetcher, "subscriptions"),
                        BufferSupplier.NO_CACHING, partition,
                        new FetchResponseData.PartitionData().setRecords(records),
                        metrics.newInstance(read(fetcher, "metricsManager"), Set.of(partition)), 0L));
    }
}
