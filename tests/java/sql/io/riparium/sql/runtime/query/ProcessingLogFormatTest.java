package io.riparium.sql.runtime.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.riparium.sql.topology.ProcessingError;
import io.riparium.sql.topology.SqlDriver;
import io.riparium.sql.types.Row;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessingLogFormatTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DESERIALIZATION   | false | deserializationError               | [0, [key, m, null, [c], t]]
            DESERIALIZATION   | true  | deserializationError->recordB64    | [0, AQ==]
            RECORD_PROCESSING | false | recordProcessingError              | [1, [m, null, [c]]]
            RECORD_PROCESSING | true  | recordProcessingError->record      | [1, [null,{"k":["1970-01-01"]},1]]
            PRODUCTION        | true  | productionError                    | [2, [m]]
            SERIALIZATION     | false | serializationError                 | [3, [key, m, null, [c], t]]
            STREAMS_THREAD    | false | kafkaStreamsThreadError->cause     | [4, [c]]
            """)
    void theStreamReadsEachKindOfEntry(ProcessingError.Type type, boolean includesRows, String field,
            String expected) {
        Object data = type == ProcessingError.Type.DESERIALIZATION
                ? new byte[]{1}
                : new Row(null, Map.of("k", List.of(LocalDate.EPOCH)), 1);
        ProcessingError error =
                new ProcessingError(type, "m", new IllegalStateException("c"), data, "t", true);

        try (SqlDriver sql = new SqlDriver()) {
            sql.execute(
                    "CREATE STREAM topic (a INT) WITH (KAFKA_TOPIC = 'log', FORMAT = 'JSON', "
                            + "PARTITIONS = 1);");
            sql.execute(ProcessingLogFormat.createStream("LOG", "log"));
            sql.pipe("log", null, ProcessingLogFormat.entry("Q", error, includesRows, 5).toString(), 0);

            assertEquals("[[processing.Q, ERROR, 5]]",
                    sql.pull("SELECT logger, level, time FROM log;").toString());
            assertEquals(expected,
                    sql.pull("SELECT message->type, message->" + field + " FROM log;").get(0).toString());
        }
    }
}
