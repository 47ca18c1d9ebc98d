package io.riparium.connect.extension;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/**
 * The leader epochs of the offsets that a sink task may commit. Connect commits without them, so a task that
 * starts after a truncation would skip new records. The task's thread. Source: KIP-320 and decision 0148.
 */
final class LeaderEpochs {
    /** For each partition, the first position in each epoch. */
    private final Map<TopicPartition, NavigableMap<Long, Integer>> starts = new HashMap<>();

    /** Notes that the consumer has reached a position. What it knew of later ones may have been truncated. */
    void reach(TopicPartition partition, long position, int epoch) {
        NavigableMap<Long, Integer> known = starts.computeIfAbsent(partition, key -> new TreeMap<>());
        while (!known.isEmpty() && known.lastKey() >= position) {
            known.pollLastEntry();
        }
        if (known.isEmpty() || known.lastEntry().getValue() != epoch) {
            known.put(position, epoch);
        }
    }

    Optional<Integer> at(TopicPartition partition, long position) {
        return Optional.ofNullable(starts.get(partition)).map(known -> known.floorEntry(position))
                .map(Map.Entry::getValue);
    }

    void forget(Collection<TopicPartition> partitions) {
        starts.keySet().removeAll(partitions);
    }
}
