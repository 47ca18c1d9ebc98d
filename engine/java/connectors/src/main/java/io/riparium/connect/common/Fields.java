package io.riparium.connect.common;

import java.util.Map;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;

/** Reads the fields of a record's value, with or without a schema. */
public final class Fields {
    private Fields() {}

    /**
     * Follows a path such as after.id. If a field is missing, the DataException refers to the configuration
     * key.
     */
    public static Object get(Object value, String path, String key) {
        for (String name : path.split("\\.")) {
            if (value instanceof Struct struct && struct.schema().field(name) != null) {
                value = struct.getWithoutDefault(name);
            } else if (value instanceof Map<?, ?> map && map.containsKey(name)) {
                value = map.get(name);
            } else if (value != null) {
                throw new DataException(
                        "Its value has no field " + path + ". Check " + key + " and value.converter.");
            }
        }
        return value;
    }
}
