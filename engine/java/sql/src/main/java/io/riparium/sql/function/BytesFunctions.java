package io.riparium.sql.function;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.Locale;

/** Conversions between bytes, text and numbers. */
final class BytesFunctions {
    private BytesFunctions() {}

    static void declare(Declarations functions) {
        functions.scalar("TO_BYTES(text STRING, encoding ENCODING) -> BYTES",
                "Converts text in an encoding to bytes.",
                call -> ByteBuffer.wrap(encoding(call, 1).toBytes(call.string(0))));
        functions.scalar("FROM_BYTES(bytes BYTES, encoding ENCODING) -> STRING",
                "Converts bytes to text in an encoding.",
                call -> encoding(call, 1).toText(call.bytes(0), HexFormat.of().withUpperCase()));
        functions.scalar("ENCODE(text STRING, from ENCODING, to ENCODING) -> STRING",
                "Converts text to another encoding.",
                call -> encoding(call, 2).toText(encoding(call, 1).toBytes(call.string(0)), HexFormat.of()));

        functions.scalar("INT_FROM_BYTES(bytes BYTES [, order STRING]) -> INT",
                "Reads 4 bytes in the order 'BIG_ENDIAN' (the default) or 'LITTLE_ENDIAN'.",
                call -> exactly(call, Integer.BYTES).getInt());
        functions.scalar("BIGINT_FROM_BYTES(bytes BYTES [, order STRING]) -> BIGINT",
                "Reads 8 bytes as an integer.",
                call -> exactly(call, Long.BYTES).getLong());
        functions.scalar("DOUBLE_FROM_BYTES(bytes BYTES [, order STRING]) -> DOUBLE",
                "Reads 8 bytes as an IEEE 754 number.",
                call -> exactly(call, Double.BYTES).getDouble());
    }

    /**
     * Returns the first argument, which must have this length, in the byte order that the optional second one
     * names.
     */
    static ByteBuffer exactly(Call call, int length) {
        byte[] bytes = call.bytes(0);
        if (bytes.length != length) {
            throw new IllegalArgumentException(
                    "Expected " + length + " bytes, but the value has " + bytes.length + ".");
        }

        ByteOrder order = switch (call.string(1, "BIG_ENDIAN").toUpperCase(Locale.ROOT)) {
            case "BIG_ENDIAN" -> ByteOrder.BIG_ENDIAN;
            case "LITTLE_ENDIAN" -> ByteOrder.LITTLE_ENDIAN;
            default ->
                throw new IllegalArgumentException("The byte order must be 'BIG_ENDIAN' or 'LITTLE_ENDIAN'.");
        };
        return ByteBuffer.wrap(bytes).order(order);
    }

    private static TextEncoding encoding(Call call, int index) {
        return call.get(index, TextEncoding.class);
    }
}
