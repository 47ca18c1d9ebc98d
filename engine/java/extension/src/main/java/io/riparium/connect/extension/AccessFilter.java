package io.riparium.connect.extension;

import io.riparium.access.BrowserPolicy;
import io.riparium.access.PeerKind;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Context;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.apache.kafka.connect.runtime.rest.errors.ConnectRestException;

/**
 * Responds with 403 to all but the owner and other workers, and to web pages, because connectors can read
 * files and run code.
 */
@PreMatching
public final class AccessFilter implements ContainerRequestFilter {
    private static final int FORBIDDEN = 403;
    private final BrowserPolicy browsers;
    /** A proxy for the request of the calling thread. */
    @Context
    private HttpServletRequest connection;

    AccessFilter(BrowserPolicy browsers) {
        this.browsers = browsers;
    }

    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        PeerKind peer =
                PeerKind.of(new InetSocketAddress(connection.getRemoteAddr(), connection.getRemotePort()),
                        new InetSocketAddress(connection.getLocalAddr(), connection.getLocalPort()));
        if (peer != PeerKind.OWNER && peer != PeerKind.CONNECT_WORKER) {
            throw new ConnectRestException(FORBIDDEN,
                    "Connectors can read files and run code, so only the OS user who runs "
                            + "this worker may call it. Send the request as that user, from the same host, "
                            + "not from a function.");
        }
        Optional<String> denial =
                browsers.denial(request.getHeaderString("Host"), request.getHeaderString("Origin"),
                        request.getHeaderString("Sec-Fetch-Site"));
        if (denial.isPresent()) {
            throw new ConnectRestException(FORBIDDEN, denial.get());
        }
    }
}
