package io.riparium.access;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The principal behind a connection, by the rules of engine/io/net/peer_user.h. Any thread. Source: proc(5). */
public enum PeerKind {
    OWNER,
    CONNECT_WORKER,
    SQL_SERVER,
    /** Another user, host or kind of helper, Riparium as a proxy, or a peer that cannot be identified. */
    OTHER;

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
            // The process must still run and have the socket, because the environment of one that exits is empty.
            Files.readSymbolicLink(Path.of("/proc/" + pid + "/exe"));
            return Files.readSymbolicLink(link).equals(target) ? Optional.of(kind) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Ancestors count, because a helper may start a program with a new environment. */
    private static PeerKind ofProcess(long process) throws IOException {
        for (long pid = process; pid > 0; pid = Long.parseLong(field(pid, "status", "PPid:", "\n").orElseThrow(IOException::new))) {
            try {
                Optional<String> helper = field(pid, "environ", "RIPARIUM_HELPER=", "\0");
                if (helper.isPresent()) {
                    return helper.get().equals("connect") ? CONNECT_WORKER : helper.get().equals("sql") ? SQL_SERVER : OTHER;
                }
            } catch (AccessDeniedException | NoSuchFileException e) {
                // An ancestor that this user cannot inspect, such as sshd or init, is not one of its helpers.
                return pid == process ? OTHER : OWNER;
            }
        }
        return OWNER;
    }

    private static Optional<String> field(long pid, String file, String prefix, String separator) throws IOException {
        return Stream.of(Files.readString(Path.of("/proc/" + pid, file), StandardCharsets.ISO_8859_1).split(separator))
                .filter(entry -> entry.startsWith(prefix)).map(entry -> entry.substring(prefix.length()).trim()).findFirst();
    }

    /** Returns the process IDs or descriptors in a folder of /proc. */
    private static List<Long> newestFirst(String folder) {
        return Stream.ofNullable(new File(folder).list()).flatMap(Stream::of).filter(name -> Character.isDigit(name.charAt(0)))
                .map(Long::valueOf).sorted(Comparator.reverseOrder()).toList();
    }
}
