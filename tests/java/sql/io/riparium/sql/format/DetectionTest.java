package io.riparium.sql.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.sql.syntax.Parser;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DetectionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                                 |              |
            abcd                 | KAFKA_STRING | abcd
            {"a": 1}             | JSON         | {"a": 1}
            {"a":                | KAFKA_STRING | {"a":
            0x00000007           | KAFKA_INT    | 7
            0xffffffffffffffff   | KAFKA_BIGINT | -1
            0x3ff8000000000000   | KAFKA_DOUBLE | 1.5
            0x1b5b41             | KAFKA_BYTES  | 0x1b5b41
            0x610000010000000000 | TUMBLING(KAFKA_STRING) or HOPPING(KAFKA_STRING) | [a@1099511627776/-]
            0x6100000100000000010000010000000000 | SESSION(KAFKA_STRING) | [a@1099511627776/1099511627777]
            """)
    void printDetectsTheFormatOfAKey(String key, String format, String text) {
        RecordPrinter printer = new RecordPrinter(Samples.NO_REGISTRY, "t", true);
        assertEquals(new RecordPrinter.Text(format, text), printer.print(Samples.bytes(key)));
    }

    /** Values are separated by an ampersand. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            k  | {"a":1,"b":null}&{"a":1.5,"b":true} | RECORD_KEY STRING KEY, A DOUBLE, B BOOLEAN      | 'JSON'  |
            12 | {"a":1}&{"a":[]}                    | RECORD_KEY STRING KEY, A STRING                 | 'KAFKA' |
            0x00000001 | text                        | RECORD_KEY INTEGER KEY, RECORD_VALUE STRING     | 'KAFKA' |
            {"id":1} | {"id":1}              | RECORD_KEY STRUCT<ID BIGINT> KEY, ID BIGINT | KEY_FORMAT = 'JSON' |
               | {"a":[{"x":1}],"m":{}}              | A ARRAY<STRUCT<X BIGINT>>, M MAP<STRING, STRING> | 'JSON' |
               | {"ts":1777897801000,"n":1777897801000} | TS TIMESTAMP, N BIGINT                       | 'JSON'  |
               | {"a":"2026-05-04T12:00:00Z"}        | A TIMESTAMP                                     | 'JSON'  |
               | {"from":1,"a`b":1,"rowTime":1}      | `FROM` BIGINT, `A``B` BIGINT, `rowtime` BIGINT  | 'JSON'  |
               | {"a":1,"A":2}                       | `a` BIGINT, A BIGINT                            | 'JSON'  |
               | 21.5&3                              | RECORD_VALUE DOUBLE           | WRAP_SINGLE_VALUE = false |
               | 1;007;2.5&2;010;                    | COL1 BIGINT, COL2 STRING, COL3 DOUBLE | DELIMITER = ';'   |
               | {"a":1}&{"a":2}&oops                | A BIGINT                            | 'JSON'  | skip 1 of the 3
               | {"a":1,"":2,"${x}":3}               | A BIGINT                            | 'JSON'  | left out
               | 0x000000000102                      | RECORD_VALUE BYTES                  | 'KAFKA' | may be Avro
               |                                     | RECORD_VALUE STRING                 | 'KAFKA' | no values
            """)
    void aStreamIsInferred(String key, String values, String columns, String property, String warning) {
        StreamInference.Result result =
                infer(key, values == null ? Stream.empty() : Stream.of(values.split("&")));
        String statement = result.statement().replaceAll("\\s+", " ");

        assertEquals("CREATE STREAM MY_TOPIC_2 ( " + columns + " )", statement.split(" WITH ")[0]);
        assertTrue(statement.contains(property), statement);
        assertTrue(result.warnings().toString().contains(warning == null ? "[]" : warning),
                result.warnings().toString());
    }

    @Test
    void theStatementStaysSmall() {
        String deep = "[".repeat(150) + "]".repeat(150);
        Stream<String> values =
                IntStream.range(0, 3_000).mapToObj(i -> "{\"d\":" + deep + ",\"f" + i + "\":1}");
        assertTrue(infer(null, values).statement().length() < 10_000);
    }

    private static StreamInference.Result infer(String key, Stream<String> values) {
        List<ConsumerRecord<byte[], byte[]>> records =
                values.map(value -> new ConsumerRecord<>("my-topic", 0, 0, Samples.bytes(key),
                        Samples.bytes(value))).toList();
        StreamInference.Result result =
                StreamInference.infer("my-topic", records, Set.of("MY_TOPIC"), Samples.NO_REGISTRY);
        Parser.parse(result.statement(), Map.of());
        return result;
    }
}
