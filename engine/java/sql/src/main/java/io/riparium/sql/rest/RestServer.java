package io.riparium.sql.rest;

import io.riparium.sql.runtime.SqlEngine;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.common.Threads;
import io.riparium.sql.runtime.config.ServerConfig;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.streams.state.HostInfo;

/** Serves HTTP/1.1 and cleartext HTTP/2 on one port, until the process ends. Thread-safe. */
public final class RestServer {
    /**
     * The threads beyond those of push queries. They exceed the limits of pull queries and insert streams
     * together.
     */
    private static final int SHARED_WORKERS = 256;

    private final AccessControl access;
    private final ExecutorService workers;
    private final HostInfo address;
    private volatile Router router;

    /** Binds the listener. Requests get the error NOT_READY until serve() is called. */
    public RestServer(ServerConfig config) {
        URI listener = config.listener();
        String host = listener.getHost().replaceAll("[\\[\\]]", "");
        access = new AccessControl(host);
        workers = new ThreadPoolExecutor(0, SHARED_WORKERS + config.number(ServerConfig.MAX_PUSH_QUERIES), 30,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(), Threads.named("sql-request"));

        HttpServer server = createVertx()
                .createHttpServer(new HttpServerOptions().setHandle100ContinueAutomatically(true))
                .requestHandler(this::accept);
        Threads.await(server.listen(listener.getPort(), host).toCompletionStage().toCompletableFuture());
        address = new HostInfo(host.equals("0.0.0.0") || host.equals("::") ? "127.0.0.1" : host,
                server.actualPort());
    }

    public HostInfo address() {
        return address;
    }

    public void serve(SqlEngine engine) {
        router = new Router(engine);
    }

    private static Vertx createVertx() {
        // These save start time and memory.
        System.setProperty("vertx.disableDnsResolver", "true");
        System.setProperty("vertx.disableWebsockets", "true");
        System.setProperty("io.netty.allocator.maxOrder", "6");
        return Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1)
                .setMaxEventLoopExecuteTime(TimeUnit.SECONDS.toNanos(30))
                .setFileSystemOptions(new FileSystemOptions().setClassPathResolvingEnabled(false)
                        .setFileCachingEnabled(false)));
    }

    private void accept(HttpServerRequest request) {
        Exchange exchange = Exchange.of(request);
        try {
            workers.execute(() -> handle(request, exchange));
        } catch (RejectedExecutionException e) {
            exchange.response()
                    .sendError(Errors.generic(ServerException.unavailable("The server is busy. Try again.")));
            exchange.body().discard();
        }
    }

    private void handle(HttpServerRequest request, Exchange exchange) {
        try {
            access.check(request);
            if (router == null) {
                throw new ServerException(ServerException.NOT_READY,
                        "The server is still reading its command topic. Try again.");
            }

            router.route(access.allowsConnectors(request) ? exchange.allowingConnectors() : exchange);
        } catch (IOException | RuntimeException | StackOverflowError | LinkageError e) {
            exchange.response().sendError(Errors.generic(e));
        } finally {
            exchange.body().discard();
        }
    }
}
