package io.riparium.sql.function;

/** A call of an unknown function, or with wrong arguments. The caller adds the position. */
public final class FunctionException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final String suggestedName;

    FunctionException(String message, String suggestedName) {
        super(message);
        this.suggestedName = suggestedName;
    }

    FunctionException(String message) {
        this(message, null);
    }

    /** The function that was probably meant, or null. */
    public String suggestedName() {
        return suggestedName;
    }
}
