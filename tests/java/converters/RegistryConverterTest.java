package io.riparium.connect.converters;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class RegistryConverterTest {
    private static final Schema ITEM =
            SchemaBuilder.struct().name("shop.Item").field("sku", Schema.STRING_SCHEMA).build();
    private static final Struct PEN = new Struct(ITEM).put("sku", "pen");
    private final FakeRegistry registry = new FakeRegistry();

    static Stream<Converter> converters() {
        return Stream.of(new AvroConverter(), new JsonSchemaConverter(), new ProtobufConverter());
    }

    @AfterEach
    void stopRegistry() {
        registry.close();
    }

    private static List<SchemaAndValue> samples() {
        return List.of(new SchemaAndValue(Schema.INT8_SCHEMA, (byte) -8),
                new SchemaAndValue(Schema.INT16_SCHEMA, (short) 300),
                new SchemaAndValue(Schema.OPTIONAL_INT32_SCHEMA, 0),
                new SchemaAndValue(Schema.INT64_SCHEMA, Long.MIN_VALUE),
                new SchemaAndValue(Schema.FLOAT32_SCHEMA, 0.1f),
                new SchemaAndValue(Schema.FLOAT64_SCHEMA, Double.NaN),
                new SchemaAndValue(Schema.BOOLEAN_SCHEMA, true),
                new SchemaAndValue(Schema.STRING_SCHEMA, "Vi\u1ec7t"),
                new SchemaAndValue(Schema.OPTIONAL_STRING_SCHEMA, null),
                new SchemaAndValue(Schema.BYTES_SCHEMA, ByteBuffer.wrap(new byte[]{0, -1})),
                new SchemaAndValue(SchemaBuilder.string().optional().defaultValue("default").build(), null),
                new SchemaAndValue(Decimal.builder(2).defaultValue(new BigDecimal("1.99")).build(),
                        new BigDecimal("-12345678901234567890.10")),
                new SchemaAndValue(Date.SCHEMA, new java.util.Date(-86_400_000)),
                new SchemaAndValue(Time.SCHEMA, new java.util.Date(3_723_004)),
                new SchemaAndValue(Timestamp.builder().optional().defaultValue(new java.util.Date(0)).build(),
                        new java.util.Date(-1)),
                new SchemaAndValue(SchemaBuilder.int16().defaultValue((short) 1).build(), (short) 2),
                new SchemaAndValue(
                        SchemaBuilder.int64().name("io.debezium.time.MicroTimestamp").version(1).build(), 7L),
                new SchemaAndValue(SchemaBuilder.array(Schema.INT32_SCHEMA).build(), List.of(1, 2)),
                new SchemaAndValue(SchemaBuilder.map(Schema.STRING_SCHEMA, Schema.INT64_SCHEMA).build(),
                        Map.of("a", 1L)),
                new SchemaAndValue(SchemaBuilder.map(Schema.INT32_SCHEMA, Schema.STRING_SCHEMA).build(),
                        Map.of(1, "a")));
    }

    private static Object comparable(Object value) {
        return value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value;
    }

    private static Object roundTrip(Converter converter, Schema schema, Object value) {
        return converter.toConnectData("t", converter.fromConnectData("t", schema, value)).value();
    }

    @ParameterizedTest
    @MethodSource("converters")
    void everyTypeSurvivesAloneAndInAStruct(Converter converter) {
        registry.configure(converter);
        assertAll(samples().stream().map(sample -> () -> {
            assertEquals(sample.value(), comparable(roundTrip(converter, sample.schema(), sample.value())));

            Schema schema =
                    SchemaBuilder.struct().optional().field("x", sample.schema()).field("a", ITEM)
                            .field("b", ITEM).build();
            Struct read = (Struct) roundTrip(converter, schema,
                    new Struct(schema).put("x", sample.value()).put("a", PEN).put("b", PEN));
            assertEquals(sample.value(), comparable(read.getWithoutDefault("x")));
            assertEquals(sample.schema().name(), read.schema().field("x").schema().name());
            assertEquals("pen", read.getStruct("b").get("sku"));
        }));
    }

    @ParameterizedTest
    @MethodSource("converters")
    void schemasAreCachedAndCarryTheirSubjectVersion(Converter converter) {
        registry.configure(converter,
                "value.subject.name.strategy=io.confluent.kafka.serializers.subject.TopicRecordNameStrategy");
        assertEquals(1, ((Struct) roundTrip(converter, ITEM, PEN)).schema().version());
        assertEquals("t-shop.Item", registry.schemas.get(0).get("subject").asText());

        registry.requests.set(0);
        roundTrip(converter, ITEM, PEN);
        assertEquals(0, registry.requests.get());
    }

    @ParameterizedTest
    @MethodSource("converters")
    void withoutAutoRegistrationOnlyARegisteredSchemaIsWritten(Converter converter) {
        registry.configure(converter, "auto.register.schemas=false");
        assertTrue(assertThrows(DataException.class, () -> converter.fromConnectData("t", ITEM, PEN))
                .getCause().getMessage()
                .contains("40403"));
        assertEquals(List.of(), registry.schemas);
        byte[] expected =
                registry.configure(Utils.newInstance(converter.getClass())).fromConnectData("t", ITEM, PEN);
        assertArrayEquals(expected, converter.fromConnectData("t", ITEM, PEN));
    }

    @ParameterizedTest
    @MethodSource("converters")
    void poisonRecordsAreDataErrors(Converter converter) {
        byte[] good = registry.configure(converter).fromConnectData("t", ITEM, PEN);
        byte[] hugeLength = FakeRegistry.frame(1, HexFormat.of().parseHex("80808080" + "0f"));
        for (byte[] bad : List.of(new byte[0], Utils.utf8("plain text"), Arrays.copyOf(good, good.length - 1),
                hugeLength,
                FakeRegistry.frame(9, good))) {
            assertThrows(DataException.class, () -> converter.toConnectData("t", bad));
        }
    }

    @Test
    void invalidNamesAreScrubbed() {
        Schema schema =
                SchemaBuilder.struct().name("my-db.Value").field("unit-price", Schema.INT32_SCHEMA).build();
        for (Converter converter : List.of(new AvroConverter(), new ProtobufConverter())) {
            registry.configure(converter, "scrub.invalid.names=true");
            assertEquals("Struct{unit_price=3}",
                    roundTrip(converter, schema, new Struct(schema).put("unit-price", 3)).toString());
        }

        assertEquals("my_db",
                new org.apache.avro.Schema.Parser().parse(registry.schemas.get(0).get("schema").asText())
                        .getNamespace());
    }

    @Test
    void anOutageIsRetriedAndItsErrorHidesThePassword() {
        String urls = "http://127.0.0.1:1," + registry.url().replace("//", "//ann:secret@");
        Converter converter =
                registry.configure(new AvroConverter(), "schema.registry.url=" + urls, "max.retries=1");
        registry.outages.set(3);
        assertFalse(Utils
                .stackTrace(assertThrows(RetriableException.class,
                        () -> converter.fromConnectData("t", ITEM, PEN)))
                .contains("secret"));
        assertNotNull(converter.fromConnectData("t", ITEM, PEN));
        assertEquals("Basic YW5uOnNlY3JldA==", registry.authorization);
    }

    @Test
    void theWorkersCredentialsGoOnlyToItsOwnRegistry() {
        Map<String, String> environment =
                Map.of("SCHEMA_REGISTRY_URL", "http://own", "SCHEMA_REGISTRY_USER_INFO", "ann:secret");
        RegistryConfig own = new RegistryConfig(RegistryConfig.definition(), Map.of(), environment);
        assertEquals(Optional.of("Basic YW5uOnNlY3JldA=="), own.authorization(own.urls().get(0)));
        RegistryConfig other = new RegistryConfig(RegistryConfig.definition(),
                Map.of("schema.registry.url", "http://own,http://other"), environment);
        assertEquals(Optional.empty(), other.authorization(other.urls().get(1)));
        assertThrows(ConfigException.class,
                () -> new RegistryConfig(RegistryConfig.definition(), Map.of(), Map.of()));
    }

    @ParameterizedTest
    @CsvSource({"-1,1", "5,1", "0,2"})
    void theLatestSchemaIsReadAgainAfterItsTtl(int seconds, int expectedId) throws InterruptedException {
        Converter converter = registry.configure(new AvroConverter(), "auto.register.schemas=false",
                "use.latest.version=true",
                "latest.cache.ttl.sec=" + seconds);
        registry.add("t-value", "AVRO", "'string'");
        converter.fromConnectData("t", Schema.STRING_SCHEMA, "a");

        registry.add("t-value", "AVRO", "'string'");
        Thread.sleep(10);
        assertEquals(expectedId,
                ByteBuffer.wrap(converter.fromConnectData("t", Schema.STRING_SCHEMA, "a")).getInt(1));
    }

    @ParameterizedTest
    @CsvSource({"true,", "false,none"})
    void avroWritesNullOrTheDefault(boolean ignoresDefault, String expected) {
        Schema schema = SchemaBuilder.struct()
                .field("x", SchemaBuilder.string().optional().defaultValue("none").build()).build();
        Converter converter =
                registry.configure(new AvroConverter(), "ignore.default.for.nullables=" + ignoresDefault);
        assertEquals(expected,
                ((Struct) roundTrip(converter, schema, new Struct(schema))).getWithoutDefault("x"));
    }

    @ParameterizedTest
    @CsvSource({"true,shop.A", "false,A"})
    void enhancedAvroSupportNamesAUnionsMembersInFull(boolean isEnhanced, String expected) {
        int id = registry.add("t-value", "AVRO", "['int',{'type':'record','name':'shop.A','fields':[]}]");
        Converter converter =
                registry.configure(new AvroConverter(), "enhanced.avro.schema.support=" + isEnhanced);
        assertNotNull(
                converter.toConnectData("t", FakeRegistry.frame(id, new byte[2])).schema().field(expected));
    }

    @Test
    void aKeyHasItsOwnSubjectNameStrategy() {
        Converter converter = new AvroConverter();
        converter.configure(
                Map.of("schema.registry.url", registry.url(), "key.subject.name.strategy",
                        "RecordNameStrategy"),
                true);
        converter.fromConnectData("t", ITEM, PEN);
        assertEquals("shop.Item", registry.schemas.get(0).get("subject").asText());
    }

    @ParameterizedTest
    @CsvSource({"URL,YTpi", "USER_INFO,Yzpk"})
    void theCredentialsSourceSelectsTheLogin(String source, String expected) {
        registry.configure(new AvroConverter(),
                "schema.registry.url=" + registry.url().replace("//", "//a:b@"),
                "basic.auth.user.info=c:d", "basic.auth.credentials.source=" + source)
                .fromConnectData("t", ITEM, PEN);
        assertEquals("Basic " + expected, registry.authorization);
    }
}
