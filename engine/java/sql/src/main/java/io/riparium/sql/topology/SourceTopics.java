package io.riparium.sql.topology;

import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** What a topology asks the cluster in order to find the partitions of keys. Any thread; calls may block. */
public interface SourceTopics {
    int partitions(String topic);

    /** Increases whenever the query may have fetched records. */
    long polls();

    /** Reads from where the last call ended to the present end of the topic, unless it is done earlier. */
    void sample(String topic, BooleanSupplier done, Consumer<ConsumerRecord<byte[], byte[]>> callback);

    /** Returns all that was passed to addFinding, in the same order on every server of the query. */
    List<Set<Partitioner>> findings(String topic);

    /** Records, for the life of the query, that the topic is written with one of these partitioners. */
    void addFinding(String topic, Set<Partitioner> candidates);

    /** Returns the first key that any server of the query passed to addExampleKey, or null. */
    byte[] exampleKey(String topic);

    /** Records a key of the topic for the life of the query. */
    void addExampleKey(String topic, byte[] key);
}
