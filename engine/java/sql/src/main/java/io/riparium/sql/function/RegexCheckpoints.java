package io.riparium.sql.function;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds checkpoints to a regular expression wherever it could repeat or branch without reading a character.
 * A checkpoint is an empty lookahead. It always matches, and a matcher with transparent bounds asks the text
 * for its length at each one, which lets {@link BoundedRegex} count them.
 */
final class RegexCheckpoints {
    private static final String CHECKPOINT = "(?=)";
    private static final String FLAGS = "\\(\\?[a-zA-Z-]*+[:)]";
    private static final String GROUP_START = FLAGS + "|\\(\\?<?[=!>]|\\(\\?<\\w++>|\\(";
    private static final String COUNT = "\\{[\\d,\\s]++}";
    private static final String ANCHOR_OR_REFERENCE = "[$^]|\\\\(?:b\\{g}|[bBAGZz]|[1-9]\\d{0,3}|k<\\w++>)";
    private static final String ESCAPE = "\\\\(?:Q.*?(?:\\\\E|\\z)|[pPxN]\\{[^}#]*+}|c[^\\\\\\s#]|.)";

    private static final Pattern TOKEN =
            Pattern.compile(
                    String.join("|", GROUP_START, COUNT, ANCHOR_OR_REFERENCE, ESCAPE, "\\[\\^?]?", "."),
                    Pattern.DOTALL);
    private static final Pattern COMMENT = Pattern.compile("\\s|#.*");
    private static final Pattern CAN_BE_EMPTY = Pattern.compile(ANCHOR_OR_REFERENCE);
    /** After these tokens, an alternative or an atom can end without having read anything. */
    private static final Pattern BEFORE_EMPTY = Pattern.compile(GROUP_START + "|" + COUNT + "|[|?*+]");

    private RegexCheckpoints() {}

    /**
     * The expression must be valid. Throws IllegalArgumentException for one that cannot be divided into
     * tokens reliably.
     */
    static String insert(String regex, int groupCount) {
        // Removing comments can join tokens, so the result is divided again, and must then be stable.
        String compact = String.join("", tokens(regex));
        List<String> tokens = tokens(compact);
        if (!String.join("", tokens).equals(compact) || tokens.contains("{") || tokens.contains("\\c")) {
            throw new IllegalArgumentException(
                    "The regular expression has a comment or a quote inside a construct. Move it.");
        }

        StringBuilder result = new StringBuilder();
        Deque<String> groupEnds = new ArrayDeque<>();
        String previous = "|";
        for (String token : tokens) {
            if ("|){".indexOf(token.charAt(0)) >= 0 && BEFORE_EMPTY.matcher(previous).matches()) {
                result.append(CHECKPOINT);
            }

            if (token.startsWith("(") && !token.endsWith(")")) {
                // A negative lookbehind matches at the start of the text without running its body.
                boolean wrapped = token.equals("(?<!");
                result.append(wrapped ? "(?>" + CHECKPOINT : "").append(token);
                groupEnds.push(wrapped ? "))" : ")");
            } else if (token.equals(")") && !groupEnds.isEmpty()) {
                result.append(groupEnds.pop());
            } else {
                result.append(CAN_BE_EMPTY.matcher(token).matches() ? wrap(token, groupCount) : token);
            }
            previous = token;
        }

        return result.toString();
    }

    /**
     * An atomic group is repeated without recursion. The digits after a back reference's number are ordinary
     * characters.
     */
    private static String wrap(String token, int groupCount) {
        int end = token.length();
        while (end > 2 && Character.isDigit(token.charAt(1))
                && Integer.parseInt(token, 1, end, 10) > groupCount) {
            end--;
        }
        return "(?>" + CHECKPOINT + token.substring(0, end) + ")" + token.substring(end);
    }

    /**
     * A character class is one token. Empty quotes are left out, as are the white space and the comments of
     * the flag x.
     */
    private static List<String> tokens(String regex) {
        List<String> tokens = new ArrayList<>();
        Deque<Boolean> outerComments = new ArrayDeque<>();
        boolean comments = false;
        int classDepth = 0;
        Matcher next = TOKEN.matcher(regex);
        Matcher comment = COMMENT.matcher(regex);

        for (int at = 0; at < regex.length();) {
            if (comments && comment.region(at, regex.length()).lookingAt()) {
                at = comment.end();
                continue;
            }

            next.find(at);
            String token = next.group();
            at = next.end();
            if (token.equals("\\Q\\E")) {
                continue;
            }

            tokens.add(classDepth > 0 ? tokens.remove(tokens.size() - 1) + token : token);
            if (token.startsWith("[")) {
                classDepth++;
            } else if (classDepth > 0) {
                classDepth -= token.equals("]") ? 1 : 0;
            } else if (token.startsWith("(")) {
                if (!token.endsWith(")")) {
                    outerComments.push(comments);
                }
                comments =
                        token.contains("x") && token.matches(FLAGS) ? !token.matches(".*-.*x.*") : comments;
            } else if (token.equals(")") && !outerComments.isEmpty()) {
                comments = outerComments.pop();
            }
        }

        return tokens;
    }
}
