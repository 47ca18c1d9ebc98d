package io.riparium.connect.extension;

import io.riparium.access.ServerCheck;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores the cluster's own addresses relative to its range. A copy of the cluster has another range, so its
 * connectors then use the copy instead of the original. Any thread.
 *
 * @param prefix what the cluster's addresses start with, such as "127.5.", or empty
 */
record AddressRange(String prefix) {
    /** The key under which {@link WorkerConfigProvider} has the prefix. */
    static final String KEY = "address.prefix";
    static final String REFERENCE = WorkerConfigProvider.reference(KEY);
    /** Changes nothing in either direction, so a connector with a stored reference fails to connect. */
    static final AddressRange NONE = new AddressRange("");

    /** A cluster without a range shares 127.0.0.1 with every other local server. */
    AddressRange {
        if (!prefix.matches("127\\.[1-9]\\d*\\.")) prefix = "";
    }

    static AddressRange ofCluster() {
        return ServerCheck.clusterPrefix().map(AddressRange::new).orElse(NONE);
    }

    /** Returns the configuration to store. */
    Map<String, String> withReferences(Map<String, String> config) {
        if (prefix.isEmpty()) return config;

        // Variables cannot be nested, so an address inside one stays.
        Pattern variableOrAddress =
                Pattern.compile("\\$\\{[^}]*}?|(?<![\\w.])" + Pattern.quote(prefix) + "(?=\\d+\\.\\d+:\\d)");
        Map<String, String> stored = new TreeMap<>(config);
        stored.replaceAll((key, value) -> key.equals("name") || value == null ? value
                : variableOrAddress.matcher(value).replaceAll(
                        match -> Matcher
                                .quoteReplacement(match.group().equals(prefix) ? REFERENCE : match.group())));
        return stored;
    }

    Map<String, String> resolve(Map<String, String> stored) {
        Map<String, String> config = new TreeMap<>(stored);
        config.replaceAll((key, value) -> value == null ? null : resolve(value));
        return config;
    }

    String resolve(String text) {
        return prefix.isEmpty() ? text : text.replace(REFERENCE, prefix);
    }
}
