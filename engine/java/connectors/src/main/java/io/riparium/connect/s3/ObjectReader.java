package io.riparium.connect.s3;

import io.riparium.connect.common.Offsets;
import io.riparium.connect.common.Settings;
import io.riparium.connect.format.AvroFormat;
import io.riparium.connect.format.DelimitedFormat;
import io.riparium.connect.format.Format;
import io.riparium.connect.format.ParquetFormat;
import io.riparium.connect.format.TempFile;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.Deflater;
import org.apache.commons.io.IOUtils;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Reads one object from a temporary copy. Its offset counts the records of the version with one ETag. */
final class ObjectReader implements Closeable {
    private static final long MAX_PAGE_BYTES = 4 << 20;

    private final Map<String, String> partition;
    private final String key;
    private final String topic;
    private final Map<String, Object> stored;
    private String etag;
    private TempFile file;
    private Format.Cursor<SchemaAndValue> cursor;
    private SchemaAndValue next;
    private long count;

    /** {@code stored} is the object's committed offset, or null. */
    ObjectReader(Map<String, String> partition, S3Object object, String topic, Map<String, Object> stored) {
        this.partition = partition;
        key = object.key();
        etag = object.eTag();
        this.topic = topic;
        this.stored = stored == null ? Map.of() : stored;
    }

    String key() {
        return key;
    }

    String etag() {
        return etag;
    }

    boolean isCommitted() {
        return etag.equals(stored.get("etag")) && Boolean.TRUE.equals(stored.get("done"));
    }

    boolean isDownloaded() {
        return file != null;
    }

    void download(S3Client client, String bucket) {
        TempFile copy = null;
        try (var in = client.getObject(request -> request.bucket(bucket).key(key()))) {
            copy = TempFile.create();
            try (OutputStream out = copy.output()) {
                Long expected = in.response().contentLength();
                if (in.transferTo(out) < Objects.requireNonNullElse(expected, 0L)) throw new EOFException();
            }

            etag = in.response().eTag();
            file = copy;
        } catch (IOException e) {
            throw new RetriableException("Cannot download s3://" + bucket + "/" + key() + ": " + e
                    + ". Check the endpoint, and the free space in " + System.getProperty("java.io.tmpdir")
                    + ".");
        } finally {
            if (file == null) IOUtils.closeQuietly(copy);
        }
    }

    /**
     * Adds a batch to {@code records}, and returns whether more follow. Records before a parse error are
     * added.
     */
    boolean read(Settings settings, List<SourceRecord> records) throws IOException {
        if (cursor == null) {
            cursor = format(settings).read(file);
            long committed = etag.equals(stored.get("etag")) ? Offsets.number(stored, "records", 0) : 0;
            for (next = cursor.next(); next != null && count < committed; count++) next = cursor.next();
        }

        int limit = settings.getInt("record.batch.max.size");
        long end = file.channel().position() + MAX_PAGE_BYTES;
        while (next != null && records.size() < limit && file.channel().position() < end) {
            SchemaAndValue data = next;
            try {
                next = cursor.next();
            } finally {
                Map<String, ?> offset = Map.of("etag", etag, "records", ++count, "done", next == null);
                records.add(new SourceRecord(partition, offset, topic, data.schema(), data.value()));
            }
        }

        return next != null;
    }

    @Override
    public void close() throws IOException {
        if (file != null) file.close();
    }

    private Format format(Settings settings) {
        Integer gzip = key().endsWith(".gz") ? Deflater.DEFAULT_COMPRESSION : null;
        return switch (settings.choice("format.class")) {
            case "avroformat" -> new AvroFormat("null");
            case "parquetformat" -> new ParquetFormat("none");
            case "jsonformat" -> DelimitedFormat.json("BASE64").gzip(gzip);
            case "stringformat" -> DelimitedFormat.text().gzip(gzip);
            default -> DelimitedFormat.bytes("", S3Options.separator(settings)).gzip(gzip);
        };
    }
}
