package io.riparium.sql.format;

import java.util.Arrays;
import java.util.Locale;

/** A value of KEY_FORMAT or VALUE_FORMAT. */
public enum Format {
    KAFKA, JSON, DELIMITED, NONE, AVRO, PROTOBUF, JSON_SR, PROTOBUF_NOSR;

    /** Accepts a name in any case. Throws FormatException. */
    public static Format parse(String name) {
        for (Format format : values()) {
            if (format.name().equalsIgnoreCase(name)) {
                return format;
            }
        }

        String advice = switch (name.toUpperCase(Locale.ROOT)) {
            case "CSV", "TSV" -> "'DELIMITED'";
            case "STRING", "TEXT", "RAW" -> "'KAFKA'";
            default -> "one of " + Arrays.toString(values());
        };
        throw new FormatException("Unknown format: " + name + ". Use " + advice + ".");
    }

    public boolean usesRegistry() {
        return this == AVRO || this == PROTOBUF || this == JSON_SR;
    }

    public boolean isProtobuf() {
        return this == PROTOBUF || this == PROTOBUF_NOSR;
    }

    /** Tells whether WRAP_SINGLE_VALUE may have this value. */
    public boolean supportsWrapping(boolean wrap) {
        return switch (this) {
            case JSON, AVRO, JSON_SR -> true;
            case PROTOBUF, PROTOBUF_NOSR -> wrap;
            case KAFKA, DELIMITED, NONE -> !wrap;
        };
    }
}
