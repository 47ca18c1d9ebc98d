package io.riparium.connect.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;

class ShardReaderTest implements ShardReader.Api {
    /** Shard a was split into b and c, which were merged into d. */
    private final List<ShardReader.Shard> shards =
            new ArrayList<>(List.of(shard("d", "b", "c"), shard("b", "a"),
                    shard("c", "a"), shard("a", "expired", null)));
    private final Map<String, Integer> sizes = new HashMap<>(Map.of("a", 3, "b", 1, "c", 4, "d", 2));
    private final StoredOffsets offsets = new StoredOffsets();
    private final List<String> warnings = new ArrayList<>();
    private Instant now = Instant.parse("2026-05-04T00:00:00Z");
    private Duration retention = ShardReader.MIN_RETENTION;
    /** The time of the records that are read next, or null for the present. */
    private Instant recordTime;
    private boolean fails;
    private boolean hasTrimmed;

    private static ShardReader.Shard shard(String id, String... parents) {
        return new ShardReader.Shard(id, Arrays.asList(parents));
    }

    @Override
    public List<ShardReader.Shard> shards() {
        return shards;
    }

    @Override
    public String label() {
        return "the stream s";
    }

    @Override
    public Map<String, String> partition() {
        return Map.of("stream", "s");
    }

    @Override
    public Map<String, ?> offsetMembers() {
        return Map.of();
    }

    @Override
    public Duration retention() {
        return retention;
    }

    @Override
    public Map<String, String> partition(String shard) {
        return Map.of("shard", shard);
    }

    @Override
    public String iterator(String shard, String afterSequence) {
        if (hasTrimmed) return afterSequence == null ? "" + sizes.get(shard) : null;
        return Objects.toString(afterSequence, "0");
    }

    @Override
    public ShardReader.Batch records(String shard, String iterator) {
        if (fails) throw new RetriableException("expired");
        int next = Integer.parseInt(iterator) + 1;
        if (next > sizes.get(shard))
            return new ShardReader.Batch(List.of(), shard.equals("d") ? iterator : null, false,
                    LongStream.empty().summaryStatistics());
        long timeMs = Objects.requireNonNullElse(recordTime, now).toEpochMilli();
        var record = new SourceRecord(partition(shard), Map.of("sequence", "" + next), "t", null, null, null,
                null, shard + next, timeMs);
        return new ShardReader.Batch(List.of(record), "" + next, true,
                LongStream.of(timeMs).summaryStatistics());
    }

    private ShardReader start() {
        return new ShardReader(this, offsets, 0, now.toEpochMilli(), () -> now, warnings::add);
    }

    private void assertReportsLoss(ShardReader reader) {
        String message = assertThrows(ConnectException.class, () -> read(reader, 30)).getMessage();
        assertTrue(message.matches("Records of the stream s may be lost: .* Reset .*"), message);
    }

    private String read(ShardReader reader, int pages) {
        return Stream.generate(reader::read).limit(pages).flatMap(page -> page.records().stream())
                .peek(offsets::commit)
                .map(record -> (String) record.value()).collect(Collectors.joining(" "));
    }

    @Test
    void childrenWaitForAllTheirParentsAndAnErrorRepeatsNothing() {
        var reader = start();
        assertEquals("a1 a2", read(reader, 2));
        fails = true;
        assertThrows(RetriableException.class, reader::read);
        fails = false;
        assertEquals("a3 b1 c1 c2 c3 c4 d1 d2", read(reader, 30));
    }

    @Test
    void aRestartContinuesAfterTheSequencesThatTheFirstReleaseStored() {
        shards.forEach(shard -> offsets.put(partition(shard.id()), Map.of("sequence", "3")));
        assertEquals("c4", read(start(), 30));
        assertEquals("", read(start(), 30));
    }

    @Test
    void aTrimmedSequenceOfTheFirstReleaseContinuesWithTheOldestRecord() {
        shards.forEach(shard -> offsets.put(partition(shard.id()), Map.of("sequence", "1")));
        hasTrimmed = true;
        ShardReader reader = start();
        assertEquals("", read(reader, 30));
        assertTrue(warnings.get(0).endsWith("records may be lost."));
        sizes.put("d", 3);
        assertEquals("d3", read(reader, 2));

        shards.remove(0); // The other shards now have their old sequences in the new offset.
        assertEquals("", read(start(), 30));
    }

    @Test
    void aRestartAfterQuietDaysContinuesWithAWarning() {
        read(start(), 30);
        now = now.plus(Duration.ofDays(3));
        sizes.put("d", 3);
        assertEquals("d3", read(start(), 30));
        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).matches(".* dates from 2026-05-04T00:00:00Z.* may be lost."));
    }

    @Test
    void aSlowReaderThatStaysWithinTheRetentionCatchesUp() {
        sizes.put("a", 30);
        read(start(), 1);
        now = now.plus(Duration.ofHours(23));

        ShardReader reader = start();
        for (int page = 0; page < 45; page++) {
            recordTime = now.minus(Duration.ofHours(22));
            read(reader, 1);
            now = now.plus(Duration.ofMinutes(10));
        }
        assertEquals("2", offsets.offset(partition()).get("d"));
        assertEquals(List.of(), warnings);
    }

    @Test
    void aStopWithinTheRetentionLosesNothing() {
        assertEquals("a1 a2", read(start(), 2));
        now = now.plus(Duration.ofHours(23));
        assertEquals("a3 b1 c1 c2 c3 c4 d1 d2", read(start(), 30));

        now = now.plus(Duration.ofDays(3));
        retention = Duration.ofDays(7);
        sizes.put("d", 3);
        assertEquals("d3", read(start(), 30));
    }

    @Test
    void aLongerStopOrPauseFailsAlthoughTheOldShardsAreGone() {
        ShardReader paused = start();
        read(paused, 2);
        now = now.plus(Duration.ofHours(25));
        recordTime = now.minus(Duration.ofHours(13));
        shards.removeIf(shard -> !shard.id().equals("d"));
        assertReportsLoss(start());
        assertReportsLoss(paused);
    }

    @Test
    void theEndOfAParentDoesNotHideAGapInItsChild() {
        read(start(), 30);
        now = now.plus(Duration.ofDays(3));
        recordTime = now.minus(Duration.ofHours(23));
        sizes.put("d", 3);
        assertReportsLoss(start());
    }

    @Test
    void aSequenceThatExpiresEarlyFails() {
        read(start(), 2);
        hasTrimmed = true;
        assertReportsLoss(start());
    }

    @Test
    void aQuietStreamOrShardIsNoLoss() {
        ShardReader reader = start();
        read(reader, 30);
        for (int hour = 0; hour < 30; hour++) {
            now = now.plus(Duration.ofHours(1));
            read(reader, 1);
        }
        sizes.put("d", 3);
        assertEquals("d3", read(reader, 2));

        shards.remove(0);
        hasTrimmed = true;
        assertEquals("", read(start(), 30));
    }
}
