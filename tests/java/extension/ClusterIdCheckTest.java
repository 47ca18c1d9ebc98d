package org.apache.kafka.common.network;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.access.ServerCheck;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;

class ClusterIdCheckTest {
    private static final Map<String, String> EXTERNAL = Map.of(ClusterIdCheck.ID_VARIABLE, "named");
    private static final Map<String, String> LOCAL =
            Map.of(ClusterIdCheck.ID_VARIABLE, "named", ServerCheck.CLUSTER_VARIABLE, "a:9092,b:9092");

    @Test
    void theNamedClusterIsAccepted() throws IOException {
        assertTrue(isChecked(LOCAL, "b:9092", "named"));
    }

    @Test
    void anotherIdOrNoneIsRefused() {
        for (var environment : List.of(LOCAL, EXTERNAL)) {
            for (String id : new String[]{"other", null}) {
                var error = assertThrows(AuthenticationException.class,
                        () -> isChecked(environment, "b:9092", id));
                assertTrue(error.getMessage().contains("not named (INCONSISTENT_CLUSTER_ID)"));
            }
        }
    }

    @Test
    void aClientOfOtherServersIsNotChecked() throws IOException {
        assertFalse(isChecked(LOCAL, "east:9092", "other"));
    }

    /**
     * Connects to a broker that reports this ID. Returns whether the channel was ready only after the
     * response.
     */
    private static boolean isChecked(Map<String, String> environment, String bootstrap, String reportedId)
            throws IOException {
        Map<String, ?> settings = Map.of("bootstrap.servers", List.of(bootstrap));
        try (var builder = ClusterIdCheck.addTo(new PlaintextChannelBuilder(null), settings, environment);
                var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var socket = SocketChannel.open(listener.getLocalSocketAddress());
                var broker = new DataOutputStream(listener.accept().getOutputStream());
                var selector = java.nio.channels.Selector.open()) {
            SelectionKey key = socket.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            KafkaChannel channel = builder.buildChannel("1", key, 1024, null, null);
            channel.prepare();
            if (channel.ready()) return false;

            var response = new MetadataResponseData().setClusterId(reportedId);
            byte[] body = MessageUtil.toByteBufferAccessor(response, (short) 4).buffer().array();
            broker.writeInt(Integer.BYTES + body.length);
            broker.writeInt(0); // The correlation ID.
            broker.write(body);

            while (!channel.ready()) {
                selector.selectedKeys().clear();
                assertTrue(selector.select(60_000) > 0);
                channel.prepare();
            }
            return true;
        }
    }
}
