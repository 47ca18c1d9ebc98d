package io.riparium.sql.format;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.connect.converters.ProtobufConverter.Nullable;
import io.riparium.sql.syntax.Parser;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.Row;
import io.riparium.sql.types.SqlType;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.function.Executable;

/**
 * The notation of the case tables. A row is the REST API's JSON array, and bytes are text, or hexadecimal
 * after 0x.
 */
final class Samples {
    static final SerdeFactory NO_REGISTRY = new SerdeFactory(Map.of());
    static final List<Column> ALL_TYPES =
            columns("""
                    b BOOLEAN, i INT, l BIGINT, d DOUBLE, n DECIMAL(9,8), s STRING, y BYTES, dt DATE, t TIME, ts TIMESTAMP,
                    a ARRAY<STRUCT<x INT>>, m MAP<STRING, DECIMAL(3,1)>, r STRUCT<x STRUCT<z STRING>>, r_x STRUCT<w INT>""");
    static final Row ALL_VALUES =
            new Row(true, Integer.MIN_VALUE, Long.MAX_VALUE, -0.1, new BigDecimal("0.00000010"), "đơn \"😀",
                    ByteBuffer.wrap(new byte[]{9, 0, -1}, 1, 2), LocalDate.of(1969, 12, 31),
                    LocalTime.of(23, 59, 59, 999_000_000),
                    Instant.ofEpochMilli(-1), List.of(List.of(1)), Map.of("k", new BigDecimal("2.5")),
                    List.of(List.of("")), List.of(3));

    private Samples() {}

    static List<Column> columns(String text) {
        return ((SqlType.Struct) Parser.type("STRUCT<" + text + ">")).fields();
    }

    static Row row(String columns, String json) {
        List<Column> declared = columns(columns);
        return Json.parse(Utils.utf8(json), in -> {
            Object[] values = new Object[declared.size()];
            for (int i = 0; !in.nextToken().isStructEnd(); i++) {
                values[i] = new JsonReader(declared.get(i).type()).read(in, new ValueBudget());
            }
            return new Row(values);
        });
    }

    static byte[] bytes(String text) {
        return text == null ? null
                : text.startsWith("0x") ? HexFormat.of().parseHex(text.substring(2)) : Utils.utf8(text);
    }

    /** Reads a format's name followed by any of the words bare, wrapped, TAB, OPTIONAL and WRAPPER. */
    static FormatSpec spec(String text) {
        return new FormatSpec(Format.parse(text.split(" ")[0]),
                text.contains("TAB") ? FormatSpec.parseDelimiter("TAB") : null,
                text.contains("bare") ? Boolean.FALSE : text.contains("wrapped") ? Boolean.TRUE : null, null,
                null,
                text.contains("OPTIONAL") ? Nullable.OPTIONAL
                        : text.contains("WRAPPER") ? Nullable.WRAPPER : null);
    }

    static void assertRefused(String messagePart, Executable action) {
        String message = assertThrows(FormatException.class, action).getMessage();
        assertTrue(message.contains(messagePart), message);
    }

    /** Reads damaged copies of a record. Any error but FormatException fails the test. */
    static void readDamaged(Serde<Row> serde, byte[] record, int intactPrefix) {
        Random random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            byte[] damaged = Arrays.copyOf(record, record.length - i % 3);
            damaged[random.nextInt(intactPrefix, damaged.length)] = (byte) random.nextInt();

            try {
                serde.deserializer().deserialize("t", damaged);
            } catch (FormatException e) {
                assertFalse(e.getMessage().isEmpty());
            }
        }
    }
}
