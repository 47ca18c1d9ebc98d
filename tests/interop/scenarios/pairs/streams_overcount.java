// bug: With the default processing guarantee, the orders that are read again after a crash are counted twice.
// source: confluentinc/kafka-streams-examples#21
// shape: Kafka Streams, a count for each key
// scenario: app-crash
// options: --input-topic orders --output-topic order-counts --rate 20 --count-field value --delivery
//   exactly-once
// advice: processing\.guarantee|exactly_once_v2
package corpus;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.state.Stores;
import org.slf4j.LoggerFactory;

class App {
    public static void main(String[] arguments) {
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.WARN);

        Properties settings = new Properties();
        settings.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
        settings.put("application.id", "loyalty");
        settings.put("state.dir", "state-" + System.getenv("RIPARIUM_INSTANCE"));
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put("commit.interval.ms", 1000);
        if (arguments[0].equals("fixed")) {
            settings.put("processing.guarantee", "exactly_once_v2");
        }

        KafkaStreams streams = new KafkaStreams(topology(), settings);
        streams.setUncaughtExceptionHandler(error -> StreamThreadExceptionResponse.REPLACE_THREAD);
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }

    private static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> orders = builder.stream("orders");

        // A fixed number of partitions keeps each customer in one store when the input topic grows.
        KStream<String, String> byCustomer = orders.repartition(Repartitioned.numberOfPartitions(3));
        KTable<String, Long> counts =
                byCustomer.groupByKey().count(Materialized.as(Stores.inMemoryKeyValueStore("counts")));

        counts.toStream().mapValues(count -> count.toString()).to("order-counts");
        return builder.build();
    }
}
