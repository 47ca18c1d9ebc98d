package io.riparium.sql.expression;

import io.riparium.sql.types.LimitExceededException;
import io.riparium.sql.types.RowBudget;
import io.riparium.sql.types.SqlType.Primitive;
import java.util.List;

/**
 * A pattern of LIKE. It backtracks only to the last %, so unlike a regular expression it never takes
 * exponential time.
 */
final class LikePattern {
    private static final int ANY_TEXT = -1;
    private static final int ANY_CHARACTER = -2;
    private static final int END = -3;
    private static final int NO_ESCAPE = -1;
    /** The worst case is the product of both lengths, and both can come from a record. */
    private static final int MAX_STEPS = 20_000_000;
    private static final int STEPS_PER_CHARGE = 1024;

    /** Code points and wildcards, followed by END. */
    private final int[] elements;

    private LikePattern(String pattern, int escape) {
        int[] characters = pattern.codePoints().toArray();
        elements = new int[characters.length + 1];

        int size = 0;
        for (int i = 0; i < characters.length; i++) {
            int character = characters[i];
            if (character != escape) {
                elements[size++] = character == '%' ? ANY_TEXT : character == '_' ? ANY_CHARACTER : character;
            } else if (++i < characters.length) {
                elements[size++] = characters[i];
            } else {
                throw new IllegalArgumentException(
                        "The pattern ends with the escape character. Write it twice to match it.");
            }
        }

        elements[size] = END;
    }

    static Compiled compile(List<Operand> operands) {
        Evaluator value = operands.get(0).require(Primitive.STRING, "The value before LIKE");
        operands.get(1).require(Primitive.STRING, "The pattern");
        int escape = operands.size() > 2 ? ((String) operands.get(2).constant()).codePointAt(0) : NO_ESCAPE;
        Evaluator pattern =
                operands.get(1).map(text -> text == null ? null : new LikePattern((String) text, escape));
        return new Compiled(Primitive.BOOLEAN, row -> value.evaluate(row) instanceof String text
                && pattern.evaluate(row) instanceof LikePattern like && like.matches(text));
    }

    private boolean matches(String text) {
        int element = 0;
        int offset = 0;
        int retryElement = -1;
        int retryOffset = 0;

        for (int steps = 1; offset < text.length(); steps++) {
            if (steps % STEPS_PER_CHARGE == 0) {
                RowBudget.current().charge(STEPS_PER_CHARGE);
            }
            if (steps > MAX_STEPS) {
                throw new LimitExceededException(
                        "LIKE needs more than " + MAX_STEPS + " steps. Use a shorter pattern.");
            }

            int character = text.codePointAt(offset);
            if (elements[element] == ANY_TEXT) {
                retryElement = ++element;
                retryOffset = offset;
                if (elements[element] == END) {
                    return true;
                }
            } else if (elements[element] == character || elements[element] == ANY_CHARACTER) {
                element++;
                offset += Character.charCount(character);
            } else if (retryElement >= 0) {
                retryOffset += Character.charCount(text.codePointAt(retryOffset));
                element = retryElement;
                offset = retryOffset;
            } else {
                return false;
            }
        }

        while (elements[element] == ANY_TEXT) {
            element++;
        }
        return elements[element] == END;
    }
}
