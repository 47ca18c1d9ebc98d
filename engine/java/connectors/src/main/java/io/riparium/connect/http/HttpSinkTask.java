package io.riparium.connect.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.riparium.connect.common.Parsers;
import java.net.URLEncoder;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;

/** Sends each batch as one request. An item's target is the method and the URL. */
public final class HttpSinkTask extends BatchingSinkTask {
    private static final String NULL_VALUES = "behavior.on.null.values";
    private static final int MAX_STATUS = 999;

    private HttpSender sender;
    private BitSet retriedCodes;
    private boolean isJson;

    public HttpSinkTask() {
        super(HttpSinkConnector.OPTIONS, "batch.max.size");
    }

    static BitSet parseStatusCodes(String text) {
        BitSet codes = new BitSet();
        for (String range : text.split(",")) {
            if (range.isBlank()) continue;
            Matcher parts = Pattern.compile("(\\d{3})(-(\\d{3})?)?").matcher(range.trim());
            if (!parts.matches()) throw new IllegalArgumentException("Write codes and ranges such as 429,502-504,520-");
            int first = Integer.parseInt(parts.group(1));
            int last = parts.group(2) == null ? first : MAX_STATUS;
            if (parts.group(3) != null) last = Integer.parseInt(parts.group(3));
            codes.set(Math.min(first, last), Math.max(first, last) + 1);
        }
        return codes;
    }

    @Override
    protected void configure() {
        Tls tls = HttpSinkConnector.TLS;
        var keys = new HttpSender.Keys("http.api.url", "auth.type, connection.password and headers", tls.pathKey());
        sender = new HttpSender(keys, tls.context(settings, true), settings.getLong("http.connect.timeout.ms"),
                settings.getLong("http.request.timeout.ms"));
        isJson = settings.is("request.body.format", "json");
        sender.header("Content-Type", isJson ? "application/json" : "text/plain; charset=UTF-8");
        Parsers.pairs(settings.secret("headers"), settings.getString("header.separator"), ':')
                .forEach(header -> sender.header(header.getKey(), header.getValue()));
        if (settings.is("auth.type", "BASIC")) {
            sender.basicAuth(settings.getString("connection.user"), settings.secret("connection.password"));
        }
        retriedCodes = parseStatusCodes(settings.getString("retry.on.status.codes"));
    }

    @Override
    protected RetryPolicy retryPolicy() {
        return new RetryPolicy(settings.getInt("max.retries"), settings.getLong("retry.backoff.ms"));
    }

    @Override
    protected Item encode(SinkRecord record) {
        String url = settings.getString("http.api.url");
        if (record.value() != null) {
            String method = settings.getString("request.method").toUpperCase(Locale.ROOT);
            return new Item(record, method + " " + expand(url, record), payload(record));
        }
        if (settings.is(NULL_VALUES, "delete")) {
            if (!url.contains("${key}")) url = url.replaceFirst("/?(?=\\?|$)", Matcher.quoteReplacement("/${key}"));
            return new Item(record, "DELETE " + expand(url, record), new byte[0]);
        }
        if (settings.is(NULL_VALUES, "fail")) throw new DataException("It is a tombstone. Change " + NULL_VALUES + ".");
        applyBehavior(NULL_VALUES, record, "It is a tombstone.");
        return null;
    }

    @Override
    protected void send(List<Item> batch) {
        String[] target = batch.get(0).target().split(" ", 2);
        boolean isDelete = target[0].equals("DELETE");
        HttpSender.Response response = sender.send(target[0], target[1], isDelete ? new byte[0] : body(batch));
        int status = response.status();
        if (response.isSuccess() || (isDelete && status == 404)) return;
        if (retriedCodes.get(status)) throw new RetriableException(response.describe() + " Check the server.");
        // These would reject every record, so skipping would lose the whole topic.
        boolean isWrongUrl = status == 404 && !settings.getString("http.api.url").contains("${");
        if (status < 400 || isWrongUrl || Set.of(401, 403, 405).contains(status)) throw sender.explain(response);
        if (batch.size() == 1) {
            applyBehavior("behavior.on.error", batch.get(0).record(), response.describe());
            return;
        }
        for (Item item : batch) { // Find the records that caused the error.
            send(List.of(item));
            complete(item.record());
        }
    }

    private byte[] payload(SinkRecord record) {
        if (isJson) return json.embeddable(record.valueSchema(), record.value()).getBytes(UTF_8);
        if (record.value() instanceof byte[] bytes) return bytes;
        return json.text(record.valueSchema(), record.value()).getBytes(UTF_8);
    }

    private byte[] body(List<Item> batch) {
        if (!isJson) {
            return join(batch, settings.raw("batch.prefix", ""), settings.raw("batch.separator", ","),
                    settings.raw("batch.suffix", ""));
        }
        boolean isArray = settings.getBoolean("batch.json.as.array") || settings.getInt("batch.max.size") > 1;
        return isArray ? join(batch, "[", ",", "]") : batch.get(0).payload();
    }

    private String expand(String url, SinkRecord record) {
        if (url.contains("${key}")) {
            String key = record.key() == null ? "" : json.text(record.keySchema(), record.key());
            if (key.matches("\\.{0,2}")) throw new DataException("The URL needs a key. Set one with ValueToKey.");
            url = url.replace("${key}", escape(key));
        }
        return url.replace("${topic}", escape(record.topic()));
    }

    private static String escape(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
