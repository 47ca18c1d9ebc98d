package io.riparium.connect.common;

/** Derives topic names from the names of other systems. */
public final class Topics {
    private static final int MAX_LENGTH = 249;

    private Topics() {}

    /** Replaces the characters that Kafka does not allow with underscores. */
    public static String legalName(String name) {
        return name.substring(0, Math.min(name.length(), MAX_LENGTH)).replaceAll("[^\\w.-]", "_");
    }

    /** Throws IllegalArgumentException for an illegal name. */
    public static void check(String name) {
        if (!legalName(name).equals(name)) {
            throw new IllegalArgumentException(
                    "Use at most 249 letters, digits, dots, hyphens and underscores.");
        }
    }
}
