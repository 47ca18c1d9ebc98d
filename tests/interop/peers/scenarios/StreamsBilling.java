import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/**
 * Writes an invoice for each order, over SCRAM and with default timeouts. Arguments: the state folder and the
 * guarantee.
 */
public class StreamsBilling {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static List<String> invoicesFor(String order) {
        try {
            return List.of(JSON.createObjectNode().set("order_id", JSON.readTree(order).required("order_id"))
                    .toString());
        } catch (IOException | IllegalArgumentException error) {
            System.err.println("Skipped an order: " + error);
            return List.of();
        }
    }

    public static void main(String[] arguments) throws IOException {
        Properties settings = new Properties();
        try (Reader file = Files
                .newBufferedReader(Path.of(System.getenv("RIPARIUM_CLIENTS"), "scram/client.properties"))) {
            settings.load(file);
        }

        settings.put("application.id", "billing");
        settings.put("state.dir", arguments[0]);
        settings.put("processing.guarantee", arguments[1]);

        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                .flatMapValues(StreamsBilling::invoicesFor)
                .to("invoices", Produced.with(Serdes.String(), Serdes.String()));

        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        streams.setStateListener((state, previous) -> System.err.println(state));
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }
}
