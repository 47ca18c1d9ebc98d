package io.riparium.connect.opensearch;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.connect.common.Parsers;
import io.riparium.connect.http.BatchingSinkTask;
import io.riparium.connect.http.HttpSender;
import io.riparium.connect.http.Tls;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Writes each topic to the index of its name. Every document has an ID, so a retry creates no duplicates. An
 * offset is no version, and by default not the whole ID, because offsets repeat in a re-created topic or a
 * truncated log.
 */
public final class OpenSearchSinkTask extends BatchingSinkTask {
    private static final String NULL_VALUES = "behavior.on.null.values";
    private static final int MAX_ID_BYTES = 512;

    private final List<String> urls = new ArrayList<>();
    private final Set<String> mappedIndexes = new HashSet<>();
    private final Map<String, String> indexes = new HashMap<>();
    private HttpSender sender;

    public OpenSearchSinkTask() {
        super(OpenSearchSinkConnector.OPTIONS, "batch.size");
    }

    @Override
    protected void configure() {
        Tls tls = OpenSearchSinkConnector.TLS;
        var keys = new HttpSender.Keys("connection.url", "connection.username and connection.password",
                tls.pathKey());
        SSLContext context = settings.is("elastic.security.protocol", "SSL")
                ? tls.context(settings, !settings.getBoolean("connection.trust.all.certificates"))
                : Tls.defaultContext();
        sender = new HttpSender(keys, context, settings.getLong("connection.timeout.ms"),
                settings.getLong("read.timeout.ms"));

        sender.header("Content-Type", "application/x-ndjson");
        if (settings.has("connection.username")) {
            sender.basicAuth(settings.getString("connection.username"),
                    settings.secret("connection.password"));
        }

        Parsers.pairs(settings.getString("topic.index.map"), ",", ':')
                .forEach(each -> indexes.put(each.getKey(), each.getValue()));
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
        batch.forEach(item -> createMapping(item.record()));

        var response = sender.send("POST", urls.get(0) + batch.get(0).target(), join(batch, "", "\n", "\n"));
        JsonNode results = response.json().path("items");
        if (!response.isSuccess() || results.size() != batch.size()) throw sender.explain(response);

        // A retry repeats everything from the first failed item, which keeps the order of updates.
        for (int i = 0; i < batch.size(); i++) {
            JsonNode error = results.path(i).findPath("error");
            SinkRecord record = batch.get(i).record();
            if (!error.isMissingNode()) {
                handleError(record,
                        new HttpSender.Response(response.host(), results.path(i).findPath("status").asInt(),
                                error.path("type").asText() + ": " + error.path("reason").asText()));
            }
            complete(record);
        }
    }

    /** An existing mapping is left alone. The server also accepts one line of NDJSON as JSON. */
    private void createMapping(SinkRecord record) {
        if (record.valueSchema() == null || record.valueSchema().type() != Schema.Type.STRUCT
                || settings.getBoolean("schema.ignore")
                || settings.getList("topic.schema.ignore").contains(record.topic())
                || mappedIndexes.contains(index(record))) {
            return;
        }

        String url = urls.get(0) + "/" + URLEncoder.encode(index(record), UTF_8);
        String mapping = Mappings.of(record.valueSchema()).toString();

        var response = sender.send("GET", url + "/_mapping", new byte[0]);
        if (response.status() == 404) {
            response = sender.send("PUT", url, ("{\"mappings\":" + mapping + "}").getBytes(UTF_8));
        } else if (response.isSuccess() && response.json().findPath("mappings").isEmpty()) {
            response = sender.send("PUT", url + "/_mapping", mapping.getBytes(UTF_8));
        }
        if (!response.isSuccess() && !response.body().contains("resource_already_exists"))
            throw sender.explain(response);

        mappedIndexes.add(index(record));
    }

    private String index(SinkRecord record) {
        return indexes.getOrDefault(record.topic(), record.topic()).toLowerCase(Locale.ROOT);
    }

    private void handleError(SinkRecord record, HttpSender.Response error) {
        if (error.status() == 409) {
            throw new RetriableException(error.describe() + " Check for other writers to the index.");
        }
        if (error.status() == 404 && record.value() == null) return;

        if (error.status() == 404
                || error.body().matches("(?s)(invalid_index_name|index_closed|validation)_.*")) {
            throw new ConnectException(
                    error.describe() + " Create or open the index, or rename it with RegexRouter.");
        }
        if (error.status() != 400) throw sender.explain(error);
        applyBehavior("behavior.on.malformed.documents", record, error.describe());
    }

    private String operation(SinkRecord record) {
        ObjectNode metadata = JsonNodeFactory.instance.objectNode()
                .put("_index", index(record)).put("_id", id(record));
        if (record.value() == null) return "{\"delete\":" + metadata + "}";

        String document = json.embeddable(record.valueSchema(), record.value());
        if (!document.startsWith("{")) {
            throw new DataException("Its value is not an object. Check value.converter, or use HoistField.");
        }

        if (settings.is("write.method", "insert")) return "{\"index\":" + metadata + "}\n" + document;
        return "{\"update\":" + metadata + "}\n{\"doc_as_upsert\":true,\"doc\":" + document + "}";
    }

    private String id(SinkRecord record) {
        String strategy = ignoresKey(record) ? settings.getString("key.ignore.id.strategy") : "record.key";
        if (!strategy.equalsIgnoreCase("record.key")) {
            String position = record.originalTopic() + "+" + record.originalKafkaPartition() + "+"
                    + record.originalKafkaOffset();
            return !strategy.equalsIgnoreCase("unique") ? position
                    : position + "+" + record.timestamp()
                            + (topicId(record).isEmpty() ? "" : "+" + topicId(record));
        }

        String id = record.key() instanceof String || record.key() instanceof Number ? record.key().toString()
                : "";
        if (id.isEmpty() || id.getBytes(UTF_8).length > MAX_ID_BYTES) {
            throw new DataException(
                    "Its key must be a number or a string of 1 to 512 bytes. Set key.ignore=true, or "
                            + "use the ExtractField$Key transform.");
        }
        return id;
    }

    private boolean ignoresKey(SinkRecord record) {
        return settings.getBoolean("key.ignore")
                || settings.getList("topic.key.ignore").contains(record.topic());
    }
}
