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
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the OS user of a local TCP socket. Any thread. Source: Linux's Documentation/networking/proc_net_tcp.rst. */
public final class SocketOwner {
    private static final int LOCAL_ADDRESS = 1, REMOTE_ADDRESS = 2, UID = 7, INODE = 9;
    /** The kernel can skip a row if other sockets close while the table is read. */
    private static final int ATTEMPTS = 3;
    private static final Pattern SPACES = Pattern.compile(" +");

    private SocketOwner() {}

    public static int ownUid() throws IOException {
        return (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
    }

    /** Returns the owner of the client's end of a connection, or nothing if that is closed or on another host. */
    public static OptionalInt of(InetSocketAddress client, InetSocketAddress server) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
                try (Stream<String> rows = Files.exists(table) ? Files.lines(table) : Stream.empty()) {
                    OptionalInt uid = find(rows, client, server);
                    if (uid.isPresent()) {
                        return uid;
                    }
                }
            }
        }
        return OptionalInt.empty();
    }

    public static OptionalInt find(Stream<String> rows, InetSocketAddress client, InetSocketAddress server) {
        String port = String.format(":%04X ", client.getPort());
        return rows.filter(row -> row.contains(port))
                .map(row -> SPACES.split(row.trim()))
                .filter(row -> !row[INODE].equals("0")) // A closed socket has no inode, and can be listed as root's.
                .filter(row -> address(row[LOCAL_ADDRESS]).equals(client) && address(row[REMOTE_ADDRESS]).equals(server))
                .mapToInt(row -> Integer.parseUnsignedInt(row[UID]))
                .findFirst();
    }

    /** Parses 32-bit words in host byte order and a port. An IPv4-mapped address becomes an IPv4 address. */
    private static InetSocketAddress address(String text) {
        int colon = text.indexOf(':');
        ByteBuffer bytes = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
        for (int start = 0; start < colon; start += 8) {
            bytes.putInt(HexFormat.fromHexDigits(text, start, start + 8));
        }
        try {
            return new InetSocketAddress(InetAddress.getByAddress(bytes.array()), HexFormat.fromHexDigits(text.substring(colon + 1)));
        } catch (UnknownHostException e) {
            throw new UncheckedIOException(e);
        }
    }
}
