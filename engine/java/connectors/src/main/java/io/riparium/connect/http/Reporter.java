package io.riparium.connect.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.TextNode;
import io.riparium.connect.common.Json;
import io.riparium.connect.common.Options;
import io.riparium.connect.common.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Writes the outcome of each record's request to a result topic or an error topic. A failure is a
 * ConnectException. Source: "Connect Reporter" in Confluent's documentation.
 */
final class Reporter implements AutoCloseable {
    static final String RESULT = "reporter.result.topic.", ERROR = "reporter.error.topic.";
    private static final String SERVERS = "reporter.bootstrap.servers";
    private static final int ADMIN_TIMEOUT_MS = 30_000;

    private final Settings settings;
    private final Json json = new Json("BASE64");
    /** Null if nothing is reported. */
    private Producer<byte[], byte[]> producer;

    static void define(Options options) {
        options.group("Reports").advanced()
                .text(SERVERS, "", "Bootstrap servers",
                        "Enables reports. reporter.producer.* and reporter.admin.* also apply.")
                .choice("report.errors.as", "Error report", "A description, or the response.", "error_string",
                        "http_response");

        for (String kind : List.of(RESULT, ERROR)) {
            String label = kind.equals(RESULT) ? "Result" : "Error";
            options.text(kind + "name", kind.equals(RESULT) ? "${connector}-success" : "${connector}-error",
                    label + " topic",
                    "It is created if it is missing. If empty, these reports are off.")
                    .integer(kind + "partitions", 1, 1, label + " partitions", "For a new topic.")
                    .integer(kind + "replication.factor", 3, -1, label + " replication factor",
                            "For a new topic.")
                    .choice(kind + "key.format", label + " key format", "The key is that of the record.",
                            "json", "string")
                    .choice(kind + "value.format", label + " value format", "json quotes the text.", "json",
                            "string");
        }
    }

    Reporter(Settings settings) {
        this.settings = settings;
        if (!settings.has(SERVERS)) return;

        try (Admin admin = Admin.create(
                clientConfig("reporter.admin.", Map.of("default.api.timeout.ms", ADMIN_TIMEOUT_MS)))) {
            for (String kind : List.of(RESULT, ERROR)) {
                if (settings.has(kind + "name")) createTopic(admin, kind);
            }

            producer = new KafkaProducer<>(clientConfig("reporter.producer.", Map.of("linger.ms", 0)),
                    new ByteArraySerializer(),
                    new ByteArraySerializer());
        } catch (KafkaException | ExecutionException | InterruptedException e) {
            throw failure(e);
        }
    }

    /**
     * Returns when the brokers have the reports, so that no offset is committed before them. {@code kind} is
     * RESULT or ERROR.
     */
    void report(String kind, List<SinkRecord> records, String text, Map<String, Object> details) {
        if (producer == null || !settings.has(kind + "name")) return;

        byte[] value = (settings.is(kind + "value.format", "json") ? new TextNode(text).toString() : text)
                .getBytes(UTF_8);
        List<Future<?>> writes = new ArrayList<>();
        try {
            for (SinkRecord record : records) {
                var report = new ProducerRecord<>(topic(kind), key(kind, record), value);

                Map<String, Object> headers = new LinkedHashMap<>();
                headers.put("input_record_offset", record.originalKafkaOffset());
                headers.put("input_record_timestamp", record.timestamp());
                headers.put("input_record_partition", record.originalKafkaPartition());
                headers.put("input_record_topic", record.originalTopic());
                headers.putAll(details);
                headers.forEach(
                        (name, each) -> report.headers().add(name,
                                each == null ? null : each.toString().getBytes(UTF_8)));

                writes.add(producer.send(report));
            }

            for (Future<?> write : writes) write.get();
        } catch (KafkaException | ExecutionException | InterruptedException e) {
            throw failure(e);
        }
    }

    @Override
    public void close() {
        if (producer != null) producer.close(Duration.ZERO);
    }

    private byte[] key(String kind, SinkRecord record) {
        if (record.key() == null) return null;
        return settings.is(kind + "key.format", "json") ? json.encode(record.keySchema(), record.key())
                : json.text(record.keySchema(), record.key()).getBytes(UTF_8);
    }

    private String topic(String kind) {
        return settings.getString(kind + "name").replace("${connector}", settings.raw("name", ""));
    }

    private Map<String, Object> clientConfig(String prefix, Map<String, Object> defaults) {
        Map<String, Object> config = new HashMap<>(defaults);
        config.put("bootstrap.servers", settings.getString(SERVERS));
        config.putAll(settings.originalsWithPrefix(prefix));
        return config;
    }

    /** An existing topic needs no right to create it. */
    private void createTopic(Admin admin, String kind) throws ExecutionException, InterruptedException {
        if (admin.listTopics().names().get().contains(topic(kind))) return;
        try {
            admin.createTopics(List.of(new NewTopic(topic(kind), settings.getInt(kind + "partitions"),
                    settings.getInt(kind + "replication.factor").shortValue()))).all().get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) throw e;
        }
    }

    private static ConnectException failure(Exception error) {
        if (error instanceof InterruptedException) Thread.currentThread().interrupt();
        return new ConnectException("Cannot write reports: "
                + (error.getCause() == null ? error : error.getCause())
                + ". Check " + SERVERS + ", and the names and replication factors of the reporter's topics.",
                error);
    }
}
