package io.riparium.sql.syntax;

/** The text of one statement, and the line and column where it starts in its request. */
public record StatementText(String text, int line, int column) {}
