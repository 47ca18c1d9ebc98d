package io.riparium.connect.extension;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.access.BrowserPolicy;
import io.riparium.access.SocketOwner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AccessTest {
    @Test
    void aSocketHasAnOwnerOnlyWhileItIsOpen() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            InetSocketAddress to = (InetSocketAddress) server.getLocalSocketAddress(), from;
            try (Socket client = new Socket(to.getAddress(), to.getPort())) {
                from = (InetSocketAddress) client.getLocalSocketAddress();
                assertEquals(OptionalInt.of(SocketOwner.ownUid()), SocketOwner.of(from, to));
            }
            assertEquals(OptionalInt.empty(), SocketOwner.of(from, to));
        }
    }

    @Test
    void theClientsEndOfTheConnectionCounts() {
        String row = "   0: %s %s 01 00000000:00000000 00:00000000 00000000  %d        0 77 1";
        Stream<String> rows = Stream.of(row.formatted("7F00007F:1F93", "7F00007F:C000", 1000),
                row.formatted("7F01017F:C000", "7F00007F:1F93", 1000), row.formatted("7F00007F:C000", "7F00007F:1F93", 1001));
        assertEquals(OptionalInt.of(1001),
                SocketOwner.find(rows, new InetSocketAddress("127.0.0.127", 0xC000), new InetSocketAddress("127.0.0.127", 8083)));
    }

    @Test
    void webPagesAreDenied() {
        BrowserPolicy policy = new BrowserPolicy("worker", List.of("*", "http://ui"));
        for (String host : List.of("localhost:8083", "127.3.1.201:8083", "[::1]:8083", "worker")) {
            assertEquals(Optional.empty(), policy.denial(host, null, "none"));
        }
        assertEquals(Optional.empty(), policy.denial("localhost", "http://ui", "cross-site"));
        assertTrue(policy.denial("127.0.0.1.example.com:8083", null, "same-origin").isPresent());
        assertTrue(policy.denial("localhost:8083", "http://localhost:3000", null).isPresent());
        assertTrue(policy.denial("localhost:8083", "null", null).isPresent());
        assertTrue(policy.denial("localhost:8083", null, "cross-site").isPresent());
    }
}
