package org.apache.kafka.common.network;

import io.riparium.access.ServerCheck;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalSerde;

/**
 * Makes every Kafka client in this JVM authenticate the cluster's plaintext listeners (decision 0111). Kafka
 * has no hook for that, so this class replaces the one in kafka-clients 4.3, which is later on the class
 * path. Check it when upgrading Kafka.
 */
public class PlaintextChannelBuilder implements ChannelBuilder {
    /** Only brokers pass a listener name. */
    public PlaintextChannelBuilder(ListenerName listenerName) {}

    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public KafkaChannel buildChannel(String id, SelectionKey key, int maxReceiveSize, MemoryPool pool,
            ChannelMetadataRegistry registry) {
        return new KafkaChannel(id, new CheckedTransport(key), Anonymous::new, maxReceiveSize,
                pool == null ? MemoryPool.NONE : pool, registry);
    }

    @Override
    public void close() {}

    /** To the client, an impostor looks like a broker that is down, so it tries again. */
    private static final class CheckedTransport extends PlaintextTransportLayer {
        CheckedTransport(SelectionKey key) {
            super(key);
        }

        @Override
        public boolean finishConnect() throws IOException {
            boolean connected = super.finishConnect();
            if (connected) {
                ServerCheck.requireOwnIfInCluster((InetSocketAddress) socketChannel().getRemoteAddress());
            }
            return connected;
        }
    }

    private static final class Anonymous implements Authenticator {
        @Override
        public void authenticate() {}

        @Override
        public KafkaPrincipal principal() {
            return KafkaPrincipal.ANONYMOUS;
        }

        @Override
        public Optional<KafkaPrincipalSerde> principalSerde() {
            return Optional.empty();
        }

        @Override
        public boolean complete() {
            return true;
        }

        @Override
        public void close() {}
    }
}
