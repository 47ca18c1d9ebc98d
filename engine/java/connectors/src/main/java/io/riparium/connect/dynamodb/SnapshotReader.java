package io.riparium.connect.dynamodb;

import io.riparium.connect.common.Offsets;
import io.riparium.connect.common.SourceReader;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Scans a table once. Each offset holds its item's key, so a restart continues the scan. */
final class SnapshotReader implements SourceReader {
    /** Covers the rounding of ApproximateCreationDateTime, and the clock skew that AWS tolerates. */
    private static final long CLOCK_MARGIN_MS = 16 * 60_000;

    private final DynamoDbClient client;
    private final ChangeEvents events;
    private final int limit;
    private final Map<String, String> partition;
    private final long startMs;
    /** The stream that has the changes since the start, or null. */
    private final String streamArn;
    private Map<String, AttributeValue> lastKey;
    private boolean hasOffset;
    private boolean isDone;
    private boolean keepsChanges;

    SnapshotReader(DynamoDbClient client, ChangeEvents events, int limit, String streamArn,
            OffsetStorageReader offsets) {
        this.client = client;
        this.events = events;
        this.limit = limit;
        this.streamArn = streamArn;

        partition = Map.of("table", events.table());
        Map<String, Object> offset = offsets.offset(partition);
        startMs = Offsets.number(offset, "start_ms", System.currentTimeMillis());
        hasOffset = offset != null;
        isDone = hasOffset && Boolean.TRUE.equals(offset.get("done"));
        keepsChanges = hasOffset && Boolean.TRUE.equals(offset.get("keeps_changes"));

        if (hasOffset && !isDone) {
            lastKey = new HashMap<>();
            events.keyNames()
                    .forEach(name -> lastKey.put(name, parseKey(String.valueOf(offset.get("key." + name)))));
        }
    }

    Map<String, String> partition() {
        return partition;
    }

    long startMs() {
        return startMs;
    }

    boolean isDone() {
        return isDone;
    }

    /**
     * Call this if the stream was read before. An empty snapshot stores no offset, so a restart repeats it.
     * The new one cannot replace any change, because it does not show which of the items sent earlier were
     * deleted.
     */
    void onStreamResumed() {
        keepsChanges |= !hasOffset;
    }

    /** Returns a time before which all changes are part of the snapshot. An empty snapshot stores no time. */
    long coveredUntilMs() {
        return hasOffset && !keepsChanges ? startMs - CLOCK_MARGIN_MS : 0;
    }

    @Override
    public Page read() {
        if (isDone) return new Page(List.of(), Integer.MAX_VALUE);

        var page = client.scan(
                request -> request.tableName(events.table()).consistentRead(true).limit(limit)
                        .exclusiveStartKey(lastKey));
        lastKey = page.lastEvaluatedKey();
        isDone = lastKey.isEmpty();

        List<SourceRecord> records = new ArrayList<>();
        for (Map<String, AttributeValue> item : page.items()) {
            boolean isLast = isDone && records.size() + 1 == page.items().size();
            Map<String, Object> offset = new HashMap<>(Map.of("start_ms", startMs, "done", isLast));
            if (streamArn != null) offset.put(StreamShards.ARN, streamArn);
            if (keepsChanges) offset.put("keeps_changes", true);
            events.keyNames().forEach(name -> offset.put("key." + name, formatKey(item.get(name))));

            var change = new ChangeEvents.Change("r", item, Map.of(), item, startMs);
            records.add(events.toRecord(partition, offset, change));
            hasOffset = true;
        }

        return new Page(records, 0);
    }

    private static String formatKey(AttributeValue key) {
        if (key.b() != null) return "B:" + Base64.getEncoder().encodeToString(key.b().asByteArray());
        return key.n() != null ? "N:" + key.n() : "S:" + key.s();
    }

    private static AttributeValue parseKey(String text) {
        String[] parts = text.split(":", 2);
        return switch (parts.length == 2 ? parts[0] : "") {
            case "S" -> AttributeValue.fromS(parts[1]);
            case "N" -> AttributeValue.fromN(parts[1]);
            case "B" -> AttributeValue.fromB(SdkBytes.fromByteArray(Base64.getDecoder().decode(parts[1])));
            default ->
                throw new ConnectException("The offset does not match the table's key. Reset the offsets.");
        };
    }
}
