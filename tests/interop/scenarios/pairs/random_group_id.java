// bug: Each start makes up a group ID and so begins at the end. Orders that arrive during a restart are
//   skipped.
// source: odpi/egeria#279, IBMStreams/streamsx.kafka#123
// shape: Spring Boot with a batch listener, topic to topic
// scenario: app-crash
// options: --input-topic orders --output-topic receipts --rate 20
// advice: (?i)group[. -]?id|(same|new|another) (consumer )?group
package corpus;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.kafka.KafkaAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@ImportAutoConfiguration(KafkaAutoConfiguration.class)
class App {
    private final ObjectMapper mapper = new ObjectMapper();
    private final KafkaTemplate<String, String> template;

    App(KafkaTemplate<String, String> template) {
        this.template = template;
    }

    public static void main(String[] arguments) {
        Properties settings = new Properties();
        settings.put("logging.level.root", "warn");
        settings.put("spring.kafka.bootstrap-servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
        if (arguments[0].equals("fixed")) {
            settings.put("spring.kafka.consumer.group-id", "receipts");
            settings.put("spring.kafka.consumer.auto-offset-reset", "earliest");
        } else {
            settings.put("spring.kafka.consumer.group-id", "receipts-${random.uuid}");
        }

        SpringApplication application = new SpringApplication(App.class);
        application.setDefaultProperties(settings);
        application.run();
    }

    /** The default handler would skip a batch after ten attempts. */
    @Bean
    static DefaultErrorHandler errorHandler() {
        return new DefaultErrorHandler(new FixedBackOff(1000, FixedBackOff.UNLIMITED_ATTEMPTS));
    }

    @KafkaListener(topics = "orders", batch = "true")
    public void onOrders(List<ConsumerRecord<String, String>> orders) {
        List<CompletableFuture<?>> deliveries = new ArrayList<>();
        for (ConsumerRecord<String, String> order : orders) {
            Optional<String> receipt = Optional.ofNullable(order.value()).flatMap(this::receiptFor);
            receipt.ifPresent(value -> deliveries.add(template.send("receipts", order.key(), value)));
        }

        deliveries.forEach(CompletableFuture::join);
    }

    private Optional<String> receiptFor(String json) {
        try {
            if (mapper.readTree(json) instanceof ObjectNode order && order.has("order_id")) {
                return Optional.of(order.retain("order_id", "total").toString());
            }
        } catch (JsonProcessingException error) {
            System.err.println("Skipped an unreadable order: " + error.getOriginalMessage());
        }
        return Optional.empty();
    }
}
