package io.riparium.sql.topology;

import io.riparium.sql.catalog.Encoding;
import io.riparium.sql.catalog.HeaderColumn;
import io.riparium.sql.catalog.Schema;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.format.SerdeFactory;
import io.riparium.sql.plan.InsertedRow;
import io.riparium.sql.plan.RowTime;
import io.riparium.sql.types.Row;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Utils;

/** Converts between the records of a source's topic and its rows. Any thread. */
public final class SourceCodec {
    final KeyCodec keys;
    final Serde<Row> values;

    private final Source source;
    private final RowTime rowTime;
    private final int width;

    public SourceCodec(Source source, SerdeFactory serdes) {
        this.source = source;
        Encoding encoding = source.encoding();
        keys = new KeyCodec(serdes.serde(encoding.key(), source.schema().key(), true), encoding.window());
        values = serdes.serde(encoding.value(), source.schema().value(), false);
        rowTime = source.timestamp() == null ? null : new RowTime(source);
        width = source.rowColumns().size();
    }

    /** Throws FormatException or RegistryUnavailableException. */
    public ProducerRecord<byte[], byte[]> encode(InsertedRow row) {
        String topic = source.topic().name();
        return new ProducerRecord<>(topic, null, row.timestamp(), keys.write(topic, row.key()),
                values.serializer().serialize(topic, row.value()));
    }

    /** Returns the time of a row, or throws a RuntimeException. A null value has the time of its record. */
    long time(Row key, Row value, long recordTime) {
        long time = rowTime == null || value == null ? recordTime : rowTime.of(key, value);
        if (time < 0) {
            throw new IllegalArgumentException("The record has no timestamp.");
        }
        return time;
    }

    /**
     * Returns a row with the layout of Source.rowColumns(). A value from a store comes without headers: it
     * includes the header columns, and lacks the columns that were added since it was stored.
     */
    Object[] row(Row key, Row value, Headers headers, long time, int partition, long offset) {
        Schema schema = source.schema();
        Object[] row = new Object[width];
        Rows.copy(key, row, 0, schema.key().size());
        Rows.copy(value, row, schema.key().size(), schema.value().size() + schema.headers().size());

        int next = schema.key().size() + schema.value().size();
        for (int i = 0; headers != null && i < schema.headers().size(); i++) {
            row[next + i] = headerValue(schema.headers().get(i), headers);
        }
        next += schema.headers().size();

        row[next++] = time;
        row[next++] = partition;
        row[next++] = offset;

        if (next < width && key != null) {
            row[next++] = Rows.windowStart(key);
            row[next] = Rows.windowEnd(key);
        }
        return row;
    }

    /** Returns an upper bound of the bytes that these parts take in a record. */
    static long size(byte[] key, byte[] value, Headers headers) {
        long size = fieldSize(key) + fieldSize(value);
        for (Header header : headers) {
            size += fieldSize(Utils.utf8(header.key())) + fieldSize(header.value());
        }
        return size;
    }

    private static long fieldSize(byte[] bytes) {
        return Integer.BYTES + (bytes == null ? 0 : bytes.length);
    }

    private static Object headerValue(HeaderColumn column, Headers headers) {
        if (column.key() != null) {
            return bytes(headers.lastHeader(column.key()));
        }
        return Arrays.stream(headers.toArray())
                .map(header -> Arrays.<Object>asList(header.key(), bytes(header))).toList();
    }

    private static ByteBuffer bytes(Header header) {
        return header == null || header.value() == null ? null : ByteBuffer.wrap(header.value());
    }
}
