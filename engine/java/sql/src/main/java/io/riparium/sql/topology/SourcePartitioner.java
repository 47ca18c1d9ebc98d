package io.riparium.sql.topology;

import io.riparium.sql.catalog.Source;
import io.riparium.sql.format.InternalSerde;
import io.riparium.sql.types.Row;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Learns the partitioner of a source's producers, and so the home of each key: the partition that has its
 * state. Thread-safe; calls may block until the partitioner is known.
 *
 * <p>The candidates only become fewer, and a home is settled when all of them agree on it. So a settled home
 * never changes. The candidates are always the intersection of the stored findings, in their order and
 * without those that would leave none. So all servers agree on a settled home, also after a restart.
 * Likewise, the first stored example decides how JSON keys are spelled.
 */
final class SourcePartitioner {
    /** Stands for the present partition of a row that is being repartitioned. */
    static final int ANYWHERE = -1;
    /** So many keys tell a known partitioner from a custom one that matched by chance. */
    private static final int SAMPLE_SIZE = 1000;
    /** Fewer different keys may match a known partitioner by chance. */
    private static final int CONVINCING_KEYS = 20;
    private static final int SCHEMA_ID_OFFSET = 1;
    /** The example of a topic that had no record when a home was settled. */
    private static final byte[] OWN_SPELLING = {};

    private final Source source;
    private final String topic;
    /** Returns the codec for a schema ID. It is null once the ID is known, and for a format without one. */
    private IntFunction<KeyCodec> keysBySchemaId;
    private KeyCodec keys;
    /** Gives the producers' bytes for the server's. It is null until there is an example. */
    private UnaryOperator<byte[]> spelling;
    private boolean hasReadExample;
    private final KeyCodec internalKeys;
    private final SourceTopics topics;
    private final int partitions;
    private final Set<Partitioner> candidates;
    /** The partitioners that put every sampled key where it is. */
    private final Set<Partitioner> matching = EnumSet.allOf(Partitioner.class);
    /** The partitions of the first sampled keys, by the digests of their internal format. */
    private final Map<UUID, Integer> sampled = new ConcurrentHashMap<>();
    private int sampledRecords;
    private boolean hasSplitKey;
    private boolean hasReadFindings;
    private long pollsAtLastSample = -1;

    SourcePartitioner(Source source, KeyCodec keys, IntFunction<KeyCodec> keysBySchemaId, SourceTopics topics,
            Set<Partitioner> candidates, boolean learnsJsonSpelling) {
        this.source = source;
        this.keys = keys;
        this.keysBySchemaId = keysBySchemaId;
        this.topics = topics;
        this.candidates = EnumSet.copyOf(candidates);
        topic = source.topic().name();
        partitions = topics.partitions(topic);
        spelling = learnsJsonSpelling && partitions > 1 ? null : UnaryOperator.identity();
        internalKeys = new KeyCodec(InternalSerde.ROW, source.encoding().window());
    }

    Source source() {
        return source;
    }

    int partitions() {
        return partitions;
    }

    /**
     * Returns the key's home, which is settled afterwards. If the topic allows several, it prefers the row's
     * present partition.
     */
    synchronized int settle(Row key, int present) {
        if (!knowsSpelling()) {
            proposeExample(OWN_SPELLING);
        }

        byte[] bytes = hashed(key);
        return bytes == null ? Math.max(0, present) : settle(bytes, present);
    }

    /**
     * Returns the partition in which to look a key up, without settling it. It is the key's home if the topic
     * had the key when the row was fetched. Otherwise the lookup finds nothing anywhere.
     */
    synchronized int find(Row key, int present) {
        byte[] bytes = knowsSpelling() ? hashed(key) : null;
        return bytes == null ? Math.max(0, present) : find(bytes, present);
    }

    /** Whether the sample has shown that no known partitioner wrote the topic. */
    synchronized boolean isUnknown() {
        return matching.isEmpty();
    }

    /**
     * Whether the producers may have a partitioner of their own, which has kept each sampled key together. A
     * topic with few records or none is no evidence against that.
     */
    synchronized boolean mayBeCustom() {
        sample();
        return !hasSplitKey
                && (matching.isEmpty() || !isSampleComplete() && sampled.size() < CONVINCING_KEYS);
    }

    int sampledKeys() {
        return sampled.size();
    }

    /** Whether each key that was sampled in both topics has the same partition in both. */
    boolean agreesWith(SourcePartitioner other) {
        return sampled.entrySet().stream()
                .allMatch(key -> key.getValue()
                        .equals(other.sampled.getOrDefault(key.getKey(), key.getValue())));
    }

    private boolean knowsSpelling() {
        if (spelling == null && !hasReadExample) {
            readExample();
        }
        if (spelling == null) {
            sample();
        }
        return spelling != null;
    }

    private void proposeExample(byte[] key) {
        topics.addExampleKey(topic, key);
        readExample();
    }

    private void readExample() {
        byte[] example = topics.exampleKey(topic);
        if (example != null) {
            spelling = example.length == 0 ? UnaryOperator.identity()
                    : JsonSpelling.of(example, keys.hashed(topic, keys.read(topic, example)));
        }
        hasReadExample = true;
    }

    /** A key in a registry format starts with the producer's schema ID, which the first record shows. */
    private byte[] hashed(Row key) {
        if (keysBySchemaId != null) {
            sample();
        }
        byte[] own = keys.hashed(topic, key);
        return own == null ? null : spelling.apply(own);
    }

    private int settle(byte[] key, int present) {
        int home = find(key, present);
        if (candidatesFor(key, home).size() < candidates.size()) {
            narrow(candidatesFor(key, home));
            return settle(key, present); // Another server's finding may have come first.
        }
        return home;
    }

    private int find(byte[] key, int present) {
        if (!isSettled(key) && !hasReadFindings) {
            readFindings();
        }
        if (!isSettled(key)) {
            sample();
        }
        return candidatesFor(key, present).isEmpty() ? firstHome(key) : present;
    }

    private boolean isSettled(byte[] key) {
        return candidates.size() == 1 || candidatesFor(key, firstHome(key)).size() == candidates.size();
    }

    private int firstHome(byte[] key) {
        return candidates.iterator().next().partition(key, partitions);
    }

    private Set<Partitioner> candidatesFor(byte[] key, int partition) {
        Set<Partitioner> found = EnumSet.copyOf(candidates);
        found.removeIf(candidate -> candidate.partition(key, partitions) != partition);
        return found;
    }

    private void sample() {
        long polls = topics.polls();
        if (polls == pollsAtLastSample || isSampleComplete()) {
            return;
        }

        topics.sample(topic, this::isSampleComplete, this::observe);
        if (!matching.containsAll(candidates) && matching.stream().anyMatch(candidates::contains)) {
            narrow(matching);
        }
        pollsAtLastSample = polls;
    }

    private boolean isSampleComplete() {
        return matching.size() <= 1 && sampledRecords >= SAMPLE_SIZE;
    }

    private void observe(ConsumerRecord<byte[], byte[]> record) {
        Row row;
        try {
            row = keys.read(topic, record.key());
        } catch (KeyCodec.UnreadableKeyException e) {
            return; // The query reports it.
        }

        if (row != null && keysBySchemaId != null) {
            keys = keysBySchemaId.apply(ByteBuffer.wrap(record.key()).getInt(SCHEMA_ID_OFFSET));
            keysBySchemaId = null;
        }
        byte[] own = keys.hashed(topic, row);
        if (own == null) {
            return;
        }

        if (spelling == null) {
            proposeExample(record.key());
        }
        byte[] key = spelling.apply(own);
        matching.removeIf(candidate -> candidate.partition(key, partitions) != record.partition());
        UUID digest = UUID.nameUUIDFromBytes(internalKeys.hashed(topic, row));
        hasSplitKey |= sampled.getOrDefault(digest, record.partition()) != record.partition();
        if (sampledRecords < SAMPLE_SIZE) {
            sampledRecords++;
            sampled.putIfAbsent(digest, record.partition());
        }
    }

    private void narrow(Set<Partitioner> finding) {
        topics.addFinding(topic, EnumSet.copyOf(finding));
        readFindings();
    }

    private void readFindings() {
        for (Set<Partitioner> finding : topics.findings(topic)) {
            if (finding.stream().anyMatch(candidates::contains)) {
                candidates.retainAll(finding);
            }
        }
        hasReadFindings = true;
    }
}
