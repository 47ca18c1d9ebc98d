package io.riparium.sql.syntax;

/** A rejected statement. The message starts with "line L:C: " and gives the cause and the next step. */
public final class SqlException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Position position;
    private final String reason;
    private final String correctedStatement;

    public SqlException(Position position, String reason) {
        this(position, reason, null);
    }

    public SqlException(Position position, String reason, String correctedStatement) {
        super(position + ": " + reason);
        this.position = position;
        this.reason = reason;
        this.correctedStatement = correctedStatement;
    }

    public Position position() {
        return position;
    }

    /** Returns the message without the position. */
    public String reason() {
        return reason;
    }

    /** Returns a suggestion that replaces the whole statement, or null. */
    public String correctedStatement() {
        return correctedStatement;
    }
}
