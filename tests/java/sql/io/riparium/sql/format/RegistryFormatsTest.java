package io.riparium.sql.format;

import static io.riparium.sql.format.Samples.assertRefused;
import static io.riparium.sql.format.Samples.bytes;
import static io.riparium.sql.format.Samples.columns;
import static io.riparium.sql.format.Samples.spec;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.riparium.connect.converters.FakeRegistry;
import io.riparium.sql.topology.SqlDriver;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.Row;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RegistryFormatsTest {
    private final FakeRegistry registry = new FakeRegistry();
    private final SerdeFactory serdes =
            new SerdeFactory(Map.of("ksql.schema.registry.url", registry.url(),
                    "ksql.schema.registry.max.retries", "0"));

    @AfterEach
    void stopRegistry() {
        registry.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"AVRO", "PROTOBUF", "JSON_SR", "PROTOBUF WRAPPER"})
    void everyTypeSurvivesWithOneSchema(String format) {
        Serde<Row> serde = serdes.serde(spec(format), Samples.ALL_TYPES, false);
        assertEquals(0, registry.requests.get());
        assertEquals(List.of(), serdes.registeredColumns("t", false, spec(format)));

        serdes.register("t", false, spec(format), Samples.ALL_TYPES, true);
        if (format.startsWith("PROTOBUF")) {
            // A Protobuf map has no place for a decimal's scale.
            assertRefused("DECIMAL(precision, scale)",
                    () -> serdes.registeredColumns("t", false, spec(format)));
        } else {
            assertEquals(Samples.ALL_TYPES, serdes.registeredColumns("t", false, spec(format)));
        }

        byte[] record = serde.serializer().serialize("t", Samples.ALL_VALUES);
        assertEquals(Samples.ALL_VALUES, serde.deserializer().deserialize("t", record));
        assertEquals(1, registry.schemas.stream().map(schema -> schema.get("schema")).distinct().count());

        Samples.readDamaged(serde, record, 5);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AVRO key     | k STRING            | ["a"]       | 0x0261     | rowkey STRING
            AVRO key     | k DATE              | [1]         | 0x02       | rowkey DATE
            AVRO key     | a INT, b INT        | [1,null]    | 0x020200   | rowkey STRUCT<a INT, b INT>
            AVRO key     | k STRUCT<k INT>     | [{"k":1}]   | 0x0202     | rowkey STRUCT<k INT>
            AVRO bare    | v ARRAY<INT>        | [[null]]    | 0x020000   | rowval ARRAY<INT>
            PROTOBUF key | k INT               | [1]         | 0x000801   | k INT
            PROTOBUF     | a INT, b STRING     | [null,null] | 0x00       | a INT, b STRING
            PROTOBUF WRAPPER | a INT, b STRING | [0,null]    | 0x000a00   | a INT, b STRING
            JSON_SR key  | k BIGINT            | [1]         | 1          | rowkey BIGINT
            JSON_SR key  | k TIMESTAMP         | [1]         | 1          | rowkey TIMESTAMP
            JSON_SR      | a INT               | [null]      | {"A":null} | a INT
            """)
    void singleColumnsAreBareOrWrapped(String format, String columns, String row, String payload,
            String inferred) {
        boolean key = format.contains("key");
        serdes.register("t", key, spec(format), columns(columns), false);

        assertStored(format, columns, row, FakeRegistry.frame(1, bytes(payload)));
        assertEquals(columns(inferred), serdes.registeredColumns("t", key, spec(format)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            AVRO    | 'float'                                          | DOUBLE       | 0.5       | 0x0000003f
            AVRO    | ['long','null']                                  | BIGINT       | null      | 0x02
            AVRO    | {'type':'enum','name':'E','symbols':['X','Y']}   | STRING       | "Y"       | 0x02
            AVRO    | {'type':'fixed','name':'F','size':2}             | BYTES        | "AP8="    | 0x00ff
            AVRO    | {'type':'long','logicalType':'timestamp-millis'} | TIMESTAMP    | 1         | 0x02
            AVRO    | {'type':'long','logicalType':'timestamp-micros'} | BIGINT       | 1         | 0x02
            AVRO    | {'type':'bytes','logicalType':'decimal','precision':4,'scale':2} | DECIMAL(4,2) | 1.00 | 0x0264
            AVRO    | ['int','string']        | STRUCT<`INT` INT, `STRING` STRING>    | {"int":1} | 0x0002
            AVRO    | ['null','R']                                     | STRING       | null      | 0x00
            JSON_SR | {'type':'string'}                                | STRING       | null      | {}
            JSON_SR | {'type':'integer'}                               | BIGINT       | 1         | {"myField":1}
            JSON_SR | {'type':'string','connect.type':'int32'}         | STRING       | "x"       | {"myField":"x"}
            JSON_SR | {'type':'object'}                                | STRING       | {"x":1}   | {"myField":{"x":1}}
            JSON_SR | {'type':['string','number']}                     | STRING       | "x"       | {"myField":"x"}
            """)
    void aHandWrittenSchemaIsKept(String format, String fieldSchema, String type, String value,
            String payload) {
        int id = addSchema(format, fieldSchema);
        assertEquals(columns("myfield " + type), serdes.registeredColumns("t", false, spec(format)));

        serdes.register("t", false, spec(format), columns("myfield " + type), false);
        assertStored(format, "myfield " + type, "[" + value + "]", FakeRegistry.frame(id, bytes(payload)));
        assertEquals(1, registry.schemas.size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            AVRO    | 'int'                                      | myfield INT       | [null]       | does not allow NULL
            AVRO    | 'int'                                      | myfield BIGINT    | [3000000000] | to INTEGER
            AVRO    | 'int'                                      | other INT         | [1]          | no field OTHER
            AVRO    | 'long'                                     | myfield TIMESTAMP | [1]          | to BIGINT
            AVRO    | {'type':'enum','name':'E','symbols':['X']} | myfield STRING    | ["Z"]        | Z
            JSON_SR | {'type':'integer','minimum':0}             | myfield INT       | [-1]         | minimum
            """)
    void aRowMustFitAHandWrittenSchema(String format, String fieldSchema, String columns, String row,
            String message) {
        addSchema(format, fieldSchema);
        assertRefused(message,
                () -> serde(format, columns).serializer().serialize("t", Samples.row(columns, row)));
    }

    @Test
    void protobufKeepsTheTypesOfColumnsThatAreNotMaps() {
        List<Column> columns = Samples.ALL_TYPES.subList(0, 11);
        serdes.register("t", false, spec("PROTOBUF"), columns, true);
        assertEquals(columns, serdes.registeredColumns("t", false, spec("PROTOBUF")));
    }

    @Test
    void aFloatIsWidenedExactlyExceptForQueriesOfTheFirstRelease() {
        byte[] record = FakeRegistry.frame(addSchema("AVRO", "'float'"), bytes("0xcdcccc3d"));
        Serde<Row> rounding = serdes.roundingFloats().serde(spec("AVRO"), columns("myfield DOUBLE"), false);

        assertEquals(new Row((double) 0.1f),
                serde("AVRO", "myfield DOUBLE").deserializer().deserialize("t", record));
        assertEquals(new Row(0.1), rounding.deserializer().deserialize("t", record));
    }

    @Test
    void aKeyColumnMayBeTheFieldOfARecord() {
        registry.add("t-key", "AVRO", "{'type':'record','name':'Key','fields':[{'name':'id','type':'int'}]}");
        assertStored("AVRO key", "id BIGINT", "[1]", bytes("0x000000000102"));
    }

    @Test
    void aNewColumnAddsAVersionAndIsNullInOldRecords() {
        byte[] old = serde("AVRO", "a INT").serializer().serialize("t", new Row(1));
        assertStored("AVRO", "a INT, b INT", "[1,2]", bytes("0x000000000202020204"));
        assertEquals(new Row(1, null), serde("AVRO", "a INT, b INT").deserializer().deserialize("t", old));
    }

    @ParameterizedTest
    @ValueSource(ints = {503, 429, 401, 403, 302})
    void anOutageIsNotAnUnreadableRecord(int status) {
        byte[] record = FakeRegistry.frame(addSchema("AVRO", "'int'"), bytes("0x02"));
        Serde<Row> serde = serde("AVRO", "myfield INT");

        registry.outageStatus = status;
        registry.outages.set(3);
        assertThrows(RegistryUnavailableException.class, () -> serde.deserializer().deserialize("t", record));
        assertThrows(RegistryUnavailableException.class, () -> serde.serializer().serialize("t", new Row(1)));
        assertEquals("0x000000000102", new RecordPrinter(serdes, "t", false).print(record).text());

        assertArrayEquals(record,
                serde.serializer().serialize("t", serde.deserializer().deserialize("t", record)));
    }

    @Test
    void withoutARegistryStatementsFailAndQueriesWait() {
        assertRefused("needs a schema registry",
                () -> Samples.NO_REGISTRY.registeredColumns("t", false, spec("AVRO")));
        Serde<Row> serde = Samples.NO_REGISTRY.serde(spec("AVRO"), columns("a INT"), false);
        assertThrows(RegistryUnavailableException.class,
                () -> serde.deserializer().deserialize("t", bytes("0x000000000102")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            'int'                                             | {"a":1}                | magic byte
            'int'                                             | 0x000000000902         | 404
            'string'                                          | 0x0000000001808080800f | AVRO
            {'type':'fixed','name':'F','size':2000000000}     | 0x000000000100         | AVRO
            {'type':'array','items':'null'}                   | 0x000000000180808002   | too many values
            'R'                                               | 0x0000000001           | nested too deeply
            """)
    void hostileAvroIsUnreadable(String fieldSchema, String record, String message) {
        addSchema("AVRO", fieldSchema);
        assertRefused(message,
                () -> serde("AVRO", "myfield STRING").deserializer().deserialize("t", bytes(record)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"AVRO", "PROTOBUF", "JSON_SR"})
    void theFormatIsDetected(String format) {
        byte[] record = serde(format, "a INT").serializer().serialize("t", new Row(7));
        assertEquals(new RecordPrinter.Text(format, "{\"A\":7}"),
                new RecordPrinter(serdes, "t", false).print(record));

        for (byte[] value : new byte[][]{record, null}) {
            assertEquals(
                    "CREATE STREAM T (\n  A INTEGER\n) WITH (KAFKA_TOPIC = 't', VALUE_FORMAT = '" + format
                            + "');",
                    StreamInference
                            .infer("t", List.of(new ConsumerRecord<>("t", 0, 0, null, value)), Set.of(),
                                    serdes)
                            .statement());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PROTOBUF_NOSR          | [150,"a"] | 0x089601120161
            PROTOBUF_NOSR          | [0,""]    | 0x
            PROTOBUF_NOSR OPTIONAL | [0,null]  | 0x0800
            PROTOBUF_NOSR WRAPPER  | [null,"a"] | 0x12030a0161
            """)
    void plainProtobufNumbersItsFieldsByPosition(String format, String row, String record) {
        assertStored(format, "a INT, b STRING", row, bytes(record));
        assertEquals(0, registry.requests.get());
    }

    @Test
    void everyTypeSurvivesInPlainProtobuf() {
        Serde<Row> serde = Samples.NO_REGISTRY.serde(spec("PROTOBUF_NOSR"), Samples.ALL_TYPES, false);
        byte[] record = serde.serializer().serialize("t", Samples.ALL_VALUES);
        assertEquals(Samples.ALL_VALUES, serde.deserializer().deserialize("t", record));
        Samples.readDamaged(serde, record, 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"OPTIONAL", "WRAPPER"})
    void aResultKeepsItsSourcesRepresentationOfNull(String representation) {
        try (SqlDriver sql = new SqlDriver()) {
            sql.execute(
                    "CREATE STREAM s (a INT, b INT) WITH (KAFKA_TOPIC='s', PARTITIONS=1, "
                            + "VALUE_FORMAT='PROTOBUF_NOSR', "
                            + "VALUE_PROTOBUF_NULLABLE_REPRESENTATION='" + representation + "');");
            sql.execute("CREATE STREAM copy AS SELECT * FROM s;");
            sql.execute("CREATE STREAM converted WITH (VALUE_FORMAT='JSON') AS SELECT * FROM copy;");
            sql.execute("INSERT INTO s (b) VALUES (0);");

            assertEquals(List.of(new Row(null, 0)), sql.pull("SELECT * FROM converted;"));
        }
    }

    @Test
    void emptyMessagesCannotFillTheHeap() {
        String fields =
                IntStream.range(0, 2000).mapToObj(i -> "f" + i + " INT").collect(Collectors.joining(","));
        Serde<Row> serde = serde("PROTOBUF_NOSR", "a ARRAY<STRUCT<" + fields + ">>");
        assertRefused("too many values",
                () -> serde.deserializer().deserialize("t", bytes("0x" + "0a00".repeat(400_000))));
    }

    @Test
    void aSchemaIdChoosesTheColumnsAndWritesEveryRow() {
        int id = registry.add("other", "AVRO",
                "{'type':'record','name':'R','fields':[{'name':'ts','type':'int'},"
                        + "{'name':'title','type':'string','default':'x'}]}");
        FormatSpec spec = new FormatSpec(Format.AVRO, null, null, null, id, null);
        assertEquals(columns("`ts` INT, `title` STRING"), serdes.registeredColumns("t", false, spec));

        serdes.register("t", false, spec, columns("ts INT"), true);
        assertEquals(columns("ts INT, title STRING"), serdes.registeredColumns("t", false, spec("AVRO")));

        addSchema("AVRO", "'long'");
        Serde<Row> serde = serdes.serde(spec, columns("ts INT"), false);
        assertArrayEquals(FakeRegistry.frame(id, bytes("0x020278")),
                serde.serializer().serialize("t", new Row(1)));
        assertRefused("NULL", () -> serde.serializer().serialize("t", new Row((Object) null)));

        assertRefused("has the type AVRO",
                () -> serdes.registeredColumns("t", false, spec.withFormat(Format.JSON_SR)));
        assertRefused("not found",
                () -> serdes.registeredColumns("t", false,
                        new FormatSpec(Format.AVRO, null, null, null, 99, null)));
    }

    private int addSchema(String format, String field) {
        return format.equals("JSON_SR")
                ? registry.add("t-value", "JSON", "{'properties':{'myField':" + field + "}}")
                : registry.add("t-value", "AVRO",
                        "{'type':'record','name':'R','fields':[{'name':'myField','type':" + field + "}]}");
    }

    private Serde<Row> serde(String format, String columns) {
        return serdes.serde(spec(format), columns(columns), format.contains("key"));
    }

    private void assertStored(String format, String columns, String row, byte[] record) {
        assertArrayEquals(record,
                serde(format, columns).serializer().serialize("t", Samples.row(columns, row)));
        assertEquals(Samples.row(columns, row),
                serde(format, columns).deserializer().deserialize("t", record));
    }
}
