package io.riparium.sql.format;

/** Columns, a record or a row do not fit a format. A retry cannot help. The message is for the user. */
public final class FormatException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;
    private static final int MAX_MESSAGE_LENGTH = 1_000;

    public FormatException(String message) {
        super(abbreviate(String.valueOf(message), MAX_MESSAGE_LENGTH));
    }

    static FormatException mismatch(String value, Object type) {
        return new FormatException("Cannot convert " + abbreviate(value, 60) + " to " + type + ".");
    }

    /** Returns this error with the name of the column or field in front. */
    FormatException in(String name) {
        return new FormatException(name + ": " + getMessage());
    }

    private static String abbreviate(String text, int maxLength) {
        return text.length() <= maxLength ? text : text.substring(0, maxLength) + "...";
    }
}
