package io.riparium.sql.syntax;

import io.riparium.sql.syntax.Token.Kind;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds one token after another, and skips white space and comments. Accepts any text. */
final class Lexer {
    static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w++)}");
    private static final Pattern NUMBER = Pattern.compile("(\\d++\\.?+\\d*+|\\.\\d++)([eE][-+]?\\d++)?");
    private static final List<String> LONG_SYMBOLS =
            List.of("->", "=>", ":=", "<=", ">=", "<>", "!=", "||", "==", "&&", "::");
    private static final char BYTE_ORDER_MARK = 0xFEFF;

    private final String text;
    private int start;
    private int end;

    Lexer(String text) {
        this.text = text;
    }

    int start() {
        return start;
    }

    int end() {
        return end;
    }

    /** Moves to the next token. */
    Kind next() {
        skipBlank();
        start = end;
        if (start == text.length()) {
            return Kind.END;
        }

        int first = text.codePointAt(start);
        if (text.startsWith("/*", start)) {
            return unterminated();
        }
        if (first == '\'' || first == '"' || first == '`') {
            return quoted(first);
        }
        if (first == '$' && match(VARIABLE)) {
            return Kind.VARIABLE;
        }
        // A name may begin with a digit, also after a dot.
        if ((first == '.' || Character.isDigit(first)) && match(NUMBER) && !isWordAt(end)) {
            return Kind.NUMBER;
        }

        end = start;
        while (isWordAt(end)) {
            end = text.offsetByCodePoints(end, 1);
        }
        if (end > start) {
            return Kind.WORD;
        }

        end += LONG_SYMBOLS.stream().anyMatch(symbol -> text.startsWith(symbol, start)) ? 2
                : Character.charCount(first);
        return Kind.SYMBOL;
    }

    private void skipBlank() {
        while (end < text.length()) {
            char next = text.charAt(end);
            if (Character.isWhitespace(next) || Character.isSpaceChar(next) || next == BYTE_ORDER_MARK) {
                end++;
            } else if (text.startsWith("--", end)) {
                int newline = text.indexOf('\n', end);
                end = newline < 0 ? text.length() : newline;
            } else if (text.startsWith("/*", end) && text.indexOf("*/", end + 2) >= 0) {
                end = text.indexOf("*/", end + 2) + 2;
            } else {
                return;
            }
        }
    }

    private Kind quoted(int quote) {
        do {
            int closing = text.indexOf(quote, end + 1);
            if (closing < 0) {
                return unterminated();
            }
            end = closing + 1;
        } while (end < text.length() && text.charAt(end) == quote);
        return quote == '\'' ? Kind.STRING : Kind.QUOTED_NAME;
    }

    private Kind unterminated() {
        end = text.length();
        return Kind.UNTERMINATED;
    }

    private boolean match(Pattern pattern) {
        Matcher matcher = pattern.matcher(text).region(start, text.length());
        if (!matcher.lookingAt()) {
            return false;
        }
        end = matcher.end();
        return true;
    }

    private boolean isWordAt(int offset) {
        int character = offset < text.length() ? text.codePointAt(offset) : ' ';
        return Character.isLetterOrDigit(character) || character == '_' || character == '@';
    }
}
