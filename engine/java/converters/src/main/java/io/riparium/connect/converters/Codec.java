package io.riparium.connect.converters;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;

/**
 * Reads and writes the payloads of one registered schema. One thread. Bad data may throw any runtime
 * exception.
 */
interface Codec {
    /** Returns the name for the record name strategies, or null if the schema has none. */
    String recordName();

    /**
     * Returns the Connect schema of the data. The name, which may be null, selects one of several top-level
     * types.
     */
    Schema describe(String name);

    /** Writes a value that is not null. Its Connect schema may be null, or differ from the registered one. */
    void write(Schema schema, Object value, ByteArrayOutputStream out) throws IOException;

    /**
     * Reads the rest of an array-backed buffer. The version, which may be null, becomes that of the Connect
     * schema.
     */
    SchemaAndValue read(ByteBuffer payload, Integer version) throws IOException;
}
