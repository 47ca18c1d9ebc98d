package io.riparium.sql.topology;

import java.util.zip.CRC32;
import org.apache.kafka.common.utils.Utils;

/** How the common clients choose a key's partition by default. Queries store the names. */
public enum Partitioner {
    /** Kafka's Java client, kafka-python, KafkaJS and franz-go. */
    MURMUR2,
    /** librdkafka, and so kcat and confluent-kafka. */
    CRC32,
    /** Sarama. */
    FNV1A;

    private static final int FNV_OFFSET_BASIS = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;

    int partition(byte[] key, int partitions) {
        return switch (this) {
            case MURMUR2 -> Utils.toPositive(Utils.murmur2(key)) % partitions;
            case CRC32 -> (int) (crc32(key) % partitions);
            case FNV1A -> Math.abs(fnv1a(key) % partitions);
        };
    }

    private static long crc32(byte[] key) {
        CRC32 checksum = new CRC32();
        checksum.update(key);
        return checksum.getValue();
    }

    private static int fnv1a(byte[] key) {
        int hash = FNV_OFFSET_BASIS;
        for (byte octet : key) {
            hash = (hash ^ Byte.toUnsignedInt(octet)) * FNV_PRIME;
        }
        return hash;
    }
}
