package io.riparium.connect.converters;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HandWrittenSchemasTest {
    private static final String[] USE_LATEST = {"auto.register.schemas=false", "use.latest.version=true"};
    private final FakeRegistry registry = new FakeRegistry();

    @AfterEach
    void stopRegistry() {
        registry.close();
    }

    private static byte[] hex(int id, String payload) {
        return FakeRegistry.frame(id, HexFormat.of().parseHex(payload));
    }

    private static byte[] json(int id, String payload) {
        return FakeRegistry.frame(id, Utils.utf8(payload.replace('\'', '"')));
    }

    @Test
    void avroIsFittedToTheLatestSchemaByFieldName() {
        registry.add("State", "AVRO", "{'type':'enum','name':'State','symbols':['NEW','PAID']}");
        int id = registry.add("t-value", "AVRO",
                "{'type':'record','name':'Order','fields':[{'name':'state','type':'State'},"
                        + "{'name':'id','type':['null','long']},{'name':'note','type':'string',"
                        + "'default':'x'}]}",
                "State");
        Schema schema =
                SchemaBuilder.struct().field("id", Schema.INT32_SCHEMA)
                        .field("state", Schema.OPTIONAL_STRING_SCHEMA).build();
        Converter converter = registry.configure(new AvroConverter(), USE_LATEST);

        assertArrayEquals(hex(id, "02020e0278"),
                converter.fromConnectData("t", schema, new Struct(schema).put("id", 7).put("state", "PAID")));
        assertThrows(DataException.class,
                () -> converter.fromConnectData("t", schema, new Struct(schema).put("id", 7)));
    }

    @Test
    void aDecimalIsNotWrittenUnderAnotherScale() {
        int id = registry.add("other", "AVRO",
                "{'type':'bytes','logicalType':'decimal','precision':9,'scale':2}");
        Converter converter =
                registry.configure(new AvroConverter(), "auto.register.schemas=false", "use.schema.id=" + id);
        assertArrayEquals(hex(id, "0f"),
                converter.fromConnectData("t", Decimal.schema(2), new BigDecimal("0.15")));
        assertThrows(DataException.class,
                () -> converter.fromConnectData("t", Decimal.schema(1), new BigDecimal("1.5")));
    }

    @Test
    void hostileAvroExhaustsNeitherHeapNorStack() {
        Converter converter = registry.configure(new AvroConverter());
        for (String schema : List.of("{'type':'array','items':'int'}", "{'type':'array','items':'null'}",
                "{'type':'map','values':'int'}",
                "{'type':'record','name':'R','fields':[{'name':'r','type':'R'}]}")) {
            assertThrows(DataException.class,
                    () -> converter.toConnectData("t",
                            hex(registry.add("s", "AVRO", schema), "808080800f0000")));
        }
    }

    @Test
    void jsonWithoutAFixedTypeBecomesText() {
        registry.add("count.json", "JSON", "{'type':'integer','minimum':0}");
        int id = registry.add("t-value", "JSON",
                "{'$schema':'https://json-schema.org/draft/2020-12/schema','required':['n'],'properties':{"
                        + "'n':{'$ref':'count.json'},'next':{'$ref':'#'},'any':{'type':['string','number']},"
                        + "'state':{'enum':['a',null]}}}",
                "count.json");

        Converter converter = registry.configure(new JsonSchemaConverter());
        assertEquals("Struct{n=-1,next={\"n\":2},any=\"x\",state=a}",
                converter.toConnectData("t", json(id, "{'n':-1,'next':{'n':2},'any':'x','state':'a'}"))
                        .value().toString());
        for (String bad : List.of("{}", "{'n':'1'}", "{'n':1.5}", "{'n':1e999999999}", "{'n':1} 2")) {
            assertThrows(DataException.class, () -> converter.toConnectData("t", json(id, bad)));
        }

        Converter strict = registry.configure(new JsonSchemaConverter(), "json.fail.invalid.schema=true");
        assertEquals("Struct{n=1}", strict.toConnectData("t", json(id, "{'n':1}")).value().toString());
        assertThrows(DataException.class, () -> strict.toConnectData("t", json(id, "{'n':-1}")));
    }

    @Test
    void validationFetchesNoUrlThatASchemaNames() {
        int id = registry.add("t-value", "JSON", "{'$ref':'" + registry.url() + "/schemas/ids/1'}");
        Converter strict = registry.configure(new JsonSchemaConverter(), "json.fail.invalid.schema=true");
        assertThrows(DataException.class, () -> strict.toConnectData("t", json(id, "1")));
        assertEquals(2, registry.requests.get()); // The schema and its versions.
    }

    @Test
    void protobufIndexesSelectARecursiveMessage() throws IOException {
        FileDescriptorProto file = TextFormat.parse(
                """
                        syntax: "proto3" dependency: "google/protobuf/wrappers.proto"
                        message_type { name: "First" }
                        message_type {
                          name: "Node"
                          field { name: "id" number: 1 type: TYPE_UINT32 }
                          field { name: "next" number: 2 type: TYPE_MESSAGE type_name: ".Node" }
                          field { name: "note" number: 3 type: TYPE_MESSAGE type_name: ".google.protobuf.StringValue" }
                        }""",
                FileDescriptorProto.class);

        int id = registry.add("t-value", "PROTOBUF", Base64.getEncoder().encodeToString(file.toByteArray()));
        byte[] record = hex(id, "0202" + "08ffffffff0f" + "120412020801" + "1a030a0178");
        Converter converter = registry.configure(new ProtobufConverter(), USE_LATEST);

        SchemaAndValue read = converter.toConnectData("t", record);
        assertEquals("Struct{id=4294967295,next=Struct{id=0,next=Struct{id=1}},note=x}",
                read.value().toString());
        assertArrayEquals(record, converter.fromConnectData("t", read.schema(), read.value()));

        assertTrue(assertThrows(DataException.class,
                () -> registry.configure(new AvroConverter()).toConnectData("t", record))
                .getCause().getMessage().contains("Use the converter for PROTOBUF"));
    }

    @Test
    void protobufIndexesNeverSelectAMapEntry() throws IOException {
        FileDescriptorProto file = TextFormat.parse(
                """
                        syntax: "proto3"
                        message_type {
                          name: "Loan"
                          field { name: "notes" number: 1 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: ".Loan.NotesEntry" }
                          nested_type {
                            name: "NotesEntry" options { map_entry: true }
                            field { name: "key" number: 1 type: TYPE_STRING }
                            field { name: "value" number: 2 type: TYPE_STRING }
                          }
                          nested_type { name: "Granted" field { name: "by" number: 1 type: TYPE_STRING } }
                        }""",
                FileDescriptorProto.class);

        int id = registry.add("t-value", "PROTOBUF", Base64.getEncoder().encodeToString(file.toByteArray()));
        Converter converter = registry.configure(new ProtobufConverter());
        for (String indexes : new String[]{"040002", "040000"}) { // With and without the entry.
            assertEquals("Struct{by=x}",
                    converter.toConnectData("t", hex(id, indexes + "0a0178")).value().toString());
        }
    }
}
