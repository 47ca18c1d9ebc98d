package io.riparium.connect.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.riparium.connect.common.Fields;
import io.riparium.connect.common.Json;
import io.riparium.connect.common.Options;
import io.riparium.connect.common.Settings;
import java.net.URLEncoder;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Fills the HTTP sink's URL and regex replacements from a record. An unsuitable record gives a DataException.
 */
final class RecordTemplates {
    static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^{}:]+)}");
    private static final Pattern KEY_OR_TOPIC = Pattern.compile("\\$\\{(key|topic)}");

    private final Json json;
    private final List<Pattern> patterns;
    private final List<String> replacements;

    static void define(Options options) {
        options.text("regex.patterns", "", "Patterns",
                "Regular expressions to replace in each record of a string body.")
                .text("regex.replacements", "", "Replacements",
                        "One for each pattern. It can contain $1, ${topic} and ${key}.")
                .text("regex.separator", "~", "Pattern separator",
                        "Separates the patterns, and the replacements.")
                .rejectIf("regex.patterns", RecordTemplates::isInvalid,
                        "Give valid regex.patterns, as many regex.replacements, and "
                                + "request.body.format=string.");
    }

    RecordTemplates(Settings settings, Json json) {
        this.json = json;
        patterns = split(settings, "regex.patterns").stream().map(Pattern::compile).toList();
        replacements = split(settings, "regex.replacements");
    }

    boolean replacesText() {
        return !patterns.isEmpty();
    }

    String replace(String text, SinkRecord record) {
        for (int i = 0; i < patterns.size(); i++) {
            text = patterns.get(i).matcher(text)
                    .replaceAll(fill(replacements.get(i), record, Matcher::quoteReplacement));
        }
        return text;
    }

    /** Fills in only the key and the topic. */
    String fill(String template, SinkRecord record, UnaryOperator<String> escape) {
        return KEY_OR_TOPIC.matcher(template)
                .replaceAll(name -> Matcher.quoteReplacement(escape.apply(value(name.group(1), record))));
    }

    String url(String template, SinkRecord record) {
        return PLACEHOLDER.matcher(template).replaceAll(name -> {
            String value = value(name.group(1), record);
            if (value.matches("\\.{0,2}")) { // The request would go to another resource.
                throw new DataException("It has no value for " + name.group() + " in http.api.url.");
            }
            return URLEncoder.encode(value, UTF_8).replace("+", "%20");
        });
    }

    private String value(String name, SinkRecord record) {
        if (name.equals("topic")) return record.topic();
        if (name.equals("key"))
            return record.key() == null ? "" : json.text(record.keySchema(), record.key());
        Object field = Fields.get(record.value(), name, "http.api.url");
        return field instanceof java.util.Date time ? time.toInstant().toString()
                : field == null ? "" : field.toString();
    }

    private static List<String> split(Settings settings, String key) {
        return !settings.has("regex.patterns") ? List.of()
                : List.of(settings.raw(key, "").split(Pattern.quote(settings.getString("regex.separator")),
                        -1));
    }

    private static boolean isInvalid(Settings settings) {
        try {
            RecordTemplates templates = new RecordTemplates(settings, null);
            return templates.replacesText() && settings.is("request.body.format", "json")
                    || templates.patterns.size() != templates.replacements.size();
        } catch (PatternSyntaxException e) {
            return true;
        }
    }
}
