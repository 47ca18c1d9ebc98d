package io.riparium.connect.s3;

import io.riparium.connect.format.Format;
import io.riparium.connect.format.TempFile;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import org.apache.kafka.connect.data.Schema;

/**
 * Holds the entries of a batch in one temporary file until they are uploaded. The entries of each object form
 * a linked list in the file, so memory does not grow with the number of records. One thread.
 */
final class Spool implements Closeable {
    /** The metadata key for the timestamp of an object's first record. */
    static final String OBJECT_TIMESTAMP = "first-timestamp";
    /** The position of the next entry, or -1, and the size of this one. */
    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;
    private static final long MAX_BYTES = 1L << 30;
    private static final int MAX_OBJECTS = 1000;

    private static final class OpenObject {
        String key;
        Format format;
        Schema schema;
        long head;
        long tail;
        long firstOffset;
        Long firstTimestamp;
        long lastOffset;
        int records;
    }

    private final Map<String, OpenObject> objects = new LinkedHashMap<>();
    private TempFile file;
    private long size;

    boolean isFull() {
        return size >= MAX_BYTES || objects.size() >= MAX_OBJECTS;
    }

    Schema schema(String series) {
        return objects.containsKey(series) ? objects.get(series).schema : null;
    }

    boolean startsObject(RecordEncoder.Entry entry) {
        return !objects.containsKey(entry.series());
    }

    boolean changesSchema(RecordEncoder.Entry entry) {
        return objects.containsKey(entry.series()) && !Objects.equals(schema(entry.series()), entry.schema());
    }

    void append(RecordEncoder.Entry entry, long offset, Long timestamp) throws IOException {
        if (file == null) file = TempFile.create();

        OpenObject object = objects.computeIfAbsent(entry.series(), series -> new OpenObject());
        if (object.records++ == 0) {
            object.key = entry.objectKey();
            object.format = entry.format();
            object.schema = entry.schema();
            object.head = size;
            object.firstOffset = offset;
            object.firstTimestamp = timestamp;
        } else {
            write(ByteBuffer.allocate(Long.BYTES).putLong(size), object.tail);
        }

        object.tail = size;
        object.lastOffset = offset;

        byte[] bytes = entry.bytes();
        write(ByteBuffer.allocate(HEADER_BYTES + bytes.length).putLong(-1).putInt(bytes.length).put(bytes),
                size);
        size += HEADER_BYTES + bytes.length;
    }

    /**
     * Uploads the objects in the order of their first records. After an error, another call uploads the rest.
     */
    void upload(ObjectStore store, Map<String, String> batchMetadata,
            BiPredicate<String, Map<String, String>> keepsStored)
            throws IOException {
        for (Iterator<OpenObject> remaining = objects.values().iterator(); remaining.hasNext(); remaining
                .remove()) {
            OpenObject object = remaining.next();
            Map<String, String> metadata = new HashMap<>(batchMetadata);
            metadata.put(OBJECT_TIMESTAMP, String.valueOf(object.firstTimestamp));

            try (TempFile content = TempFile.create()) {
                object.format.write(object.schema, entries(object), content.output());
                store.put(new ObjectStore.Upload(
                        object.key, content, metadata, object.firstOffset, object.lastOffset, object.records),
                        stored -> keepsStored.test(object.key, stored));
            }
        }

        close();
    }

    /** Discards the entries. The spool can be used again. */
    @Override
    public void close() throws IOException {
        if (file != null) file.close();
        file = null;
        size = 0;
        objects.clear();
    }

    private Format.Cursor<byte[]> entries(OpenObject object) {
        return new Format.Cursor<>() {
            private long position = object.head;

            @Override
            public byte[] next() throws IOException {
                if (position < 0) return null;
                ByteBuffer header = read(position, HEADER_BYTES);
                long start = position + HEADER_BYTES;
                position = header.getLong();
                return read(start, header.getInt()).array();
            }
        };
    }

    private void write(ByteBuffer filled, long position) throws IOException {
        filled.flip();
        while (filled.hasRemaining()) file.channel().write(filled, position + filled.position());
    }

    private ByteBuffer read(long position, int length) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(length);
        while (buffer.hasRemaining()) {
            if (file.channel().read(buffer, position + buffer.position()) < 0) throw new EOFException();
        }
        return buffer.flip();
    }
}
