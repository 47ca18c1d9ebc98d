package io.riparium.sql.syntax;

import io.riparium.sql.syntax.Token.Kind;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;

/**
 * A statement with its variables replaced, which maps positions back to the request. Values are not searched
 * for further variables. Between quotes, a value cannot end the quotes, and an undefined variable is plain
 * text.
 */
final class Substitution {
    static final int MAX_LENGTH = 1_000_000;

    private final StatementText original;
    private final LineCounter lines;
    private final Map<String, String> variables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    /** The keys are offsets in the result. */
    private final TreeMap<Integer, Replacement> replacements = new TreeMap<>();
    private final String text;

    private record Replacement(int originalStart, int originalEnd, int end) {}

    Substitution(StatementText original, Map<String, String> variables) {
        this.original = original;
        this.variables.putAll(variables);
        lines = new LineCounter(original);
        checkLength(original.text().length());
        text = variables.isEmpty() ? original.text() : substitute(original.text());
        checkLength(text.length());
    }

    String text() {
        return text;
    }

    /** Returns the position of a range of text(). Successive calls must have ascending starts. */
    Position position(int start, int end) {
        Map.Entry<Integer, Replacement> entry = replacements.floorEntry(start);
        int offset = start;
        if (entry != null) {
            Replacement last = entry.getValue();
            offset = start < last.end() ? last.originalStart() : last.originalEnd() + start - last.end();
        }
        Position origin = lines.position(offset, offset);
        return new Position(text, start, end, origin.line(), origin.column());
    }

    private String substitute(String source) {
        StringBuilder result = new StringBuilder();
        Matcher use = Lexer.VARIABLE.matcher(source);
        Lexer lexer = new Lexer(source);
        int copied = 0;

        for (Kind kind = lexer.next(); kind != Kind.END; kind = lexer.next()) {
            use.region(lexer.start(), lexer.end());
            while (use.find()) {
                String value = variables.get(use.group(1));
                if (value == null) {
                    continue;
                }

                String quote = source.substring(lexer.start(), lexer.start() + 1);
                int start = result.append(source, copied, use.start()).length();
                result.append(kind == Kind.VARIABLE ? value : value.replace(quote, quote + quote));
                checkLength(result.length());
                replacements.put(start, new Replacement(use.start(), use.end(), result.length()));
                copied = use.end();
            }
        }

        return result.append(source, copied, source.length()).toString();
    }

    private void checkLength(int length) {
        if (length > MAX_LENGTH) {
            throw new SqlException(lines.position(0, original.text().length()),
                    "The statement is longer than " + MAX_LENGTH + " characters. Split it into several.");
        }
    }
}
