// A Kafka Streams word count with exactly-once processing. Each word's counts are 1, 2, 3 ... without gaps or
// duplicates.
//
//     java WordCount ADDRESSES APPLICATION FOLDER [KEY=VALUE...]
//
// It reads APPLICATION-lines and writes APPLICATION-counts. On stdin, "close" ends it, and any other word
// prints the ports of the instances that have its count: first the active one, then the standbys.

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.Arrays;
import java.util.Properties;

import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;

public class WordCount {
    public static void main(String[] arguments) {
        String application = arguments[1];
        Properties settings = new Properties();
        settings.put("bootstrap.servers", arguments[0]);
        settings.put("application.id", application);
        settings.put("state.dir", arguments[2]);
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("statestore.cache.max.bytes", "0");
        settings.put("commit.interval.ms", "100");
        settings.put("consumer.session.timeout.ms", "6000");
        settings.put("consumer.auto.offset.reset", "earliest");
        Arrays.stream(arguments).skip(3).map(it -> it.split("=")).forEach(it -> settings.put(it[0], it[1]));

        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(application + "-lines", Consumed.with(Serdes.String(), Serdes.String()))
                .flatMapValues(line -> Arrays.asList(line.split(" ")))
                .groupBy((key, word) -> word, Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("totals"))
                .toStream()
                .mapValues(String::valueOf)
                .to(application + "-counts", Produced.with(Serdes.String(), Serdes.String()));

        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        streams.start();

        new BufferedReader(new InputStreamReader(System.in)).lines().forEach(word -> {
            if (word.equals("close")) {
                streams.close(CloseOptions
                        .groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
                System.exit(0);
            }

            KeyQueryMetadata hosts =
                    streams.queryMetadataForKey("totals", word, Serdes.String().serializer());
            System.out.println(hosts == null ? ""
                    : hosts.activeHost().port() + " "
                            + hosts.standbyHosts().stream().map(it -> it.port()).toList());
        });
    }
}
