package io.riparium.sql.types;

/**
 * A row needs too much time or memory. It ends the whole expression, because an enclosing lambda could repeat
 * the work.
 */
public final class LimitExceededException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    public LimitExceededException(String message) {
        super(message);
    }
}
