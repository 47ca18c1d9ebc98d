package io.riparium.access;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Protects against cross-site request forgery and DNS rebinding, since the user's browser passes the OS user
 * check.
 *
 * @param advertisedHost the name with which other servers reach this one, or null
 * @param allowedOrigins exact origins; a wildcard is not honoured
 */
public record BrowserPolicy(String advertisedHost, List<String> allowedOrigins) {
    /** Hosts that no DNS server can redirect (RFC 6761, section 6.3). */
    private static final Pattern FIXED_HOST =
            Pattern.compile("(?i)([a-z0-9.-]+\\.)?localhost|\\d+(\\.\\d+){3}|\\[[0-9a-f:.]+]");

    /**
     * Takes the headers Host, Origin and Sec-Fetch-Site, each possibly null. Returns why the request is
     * denied.
     */
    public Optional<String> denial(String host, String origin, String fetchSite) {
        if (host != null) {
            String name = host.replaceFirst(":\\d*$", "");
            if (!FIXED_HOST.matcher(name).matches() && !name.equalsIgnoreCase(advertisedHost)) {
                return Optional.of(
                        "The Host header does not name this server. Use localhost or an IP address "
                                + "in the URL.");
            }
        }

        boolean allowed = origin == null
                ? fetchSite == null || fetchSite.equals("none") || fetchSite.equals("same-origin")
                : origin.equals("http://" + host) || allowedOrigins.contains(origin);
        return allowed ? Optional.empty()
                : Optional.of("Web pages may not call this REST API. Use a client such as curl.");
    }
}
