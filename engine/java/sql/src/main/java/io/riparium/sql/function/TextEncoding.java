package io.riparium.sql.function;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;

/** The ways to write bytes as text. Invalid input throws IllegalArgumentException. */
enum TextEncoding {
    HEX, UTF8, ASCII, BASE64;

    static TextEncoding named(String name) {
        for (TextEncoding encoding : values()) {
            if (encoding.name().equalsIgnoreCase(name.replace("-", ""))) {
                return encoding;
            }
        }
        throw new IllegalArgumentException("The encoding must be 'hex', 'utf8', 'ascii' or 'base64'.");
    }

    byte[] toBytes(String text) {
        return switch (this) {
            case HEX -> HexFormat.of().parseHex(hexDigits(text));
            case UTF8 -> text.getBytes(StandardCharsets.UTF_8);
            case ASCII -> text.getBytes(StandardCharsets.US_ASCII);
            case BASE64 -> Base64.getDecoder().decode(text.replace("\r", "").replace("\n", ""));
        };
    }

    String toText(byte[] bytes, HexFormat hex) {
        return switch (this) {
            case HEX -> hex.formatHex(bytes);
            case UTF8 -> new String(bytes, StandardCharsets.UTF_8);
            case ASCII -> new String(bytes, StandardCharsets.US_ASCII);
            case BASE64 -> Base64.getEncoder().encodeToString(bytes);
        };
    }

    /** Removes the notation around 0x0A and X'0A'. After 0x, a leading zero is optional. */
    private static String hexDigits(String text) {
        if (text.length() > 2 && text.regionMatches(true, 0, "x'", 0, 2) && text.endsWith("'")) {
            return text.substring(2, text.length() - 1);
        }
        if (text.regionMatches(true, 0, "0x", 0, 2)) {
            return "0".repeat(text.length() % 2) + text.substring(2);
        }
        return text;
    }
}
