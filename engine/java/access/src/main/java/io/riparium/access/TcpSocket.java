package io.riparium.access;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An open TCP socket of this machine. Any thread. Source: Linux's Documentation/networking/proc_net_tcp.rst.
 */
record TcpSocket(InetSocketAddress local, InetSocketAddress remote, int uid, long inode) {
    /** The kernel can skip a row if other sockets close while the table is read. */
    static final int ATTEMPTS = 3;
    private static final int LOCAL_ADDRESS = 1, REMOTE_ADDRESS = 2, UID = 7, INODE = 9;
    private static final Pattern SPACES = Pattern.compile(" +");

    static int ownUid() throws IOException {
        return (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
    }

    /** Returns one end of a connection, or nothing if that is closed or on another host. */
    static Optional<TcpSocket> find(InetSocketAddress local, InetSocketAddress remote) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            for (TcpSocket socket : onPort(local.getPort())) {
                if (socket.local.equals(local) && socket.remote.equals(remote)) {
                    return Optional.of(socket);
                }
            }
        }
        return Optional.empty();
    }

    static List<TcpSocket> onPort(int localPort) throws IOException {
        String port = String.format(":%04X", localPort);

        List<TcpSocket> sockets = new ArrayList<>();
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            List<String> rows = Files.exists(table) ? Files.readAllLines(table) : List.of();
            rows.stream().filter(row -> row.contains(port))
                    .map(row -> SPACES.split(row.trim()))
                    .filter(row -> row[LOCAL_ADDRESS].endsWith(port))
                    // A closed socket has no inode, and can be listed as root's.
                    .filter(row -> !row[INODE].equals("0"))
                    .forEach(row -> sockets
                            .add(new TcpSocket(address(row[LOCAL_ADDRESS]), address(row[REMOTE_ADDRESS]),
                                    Integer.parseUnsignedInt(row[UID]), Long.parseLong(row[INODE]))));
        }
        return sockets;
    }

    boolean isListener() {
        return remote.getPort() == 0;
    }

    /** Parses 32-bit words in host byte order and a port. An IPv4-mapped address becomes an IPv4 address. */
    private static InetSocketAddress address(String text) {
        int colon = text.indexOf(':');
        ByteBuffer bytes = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
        for (int start = 0; start < colon; start += 8) {
            bytes.putInt(HexFormat.fromHexDigits(text, start, start + 8));
        }

        try {
            return new InetSocketAddress(InetAddress.getByAddress(bytes.array()),
                    HexFormat.fromHexDigits(text.substring(colon + 1)));
        } catch (UnknownHostException e) {
            throw new UncheckedIOException(e);
        }
    }
}
