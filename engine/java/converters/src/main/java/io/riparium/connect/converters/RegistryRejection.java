package io.riparium.connect.converters;

import org.apache.kafka.connect.errors.DataException;

/** The schema registry refused a request. */
public final class RegistryRejection extends DataException {
    private static final long serialVersionUID = 1;
    private final int status;

    RegistryRejection(int status, String message) {
        super(message);
        this.status = status;
    }

    boolean isNotFound() {
        return status == 404;
    }

    /**
     * Tells whether a schema is missing, incompatible or invalid. Otherwise the client's settings or
     * permissions are wrong.
     */
    public boolean concernsSchema() {
        return isNotFound() || status == 400 || status == 409 || status == 422;
    }
}
