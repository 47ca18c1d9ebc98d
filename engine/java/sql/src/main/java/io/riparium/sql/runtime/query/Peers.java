package io.riparium.sql.runtime.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.access.ServerCheck;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.common.ServerException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.state.HostInfo;

/** Calls the other servers of the service. Any thread that may block. */
public final class Peers {
    public static final String PULL_PATH = "/riparium/internal/pull";
    public static final String COUNTERS_PATH = "/riparium/internal/counters";

    private static final int CONNECT_TIMEOUT_MS = 2000;
    private static final int CALL_TIMEOUT_MS = 5000;
    private static final int SCAN_TIMEOUT_MS = 60_000;
    private static final int MAX_RESPONSE_BYTES = 4 << 20;

    private Peers() {}

    /**
     * Sends a POST, or a GET if the body is null. Returns nothing if the server does not respond properly.
     */
    public static Optional<ObjectNode> call(HostInfo peer, String path, JsonNode body) {
        try (InputStream response = open(peer, path, body, CALL_TIMEOUT_MS)) {
            return Optional.of(Json.parseObject(response.readNBytes(MAX_RESPONSE_BYTES)));
        } catch (IOException | ServerException e) {
            return Optional.empty();
        }
    }

    /**
     * Passes the rows of a forwarded pull query to the callback, until that returns false. Throws
     * UncheckedIOException.
     */
    static void pull(HostInfo peer, JsonNode request, Predicate<String> callback) {
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(open(peer, PULL_PATH, request, SCAN_TIMEOUT_MS),
                        StandardCharsets.UTF_8))) {
            lines.readLine(); // The header.

            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (!line.startsWith("[")) {
                    throw new IOException(
                            Json.parseObject(line.getBytes(StandardCharsets.UTF_8)).path("message").asText());
                }
                if (!callback.test(line)) {
                    return;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InputStream open(HostInfo peer, String path, JsonNode body, int timeoutMs)
            throws IOException {
        // Any member of a consumer group can advertise an address, and servers accept only local clients
        // anyway.
        InetAddress address = InetAddress.getByName(peer.host());
        if (!address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) == null) {
            throw ServerException
                    .unavailable("The rows are on the host " + peer.host() + ". Run the query there.");
        }

        URI uri = URI.create("http://" + Utils.formatAddress(address.getHostAddress(), peer.port()) + path);
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
        connection.setReadTimeout(timeoutMs);

        if (body != null) {
            connection.setDoOutput(true);
            connection.setRequestProperty("Content-Type", "application/json");
            connection.getOutputStream().write(body.toString().getBytes(StandardCharsets.UTF_8));
        }

        connection.connect(); // The request is buffered until its response is read.
        try {
            ServerCheck.requireOwn(new InetSocketAddress(address, peer.port()));
        } catch (IOException e) {
            connection.disconnect();
            throw e;
        }
        return connection.getInputStream();
    }
}
