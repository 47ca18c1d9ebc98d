import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.WindowedSerdes;
import org.apache.kafka.streams.state.WindowStore;

/**
 * The queries of sql.py, written by hand. The arguments are "filter" or "count" and the sink. Properties come
 * on stdin.
 */
public final class SqlBaseline {
    public static final class Reading {
        public double temperature;
        public String site;
        public long sequence;
    }

    public record Count(long n) {}

    public static void main(String[] arguments) throws IOException {
        Properties properties = new Properties();
        properties.load(System.in);

        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, Reading> readings =
                builder.stream("readings", Consumed.with(Serdes.String(), json(Reading.class)));

        if (arguments[0].equals("filter")) {
            readings.filter((sensor, reading) -> reading.temperature > 50).to(arguments[1]);
        } else {
            TimeWindows windows = TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofHours(1));
            var store =
                    Materialized.<String, Long, WindowStore<Bytes, byte[]>>as("counts").withCachingDisabled();
            readings.groupByKey().windowedBy(windows).count(store).toStream().mapValues(n -> new Count(n))
                    .to(arguments[1],
                            Produced.with(WindowedSerdes.timeWindowedSerdeFrom(String.class, windows.size()),
                                    json(Count.class)));
        }

        new KafkaStreams(builder.build(), properties).start();
    }

    private static <T> Serde<T> json(Class<T> type) {
        ObjectReader reader = new ObjectMapper().readerFor(type);
        ObjectWriter writer = new ObjectMapper().writerFor(type);

        return Serdes.serdeFrom((topic, value) -> {
            try {
                return writer.writeValueAsBytes(value);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }, (topic, bytes) -> {
            try {
                return reader.readValue(bytes);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
