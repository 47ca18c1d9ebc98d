package io.riparium.connect.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.junit.jupiter.api.Test;

class ShardReaderTest implements ShardReader.Api {
    /** Shard a was split into b and c, which were merged into d. */
    private final List<ShardReader.Shard> shards =
            new ArrayList<>(List.of(shard("d", "b", "c"), shard("b", "a"),
                    shard("c", "a"), shard("a", "expired", null)));
    private final Map<String, Integer> sizes = Map.of("a", 3, "b", 1, "c", 4, "d", 2);
    private boolean fails;

    private static ShardReader.Shard shard(String id, String... parents) {
        return new ShardReader.Shard(id, Arrays.asList(parents));
    }

    @Override
    public List<ShardReader.Shard> shards() {
        return shards;
    }

    @Override
    public Map<String, String> partition(String shard) {
        return Map.of("shard", shard);
    }

    @Override
    public String iterator(String shard, String afterSequence) {
        return Objects.toString(afterSequence, "0");
    }

    @Override
    public ShardReader.Batch records(String shard, String iterator) {
        if (fails) throw new RetriableException("expired");
        int next = Integer.parseInt(iterator) + 1;
        if (next > sizes.get(shard)) return new ShardReader.Batch(List.of(), null, false);
        var record =
                new SourceRecord(partition(shard), Map.of("sequence", "" + next), "t", null, shard + next);
        return new ShardReader.Batch(List.of(record), "" + next, false);
    }

    private static String read(ShardReader reader, int pages) {
        return Stream.generate(reader::read).limit(pages).flatMap(page -> page.records().stream())
                .map(record -> (String) record.value()).collect(Collectors.joining(" "));
    }

    @Test
    void childrenWaitForAllTheirParentsAndAnErrorRepeatsNothing() {
        var reader = new ShardReader(this, Fixtures.fake(OffsetStorageReader.class, Map.of()), 0);
        assertEquals("a1 a2", read(reader, 2));
        fails = true;
        assertThrows(RetriableException.class, reader::read);
        fails = false;
        assertEquals("a3 b1 c1 c2 c3 c4 d1 d2", read(reader, 30));
    }

    @Test
    void aRestartContinuesAfterTheStoredSequences() {
        var offsets = Fixtures.fake(OffsetStorageReader.class, Map.of("offset", Map.of("sequence", "3")));
        assertEquals("c4", read(new ShardReader(this, offsets, 0), 30));
    }
}
