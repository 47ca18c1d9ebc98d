package io.riparium.sql.syntax;

/** Turns ascending offsets of a text into lines and columns. */
final class LineCounter {
    private final String text;
    private int offset;
    private int line;
    private int column;

    LineCounter(StatementText origin) {
        text = origin.text();
        line = origin.line();
        column = origin.column();
    }

    Position position(int start, int end) {
        for (; offset < start; offset++) {
            if (text.charAt(offset) == '\n') {
                line++;
                column = 1;
            } else if (!Character.isLowSurrogate(text.charAt(offset))) {
                column++;
            }
        }
        return new Position(text, start, end, line, column);
    }
}
