package io.riparium.sql.catalog;

import io.riparium.sql.syntax.Query.WindowType;

/** The kind of window at the end of a key. The size is 0 for sessions. */
public record KeyWindow(WindowType type, long sizeMs) {
    public boolean session() {
        return type == WindowType.SESSION;
    }
}
