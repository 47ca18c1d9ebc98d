package io.riparium.sql.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.sql.topology.ResultRow;
import io.riparium.sql.topology.SqlDriver;
import io.riparium.sql.types.Row;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs seeded random queries through Kafka Streams and SQLite, and compares the results after every few
 * records. The environment variables SQL_SEED and SQL_QUERIES choose the first seed and the number of seeds.
 */
class SqliteComparisonTest {
    private static final int RECORDS = 100;
    private static final int RECORDS_PER_CHECK = 10;
    private static final String[] STRINGS = {"a", "b", "ab", "Ab", "cab", null};

    @TestFactory
    Stream<DynamicTest> agreesWithSqlite() {
        int first = Integer.parseInt(System.getenv().getOrDefault("SQL_SEED", "0"));
        int count = Integer.parseInt(System.getenv().getOrDefault("SQL_QUERIES", "160"));
        List<RandomQuery.From> clauses = RandomQuery.fromClauses();

        return IntStream.range(first, first + count)
                .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> {
                    // The first outputs of Random are alike for neighbouring seeds.
                    Random random = new Random(new Random(seed).nextLong());
                    RandomQuery.From from = clauses.get(seed / 2 % clauses.size());
                    compare(seed % 2 == 0 ? RandomQuery.projection(from, random)
                            : RandomQuery.aggregation(from, random), random);
                }));
    }

    /**
     * Guards against a comparison that cannot fail, with queries that differ only for NULL or after a
     * deletion.
     */
    @TestFactory
    Stream<DynamicTest> detectsPlantedDifferences() {
        return Stream.of(
                new RandomQuery(new Sql("SELECT b FROM s1 WHERE NOT i = 1", "SELECT b FROM s1 WHERE i <> 1"),
                        0),
                new RandomQuery(new Sql("SELECT k, 1 FROM t1", "SELECT DISTINCT k, 1 FROM t1_history"), 1))
                .map(query -> DynamicTest.dynamicTest(query.text().ours(), () -> {
                    AssertionError error =
                            assertThrows(AssertionError.class, () -> compare(query, new Random(1)));
                    assertTrue(error.getMessage().startsWith("After record"), error.getMessage());
                }));
    }

    private static void compare(RandomQuery query, Random random) throws SQLException {
        List<String> sources = Oracle.SOURCES.stream().filter(query.text().ours()::contains).toList();
        try (SqlDriver driver = new SqlDriver(); Oracle oracle = new Oracle()) {
            for (String source : sources) {
                String head = Oracle.isTable(source) ? "CREATE TABLE %s (k STRING PRIMARY KEY"
                        : "CREATE STREAM %s (k STRING KEY";
                driver.execute((head + ", %s) WITH (KAFKA_TOPIC = '%1$s', FORMAT = 'JSON', PARTITIONS = 1);")
                        .formatted(source, Oracle.VALUE_COLUMNS));
            }

            List<ResultRow> changes = driver.push(query.text().ours() + " EMIT CHANGES;");
            for (int time = 1; time <= RECORDS; time++) {
                String source = sources.get(random.nextInt(sources.size()));
                String key = STRINGS[random.nextInt(STRINGS.length)];
                String value = random.nextInt(5) == 0 ? null : randomValue(random);

                driver.pipe(source, json(key), value, time);
                oracle.pipe(source, key, value, time);

                if (time % RECORDS_PER_CHECK == 0) {
                    assertEquals(sorted(oracle.query(query.text().sqlite())),
                            sorted(currentRows(changes, query.keyColumns())),
                            "After record " + time + " of " + query.text().ours());
                }
            }
        }
    }

    private static String randomValue(Random random) {
        UnaryOperator<Object> orNull = value -> random.nextInt(6) == 0 ? null : value;
        return "{\"i\":%s,\"b\":%s,\"d\":%s,\"s\":%s}".formatted(orNull.apply(random.nextInt(-3, 4)),
                orNull.apply(random.nextInt(-5, 6)), orNull.apply(random.nextInt(-8, 9) / 4.0),
                json(STRINGS[random.nextInt(STRINGS.length)]));
    }

    private static String json(String text) {
        return text == null ? null : '"' + text + '"';
    }

    private static Collection<Row> currentRows(List<ResultRow> changes, int keyColumns) {
        if (keyColumns == 0) {
            return changes.stream().filter(change -> !change.tombstone()).map(ResultRow::values).toList();
        }

        Map<Row, Row> table = new HashMap<>();
        for (ResultRow change : changes) {
            Row key = new Row(Arrays.copyOf(change.values().values(), keyColumns));
            table.compute(key, (same, old) -> change.tombstone() ? null : change.values());
        }
        return table.values();
    }

    private static List<String> sorted(Collection<Row> rows) {
        return rows.stream()
                .map(row -> Stream.of(row.values()).map(SqliteComparisonTest::normalized).toList().toString())
                .sorted().toList();
    }

    /** SQLite has no BOOLEAN, and its numbers have no static type. Adding zero turns -0.0 into 0.0. */
    private static Object normalized(Object value) {
        if (value instanceof Boolean condition) {
            return condition ? 1.0 : 0.0;
        }
        return value instanceof Number number ? number.doubleValue() + 0.0 : json((String) value);
    }
}
