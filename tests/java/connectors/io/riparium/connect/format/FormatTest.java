package io.riparium.connect.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.riparium.connect.common.Json;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;

class FormatTest {
    private static final Schema ROW = SchemaBuilder.struct().name("my-shop.orders.Value").optional()
            .field("id", Schema.INT16_SCHEMA)
            .field("note", SchemaBuilder.string().optional().defaultValue("default").build())
            .field("price", Decimal.schema(2)).field("day", Date.SCHEMA).field("time", Time.SCHEMA)
            .field("created", Timestamp.SCHEMA).field("blob", Schema.BYTES_SCHEMA)
            .field("tags", SchemaBuilder.array(Schema.OPTIONAL_STRING_SCHEMA).build())
            .field("sizes", SchemaBuilder.map(Schema.STRING_SCHEMA, Schema.FLOAT64_SCHEMA).build()).build();
    private static final Schema SOURCE = SchemaBuilder.struct().field("db", Schema.STRING_SCHEMA).build();
    private static final Schema ENVELOPE =
            SchemaBuilder.struct().field("before", ROW).field("after", ROW).field("source", SOURCE).build();

    private static SchemaAndValue roundTrip(Format format, Schema schema, Object value) throws IOException {
        try (TempFile file = TempFile.create()) {
            format.write(schema, new ArrayDeque<>(List.of(format.encode(schema, value)))::poll,
                    file.output());
            var cursor = format.read(file);
            SchemaAndValue result = cursor.next();
            assertNull(cursor.next());
            return result;
        }
    }

    @Test
    void anEnvelopeWithLogicalTypesSurvivesEveryCodec() throws IOException {
        Struct row = new Struct(ROW).put("id", (short) 7).put("price", new BigDecimal("-12.50"))
                .put("day", new java.util.Date(86_400_000)).put("time", new java.util.Date(5))
                .put("created", new java.util.Date(123)).put("blob", new byte[]{1, -1})
                .put("tags", Arrays.asList("a", null)).put("sizes", Map.of("x", 1.5));
        Struct envelope =
                new Struct(ENVELOPE).put("after", row).put("source", new Struct(SOURCE).put("db", "shop"));

        List<Format> formats = new ArrayList<>();
        Stream.of("null", "deflate", "snappy", "bzip2", "zstandard").map(AvroFormat::new)
                .forEach(formats::add);
        Stream.of("none", "snappy", "gzip", "zstd").map(ParquetFormat::new).forEach(formats::add);

        Json json = new Json("NUMERIC");
        for (Format format : formats) {
            SchemaAndValue read = roundTrip(format, ENVELOPE, envelope);
            assertEquals(json.text(ENVELOPE, envelope), json.text(read.schema(), read.value()));
            assertEquals(row.get("created"), ((Struct) read.value()).getStruct("after").get("created"));
        }
    }

    @Test
    void delimitedRecordsSurviveGzipAndLongSeparators() throws IOException {
        assertEquals(Map.of("a", "1\n2"),
                roundTrip(DelimitedFormat.json("BASE64").gzip(9), null, Map.of("a", "1\n2")).value());
        byte[] bytes = {'#', '\n', -1};
        assertArrayEquals(bytes,
                (byte[]) roundTrip(DelimitedFormat.bytes(".bin", "##"), null, bytes).value());
    }

    @Test
    void whatParquetCannotHoldIsRejectedOnArrival() {
        Format format = new ParquetFormat("none");
        Schema empty = SchemaBuilder.struct().build();
        Schema price = SchemaBuilder.struct().field("price", Decimal.schema(2)).build();
        SchemaBuilder recursive = SchemaBuilder.struct().optional();
        recursive.field("next", recursive);

        assertThrows(DataException.class, () -> format.encode(null, Map.of()));
        assertThrows(DataException.class, () -> format.encode(Schema.STRING_SCHEMA, "text"));
        assertThrows(DataException.class, () -> format.encode(empty, new Struct(empty)));
        assertThrows(DataException.class, () -> format.encode(recursive, new Struct(recursive)));
        assertThrows(DataException.class,
                () -> format.encode(price, new Struct(price).put("price", new BigDecimal("1e999999999"))));
    }
}
