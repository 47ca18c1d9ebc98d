package io.riparium.connect.extension;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

/**
 * The contents of translations.json. Source: Debezium's release notes from 2.0 on.
 *
 * @param classes the replacement of each class, used if that class is not installed
 * @param keys the names of each class's {@link KeyTable}s
 * @param rules applied in order
 */
record TranslationRules(Map<String, String> classes, Map<String, List<String>> keys, List<Rule> rules) {
    /**
     * Changes to the settings of a connector or a transform.
     *
     * @param minMajorVersion older versions of the plugin are left alone
     * @param maxMajorVersion newer versions are left alone, unless it is 0
     * @param origin the product that the old keys and values come from, for notices
     * @param renames maps the pattern of an old key to the new key; the first match wins
     * @param values maps a key and its old value to the new value
     * @param createsTopics whether the source connector creates its own topics
     * @param renamesInStrictMode whether MSK Connect honours the old keys, so that renaming them is not a
     * repair
     */
    record Rule(String classPattern, int minMajorVersion, int maxMajorVersion, String origin,
            Map<String, String> renames,
            Map<String, Map<String, String>> values, List<Default> defaults, List<Client> clients,
            boolean singleTask, boolean createsTopics, boolean renamesInStrictMode) {}

    /**
     * The value of a missing key, in which {other.key} stands for that key's value.
     *
     * @param when patterns that the values of these keys must match; a missing key has the empty value
     */
    record Default(String key, String value, Map<String, String> when, String reason) {}

    /** Kafka clients that the plugin creates itself, from the settings under each of {@code prefixes}. */
    record Client(String bootstrapKey, List<String> prefixes, Map<String, String> when) {}

    /**
     * Takes an original class, or a replacement, which has the table of its first original. The table can be
     * empty.
     */
    KeyTable table(String className) {
        String original = classes.entrySet().stream().filter(entry -> entry.getValue().equals(className))
                .map(Map.Entry::getKey)
                .findFirst().orElse(className);
        return KeyTable.load(keys.getOrDefault(original, List.of()));
    }

    static TranslationRules load() {
        try (InputStream file = TranslationRules.class.getResourceAsStream("/translations.json")) {
            return new ObjectMapper().setDefaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY))
                    .readValue(file, TranslationRules.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
