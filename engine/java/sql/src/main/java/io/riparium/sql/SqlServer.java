package io.riparium.sql;

import io.riparium.sql.rest.RestServer;
import io.riparium.sql.runtime.SqlEngine;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.runtime.config.ServerConfig;
import io.riparium.sql.runtime.config.StateDirectory;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.state.HostInfo;
import org.slf4j.LoggerFactory;

/** Runs a SQL server until SIGTERM. It prints one line to stdout when it is ready, and logs to stderr. */
public final class SqlServer {
    private SqlServer() {}

    /**
     * Takes the path of a properties file. If the start fails, the last line has the cause and the exit code
     * is 1.
     */
    public static void main(String[] arguments) {
        if (arguments.length != 1) {
            System.err.println("Usage: java io.riparium.sql.SqlServer FILE.properties");
            System.exit(2);
        }
        try {
            run(load(Path.of(arguments[0])));
        } catch (IOException | InterruptedException | RuntimeException | LinkageError e) {
            System.err.println("The SQL server cannot start. " + ServerException.describe(e));
            System.exit(1);
        }
    }

    private static ServerConfig load(Path file) throws IOException {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        }
        return new ServerConfig(properties);
    }

    private static void run(ServerConfig config) throws IOException, InterruptedException {
        // SLF4J prints warnings if two threads initialize it at once.
        LoggerFactory.getILoggerFactory();
        try (StateDirectory directory = new StateDirectory(config.stateDirectory())) {
            CompletableFuture<RestServer> binding =
                    CompletableFuture.supplyAsync(() -> new RestServer(config));
            SqlEngine engine = new SqlEngine(config, directory, () -> binding.join().address());
            Runtime.getRuntime().addShutdownHook(new Thread(engine::stop, "sql-shutdown"));

            engine.start();
            binding.join().serve(engine);

            HostInfo address = binding.join().address();
            System.out.println(
                    "SQL server is ready at http://" + Utils.formatAddress(address.host(), address.port()));
            Thread.currentThread().join();
        }
    }
}
