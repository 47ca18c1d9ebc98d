package io.riparium.connect.opensearch;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.connect.common.Parsers;
import io.riparium.connect.http.BatchingSinkTask;
import io.riparium.connect.http.HttpSender;
import io.riparium.connect.http.Tls;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Writes each topic to the index of its name. Every document has an ID, so a retry creates no duplicates. An offset alone
 * is neither an ID nor a version, because offsets repeat in a re-created topic, an added partition or a truncated log.
 */
public final class OpenSearchSinkTask extends BatchingSinkTask {
    private static final String NULL_VALUES = "behavior.on.null.values";
    private static final int MAX_ID_BYTES = 512;

    private final List<String> urls = new ArrayList<>();
    private HttpSender sender;

    public OpenSearchSinkTask() {
        super(OpenSearchSinkConnector.OPTIONS, "batch.size");
    }

    @Override
    protected void configure() {
        Tls tls = OpenSearchSinkConnector.TLS;
        var keys = new HttpSender.Keys("connection.url", "connection.username and connection.password", tls.pathKey());
        sender = new HttpSender(keys, tls.context(settings, true), settings.getLong("connection.timeout.ms"),
                settings.getLong("read.timeout.ms"));
        sender.header("Content-Type", "application/x-ndjson");
        if (settings.has("connection.username")) {
            sender.basicAuth(settings.getString("connection.username"), settings.secret("connection.password"));
        }
        urls.addAll(Parsers.urls(settings.getString("connection.url")));
    }

    @Override
    protected RetryPolicy retryPolicy() {
        return new RetryPolicy(settings.getInt("max.retries"), settings.getLong("retry.backoff.ms"));
    }

    @Override
    protected Item encode(SinkRecord record) {
        if (record.value() == null && settings.is(NULL_VALUES, "ignore")) return null;
        if (record.value() == null && settings.is(NULL_VALUES, "fail")) {
            throw new DataException("It is a tombstone. Set behavior.on.null.values to ignore or delete.");
        }
        try {
            return new Item(record, "/_bulk", operation(record).getBytes(UTF_8));
        } catch (DataException e) {
            if (settings.getBoolean("drop.invalid.message")) return null;
            throw e;
        }
    }

    @Override
    protected void send(List<Item> batch) {
        Collections.rotate(urls, 1);
        var response = sender.send("POST", urls.get(0) + batch.get(0).target(), join(batch, "", "\n", "\n"));
        JsonNode results = response.json().path("items");
        if (!response.isSuccess() || results.size() != batch.size()) throw sender.explain(response);
        // A retry repeats everything from the first failed item, which keeps the order of updates.
        for (int i = 0; i < batch.size(); i++) {
            JsonNode error = results.path(i).findPath("error");
            SinkRecord record = batch.get(i).record();
            if (!error.isMissingNode()) {
                handleError(record, new HttpSender.Response(response.host(), results.path(i).findPath("status").asInt(),
                        error.path("type").asText() + ": " + error.path("reason").asText()));
            }
            complete(record);
        }
    }

    private void handleError(SinkRecord record, HttpSender.Response error) {
        if (error.status() == 409) {
            throw new RetriableException(error.describe() + " Check for other writers to the index.");
        }
        if (error.status() == 404 && record.value() == null) return;
        if (error.status() == 404 || error.body().matches("(?s)(invalid_index_name|index_closed|validation)_.*")) {
            throw new ConnectException(error.describe() + " Create or open the index, or rename it with RegexRouter.");
        }
        if (error.status() != 400) throw sender.explain(error);
        applyBehavior("behavior.on.malformed.documents", record, error.describe());
    }

    private String operation(SinkRecord record) {
        ObjectNode metadata = JsonNodeFactory.instance.objectNode()
                .put("_index", record.topic().toLowerCase(Locale.ROOT)).put("_id", id(record));
        if (record.value() == null) return "{\"delete\":" + metadata + "}";
        String document = json.embeddable(record.valueSchema(), record.value());
        if (!document.startsWith("{")) {
            throw new DataException("Its value is not an object. Check value.converter, or use HoistField.");
        }
        if (settings.is("write.method", "insert")) return "{\"index\":" + metadata + "}\n" + document;
        return "{\"update\":" + metadata + "}\n{\"doc_as_upsert\":true,\"doc\":" + document + "}";
    }

    private String id(SinkRecord record) {
        if (ignoresKey(record)) {
            return record.originalTopic() + "+" + record.originalKafkaPartition() + "+" + record.originalKafkaOffset()
                    + "+" + record.timestamp() + (topicId(record).isEmpty() ? "" : "+" + topicId(record));
        }
        String id = record.key() instanceof String || record.key() instanceof Number ? record.key().toString() : "";
        if (id.isEmpty() || id.getBytes(UTF_8).length > MAX_ID_BYTES) {
            throw new DataException("Its key must be a number or a string of 1 to 512 bytes. Set key.ignore=true, or "
                    + "use the ExtractField$Key transform.");
        }
        return id;
    }

    private boolean ignoresKey(SinkRecord record) {
        return settings.getBoolean("key.ignore") || settings.getList("topic.key.ignore").contains(record.topic());
    }
}
