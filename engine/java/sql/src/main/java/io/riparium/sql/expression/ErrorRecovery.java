package io.riparium.sql.expression;

import io.riparium.sql.types.LimitExceededException;
import io.riparium.sql.types.RefusalException;
import java.util.function.Consumer;

/**
 * Replaces the failing parts of an expression with NULL while evaluate() runs. There is one instance for each
 * thread. An evaluator that is called directly, as for INSERT ... VALUES, throws its first error instead.
 */
public final class ErrorRecovery {
    /** Exceptions are slow, and a lambda can cause one for each element. */
    private static final int MAX_ERRORS = 10_000;
    private static final ThreadLocal<ErrorRecovery> CURRENT = ThreadLocal.withInitial(ErrorRecovery::new);

    private boolean active;
    private int errors;
    private RuntimeException reported;

    private ErrorRecovery() {}

    /**
     * Returns the value, or null if the whole expression fails. Reports one error at most: a limit, or else
     * the first. Throws RefusalException.
     */
    public static Object evaluate(Evaluator evaluator, Object[] row, Consumer<RuntimeException> onError) {
        ErrorRecovery recovery = CURRENT.get();
        recovery.active = true;
        recovery.errors = 0;
        recovery.reported = null;

        Object value = null;
        try {
            value = evaluator.evaluate(row);
        } catch (RefusalException error) {
            throw error;
        } catch (RuntimeException error) {
            recovery.record(error);
        } finally {
            recovery.active = false;
        }

        if (recovery.reported != null) {
            onError.accept(recovery.reported);
        }
        return value;
    }

    /** Marks a part of an expression that becomes NULL if it fails. */
    static Evaluator nullOnError(Evaluator part) {
        return row -> {
            try {
                return part.evaluate(row);
            } catch (RuntimeException error) {
                ErrorRecovery recovery = CURRENT.get();
                if (!recovery.active || error instanceof LimitExceededException
                        || error instanceof RefusalException) {
                    throw error;
                }

                recovery.record(error);
                if (++recovery.errors > MAX_ERRORS) {
                    throw new LimitExceededException(
                            "More than " + MAX_ERRORS + " errors for one row. The first is: "
                                    + recovery.reported.getMessage());
                }
                return null;
            }
        };
    }

    private void record(RuntimeException error) {
        if (reported == null || error instanceof LimitExceededException) {
            reported = error;
        }
    }
}
