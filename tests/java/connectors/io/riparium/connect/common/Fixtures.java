package io.riparium.connect.common;

import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;

/** Shared test data. */
public final class Fixtures {
    private Fixtures() {}

    /** Parses "key=value" entries that are separated by spaces. */
    public static Map<String, String> config(String text) {
        Map<String, String> config = new HashMap<>();
        Parsers.pairs(text, " ", '=').forEach(pair -> config.put(pair.getKey(), pair.getValue()));
        return config;
    }

    public static SinkRecord sinkRecord(long offset, long timestamp, Object value) {
        Schema schema = value instanceof Struct struct ? struct.schema() : null;
        return new SinkRecord("t", 0, null, "k/" + offset, schema, value, offset, timestamp,
                TimestampType.CREATE_TIME);
    }

    /** Implements an interface whose methods return the given results by name, or else null. */
    public static <T> T fake(Class<T> type, Map<String, ?> results) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type},
                (proxy, method, arguments) -> results.get(method.getName())));
    }
}
