package io.riparium.connect.converters;

import io.apicurio.registry.utils.converter.avro.AvroData;
import io.apicurio.registry.utils.converter.avro.AvroDataConfig;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.data.Schema;

/** Converts records to and from Avro. Apicurio's AvroData maps the types. */
public final class AvroConverter extends RegistryConverter {
    private static final String SCRUB_NAMES = "scrub.invalid.names";
    private static final String KEEP_NULLS = "ignore.default.for.nullables";
    private static final Pattern NAMESPACE = Pattern.compile("\"namespace\":\"([^\"]+)\"");
    private AvroData mapping;

    public AvroConverter() {
        super("AVRO");
    }

    @Override
    public ConfigDef config() {
        ConfigDef definition = RegistryConfig.definition()
                .define(SCRUB_NAMES, ConfigDef.Type.BOOLEAN, false, ConfigDef.Importance.LOW,
                        "Replace characters that Avro forbids in names.")
                .define(KEEP_NULLS, ConfigDef.Type.BOOLEAN, true, ConfigDef.Importance.LOW,
                        "Write null instead of an optional field's default.");
        AvroDataConfig.baseConfigDef().configKeys().values().forEach(definition::define);
        return definition;
    }

    @Override
    public synchronized void configure(Map<String, ?> settings, boolean isKey) {
        super.configure(settings, isKey);
        mapping = new AvroData(new AvroDataConfig(settings));
        Map<String, Object> values = config().parse(settings);
        setMappingOption("scrubInvalidNames", values.get(SCRUB_NAMES));
        setMappingOption("ignoreDefaultForNullables", values.get(KEEP_NULLS));
    }

    /** The pinned AvroData implements these options, but AvroDataConfig has no keys for them. */
    private void setMappingOption(String name, Object value) {
        try {
            java.lang.reflect.Field option = AvroData.class.getDeclaredField(name);
            option.setAccessible(true);
            option.set(mapping, value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    String derive(Schema schema, RegistryConfig settings) {
        org.apache.avro.Schema avro = mapping.fromConnectSchema(schema);
        // Null is written as a tombstone, so an optional value needs no union.
        if (avro.isUnion() && avro.isNullable() && avro.getTypes().size() == 2) {
            avro = avro.getTypes().get(1 - avro.getIndexNamed("null"));
        }
        return settings.getBoolean(SCRUB_NAMES) ? scrubNamespaces(avro.toString()) : avro.toString();
    }

    /**
     * AvroData scrubs only simple names. A namespace appears in its declaration and in references to its
     * types.
     */
    private static String scrubNamespaces(String schema) {
        String scrubbed = schema;
        for (String namespace : NAMESPACE.matcher(schema).results().map(match -> match.group(1)).distinct()
                .toList()) {
            String valid = namespace.replaceAll("[^\\w.]|(?<=^|\\.)(?=\\d)", "_");
            scrubbed =
                    scrubbed.replace("\"namespace\":\"" + namespace + "\"", "\"namespace\":\"" + valid + "\"")
                            .replaceAll("(?<=\")" + Pattern.quote(namespace) + "(?=\\.\\w+\")", valid);
        }
        return scrubbed;
    }

    @Override
    Codec compile(RegistrySchema schema, RegistryConfig settings) {
        return new AvroCodec(schema, mapping);
    }
}
