package io.riparium.sql.function;

/**
 * Knuth-Morris-Pratt search. String.indexOf takes quadratic time, and a record can supply both the text and
 * the part.
 */
final class SubstringSearch {
    private final String text;
    private final String part;
    /** For each prefix of the part, the length of its longest proper suffix that is also a prefix. */
    private final int[] borders;
    private int position;
    private int matched;

    SubstringSearch(String text, String part) {
        this.text = text;
        this.part = part;
        borders = new int[Math.min(part.length(), text.length())];
        for (int i = 1; i < borders.length; i++) {
            borders[i] = advance(borders[i - 1], part.charAt(i));
        }
    }

    /**
     * Returns the index of the first match at or after an index, or -1. The index must be beyond the previous
     * match's.
     */
    int next(int from) {
        if (part.isEmpty()) {
            return from <= text.length() ? from : -1;
        }

        while (position < text.length()) {
            matched = advance(matched, text.charAt(position++));
            if (matched == part.length() && position - matched >= from) {
                return position - matched;
            }
        }
        return -1;
    }

    private int advance(int length, char character) {
        while (length > 0 && (length == part.length() || part.charAt(length) != character)) {
            length = borders[length - 1];
        }
        return part.charAt(length) == character ? length + 1 : 0;
    }
}
