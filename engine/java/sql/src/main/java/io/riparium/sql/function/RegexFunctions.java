package io.riparium.sql.function;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;

/** Functions that take a regular expression. */
final class RegexFunctions {
    private RegexFunctions() {}

    static void declare(Declarations functions) {
        functions.scalar("REGEXP_EXTRACT(regex REGEX, text STRING [, group INT]) -> STRING",
                "Returns the first match or one of its groups, or NULL if there is none.",
                call -> regex(call, 0).match(call.string(1), matcher -> first(matcher, call.integer(2, 0))));
        functions.scalar("REGEXP_EXTRACT_ALL(regex REGEX, text STRING [, group INT]) -> ARRAY<STRING>",
                "Returns every match, or one group of each.",
                call -> regex(call, 0).match(call.string(1), matcher -> all(matcher, call.integer(2, 0))));
        functions.scalar("REGEXP_REPLACE(text STRING, regex REGEX, replacement STRING) -> STRING",
                "Replaces every match. $1 in the replacement is the first group.",
                call -> regex(call, 1).match(call.string(0), matcher -> replace(matcher, call.string(2))));
        functions.scalar("REGEXP_SPLIT_TO_ARRAY(text STRING, regex REGEX) -> ARRAY<STRING>",
                "Splits at every match.",
                call -> regex(call, 1).match(call.string(0), matcher -> split(matcher, call.string(0))));
    }

    private static BoundedRegex regex(Call call, int index) {
        return call.get(index, BoundedRegex.class);
    }

    private static String first(Matcher matcher, int group) {
        return group >= 0 && group <= matcher.groupCount() && matcher.find() ? matcher.group(group) : null;
    }

    private static List<String> all(Matcher matcher, int group) {
        if (group < 0 || group > matcher.groupCount()) {
            return null;
        }

        List<String> matches = new ArrayList<>();
        long size = 0;
        while (matcher.find()) {
            size = Limits.checkSize(size + matcher.end(group) - matcher.start(group));
            matches.add(matcher.group(group));
            Limits.checkElements(matches.size());
        }
        return matches;
    }

    private static String replace(Matcher matcher, String replacement) {
        long references = replacement.chars().filter(character -> character == '$').count();
        StringBuilder result = new StringBuilder();
        long size = 0;

        while (matcher.find()) {
            int longestGroup = 0;
            for (int group = 0; references > 0 && group <= matcher.groupCount(); group++) {
                longestGroup = Math.max(longestGroup, matcher.end(group) - matcher.start(group));
            }

            size = Limits.checkSize(size + replacement.length() + references * longestGroup);
            matcher.appendReplacement(result, replacement);
        }

        return matcher.appendTail(result).toString();
    }

    private static List<String> split(Matcher matcher, String text) {
        List<String> parts = new ArrayList<>();
        int start = 0;
        while (matcher.find() && matcher.start() < text.length()) {
            // An empty match neither starts a part nor divides a surrogate pair.
            if (matcher.end() > start && !Character.isLowSurrogate(text.charAt(matcher.start()))) {
                parts.add(text.substring(start, matcher.start()));
                Limits.checkElements(parts.size());
                start = matcher.end();
            }
        }

        parts.add(text.substring(start));
        return parts;
    }
}
