package io.riparium.connect.format;

import java.io.IOException;
import java.io.OutputStream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;

/**
 * A file format. Writing has two steps, so that a bad record is found on arrival and waiting records need no
 * memory. An instance belongs to one thread.
 */
public interface Format {
    /** A sequence that ends with null. */
    interface Cursor<T> {
        T next() throws IOException;
    }

    /** Returns the end of a file name, such as ".snappy.parquet". */
    String extension();

    /** Throws DataException if the format cannot hold the value. */
    byte[] encode(Schema schema, Object value) throws IOException;

    /** Writes a file from results of {@link #encode} for one schema, and closes {@code out}. */
    void write(Schema schema, Cursor<byte[]> records, OutputStream out) throws IOException;

    /** The cursor is valid until the file is closed. */
    Cursor<SchemaAndValue> read(TempFile file) throws IOException;
}
