package io.riparium.connect.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.JsonConverter;

/** Converts between Connect's data and plain JSON. Invalid data gives a DataException. */
public final class Json {
    private static final ObjectMapper STRICT =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final JsonConverter converter = new JsonConverter();

    /** {@code decimalFormat} is BASE64 or NUMERIC. */
    public Json(String decimalFormat) {
        converter.configure(
                Map.of("schemas.enable", false, "replace.null.with.default", false, "decimal.format",
                        decimalFormat),
                false);
    }

    public byte[] encode(Schema schema, Object value) {
        return value == null ? "null".getBytes(UTF_8) : converter.fromConnectData("", schema, value);
    }

    public SchemaAndValue decode(byte[] json) {
        try {
            STRICT.readTree(json); // The converter would silently drop whatever follows the first value.
        } catch (IOException e) {
            throw new DataException("A line is not one JSON value", e);
        }
        return converter.toConnectData("", json);
    }

    /**
     * Returns one JSON value on one line. Text that is a JSON object or array is kept, and other text is
     * quoted.
     */
    public String embeddable(Schema schema, Object value) {
        String text = text(schema, value);
        if (!(value instanceof String || value instanceof byte[])) return text;
        return isContainer(text) ? text.replace('\n', ' ').replace('\r', ' ').trim()
                : new TextNode(text).toString();
    }

    /** Returns a string as it is, bytes as UTF-8 text, and anything else as JSON. */
    public String text(Schema schema, Object value) {
        if (value instanceof String text) return text;
        return new String(value instanceof byte[] bytes ? bytes : encode(schema, value), UTF_8);
    }

    private static boolean isContainer(String text) {
        try {
            return STRICT.readTree(text).isContainerNode();
        } catch (IOException e) {
            return false;
        }
    }
}
