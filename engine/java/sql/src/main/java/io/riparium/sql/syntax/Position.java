package io.riparium.sql.syntax;

/**
 * A range of a statement's text, in UTF-16 units. All positions are equal to each other, so that syntax trees
 * are compared by their structure alone.
 *
 * @param statement the statement's whole text, with variables substituted
 * @param line the line of the start in the request, from 1
 * @param column the column of the start in the request, in code points from 1
 */
public record Position(String statement, int start, int end, int line, int column) {
    /** Returns the text in this range. */
    public String text() {
        return statement.substring(start, end);
    }

    /** Returns the range from the start of this one to the end of the other. */
    public Position through(Position last) {
        return new Position(statement, start, last.end, line, column);
    }

    /** Returns the whole statement with this range replaced. */
    public String replacedBy(String replacement) {
        return statement.substring(0, start) + replacement + statement.substring(end);
    }

    /** Returns the whole statement without this range and the spaces before it. */
    public String removed() {
        int from = start;
        while (from > 0 && statement.charAt(from - 1) == ' ') {
            from--;
        }
        return statement.substring(0, from) + statement.substring(end);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Position;
    }

    @Override
    public int hashCode() {
        return 0;
    }

    @Override
    public String toString() {
        return "line " + line + ":" + column;
    }
}
