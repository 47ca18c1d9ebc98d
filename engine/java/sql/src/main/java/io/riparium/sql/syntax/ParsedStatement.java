package io.riparium.sql.syntax;

import java.util.List;

/** A statement with its range, from the first token through the semicolon, and the parser's warnings. */
public record ParsedStatement(Statement statement, Position position, List<String> warnings) {
    /** Returns the user's text with variables substituted. */
    public String text() {
        return position.statement();
    }
}
