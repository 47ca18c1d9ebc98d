package io.riparium.sql.function;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parsed form of a text such as {@code SUBSTRING(text STRING, position INT [, length INT]) -> STRING}.
 * Parameters after "[" are optional, one with "..." takes one or more arguments, and {@code (T) => U} is a
 * lambda.
 */
final class Signature {
    /** A named parameter. */
    record Parameter(String name, TypePattern type) {}

    private static final Pattern TOKEN = Pattern.compile("\\w+|[=-]>|\\.{3}|[()<>\\[]");

    private final List<String> tokens = new ArrayList<>();
    private final List<Parameter> parameters = new ArrayList<>();
    private final TypePattern result;
    private int required;
    private int repeated = -1;

    Signature(String text) {
        Matcher matcher = TOKEN.matcher(text.substring(text.indexOf('(') + 1));
        while (matcher.find()) {
            tokens.add(matcher.group());
        }

        boolean optional = false;
        while (!accept(")")) {
            optional |= accept("[");
            parameters.add(new Parameter(tokens.remove(0), parseType()));
            if (!optional) {
                required++;
            }
            if (accept("...")) {
                repeated = parameters.size() - 1;
            }
        }

        accept("->");
        result = parseType();
    }

    TypePattern result() {
        return result;
    }

    /** Returns the parameter of each argument, or null if the function does not take that many. */
    List<Parameter> parametersFor(int count) {
        if (count <= parameters.size()) {
            return count < required ? null : parameters.subList(0, count);
        }
        if (repeated < 0) {
            return null;
        }

        List<Parameter> expanded = new ArrayList<>(parameters);
        expanded.addAll(repeated, Collections.nCopies(count - parameters.size(), parameters.get(repeated)));
        return expanded;
    }

    private TypePattern parseType() {
        if (accept("(")) {
            List<TypePattern> parts = parseTypesUntil(")");
            accept(TypePattern.LAMBDA);
            parts.add(parseType());
            return new TypePattern(TypePattern.LAMBDA, parts);
        }
        return new TypePattern(tokens.remove(0), accept("<") ? parseTypesUntil(">") : List.of());
    }

    private List<TypePattern> parseTypesUntil(String end) {
        List<TypePattern> types = new ArrayList<>();
        while (!accept(end)) {
            types.add(parseType());
        }
        return types;
    }

    private boolean accept(String token) {
        boolean found = !tokens.isEmpty() && tokens.get(0).equals(token);
        if (found) {
            tokens.remove(0);
        }
        return found;
    }
}
