package io.riparium.connect.extension;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.access.BrowserPolicy;
import io.riparium.access.PeerKind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AccessTest {
    @Test
    void aSocketHasAnOwnerOnlyWhileItIsOpen() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            InetSocketAddress to = (InetSocketAddress) server.getLocalSocketAddress(), from;
            try (Socket client = new Socket(to.getAddress(), to.getPort())) {
                from = (InetSocketAddress) client.getLocalSocketAddress();
                assertEquals(PeerKind.OWNER, PeerKind.of(from, to));
            }

            assertEquals(PeerKind.OTHER, PeerKind.of(from, to));
        }
    }

    @Test
    void aHelpersDaemonIsThatHelperEvenWithANewEnvironment() throws IOException {
        for (var helper : Map.of(101, PeerKind.CONNECT_WORKER, 102, PeerKind.SQL_SERVER, 103, PeerKind.OTHER)
                .entrySet()) {
            try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
                server.setSoTimeout(60_000);
                new ProcessBuilder("prlimit", "--locks=" + helper.getKey() + ":", "setsid", "--fork", "env",
                        "-i", "bash", "-c",
                        "exec 3</dev/tcp/127.0.0.1/" + server.getLocalPort() + "; read -u 3").start();

                try (Socket accepted = server.accept()) {
                    assertEquals(helper.getValue(),
                            PeerKind.of((InetSocketAddress) accepted.getRemoteSocketAddress(),
                                    (InetSocketAddress) accepted.getLocalSocketAddress()));
                }
            }
        }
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
