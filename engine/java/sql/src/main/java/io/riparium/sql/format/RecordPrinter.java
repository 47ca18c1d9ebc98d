package io.riparium.sql.format;

import com.fasterxml.jackson.core.JsonToken;
import io.riparium.sql.types.SqlType.Primitive;
import java.util.Arrays;
import java.util.HexFormat;
import org.apache.kafka.common.utils.Utils;

/** Shows the keys or the values of a topic for PRINT, in the format that each appears to have. One thread. */
public final class RecordPrinter {
    /**
     * The format is a name such as JSON, KAFKA_STRING or SESSION(KAFKA_INT). Both members are null for null.
     */
    public record Text(String format, String text) {}

    private static final long REGISTRY_RETRY_MS = 30_000;

    private final RegistryProbe probe;
    private final boolean key;
    private long nextProbeMs;

    public RecordPrinter(SerdeFactory serdes, String topic, boolean key) {
        probe = new RegistryProbe(serdes, topic, key);
        this.key = key;
    }

    /** May wait for the schema registry. Bytes without a known format are shown in hexadecimal. */
    public Text print(byte[] bytes) {
        if (bytes == null) {
            return new Text(null, null);
        }

        long start = key ? Detection.windowBound(bytes, 1) : 0;
        if (start == 0) {
            return printPlain(bytes);
        }

        long end = Detection.windowBound(bytes, 2);
        boolean session = end >= start;
        Text inner = printPlain(Arrays.copyOf(bytes, bytes.length - (session ? 2 : 1) * Long.BYTES));
        return new Text(
                (session ? "SESSION(%s)" : "TUMBLING(%1$s) or HOPPING(%1$s)").formatted(inner.format()),
                "[" + inner.text() + "@" + start + "/" + (session ? Long.toString(end) : "-") + "]");
    }

    private Text printPlain(byte[] bytes) {
        try {
            RegistryProbe.Match match = System.currentTimeMillis() < nextProbeMs ? null : probe.read(bytes);
            if (match != null) {
                byte[] json = match.format() == Format.JSON_SR ? Detection.payload(bytes)
                        : ConnectJson.text(match.data().schema(), match.data().value());
                return new Text(match.format().name(), Utils.utf8(json));
            }
        } catch (RegistryUnavailableException e) {
            nextProbeMs = System.currentTimeMillis() + REGISTRY_RETRY_MS;
        } catch (FormatException e) {
            // The data exceeds a limit, so its bytes are shown.
        }

        Primitive type = Detection.kafkaType(bytes);
        if (type == Primitive.BYTES) {
            return new Text("KAFKA_BYTES", "0x" + HexFormat.of().formatHex(bytes));
        }

        String format = type == Primitive.INTEGER ? "KAFKA_INT" : "KAFKA_" + type;
        JsonToken json = Detection.jsonKind(bytes);
        return new Text(json.isStructStart() || json == JsonToken.VALUE_STRING ? "JSON" : format,
                new KafkaCodec(type).read(null, bytes).get(0).toString());
    }
}
