package io.riparium.connect.common;

import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Reads source offsets. Our source partitions have a single member, because Connect finds an offset by the
 * serialized partition, and the order of several members would matter.
 */
public final class Offsets {
    private Offsets() {}

    /** Returns a member of an offset, or {@code fallback} if the offset is null or lacks it. */
    public static long number(Map<String, ?> offset, String name, long fallback) {
        Object value = offset == null ? null : offset.get(name);
        if (value == null) return fallback;
        if (value instanceof Number number) return number.longValue();
        throw new ConnectException(
                "The offset's " + name + " is not a number. Edit or reset the connector's offsets.");
    }
}
