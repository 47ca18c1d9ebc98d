package io.riparium.sql.topology;

/**
 * A row that the producer would refuse. It is caught before it is sent, because a failed send aborts the
 * transaction.
 */
final class RowTooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    RowTooLargeException(long size, int limit, String topicSetting) {
        super("The row takes " + size + " bytes, and the limit is " + limit
                + ". Increase max.request.size and "
                + topicSetting + ".");
    }

    /** Returns the exception of this type among the causes, or null. */
    static Throwable in(Throwable error) {
        return error == null || error instanceof RowTooLargeException ? error : in(error.getCause());
    }
}
