package io.riparium.sql.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.types.RefusalException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Without the limits, each of these rows takes gigabytes or hours. */
class HugeRowTest {
    private static final String RECORD =
            "{\"s\":\"" + "a".repeat(500_000) + "\",\"a\":[" + repeat("{\"x\":1}", 50_000) + "]}";

    private final SqlDriver sql = new SqlDriver();

    HugeRowTest() {
        sql.execute("SET 'ksql.fail.on.production.error'='false';");
        sql.execute(
                "CREATE STREAM s (s STRING, a ARRAY<STRUCT<x INT>>) WITH (KAFKA_TOPIC='s', FORMAT='JSON', "
                        + "PARTITIONS=1);");
    }

    @AfterEach
    void close() {
        sql.close();
    }

    /** A # in the item stands for its number. */
    private static String repeat(String item, int count) {
        return IntStream.range(0, count).mapToObj(i -> item.replace("#", "" + i))
                .collect(Collectors.joining(","));
    }

    @TestFactory
    Stream<DynamicTest> aLimitIsReportedAndTheNextRowPasses() {
        String longName = "STRUCT(" + "n".repeat(1000) + " := e->x)";
        return Stream.of(
                Map.entry(repeat("LPAD(s, LEN(s) * 16, 'x')", 2000), "row would be larger"),
                Map.entry(repeat("s AS c#", 9000), "row would be larger"),
                Map.entry("TRANSFORM(a, e => " + longName + ")", "row would be larger"),
                Map.entry("TO_JSON_STRING(TRANSFORM(a, e => " + longName + "))", "larger than 8 MiB"),
                Map.entry("COALESCE(" + repeat("LPAD(s, LEN(s) * 16, 'x')", 2000) + ")", "of memory"),
                Map.entry("COALESCE(" + repeat("s + s", 9000) + ")", "of memory"),
                Map.entry("ARRAY_LENGTH(ARRAY[" + repeat("a", 5000) + "])", "of memory"),
                Map.entry("CAST(a AS ARRAY<STRUCT<" + repeat("f# INT", 9000) + ">>)", "of memory"),
                Map.entry("CAST(EXPLODE(a)->x AS STRING) = s", "too much work"))
                .map(entry -> DynamicTest.dynamicTest(entry.getKey().substring(0, 16), () -> {
                    List<ResultRow> rows = sql.push("SELECT " + entry.getKey() + " FROM s EMIT CHANGES;");
                    sql.latest.process(new ProducerRecord<>("s", 0, 0L, null, Utils.utf8(RECORD)));
                    String drops = sql.latest.diagnostics.drops().toString();
                    assertTrue(drops.contains(entry.getValue()), drops);

                    rows.clear();
                    sql.latest.process(
                            new ProducerRecord<>("s", 0, 0L, null, Utils.utf8("{\"s\":\"a\",\"a\":[{}]}")));
                    assertEquals(drops, sql.latest.diagnostics.drops().toString());
                    assertEquals(1, rows.size());
                }));
    }

    @Test
    void aLongArrayIsExplodedCompletely() {
        List<ResultRow> rows = sql.push("SELECT EXPLODE(a)->x + 1 FROM s EMIT CHANGES;");
        sql.pipe("s", null, RECORD, 0);
        assertEquals(50_000, rows.size());
    }

    @Test
    void theLengthOfAnExplodedArrayCostsNoRows() {
        List<ResultRow> rows = sql.push("SELECT EXPLODE(a), ARRAY_LENGTH(a) FROM s EMIT CHANGES;");
        sql.pipe("s", null, RECORD, 0);
        assertEquals(50_000, rows.size());
    }

    @Test
    void aLargeColumnThatIsOnlyReadCostsNoRows() {
        List<ResultRow> rows =
                sql.push("SELECT LEN(s), EXPLODE(a)->x, s = s, LEN(s) AS again FROM s EMIT CHANGES;");
        sql.pipe("s", null, RECORD, 0);
        assertEquals(50_000, rows.size());
        assertEquals(List.of(500_000, 1, true, 500_000), List.of(rows.get(49_999).values().values()));
        assertEquals(List.of(), sql.latest.diagnostics.drops());
    }

    @Test
    void eachExplodedRowHasItsOwnRandomValue() {
        List<ResultRow> rows = sql.push("SELECT s + UUID(), EXPLODE(a) FROM s EMIT CHANGES;");
        sql.pipe("s", null, "{\"s\":\"a\",\"a\":[{},{}]}", 0);
        assertEquals(2, rows.stream().map(result -> result.values().get(0)).distinct().count());
    }

    @Test
    void aRecordWithTooMuchOutputGivesNoRowsAndOneError() {
        List<ResultRow> rows = sql.push("SELECT EXPLODE(a), s FROM s EMIT CHANGES;");
        sql.pipe("s", null, RECORD, 0);
        assertEquals(0, rows.size());
        assertEquals(List.of("UNWRITABLE_ROW 1"),
                sql.latest.diagnostics.drops().stream().map(drop -> drop.reason() + " " + drop.count())
                        .toList());
        assertThrows(RefusalException.class, () -> sql.pull("SELECT EXPLODE(a), s FROM s;"));
    }

    @Test
    void theArgumentsOfAllAggregatesShareOneLimit() {
        sql.push("SELECT " + repeat("MAX(LPAD(s, 8000000 + #, 'x'))", 500)
                + " FROM s GROUP BY LEN(s) EMIT CHANGES;");
        sql.pipe("s", null, RECORD, 0);
        assertTrue(sql.latest.diagnostics.drops().toString().contains("row would be larger"));
    }

    @Test
    void anInsertIsRefused() {
        String insert =
                "INSERT INTO s (s) VALUES (COALESCE(" + repeat("LPAD('', 8000000, 'x')", 2000) + "));";
        assertTrue(assertThrows(SqlException.class, () -> sql.execute(insert)).getMessage()
                .contains("of memory"));
    }
}
