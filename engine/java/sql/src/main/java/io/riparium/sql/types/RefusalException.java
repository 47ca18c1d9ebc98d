package io.riparium.sql.types;

/**
 * A record for which the query would give a wrong result or lose a row. It stops the query before that
 * record is committed. The message says how to continue.
 */
public final class RefusalException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public RefusalException(String message) {
        super(message);
    }

    public static boolean isCauseOf(Throwable error) {
        return error != null && (error instanceof RefusalException || isCauseOf(error.getCause()));
    }
}
