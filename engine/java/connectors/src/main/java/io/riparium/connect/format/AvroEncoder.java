package io.riparium.connect.format;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.DataException;

/** Encodes values in Avro's binary encoding, and caches the mappings of their schemas. One thread. */
final class AvroEncoder {
    private static final int MAX_CACHED_SCHEMAS = 256;

    private final Map<Schema, ToAvro> mappings = new HashMap<>();
    private final Consumer<org.apache.avro.Schema> checkSchema;

    /** {@code checkSchema} throws DataException for a schema that the file format cannot hold. */
    AvroEncoder(Consumer<org.apache.avro.Schema> checkSchema) {
        this.checkSchema = checkSchema;
    }

    ToAvro mapping(Schema schema) {
        if (mappings.size() > MAX_CACHED_SCHEMAS) mappings.clear();
        return mappings.computeIfAbsent(schema, key -> {
            ToAvro mapping = new ToAvro(key);
            checkSchema.accept(mapping.schema());
            return mapping;
        });
    }

    byte[] encode(Schema schema, Object value) throws IOException {
        if (schema == null) {
            throw new DataException(
                    "Avro and Parquet need a schema. Use a converter with schemas, such as Avro or "
                            + "JSON with schemas.enable=true, or use JsonFormat.");
        }

        try {
            ToAvro mapping = mapping(schema);
            var out = new ByteArrayOutputStream();
            new GenericDatumWriter<>(mapping.schema())
                    .write(mapping.convert(value), EncoderFactory.get().directBinaryEncoder(out, null));
            return out.toByteArray();
        } catch (AvroRuntimeException | ClassCastException | IllegalArgumentException e) {
            throw new DataException(
                    "Avro cannot hold it: " + e.getMessage() + " Fix its schema or use JsonFormat.");
        }
    }
}
