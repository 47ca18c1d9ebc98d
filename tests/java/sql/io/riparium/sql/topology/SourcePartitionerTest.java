package io.riparium.sql.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.sql.catalog.Source;
import io.riparium.sql.types.Row;
import java.util.EnumSet;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SourcePartitionerTest {
    private static final int PARTITIONS = 6;
    private static final List<String> KEYS = IntStream.range(0, 50).mapToObj(i -> "key" + i).toList();

    private final FakeSourceTopics topics = new FakeSourceTopics(PARTITIONS);

    @ParameterizedTest
    @EnumSource
    void findsTheKeysOfATableThatWasEmptyAtFirst(Partitioner producer) {
        SourcePartitioner partitioner = startServer();
        KEYS.forEach(key -> partitioner.find(new Row(key), SourcePartitioner.ANYWHERE));

        for (String key : KEYS) {
            produce(key, partition(producer, key));
            assertEquals(partition(producer, key),
                    partitioner.find(new Row(key), SourcePartitioner.ANYWHERE));
        }
    }

    @ParameterizedTest
    @EnumSource
    void leavesTheRowsOfOneProducerWhereTheyAre(Partitioner producer) {
        SourcePartitioner partitioner = startServer();
        for (String key : KEYS) {
            assertEquals(partition(producer, key),
                    partitioner.settle(new Row(key), partition(producer, key)));
        }
    }

    @Test
    void serversAgreeOnHomesAfterTheProducerHasChanged() {
        SourcePartitioner early = startServer();
        early.find(new Row(KEYS.get(0)), SourcePartitioner.ANYWHERE);
        KEYS.forEach(key -> produce(key, partition(Partitioner.CRC32, key)));
        List<Integer> homes = homes(startServer(), key -> SourcePartitioner.ANYWHERE);

        KEYS.forEach(key -> produce(key, partition(Partitioner.MURMUR2, key)));
        assertEquals(homes, homes(early, key -> partition(Partitioner.MURMUR2, key)));
        assertEquals(homes, homes(startServer(), key -> partition(Partitioner.MURMUR2, key)));
    }

    @Test
    void tellsACustomPartitionerFromAKeyInTwoPartitions() {
        SourcePartitioner partitioner = startServer();
        KEYS.forEach(key -> produce(key, 0));
        assertTrue(partitioner.mayBeCustom());

        produce(KEYS.get(0), 1);
        assertFalse(partitioner.mayBeCustom());
    }

    @Test
    void needsManyKeysToRuleOutACustomPartitioner() {
        SourcePartitioner partitioner = startServer();
        assertTrue(partitioner.mayBeCustom());

        produce(KEYS.get(0), partition(Partitioner.CRC32, KEYS.get(0)));
        assertTrue(partitioner.mayBeCustom());

        KEYS.forEach(key -> produce(key, partition(Partitioner.CRC32, key)));
        assertFalse(partitioner.mayBeCustom());
    }

    @Test
    void comparesThePartitionsOfAKeyInTwoTopics() {
        List<SourcePartitioner> sources = IntStream.of(0, 0, 1).mapToObj(partition -> {
            SourcePartitioner source = startServer();
            produce(KEYS.get(0), partition);
            assertTrue(source.mayBeCustom());
            return source;
        }).toList();

        assertTrue(sources.get(0).agreesWith(sources.get(1)));
        assertFalse(sources.get(0).agreesWith(sources.get(2)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"ID":#,"NAME":"n#"}                  | n
            {"id":#,"name":"é#"}                  | é
            {"name": "\\u00e9#", "id": #}         | é
            { "id" : # , "x":1,"name":"\\"#" }    | "
            """)
    void findsJsonKeysAsTheirProducerSpellsThem(String spelling, String name) {
        String columns = "id INT KEY, name STRING KEY";
        SourcePartitioner partitioner = startServer(columns, "JSON");
        partitioner.find(new Row(0, name + 0), SourcePartitioner.ANYWHERE);

        List<String> keys = IntStream.range(0, 50).mapToObj(id -> spelling.replace("#", "" + id)).toList();
        keys.forEach(key -> produce(key, partition(Partitioner.CRC32, key)));

        // The second server finds no record left in the topic.
        for (SourcePartitioner server : List.of(partitioner, startServer(columns, "JSON"))) {
            for (int id = 0; id < keys.size(); id++) {
                assertEquals(partition(Partitioner.CRC32, keys.get(id)),
                        server.find(new Row(id, name + id), SourcePartitioner.ANYWHERE));
            }
            assertFalse(server.isUnknown());
        }
    }

    @Test
    void twoSpellingsInOneTopicFitNoPartitioner() {
        SourcePartitioner partitioner = startServer("k STRUCT<id INT> KEY", "JSON");
        IntStream.range(0, 50).mapToObj(id -> (id % 2 == 0 ? "{\"id\":" : "{\"id\": ") + id + "}")
                .forEach(key -> produce(key, partition(Partitioner.MURMUR2, key)));

        partitioner.find(null, SourcePartitioner.ANYWHERE);
        assertTrue(partitioner.isUnknown());
    }

    private SourcePartitioner startServer() {
        return startServer("k STRING KEY", "KAFKA");
    }

    private SourcePartitioner startServer(String keyColumns, String keyFormat) {
        try (SqlDriver sql = new SqlDriver()) {
            sql.execute(
                    "CREATE STREAM s (" + keyColumns + ", v INT) WITH (KEY_FORMAT='" + keyFormat
                            + "', KAFKA_TOPIC='s', VALUE_FORMAT='JSON', PARTITIONS=6);");
            Source source = sql.catalog.sources().get("S");
            return new SourcePartitioner(source, new SourceCodec(source, SqlDriver.SERDES).keys, null, topics,
                    EnumSet.allOf(Partitioner.class), keyFormat.equals("JSON"));
        }
    }

    private void produce(String key, int partition) {
        topics.unsampled.add(new ConsumerRecord<>("s", partition, 0, Utils.utf8(key), null));
    }

    private static int partition(Partitioner producer, String key) {
        return producer.partition(Utils.utf8(key), PARTITIONS);
    }

    private static List<Integer> homes(SourcePartitioner partitioner, ToIntFunction<String> present) {
        return KEYS.stream().map(key -> partitioner.settle(new Row(key), present.applyAsInt(key))).toList();
    }
}
