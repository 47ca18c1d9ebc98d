package io.riparium.sql.syntax;

import io.riparium.sql.syntax.Token.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Explains a token that does not fit the grammar: a feature of other SQL dialects, a misspelling or wrong
 * quotes.
 */
final class SyntaxErrors {
    static final String NO_SUBQUERIES =
            "Subqueries are not supported. Name the inner query with CREATE STREAM name AS SELECT ..., then "
                    + "read or join it.";
    private static final int MAX_QUOTED_LENGTH = 40;
    private static final Map<String, String> FOREIGN_OPERATORS = Map.of("==", "=", "&&", "AND", "!", "NOT ");
    private static final Set<String> AFTER_NAME =
            Set.of(",", ")", "(", "=", "<", ">", "FROM", "AS", "WITH", "EMIT");

    private SyntaxErrors() {}

    static SqlException unexpected(Tokens tokens, String expected, Set<String> tried,
            boolean afterImplicitAlias) {
        Token token = tokens.peek();
        Position position = token.position();
        String unsupported = unsupported(token.keyword());
        if (unsupported != null) {
            return new SqlException(position, unsupported);
        }

        String operator = FOREIGN_OPERATORS.get(token.keyword());
        if (operator != null) {
            return new SqlException(position,
                    token.value() + " is not an operator. Use " + operator.strip() + " instead.",
                    position.replacedBy(operator));
        }

        for (Token suspect : afterImplicitAlias ? List.of(tokens.peek(-1), token) : List.of(token)) {
            String keyword = suspect.kind() == Kind.WORD && suspect.isName()
                    ? Spelling.closest(suspect.value(), tried) : null;
            if (keyword != null && !suspect.is(keyword)) {
                return new SqlException(suspect.position(),
                        "Unexpected " + describe(suspect) + ". Did you mean " + keyword + "?",
                        suspect.position().replacedBy(keyword));
            }
        }

        String found = tokens.atEnd() ? "the end of the statement" : describe(token);
        return new SqlException(position, "Expected " + expected + ", but found " + found + ".",
                insertion(tokens, tried));
    }

    static SqlException notAName(Tokens tokens, String expected) {
        Token token = tokens.peek();
        Token following = tokens.peek(1);

        if (token.kind() == Kind.STRING) {
            return new SqlException(token.position(),
                    "Expected " + expected + ", but found a string. Quote names with back-ticks.",
                    token.position().replacedBy(SqlFormatter.name(token.value())));
        }
        if (token.kind() == Kind.WORD
                && (AFTER_NAME.contains(following.keyword())
                        || TypeParser.NAMES.contains(following.keyword()))) {
            return new SqlException(token.position(),
                    "Expected " + expected + ", but " + token.value()
                            + " is a reserved word. As a name, it needs back-ticks.",
                    token.position().replacedBy(SqlFormatter.name(token.value())));
        }

        return tokens.unexpected(expected);
    }

    static SqlException notAString(Tokens tokens, String expected) {
        Token token = tokens.peek();
        String message = "Write " + expected + " in single quotes.";

        if (token.kind() == Kind.QUOTED_NAME) {
            return new SqlException(token.position(), message,
                    token.position().replacedBy(SqlFormatter.string(token.value())));
        }
        if (token.kind() == Kind.WORD || token.kind() == Kind.NUMBER) {
            Position text = tokens.unquotedText();
            return new SqlException(text, message, text.replacedBy(SqlFormatter.string(text.text())));
        }

        return tokens.unexpected(expected + " in single quotes");
    }

    /** Rejects the second use of a name. */
    static void requireUnique(String what, List<Name> names) {
        Set<String> seen = new HashSet<>();
        for (Name name : names) {
            if (!seen.add(name.value())) {
                throw new SqlException(name.position(),
                        "The " + what + " " + name + " appears twice. Remove one.");
            }
        }
    }

    /** Returns the statement with a token that was probably left out, or null. */
    private static String insertion(Tokens tokens, Set<String> tried) {
        Position previous = tokens.peek(-1).position();
        for (String keyword : List.of("BY", "INTO", "PERIOD", "JOIN", "CHANGES")) {
            if (tried.equals(Set.of(keyword))
                    || (keyword.equals("CHANGES") && tried.contains(keyword) && tokens.atEnd())) {
                return previous.replacedBy(previous.text() + " " + keyword);
            }
        }

        boolean atClause =
                tokens.atEnd() || Set.of("FROM", "WITH", "EMIT", "GROUP").contains(tokens.peek().keyword());
        if (tried.contains("END") && (atClause || tokens.peek().is("AS"))) {
            return previous.replacedBy(previous.text() + " END");
        }
        if (tried.contains(")") && atClause) {
            return previous.replacedBy(previous.text() + ")");
        }

        boolean atEntry = tokens.peek().isName()
                && (tokens.peek(1).is("=") || TypeParser.NAMES.contains(tokens.peek(1).keyword()));
        return tried.contains(",") && tried.contains(")") && atEntry
                ? previous.replacedBy(previous.text() + ",") : null;
    }

    private static String unsupported(String keyword) {
        return switch (keyword) {
            case "UNION" ->
                "UNION is not supported. Create a stream from one query, and add the other with INSERT INTO "
                        + "... SELECT.";
            case "INTERSECT", "EXCEPT" -> keyword + " is not supported. Use a join.";
            case "UPDATE" ->
                "UPDATE is not supported. To replace a table's row, INSERT a row with the same primary key.";
            case "DELETE", "TRUNCATE" ->
                keyword + " is not supported. To delete a table's row, produce a record with its key and a "
                        + "null value.";
            case "DISTINCT" ->
                "DISTINCT is not supported. Use GROUP BY with COUNT(*), or the function COLLECT_SET.";
            case "VIEW", "MATERIALIZED" ->
                "Views are not supported. Use CREATE TABLE name AS SELECT, or CREATE STREAM name AS SELECT.";
            case "OVER" -> "OVER is not supported. Use WINDOW with GROUP BY.";
            case "CROSS", "NATURAL", "USING" ->
                keyword + " is not supported. Write JOIN ... ON a.column = b.column.";
            case "ILIKE" -> "ILIKE is not supported. Write LCASE(value) LIKE 'pattern'.";
            case "OFFSET" -> "OFFSET is not supported. Filter on ROWOFFSET or ROWTIME in WHERE.";
            case "ASSERT" -> "ASSERT is not supported. Use SHOW TOPICS or DESCRIBE.";
            case "RUN" -> "The server does not read files. Run the script with ripariumctl sql -f FILE.";
            case "::" -> ":: is not an operator. Write CAST(value AS type).";
            case "\u2018", "\u2019", "\u201C", "\u201D" ->
                "This is a typographic quote. Enclose strings in plain single quotes (').";
            default -> null;
        };
    }

    private static String describe(Token token) {
        String text = token.position().text();
        if (token.kind() == Kind.SYMBOL) {
            return "'" + text + "'";
        }
        return text.length() > MAX_QUOTED_LENGTH ? text.substring(0, MAX_QUOTED_LENGTH) + "..." : text;
    }
}
