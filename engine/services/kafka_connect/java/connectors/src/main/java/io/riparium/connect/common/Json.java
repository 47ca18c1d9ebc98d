package io.riparium.connect.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.json.JsonConverter;

/** Converts between Connect's data and plain JSON. Invalid data gives a DataException. */
public final class Json {
    private final JsonConverter converter = new JsonConverter();

    /** {@code decimalFormat} is BASE64 or NUMERIC. */
    public Json(String decimalFormat) {
        converter.configure(
            Map.of("schemas.enable", false, "replace.null.with.default", false, "decimal.format", decimalFormat),
            false);
    }

    public byte[] encode(Schema schema, Object value) {
        return value == null ? "null".getBytes(UTF_8) : converter.fromConnectData("", schema, value);
    }

    public SchemaAndValue decode(byte[] json) {
        return converter.toConnectData("", json);
    }

    /** Returns a string as it is, bytes as UTF-8 text, and anything else as JSON. */
    public String text(Schema schema, Object value) {
        if (value instanceof String text) return text;
        return new String(value instanceof byte[] bytes ? bytes : encode(schema, value), UTF_8);
    }
}
