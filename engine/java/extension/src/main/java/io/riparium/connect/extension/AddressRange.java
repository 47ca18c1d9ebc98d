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
 * @param prefix what the cluster's addresses start with, such as "127.5."
 */
record AddressRange(String prefix) {
    /** The key under which {@link WorkerConfigProvider} has the prefix. */
    static final String KEY = "address.prefix";
    static final String REFERENCE = WorkerConfigProvider.reference(KEY);

    static AddressRange ofCluster() {
        return new AddressRange(ServerCheck.clusterPrefix().orElse(""));
    }

    /** Returns the configuration to store. Variables cannot be nested, so a value with one is unchanged. */
    Map<String, String> withReferences(Map<String, String> config) {
        // A cluster without a range shares its address with every other local server.
        if (!prefix.matches("127\\.[1-9]\\d*\\.")) return config;

        Pattern ownAddress = Pattern.compile("(?<![\\w.])" + Pattern.quote(prefix) + "(?=\\d+\\.\\d+:\\d)");
        Map<String, String> stored = new TreeMap<>(config);
        stored.replaceAll((key, value) -> key.equals("name") || value == null || value.contains("${") ? value
                : ownAddress.matcher(value).replaceAll(Matcher.quoteReplacement(REFERENCE)));
        return stored;
    }

    Map<String, String> resolve(Map<String, String> stored) {
        Map<String, String> config = new TreeMap<>(stored);
        config.replaceAll((key, value) -> value == null ? null : resolve(value));
        return config;
    }

    String resolve(String text) {
        return text.replace(REFERENCE, prefix);
    }
}
