package io.riparium.sql.runtime;

import io.riparium.sql.runtime.common.ServerException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a crash loop, such as that of a query that exhausts the heap. Its file has one byte for each crash.
 * Thread-safe.
 */
final class CrashCounter {
    private static final Logger LOG = LoggerFactory.getLogger(CrashCounter.class);
    private static final int CRASHES_IN_LOOP = 3;
    private static final long STABLE_MINUTES = 5;

    private final Path file;

    CrashCounter(Path stateDirectory) {
        file = stateDirectory.resolve("server.crashes");
    }

    /**
     * Counts this run as a crash until it has become stable. Returns whether the earlier runs form a crash
     * loop.
     */
    boolean recordStart() {
        CompletableFuture.delayedExecutor(STABLE_MINUTES, TimeUnit.MINUTES).execute(this::reset);
        try {
            Files.writeString(file, ".", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return Files.size(file) > CRASHES_IN_LOOP;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void reset() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("Cannot delete {}. {}", file, ServerException.describe(e));
        }
    }
}
