package io.riparium.sql.function;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.regex.Pattern;

/** Functions on strings. Lengths and positions count code points, so that no character is cut in half. */
final class StringFunctions {
    private static final Pattern UNICODE_ESCAPES = Pattern.compile("(\\\\u\\p{XDigit}{4}){1,2}");

    private StringFunctions() {}

    static void declare(Declarations functions) {
        functions.scalar("UCASE(text STRING) -> STRING", "Converts to upper case.",
                call -> call.string(0).toUpperCase(Locale.ROOT));
        functions.scalar("LCASE(text STRING) -> STRING", "Converts to lower case.",
                call -> call.string(0).toLowerCase(Locale.ROOT));
        functions.scalar("INITCAP(text STRING) -> STRING",
                "Capitalizes each word, and converts the rest to lower case.",
                call -> capitalize(call.string(0)));
        functions.scalar("TRIM(text STRING) -> STRING", "Removes white space from both ends.",
                call -> call.string(0).trim());
        functions.scalar("LEN(text STRING) -> INT", "Returns the number of characters.",
                call -> length(call.string(0)));

        functions.scalar("CONCAT(values STRING...) -> STRING", "Joins strings. NULL counts as empty.",
                call -> join("", call.from(0))).nullableFrom(0);
        functions.scalar("CONCAT_WS(separator STRING, values STRING...) -> STRING",
                "Joins strings with a separator, and skips NULL values.",
                call -> join(call.string(0), call.from(1))).nullableFrom(1);
        functions.scalar("SUBSTRING(text STRING, position INT [, length INT]) -> STRING",
                "Returns the part that starts at a position, from 1. A negative position counts "
                        + "from the end.",
                call -> substring(call.string(0), call.integer(1), call.integer(2, Integer.MAX_VALUE)));
        functions.scalar("LPAD(text STRING, length INT, padding STRING) -> STRING",
                "Pads on the left, or truncates, to a length.", call -> pad(call, true));
        functions.scalar("RPAD(text STRING, length INT, padding STRING) -> STRING",
                "Pads on the right, or truncates, to a length.", call -> pad(call, false));

        functions.scalar("CHR(code INT) -> STRING", "Returns the character with a Unicode code point.",
                call -> Character.isValidCodePoint(call.integer(0)) ? Character.toString(call.integer(0))
                        : null);
        functions.scalar("CHR(escape STRING) -> STRING",
                "Returns the character of a UTF-16 escape such as '\\u00e9'.",
                call -> unescape(call.string(0)));

        functions.scalar("UUID() -> STRING", "Returns a random UUID.", call -> UUID.randomUUID().toString());
        functions.scalar("UUID(bytes BYTES) -> STRING", "Formats 16 bytes as a UUID.", StringFunctions::uuid);
        functions.scalar("MD5(text STRING) -> STRING",
                "Returns the MD5 hash of the text in UTF-8, as hexadecimal digits.",
                call -> md5(call.string(0)));

        declareSearches(functions);
        functions.alsoForBytes("LEN", "CONCAT", "CONCAT_WS", "SUBSTRING", "LPAD", "RPAD", "SPLIT");
        MaskFunctions.declare(functions);
    }

    private static void declareSearches(Declarations functions) {
        functions.scalar("INSTR(text STRING, part STRING [, position INT [, occurrence INT]]) -> INT",
                "Returns the position of a part, from 1, or 0 if it is missing or NULL. A negative position "
                        + "searches backwards.",
                StringFunctions::position).nullableFrom(0);
        functions.scalar("REPLACE(text STRING, old STRING, new STRING) -> STRING",
                "Replaces every occurrence of a part.",
                call -> join(call.string(2), split(call.string(0), call.string(1))));
        functions.scalar("SPLIT(text STRING, delimiter STRING) -> ARRAY<STRING>",
                "Splits at a delimiter, or into characters if it is empty.",
                call -> call.string(0).isEmpty() ? List.of("") : split(call.string(0), call.string(1)));
        functions.scalar(
                "SPLIT_TO_MAP(text STRING, entry_delimiter STRING, key_delimiter STRING) -> "
                        + "MAP<STRING, STRING>",
                "Splits into entries, and each entry into a key and a value. A second key delimiter ends "
                        + "the value.",
                StringFunctions::splitToMap);
    }

    /** Skips null. */
    static String join(String separator, List<?> strings) {
        StringJoiner joiner = new StringJoiner(separator);
        for (Object text : strings) {
            if (text != null) {
                Limits.checkSize(joiner.add((String) text).length());
            }
        }
        return joiner.toString();
    }

    static List<String> split(String text, String delimiter) {
        if (delimiter.isEmpty()) {
            Limits.checkElements(text.length());
            return text.codePoints().mapToObj(Character::toString).toList();
        }

        List<String> parts = new ArrayList<>();
        SubstringSearch search = new SubstringSearch(text, delimiter);
        int start = 0;
        for (int found = search.next(start); found >= 0; found = search.next(start)) {
            parts.add(text.substring(start, found));
            Limits.checkElements(parts.size());
            start = found + delimiter.length();
        }

        parts.add(text.substring(start));
        return parts;
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    private static String capitalize(String text) {
        int[] characters = text.codePoints().toArray();
        for (int i = 0; i < characters.length; i++) {
            boolean startsWord = i == 0 || Character.isWhitespace(characters[i - 1]);
            characters[i] =
                    startsWord ? Character.toTitleCase(characters[i]) : Character.toLowerCase(characters[i]);
        }
        return new String(characters, 0, characters.length);
    }

    private static String substring(String text, int position, int count) {
        int length = length(text);
        int skipped = Math.max(0, Math.min(length, position < 0 ? length + position : position - 1));
        int taken = Math.max(0, Math.min(count, length - skipped));
        if (length == text.length()) { // Without surrogate pairs, no scan is needed.
            return text.substring(skipped, skipped + taken);
        }

        int start = text.offsetByCodePoints(0, skipped);
        return text.substring(start, text.offsetByCodePoints(start, taken));
    }

    private static String pad(Call call, boolean left) {
        int length = call.integer(1);
        String padding = call.string(2);
        if (length < 0 || padding.isEmpty()) {
            return null;
        }

        Limits.checkSize(length);
        String text = substring(call.string(0), 1, length);
        int missing = length - length(text);
        String fill = substring(padding.repeat(missing / length(padding) + 1), 1, missing);
        return left ? fill + text : text + fill;
    }

    private static int position(Call call) {
        if (call.from(0).contains(null)) {
            return 0;
        }

        String text = call.string(0);
        String part = call.string(1);
        int from = call.integer(2, 1);
        if (from >= 0) {
            return position(text, part, from, call.integer(3, 1));
        }

        // Search the reversed text, where a match is found by its last character.
        int mirrored = position(reverse(text), reverse(part), Math.max(1, -(long) from - length(part) + 1),
                call.integer(3, 1));
        return mirrored == 0 ? 0 : length(text) - mirrored - length(part) + 2;
    }

    private static int position(String text, String part, long from, int occurrence) {
        if (from == 0 || from > length(text) || occurrence < 1) {
            return 0;
        }

        SubstringSearch search = new SubstringSearch(text, part);
        int found = search.next(text.offsetByCodePoints(0, (int) from - 1));
        for (int i = 1; i < occurrence && found >= 0; i++) {
            found = search.next(found + 1);
        }
        return found < 0 ? 0 : text.codePointCount(0, found) + 1;
    }

    private static String reverse(String text) {
        return new StringBuilder(text).reverse().toString();
    }

    private static Object splitToMap(Call call) {
        if (call.string(1).isEmpty() || call.string(2).isEmpty() || call.string(1).equals(call.string(2))) {
            return null;
        }

        Map<String, String> map = new LinkedHashMap<>();
        for (String entry : split(call.string(0), call.string(1))) {
            SubstringSearch search = new SubstringSearch(entry, call.string(2));
            int found = search.next(0);
            if (found >= 0) {
                int start = found + call.string(2).length();
                int end = search.next(start);
                map.put(entry.substring(0, found), entry.substring(start, end < 0 ? entry.length() : end));
            }
        }

        return map;
    }

    private static String unescape(String text) {
        if (!UNICODE_ESCAPES.matcher(text).matches()) {
            return null;
        }
        return new String(HexFormat.of().parseHex(text.replace("\\u", "")), StandardCharsets.UTF_16BE);
    }

    private static String md5(String text) {
        try {
            return HexFormat.of().formatHex(
                    MessageDigest.getInstance("MD5").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This Java runtime does not provide MD5.", e);
        }
    }

    private static Object uuid(Call call) {
        ByteBuffer bytes = BytesFunctions.exactly(call, 2 * Long.BYTES);
        return new UUID(bytes.getLong(), bytes.getLong()).toString();
    }
}
