package io.riparium.connect.jdbc;

import io.riparium.connect.common.Offsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** The last row that was read. A member is null if the mode does not use it, or before the first row. */
record Position(Instant time, Long id) {
    static Position of(Map<String, Object> offset) {
        if (offset == null) return new Position(null, null);
        long millis = Offsets.number(offset, "timestamp", 0);
        long nanos = Offsets.number(offset, "timestamp_nanos", Math.floorMod(millis, 1000) * 1_000_000L);
        return new Position(
                offset.containsKey("timestamp") ? Instant.ofEpochSecond(Math.floorDiv(millis, 1000), nanos)
                        : null,
                offset.containsKey("incrementing") ? Offsets.number(offset, "incrementing", 0) : null);
    }

    Map<String, Object> toOffset() {
        Map<String, Object> offset = new HashMap<>();
        if (id != null) offset.put("incrementing", id);
        if (time != null)
            offset.putAll(Map.of("timestamp", time.toEpochMilli(), "timestamp_nanos", time.getNano()));
        return offset;
    }
}
