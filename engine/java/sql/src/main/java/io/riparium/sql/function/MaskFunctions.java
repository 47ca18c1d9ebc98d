package io.riparium.sql.function;

/** Functions that hide the characters of a string and keep its shape. */
final class MaskFunctions {
    private static final String MASKS =
            " [, upper STRING, lower STRING, digit STRING, other STRING]) -> STRING";

    private MaskFunctions() {}

    static void declare(Declarations functions) {
        functions.scalar("MASK(text STRING" + MASKS,
                "Replaces upper case with X, lower case with x, digits with n and the rest with -. A NULL "
                        + "mask keeps its class.",
                call -> mask(call, 1, 0, Integer.MAX_VALUE)).nullableFrom(1);
        functions.scalar("MASK_LEFT(text STRING, n INT" + MASKS, "Masks the first n characters.",
                call -> mask(call, 2, 0, count(call))).nullableFrom(2);
        functions.scalar("MASK_RIGHT(text STRING, n INT" + MASKS, "Masks the last n characters.",
                call -> mask(call, 2, startOfLast(call), Integer.MAX_VALUE)).nullableFrom(2);
        functions.scalar("MASK_KEEP_LEFT(text STRING, n INT" + MASKS, "Masks all but the first n characters.",
                call -> mask(call, 2, count(call), Integer.MAX_VALUE)).nullableFrom(2);
        functions.scalar("MASK_KEEP_RIGHT(text STRING, n INT" + MASKS, "Masks all but the last n characters.",
                call -> mask(call, 2, 0, startOfLast(call))).nullableFrom(2);
    }

    private static int count(Call call) {
        if (call.integer(1) < 0) {
            throw new IllegalArgumentException("The number of characters must not be negative.");
        }
        return call.integer(1);
    }

    private static int startOfLast(Call call) {
        return Math.max(0, call.string(0).codePointCount(0, call.string(0).length()) - count(call));
    }

    private static String mask(Call call, int firstMask, int start, int end) {
        int[] characters = call.string(0).codePoints().toArray();
        for (int i = start; i < Math.min(end, characters.length); i++) {
            String mask = switch (Character.getType(characters[i])) {
                case Character.UPPERCASE_LETTER -> call.string(firstMask, "X");
                case Character.LOWERCASE_LETTER -> call.string(firstMask + 1, "x");
                case Character.DECIMAL_DIGIT_NUMBER -> call.string(firstMask + 2, "n");
                default -> call.string(firstMask + 3, "-");
            };

            if (mask != null && mask.isEmpty()) {
                throw new IllegalArgumentException("A mask must be a character or NULL.");
            }
            characters[i] = mask == null ? characters[i] : mask.codePointAt(0);
        }

        return new String(characters, 0, characters.length);
    }
}
