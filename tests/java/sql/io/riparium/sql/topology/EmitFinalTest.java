package io.riparium.sql.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Compares EMIT FINAL on random rows with a model of the guide's rules. A row counts in no two sessions. */
class EmitFinalTest {
    private static final int SIZE = 10;

    private record Window(String key, long start, long end, long count) {
        @Override
        public String toString() {
            return List.of(key, start, end, count).toString();
        }
    }

    /** An advance of 0 stands for sessions. */
    private static final class Model {
        private final int advance;
        private final int grace;
        private final List<Window> open = new ArrayList<>();
        private long streamTime;

        Model(int advance, int grace) {
            this.advance = advance;
            this.grace = grace;
        }

        /** Returns the windows that the row closes. */
        List<String> add(String key, long time) {
            streamTime = Math.max(streamTime, time);
            List<String> closed =
                    open.stream().filter(this::isClosed).map(Window::toString).sorted().toList();
            open.removeIf(this::isClosed);

            if (advance == 0) {
                merge(new Window(key, time, time, 1));
            }
            for (long start = 0; advance > 0 && start <= time; start += advance) {
                if (time < start + SIZE) {
                    merge(new Window(key, start, start + SIZE, 1));
                }
            }
            return closed;
        }

        private void merge(Window row) {
            List<Window> touched = open.stream().filter(window -> touches(window, row)).toList();
            Window merged =
                    touched.stream().reduce(row, (a, b) -> new Window(a.key, Math.min(a.start, b.start),
                            Math.max(a.end, b.end), a.count + b.count));
            if (!isClosed(merged)) {
                open.removeAll(touched);
                open.add(merged);
            }
        }

        private boolean touches(Window window, Window row) {
            return window.key.equals(row.key) && (advance > 0 ? window.start == row.start
                    : window.start - SIZE <= row.start && row.start <= window.end + SIZE);
        }

        private boolean isClosed(Window window) {
            return streamTime >= window.end + grace + (advance == 0 ? SIZE + 1 : 0);
        }
    }

    @TestFactory
    Stream<DynamicTest> eachWindowIsEmittedOnceWhenItCloses() {
        return Stream.of(SIZE, 4, 0)
                .flatMap(advance -> Stream.of(0, 7).flatMap(grace -> Stream.of(false, true)
                        .map(rocksDb -> DynamicTest.dynamicTest(
                                "advance " + advance + ", grace " + grace + ", RocksDB " + rocksDb,
                                () -> compare(advance, grace, rocksDb)))));
    }

    private static void compare(int advance, int grace, boolean rocksDb) {
        String window = advance == 0 ? "SESSION (10 MILLISECONDS"
                : advance == SIZE ? "TUMBLING (SIZE 10 MILLISECONDS"
                        : "HOPPING (SIZE 10 MILLISECONDS, ADVANCE BY " + advance + " MILLISECONDS";
        try (SqlDriver sql = new SqlDriver()) {
            if (rocksDb) {
                sql.execute("SET 'default.dsl.store'='rocksDB';");
            }
            sql.execute(
                    "CREATE STREAM s (k STRING KEY, a INT) WITH (KAFKA_TOPIC='s', VALUE_FORMAT='DELIMITED', "
                            + "PARTITIONS=1);");
            List<ResultRow> rows =
                    sql.push("SELECT k, WINDOWSTART, WINDOWEND, COUNT(*) FROM s WINDOW " + window
                            + ", GRACE PERIOD " + grace + " MILLISECONDS) GROUP BY k EMIT FINAL;");

            Model model = new Model(advance, grace);
            Random random = new Random(advance + grace);
            List<String> history = new ArrayList<>();
            long clock = 0;
            for (int step = 0; step < 400; step++) {
                String key = "k" + random.nextInt(3);
                long time = Math.max(0, clock - (random.nextInt(3) == 0 ? random.nextInt(30) : 0));
                clock += random.nextInt(40) == 0 ? random.nextInt(200) : random.nextInt(7);
                history.add(key + "@" + time);

                sql.pipe("s", key, "1", time);
                assertEquals(model.add(key, time),
                        rows.stream().map(row -> List.of(row.values().values()).toString()).sorted().toList(),
                        () -> window + " after "
                                + history.subList(Math.max(0, history.size() - 15), history.size()));
                rows.clear();
            }
        }
    }
}
