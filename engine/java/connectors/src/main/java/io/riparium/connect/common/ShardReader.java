package io.riparium.connect.common;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/**
 * Reads a stream of Kinesis or DynamoDB. A shard starts only when its parents have ended, which keeps the
 * order of each key across splits and merges.
 */
public final class ShardReader implements SourceReader {
    /** The member of a source offset that holds the sequence number. */
    public static final String SEQUENCE = "sequence";
    /** Kinesis allows five reads per second on each shard. */
    private static final long MIN_ROUND_MS = 200;

    /** {@code parents} may contain null, and shards that have expired. */
    public record Shard(String id, List<String> parents) {}

    /** {@code nextIterator} is null at the end of a closed shard. */
    public record Batch(List<SourceRecord> records, String nextIterator, boolean isBehind) {}

    /** The operations of the service. */
    public interface Api {
        List<Shard> shards();

        Map<String, String> partition(String shard);

        /** A null {@code afterSequence} selects the starting position. */
        String iterator(String shard, String afterSequence);

        Batch records(String shard, String iterator);
    }

    private static final class ShardPosition {
        String sequence;
        String iterator;
        boolean hasEnded;
    }

    private final Api api;
    private final OffsetStorageReader offsets;
    private final long idleMs;
    private final Map<String, ShardPosition> positions = new HashMap<>();
    private final Deque<String> round = new ArrayDeque<>();
    private boolean isIdle;

    public ShardReader(Api api, OffsetStorageReader offsets, long idleMs) {
        this.api = api;
        this.offsets = offsets;
        this.idleMs = Math.max(idleMs, MIN_ROUND_MS);
    }

    @Override
    public Page read() {
        if (round.isEmpty()) startRound();
        if (round.isEmpty()) return new Page(List.of(), idleMs);

        String shard = round.remove();
        ShardPosition position = positions.get(shard);

        Batch batch;
        try {
            if (position.iterator == null) position.iterator = api.iterator(shard, position.sequence);
            batch = api.records(shard, position.iterator);
        } catch (RuntimeException e) {
            position.iterator = null; // It may have expired.
            if (api.shards().stream().anyMatch(each -> each.id.equals(shard))) throw e;
            batch = new Batch(List.of(), null, false); // The shard has expired since the round began.
        }

        for (SourceRecord record : batch.records)
            position.sequence = (String) record.sourceOffset().get(SEQUENCE);
        position.iterator = batch.nextIterator;
        position.hasEnded = batch.nextIterator == null;

        isIdle &= batch.records.isEmpty() && !batch.isBehind && !position.hasEnded;
        long roundDelayMs = isIdle ? idleMs : MIN_ROUND_MS;
        return new Page(batch.records, round.isEmpty() ? roundDelayMs : 0);
    }

    private void startRound() {
        List<Shard> shards = api.shards();
        positions.keySet().retainAll(shards.stream().map(Shard::id).collect(Collectors.toSet()));
        shards.forEach(shard -> positions.computeIfAbsent(shard.id, this::storedPosition));
        for (Shard shard : shards) {
            if (isOpen(shard.id) && shard.parents.stream().noneMatch(this::isOpen)) round.add(shard.id);
        }
        isIdle = true;
    }

    private boolean isOpen(String shard) {
        return positions.containsKey(shard) && !positions.get(shard).hasEnded;
    }

    private ShardPosition storedPosition(String shard) {
        ShardPosition position = new ShardPosition();
        Map<String, Object> offset = offsets.offset(api.partition(shard));
        if (offset != null) position.sequence = Objects.toString(offset.get(SEQUENCE), null);
        return position;
    }
}
