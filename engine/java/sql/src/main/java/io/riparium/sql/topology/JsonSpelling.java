package io.riparium.sql.topology;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.Utils;

/**
 * Rewrites a JSON key with the names, the order and the spaces of a producer's example, because the producer
 * hashed its own bytes. Equal keys always give equal bytes, also if they do not fit the example. Any thread.
 */
final class JsonSpelling implements UnaryOperator<byte[]> {
    private static final JsonFactory JSON = new JsonFactory();
    private static final Pattern NOT_ASCII = Pattern.compile("[^\\x00-\\x7e]+");

    private record Span(int start, int end) {}

    private final String example;
    private final Map<String, Span> slots;
    private final boolean escapes;

    private JsonSpelling(String example) {
        this.example = example;
        slots = scalars(example);
        // Python puts a space after a colon, and escapes all but ASCII.
        escapes = !NOT_ASCII.matcher(example).find() && (example.contains("\": ") || example.contains("\\u"));
    }

    /** The arguments are one key as its producer wrote it, and as the server does. */
    static UnaryOperator<byte[]> of(byte[] produced, byte[] own) {
        return Arrays.equals(produced, own) ? UnaryOperator.identity()
                : new JsonSpelling(Utils.utf8(produced));
    }

    @Override
    public byte[] apply(byte[] own) {
        String key = Utils.utf8(own);
        Map<String, Span> values = scalars(key);
        StringBuilder text = new StringBuilder();
        int copied = 0;

        for (Map.Entry<String, Span> entry : slots.entrySet()) {
            Span slot = entry.getValue();
            Span value = values.get(entry.getKey());
            if (value != null) {
                text.append(example, copied, slot.start()).append(key, value.start(), value.end());
                copied = slot.end();
            }
        }

        text.append(example, copied, example.length());
        return Utils.utf8(escapes ? escape(text) : text.toString());
    }

    private static String escape(CharSequence text) {
        return NOT_ASCII.matcher(text).replaceAll(run -> {
            StringBuilder escaped = new StringBuilder();
            run.group().chars()
                    .forEach(unit -> escaped.append("\\u").append(HexFormat.of().toHexDigits((char) unit)));
            return Matcher.quoteReplacement(escaped.toString());
        });
    }

    /** Returns the scalars in their order, by their paths in upper case. */
    private static Map<String, Span> scalars(String json) {
        Map<String, Span> spans = new LinkedHashMap<>();
        try (JsonParser parser = JSON.createParser(json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isScalarValue()) {
                    int start = (int) parser.currentTokenLocation().getCharOffset();
                    int length = parser.getText().length();
                    int end = token == JsonToken.VALUE_STRING ? (int) parser.currentLocation().getCharOffset()
                            : start + length;
                    String path = parser.getParsingContext().pathAsPointer().toString();
                    spans.putIfAbsent(path.toUpperCase(Locale.ROOT), new Span(start, end));
                }
            }
            return spans;
        } catch (IOException e) {
            return Map.of(); // No partitioner then explains the topic.
        }
    }
}
