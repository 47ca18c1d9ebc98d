package io.riparium.access;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Optional;

/**
 * Authenticates a local server, because any user can listen on the address of a dead one. Call it after
 * connecting and before sending. Any thread; a check takes milliseconds.
 */
public final class ServerCheck {
    /** The environment variable with the bootstrap servers of the local cluster that started this process. */
    public static final String CLUSTER_VARIABLE = "RIPARIUM_HELPER_CLUSTER";

    private ServerCheck() {}

    /**
     * Throws ConnectException unless a server listens at the address, and only this user or root has sockets
     * there.
     */
    public static void requireOwn(InetSocketAddress server) throws IOException {
        // A wildcard listener of this machine says nothing about a server on another one.
        if (!server.getAddress().isLoopbackAddress()
                && NetworkInterface.getByInetAddress(server.getAddress()) == null) {
            throw new ConnectException("The server at " + server + " is not on this machine.");
        }

        int ownUid = TcpSocket.ownUid();
        for (int attempt = 0; attempt < TcpSocket.ATTEMPTS; attempt++) {
            // Accepted sockets count too: an impostor can keep a connection and give the address back.
            List<TcpSocket> sockets = TcpSocket.onPort(server.getPort()).stream()
                    .filter(socket -> socket.local().equals(server)
                            || socket.local().getAddress().isAnyLocalAddress())
                    .toList();
            if (sockets.stream().anyMatch(socket -> socket.uid() != ownUid && socket.uid() != 0)) {
                throw new ConnectException(
                        "A program of another OS user answers at " + server + ". Stop that program.");
            }
            if (sockets.stream().anyMatch(TcpSocket::isListener)) {
                return;
            }
        }

        throw new ConnectException("The server at " + server + " has stopped.");
    }

    /**
     * Like {@link #requireOwn}, but only in the cluster's address range, 127.N.0.0/16. A connector may call
     * other servers.
     */
    public static void requireOwnIfInCluster(InetSocketAddress server) throws IOException {
        if (!server.isUnresolved()
                && clusterPrefix().filter(server.getAddress().getHostAddress()::startsWith).isPresent()) {
            requireOwn(server);
        }
    }

    /** Returns what the addresses of the local cluster that started this process begin with: "127.N.". */
    public static Optional<String> clusterPrefix() {
        return Optional.ofNullable(System.getenv(CLUSTER_VARIABLE))
                .map(bootstrap -> bootstrap.substring(0, bootstrap.indexOf('.', "127.".length()) + 1));
    }
}
