package io.riparium.connect.converters;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.riparium.access.ServerCheck;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.RetriableException;

/**
 * Sends requests to the first available URL of a schema registry. One thread. A rejected request throws
 * RegistryRejection. An outage throws RetriableException after the configured retries, so that
 * errors.retry.timeout applies.
 */
final class RegistryHttp {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_RESPONSE_BYTES = 16 << 20;
    private static final long MAX_RETRY_WAIT_MS = 20_000;

    private final RegistryConfig config;
    private final List<URI> urls;
    private final SSLSocketFactory tls;

    RegistryHttp(RegistryConfig config) {
        this.config = config;
        urls = config.urls();
        tls = urls.stream().anyMatch(url -> url.getScheme().equals("https")) ? config.socketFactory() : null;
    }

    /** Sends POST with the body as JSON, or GET if it is null. */
    JsonNode request(String path, Object body) {
        return request(body == null ? "GET" : "POST", path, body);
    }

    JsonNode request(String method, String path, Object body) {
        long waitMs = config.getInt(RegistryConfig.RETRY_WAIT);
        for (int retries = config.getInt(RegistryConfig.MAX_RETRIES);; retries--) {
            RetriableException failure = null;
            for (URI url : urls) {
                try {
                    return send(url, method, path, body);
                } catch (IOException e) {
                    failure = new RetriableException("The schema registry at " + withoutCredentials(url)
                            + " is unavailable. Check that it runs, and check " + RegistryConfig.URL
                            + " and the TLS settings.",
                            e);
                }
            }

            if (retries == 0 || Thread.currentThread().isInterrupted()) {
                throw failure;
            }

            Utils.sleep(waitMs);
            waitMs = Math.min(2 * waitMs, MAX_RETRY_WAIT_MS);
        }
    }

    private JsonNode send(URI url, String method, String path, Object body) throws IOException {
        HttpURLConnection connection = open(url, path);
        try {
            connection.setRequestMethod(method);
            if (body != null) {
                connection.setDoOutput(true);
                connection.setRequestProperty("Content-Type", "application/vnd.schemaregistry.v1+json");
                JSON.writeValue(connection.getOutputStream(), body);
            }

            // Only Riparium's own JVMs have ServerCheck. The request is buffered until its response is read.
            if (System.getenv(ServerCheck.CLUSTER_VARIABLE) != null && url.getPort() > 0) {
                connection.connect();
                ServerCheck.requireOwnIfInCluster(new InetSocketAddress(url.getHost(), url.getPort()));
            }

            int status = connection.getResponseCode();
            if (status == HttpURLConnection.HTTP_OK) {
                // Unlike readTree, readValue fails if the connection ended before the body.
                return JSON.readValue(connection.getInputStream().readNBytes(MAX_RESPONSE_BYTES),
                        JsonNode.class);
            }

            String error =
                    method + " " + path + " with HTTP " + status + errorMessage(connection.getErrorStream());
            if (status >= 500 || status == 408 || status == 429) {
                throw new IOException("The schema registry failed " + error);
            }
            throw new RegistryRejection(status,
                    "The schema registry rejected " + error + "." + nextStep(status));
        } finally {
            connection.disconnect();
        }
    }

    private HttpURLConnection open(URI url, String path) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(withoutCredentials(url) + path).toURL().openConnection();
        connection.setConnectTimeout(config.getInt(RegistryConfig.CONNECT_TIMEOUT));
        connection.setReadTimeout(config.getInt(RegistryConfig.READ_TIMEOUT));
        connection.setInstanceFollowRedirects(false);

        connection.setRequestProperty("Accept", "application/vnd.schemaregistry.v1+json, application/json");
        config.authorization(url).ifPresent(value -> connection.setRequestProperty("Authorization", value));

        if (connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(tls);
            if ("".equals(config.getString("ssl.endpoint.identification.algorithm"))) {
                https.setHostnameVerifier((host, session) -> true);
            }
        }
        return connection;
    }

    private static String errorMessage(InputStream body) throws IOException {
        try {
            JsonNode error = JSON.readTree(body == null ? new byte[0] : body.readNBytes(MAX_RESPONSE_BYTES));
            return error.has("message")
                    ? ": " + error.get("message").asText() + "; error code: "
                            + error.path("error_code").asInt()
                    : "";
        } catch (JsonProcessingException e) {
            return "";
        }
    }

    private static String nextStep(int status) {
        return switch (status) {
            case 401, 403 -> " Check the converter's basic.auth.user.info and that user's permissions.";
            case 404 -> " Register the schema, or check " + RegistryConfig.URL + ".";
            case 409 -> " Make the change compatible, or change the subject's compatibility level.";
            default -> "";
        };
    }

    private static String withoutCredentials(URI url) {
        return url.getScheme() + "://" + url.getRawAuthority().replaceFirst(".*@", "")
                + url.getRawPath().replaceFirst("/$", "");
    }
}
