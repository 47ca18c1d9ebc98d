package io.riparium.connect.common;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parsers for configuration values. They throw IllegalArgumentException without the value, which may be
 * secret.
 */
public final class Parsers {
    private Parsers() {}

    public static URI url(String text) {
        String expected = "Use a URL such as https://host:port/path, without a user name or password.";
        try {
            URI url = new URI(text.trim());
            boolean isHttp = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
            if (isHttp && url.getHost() != null && url.getUserInfo() == null) return url;
        } catch (java.net.URISyntaxException e) {
            throw new IllegalArgumentException(e.getReason() + ". " + expected);
        }
        throw new IllegalArgumentException(expected);
    }

    /** Parses comma-separated base URLs, and removes their trailing slashes. */
    public static List<String> urls(String text) {
        return Stream.of(text.split(",", -1)).map(each -> url(each).toString().replaceAll("/+$", ""))
                .toList();
    }

    /** Parses text such as "a:1,b:2". Names may repeat. */
    public static List<Map.Entry<String, String>> pairs(String text, String separator, char assignment) {
        return Stream.of(text.split(Pattern.quote(separator))).filter(pair -> !pair.isBlank()).map(pair -> {
            int at = pair.indexOf(assignment);
            if (at < 1)
                throw new IllegalArgumentException("Write each entry as name" + assignment + "value.");
            return Map.entry(pair.substring(0, at).trim(), pair.substring(at + 1).trim());
        }).toList();
    }
}
