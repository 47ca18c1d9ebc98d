package io.riparium.sql.syntax;

/** An identifier without its quotes. It is in upper case unless it was quoted. */
public record Name(Position position, String value) {
    @Override
    public String toString() {
        return value;
    }
}
