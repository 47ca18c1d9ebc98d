package io.riparium.access;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The principal behind a connection, by the rules of engine/platform/peers.h. Any thread. Source: proc(5).
 */
public enum PeerKind {
    OWNER,
    CONNECT_WORKER,
    SQL_SERVER,
    /** Another user, host or kind of helper, Riparium as a proxy, or a peer that cannot be identified. */
    OTHER;

    private static final Pattern FILE_LOCKS = Pattern.compile("Max file locks +(\\S+)");
    private static volatile long previousClient;

    /** Identifies the client of an accepted connection. It takes milliseconds. */
    public static PeerKind of(InetSocketAddress client, InetSocketAddress server) throws IOException {
        Optional<TcpSocket> socket = TcpSocket.find(client, server);
        if (socket.isEmpty() || socket.get().uid() != TcpSocket.ownUid()) {
            return OTHER;
        }

        Path target = Path.of("socket:[" + socket.get().inode() + "]");
        for (long pid : Stream.concat(Stream.of(previousClient), newestFirst("/proc").stream()).toList()) {
            for (long descriptor : newestFirst("/proc/" + pid + "/fd")) {
                Optional<PeerKind> kind = ofDescriptor(pid, descriptor, target);
                if (kind.isPresent()) {
                    previousClient = pid;
                    return kind.get();
                }
            }
        }

        return OTHER;
    }

    /** Returns nothing unless the descriptor is open and refers to the target. */
    private static Optional<PeerKind> ofDescriptor(long pid, long descriptor, Path target) {
        Path link = Path.of("/proc/" + pid + "/fd/" + descriptor);
        try {
            if (!Files.readSymbolicLink(link).equals(target)) {
                return Optional.empty();
            }

            boolean isProxy = Files.getPosixFilePermissions(link).isEmpty();
            PeerKind kind = isProxy ? OTHER : ofProcess(pid);
            // Another process may have taken the ID in the meantime.
            return Files.readSymbolicLink(link).equals(target) ? Optional.of(kind) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Reads the mark of engine/platform/helper_mark.h. A process that has exited has no limits. */
    private static PeerKind ofProcess(long pid) throws IOException {
        Matcher softLimit = FILE_LOCKS.matcher(Files.readString(Path.of("/proc/" + pid + "/limits")));
        return !softLimit.find() ? OTHER : switch (softLimit.group(1)) {
            case "101" -> CONNECT_WORKER;
            case "102" -> SQL_SERVER;
            case "103" -> OTHER;
            default -> OWNER;
        };
    }

    /** Returns the process IDs or descriptors in a folder of /proc. */
    private static List<Long> newestFirst(String folder) {
        return Stream.ofNullable(new File(folder).list()).flatMap(Stream::of)
                .filter(name -> Character.isDigit(name.charAt(0)))
                .map(Long::valueOf).sorted(Comparator.reverseOrder()).toList();
    }
}
