package io.riparium.sql.format;

import io.riparium.connect.converters.AvroConverter;
import io.riparium.connect.converters.JsonSchemaConverter;
import io.riparium.connect.converters.ProtobufConverter;
import io.riparium.connect.converters.RegistryConverter;
import io.riparium.connect.converters.RegistryConverter.Registered;
import io.riparium.connect.converters.RegistryRejection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;

/**
 * The schema registry as one format's converter for keys or values sees it. Any thread. Every failure becomes
 * a FormatException or a RegistryUnavailableException.
 */
final class Registry {
    /**
     * A query retries by restarting, so the waits are short. Closed objects make a new JSON_SR column a
     * compatible change.
     */
    private static final Map<String, Object> DEFAULTS = Map.of("max.retries", 2, "retries.wait.ms", 200,
            "http.connect.timeout.ms", 3_000, "http.read.timeout.ms", 10_000, "object.additional.properties",
            false);

    private final Map<String, Object> settings;
    private final Format format;
    private final boolean key;
    private RegistryConverter converter;

    /** The settings are null if the server has no registry. */
    Registry(Map<String, Object> settings, Format format, boolean key) {
        this.settings = settings;
        this.format = format;
        this.key = key;
    }

    static String notConfigured(Format format) {
        return "The " + format
                + " format needs a schema registry. Enable it for the cluster, and restart the SQL server.";
    }

    /** Returns a view that checks JSON against its schema. */
    Registry validating() {
        return enabling("json.fail.invalid.schema");
    }

    /** Returns a view whose converter has this setting turned on. */
    Registry enabling(String setting) {
        if (settings == null) {
            return this;
        }
        Map<String, Object> changed = new HashMap<>(settings);
        changed.put(setting, true);
        return new Registry(changed, format, key);
    }

    Registered byId(String topic, int id, String name) {
        return call(client -> client.byId(topic, id, name));
    }

    void register(String topic, int id) {
        call(client -> client.register(topic, id));
    }

    /** The name, which may be null, selects one of a Protobuf schema's messages. */
    Optional<Registered> latest(String topic, String name) {
        return call(client -> client.latest(topic, name));
    }

    Registered register(String topic, Schema schema) {
        return call(client -> client.register(topic, schema));
    }

    void deleteSubject(String topic) {
        call(client -> client.deleteSubject(topic));
    }

    byte[] write(String topic, int id, Schema schema, Object value) {
        return call(client -> client.fromConnectData(topic, id, schema, value));
    }

    SchemaAndValue read(String topic, byte[] bytes) {
        if (!Detection.isFramed(bytes)) {
            throw new FormatException(
                    "Unknown magic byte: the data is not " + format + ". PRINT shows the topic's format.");
        }
        return call(client -> client.toConnectData(topic, bytes));
    }

    private <T> T call(Function<RegistryConverter, T> request) {
        try {
            return request.apply(converter());
        } catch (RetriableException e) {
            throw new RegistryUnavailableException(e.getMessage());
        } catch (ConnectException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            if (cause instanceof RegistryRejection rejection && !rejection.concernsSchema()) {
                throw new RegistryUnavailableException(rejection.getMessage());
            }

            String message = Objects.requireNonNullElse(cause.getMessage(), "The data is malformed.");
            throw new FormatException(
                    format + ": " + message.replace("the converter for", "the registry format for"));
        }
    }

    private synchronized RegistryConverter converter() {
        if (settings == null) {
            throw new RegistryUnavailableException(notConfigured(format));
        }

        if (converter == null) {
            Map<String, Object> all = new HashMap<>(DEFAULTS);
            all.putAll(settings);

            RegistryConverter created = switch (format) {
                case AVRO -> new AvroConverter();
                case PROTOBUF -> new ProtobufConverter();
                default -> new JsonSchemaConverter();
            };
            try {
                created.configure(all, key);
            } catch (KafkaException e) {
                throw new RegistryUnavailableException(
                        "The settings of the schema registry are invalid: " + e.getMessage());
            }
            converter = created;
        }

        return converter;
    }
}
