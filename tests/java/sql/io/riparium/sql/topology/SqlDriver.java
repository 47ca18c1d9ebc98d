package io.riparium.sql.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.riparium.sql.catalog.Catalog;
import io.riparium.sql.catalog.Topic;
import io.riparium.sql.format.FormatSpec;
import io.riparium.sql.format.SerdeFactory;
import io.riparium.sql.plan.CatalogChange;
import io.riparium.sql.plan.ClusterFacts;
import io.riparium.sql.plan.InsertedRow;
import io.riparium.sql.plan.Planner;
import io.riparium.sql.plan.PullPlan;
import io.riparium.sql.plan.QueryPlan;
import io.riparium.sql.plan.RecordedFacts;
import io.riparium.sql.syntax.ParsedStatement;
import io.riparium.sql.syntax.Parser;
import io.riparium.sql.syntax.Query;
import io.riparium.sql.syntax.Statement;
import io.riparium.sql.syntax.Statement.ControlQuery;
import io.riparium.sql.syntax.Statement.InsertValues;
import io.riparium.sql.syntax.Statement.SetProperty;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.Row;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.utils.Utils;

/**
 * Executes statements without a broker. Queries see the records that arrive after they start, including each
 * other's.
 */
public final class SqlDriver implements AutoCloseable, ClusterFacts {
    static final SerdeFactory SERDES = new SerdeFactory(Map.of());

    /** The records that statements and queries have written. */
    final Deque<ProducerRecord<byte[], byte[]>> written = new ArrayDeque<>();
    /** The columns of the registry's subjects and schema IDs. */
    final Map<String, List<Column>> subjects = new HashMap<>();
    /** The configuration of the topics that new queries write. */
    final Map<String, String> sinkConfig = new HashMap<>();
    Catalog catalog = Catalog.EMPTY;
    QueryDriver latest;
    /** The plan version of the next statements. */
    int version = Planner.VERSION;

    private final Map<String, Topic> topics = new HashMap<>();
    private final List<ProducerRecord<byte[], byte[]>> log = new ArrayList<>();
    private final Map<String, QueryDriver> queries = new LinkedHashMap<>();
    private final Map<String, String> properties = new HashMap<>();
    private final Map<String, Integer> stateVersions = new HashMap<>();
    private int sequence;

    /** Executes any statement but SELECT. A change of the catalog must be the same when it is replayed. */
    public void execute(String sql) {
        Statement statement = parse(sql).statement();
        if (statement instanceof SetProperty set) {
            properties.put(set.name().value(), set.value());
        } else if (statement instanceof ControlQuery terminate) {
            queries.remove(terminate.queryId().value()).close();
            catalog = catalog.withoutQuery(terminate.queryId().value());
        } else if (statement instanceof InsertValues) {
            InsertedRow row = planner(sql).insertValues();
            write(new SourceCodec(row.target(), SERDES).encode(row));
        } else {
            RecordedFacts facts = RecordedFacts.recording(this);
            CatalogChange validated = planner(sql).change(facts, sequence);
            CatalogChange replayed = planner(sql).change(RecordedFacts.replaying(facts.toMap()), sequence++);
            assertEquals(validated.catalog(), replayed.catalog());
            apply(replayed);
        }
    }

    /** Starts a push query. Its rows are added to the list. */
    public List<ResultRow> push(String sql) {
        List<ResultRow> rows = new ArrayList<>();
        start("push" + sequence++, planner(sql).push((Query) parse(sql).statement(), this), rows::add);
        return rows;
    }

    public List<Row> pull(String sql) {
        PullPlan plan = planner(sql).pull((Query) parse(sql).statement());
        QueryDiagnostics diagnostics = new QueryDiagnostics("pull");
        List<Row> rows = new ArrayList<>();

        if (plan.queryId() == null) {
            StreamReader reader = new StreamReader(plan, SERDES, diagnostics);
            log.stream().filter(record -> record.topic().equals(plan.source().topic().name()))
                    .forEach(record -> reader.read(
                            new ConsumerRecord<>(record.topic(), 0, 0,
                                    Objects.requireNonNullElse(record.timestamp(), 0L),
                                    TimestampType.CREATE_TIME, 0, 0, record.key(), record.value(),
                                    record.headers(), Optional.empty()),
                            rows::add));
            return rows;
        }

        QueryDriver writer = queries.get(plan.queryId());
        for (Row key : plan.keys() == null ? Collections.<Row>singletonList(null) : plan.keys()) {
            new TableReader(plan, writer.plan, SERDES, diagnostics).read(writer, key, rows::add);
        }
        return rows;
    }

    /** Produces a record. The key and the value may be null. */
    public void pipe(String topic, String key, String value, long time) {
        pipe(new ProducerRecord<>(topic, 0, time, key == null ? null : Utils.utf8(key),
                value == null ? null : Utils.utf8(value)));
    }

    void pipe(ProducerRecord<byte[], byte[]> record) {
        log.add(record);
        queries.values().forEach(query -> query.process(record).forEach(this::write));
    }

    ParsedStatement parse(String sql) {
        return Parser.parse(sql, catalog.types());
    }

    @Override
    public Topic topic(String name) {
        return topics.get(name);
    }

    @Override
    public List<Column> registeredColumns(String topic, boolean key, FormatSpec format) {
        return subjects.getOrDefault(
                format.schemaId() == null ? topic + (key ? "-key" : "-value") : format.schemaId().toString(),
                List.of());
    }

    @Override
    public void close() {
        queries.values().forEach(QueryDriver::close);
    }

    Planner planner(String sql) {
        return new Planner(catalog, properties, parse(sql), version);
    }

    private void apply(CatalogChange change) {
        catalog = change.catalog();
        if (change.created() != null) {
            topics.putIfAbsent(change.created().topic().name(), change.created().topic());
        }
        if (change.deleteTopic()) {
            topics.remove(change.dropped().topic().name());
        }

        if (change.stopQueryId() != null) {
            queries.remove(change.stopQueryId()).close();
        }
        if (change.startQueryId() != null) {
            start(change.startQueryId(), change.query(), null);
        }
    }

    private void start(String id, QueryPlan plan, Consumer<ResultRow> output) {
        latest = new QueryDriver(plan, properties, sinkConfig,
                stateVersions.computeIfAbsent(id, first -> version), output);
        queries.put(id, latest);
    }

    private void write(ProducerRecord<byte[], byte[]> record) {
        written.add(record);
        pipe(record);
    }
}
