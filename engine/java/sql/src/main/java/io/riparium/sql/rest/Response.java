package io.riparium.sql.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.riparium.sql.runtime.common.Threads;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.utils.Utils;

/** Writes an HTTP response from any thread, and counts what the client has not read yet. */
final class Response {
    static final String JSON = "application/json";
    /** The approximate memory of a queued write, apart from its text. */
    private static final int WRITE_OVERHEAD = 256;
    private static final long HEARTBEAT_MS = 1000;

    private final Context context = Vertx.currentContext();
    private final HttpServerResponse response;
    private final FramePacer pacer;
    private final CompletableFuture<Void> disconnected = new CompletableFuture<>();
    private long pending;
    private boolean idle;

    /** Runs on the event loop. */
    Response(HttpServerRequest request) {
        response = request.response();
        pacer = new FramePacer(request);
        response.closeHandler(ignored -> disconnected.complete(null));
        response.exceptionHandler(error -> disconnected.complete(null));
        onDisconnect(() -> release(0));
    }

    void send(JsonNode body) {
        send(200, body);
    }

    void send(int status, JsonNode body) {
        String text = body.toString();
        submit(() -> response.setStatusCode(status).putHeader("Content-Type", JSON).end(text));
    }

    /** Takes an error from {@link Errors}. */
    void sendError(JsonNode error) {
        send(error.get("error_code").asInt() / 100, error);
    }

    void startStream(String contentType) {
        submit(() -> response.setChunked(true).putHeader("Content-Type", contentType));
    }

    /** Sends the text as its own chunk or frame, since some clients parse each one separately. */
    synchronized void write(String text) {
        int cost = text.length() + WRITE_OVERHEAD;
        pending += cost;
        idle = false;
        submit(Utils.utf8Length(text), () -> response.write(text).onComplete(result -> release(cost)));
    }

    void end(String text) {
        submit(() -> response.end(text));
    }

    /** Sends an empty line after each second without a write. */
    void startHeartbeat() {
        submit(() -> context.owner().setTimer(HEARTBEAT_MS, timer -> heartbeat()));
    }

    /** Also returns true after a disconnect, when writes are dropped. */
    synchronized boolean awaitCapacity(int maxPending, Duration timeout) {
        return Threads.await(this, () -> pending < maxPending || disconnected.isDone(), timeout);
    }

    void onDisconnect(Runnable callback) {
        disconnected.thenRun(callback);
    }

    private synchronized void heartbeat() {
        if (idle && pending == 0) {
            write("\n");
        }
        idle = true;
        startHeartbeat();
    }

    private synchronized void release(int cost) {
        pending -= cost;
        notifyAll();
    }

    private void submit(Runnable action) {
        submit(0, action);
    }

    private void submit(int bytes, Runnable action) {
        context.runOnContext(ignored -> pacer.submit(bytes, () -> {
            if (!response.ended() && !disconnected.isDone()) {
                action.run();
            }
        }));
    }
}
