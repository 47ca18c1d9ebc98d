package io.riparium.connect.converters;

import io.apicurio.registry.utils.converter.avro.AvroData;
import io.apicurio.registry.utils.converter.avro.AvroDataConfig;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.data.Schema;

/** Converts records to and from Avro. Apicurio's AvroData maps the types. */
public final class AvroConverter extends RegistryConverter {
    private AvroData mapping;

    public AvroConverter() {
        super("AVRO");
    }

    @Override
    public ConfigDef config() {
        ConfigDef definition = RegistryConfig.definition();
        AvroDataConfig.baseConfigDef().configKeys().values().forEach(definition::define);
        return definition;
    }

    @Override
    public synchronized void configure(Map<String, ?> settings, boolean isKey) {
        super.configure(settings, isKey);
        mapping = new AvroData(new AvroDataConfig(settings));
    }

    @Override
    String derive(Schema schema, RegistryConfig settings) {
        org.apache.avro.Schema avro = mapping.fromConnectSchema(schema);
        // Null is written as a tombstone, so an optional value needs no union.
        if (avro.isUnion() && avro.isNullable() && avro.getTypes().size() == 2) {
            avro = avro.getTypes().get(1 - avro.getIndexNamed("null"));
        }
        return avro.toString();
    }

    @Override
    Codec compile(RegistrySchema schema, RegistryConfig settings) {
        return new AvroCodec(schema, mapping);
    }
}
