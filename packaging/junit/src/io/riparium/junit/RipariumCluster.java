package io.riparium.junit;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A temporary cluster, for a field with {@code @RegisterExtension}. In an instance field, each test gets a
 * new cluster. In a static field, or with {@code Lifecycle.PER_CLASS}, the tests of the class share one, and
 * its faults are cleared after each test. After {@link #shared}, all classes of the run share one. A failed
 * test prints the cluster's log. A failed command throws IllegalStateException.
 */
public final class RipariumCluster
        implements
            BeforeAllCallback,
            BeforeEachCallback,
            AfterEachCallback,
            AfterAllCallback {
    /**
     * The AWS SDK's system properties, and the variables of {@code ripariumctl run --aws} that have their
     * values.
     */
    private static final Map<String, String> AWS_PROPERTIES =
            Map.of("aws.endpointUrl", "AWS_ENDPOINT_URL", "aws.region", "AWS_REGION",
                    "aws.accessKeyId", "AWS_ACCESS_KEY_ID", "aws.secretAccessKey", "AWS_SECRET_ACCESS_KEY",
                    "aws.sessionToken",
                    "AWS_SESSION_TOKEN",
                    "aws.sharedCredentialsFile", "AWS_SHARED_CREDENTIALS_FILE", "aws.configFile",
                    "AWS_CONFIG_FILE");

    /** By their arguments. */
    private static final Map<List<String>, RipariumCluster> SHARED = new HashMap<>();

    private final List<String> arguments = new ArrayList<>(List.of("run"));
    private final Map<String, String> previousProperties = new HashMap<>();
    private ClusterProcess process;
    /**
     * The class or test that stops the cluster, or null for the JVM. Nested classes get the same callbacks.
     */
    private String ownerId;

    private RipariumCluster() {
    }

    /** A cluster with the layout single, dev, ha or ha6. */
    public static RipariumCluster preset(String name) {
        return new RipariumCluster().withOptions("--preset", name);
    }

    /** The cluster that a cluster file declares. The path is relative to the working directory. */
    public static RipariumCluster file(String path) {
        return new RipariumCluster().withOptions("--file", path);
    }

    /** A cluster with the data of an exported snapshot. The path is relative to the working directory. */
    public static RipariumCluster snapshot(String path) {
        return new RipariumCluster().withOptions("--snapshot", path);
    }

    /**
     * Creates topics at the start. Each is written as "orders:6", or as "orders:6:3" with a replication
     * factor.
     */
    public RipariumCluster withTopics(String... topics) {
        return withOptions(Stream.of(topics).map(topic -> "--topic=" + topic).toArray(String[]::new));
    }

    public RipariumCluster withListeners(Listener... listeners) {
        return withOptions("--listeners",
                String.join(",", Stream.of(listeners).map(Listener::optionValue).toList()));
    }

    /**
     * Starts the AWS endpoint, and acts as "root" or as a user or role of the cluster file. The AWS SDK's
     * system properties are set while the cluster runs, so such tests cannot run in parallel in one JVM.
     */
    public RipariumCluster withAwsIdentity(String name) {
        return withOptions("--aws-identity", name);
    }

    /** Adds any options of {@code ripariumctl run}, such as "--schema-registry". */
    public RipariumCluster withOptions(String... options) {
        if (process != null) {
            throw new IllegalStateException(
                    "The cluster has already started. Set its options where the field is declared.");
        }
        arguments.addAll(List.of(options));
        return this;
    }

    /**
     * Returns the running cluster with these options, and starts it at the first call. It runs until the JVM
     * has exited, so it outlives a context that Spring caches and closes in a shutdown hook. Call this after
     * the other options.
     */
    public RipariumCluster shared() {
        synchronized (SHARED) {
            return SHARED.computeIfAbsent(List.copyOf(arguments), key -> {
                try {
                    activate(null);
                } catch (IOException error) {
                    throw new UncheckedIOException(error);
                }
                ownerId = null;
                return this;
            });
        }
    }

    public String bootstrapServers() {
        return running().value("bootstrap").orElseThrow();
    }

    public String schemaRegistryUrl() {
        return require("schema_registry",
                "The schema registry is off. Add withOptions(\"--schema-registry\").");
    }

    public String clusterArn() {
        return require("cluster_arn", "The AWS endpoint is off. Add withAwsIdentity(\"root\").");
    }

    /**
     * Returns new settings for a producer, a consumer or an admin client. IAM needs aws-msk-iam-auth on the
     * class path.
     */
    public Properties clientProperties(Listener listener) {
        Properties properties = new Properties();
        Path clients = Path.of(running().value("data_dir").orElseThrow(), "clients");
        if (listener == Listener.PLAINTEXT && !Files.exists(clients)) {
            properties.setProperty("bootstrap.servers", bootstrapServers());
            return properties;
        }

        require(listener.optionValue(),
                "The listener " + listener + " is not open. Add it to withListeners().");
        try (Reader file = Files
                .newBufferedReader(clients.resolve(listener.optionValue()).resolve("client.properties"))) {
            properties.load(file);
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }

        if (listener == Listener.IAM && hasAwsEndpoint()) {
            // Without a profile, aws-msk-iam-auth prefers the user's real keys in the environment to the
            // system properties.
            properties.setProperty("sasl.jaas.config",
                    "software.amazon.msk.auth.iam.IAMLoginModule required awsProfileName=\"default\";");
        }
        return properties;
    }

    /** Runs any ripariumctl command on this cluster, and returns its output. */
    public String ctl(String... command) {
        return running().ctl(command);
    }

    public void createTopic(String name, int partitions) {
        ctl("topic", "create", name, "--partitions=" + partitions);
    }

    /** Ends a broker as a crash would. */
    public void killBroker(int id) {
        ctl("fault", "broker", "kill", String.valueOf(id));
    }

    /** Stops a broker with a controlled shutdown. */
    public void stopBroker(int id) {
        ctl("fault", "broker", "stop", String.valueOf(id));
    }

    public void startBroker(int id) {
        ctl("fault", "broker", "start", String.valueOf(id));
    }

    /** Pauses a broker until {@link #heal}. Its connections stay open. */
    public void freezeBroker(int id) {
        ctl("fault", "broker", "freeze", String.valueOf(id));
    }

    /** Isolates an AZ, such as "b", from the other AZs and from clients until {@link #heal}. */
    public void cutAz(String az) {
        ctl("fault", "az", "cut", az);
    }

    /**
     * Responds to an API, such as "Produce", with an error, such as "NOT_ENOUGH_REPLICAS", until {@link
     * #heal}.
     */
    public void failRequests(String api, String error) {
        ctl("fault", "rule", "create", "--api", api, "--error", error);
    }

    /** Delays the requests of an API until {@link #heal}. */
    public void delayRequests(String api, Duration delay) {
        ctl("fault", "rule", "create", "--api", api, "--delay", delay.toMillis() + "ms");
    }

    /** Clears all injected faults. */
    public void heal() {
        ctl("fault", "heal");
    }

    /**
     * Runs a built-in scenario or a file on a new cluster with Kafka's timings, and returns its summary. The
     * arguments are the options of {@code ripariumctl scenario run}, then "--" and the application's command.
     * A failed check throws AssertionError with the summary and the report's path. An invalid run throws
     * IllegalStateException.
     */
    public static String runScenarioOnNewCluster(String scenario, String... arguments) {
        return ClusterProcess.runScenario(List.of(scenario), arguments);
    }

    /**
     * Like {@link #runScenarioOnNewCluster}, but on this cluster. Without a command, the application must
     * already be running.
     */
    public String runScenario(String scenario, String... arguments) {
        if (running().value("cluster_arn").isPresent() && List.of(arguments).contains("--")) {
            throw new IllegalStateException(
                    "The command would get your real AWS credentials. Use runScenarioOnNewCluster() with "
                            + "--aws-identity.");
        }
        String folder = running().value("data_dir").orElseThrow();
        return ClusterProcess.runScenario(List.of(scenario, "--allow-changes", "--data-dir", folder),
                arguments);
    }

    /** Returns the last 200 lines of the cluster's log. */
    public String log() {
        return ctl("logs", "--tail=200");
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        activate(context.getUniqueId());
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        activate(context.getUniqueId());
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        finish(context);
        if (process != null) {
            heal();
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        finish(context);
    }

    /** Starts the cluster unless it is running, and points the AWS SDK at it. */
    private void activate(String owner) throws IOException {
        if (process == null) {
            process = new ClusterProcess(arguments);
            ownerId = owner;
            if (hasAwsEndpoint()) {
                AWS_PROPERTIES.keySet()
                        .forEach(name -> previousProperties.put(name, System.getProperty(name)));
            }
        }

        // Another cluster may have replaced or removed them since the start.
        if (hasAwsEndpoint()) {
            AWS_PROPERTIES
                    .forEach((name, variable) -> setProperty(name, process.value(variable).orElse(null)));
        }
    }

    private void finish(ExtensionContext context) throws IOException {
        if (process == null) {
            return; // The start has failed.
        }
        try {
            if (context.getExecutionException().isPresent()) {
                System.err.println("Riparium cluster log of " + context.getDisplayName() + ":\n" + log());
            }
        } finally {
            if (context.getUniqueId().equals(ownerId)) {
                previousProperties.forEach(RipariumCluster::setProperty);
                System.err.print(process.close());
                process = null;
            }
        }
    }

    /** Null removes the property. */
    private static void setProperty(String name, String value) {
        if (value == null) {
            System.clearProperty(name);
        } else {
            System.setProperty(name, value);
        }
    }

    private boolean hasAwsEndpoint() {
        return process.value("cluster_arn").isPresent();
    }

    private String require(String key, String error) {
        return running().value(key).orElseThrow(() -> new IllegalStateException(error));
    }

    private ClusterProcess running() {
        if (process == null) {
            throw new IllegalStateException(
                    "The cluster is not running. Annotate its field with @RegisterExtension, and use it "
                            + "in a test. "
                            + "To use it earlier, add shared().");
        }
        return process;
    }
}
