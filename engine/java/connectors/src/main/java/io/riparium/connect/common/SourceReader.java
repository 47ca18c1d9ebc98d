package io.riparium.connect.common;

import java.util.List;
import org.apache.kafka.connect.source.SourceRecord;

/** Reads one table, stream or bucket. It runs on the task's thread. */
public interface SourceReader extends AutoCloseable {
    /** {@code delayMs} is the time until the next read. */
    record Page(List<SourceRecord> records, long delayMs) {
        /** A delay that puts this reader before all others, because it holds an open cursor. */
        public static final long CONTINUE = -1;
    }

    /** After a RetriableException, the next call continues after the last page that was returned. */
    Page read();

    @Override
    default void close() {}
}
