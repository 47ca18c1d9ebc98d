package io.riparium.sql.runtime.config;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/** The locked folder with the server's ID and one subfolder for each query. Thread-safe. */
public final class StateDirectory implements AutoCloseable {
    private final Path path;
    private final FileChannel lock;
    private final String serverId;

    public StateDirectory(Path path) throws IOException {
        this.path = path;
        Files.createDirectories(path);
        lock = FileChannel.open(path.resolve("server.lock"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        if (lock.tryLock() == null) {
            lock.close();
            throw new IOException(
                    "Another server uses " + path + ". Give each server its own ksql.streams.state.dir.");
        }

        Path file = path.resolve("server.id");
        if (!Files.exists(file)
                || !Files.readString(file, StandardCharsets.ISO_8859_1).matches("[0-9A-F]{8}")) {
            Files.writeString(file, UUID.randomUUID().toString().substring(0, 8).toUpperCase(Locale.ROOT));
        }
        serverId = Files.readString(file);
    }

    /** Eight hexadecimal digits, which survive a restart. */
    public String serverId() {
        return serverId;
    }

    /** Deletes the state of the applications whose IDs match. */
    public void delete(Predicate<String> applicationId) {
        try (Stream<Path> folders = Files.list(path)) {
            for (Path folder : folders.filter(entry -> applicationId.test(entry.getFileName().toString()))
                    .toList()) {
                Utils.delete(folder.toFile());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
