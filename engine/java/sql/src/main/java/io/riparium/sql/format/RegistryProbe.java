package io.riparium.sql.format;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.SchemaAndValue;

/** Reads the keys or the values of a topic with whichever registry format fits. One thread. */
final class RegistryProbe {
    record Match(Format format, SchemaAndValue data) {}

    static final List<Format> FORMATS = List.of(Format.AVRO, Format.PROTOBUF, Format.JSON_SR);
    /** Binary data can look like a header, and each unknown ID costs requests. */
    private static final int MAX_UNKNOWN_IDS = 20;

    private final SerdeFactory serdes;
    private final String topic;
    private final boolean key;
    private final Map<Format, Registry> registries = new HashMap<>();
    private final Map<Integer, Format> formatById = new HashMap<>();
    private int unknownIds;

    RegistryProbe(SerdeFactory serdes, String topic, boolean key) {
        this.serdes = serdes;
        this.topic = topic;
        this.key = key;
    }

    /** Returns null if no format fits. Throws RegistryUnavailableException. */
    Match read(byte[] bytes) {
        int id = Detection.schemaId(bytes);
        Format known = formatById.get(id);
        if (known != null) {
            return read(known, bytes);
        }

        if (id > 0 && serdes.hasRegistry() && unknownIds < MAX_UNKNOWN_IDS) {
            for (Format format : FORMATS) {
                Match match = read(format, bytes);
                if (match != null) {
                    formatById.put(id, format);
                    return match;
                }
            }
            unknownIds++;
        }

        return null;
    }

    private Match read(Format format, byte[] bytes) {
        try {
            return new Match(format,
                    registries.computeIfAbsent(format, f -> serdes.registry(f, key)).read(topic, bytes));
        } catch (FormatException e) {
            return null;
        }
    }
}
