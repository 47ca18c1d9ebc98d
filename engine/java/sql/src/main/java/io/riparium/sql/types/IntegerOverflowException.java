package io.riparium.sql.types;

/** A result outside the range of INT or BIGINT, where ksqlDB would wrap around. */
public final class IntegerOverflowException extends ArithmeticException {
    private static final long serialVersionUID = 1;

    public IntegerOverflowException() {
        super("The number overflows its integer type.");
    }
}
