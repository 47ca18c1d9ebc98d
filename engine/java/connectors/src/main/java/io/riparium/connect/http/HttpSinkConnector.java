package io.riparium.connect.http;

import io.riparium.connect.common.BaseSinkConnector;
import io.riparium.connect.common.Options;
import io.riparium.connect.common.Parsers;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Sends records to an HTTP endpoint. */
public final class HttpSinkConnector extends BaseSinkConnector {
    static final Tls TLS = new Tls("https.ssl.");
    static final Options OPTIONS = new Options()
            .group("Request")
            .text("http.api.url", Options.REQUIRED, "URL",
                    "Its path and query can contain ${topic}, ${key} and ${FIELD}.",
                    url -> Parsers.url(RecordTemplates.PLACEHOLDER.matcher(url).replaceAll("%20")))
            .choice("request.method", "Method", "The HTTP method.", "POST", "PUT", "PATCH")
            .choice("request.body.format", "Body format", "string sends text and bytes unchanged.", "string",
                    "json")
            .password("headers", null, "Headers", "Such as Content-Type:application/json|X-Api-Key:secret.")
            .advanced()
            .text("header.separator", "|", "Header separator", "Separates the headers.")
            .choice("json.decimal.format", "JSON decimal format", "How JSON holds decimals.", "NUMERIC",
                    "BASE64")
            .with(RecordTemplates::define)
            .choice("behavior.on.null.values", "Tombstones",
                    "delete sends DELETE to the URL with the record's key.",
                    "ignore", "delete", "log", "fail")
            .millis("http.connect.timeout.ms", 30_000, 1, "Connect timeout", "Limits the time to connect.")
            .millis("http.request.timeout.ms", 30_000, 1, "Request timeout", "Limits the time of a request.")
            .text("http.proxy.host", "", "Proxy host", "An HTTP proxy for all requests.")
            .integer("http.proxy.port", 0, 0, "Proxy port", "The port of the proxy.")
            .group("Authentication")
            .choice("auth.type", "Authentication", "For a bearer token, set an Authorization header.", "NONE",
                    "BASIC", "OAUTH2")
            .text("connection.user", "", "User", "For BASIC.")
            .password("connection.password", null, "Password", "For BASIC.")
            .with(OAuth2::define)
            .group("Batches").advanced()
            .integer("batch.max.size", 1, 1, "Batch size", "The maximum number of records in a request.")
            .text("batch.key.pattern", "", "Batch key",
                    "Records share a request only if this is equal, such as ${key}.")
            .text("batch.prefix", "", "Batch prefix", "Starts a string body.")
            .text("batch.separator", ",", "Batch separator", "Separates the records in a string body.")
            .text("batch.suffix", "", "Batch suffix", "Ends a string body.")
            .flag("batch.json.as.array", true, "JSON array", "Send an array even if the batch size is 1.")
            .group("Retries").advanced()
            .integer("max.retries", 10, 0, "Retries", "The task fails after this many retries of a request.")
            .millis("retry.backoff.ms", 3000, 1, "Retry backoff",
                    "The first delay. It doubles up to 30 seconds.")
            .text("retry.on.status.codes", "408,429,500-", "Retried status codes", "Codes and ranges.",
                    HttpSinkTask::parseStatusCodes)
            .choice("behavior.on.error", "Rejected records",
                    "fail uses the dead letter queue if there is one.",
                    "fail", "log", "ignore")
            .with(Reporter::define)
            .with(TLS::define)
            .rejectIf("http.proxy.port",
                    s -> s.has("http.proxy.host")
                            && (s.getInt("http.proxy.port") == 0 || s.getInt("http.proxy.port") > 65_535),
                    "Set http.proxy.port to the proxy's port.")
            .with(options -> Stream.of("batch.prefix", "batch.suffix").forEach(key -> options.rejectIf(key,
                    s -> s.isCompatible() && s.has(key) && s.is("request.body.format", "json"),
                    key + " needs request.body.format=string.")))
            .rejectIf("connection.user", s -> s.is("auth.type", "BASIC") != s.has("connection.user")
                    && (!s.isCompatible() || s.is("auth.type", "BASIC")),
                    "Set both auth.type=BASIC and connection.user, or neither.")
            .rejectIf("headers",
                    s -> Stream.of(s.secret("headers").split(Pattern.quote(s.getString("header.separator"))))
                            .anyMatch(header -> !header.isBlank() && header.indexOf(':') < 1),
                    "Write each header as name:value.");

    public HttpSinkConnector() {
        super(OPTIONS, HttpSinkTask.class);
    }
}
