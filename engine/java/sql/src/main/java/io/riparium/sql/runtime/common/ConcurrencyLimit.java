package io.riparium.sql.runtime.common;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.InterruptException;

/** Limits the long requests of one kind, so that they cannot take all threads or all memory. Thread-safe. */
public final class ConcurrencyLimit {
    /** A client may start a request while its previous one is still being cleaned up. */
    private static final long WAIT_SECONDS = 2;

    private final Semaphore permits;
    private final String message;

    public ConcurrencyLimit(int limit, String kind) {
        permits = new Semaphore(limit);
        message = "The server has reached its limit of " + limit + " " + kind + ". Close one and try again.";
    }

    /** Runs the task on this thread, or throws ServerException. */
    public void run(Runnable task) {
        try {
            if (!permits.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw new ServerException(ServerException.TOO_MANY_REQUESTS, message);
            }
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
        try {
            task.run();
        } finally {
            permits.release();
        }
    }
}
