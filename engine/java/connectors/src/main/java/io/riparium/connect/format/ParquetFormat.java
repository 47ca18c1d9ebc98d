package io.riparium.connect.format;

import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.parquet.avro.AvroParquetReader;
import org.apache.parquet.avro.AvroParquetWriter;
import org.apache.parquet.avro.AvroSchemaConverter;
import org.apache.parquet.conf.ParquetConfiguration;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.schema.InvalidSchemaException;
import org.apache.parquet.schema.TypeUtil;

/** Parquet files, through Avro's data model. */
public final class ParquetFormat implements Format {
    /** The writer holds one row group in memory. */
    private static final long ROW_GROUP_BYTES = 16 << 20;

    private final AvroEncoder encoder = new AvroEncoder(ParquetFormat::checkSchema);
    private final CompressionCodecName codec;

    /** {@code codec} applies to writing, and is none, snappy, gzip or zstd. */
    public ParquetFormat(String codec) {
        this.codec = codec.equals("none") ? CompressionCodecName.UNCOMPRESSED
                : CompressionCodecName.fromConf(codec);
    }

    @Override
    public String extension() {
        return codec.getExtension() + ".parquet";
    }

    @Override
    public byte[] encode(Schema schema, Object value) throws IOException {
        return encoder.encode(schema, value);
    }

    @Override
    public void write(Schema schema, Cursor<byte[]> records, OutputStream out) throws IOException {
        var avro = encoder.mapping(schema).schema();
        var decoder = new GenericDatumReader<>(avro);

        try (out;
                var writer = AvroParquetWriter.builder(new ParquetFiles.Output(out)).withConf(configuration())
                        .withSchema(avro).withDataModel(GenericData.get()).withRowGroupSize(ROW_GROUP_BYTES)
                        .withMinRowCountForPageSizeCheck(1).withMaxRowCountForPageSizeCheck(20)
                        .withCodecFactory(new ParquetCodecs()).withCompressionCodec(codec).build()) {
            for (byte[] record; (record = records.next()) != null;) {
                writer.write(decoder.read(null, DecoderFactory.get().binaryDecoder(record, null)));
            }
        }
    }

    @Override
    public Cursor<SchemaAndValue> read(TempFile file) throws IOException {
        var reader = AvroParquetReader.<GenericRecord>builder(new ParquetFiles.Input(file), configuration())
                .withDataModel(GenericData.get()).withCodecFactory(new ParquetCodecs()).build();
        Map<org.apache.avro.Schema, FromAvro> mappings = new HashMap<>();
        return () -> {
            GenericRecord row = reader.read();
            return row == null ? null : mappings.computeIfAbsent(row.getSchema(), FromAvro::new).convert(row);
        };
    }

    /** Selects the standard three-level lists, whose elements can be null. */
    private static ParquetConfiguration configuration() {
        return new PlainParquetConfiguration(Map.of("parquet.avro.write-old-list-structure", "false",
                "parquet.avro.add-list-element-records", "false", "parquet.avro.readInt96AsFixed", "true"));
    }

    private static void checkSchema(org.apache.avro.Schema avro) {
        if (avro.getType() != org.apache.avro.Schema.Type.RECORD) {
            throw new DataException("Parquet needs a struct, but the data is of type " + avro.getName()
                    + ". Use a converter with schemas, or the HoistField transform.");
        }
        try {
            TypeUtil.checkValidWriteSchema(new AvroSchemaConverter(configuration()).convert(avro));
        } catch (InvalidSchemaException e) {
            throw new DataException(
                    "Parquet cannot hold a struct without fields. Remove it with ReplaceField.");
        }
    }
}
