package io.riparium.sql.runtime.common;

/** The failure of a request. The HTTP status is the code divided by 100. */
public final class ServerException extends RuntimeException {
    public static final int BAD_REQUEST = 40000;
    public static final int BAD_STATEMENT = 40001;
    public static final int WRONG_ENDPOINT = 40002;
    public static final int FORBIDDEN = 40300;
    public static final int NOT_FOUND = 40400;
    public static final int METHOD_NOT_ALLOWED = 40500;
    public static final int REQUEST_TIMEOUT = 40800;
    public static final int TOO_LARGE = 41300;
    public static final int TOO_MANY_REQUESTS = 42900;
    public static final int INTERNAL = 50000;
    public static final int UNAVAILABLE = 50300;
    public static final int NOT_READY = 50302;

    private static final long serialVersionUID = 1;
    private static final int MAX_CAUSES = 20;

    private final int code;

    public ServerException(int code, String message) {
        super(message);
        this.code = code;
    }

    public static ServerException badRequest(String message) {
        return new ServerException(BAD_REQUEST, message);
    }

    public static ServerException badStatement(String message) {
        return new ServerException(BAD_STATEMENT, message);
    }

    public static ServerException unavailable(String message) {
        return new ServerException(UNAVAILABLE, message);
    }

    /** Returns a message for the user. Kafka wraps its errors, so it is that of the root cause. */
    public static String describe(Throwable error) {
        Throwable cause = error;
        for (int depth = 0; depth < MAX_CAUSES && cause.getCause() != null && !isOurs(cause); depth++) {
            cause = cause.getCause();
        }
        return isOurs(cause) ? cause.getMessage()
                : cause.getClass().getSimpleName() + ": " + cause.getMessage();
    }

    public int code() {
        return code;
    }

    private static boolean isOurs(Throwable error) {
        return error.getClass().getName().startsWith("io.riparium.");
    }
}
