package io.riparium.sql.topology;

import io.riparium.sql.types.Row;
import java.util.Arrays;
import org.apache.kafka.streams.kstream.Windowed;

/** Operations on rows and keys. */
final class Rows {
    private Rows() {}

    static Row append(Row row, Object... more) {
        Object[] values = Arrays.copyOf(row.values(), row.values().length + more.length);
        System.arraycopy(more, 0, values, row.values().length, more.length);
        return new Row(values);
    }

    /** Copies at most count values. A null row copies nothing. */
    static void copy(Row row, Object[] target, int offset, int count) {
        if (row != null) {
            System.arraycopy(row.values(), 0, target, offset, Math.min(count, row.values().length));
        }
    }

    /** A key without columns, or whose only column is NULL, is the null key. */
    static Row keyOrNull(Row key) {
        return key == null || key.values().length == 0 || (key.values().length == 1 && key.get(0) == null)
                ? null : key;
    }

    static Row windowedKey(Windowed<Row> key) {
        return append(key.key(), key.window().start(), key.window().end());
    }

    static Row withoutWindow(Row windowedKey) {
        return new Row(Arrays.copyOf(windowedKey.values(), windowedKey.values().length - 2));
    }

    static Long windowStart(Row windowedKey) {
        return (Long) windowedKey.get(windowedKey.values().length - 2);
    }

    static Long windowEnd(Row windowedKey) {
        return (Long) windowedKey.get(windowedKey.values().length - 1);
    }
}
