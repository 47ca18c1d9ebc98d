package io.riparium.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A process of {@code ripariumctl run}. It deletes its cluster when its standard input closes, so also when
 * the JVM is killed.
 */
final class ClusterProcess {
    private final Process process;
    private final CompletableFuture<String> errorOutput;
    private final String readyLine;

    ClusterProcess(List<String> arguments) throws IOException {
        process = start(command(arguments));
        errorOutput = readInBackground(process.getErrorStream());
        try (BufferedReader output = process.inputReader(UTF_8)) {
            readyLine = output.readLine();
        }
        if (readyLine == null) {
            throw new IllegalStateException("The cluster did not start.\n" + close());
        }
    }

    /**
     * Returns the first string with this key in the JSON line. A JSON library could conflict with the
     * application's.
     */
    Optional<String> value(String key) {
        return Pattern.compile("[{,]\"" + key + "\":\"((?:[^\"\\\\]|\\\\.)*+)\"").matcher(readyLine).results()
                .findFirst()
                .map(match -> match.group(1).translateEscapes());
    }

    String ctl(String... arguments) {
        ProcessBuilder builder = command(List.of(arguments));
        builder.environment().keySet()
                .removeAll(List.of("RIPARIUM_CONTEXT", "KAFKA_BOOTSTRAP_SERVERS", "SCHEMA_REGISTRY_URL",
                        "KAFKA_CONNECT_URL", "KSQL_URL"));
        builder.environment().put("RIPARIUM_DATA_DIR", value("data_dir").orElseThrow());

        Process command = start(builder.redirectInput(ProcessBuilder.Redirect.DISCARD.file()));
        CompletableFuture<String> errors = readInBackground(command.getErrorStream());
        String output = read(command.getInputStream());

        if (command.onExit().join().exitValue() != 0) {
            throw new IllegalStateException(output + errors.join());
        }
        return output;
    }

    static String runScenario(List<String> scenarioAndCluster, String... arguments) {
        ProcessBuilder builder = command(List.of("scenario", "run"));
        builder.command().addAll(scenarioAndCluster);
        if (Stream.of(arguments).takeWhile(word -> !word.equals("--"))
                .noneMatch(word -> word.startsWith("--report"))) {
            builder.command().add("--report=scenario-report/" + UUID.randomUUID());
        }
        builder.command().addAll(List.of(arguments));

        Process runner = start(
                builder.redirectInput(ProcessBuilder.Redirect.DISCARD.file()).redirectErrorStream(true));
        String summary = read(runner.getInputStream());

        return switch (runner.onExit().join().exitValue()) {
            case 0 -> summary;
            case 1 -> throw new AssertionError(summary);
            default -> throw new IllegalStateException(summary);
        };
    }

    /** Waits until the cluster is deleted, and returns its error output. */
    String close() throws IOException {
        process.getOutputStream().close();
        process.onExit().join();
        return errorOutput.join();
    }

    private static ProcessBuilder command(List<String> arguments) {
        List<String> words = new ArrayList<>(arguments);
        words.add(0, System.getenv().getOrDefault("RIPARIUMCTL", "ripariumctl"));
        return new ProcessBuilder(words);
    }

    private static Process start(ProcessBuilder builder) {
        try {
            return builder.start();
        } catch (IOException error) {
            throw new UncheckedIOException(
                    "Cannot start ripariumctl. Put it on the PATH, or set RIPARIUMCTL to its path.",
                    error);
        }
    }

    private static CompletableFuture<String> readInBackground(InputStream stream) {
        return CompletableFuture.supplyAsync(() -> read(stream), task -> {
            Thread thread = new Thread(task, "ripariumctl-stderr");
            thread.setDaemon(true);
            thread.start();
        });
    }

    private static String read(InputStream stream) {
        try (stream) {
            return new String(stream.readAllBytes(), UTF_8);
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }
}
