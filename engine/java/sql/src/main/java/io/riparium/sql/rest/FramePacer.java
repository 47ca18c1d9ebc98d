package io.riparium.sql.rest;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Keeps each write of an HTTP/2 response in one piece, because npm's ksqldb-client parses each piece as a
 * row. Frames are merged or cut when they exceed the flow-control window or the client's read buffer, which
 * both have 64 KiB by default. So after each burst, a PING confirms that the client has caught up. Runs on
 * the event loop.
 */
final class FramePacer {
    private record Write(int bytes, Runnable action) {}

    private static final int BURST_BYTES = 16 << 10;
    private static final int FRAME_HEADER_BYTES = 9;

    private final Context context = Vertx.currentContext();
    /** Null for HTTP/1.1, where nothing is delayed. */
    private final HttpConnection connection;
    private final Queue<Write> waiting = new ArrayDeque<>();
    private int unconfirmedBytes;
    private boolean pinging;

    FramePacer(HttpServerRequest request) {
        connection = request.version() == HttpVersion.HTTP_2 ? request.connection() : null;
    }

    /** Runs an action that writes so many bytes, after all earlier ones. */
    void submit(int bytes, Runnable action) {
        waiting.add(new Write(bytes, action));
        drain();
    }

    private void drain() {
        while (!pinging && !waiting.isEmpty()) {
            if (connection != null && unconfirmedBytes >= BURST_BYTES) {
                ping();
            } else {
                Write write = waiting.remove();
                unconfirmedBytes += FRAME_HEADER_BYTES + write.bytes();
                write.action().run();
            }
        }
    }

    private void ping() {
        pinging = true;
        // The reply arrives during a read, when Vert.x would defer the flush and merge the frames.
        connection.ping(Buffer.buffer(new byte[Long.BYTES]))
                .onComplete(reply -> context.runOnContext(ignored -> {
                    pinging = false;
                    unconfirmedBytes = 0;
                    drain();
                }));
    }
}
