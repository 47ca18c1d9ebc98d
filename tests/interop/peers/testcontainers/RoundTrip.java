import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

/** Starts an image with the stock Kafka module, writes a record, and prints what a consumer group reads. */
public class RoundTrip {
    public static void main(String[] arguments) throws Exception {
        var image = DockerImageName.parse(arguments[0]).asCompatibleSubstituteFor("apache/kafka");
        try (var kafka = new KafkaContainer(image)) {
            kafka.start();

            String servers = kafka.getBootstrapServers();
            Map<String, Object> config =
                    Map.of("bootstrap.servers", servers, "group.id", "test", "auto.offset.reset", "earliest");
            try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
                    var consumer =
                            new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                producer.send(new ProducerRecord<>("orders", "hello")).get();
                consumer.subscribe(List.of("orders"));
                consumer.poll(Duration.ofMinutes(1)).forEach(record -> System.out.println(record.value()));
            }
        }
    }
}
