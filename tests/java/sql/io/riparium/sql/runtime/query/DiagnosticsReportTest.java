package io.riparium.sql.runtime.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.runtime.common.Json;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class DiagnosticsReportTest {
    @Test
    void sumsCountsAndKeepsErrorsAndTheLatestStreamTime() {
        ObjectNode total =
                parse("""
                        {"state": "RUNNING", "error": "", "rowsIn": 3, "rowsOut": 1, "drops": [{"reason": "LATE", "count": 2}],
                         "tasks": [{"partition": 10, "streamTimeMs": 5}]}""");

        DiagnosticsReport.merge(total, parse("""
                {"state": "ERROR", "error": "x", "rowsIn": 4, "rowsOut": 2,
                 "drops": [{"reason": "LATE", "count": 1}, {"reason": "FILTERED", "count": 1}],
                 "tasks": [{"partition": 10, "streamTimeMs": 9}, {"partition": 2, "streamTimeMs": 1}]}"""));

        assertEquals(parse("""
                {"state": "ERROR", "error": "x", "rowsIn": 7, "rowsOut": 3,
                 "drops": [{"reason": "FILTERED", "count": 1}, {"reason": "LATE", "count": 3}],
                 "tasks": [{"partition": 2, "streamTimeMs": 1}, {"partition": 10, "streamTimeMs": 9}]}""")
                .toString(),
                total.toString());
    }

    private static ObjectNode parse(String json) {
        return Json.parseObject(json.getBytes(StandardCharsets.UTF_8));
    }
}
