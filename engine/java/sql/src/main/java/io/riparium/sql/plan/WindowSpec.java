package io.riparium.sql.plan;

import io.riparium.sql.catalog.KeyWindow;
import io.riparium.sql.syntax.Query;
import io.riparium.sql.syntax.Query.WindowType;
import io.riparium.sql.syntax.SqlException;
import java.time.Duration;

/**
 * The windows of an aggregation, with defaults applied. Durations are in milliseconds. A session's size is
 * its gap.
 */
public record WindowSpec(WindowType type, long size, long advance, long grace, long retention,
        boolean emitFinal) {
    private static final long DEFAULT_LIFETIME = Duration.ofHours(24).toMillis();
    private static final long MAX_WINDOWS_PER_ROW = 20_000;

    static WindowSpec of(Query.Window window, boolean emitFinal) {
        long size = window.size().toMillis();
        long advance = window.advance() == null ? size : window.advance().toMillis();
        if (size / advance > MAX_WINDOWS_PER_ROW) {
            throw new SqlException(window.position(),
                    "Each row would update " + size / advance + " windows, and the limit is "
                            + MAX_WINDOWS_PER_ROW + ". Increase ADVANCE BY.");
        }

        long defaultGrace = emitFinal ? 0 : Math.max(0, DEFAULT_LIFETIME - size);
        long grace = window.grace() == null ? defaultGrace : window.grace().toMillis();
        long retention = window.retention() == null ? size + grace : window.retention().toMillis();
        if (retention < size + grace) {
            throw new SqlException(window.position(),
                    "RETENTION must cover the window and its grace period, which take "
                            + (size + grace)
                            + " MILLISECONDS. Increase RETENTION, or set a shorter GRACE PERIOD.");
        }

        return new WindowSpec(window.type(), size, advance, grace, retention, emitFinal);
    }

    public boolean session() {
        return type == WindowType.SESSION;
    }

    KeyWindow keyWindow() {
        return new KeyWindow(type, session() ? 0 : size);
    }
}
