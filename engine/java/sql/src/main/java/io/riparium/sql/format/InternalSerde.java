package io.riparium.sql.format;

import io.riparium.sql.types.Row;
import io.riparium.sql.types.SqlType.Primitive;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Utils;

/**
 * The encoding of rows in state stores and repartition topics. It needs no schema: each value has a tag, and
 * integers and lengths are zigzag varints. Besides SQL values, a row may hold rows and byte arrays. Equal
 * rows have equal bytes, unless they hold maps, which keep their order.
 */
public final class InternalSerde implements RowCodec {
    public static final Serde<Row> ROW = new InternalSerde().serde();

    // Changelog topics store these tags, so they must never change.
    private static final byte NULL = 0, FALSE = 1, TRUE = 2, INTEGER = 3, BIGINT = 4, DOUBLE = 5, STRING = 6,
            BYTES = 7,
            DECIMAL = 8, DATE = 9, TIME = 10, TIMESTAMP = 11, LIST = 12, MAP = 13, NESTED_ROW = 14,
            BYTE_ARRAY = 15;
    private static final int MAX_DEPTH = 2 * Json.MAX_DEPTH;

    private InternalSerde() {}

    @Override
    public byte[] write(String topic, Row row) {
        Output out = new Output();
        out.values(row.values());
        return Arrays.copyOf(out.bytes, out.size);
    }

    @Override
    public Row read(String topic, byte[] bytes) {
        try {
            Input in = new Input(bytes);
            Row row = new Row(in.values(0));
            require(in.position == bytes.length);
            return row;
        } catch (RuntimeException e) {
            throw new FormatException("A record of an internal topic or a state store is corrupt.");
        }
    }

    private static void require(boolean valid) {
        if (!valid) {
            throw new IllegalArgumentException();
        }
    }

    private static final class Output {
        private byte[] bytes = new byte[64];
        private int size;

        void values(Object[] values) {
            number(values.length);
            for (Object value : values) {
                value(value);
            }
        }

        private void value(Object value) {
            if (value == null) {
                put(NULL);
            } else if (value instanceof String text) {
                put(STRING).bytes(Utils.utf8(text));
            } else if (value instanceof Long number) {
                put(BIGINT).number(number);
            } else if (value instanceof Integer number) {
                put(INTEGER).number(number);
            } else if (value instanceof Double number) {
                // Round numbers end in zero bytes, which a varint omits when they come first.
                put(DOUBLE).number(Long.reverseBytes(Double.doubleToLongBits(number)));
            } else if (value instanceof Boolean flag) {
                put(flag ? TRUE : FALSE);
            } else if (value instanceof Row row) {
                put(NESTED_ROW).values(row.values());
            } else if (value instanceof BigDecimal decimal) {
                put(DECIMAL).bytes(decimal.unscaledValue().toByteArray()).number(decimal.scale());
            } else if (value instanceof List<?> list) {
                put(LIST).values(list.toArray());
            } else if (value instanceof Map<?, ?> map) {
                put(MAP).values(map.keySet().toArray());
                map.values().forEach(this::value);
            } else if (value instanceof ByteBuffer) {
                put(BYTES).bytes(Scalars.bytes(value));
            } else if (value instanceof byte[] array) {
                put(BYTE_ARRAY).bytes(array);
            } else {
                put(value instanceof LocalDate ? DATE : value instanceof LocalTime ? TIME : TIMESTAMP);
                number(Scalars.temporalNumber(value));
            }
        }

        private void number(long number) {
            long bits = number << 1 ^ number >> 63;
            for (; bits >>> 7 != 0; bits >>>= 7) {
                put((byte) (bits | 0x80));
            }
            put((byte) bits);
        }

        private Output bytes(byte[] content) {
            number(content.length);
            reserve(content.length);
            System.arraycopy(content, 0, bytes, size, content.length);
            size += content.length;
            return this;
        }

        private Output put(byte content) {
            reserve(1);
            bytes[size++] = content;
            return this;
        }

        private void reserve(int count) {
            if (count > bytes.length - size) {
                bytes = Arrays.copyOf(bytes, 2 * size + count);
            }
        }
    }

    private static final class Input {
        private final byte[] bytes;
        private int position;
        /** Each element takes a byte, so all lengths together cannot exceed the size of the record. */
        private int unclaimedBytes;

        Input(byte[] bytes) {
            this.bytes = bytes;
            unclaimedBytes = bytes.length;
        }

        Object[] values(int depth) {
            require(depth <= MAX_DEPTH);
            Object[] values = new Object[length()];
            for (int i = 0; i < values.length; i++) {
                values[i] = value(depth + 1);
            }
            return values;
        }

        private Object value(int depth) {
            return switch (bytes[position++]) {
                case NULL -> null;
                case FALSE -> false;
                case TRUE -> true;
                case INTEGER -> Math.toIntExact(number());
                case BIGINT -> number();
                case DOUBLE -> Double.longBitsToDouble(Long.reverseBytes(number()));
                case STRING -> Utils.utf8(bytes());
                case BYTES -> ByteBuffer.wrap(bytes());
                case DECIMAL -> decimal(bytes(), number());
                case DATE -> LocalDate.ofEpochDay(number());
                case TIME -> Scalars.fromLong(Primitive.TIME, number());
                case TIMESTAMP -> Instant.ofEpochMilli(number());
                case LIST -> Arrays.asList(values(depth));
                case MAP -> map(depth);
                case NESTED_ROW -> new Row(values(depth));
                case BYTE_ARRAY -> bytes();
                default -> throw new IllegalArgumentException();
            };
        }

        private static BigDecimal decimal(byte[] unscaled, long scale) {
            require(scale == (short) scale);
            return new BigDecimal(new BigInteger(unscaled), (int) scale);
        }

        private Map<Object, Object> map(int depth) {
            Map<Object, Object> map = new LinkedHashMap<>();
            for (Object key : values(depth)) {
                map.put(key, value(depth + 1));
            }
            return map;
        }

        private byte[] bytes() {
            byte[] content = new byte[length()];
            System.arraycopy(bytes, position, content, 0, content.length);
            position += content.length;
            return content;
        }

        private int length() {
            long length = number();
            require(length >= 0 && length <= unclaimedBytes);
            unclaimedBytes -= (int) length;
            return (int) length;
        }

        private long number() {
            long bits = 0;
            int shift = 0;
            do {
                bits |= (bytes[position] & 0x7fL) << shift;
                shift += 7;
            } while (bytes[position++] < 0);
            return bits >>> 1 ^ -(bits & 1);
        }
    }
}
