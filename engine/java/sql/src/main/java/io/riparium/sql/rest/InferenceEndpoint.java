package io.riparium.sql.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.riparium.sql.format.StreamInference;
import io.riparium.sql.runtime.SqlEngine;
import io.riparium.sql.runtime.cluster.TopicScanner;
import io.riparium.sql.runtime.common.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** POST /riparium/infer, which derives CREATE STREAM from the newest records of a topic. */
record InferenceEndpoint(SqlEngine engine) {
    private static final int RECORDS_PER_PARTITION = 100;
    private static final int MAX_RECORDS = 500;
    private static final int MAX_BYTES = 2 << 20;

    /** Runs one request at a time, which bounds the memory of the samples. */
    synchronized JsonNode infer(JsonNode request) {
        String topic = Json.text(request, "topic");
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        AtomicLong bytes = new AtomicLong();

        try (TopicScanner scanner =
                new TopicScanner(engine.context().cluster(), topic, "inference", Map.of())) {
            scanner.seekBeforeEnd(RECORDS_PER_PARTITION);
            scanner.readToEnd(() -> records.size() >= MAX_RECORDS || bytes.get() >= MAX_BYTES, record -> {
                records.add(record);
                bytes.addAndGet(record.serializedKeySize() + record.serializedValueSize());
            });
        }

        return Json.tree(StreamInference.infer(topic, records, engine.catalog().sources().keySet(),
                engine.context().serdes()));
    }
}
