package io.riparium.connect.format;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileStream;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;

/** Avro object container files. */
public final class AvroFormat implements Format {
    private final AvroEncoder encoder = new AvroEncoder(schema -> {});
    private final String codec;

    /** {@code codec} applies to writing, and is a name from Avro's specification. */
    public AvroFormat(String codec) {
        this.codec = codec;
    }

    @Override
    public String extension() {
        return ".avro";
    }

    @Override
    public byte[] encode(Schema schema, Object value) throws IOException {
        return encoder.encode(schema, value);
    }

    @Override
    public void write(Schema schema, Cursor<byte[]> records, OutputStream out) throws IOException {
        try (var writer = new DataFileWriter<>(new GenericDatumWriter<>())) {
            writer.setCodec(CodecFactory.fromString(codec)).create(encoder.mapping(schema).schema(), out);
            for (byte[] record; (record = records.next()) != null;)
                writer.appendEncoded(ByteBuffer.wrap(record));
        }
    }

    @Override
    public Cursor<SchemaAndValue> read(TempFile file) throws IOException {
        var reader = new DataFileStream<>(file.input(), new GenericDatumReader<>());
        FromAvro mapping = new FromAvro(reader.getSchema());
        return () -> reader.hasNext() ? mapping.convert(reader.next()) : null;
    }
}
