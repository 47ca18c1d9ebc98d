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
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.SchemaAndValue;

/** Avro's binary encoding. As in Confluent's serializers, a payload of type bytes has no length. */
final class AvroCodec implements Codec {
    private final Schema schema;
    private final AvroData mapping;
    private final GenericDatumReader<Object> reader;
    private final GenericDatumWriter<Object> writer;

    AvroCodec(RegistrySchema source, AvroData mapping) {
        // The registry decides what is valid, and it may hold schemas that an older Avro accepted.
        Schema.Parser parser = new Schema.Parser(NameValidator.NO_VALIDATION).setValidateDefaults(false);
        source.references().values().forEach(parser::parse);
        schema = parser.parse(source.text());
        this.mapping = mapping;
        reader = new GenericDatumReader<>(schema, schema, new GenericData().setFastReaderEnabled(false));
        writer = new GenericDatumWriter<>(schema);
    }

    @Override
    public String recordName() {
        return schema.getType() == Schema.Type.RECORD ? schema.getFullName() : null;
    }

    @Override
    public void write(org.apache.kafka.connect.data.Schema connectSchema, Object value, ByteArrayOutputStream out) throws IOException {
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
        Object datum = schema.getType() == Schema.Type.BYTES ? ByteBuffer.wrap(Utils.toArray(payload))
                : reader.read(null, DecoderFactory.get().binaryDecoder(payload.array(), payload.position(), payload.remaining(), null));
        // AvroData rejects a version that differs from the one in the schema.
        boolean hasVersion = schema.getObjectProp(AvroData.CONNECT_VERSION_PROP) != null;
        return datum == null ? SchemaAndValue.NULL : mapping.toConnectData(schema, datum, hasVersion ? null : version);
    }
}
