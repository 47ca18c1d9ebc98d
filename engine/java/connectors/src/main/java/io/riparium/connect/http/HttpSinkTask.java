package io.riparium.connect.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.riparium.connect.common.Json;
import io.riparium.connect.common.Parsers;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Values;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Sends each batch as one request. An item's target is the method and the URL. In place of Confluent's
 * connector, it also forwards the records' headers, prints values as that one does, and applies
 * behavior.on.error to whole requests.
 */
public final class HttpSinkTask extends BatchingSinkTask {
    private static final String NULL_VALUES = "behavior.on.null.values";
    private static final int MAX_STATUS = 999;
    /** The HTTP client sets these headers itself. */
    private static final Pattern RESERVED_HEADER =
            Pattern.compile("(?i)connection|content-length|expect|host|upgrade|transfer-encoding");

    private HttpSender sender;
    private RecordTemplates templates;
    private Reporter reporter;
    /** Null unless auth.type is OAUTH2. */
    private OAuth2 oauth;
    private boolean hasToken;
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
            if (!parts.matches())
                throw new IllegalArgumentException("Write codes and ranges such as 429,502-504,520-");

            int first = Integer.parseInt(parts.group(1));
            int last = parts.group(2) == null ? first : MAX_STATUS;
            if (parts.group(3) != null) last = Integer.parseInt(parts.group(3));
            codes.set(Math.min(first, last), Math.max(first, last) + 1);
        }

        return codes;
    }

    @Override
    protected void configure() {
        json = new Json(settings.getString("json.decimal.format"));
        templates = new RecordTemplates(settings, json);

        sender = newSender(new HttpSender.Keys("http.api.url", "auth.type, connection.password and headers",
                HttpSinkConnector.TLS.pathKey()));
        if (settings.is("auth.type", "OAUTH2")) oauth = new OAuth2(settings, newSender(OAuth2.KEYS));

        isJson = settings.is("request.body.format", "json");
        sender.header("Content-Type", isJson ? "application/json" : "text/plain; charset=UTF-8");
        Parsers.pairs(settings.secret("headers"), settings.getString("header.separator"), ':')
                .forEach(header -> sender.header(header.getKey(), header.getValue()));
        if (settings.is("auth.type", "BASIC")) {
            sender.basicAuth(settings.getString("connection.user"), settings.secret("connection.password"));
        }

        retriedCodes = parseStatusCodes(settings.getString("retry.on.status.codes"));
        reporter = new Reporter(settings);
    }

    @Override
    public void stop() {
        if (reporter != null) reporter.close();
        super.stop();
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
            return item(record, method, url, payload(record));
        }

        if (settings.is(NULL_VALUES, "delete")) {
            if (!url.contains("${key}"))
                url = url.replaceFirst("/?(?=\\?|$)", Matcher.quoteReplacement("/${key}"));
            return item(record, "DELETE", url, new byte[0]);
        }

        if (!settings.is(NULL_VALUES, "fail")) {
            applyBehavior(NULL_VALUES, record, "It is a tombstone.");
        } else if (settings.isCompatible()) {
            giveUp(List.of(new Item(record, "- " + url, new byte[0])), null,
                    "It is a tombstone. Change " + NULL_VALUES + ".");
        } else {
            throw new DataException("It is a tombstone. Change " + NULL_VALUES + ".");
        }
        return null;
    }

    @Override
    protected void send(List<Item> batch) {
        if (oauth != null && !hasToken) renewToken();

        HttpSender.Response response;
        try {
            response = request(batch);
        } catch (RetriableException e) {
            if (!settings.isCompatible() || !isLastAttempt()) throw e;
            giveUp(batch, null, e.getMessage());
            return;
        }

        int status = response.status();
        if (response.isSuccess() || (isDelete(batch) && status == 404)) {
            reporter.report(Reporter.RESULT, batch.stream().map(Item::record).toList(), response.body(),
                    Map.of());
            return;
        }

        if (retriedCodes.get(status) && !(settings.isCompatible() && isLastAttempt())) {
            throw new RetriableException(response.describe() + " Check the server.");
        }

        // These would reject every record, so skipping would lose the whole topic.
        boolean isWrongUrl = status == 404 && !settings.getString("http.api.url").contains("${");
        if (!settings.isCompatible()
                && (status < 400 || isWrongUrl || Set.of(401, 403, 405).contains(status))) {
            throw sender.explain(response);
        }

        if (batch.size() == 1 || settings.isCompatible()) {
            giveUp(batch, response, response.describe());
            return;
        }

        for (Item item : batch) { // Find the records that caused the error.
            send(List.of(item));
            complete(item.record());
        }
    }

    private HttpSender newSender(HttpSender.Keys keys) {
        HttpClient.Builder client =
                HttpClient.newBuilder().sslContext(HttpSinkConnector.TLS.context(settings, true));
        if (settings.has("http.proxy.host")) {
            client.proxy(ProxySelector.of(
                    InetSocketAddress.createUnresolved(settings.getString("http.proxy.host"),
                            settings.getInt("http.proxy.port"))));
        }
        return new HttpSender(keys, client, settings.getLong("http.connect.timeout.ms"),
                settings.getLong("http.request.timeout.ms"));
    }

    private Item item(SinkRecord record, String method, String url, byte[] payload) {
        String batchKey = templates.fill(settings.getString("batch.key.pattern"), record, text -> text);
        return new Item(record, method + " " + templates.url(url, record), payload,
                List.of(batchKey, headers(record)));
    }

    private List<Map.Entry<String, String>> headers(SinkRecord record) {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        for (Header header : record.headers()) {
            if (!settings.isCompatible() || header.value() == null
                    || RESERVED_HEADER.matcher(header.key()).matches())
                continue;

            String value = Values.convertToString(header.schema(), header.value());
            try {
                HttpRequest.newBuilder().header(header.key(), value);
            } catch (IllegalArgumentException e) {
                throw new DataException(
                        "One of its headers is not valid in HTTP. Remove it with the transform DropHeaders.");
            }
            headers.add(Map.entry(header.key(), value));
        }

        return headers;
    }

    /** A token's lifetime is optional in OAuth 2, so a 401 is the sign to renew it. */
    private HttpSender.Response request(List<Item> batch) {
        String[] target = batch.get(0).target().split(" ", 2);
        byte[] body = isDelete(batch) ? new byte[0] : body(batch);
        HttpSender.Response response =
                sender.send(target[0], target[1], headers(batch.get(0).record()), body);
        if (oauth == null || response.status() != 401) return response;
        renewToken();
        return sender.send(target[0], target[1], headers(batch.get(0).record()), body);
    }

    private void renewToken() {
        hasToken = false;
        sender.header("Authorization", "Bearer " + oauth.fetchToken());
        hasToken = true;
    }

    private static boolean isDelete(List<Item> batch) {
        return batch.get(0).target().startsWith("DELETE ");
    }

    /** Reports the records, and applies behavior.on.error. {@code response} is null if there was none. */
    private void giveUp(List<Item> batch, HttpSender.Response response, String reason) {
        String content = response == null ? "" : response.body();
        for (Item item : batch) {
            Map<String, Object> details = new LinkedHashMap<>();
            details.put("error_message", reason);
            details.put("response_content", content);
            details.put("status_code", response == null ? null : response.status());
            details.put("payload", new String(item.payload(), UTF_8));
            details.put("url", item.target().split(" ", 2)[1]);

            reporter.report(Reporter.ERROR, List.of(item.record()),
                    settings.is("report.errors.as", "http_response") ? content : reason, details);
        }

        if (settings.isCompatible() && settings.is("behavior.on.error", "fail")) {
            throw new ConnectException(reason + " Then restart the task, or change behavior.on.error.");
        }
        batch.forEach(item -> applyBehavior("behavior.on.error", item.record(), reason));
    }

    private byte[] payload(SinkRecord record) {
        Schema schema = record.valueSchema();
        Object value = record.value();
        if (isJson)
            return settings.isCompatible() ? json.encode(schema, value)
                    : json.embeddable(schema, value).getBytes(UTF_8);
        if (value instanceof byte[] bytes && !templates.replacesText()) return bytes;
        // People write regex.patterns for Java's form of a value, such as Struct{id=1}.
        String text = settings.isCompatible() && !(value instanceof byte[]) ? value.toString()
                : json.text(schema, value);
        return templates.replace(text, record).getBytes(UTF_8);
    }

    private byte[] body(List<Item> batch) {
        if (!isJson) {
            return join(batch, settings.raw("batch.prefix", ""), settings.raw("batch.separator", ","),
                    settings.raw("batch.suffix", ""));
        }
        boolean isArray = settings.getBoolean("batch.json.as.array") || settings.getInt("batch.max.size") > 1;
        return isArray ? join(batch, "[", ",", "]") : batch.get(0).payload();
    }
}
