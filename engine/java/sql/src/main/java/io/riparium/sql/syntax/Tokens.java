package io.riparium.sql.syntax;

import io.riparium.sql.syntax.Token.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/** The parsers' cursor. It remembers the keywords that were tried, in order to correct a misspelt one. */
final class Tokens {
    private static final int MAX_TOKENS = 100_000;
    private static final int MAX_NAME_LENGTH = 1000;

    private final List<Token> tokens = new ArrayList<>();
    private final Set<String> tried = new LinkedHashSet<>();
    private int index;
    private int afterImplicitAlias = -1;

    Tokens(Substitution source) {
        Lexer lexer = new Lexer(source.text());
        Kind kind;

        do {
            kind = lexer.next();
            Position position = source.position(lexer.start(), lexer.end());
            if (tokens.size() > MAX_TOKENS) {
                throw new SqlException(position,
                        "The statement has more than " + MAX_TOKENS + " tokens. Split it into several.");
            }
            tokens.add(new Token(kind, value(kind, position), position));
        } while (kind != Kind.END);
    }

    private static String value(Kind kind, Position position) {
        String text = position.text();
        return switch (kind) {
            case WORD -> text.toUpperCase(Locale.ROOT);
            case STRING, QUOTED_NAME -> {
                String quote = text.substring(0, 1);
                yield text.substring(1, text.length() - 1).replace(quote + quote, quote);
            }
            case VARIABLE ->
                throw new SqlException(position, "The variable " + text + " is not defined. Run DEFINE "
                        + text.substring(2, text.length() - 1) + " = 'value'; first.");
            case UNTERMINATED -> throw new SqlException(position, text.startsWith("/*")
                    ? "The comment is not closed. End it with */."
                    : "The quote " + text.charAt(0)
                            + " is not closed. Close it. Inside the text, write it twice.");
            default -> text;
        };
    }

    Token peek() {
        return tokens.get(index);
    }

    /** Looks ahead, or back if the distance is negative. */
    Token peek(int distance) {
        return tokens.get(Math.max(0, Math.min(index + distance, tokens.size() - 1)));
    }

    Token next() {
        Token token = peek();
        index = Math.min(index + 1, tokens.size() - 1);
        tried.clear();
        return token;
    }

    Position position() {
        return peek().position();
    }

    /** Returns the range from the start through the last token that was consumed. */
    Position since(Position start) {
        return start.through(peek(-1).position());
    }

    boolean atEnd() {
        return peek().kind() == Kind.END || peek().is(";");
    }

    boolean at(String keyword) {
        tried.add(keyword);
        return peek().is(keyword);
    }

    /** If the first keyword is next, consumes it and requires the others. */
    boolean accept(String first, String... others) {
        if (!at(first)) {
            return false;
        }
        next();
        for (String keyword : others) {
            expect(keyword);
        }
        return true;
    }

    void expect(String keyword) {
        if (!accept(keyword)) {
            throw unexpected(Character.isLetter(keyword.charAt(0)) ? keyword : "'" + keyword + "'");
        }
    }

    /** Consumes and returns one of two or more keywords. */
    String oneOf(String... keywords) {
        for (String keyword : keywords) {
            if (accept(keyword)) {
                return keyword;
            }
        }
        int last = keywords.length - 1;
        throw unexpected(String.join(", ", Arrays.copyOf(keywords, last)) + " or " + keywords[last]);
    }

    /** Consumes a name. The description is for the error, such as "a column name". */
    Name name(String description) {
        if (!peek().isName()) {
            throw SyntaxErrors.notAName(this, description);
        }
        return anyName(description);
    }

    /** Consumes a name where a reserved word is not ambiguous. */
    Name anyName(String description) {
        if (peek().kind() != Kind.WORD && peek().kind() != Kind.QUOTED_NAME) {
            throw SyntaxErrors.notAName(this, description);
        }

        Token token = next();
        if (token.value().isEmpty() || token.value().length() > MAX_NAME_LENGTH) {
            throw new SqlException(token.position(),
                    "A name has 1 to " + MAX_NAME_LENGTH + " characters. For a string, use single quotes.");
        }
        return new Name(token.position(), token.value());
    }

    /** Consumes {@code [AS] alias}, or returns null. */
    Name alias() {
        if (accept("AS")) {
            return name("an alias");
        }
        if (!peek().isName() || Keywords.NOT_IMPLICIT_ALIASES.contains(peek().keyword())) {
            return null;
        }

        // The alias may turn out to be a misspelling of a keyword that fits before or after it.
        List<String> alternatives = List.copyOf(tried);
        Name alias = name("an alias");
        tried.addAll(alternatives);
        afterImplicitAlias = index;
        return alias;
    }

    String string(String description) {
        if (peek().kind() != Kind.STRING) {
            throw SyntaxErrors.notAString(this, description);
        }
        return next().value();
    }

    /** Consumes a whole number in an inclusive range. */
    long integer(String description, long min, long max) {
        if (peek().kind() == Kind.NUMBER && peek().value().matches("\\d{1,18}")) {
            long value = Long.parseLong(peek().value());
            if (value >= min && value <= max) {
                next();
                return value;
            }
        }
        throw unexpected(description + " (a whole number from " + min
                + (max == Long.MAX_VALUE ? ")" : " to " + max + ")"));
    }

    /**
     * Consumes the tokens that follow each other without a space, such as sensor-data.v1, and returns their
     * range.
     */
    Position unquotedText() {
        Position start = next().position();
        while (position().start() == peek(-1).position().end()
                && (peek().kind() == Kind.WORD || peek().kind() == Kind.NUMBER || peek().is("-")
                        || peek().is("."))) {
            next();
        }
        return since(start);
    }

    /** Consumes one or more elements with commas between them. */
    <T> List<T> list(Supplier<T> element) {
        List<T> elements = new ArrayList<>();
        elements.add(element.get());

        while (accept(",")) {
            boolean atFromClause =
                    peek().is("FROM") && peek(1).isName() && !TypeParser.NAMES.contains(peek(1).value());
            if (atEnd() || atFromClause || peek().is(")") || peek().is("]") || peek().is(">")) {
                Position comma = peek(-1).position();
                throw new SqlException(comma, "A list cannot end with a comma. Remove it.", comma.removed());
            }
            elements.add(element.get());
        }

        return List.copyOf(elements);
    }

    /** Consumes a list and the bracket that closes it. */
    <T> List<T> list(Supplier<T> element, String closing) {
        List<T> elements = list(element);
        if (!accept(closing)) {
            throw unexpected("',' or '" + closing + "'");
        }
        return elements;
    }

    /** Returns the most helpful error for the next token. */
    SqlException unexpected(String expected) {
        return SyntaxErrors.unexpected(this, expected, tried, index == afterImplicitAlias);
    }
}
