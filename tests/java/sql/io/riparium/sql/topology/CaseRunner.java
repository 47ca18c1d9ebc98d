package io.riparium.sql.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.sql.catalog.Source;
import io.riparium.sql.runtime.common.ServerException;
import io.riparium.sql.syntax.Parser;
import io.riparium.sql.syntax.Query;
import io.riparium.sql.syntax.Script;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.types.RefusalException;
import io.riparium.sql.types.SqlType;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.common.utils.Utils;

/**
 * Runs the lines of a case. Every record, row and error must be expected before the next statement or input.
 *
 * <pre>
 * STATEMENT;                        starts in upper case, and may continue on indented lines
 * > topic key | value @time ^h=v    an input; time and headers are optional; ~N in a key is a big-endian
 * int64
 * stops topic key | value: reason   an input that stops the query, with this in its message
 * < topic key | value @time         the next record that was written
 * = [a, b]                          the next row of the last SELECT, followed by "deleted" for a tombstone
 * ! text: reason                    the statement was rejected at this text, with this in its message
 * fix STATEMENT;                    the corrected statement, which must itself be valid
 * subject NAME STRUCT<...>          registers a schema
 * sink NAME=VALUE                   configures the topics that later queries write
 * version N                         plans the later statements as stored ones of this version
 * clock MS                          advances the wall clock
 * columns NAME: ..., topic NAME: ..., queries ...                        the catalog
 * drops, example, rows IN OUT, time STREAM CLOSE, internal, explain      the query that was started last
 * </pre>
 */
final class CaseRunner {
    private static final Pattern RECORD =
            Pattern.compile("(\\S+) (.*?) \\| (.*?)(?: @(\\d+))?((?: \\^\\w+=\\w+)*)");

    private final SqlDriver sql;
    private List<ResultRow> rows = new ArrayList<>();
    private SqlException unexpected;
    private SqlException lastError;

    CaseRunner(SqlDriver sql) {
        this.sql = sql;
    }

    void run(String line) {
        String[] parts = line.split(" ", 2);
        if (parts[0].equals("!")) {
            expectError(parts[1].split(": ", 2));
            return;
        }

        assertNull(unexpected);
        switch (parts[0]) {
            case ">" -> {
                requireNothingPending();
                sql.pipe(record(parts[1], 0L));
            }
            case "stops" -> expectRefusal(parts[1].split(": ", 2));
            case "<" -> expectRecord(parts[1]);
            case "=" -> {
                assertFalse(rows.isEmpty(), "no row");
                ResultRow row = rows.remove(0);
                assertEquals(parts[1], row.values() + (row.tombstone() ? " deleted" : ""));
            }
            case "fix" -> expectCorrection(parts[1]);
            case "subject" -> {
                String[] subject = parts[1].split(" ", 2);
                sql.subjects.put(subject[0], ((SqlType.Struct) Parser.type(subject[1])).fields());
            }
            case "sink" -> sql.sinkConfig.put(parts[1].split("=")[0], parts[1].split("=")[1]);
            case "version" -> sql.version = Integer.parseInt(parts[1]);
            case "clock" ->
                sql.latest.driver.advanceWallClockTime(Duration.ofMillis(Long.parseLong(parts[1])));
            case "example" -> assertContains(sql.latest.diagnostics.drops().toString(), parts[1]);
            case "explain" -> assertContains(sql.latest.plan.explain(), parts[1]);
            case "columns", "topic", "queries", "drops", "rows", "time", "internal" ->
                assertEquals(parts[1], describe(parts[0], parts[1].split(":")[0]));
            default -> execute(line);
        }
    }

    void requireNothingPending() {
        assertNull(unexpected);
        assertEquals(List.of(), sql.written.stream().map(CaseRunner::text).toList());
        assertEquals(List.of(), rows);
    }

    private void execute(String statement) {
        requireNothingPending();
        try {
            if (!(sql.parse(statement).statement() instanceof Query query)) {
                sql.execute(statement);
            } else if (query.emit() != null) {
                rows = sql.push(statement);
            } else {
                sql.pull(statement).forEach(row -> rows.add(new ResultRow(row, false)));
            }
        } catch (SqlException e) {
            unexpected = e;
        }
    }

    private String describe(String what, String name) {
        Source source = sql.catalog.sources().get(name);
        QueryDriver query = sql.latest;

        return switch (what) {
            case "columns" -> name + ": " + source.schema();
            case "topic" -> name + ": " + words(Stream.of(source.topic().name(), source.topic().partitions(),
                    source.topic().retentionMs(), source.cleanupPolicy()));
            case "queries" -> words(sql.catalog.queries().keySet().stream());
            case "drops" ->
                words(query.diagnostics.drops().stream().map(drop -> drop.reason() + "=" + drop.count()));
            case "rows" -> query.diagnostics.rowsIn() + " " + query.diagnostics.rowsOut();
            case "time" -> words(
                    query.diagnostics.tasks().stream().map(t -> t.streamTimeMs() + " " + t.windowCloseMs()));
            default -> words(query.internalNames().stream());
        };
    }

    private void expectError(String[] textAndReason) {
        assertNotNull(unexpected, "the statement was accepted");
        lastError = unexpected;
        unexpected = null;
        assertContains(lastError.reason(), textAndReason[1]);
        String rest = lastError.position().statement().substring(lastError.position().column() - 1);
        assertTrue(rest.startsWith(textAndReason[0]), rest);
    }

    private void expectRefusal(String[] inputAndReason) {
        requireNothingPending();
        Exception error = assertThrows(RuntimeException.class, () -> sql.pipe(record(inputAndReason[0], 0L)));
        assertTrue(RefusalException.isCauseOf(error), error::toString);
        assertContains(ServerException.describe(error), inputAndReason[1]);
    }

    private void expectCorrection(String expected) {
        assertEquals(expected, String.valueOf(lastError.correctedStatement()).replace('\n', ' '));
        String first = Script.split(expected).get(0).text();
        if (sql.parse(first).statement() instanceof Query query) {
            sql.planner(first).push(query, sql);
        } else {
            sql.planner(first).change(sql, 0);
        }
    }

    private void expectRecord(String line) {
        ProducerRecord<byte[], byte[]> expected = record(line, null);
        ProducerRecord<byte[], byte[]> actual = sql.written.poll();
        assertNotNull(actual, "no record");
        assertEquals(text(expected), text(actual));
        if (expected.timestamp() != null) {
            assertEquals(expected.timestamp(), actual.timestamp());
        }
    }

    private static ProducerRecord<byte[], byte[]> record(String line, Long defaultTime) {
        Matcher parts = RECORD.matcher(line);
        assertTrue(parts.matches(), line);
        Headers headers = new RecordHeaders();
        Arrays.stream(parts.group(5).split(" \\^")).skip(1).map(header -> header.split("="))
                .forEach(header -> headers.add(header[0], Utils.utf8(header[1])));
        Long time = parts.group(4) == null ? defaultTime : Long.valueOf(parts.group(4));
        return new ProducerRecord<>(parts.group(1), 0, time, bytes(parts.group(2)), bytes(parts.group(3)),
                headers);
    }

    private static byte[] bytes(String text) {
        String[] parts = text.split("~");
        byte[] head = Utils.utf8(parts[0]);
        ByteBuffer bytes = ByteBuffer.allocate(head.length + (parts.length - 1) * Long.BYTES).put(head);
        Arrays.stream(parts).skip(1).forEach(number -> bytes.putLong(Long.parseLong(number)));
        return text.equals("null") ? null : bytes.array();
    }

    private static String text(ProducerRecord<byte[], byte[]> record) {
        return record.topic() + " " + Objects.toString(Bytes.wrap(record.key()), "(none)") + " | "
                + Objects.toString(Bytes.wrap(record.value()), "(none)");
    }

    private static String words(Stream<?> items) {
        return items.map(String::valueOf).reduce((a, b) -> a + " " + b).orElse("none");
    }

    private static void assertContains(String text, String part) {
        assertTrue(text.contains(part), text);
    }
}
