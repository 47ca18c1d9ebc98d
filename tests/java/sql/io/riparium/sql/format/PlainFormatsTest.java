package io.riparium.sql.format;

import static io.riparium.sql.format.Samples.assertRefused;
import static io.riparium.sql.format.Samples.bytes;
import static io.riparium.sql.format.Samples.columns;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.riparium.sql.types.Column;
import io.riparium.sql.types.Row;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serde;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PlainFormatsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KAFKA         | a INT                       | [-2]                    | 0xfffffffe
            KAFKA         | a BIGINT                    | [258]                   | 0x0000000000000102
            KAFKA         | a DOUBLE                    | [1.5]                   | 0x3ff8000000000000
            KAFKA key     | a STRING                    | ["đ"]                   | 0xc491
            KAFKA         | a BYTES                     | ["AP8="]                | 0x00ff
            KAFKA key     | a INT                       | [null]                  |
            JSON          | a INT, `b` STRING           | [1,null]                | {"A":1,"b":null}
            JSON          | a INT                       | [1]                     | {"A":1}
            JSON bare     | a ARRAY<INT>                | [[1,null]]              | [1,null]
            JSON bare     | a INT                       | [null]                  |
            JSON key      | a STRING                    | ["k"]                   | "k"
            JSON key      | a INT, b INT                | [1,2]                   | {"A":1,"B":2}
            JSON bare     | a DECIMAL(9,8)              | [0.00000010]            | 0.00000010
            JSON bare     | a DOUBLE                    | ["-Infinity"]           | "-Infinity"
            JSON bare     | a TIMESTAMP         | ["2026-05-04T12:30:01.000"]     | 1777897801000
            JSON          | a DATE, b TIME      | ["1970-01-03","00:01:00"]       | {"A":2,"B":60000}
            JSON bare     | a MAP<STRING, BYTES>        | [{"k":"AP8="}]          | {"k":"AP8="}
            DELIMITED     | a INT, b STRING, c BOOLEAN  | [null,"x,\\"y",true]    | ,"x,""y",true
            DELIMITED     | a DATE, b DECIMAL(3,2)      | ["1970-01-03",1.50]     | 2,1.50
            DELIMITED     | a INT                       | [null]                  | 0x
            DELIMITED TAB | a STRING, b BYTES           | ["x,y","AP8="]          | x,y\tAP8=
            """)
    void rowsAreWrittenAndReadBack(String format, String columns, String row, String stored) {
        assertArrayEquals(bytes(stored),
                serde(format, columns).serializer().serialize("t", Samples.row(columns, row)));
        assertEquals(stored == null ? null : row, read(format, columns, stored));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JSON      | ab INT, c INT      | {"x":[{"c":1}],"aB":"49"}       | [49,null]
            JSON      | a INT, `a` INT     | {"a":1,"A":2}                   | [2,1]
            JSON      | a INT              | {"A":2,"a":1}                   | [2]
            JSON      | a STRING, b STRING | {"a": {"x": [1.10]}, "b": true} | ["{\\"x\\":[1.10]}","true"]
            JSON      | a INT              | null                            |
            JSON      | a INT              | 0x00000000017b2261223a317d      | [1]
            JSON bare | a INT              | -1.9                            | [-1]
            JSON bare | a BIGINT           | 1e3                             | [1000]
            JSON bare | a DECIMAL(3,2)     | 1.005                           | [1.01]
            JSON bare | a TIMESTAMP        | "2026-05-04 14:30:01.1239+02:00" | ["2026-05-04T12:30:01.123"]
            JSON bare | a DECIMAL(3,2)     | 1e-999999999                    | [0.00]
            JSON bare | a ARRAY<INT>       | [1e-999999999,0e999999999]      | [[0,0]]
            JSON bare | a STRING           | [1e999999999]                   | ["[1e999999999]"]
            DELIMITED | a DOUBLE, b STRING | 1e2 ,""                         | [100.0,null]
            """)
    void readingIsLenient(String format, String columns, String stored, String row) {
        assertEquals(row, read(format, columns, stored));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KAFKA     | a INT           | 12                  | has 4 bytes
            JSON      | a INT           | 0x                  | empty
            JSON      | a INT           | {"a":1              | Invalid JSON
            JSON      | a INT           | {} {}               | more text
            JSON      | a INT           | [1]                 | an array
            JSON      | a INT           | 0x000000000102      | AVRO
            JSON      | a STRUCT<b INT> | {"a":{"b":true}}    | A: B: Cannot convert true to INTEGER.
            JSON key  | a STRING        | plain               | Invalid JSON
            JSON bare | a INT           | 2147483648          | to INTEGER
            JSON bare | a BIGINT        | 9223372036854775808 | to BIGINT
            JSON bare | a BIGINT        | 1e999999999         | to BIGINT
            JSON bare | a BIGINT        | 1e99999999999       | Invalid JSON
            JSON bare | a DECIMAL(3,2)  | 9.999               | to DECIMAL
            JSON bare | a TIME          | 86400000            | to TIME
            JSON bare | a BYTES         | "!"                 | to BYTES
            DELIMITED | a DECIMAL(3,2)  | 1e999999999         | to DECIMAL
            DELIMITED | a DOUBLE        | 20F                 | to DOUBLE
            DELIMITED | a BOOLEAN       | maybe               | to BOOLEAN
            DELIMITED | a INT           | 1,2                 | found 2
            DELIMITED | a STRING        | "open               | quote
            DELIMITED | a INT           | 0x310a32            | more than one line
            """)
    void anUnreadableRecordIsExplained(String format, String columns, String stored, String message) {
        assertRefused(message, () -> read(format, columns, stored));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KAFKA key         | a INT, b INT                  | only one column
            KAFKA             | a BOOLEAN                     | holds only INT
            DELIMITED         | a ARRAY<INT>                  | cannot hold
            DELIMITED wrapped | a INT                         | does not support WRAP_SINGLE_VALUE
            PROTOBUF bare     | a INT                         | does not support WRAP_SINGLE_VALUE
            JSON bare         | a INT, b INT                  | exactly one value column
            JSON TAB          | a INT                         | VALUE_DELIMITER
            JSON              | a ARRAY<MAP<INT, INT>>        | STRING keys
            JSON key          | a STRUCT<b MAP<STRING, INT>>  | cannot contain a MAP
            NONE              | a INT                         | only for keys
            NONE key          | a INT                         | no key columns
            AVRO              | a STRUCT<`b-c` INT>           | b-c: A name in AVRO
            PROTOBUF          | a ARRAY<ARRAY<INT>>           | cannot nest
            csv               | a INT                         | DELIMITED
            """)
    void columnsMustFitTheFormat(String format, String columns, String message) {
        assertRefused(message, () -> serde(format, columns));
    }

    @Test
    void aKeyWithoutColumnsIsIgnored() {
        Serde<Row> serde = Samples.NO_REGISTRY.serde(FormatSpec.of(Format.JSON), List.of(), true);
        assertNull(serde.deserializer().deserialize("t", bytes("not JSON")));
        assertNull(serde.serializer().serialize("t", new Row()));
    }

    @Test
    void hugeRecordsAreRefused() {
        assertRefused("depth", () -> read("JSON", "a INT", "{\"x\":" + "[".repeat(1_000_000)));
        assertRefused("length", () -> read("JSON bare", "a DECIMAL(3,2)", "9".repeat(1_000_000)));
        assertRefused("to BIGINT", () -> read("DELIMITED", "a BIGINT", "9".repeat(1_000_000)));

        String wide =
                IntStream.range(0, 2_000).mapToObj(i -> "f" + i + " INT").collect(Collectors.joining(","));
        assertRefused("values", () -> read("JSON bare", "a ARRAY<STRUCT<" + wide + ">>",
                "[" + "{},".repeat(300_000) + "{}]"));

        for (String corrupt : List.of("0xfeffffff0f", "0x0206feffffff0f", "0x" + "020c".repeat(100_000),
                "0x0000")) {
            assertRefused("corrupt", () -> InternalSerde.ROW.deserializer().deserialize("t", bytes(corrupt)));
        }
    }

    @Test
    void everyTypeSurvives() {
        Serde<Row> json = Samples.NO_REGISTRY.serde(FormatSpec.of(Format.JSON), Samples.ALL_TYPES, false);
        for (Serde<Row> serde : List.of(json, InternalSerde.ROW)) {
            byte[] record = serde.serializer().serialize("t", Samples.ALL_VALUES);
            assertEquals(Samples.ALL_VALUES, serde.deserializer().deserialize("t", record));
            Samples.readDamaged(serde, record, 0);
        }
    }

    @Test
    void theInternalEncodingIsStable() {
        Row row = new Row("a", -1L, null, new Row(2.0, false));
        byte[] stored = bytes("0x08" + "060261" + "0401" + "00" + "0e04" + "058001" + "01");
        assertArrayEquals(stored, InternalSerde.ROW.serializer().serialize("t", row));
        assertEquals(row, InternalSerde.ROW.deserializer().deserialize("t", stored));
    }

    @Test
    void anInsertedObjectNamesColumnsInAnyCase() {
        List<Column> columns = columns("a BIGINT, `b` DATE, c INT");
        assertEquals(Map.of("A", 1L, "b", LocalDate.of(2026, 5, 4)),
                JsonValues.readObject(columns, bytes("{\"a\":1,\"`b`\":\"2026-05-04\"}")));
        assertRefused("Unknown column d", () -> JsonValues.readObject(columns, bytes("{\"d\":1}")));
        assertRefused("object", () -> JsonValues.readObject(columns, bytes("[]")));
    }

    private static Serde<Row> serde(String format, String columns) {
        Samples.spec(format).validate(columns(columns), format.contains("key"));
        return Samples.NO_REGISTRY.serde(Samples.spec(format), columns(columns), format.contains("key"));
    }

    private static String read(String format, String columns, String stored) {
        Row row = serde(format, columns).deserializer().deserialize("t", bytes(stored));
        return row == null ? null : JsonValues.toJson(columns(columns), row);
    }
}
