package org.apache.kafka.connect.runtime.rest;

import io.riparium.access.ServerCheck;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.apache.kafka.common.config.AbstractConfig;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/**
 * Authenticates the worker to which a request is forwarded, because the request can contain a connector's
 * passwords. The class is in Kafka's package to override a package-private method.
 */
public final class CheckedRestClient extends RestClient {
    public CheckedRestClient(AbstractConfig config) {
        super(config);
    }

    @Override
    HttpClient httpClient(SslContextFactory.Client tls) {
        HttpClient client = super.httpClient(tls);

        // A request begins when it has a connection, before anything is sent.
        client.getRequestListeners().addBeginListener(request -> {
            try {
                ServerCheck.requireOwn((InetSocketAddress) request.getConnection().getRemoteSocketAddress());
            } catch (IOException | RuntimeException e) {
                request.abort(e);
            }
        });
        return client;
    }
}
