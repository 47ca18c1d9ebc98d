package io.riparium.sql.format;

import com.fasterxml.jackson.core.JsonToken;
import io.riparium.sql.types.SqlType.Primitive;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.Utils;

/** Guesses what the bytes of a key or a value are. */
final class Detection {
    /** A zero byte and the schema ID. */
    private static final int HEADER_BYTES = 5;
    /** The years 2001 to 2128. */
    private static final long MIN_EPOCH_MS = 1_000_000_000_000L, MAX_EPOCH_MS = 5 * MIN_EPOCH_MS;
    private static final Pattern DATE_AND_HOUR = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:");

    private Detection() {}

    /** Tells whether the bytes begin with the header of the registry formats. */
    static boolean isFramed(byte[] bytes) {
        return bytes.length >= HEADER_BYTES && bytes[0] == 0;
    }

    /** Returns 0 if there is no header. */
    static int schemaId(byte[] bytes) {
        return isFramed(bytes) ? ByteBuffer.wrap(bytes).getInt(1) : 0;
    }

    static byte[] payload(byte[] framed) {
        return Arrays.copyOfRange(framed, HEADER_BYTES, framed.length);
    }

    static boolean isText(byte[] bytes) {
        return Utils.utf8(bytes).chars().noneMatch(c -> c == 0xfffd || c < ' ' && "\t\r\n".indexOf(c) < 0);
    }

    /** Returns the first token, or NOT_AVAILABLE unless all of the bytes are JSON. */
    static JsonToken jsonKind(byte[] bytes) {
        try {
            return Json.parse(bytes, in -> {
                JsonToken first = in.currentToken();
                // Skipping a string would not check its content.
                for (in.finishToken(); !in.getParsingContext().inRoot(); in.finishToken()) {
                    in.nextToken();
                }
                return first;
            });
        } catch (FormatException e) {
            return JsonToken.NOT_AVAILABLE;
        }
    }

    static boolean isJsonContainer(byte[] bytes) {
        return jsonKind(bytes).isStructStart();
    }

    /** Returns the time in the last or second last eight bytes, or 0. */
    static long windowBound(byte[] key, int placeFromEnd) {
        int offset = key.length - placeFromEnd * Long.BYTES;
        long time = offset > 0 ? ByteBuffer.wrap(key).getLong(offset) : 0;
        return isEpochMs(time) ? time : 0;
    }

    static boolean isEpochMs(long number) {
        return number >= MIN_EPOCH_MS && number < MAX_EPOCH_MS;
    }

    static boolean isTimestamp(String text) {
        try {
            return DATE_AND_HOUR.matcher(text).lookingAt()
                    && Scalars.parse(Primitive.TIMESTAMP, text) != null;
        } catch (FormatException e) {
            return false;
        }
    }

    /** Returns the most likely type in the KAFKA format. */
    static Primitive kafkaType(byte[] bytes) {
        if (isText(bytes)) {
            return Primitive.STRING;
        } else if (bytes.length == Long.BYTES) {
            // The bits of an everyday integer are an extremely small double, or NaN.
            double magnitude = Math.abs(ByteBuffer.wrap(bytes).getDouble());
            return magnitude > 1e-20 && magnitude < 1e20 ? Primitive.DOUBLE : Primitive.BIGINT;
        }
        return bytes.length == Integer.BYTES ? Primitive.INTEGER : Primitive.BYTES;
    }
}
