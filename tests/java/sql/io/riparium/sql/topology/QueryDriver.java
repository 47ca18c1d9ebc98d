package io.riparium.sql.topology;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.riparium.sql.plan.QueryPlan;
import io.riparium.sql.plan.Step;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.QueryableStoreType;
import org.apache.kafka.streams.test.TestRecord;

/** Runs one query in a TopologyTestDriver, with in-memory stores unless the properties ask for RocksDB. */
final class QueryDriver implements AutoCloseable, TableReader.StoreProvider {
    final QueryPlan plan;
    /** Its clock stands still, so each reason keeps its first example however long a test takes. */
    final QueryDiagnostics diagnostics = new QueryDiagnostics("test", error -> {}, () -> 0);
    final Topology topology;
    final TopologyTestDriver driver;

    private final Path directory;

    /** The output is null for a persistent query. */
    QueryDriver(QueryPlan plan, Map<String, String> overrides, Map<String, String> sinkConfig,
            int stateVersion, Consumer<ResultRow> output) {
        this.plan = plan;
        try {
            directory = Files.createTempDirectory("sql-test");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }

        Properties properties = new Properties();
        properties.putAll(Map.of("application.id", "test", "bootstrap.servers", "unused:1", "state.dir",
                directory.toString()));
        if (!overrides.containsKey("default.dsl.store")) {
            properties.put("dsl.store.suppliers.class",
                    BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        }
        properties.putAll(overrides);
        properties.putAll(diagnostics.streamsConfig());

        StreamsConfig config = new StreamsConfig(properties);
        SourceTopics topics = new FakeSourceTopics(1);
        topology = output == null
                ? QueryTopology.persistent(plan, SqlDriver.SERDES, diagnostics, config, topics,
                        stateVersion, sinkConfig)
                : QueryTopology.push(plan, SqlDriver.SERDES, diagnostics, config, topics, output);
        driver = new TopologyTestDriver(topology, properties);

        // An encrypted cluster relies on this for every kind of query.
        if (!overrides.containsKey("default.dsl.store")) {
            driver.getAllStateStores()
                    .forEach((name, store) -> assertFalse(store.persistent(), name + " is on the disk"));
        }
    }

    /** Processes the record if the query reads its topic, and returns what the query writes. */
    List<ProducerRecord<byte[], byte[]>> process(ProducerRecord<byte[], byte[]> record) {
        if (plan.sources().stream().anyMatch(source -> source.topic().name().equals(record.topic()))) {
            driver.createInputTopic(record.topic(), new ByteArraySerializer(), new ByteArraySerializer())
                    .pipeInput(new TestRecord<>(record.key(), record.value(), record.headers(),
                            record.timestamp()));
        }

        if (plan.sink() == null) {
            return List.of();
        }
        String topic = plan.sink().topic().name();
        return driver.createOutputTopic(topic, new ByteArrayDeserializer(), new ByteArrayDeserializer())
                .readRecordsToList()
                .stream().map(out -> new ProducerRecord<>(topic, 0, out.timestamp(), out.key(), out.value()))
                .toList();
    }

    /** Returns the names of the stores and the repartition topics. */
    Set<String> internalNames() {
        Set<String> names = new TreeSet<>(driver.getAllStateStores().keySet());
        Pattern.compile("topic: (\\S+-repartition)").matcher(topology.describe().toString()).results()
                .forEach(match -> names.add(match.group(1)));
        return names;
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> T open(QueryableStoreType<T> type) {
        if (!(plan.root() instanceof Step.Aggregate aggregate)) {
            return (T) driver.getTimestampedKeyValueStore(QueryTopology.RESULT_STORE);
        }

        String name = AggregateBuilder.STORE;
        if (aggregate.window() == null) {
            return (T) driver.getTimestampedKeyValueStore(name);
        }
        return (T) (aggregate.window().session() ? driver.getSessionStore(name)
                : driver.getTimestampedWindowStore(name));
    }

    @Override
    public void close() {
        driver.close();
        try {
            Utils.delete(directory.toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
