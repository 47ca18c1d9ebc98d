package io.riparium.connect.common;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/**
 * Reads a stream of Kinesis or DynamoDB. A shard starts only when its parents have ended, which keeps the
 * order of each key across splits and merges.
 *
 * <p>The stream has one offset for all shards, because an expired shard is no longer listed, and so its own
 * offset could not be found. That offset also has the time up to which all shards were read. Nothing is lost
 * while the stream retains that time.
 *
 * <p>An older time proves no loss, because Connect stores an offset only with a record: the stream may have
 * been quiet. An old unread record shows that the reader was away, and then it fails. Otherwise it warns.
 * A heartbeat record could keep the time current, but it needs a topic that may not exist, and a transform
 * could reject it or route it to the user's topic.
 */
public final class ShardReader implements SourceReader {
    /** The member of a shard's offset that holds the sequence number. */
    public static final String SEQUENCE = "sequence";
    /** The retention of DynamoDB Streams, and the shortest one of Kinesis. */
    public static final Duration MIN_RETENTION = Duration.ofHours(24);

    private static final String READ_UNTIL = "read_until_ms";
    private static final String TIME_SUFFIX = ".time_ms";
    /** Covers the clock skew that AWS tolerates. */
    private static final Duration CLOCK_MARGIN = Duration.ofMinutes(15);
    /** Kinesis allows five reads per second on each shard. */
    private static final long MIN_ROUND_MS = 200;

    /** {@code parents} may contain null, and shards that have expired. */
    public record Shard(String id, List<String> parents) {}

    /**
     * Each record has the offset of its shard. {@code nextIterator} is null at the end of a closed shard.
     * {@code timesMs} tells when the service received the records.
     */
    public record Batch(List<SourceRecord> records, String nextIterator, boolean isBehind,
            LongSummaryStatistics timesMs) {}

    /** The operations of the service. */
    public interface Api {
        /** Such as "the stream orders". */
        String label();

        List<Shard> shards();

        /** The source partition of the whole stream. */
        Map<String, String> partition();

        /** The source partition of a shard, for which an earlier release may have stored an offset. */
        Map<String, String> partition(String shard);

        /** The members that the service adds to the stream's offset. */
        Map<String, ?> offsetMembers();

        /** It is called only if the reader is about {@link #MIN_RETENTION} behind. */
        Duration retention();

        /**
         * A null {@code afterSequence} selects the starting position. Returns null if the service reports
         * that the sequence has expired.
         */
        String iterator(String shard, String afterSequence);

        Batch records(String shard, String iterator);
    }

    private static final class ShardPosition {
        String sequence;
        /** The time of the record with that sequence, or 0 if it is unknown. */
        long timeMs;
        long readUntilMs;
        String iterator;
        boolean hasChildren;
        boolean hasEnded;
    }

    private final Api api;
    private final OffsetStorageReader offsets;
    private final long idleMs;
    private final InstantSource clock;
    private final Consumer<String> warnings;
    private final Map<String, ShardPosition> positions = new HashMap<>();
    private final Deque<String> round = new ArrayDeque<>();
    /** The offset at the start, or null. */
    private final Map<String, Object> stored;
    private Duration retention = MIN_RETENTION;
    private long readUntilMs;
    private long warnedAboutMs;
    private boolean isIdle;

    /** Without an offset, the reader answers for the records from after {@code startMs}. */
    public ShardReader(Api api, OffsetStorageReader offsets, long idleMs, long startMs, InstantSource clock,
            Consumer<String> warnings) {
        this.api = api;
        this.offsets = offsets;
        this.idleMs = Math.max(idleMs, MIN_ROUND_MS);
        this.clock = clock;
        this.warnings = warnings;
        stored = offsets.offset(api.partition());
        readUntilMs = Offsets.number(stored, READ_UNTIL, startMs);
    }

    @Override
    public Page read() {
        if (round.isEmpty()) startRound();
        if (round.isEmpty()) return new Page(List.of(), idleMs);

        if (hasExpired(readUntilMs)) retention = api.retention();

        String shard = round.remove();
        ShardPosition position = positions.get(shard);
        long requestMs = clock.millis();
        Batch batch = fetch(shard, position);
        if (hasExpired(readUntilMs)) reportGap(batch);
        List<SourceRecord> records = advance(position, batch);

        position.iterator = batch.nextIterator;
        position.hasEnded = batch.nextIterator == null;
        // The end of a closed shard is not the present.
        boolean isCurrent = !batch.isBehind && !position.hasChildren && !position.hasEnded;
        position.readUntilMs = Math.max(position.readUntilMs, isCurrent ? requestMs : batch.timesMs.getMax());

        isIdle &= records.isEmpty() && !batch.isBehind && !position.hasEnded;
        long roundDelayMs = isIdle ? idleMs : MIN_ROUND_MS;
        return new Page(records, round.isEmpty() ? roundDelayMs : 0);
    }

    private void reportGap(Batch batch) {
        Instant readUntil = Instant.ofEpochMilli(readUntilMs);
        if (batch.timesMs.getMin() < clock.millis() - retention.toMillis() / 2)
            throw mayHaveLost("it was last read at " + readUntil);

        if (warnedAboutMs == readUntilMs) return;
        warnedAboutMs = readUntilMs;
        warnings.accept("The offset of " + api.label() + " dates from " + readUntil
                + ". That is normal if it was quiet. If the connector did not run for " + retention.toHours()
                + " hours, records of that time may be lost.");
    }

    private Batch fetch(String shard, ShardPosition position) {
        try {
            if (position.iterator == null) position.iterator = iterator(shard, position);
            return api.records(shard, position.iterator);
        } catch (RuntimeException e) {
            position.iterator = null; // It may have expired.
            if (api.shards().stream().anyMatch(each -> each.id.equals(shard))) throw e;
            // The shard has expired since the round began.
            return new Batch(List.of(), null, false, new LongSummaryStatistics());
        }
    }

    private String iterator(String shard, ShardPosition position) {
        String iterator = api.iterator(shard, position.sequence);
        if (iterator != null) return iterator;

        if (stored == null) {
            warnings.accept("The offset in " + shard + " of " + api.label() + " has expired. That is normal "
                    + "if it was quiet. If the connector did not run for 24 hours, records may be lost.");
        }

        // The last record of a quiet shard expires in due course, and the ones after it are newer.
        // An unknown time counts as expired.
        if (hasExpired(position.timeMs)) return api.iterator(shard, null);
        throw mayHaveLost("its offset in " + shard + " has expired");
    }

    /** Returns the records with the stream's offset. Only the last of them moves it. */
    private List<SourceRecord> advance(ShardPosition position, Batch batch) {
        if (batch.records.isEmpty()) return List.of();

        Map<String, Object> before = offset();
        position.sequence = (String) batch.records.get(batch.records.size() - 1).sourceOffset().get(SEQUENCE);
        position.timeMs = batch.timesMs.getMax();

        List<SourceRecord> records = new ArrayList<>();
        for (SourceRecord record : batch.records) {
            boolean isLast = records.size() + 1 == batch.records.size();
            records.add(new SourceRecord(api.partition(), isLast ? offset() : before, record.topic(), null,
                    record.keySchema(), record.key(), record.valueSchema(), record.value(),
                    record.timestamp(),
                    record.headers()));
        }
        return records;
    }

    private Map<String, Object> offset() {
        Map<String, Object> offset = new HashMap<>(api.offsetMembers());
        offset.put(READ_UNTIL, readUntilMs);
        positions.forEach((shard, position) -> {
            if (position.sequence == null) return;
            offset.put(shard, position.sequence);
            offset.put(shard + TIME_SUFFIX, position.timeMs);
        });
        return offset;
    }

    private boolean hasExpired(long timeMs) {
        return clock.millis() - timeMs > retention.minus(CLOCK_MARGIN).toMillis();
    }

    private ConnectException mayHaveLost(String cause) {
        return new ConnectException("Records of " + api.label() + " may be lost: " + cause
                + ", and it keeps them for " + retention.toHours()
                + " hours. Reset the connector's offsets to start again.");
    }

    private void startRound() {
        List<Shard> shards = api.shards();
        positions.keySet().retainAll(shards.stream().map(Shard::id).collect(Collectors.toSet()));
        shards.forEach(shard -> positions.computeIfAbsent(shard.id, this::storedPosition));
        for (Shard shard : shards) {
            // A shard's records follow those of its parents.
            ShardPosition position = positions.get(shard.id);
            shard.parents.stream().map(positions::get).filter(Objects::nonNull).forEach(parent -> {
                parent.hasChildren = true;
                position.readUntilMs = Math.max(position.readUntilMs, parent.readUntilMs);
            });
            if (isOpen(shard.id) && shard.parents.stream().noneMatch(this::isOpen)) round.add(shard.id);
        }

        // A new shard has inherited the previous time, so the time cannot pass its first record.
        readUntilMs = round.stream().mapToLong(shard -> positions.get(shard).readUntilMs).min()
                .orElse(readUntilMs);
        isIdle = true;
    }

    private boolean isOpen(String shard) {
        return positions.containsKey(shard) && !positions.get(shard).hasEnded;
    }

    private ShardPosition storedPosition(String shard) {
        ShardPosition position = new ShardPosition();
        position.readUntilMs = readUntilMs;
        position.timeMs = Offsets.number(stored, shard + TIME_SUFFIX, 0);

        Map<String, Object> offset = stored == null ? offsets.offset(api.partition(shard)) : stored;
        if (offset != null)
            position.sequence = Objects.toString(offset.get(stored == null ? SEQUENCE : shard), null);
        return position;
    }
}
