package org.apache.kafka.common.network;

import io.riparium.access.ServerCheck;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.channels.SelectionKey;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalSerde;

/**
 * Asks for the cluster ID as the last step of a connection's authentication, so the client sends nothing
 * before it matches (decision 0145). Another ID, or none, throws AuthenticationException, which clients pass
 * to their callers. It runs on the client's network thread and never blocks;
 * socket.connection.setup.timeout.ms applies.
 */
final class ClusterIdCheck implements Authenticator {
    /** The environment variable with the ID of the cluster that this process serves. */
    static final String ID_VARIABLE = "RIPARIUM_HELPER_CLUSTER_ID";

    /** Every broker since Kafka 1.0 has this version. */
    private static final short METADATA_VERSION = 4;
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private final KafkaChannel channel;
    private final TransportLayer transport;
    private final Authenticator login;
    private final String expectedId;
    private final RequestHeader header;
    private final Send request;
    private final NetworkReceive response;

    private ClusterIdCheck(KafkaChannel channel, String expectedId, String clientId) {
        this.channel = channel;
        this.expectedId = expectedId;
        transport = (TransportLayer) readField("transportLayer");
        login = (Authenticator) readField("authenticator");

        header = new RequestHeader(ApiKeys.METADATA, METADATA_VERSION, clientId, 0);
        request = new MetadataRequest.Builder(List.of(), false).build(METADATA_VERSION).toSend(header);
        response = new NetworkReceive(MAX_RESPONSE_BYTES, channel.id());
    }

    /** Leaves out a client that names none of the local cluster's servers, such as MirrorMaker's. */
    static ChannelBuilder addTo(ChannelBuilder builder, Map<String, ?> settings,
            Map<String, String> environment) {
        String expectedId = environment.getOrDefault(ID_VARIABLE, "");
        String localServers = environment.get(ServerCheck.CLUSTER_VARIABLE);
        boolean namesAnotherCluster =
                localServers != null && settings.get("bootstrap.servers") instanceof List<?> servers
                        && Collections.disjoint(servers, List.of(localServers.split(",")));
        if (expectedId.isEmpty() || namesAnotherCluster) return builder;

        return new CheckedBuilder(builder, expectedId, Objects.toString(settings.get("client.id"), ""));
    }

    @Override
    public void authenticate() throws IOException {
        if (!login.complete()) login.authenticate();
        if (!login.complete() || !sendRequest()) return;

        response.readFrom(transport);
        if (!response.complete()) return;

        var metadata = (MetadataResponse) AbstractResponse.parseResponse(response.payload().rewind(), header);
        if (!expectedId.equals(metadata.clusterId())) throw refusal(metadata.clusterId());

        // This makes the channel ready. Re-authentication (KIP-368) also needs Kafka's own class there.
        setAuthenticator(login);
    }

    /** A check that has passed is no longer the channel's authenticator. */
    @Override
    public boolean complete() {
        return false;
    }

    @Override
    public KafkaPrincipal principal() {
        return login.principal();
    }

    @Override
    public Optional<KafkaPrincipalSerde> principalSerde() {
        return login.principalSerde();
    }

    @Override
    public void close() throws IOException {
        login.close();
    }

    /** Returns whether all of it is sent. */
    private boolean sendRequest() throws IOException {
        if (!request.completed()) request.writeTo(transport);

        if (request.completed()) {
            transport.removeInterestOps(SelectionKey.OP_WRITE);
        } else {
            transport.addInterestOps(SelectionKey.OP_WRITE);
        }
        return request.completed();
    }

    private AuthenticationException refusal(String reportedId) {
        String printableId = Objects.toString(reportedId, "unknown").replaceAll("\\P{Print}", "?");
        return new AuthenticationException(String.format(
                "%s:%s leads to a different cluster: its ID is %.100s, not %.100s (INCONSISTENT_CLUSTER_ID). "
                        + "Check which program listens there, and the brokers' advertised.listeners.",
                channel.socketAddress().getHostAddress(), channel.socketPort(), printableId, expectedId));
    }

    private Object readField(String name) {
        try {
            return channelField(name).get(channel);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot read KafkaChannel." + name, e);
        }
    }

    private void setAuthenticator(Authenticator authenticator) {
        try {
            channelField("authenticator").set(channel, authenticator);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot set KafkaChannel.authenticator", e);
        }
    }

    private static Field channelField(String name) throws NoSuchFieldException {
        Field field = KafkaChannel.class.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private record CheckedBuilder(ChannelBuilder builder, String expectedId,
            String clientId) implements ChannelBuilder {
        @Override
        public void configure(Map<String, ?> settings) {
            builder.configure(settings);
        }

        @Override
        public KafkaChannel buildChannel(String id, SelectionKey key, int maxReceiveSize, MemoryPool pool,
                ChannelMetadataRegistry registry) {
            KafkaChannel channel = builder.buildChannel(id, key, maxReceiveSize, pool, registry);
            ClusterIdCheck check = new ClusterIdCheck(channel, expectedId, clientId);
            check.setAuthenticator(check);
            return channel;
        }

        @Override
        public void close() {
            builder.close();
        }
    }
}
