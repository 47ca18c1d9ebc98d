package io.riparium.sql.function;

import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/** Functions on URLs. They only parse, and never resolve a host. */
final class UrlFunctions {
    private UrlFunctions() {}

    static void declare(Declarations functions) {
        part(functions, "PROTOCOL", "Returns the scheme of a URL, such as https.", URI::getScheme);
        part(functions, "HOST", "Returns the host of a URL.", URI::getHost);
        functions.scalar("URL_EXTRACT_PORT(url STRING) -> INT",
                "Returns the port of a URL, or NULL if it names none.", call -> {
                    int port = URI.create(call.string(0)).getPort();
                    return port < 0 ? null : port;
                });
        part(functions, "PATH", "Returns the decoded path of a URL.", URI::getPath);
        part(functions, "QUERY", "Returns the decoded query of a URL.", URI::getQuery);
        part(functions, "FRAGMENT", "Returns the decoded part of a URL after #.", URI::getFragment);
        functions.scalar("URL_EXTRACT_PARAMETER(url STRING, name STRING) -> STRING",
                "Returns the decoded value of the first query parameter with this name, or NULL if "
                        + "it has none.",
                UrlFunctions::parameter);

        functions.scalar("URL_ENCODE_PARAM(text STRING) -> STRING",
                "Escapes text for use as a query parameter.",
                call -> URLEncoder.encode(call.string(0), StandardCharsets.UTF_8));
        functions.scalar("URL_DECODE_PARAM(text STRING) -> STRING", "Reverses URL_ENCODE_PARAM.",
                call -> decode(call.string(0)));
    }

    private static void part(Declarations functions, String name, String summary,
            Function<URI, String> getter) {
        functions.scalar("URL_EXTRACT_" + name + "(url STRING) -> STRING", summary,
                call -> getter.apply(URI.create(call.string(0))));
    }

    private static String parameter(Call call) {
        String query = URI.create(call.string(0)).getRawQuery();
        if (query == null) {
            return null;
        }

        for (String pair : StringFunctions.split(query, "&")) {
            String[] parts = pair.split("=", 2);
            if (decode(parts[0]).equals(call.string(1))) {
                String value = parts.length == 2 ? decode(parts[1]) : "";
                return value.isEmpty() ? null : value;
            }
        }
        return null;
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }
}
