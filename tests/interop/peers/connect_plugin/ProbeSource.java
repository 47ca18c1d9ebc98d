import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/**
 * Sends "text" and those of "resources" that it can see to "topic". Once Kafka has a record, it writes the
 * value to "file".
 */
public class ProbeSource extends SourceConnector {
    public static class Task extends SourceTask {
        private Map<String, String> config;

        @Override
        public void start(Map<String, String> given) {
            config = given;
        }

        @Override
        public List<SourceRecord> poll() throws InterruptedException {
            Thread.sleep(500);
            List<String> visible = Stream.of(config.getOrDefault("resources", "none").split(","))
                    .filter(name -> getClass().getClassLoader().getResource(name) != null).toList();
            return List.of(new SourceRecord(null, null, config.get("topic"), Schema.STRING_SCHEMA,
                    config.get("text") + visible));
        }

        /** The callback of Kafka 3 and earlier. */
        public void commitRecord(SourceRecord record) {
            try {
                Files.writeString(Path.of(config.get("file")), (String) record.value());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void stop() {}

        @Override
        public String version() {
            return "1";
        }
    }

    private Map<String, String> config;

    @Override
    public void start(Map<String, String> given) {
        config = given;
    }

    @Override
    public Class<Task> taskClass() {
        return Task.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return List.of(config);
    }

    @Override
    public void stop() {}

    @Override
    public ConfigDef config() {
        return new ConfigDef();
    }

    @Override
    public String version() {
        return "1";
    }
}
