package io.riparium.connect.splunk;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.riparium.connect.common.Parsers;
import io.riparium.connect.http.BatchingSinkTask;
import io.riparium.connect.http.HttpSender;
import io.riparium.connect.http.Tls;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;

/** Sends batches of events. It skips tombstones and blank values, which HEC does not accept. */
public final class SplunkSinkTask extends BatchingSinkTask {
    /** HEC's codes for invalid data, a missing event, a blank event and invalid indexed fields. */
    private static final Set<Integer> BAD_EVENT_CODES = Set.of(6, 12, 13, 15);
    private static final int INCORRECT_INDEX = 7;
    private static final long FIRST_DELAY_MS = 100;

    private final List<String> urls = new ArrayList<>();
    private HttpSender sender;

    public SplunkSinkTask() {
        super(SplunkSinkConnector.OPTIONS, "splunk.hec.max.batch.size");
    }

    @Override
    protected void configure() {
        Tls tls = SplunkSinkConnector.TLS;
        long timeoutMs = 1000L * settings.getInt("splunk.hec.socket.timeout");
        sender = new HttpSender(new HttpSender.Keys("splunk.hec.uri", "splunk.hec.token", tls.pathKey()),
                tls.context(settings, settings.getBoolean("splunk.hec.ssl.validate.certs")), timeoutMs,
                timeoutMs);
        sender.header("Authorization", "Splunk " + settings.secret("splunk.hec.token"));
        sender.header("X-Splunk-Request-Channel", UUID.randomUUID().toString());
        urls.addAll(Parsers.urls(settings.getString("splunk.hec.uri")));
    }

    @Override
    protected RetryPolicy retryPolicy() {
        return new RetryPolicy(settings.getInt("splunk.hec.max.retries"), FIRST_DELAY_MS);
    }

    @Override
    protected Item encode(SinkRecord record) {
        String text = record.value() == null ? "" : json.text(record.valueSchema(), record.value());
        if (text.isBlank()) return null;
        if (!settings.getBoolean("splunk.hec.raw")) {
            return new Item(record, "event", event(record, json.embeddable(null, text)).getBytes(UTF_8));
        }

        String query = metadata(record).entrySet().stream()
                .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
        String breaker = settings.raw("splunk.hec.raw.line.breaker", "");
        return new Item(record, "raw?" + query,
                (text + (breaker.isEmpty() && !settings.isCompatible() ? "\n" : breaker)).getBytes(UTF_8));
    }

    @Override
    protected void send(List<Item> batch) {
        Collections.rotate(urls, 1);
        boolean needsAck = settings.getBoolean("splunk.hec.ack.enabled");

        for (List<Item> rest = new ArrayList<>(batch); !rest.isEmpty();) {
            HttpSender.Response response = post(rest.get(0).target(), join(rest, "", "", ""));
            JsonNode result = response.json();
            int code = result.path("code").asInt(-1);
            if (response.isSuccess() && code >= 0) {
                if (needsAck) awaitAck(result.path("ackId"));
                return;
            }

            if (code == INCORRECT_INDEX) {
                throw new ConnectException(
                        response.describe() + " Set splunk.indexes to indexes of the token.");
            }

            int bad = result.path("invalid-event-number").asInt(-1);
            if (!BAD_EVENT_CODES.contains(code) || bad < 0 || bad >= rest.size())
                throw sender.explain(response);
            reject(rest.remove(bad).record(), response.describe());
            if (needsAck) continue; // HEC took the events before the bad one, but will not acknowledge them.

            rest.subList(0, bad).forEach(item -> complete(item.record()));
            rest.subList(0, bad).clear();
        }
    }

    private String event(SinkRecord record, String value) {
        if (settings.getBoolean("splunk.hec.json.event.formatted")) {
            if (value.startsWith("{")) return value;
            throw new DataException("It is not a HEC event. Set splunk.hec.json.event.formatted=false.");
        }

        ObjectNode event = JsonNodeFactory.instance.objectNode().putRawValue("event", new RawValue(value));
        metadata(record).forEach(event::put);
        if (settings.getBoolean("splunk.hec.use.record.timestamp") && record.timestamp() != null) {
            event.put("time", BigDecimal.valueOf(record.timestamp(), 3));
        }

        Parsers.pairs(settings.getString("splunk.hec.json.event.enrichment"), ",", '=')
                .forEach(field -> event.withObjectProperty("fields").put(field.getKey(), field.getValue()));
        if (settings.getBoolean("splunk.hec.track.data")) {
            event.withObjectProperty("fields").put("kafka_topic", record.originalTopic())
                    .put("kafka_partition", record.originalKafkaPartition().toString())
                    .put("kafka_offset", Long.toString(record.originalKafkaOffset()));
        }
        return event.toString();
    }

    private Map<String, String> metadata(SinkRecord record) {
        int topic = SplunkSinkConnector.values(settings, "topics").indexOf(record.originalTopic());
        Map<String, String> metadata = new TreeMap<>();
        SplunkSinkConnector.METADATA_KEYS.forEach((name, key) -> {
            List<String> values = SplunkSinkConnector.values(settings, key);
            String value = values.get(values.size() == 1 ? 0 : topic);
            if (!value.isEmpty()) metadata.put(name, value);
        });
        return metadata;
    }

    private void awaitAck(JsonNode id) {
        if (!id.isIntegralNumber()) {
            throw new ConnectException(
                    "Splunk returned no ackId. Enable indexer acknowledgment for the token, or set "
                            + "splunk.hec.ack.enabled=false.");
        }

        long deadline =
                System.nanoTime() + TimeUnit.SECONDS.toNanos(settings.getInt("splunk.hec.event.timeout"));
        long maxDelayMs = 1000L * settings.getInt("splunk.hec.ack.poll.interval");

        try {
            for (long delayMs = FIRST_DELAY_MS; System.nanoTime() - deadline < 0;) {
                HttpSender.Response response = post("ack", ("{\"acks\":[" + id + "]}").getBytes(UTF_8));
                if (!response.isSuccess()) throw sender.explain(response);
                if (response.json().path("acks").path(id.asText()).asBoolean()) return;

                Thread.sleep(delayMs);
                delayMs = Math.min(2 * delayMs, maxDelayMs);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }

        throw new RetriableException(
                "Splunk did not acknowledge a batch in time. Check its indexers, or raise "
                        + "splunk.hec.event.timeout.");
    }

    private HttpSender.Response post(String endpoint, byte[] body) {
        return sender.send("POST", urls.get(0) + "/services/collector/" + endpoint, body);
    }
}
