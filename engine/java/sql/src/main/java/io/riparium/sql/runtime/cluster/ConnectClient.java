package io.riparium.sql.runtime.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.riparium.access.ServerCheck;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import io.riparium.sql.runtime.config.ServerConfig;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import org.apache.kafka.common.utils.Utils;

/**
 * Calls the REST API of Kafka Connect on this machine. Any thread that may block. Failures throw
 * ServerException. Source: https://kafka.apache.org/documentation/#connect_rest.
 */
public record ConnectClient(String url) {
    private static final int CONNECT_TIMEOUT_MS = 2000;
    /** Just above Connect's own timeout for a request. */
    private static final int READ_TIMEOUT_MS = 95_000;
    private static final int MAX_RESPONSE_BYTES = 16 << 20;
    private static final int MAX_ATTEMPTS = 20;
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    /** The body is a missing node if there is none. */
    public record Response(int status, JsonNode body) {
        public boolean isNotFound() {
            return status == HttpURLConnection.HTTP_NOT_FOUND;
        }

        /** Connect has the same status for a taken name as for a rebalance. */
        public boolean alreadyExists() {
            return status == HttpURLConnection.HTTP_CONFLICT
                    && body.path("message").asText().contains("already exists");
        }

        /** Returns the body, or throws Connect's error. */
        public JsonNode require() {
            if (status / 100 != 2) {
                throw ServerException
                        .badStatement("Kafka Connect: " + body.path("message").asText("HTTP " + status));
            }
            return body;
        }
    }

    public Response get(String path) {
        return call("GET", path, null);
    }

    /** The body may be null. A request is repeated only if Connect has refused it during a rebalance. */
    public Response call(String method, String path, JsonNode body) {
        if (url.isEmpty()) {
            throw ServerException
                    .badStatement("This SQL server has no Kafka Connect cluster (" + ServerConfig.CONNECT_URL
                            + "). Use 'ripariumctl connector' or the Connectors page.");
        }

        try {
            for (int attempt = 1;; attempt++) {
                Response response = send(method, URI.create(url).resolve(path), body);

                if (response.status() != HttpURLConnection.HTTP_CONFLICT || response.alreadyExists()
                        || attempt == MAX_ATTEMPTS) {
                    return response;
                }
                Threads.sleep(RETRY_DELAY);
            }
        } catch (IOException e) {
            throw ServerException.badStatement(method.equals("GET")
                    ? "Kafka Connect is off, or no worker responds. See 'ripariumctl status', or turn "
                            + "it on with "
                            + "'ripariumctl connect enable' or on the Connectors page."
                    : "Kafka Connect did not respond, so the statement may have been applied. Check with "
                            + "SHOW CONNECTORS.");
        }
    }

    private static Response send(String method, URI uri, JsonNode body) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        try {
            connection.setRequestMethod(method);
            connection.setInstanceFollowRedirects(false);
            connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
            connection.setReadTimeout(READ_TIMEOUT_MS);
            connection.setRequestProperty("Accept", "application/json");
            connection.setRequestProperty("Connection", "close");

            byte[] content = body == null ? null : Utils.utf8(body.toString());
            if (content != null) {
                connection.setRequestProperty("Content-Type", "application/json");
                connection.setDoOutput(true);
                // Otherwise Java sends it again on a new connection.
                connection.setFixedLengthStreamingMode(content.length);
            }

            connection.connect();
            ServerCheck
                    .requireOwn(new InetSocketAddress(InetAddress.getByName(uri.getHost()), uri.getPort()));
            if (content != null) {
                connection.getOutputStream().write(content);
            }

            int status = connection.getResponseCode();
            InputStream response = status < 400 ? connection.getInputStream() : connection.getErrorStream();
            return new Response(status,
                    Json.parse(response == null ? new byte[0] : response.readNBytes(MAX_RESPONSE_BYTES)));
        } finally {
            connection.disconnect();
        }
    }
}
