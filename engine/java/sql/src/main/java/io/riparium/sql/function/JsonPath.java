package io.riparium.sql.function;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A path to one value in a JSON document, such as {@code $.items[0]["unit price"]}. Immutable. */
final class JsonPath {
    private static final Pattern STEP =
            Pattern.compile(
                    "\\.?\\[(-?\\d{1,9})]|\\.?\\[[\"']([^\"']*)[\"']]|\\.\"([^\"]*)\"|\\.([^.\\[*]+)");

    /** An Integer is an index, and a String is the name of a field. */
    private final List<Object> steps = new ArrayList<>();

    JsonPath(String path) {
        Matcher matcher = STEP.matcher(path);
        int position = 1;
        while (position < path.length() && matcher.region(position, path.length()).lookingAt()) {
            int group = 1;
            while (matcher.group(group) == null) {
                group++;
            }

            steps.add(group == 1 ? Integer.valueOf(matcher.group(1)) : matcher.group(group));
            position = matcher.end();
        }

        if (!path.startsWith("$") || position < path.length()) {
            throw new IllegalArgumentException(
                    "A JSON path starts with $ and names one value, as in '$.items[0].price'.");
        }
    }

    /** Returns a missing node if the document has no such value. */
    JsonNode find(JsonNode document) {
        JsonNode node = document;
        for (Object step : steps) {
            node = step instanceof Integer index ? node.path(index) : node.path((String) step);
        }
        return node;
    }
}
