package io.riparium.sql.format;

/**
 * The schema registry is unreachable or denies access. The record may be valid, so it must be retried and
 * never skipped.
 */
public final class RegistryUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public RegistryUnavailableException(String message) {
        super(message);
    }

    /** Tells whether the error is of this class, or wraps one that is. */
    public static boolean isCauseOf(Throwable error) {
        return error != null
                && (error instanceof RegistryUnavailableException || isCauseOf(error.getCause()));
    }
}
