package io.riparium.sql.function;

import io.riparium.sql.types.LimitExceededException;
import io.riparium.sql.types.RowBudget;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A Java regular expression that fails, instead of stalling or ending the thread, when a text makes it
 * backtrack. Any thread.
 */
final class BoundedRegex {
    private static final long BASE_STEPS = 2_000_000;
    private static final long STEPS_PER_CHARACTER = 50;

    private final Pattern pattern;

    BoundedRegex(String regex) {
        try {
            pattern = Pattern
                    .compile(RegexCheckpoints.insert(regex, Pattern.compile(regex).matcher("").groupCount()));
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(e.getDescription() + " in the regular expression.", e);
        }
    }

    /** Throws LimitExceededException when the action exceeds a limit. */
    Object match(String text, Function<Matcher, Object> action) {
        CountingText counting = new CountingText(text);
        try {
            return action.apply(pattern.matcher(counting).useTransparentBounds(true));
        } catch (StackOverflowError e) {
            throw new LimitExceededException(
                    "The regular expression repeats a group too often. Write [ab]* for (a|b)*.");
        } finally {
            RowBudget.current().chargeCall(counting.steps + counting.checkpoints);
        }
    }

    /**
     * Counts the characters that the matcher reads and the checkpoints that it passes. There is no other way
     * to stop it.
     */
    private static final class CountingText implements CharSequence {
        private final String text;
        private final long maxSteps;
        private long steps;
        private long checkpoints;

        CountingText(String text) {
            this.text = text;
            maxSteps = BASE_STEPS + STEPS_PER_CHARACTER * text.length();
        }

        @Override
        public char charAt(int index) {
            if (++steps > maxSteps) {
                throw new LimitExceededException(
                        "The regular expression backtracks too much: over " + maxSteps
                                + " steps. Avoid nested repetition.");
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            if (++checkpoints > maxSteps) {
                throw new LimitExceededException(
                        "The regular expression matches empty text too often: over " + maxSteps
                                + " times. Avoid nested repetition.");
            }
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
