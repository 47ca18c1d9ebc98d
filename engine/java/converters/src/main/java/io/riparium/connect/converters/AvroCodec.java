package io.riparium.connect.converters;

import io.apicurio.registry.serde.avro.NonRecordContainer;
import io.apicurio.registry.utils.converter.avro.AvroData;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericContainer;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.io.ResolvingDecoder;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.SchemaAndValue;

/** Avro's binary encoding. As in Confluent's serializers, a payload of type bytes has no length. */
final class AvroCodec implements Codec {
    /**
     * Nulls and records take no bytes, and a fixed is allocated before it is read, so a short payload could
     * otherwise fill the heap.
     */
    private static final long FREE_VALUES = 100_000, VALUES_PER_BYTE = 4;

    private final Schema schema;
    private final AvroData mapping;
    private final GenericDatumReader<Object> reader;
    private final GenericDatumWriter<Object> writer;
    private long valuesLeft;

    AvroCodec(RegistrySchema source, AvroData mapping) {
        // The registry decides what is valid, and it may hold schemas that an older Avro accepted.
        Schema.Parser parser = new Schema.Parser(NameValidator.NO_VALIDATION).setValidateDefaults(false);
        source.references().values().forEach(parser::parse);
        schema = parser.parse(source.text());

        this.mapping = mapping;

        reader = new GenericDatumReader<>(schema, schema, new GenericData().setFastReaderEnabled(false)) {
            @Override
            protected Object readWithoutConversion(Object old, Schema expected, ResolvingDecoder in)
                    throws IOException {
                valuesLeft -= expected.getType() == Schema.Type.FIXED ? 1L + expected.getFixedSize() : 1;
                if (valuesLeft < 0) {
                    throw new IOException("The record has too many values for its size.");
                }
                return super.readWithoutConversion(old, expected, in);
            }
        };

        writer = new GenericDatumWriter<>(schema);
    }

    @Override
    public String recordName() {
        return schema.getType() == Schema.Type.RECORD ? schema.getFullName() : null;
    }

    @Override
    public org.apache.kafka.connect.data.Schema describe(String name) {
        return mapping.toConnectSchema(schema);
    }

    @Override
    public void write(org.apache.kafka.connect.data.Schema connectSchema, Object value,
            ByteArrayOutputStream out)
            throws IOException {
        GenericContainer container = (GenericContainer) mapping.fromConnectData(connectSchema, value);
        Object datum = container instanceof NonRecordContainer<?> wrapper ? wrapper.getValue() : container;
        datum = AvroProjection.project(datum, container.getSchema(), schema);

        if (schema.getType() == Schema.Type.BYTES) {
            out.write(Utils.toArray((ByteBuffer) datum));
        } else {
            writer.write(datum, EncoderFactory.get().directBinaryEncoder(out, null));
        }
    }

    @Override
    public SchemaAndValue read(ByteBuffer payload, Integer version) throws IOException {
        valuesLeft = FREE_VALUES + VALUES_PER_BYTE * payload.remaining();
        Object datum = schema.getType() == Schema.Type.BYTES ? ByteBuffer.wrap(Utils.toArray(payload))
                : reader.read(null,
                        DecoderFactory.get().binaryDecoder(payload.array(), payload.position(),
                                payload.remaining(), null));
        // AvroData rejects a version that differs from the one in the schema.
        boolean hasVersion = schema.getObjectProp(AvroData.CONNECT_VERSION_PROP) != null;
        return datum == null ? SchemaAndValue.NULL
                : mapping.toConnectData(schema, datum, hasVersion ? null : version);
    }
}
