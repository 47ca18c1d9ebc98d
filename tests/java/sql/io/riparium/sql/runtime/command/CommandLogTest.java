package io.riparium.sql.runtime.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.sql.catalog.Topic;
import io.riparium.sql.format.FormatSpec;
import io.riparium.sql.plan.ClusterFacts;
import io.riparium.sql.plan.Planner;
import io.riparium.sql.plan.RecordedFacts;
import io.riparium.sql.syntax.Parser;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.types.Column;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLogTest {
    private static final String COPY = "CREATE STREAM copy AS SELECT * FROM s;";
    private static final ClusterFacts CLUSTER = new ClusterFacts() {
        @Override
        public Topic topic(String name) {
            return new Topic(name, 1, 1, null);
        }

        @Override
        public List<Column> registeredColumns(String topic, boolean key, FormatSpec format) {
            return List.of();
        }
    };

    private final CommandLog log = new CommandLog();
    private long offset;

    CommandLogTest() {
        append(validate("CREATE STREAM s (v INT) WITH (KAFKA_TOPIC='s', VALUE_FORMAT='JSON');"));
    }

    @Test
    void appliesOnlyTheFirstOfConcurrentCommands() {
        Command first = validate(COPY);
        Command second = validate("CREATE TYPE t AS INT;");
        assertEquals("CSAS_COPY_1", append(first).queryId());
        Command third = validate("PAUSE ALL;");
        assertEquals(CommandLog.Status.CONFLICT, append(second).status());
        assertEquals(CommandLog.Status.SUCCESS, append(third).status());
        assertEquals(Map.of(), log.state().catalog().types());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{\"statement\":\"DROP STREAM s;\"}",
            "{\"ripariumPlanVersion\":1,\"validatedAt\":1}"})
    void skipsAForeignRecord(String value) {
        log.apply(offset++, null, value.getBytes(StandardCharsets.UTF_8));
        assertEquals(CommandLog.Status.ERROR, log.outcome(1).orElseThrow().status());
        assertEquals(CommandLog.Status.SUCCESS, append(validate(COPY)).status());
        assertEquals(CommandLog.Owner.RIPARIUM, log.owner());
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE SOURCE CONNECTOR c WITH ('connector.class' = 'FileStreamSource');",
            "DROP CONNECTOR c;"})
    void skipsAConnectorStatement(String statement) {
        CommandLog.Outcome outcome =
                append(new Command(Planner.VERSION, offset, statement, Map.of(), Map.of(), Map.of()));
        assertEquals(CommandLog.Status.ERROR, outcome.status());
    }

    @Test
    void skipsReservedProperties() {
        Map<String, String> facts = validate(COPY).facts();
        append(new Command(Planner.VERSION, offset, COPY, Map.of("metric.reporters", "a.B"), facts,
                Map.of()));
        assertEquals(Map.of(), log.state().queries());
        assertEquals(Set.of(), log.terminatedQueries());
    }

    @ParameterizedTest
    @ValueSource(strings = {"INSERT INTO c SELECT * FROM s;", "DROP STREAM c DELETE TOPIC;",
            "CREATE OR REPLACE STREAM c AS SELECT * FROM s;",
            "CREATE STREAM d WITH (KAFKA_TOPIC='__configs') AS SELECT * FROM s;"})
    void refusesToWriteAnInternalTopic(String statement) {
        append(validate("CREATE STREAM c (v INT) WITH (KAFKA_TOPIC='__configs', VALUE_FORMAT='JSON');"));
        assertThrows(SqlException.class, () -> validate(statement));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"ripariumPlanVersion\":1000}",
            "{\"ripariumPlanVersion\":2,\"validatedAt\":2,\"statement\":\"PAUSE ALL;\"}"})
    void endsAtAnUnknownVersionAndKeepsTheDataOfAllQueries(String value) {
        append(validate(COPY));
        log.apply(offset++, null, value.getBytes(StandardCharsets.UTF_8));
        log.apply(offset, null, validate("CREATE TYPE t AS INT;").encode());

        assertTrue(log.versionError().orElseThrow().contains("offset 2"));
        assertEquals(ServiceState.EMPTY, log.state());
        assertEquals(Set.of(), log.terminatedQueries());
    }

    @Test
    void aQueryOfTheFirstReleaseKeepsItsTopicItsOffsetsAndItsStateVersion() {
        appendVersion3("CREATE STREAM copy AS SELECT * FROM s;");
        assertEquals(new Topic("COPY", 6, 3, 1000L), log.state().catalog().sources().get("COPY").topic());

        append(validate("CREATE OR REPLACE STREAM copy AS SELECT * FROM s WHERE v > 0;"));
        QueryDefinition query = log.state().queries().get("CSAS_COPY_1");
        assertEquals(3, query.stateVersion());
        assertEquals(7, query.startOffsets().get(new TopicPartition("s", 0)).offset());
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE STREAM copy AS SELECT MAP(CAST(NULL AS STRING) := v) FROM s;",
            "CREATE TABLE copy AS SELECT v, STDDEV_SAMP(v) FROM s GROUP BY v;"})
    void aStatementOfTheFirstReleaseStaysValid(String statement) {
        assertThrows(SqlException.class, () -> validate(statement));
        appendVersion3(statement);
    }

    @Test
    void aStatementOfTheFirstReleaseKeepsItsColumnNames() {
        appendVersion3("CREATE STREAM copy AS SELECT STRUCT(v := 1)->v FROM s;");
        assertEquals("V INTEGER", log.state().catalog().sources().get("COPY").schema().toString());
    }

    @Test
    void recognizesTheTopicOfAnotherProduct() {
        CommandLog other = new CommandLog();
        other.apply(0, null, "{\"statement\":\"DROP STREAM s;\"}".getBytes(StandardCharsets.UTF_8));
        assertEquals(CommandLog.Owner.KSQLDB, other.owner());
    }

    @Test
    void aReplacedQueryKeepsItsOffsetsAndItsPauseUntilItIsDropped() {
        String id = append(validate(COPY)).queryId();
        append(validate("PAUSE " + id + ";"));
        append(validate("CREATE OR REPLACE STREAM copy AS SELECT * FROM s WHERE v > 0;"));

        assertEquals(Map.of(new TopicPartition("s", 0), new OffsetAndMetadata(100, Optional.of(3), "")),
                log.state().queries().get(id).startOffsets());
        assertEquals(Set.of(id), log.state().paused());
        assertEquals(Set.of(), log.terminatedQueries());

        append(validate("DROP STREAM copy;"));
        assertEquals(Set.of(id), log.terminatedQueries());
    }

    private Command validate(String statement) {
        RecordedFacts facts = RecordedFacts.recording(CLUSTER);
        log.state().apply(Parser.parse(statement, Map.of()), Map.of(), facts, offset, Planner.VERSION,
                plan -> Map.of());
        Map<TopicPartition, OffsetAndMetadata> startOffsets =
                Map.of(new TopicPartition("s", 0), new OffsetAndMetadata(100 * offset, Optional.of(3), ""));
        return new Command(Planner.VERSION, offset, statement, Map.of(), facts.toMap(), startOffsets);
    }

    /** Appends a record as the first release wrote it, for a statement that reads s and creates COPY. */
    private void appendVersion3(String statement) {
        String record = """
                {"ripariumPlanVersion":3,"validatedAt":%d,"statement":"%s","properties":{},
                "facts":{"topic:COPY":"","topic:s":"6,3,1000"},"startOffsets":{"s":{"0":7}},"startEpochs":{}}
                """.formatted(offset, statement);
        log.apply(offset, null, record.getBytes(StandardCharsets.UTF_8));

        CommandLog.Outcome outcome = log.outcome(offset++).orElseThrow();
        assertEquals(CommandLog.Status.SUCCESS, outcome.status(), outcome.message());
    }

    private CommandLog.Outcome append(Command command) {
        log.apply(offset, null, command.encode());
        return log.outcome(offset++).orElseThrow();
    }
}
