package io.riparium.sql.plan;

import io.riparium.sql.syntax.Position;
import io.riparium.sql.syntax.Statement.SourceKind;

/** Derives corrected statements by editing the user's text. */
final class Corrections {
    private Corrections() {}

    static String prepend(Position position, String text) {
        return position.replacedBy(text + position.text());
    }

    static String append(Position position, String text) {
        return position.replacedBy(position.text() + text);
    }

    static String otherKind(SourceKind kind) {
        return kind.position().replacedBy(kind.table() ? "STREAM" : "TABLE");
    }
}
