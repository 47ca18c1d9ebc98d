package io.riparium.sql.syntax;

import io.riparium.sql.syntax.Token.Kind;
import java.util.Collection;
import java.util.Locale;

/** Suggests what a misspelt word was meant to be. */
public final class Spelling {
    private static final int MAX_COMPARED_LENGTH = 100;

    private Spelling() {}

    /** Returns the most similar candidate regardless of case, or null if none is close. */
    public static String closest(String word, Collection<String> candidates) {
        if (word.length() > MAX_COMPARED_LENGTH) {
            return null;
        }

        String best = null;
        int limit = Math.min(2, word.length() / 3);
        for (String candidate : candidates) {
            if (Math.abs(candidate.length() - word.length()) <= limit) {
                int distance = distance(word.toUpperCase(Locale.ROOT), candidate.toUpperCase(Locale.ROOT));
                if (distance <= limit) {
                    best = candidate;
                    limit = distance - 1;
                }
            }
        }

        return best;
    }

    /**
     * Returns the error for an unknown name, with a correction if there is a likely one.
     *
     * @param what a noun such as "column"
     * @param nextStep the sentence to add if no known name is close
     */
    public static SqlException unknown(String what, Name name, Collection<String> known, String nextStep) {
        Position position = name.position();
        String message = "Unknown " + what + " " + SqlFormatter.name(name.value()) + ". ";
        String match = closest(name.value(), known);
        boolean differsInCase = name.value().equalsIgnoreCase(match);

        if (!differsInCase && what.equals("column") && position.text().equals('"' + name.value() + '"')) {
            return new SqlException(position,
                    message + "Double quotes enclose names. For a string, use single quotes.",
                    position.replacedBy(SqlFormatter.string(name.value())));
        }
        if (match == null) {
            return new SqlException(position, message + nextStep);
        }

        String hint = differsInCase ? " Names become upper case unless they are in back-ticks." : "";
        return new SqlException(position, message + "Did you mean " + SqlFormatter.name(match) + "?" + hint,
                position.replacedBy(replaceLastName(position.text(), SqlFormatter.name(match))));
    }

    /** Keeps the qualifier and the parentheses that the range of a column can include. */
    private static String replaceLastName(String text, String replacement) {
        int start = 0;
        int end = text.length();
        Lexer lexer = new Lexer(text);
        for (Kind kind = lexer.next(); kind != Kind.END; kind = lexer.next()) {
            if (kind == Kind.WORD || kind == Kind.QUOTED_NAME) {
                start = lexer.start();
                end = lexer.end();
            }
        }

        return text.substring(0, start) + replacement + text.substring(end);
    }

    /** The optimal string alignment distance: insertions, deletions, replacements and swaps of neighbours. */
    private static int distance(String a, String b) {
        int[][] cost = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    cost[i][j] = i + j;
                    continue;
                }

                int replace = cost[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                cost[i][j] = Math.min(replace, Math.min(cost[i - 1][j], cost[i][j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2)
                        && a.charAt(i - 2) == b.charAt(j - 1)) {
                    cost[i][j] = Math.min(cost[i][j], cost[i - 2][j - 2] + 1);
                }
            }
        }

        return cost[a.length()][b.length()];
    }
}
