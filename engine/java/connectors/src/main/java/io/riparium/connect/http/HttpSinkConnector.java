package io.riparium.connect.http;

import io.riparium.connect.common.BaseSinkConnector;
import io.riparium.connect.common.Options;
import io.riparium.connect.common.Parsers;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Sends records to an HTTP endpoint. */
public final class HttpSinkConnector extends BaseSinkConnector {
    static final Tls TLS = new Tls("https.ssl.truststore.location", "https.ssl.truststore.password");
    static final Options OPTIONS = new Options()
            .group("Request")
            .text("http.api.url", Options.REQUIRED, "URL", "Its path and query can contain ${topic} and ${key}.",
                    url -> Parsers.url(url.replace("${topic}", "%20").replace("${key}", "%20")))
            .choice("request.method", "Method", "The HTTP method.", "POST", "PUT", "PATCH")
            .choice("request.body.format", "Body format", "string sends text and bytes unchanged.", "string", "json")
            .password("headers", null, "Headers", "Such as Content-Type:application/json|X-Api-Key:secret.")
            .advanced()
            .text("header.separator", "|", "Header separator", "Separates the headers.")
            .choice("behavior.on.null.values", "Tombstones", "delete sends DELETE to the URL with the record's key.",
                    "ignore", "delete", "log", "fail")
            .millis("http.connect.timeout.ms", 30_000, 1, "Connect timeout", "Limits the time to connect.")
            .millis("http.request.timeout.ms", 30_000, 1, "Request timeout", "Limits the time of a request.")
            .group("Authentication")
            .choice("auth.type", "Authentication", "For a bearer token, set an Authorization header.", "NONE", "BASIC")
            .text("connection.user", "", "User", "For BASIC.")
            .password("connection.password", null, "Password", "For BASIC.")
            .group("Batches").advanced()
            .integer("batch.max.size", 1, 1, "Batch size", "The maximum number of records in a request.")
            .text("batch.prefix", "", "Batch prefix", "Starts a string body.")
            .text("batch.separator", ",", "Batch separator", "Separates the records in a string body.")
            .text("batch.suffix", "", "Batch suffix", "Ends a string body.")
            .flag("batch.json.as.array", true, "JSON array", "Send an array even if the batch size is 1.")
            .group("Retries").advanced()
            .integer("max.retries", 10, 0, "Retries", "The task fails after this many retries of a request.")
            .millis("retry.backoff.ms", 3000, 1, "Retry backoff", "The first delay. It doubles up to 30 seconds.")
            .text("retry.on.status.codes", "408,429,500-", "Retried status codes", "Codes and ranges.",
                    HttpSinkTask::parseStatusCodes)
            .choice("behavior.on.error", "Rejected records", "fail uses the dead letter queue if there is one.",
                    "fail", "log", "ignore")
            .with(TLS::define)
            .rejectIf("connection.user", s -> s.is("auth.type", "BASIC") != s.has("connection.user"),
                    "Set both auth.type=BASIC and connection.user, or neither.")
            .rejectIf("headers", s -> Stream.of(s.secret("headers").split(Pattern.quote(s.getString("header.separator"))))
                    .anyMatch(header -> !header.isBlank() && header.indexOf(':') < 1), "Write each header as name:value.")
            .unsupported("Rejected records go to errors.deadletterqueue.topic.name.", "reporter.", "report.errors.as")
            .unsupported("Use a transform.", "regex.", "batch.key.pattern")
            .unsupported("Use headers.", "oauth2.", "sensitive.headers")
            .unsupported("", "http.proxy.", "https.ssl.keystore.", "https.ssl.cipher.suites", "https.ssl.enabled.protocols",
                    "https.ssl.protocol=TLSv1.3", "https.host.verifier.enabled=true", "retry.backoff.policy");

    public HttpSinkConnector() {
        super(OPTIONS, HttpSinkTask.class);
    }
}
