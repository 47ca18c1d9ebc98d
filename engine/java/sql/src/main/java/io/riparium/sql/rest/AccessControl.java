package io.riparium.sql.rest;

import io.riparium.access.BrowserPolicy;
import io.riparium.access.PeerKind;
import io.riparium.sql.runtime.common.ServerException;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/**
 * Refuses all but the owner and other SQL servers, and web pages, because the server holds the cluster's
 * credentials. Thread-safe.
 */
final class AccessControl {
    private final BrowserPolicy browsers;
    /** Finding a socket's owner takes milliseconds, so it is done once for each connection. */
    private final Map<HttpConnection, PeerKind> trusted = Collections.synchronizedMap(new WeakHashMap<>());

    AccessControl(String advertisedHost) {
        browsers = new BrowserPolicy(advertisedHost, List.of());
    }

    /** Blocks, and throws ServerException if the request is refused. */
    void check(HttpServerRequest request) throws IOException {
        if (!trusted.containsKey(request.connection())) {
            PeerKind peer = PeerKind.of(address(request.remoteAddress()), address(request.localAddress()));
            if (peer != PeerKind.OWNER && peer != PeerKind.SQL_SERVER) {
                throw new ServerException(ServerException.FORBIDDEN,
                        "The SQL server holds the cluster's credentials, so only "
                                + "the OS user who runs it may call it. Send the request as that user, from "
                                + "the same host, not from a function.");
            }
            trusted.put(request.connection(), peer);
        }

        // Browsers do not use cleartext HTTP/2, so their requests always have a Host header.
        Optional<String> denial =
                browsers.denial(request.getHeader("Host"), request.getHeader("Origin"),
                        request.getHeader("Sec-Fetch-Site"));
        if (denial.isPresent()) {
            throw new ServerException(ServerException.FORBIDDEN, denial.get());
        }
    }

    /**
     * Connect's API admits no SQL server. Riparium's client sends the header with every other statement
     * (decision 0128).
     */
    boolean allowsConnectors(HttpServerRequest request) {
        return trusted.get(request.connection()) == PeerKind.OWNER
                && request.getHeader("Riparium-No-Connectors") == null;
    }

    private static InetSocketAddress address(SocketAddress address) {
        return new InetSocketAddress(address.hostAddress(), address.port());
    }
}
