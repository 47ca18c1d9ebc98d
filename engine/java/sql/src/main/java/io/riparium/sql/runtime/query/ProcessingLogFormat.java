package io.riparium.sql.runtime.query;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.riparium.sql.runtime.common.Json;
import io.riparium.sql.syntax.SqlFormatter;
import io.riparium.sql.topology.ProcessingError;
import io.riparium.sql.types.Row;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;

/**
 * The records of the processing log. Pure. Source:
 * https://docs.confluent.io/platform/current/ksqldb/reference/processing-log.html.
 */
final class ProcessingLogFormat {
    private static final int MAX_TEXT_LENGTH = 1000;
    private static final int MAX_DATA_LENGTH = 32 << 10;
    private static final int MAX_CAUSES = 5;
    private static final String COLUMNS =
            """
                    logger STRING, level STRING, time BIGINT,
                    message STRUCT<
                      type INT,
                      deserializationError STRUCT<target STRING, errorMessage STRING, recordB64 STRING, cause ARRAY<STRING>, topic STRING>,
                      recordProcessingError STRUCT<errorMessage STRING, record STRING, cause ARRAY<STRING>>,
                      productionError STRUCT<errorMessage STRING>,
                      serializationError STRUCT<target STRING, errorMessage STRING, record STRING, cause ARRAY<STRING>, topic STRING>,
                      kafkaStreamsThreadError STRUCT<errorMessage STRING, threadName STRING, cause ARRAY<STRING>>>""";

    private ProcessingLogFormat() {}

    static String createStream(String name, String topic) {
        return "CREATE STREAM IF NOT EXISTS " + SqlFormatter.name(name) + " (" + COLUMNS
                + ")\nWITH (KAFKA_TOPIC = "
                + SqlFormatter.string(topic) + ", KEY_FORMAT = 'KAFKA', VALUE_FORMAT = 'JSON');";
    }

    /** Call it on the thread that had the error. */
    static ObjectNode entry(String queryId, ProcessingError error, boolean includesRows, long timeMs) {
        ObjectNode entry = Json.object().put("logger", "processing." + queryId).put("level", "ERROR")
                .put("time", timeMs);
        ObjectNode message = entry.putObject("message").put("type", error.type().ordinal());

        ObjectNode details = Json.object().put("errorMessage", shorten(error.message(), MAX_TEXT_LENGTH));
        if (error.type() != ProcessingError.Type.PRODUCTION) {
            details.set("cause", causes(error.cause()));
        }

        String data = includesRows ? text(error.data()) : null;
        String target = error.inKey() ? "key" : "value";
        switch (error.type()) {
            case DESERIALIZATION -> message.set("deserializationError",
                    details.put("target", target).put("recordB64", data).put("topic", error.topic()));
            case RECORD_PROCESSING -> message.set("recordProcessingError", details.put("record", data));
            case PRODUCTION -> message.set("productionError", details);
            case SERIALIZATION -> message.set("serializationError",
                    details.put("target", target).put("record", data).put("topic", error.topic()));
            case STREAMS_THREAD -> message.set("kafkaStreamsThreadError",
                    details.put("threadName", Thread.currentThread().getName()));
        }
        return entry;
    }

    private static ArrayNode causes(Throwable error) {
        ArrayNode causes = Json.array();
        for (Throwable cause = error; cause != null && causes.size() < MAX_CAUSES; cause = cause.getCause()) {
            causes.add(shorten(String.valueOf(cause.getMessage()), MAX_TEXT_LENGTH));
        }
        return causes;
    }

    /** Bytes become base64, and a row becomes a JSON array. */
    private static String text(Object data) {
        if (data instanceof byte[] bytes) {
            return Base64.getEncoder()
                    .encodeToString(Arrays.copyOf(bytes, Math.min(bytes.length, MAX_DATA_LENGTH)));
        }
        return data instanceof Row row
                ? shorten(Json.tree(plain(Arrays.asList(row.values()))).toString(), MAX_DATA_LENGTH)
                : null;
    }

    private static Object plain(Object value) {
        if (value instanceof Collection<?> elements) {
            return elements.stream().map(ProcessingLogFormat::plain).toList();
        } else if (value instanceof Map<?, ?> map) {
            ObjectNode entries = Json.object();
            map.forEach((key, item) -> entries.putPOJO(String.valueOf(key), plain(item)));
            return entries;
        } else if (value instanceof ByteBuffer bytes) {
            return text(Utils.toArray(bytes));
        }
        return value == null || value instanceof Number || value instanceof Boolean ? value
                : value.toString();
    }

    private static String shorten(String text, int maxLength) {
        return text.length() <= maxLength ? text : text.substring(0, maxLength) + "...";
    }
}
