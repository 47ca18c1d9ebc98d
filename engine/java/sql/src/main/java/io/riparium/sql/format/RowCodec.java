package io.riparium.sql.format;

import io.riparium.sql.types.Row;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * One format for one list of columns. Any thread. Arguments are never null. Bad data throws FormatException.
 */
interface RowCodec {
    /** Returns null for a bare NULL. */
    byte[] write(String topic, Row row);

    /** Returns null if the bytes encode null. */
    Row read(String topic, byte[] bytes);

    default Serde<Row> serde() {
        return Serdes.serdeFrom((topic, row) -> row == null ? null : write(topic, row),
                (topic, bytes) -> bytes == null ? null : read(topic, bytes));
    }
}
