package io.riparium.sql.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** The expiry of more windows than a case table can list. */
class WindowExpirerTest {
    @Test
    void scanContinuesWithLaterRecords() {
        try (SqlDriver sql = new SqlDriver()) {
            sql.execute("CREATE SOURCE TABLE w (k STRING PRIMARY KEY, a INT)"
                    + " WITH (KAFKA_TOPIC='w', VALUE_FORMAT='DELIMITED', WINDOW_TYPE='SESSION', "
                    + "PARTITIONS=1);");

            CaseRunner runner = new CaseRunner(sql);
            for (int key = 100; key < 250; key++) {
                runner.run("> w " + key + (key < 200 ? "~700000000~0" : "~0~0") + " | 1");
            }

            for (int remaining : new int[]{151, 101}) {
                runner.run("> w new~700000000~700000000 | 1");
                assertEquals(remaining, sql.pull("SELECT * FROM w;").size());
            }
        }
    }
}
