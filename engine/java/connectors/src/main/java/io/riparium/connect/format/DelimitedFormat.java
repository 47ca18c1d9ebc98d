package io.riparium.connect.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.riparium.connect.common.Json;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;

/** Records that each end with a separator: JSON Lines, text or raw bytes, optionally in gzip. */
public final class DelimitedFormat implements Format {
    private static final int MAX_RECORD_BYTES = 16 << 20;

    private final String extension;
    private final byte[] separator;
    private final Function<SchemaAndValue, byte[]> encoder;
    private final Function<byte[], SchemaAndValue> decoder;
    private Integer gzipLevel;

    private DelimitedFormat(String extension, String separator, Function<SchemaAndValue, byte[]> encoder,
            Function<byte[], SchemaAndValue> decoder) {
        this.extension = extension;
        this.separator = separator.getBytes(UTF_8);
        this.encoder = encoder;
        this.decoder = decoder;
    }

    public static DelimitedFormat json(String decimalFormat) {
        Json json = new Json(decimalFormat);
        return new DelimitedFormat(".json", "\n", data -> json.encode(data.schema(), data.value()),
                line -> new String(line, UTF_8).isBlank() ? null : json.decode(line));
    }

    public static DelimitedFormat text() {
        return new DelimitedFormat(".txt", "\n", DelimitedFormat::rawBytes,
                line -> new SchemaAndValue(Schema.STRING_SCHEMA, new String(line, UTF_8)));
    }

    public static DelimitedFormat bytes(String extension, String separator) {
        return new DelimitedFormat(extension, separator, DelimitedFormat::rawBytes,
                line -> new SchemaAndValue(Schema.BYTES_SCHEMA, line));
    }

    /** Enables gzip with a level of Deflater, or disables it with null. */
    public DelimitedFormat gzip(Integer level) {
        gzipLevel = level;
        return this;
    }

    @Override
    public String extension() {
        return gzipLevel == null ? extension : extension + ".gz";
    }

    @Override
    public byte[] encode(Schema schema, Object value) {
        return encoder.apply(new SchemaAndValue(schema, value));
    }

    @Override
    public void write(Schema schema, Cursor<byte[]> records, OutputStream out) throws IOException {
        try (OutputStream stream = gzipLevel == null ? out : new GzipWithLevel(out, gzipLevel)) {
            for (byte[] record; (record = records.next()) != null;) {
                stream.write(record);
                stream.write(separator);
            }
        }
    }

    @Override
    public Cursor<SchemaAndValue> read(TempFile file) throws IOException {
        InputStream in =
                new BufferedInputStream(gzipLevel == null ? file.input() : new GZIPInputStream(file.input()));

        return () -> {
            for (byte[] record; (record = readRecord(in)) != null;) {
                SchemaAndValue data = decoder.apply(record);
                if (data != null) return data;
            }
            return null;
        };
    }

    private byte[] readRecord(InputStream in) throws IOException {
        byte[] buffer = new byte[256];
        int size = 0;
        for (int next; (next = in.read()) >= 0;) {
            if (size == MAX_RECORD_BYTES) throw new DataException("A record is larger than 16 MiB");
            if (size == buffer.length) buffer = Arrays.copyOf(buffer, 2 * size);
            buffer[size++] = (byte) next;

            int end = size - separator.length;
            if (separator.length > 0 && end >= 0
                    && Arrays.equals(buffer, end, size, separator, 0, separator.length)) {
                return Arrays.copyOf(buffer, end);
            }
        }

        return size == 0 ? null : Arrays.copyOf(buffer, size);
    }

    private static byte[] rawBytes(SchemaAndValue data) {
        if (data.value() instanceof byte[] bytes) return bytes;
        if (data.value() instanceof String text) return text.getBytes(UTF_8);
        throw new DataException("ByteArrayFormat needs bytes. Use the converter "
                + "org.apache.kafka.connect.converters.ByteArrayConverter, or another format.class.");
    }

    private static final class GzipWithLevel extends GZIPOutputStream {
        GzipWithLevel(OutputStream out, int level) throws IOException {
            super(out);
            def.setLevel(level);
        }
    }
}
