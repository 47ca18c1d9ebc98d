package io.riparium.connect.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;

/**
 * Sends blocking requests with bounded time and memory. Errors name only the host, as a path can hold a
 * secret.
 */
public final class HttpSender {
    private static final int MAX_RESPONSE_BYTES = 16 << 20;
    private static final int MAX_QUOTED_CHARS = 300;
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** The configuration keys that errors refer to. */
    public record Keys(String url, String credentials, String trustStore) {}

    public record Response(String host, int status, String body) {
        public boolean isSuccess() {
            return status / 100 == 2;
        }

        /** Returns a missing node if the body is not JSON. */
        public JsonNode json() {
            try {
                return MAPPER.readTree(body);
            } catch (IOException e) {
                return MissingNode.getInstance();
            }
        }

        public String describe() {
            String quote = body.substring(0, Math.min(body.length(), MAX_QUOTED_CHARS))
                    .replaceAll("\\s+", " ").trim();
            return host + " returned HTTP " + status + (quote.isEmpty() ? "." : ": " + quote + ".");
        }
    }

    private final HttpClient client;
    private final Keys keys;
    private final long timeoutMs;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    public HttpSender(Keys keys, SSLContext tls, long connectTimeoutMs, long requestTimeoutMs) {
        this(keys, HttpClient.newBuilder().sslContext(tls), connectTimeoutMs, requestTimeoutMs);
    }

    HttpSender(Keys keys, HttpClient.Builder builder, long connectTimeoutMs, long requestTimeoutMs) {
        this.keys = keys;
        timeoutMs = requestTimeoutMs;
        client = builder.version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Duration.ofMillis(connectTimeoutMs)).build();
    }

    public static boolean isTransient(int status) {
        return status == 408 || status == 429 || status >= 500;
    }

    /** Sets a header of all requests. */
    public void header(String name, String value) {
        try {
            HttpRequest.newBuilder().header(name, value);
        } catch (IllegalArgumentException e) {
            throw new ConnectException(
                    "The header " + name + " is reserved or has illegal characters. Correct it.");
        }
        headers.put(name, value);
    }

    public void basicAuth(String user, String password) {
        header("Authorization",
                "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
    }

    /** Throws RetriableException if no complete response arrives. */
    public Response send(String method, String url, byte[] body) {
        return send(method, url, List.of(), body);
    }

    /** A header of all requests replaces one of {@code moreHeaders}, which must be valid. */
    Response send(String method, String url, List<Map.Entry<String, String>> moreHeaders, byte[] body) {
        URI uri = URI.create(url);
        var request =
                HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        moreHeaders.forEach(header -> request.header(header.getKey(), header.getValue()));
        headers.forEach(request::setHeader);

        var received = new ByteArrayOutputStream();
        var response =
                client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArrayConsumer(chunk -> {
                    if (received.size() < MAX_RESPONSE_BYTES) chunk.ifPresent(received::writeBytes);
                }));

        try {
            int status = response.get(timeoutMs, TimeUnit.MILLISECONDS).statusCode();
            return new Response(uri.getAuthority(), status, received.toString(UTF_8));
        } catch (ExecutionException e) {
            throw noResponse(uri, e.getCause());
        } catch (TimeoutException e) {
            throw noResponse(uri, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw noResponse(uri, e);
        } finally {
            response.cancel(true);
        }
    }

    /** Explains a response that no single record caused. It is a RetriableException if waiting can help. */
    public ConnectException explain(Response response) {
        if (isTransient(response.status))
            return new RetriableException(response.describe() + " Check the server.");
        boolean isDenied = response.status == 401 || response.status == 403;
        return new ConnectException(
                response.describe() + " Check " + (isDenied ? keys.credentials : keys.url) + ".");
    }

    private ConnectException noResponse(URI uri, Throwable error) {
        String message = "No response from " + uri.getAuthority() + ": " + error + ". ";
        if (ExceptionUtils.indexOfType(error, CertificateException.class) >= 0) {
            return new ConnectException(
                    message + "Check the host name, and add its CA to " + keys.trustStore + ".");
        }
        return new RetriableException(message + "Check that the server is running, and " + keys.url + ".");
    }
}
