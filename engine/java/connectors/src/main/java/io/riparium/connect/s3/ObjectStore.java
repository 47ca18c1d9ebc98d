package io.riparium.connect.s3;

import io.riparium.connect.format.TempFile;
import java.io.IOException;
import java.util.Map;
import java.util.function.Predicate;

/** What the sink needs from a bucket. Calls block, and throw RetriableException while it is unavailable. */
interface ObjectStore {
    record Upload(String key, TempFile content, Map<String, String> metadata, long firstOffset,
            long lastOffset,
            int records) {}

    /**
     * Creates or replaces an object atomically, unless {@code keepsStored} accepts its current metadata().
     * Throws RetriableException if another writer changes the object after that check.
     */
    void put(Upload upload, Predicate<Map<String, String>> keepsStored) throws IOException;

    /**
     * Returns an object's user metadata, or an empty map if there is no such object. Fails for another
     * program's object.
     */
    Map<String, String> metadata(String key);

    default void close() {}
}
