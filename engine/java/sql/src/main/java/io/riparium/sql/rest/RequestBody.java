package io.riparium.sql.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;

/** Lets a worker thread read a request's body. The connection is paused while the worker is behind. */
final class RequestBody {
    private static final int MAX_BYTES = 1 << 20;
    private static final int READ_AHEAD_BYTES = 64 << 10;
    private static final Duration BODY_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LINE_TIMEOUT = Duration.ofMinutes(10);

    private final Context context = Vertx.currentContext();
    private final HttpServerRequest request;
    private Buffer received = Buffer.buffer();
    private int position;
    private boolean ended;
    private boolean aborted;

    /** Runs on the event loop. */
    RequestBody(HttpServerRequest request) {
        this.request = request;
        request.handler(this::onChunk).endHandler(ignored -> onEnd()).exceptionHandler(error -> abort());
    }

    ObjectNode readObject() {
        return Json.parseObject(read(false, BODY_TIMEOUT));
    }

    /** Returns the next line with its line feed, or no bytes at the end of the body. */
    byte[] readLine() {
        return read(true, LINE_TIMEOUT);
    }

    /** Whether readLine() would return a line without waiting. */
    synchronized boolean hasLine() {
        return lineEnd() >= 0;
    }

    /** Drops the rest, because many clients read the response only after they have sent everything. */
    void discard() {
        context.runOnContext(ignored -> {
            if (!request.isEnded()) {
                request.handler(null).resume();
            }
        });
    }

    synchronized void abort() {
        aborted = true;
        notifyAll();
    }

    private synchronized byte[] read(boolean oneLine, Duration timeout) {
        long start = System.nanoTime();
        Buffer bytes = Buffer.buffer();
        int lineEnd = -1;

        while (lineEnd < 0 && fill(timeout.minusNanos(System.nanoTime() - start))) {
            lineEnd = oneLine ? lineEnd() : -1;
            int end = lineEnd < 0 ? received.length() : lineEnd;
            bytes.appendBuffer(received, position, end - position);
            position = end;

            if (bytes.length() > MAX_BYTES) {
                throw new ServerException(ServerException.TOO_LARGE,
                        "A request or a row may have at most 1 MiB. Divide it.");
            }
        }

        return bytes.getBytes();
    }

    private int lineEnd() {
        for (int index = position; index < received.length(); index++) {
            if (received.getByte(index) == '\n') {
                return index + 1;
            }
        }
        return -1;
    }

    /** Waits for unread bytes. Returns false at the end of the body. */
    private boolean fill(Duration timeout) {
        if (position == received.length() && !ended) {
            context.runOnContext(ignored -> {
                if (!request.isEnded()) {
                    request.resume();
                }
            });
            if (!Threads.await(this, () -> position < received.length() || ended || aborted, timeout)
                    || aborted) {
                throw new ServerException(ServerException.REQUEST_TIMEOUT,
                        "The rest of the request did not arrive.");
            }
        }

        return position < received.length();
    }

    private synchronized void onChunk(Buffer next) {
        received = (position == 0 ? received : Buffer.buffer(received.getBytes(position, received.length())))
                .appendBuffer(next);
        position = 0;
        if (received.length() > READ_AHEAD_BYTES) {
            request.pause();
        }
        notifyAll();
    }

    private synchronized void onEnd() {
        ended = true;
        notifyAll();
    }
}
