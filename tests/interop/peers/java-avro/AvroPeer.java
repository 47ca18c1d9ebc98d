// Apache Avro's side of avro_slow_test.py. Each line of input is one command, and its words are separated by
// tabs.

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.*;
import java.math.*;
import java.nio.ByteBuffer;
import java.time.*;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.*;
import org.apache.avro.*;
import org.apache.avro.generic.*;
import org.apache.avro.io.*;

public class AvroPeer {
    /**
     * A value for Avro's writer, and the JSON that is expected for it, with a name for every union branch.
     */
    record Value(Object datum, Object json) {
        Value(Object both) { this(both, both); }
    }

    static final HexFormat HEX = HexFormat.of();
    static final ObjectMapper JSON = new ObjectMapper();
    static Random random;

    public static void main(String[] args) throws IOException {
        random = new Random(Long.parseLong(args[0]));
        var in = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
        var out = new PrintStream(System.out, false, "UTF-8");

        for (String line; (line = in.readLine()) != null;) {
            try {
                out.println(run(line.split("\t", -1)));
            } catch (RuntimeException | IOException e) {
                out.println("error\t" + e.toString().replace('\n', ' '));
            }
        }
        out.flush();
    }

    static String run(String[] words) throws IOException {
        Schema schema = new Schema.Parser().parse(words[1]);
        switch (words[0]) {
            case "print" :
                return schema + "\t"
                        + Long.toUnsignedString(SchemaNormalization.parsingFingerprint64(schema));
            case "compare" :
                Schema other = new Schema.Parser().parse(words[2]);
                return reads(schema, other) + "\t" + reads(other, schema);
            case "write" :
                Value value = generate(schema, 0);
                var bytes = new ByteArrayOutputStream();
                new GenericDatumWriter<>(schema).write(value.datum,
                        EncoderFactory.get().directBinaryEncoder(bytes, null));
                return HEX.formatHex(bytes.toByteArray()) + "\t" + JSON.writeValueAsString(value.json);
            default :
                var decoder = DecoderFactory.get().binaryDecoder(HEX.parseHex(words[2]), null);
                new GenericDatumReader<>(schema, schema, GenericData.get().setFastReaderEnabled(false))
                        .read(null, decoder);
                return decoder.isEnd() ? "complete" : "trailing bytes";
        }
    }

    static boolean reads(Schema reader, Schema writer) {
        try {
            return SchemaCompatibility.checkReaderWriterCompatibility(reader, writer).getResult()
                    .getIncompatibilities()
                    .isEmpty();
        } catch (AvroRuntimeException ambiguousAlias) {
            return false;
        }
    }

    static Value generate(Schema schema, int depth) {
        if (schema.getLogicalType() != null) return generateLogical(schema, schema.getLogicalType());

        return switch (schema.getType()) {
            case NULL -> new Value(null);
            case BOOLEAN -> new Value(random.nextBoolean());
            case INT -> new Value(random.nextInt() >> random.nextInt(32));
            case LONG -> new Value(random.nextLong() >> random.nextInt(64));
            case FLOAT -> new Value(pick(List.of(Float.NaN, -0f, random.nextInt(99_999) / 100f)));
            case DOUBLE ->
                new Value(pick(List.of(Double.NEGATIVE_INFINITY, 7d, random.nextGaussian() * 1e200)));
            case STRING ->
                new Value(pick(List.of("", "A", "NaN", "0x00", "2026-01-01", "\"\\\n\u1ec7\ud83d\ude00")));
            case ENUM -> {
                String symbol = pick(schema.getEnumSymbols());
                yield new Value(new GenericData.EnumSymbol(schema, symbol), symbol);
            }
            case BYTES, FIXED -> {
                boolean fixed = schema.getType() == Schema.Type.FIXED;
                byte[] bytes = new byte[fixed ? schema.getFixedSize() : 1 + random.nextInt(9)];
                random.nextBytes(bytes);
                bytes[0] = -1; // It is never text.
                yield new Value(fixed ? new GenericData.Fixed(schema, bytes) : ByteBuffer.wrap(bytes),
                        "0x" + HEX.formatHex(bytes));
            }
            case UNION -> {
                if (depth > 6 && schema.isNullable()) yield new Value(null);

                Schema branch = pick(schema.getTypes());
                Value value = generate(branch, depth + 1);
                yield value.datum == null ? value
                        : new Value(value.datum, Map.of(branch.getFullName(), value.json));
            }
            default -> generateContainer(schema, depth + 1);
        };
    }

    static Value generateContainer(Schema schema, int depth) {
        Map<String, Object> data = new LinkedHashMap<>(), json = new LinkedHashMap<>();
        if (schema.getType() == Schema.Type.RECORD) {
            var record = new GenericData.Record(schema);
            for (Schema.Field field : schema.getFields()) {
                Value value = generate(field.schema(), depth);
                record.put(field.pos(), value.datum);
                json.put(field.name(), value.json);
            }
            return new Value(record, json);
        }

        boolean map = schema.getType() == Schema.Type.MAP;
        for (int i = random.nextInt(3); i > 0; --i) {
            Value value = generate(map ? schema.getValueType() : schema.getElementType(), depth);
            data.put("_" + i, value.datum);
            json.put("_" + i, value.json);
        }

        return map ? new Value(data, json) : new Value(data.values(), json.values());
    }

    static Value generateLogical(Schema schema, LogicalType type) {
        boolean fixed = schema.getType() == Schema.Type.FIXED;
        String name = type.getName();

        if (type instanceof LogicalTypes.Decimal decimal) {
            var number = new BigDecimal(new BigInteger(random.nextInt(3 * decimal.getPrecision()), random),
                    decimal.getScale());
            if (random.nextBoolean()) number = number.negate();
            var conversion = new Conversions.DecimalConversion();
            return new Value(fixed ? conversion.toFixed(number, schema, type)
                    : conversion.toBytes(number, schema, type), number);
        }

        if (name.equals("uuid")) {
            var id = new UUID(random.nextLong(), random.nextLong());
            return new Value(
                    fixed ? new Conversions.UUIDConversion().toFixed(id, schema, type) : id.toString(),
                    id.toString());
        }

        if (name.equals("date")) {
            int days = random.nextInt(-700_000, 2_000_000);
            return new Value(days, LocalDate.ofEpochDay(days).toString());
        }

        var unit = ChronoUnit.valueOf(name.substring(name.lastIndexOf('-') + 1).toUpperCase(Locale.ROOT));
        long perSecond = 1_000_000_000 / unit.getDuration().toNanos();
        boolean dated = name.contains("timestamp");
        long value = dated ? random.nextLong() % (9_000_000_000L * perSecond)
                : random.nextLong(86_400 * perSecond);

        String pattern =
                (dated ? "uuuu-MM-dd'T'" : "") + "HH:mm:ss." + "S".repeat((int) Math.log10(perSecond))
                        + (name.startsWith("timestamp") ? "X" : "");
        String text = DateTimeFormatter.ofPattern(pattern)
                .format(Instant.EPOCH.plus(value, unit).atOffset(ZoneOffset.UTC));
        return schema.getType() == Schema.Type.INT ? new Value((int) value, text) : new Value(value, text);
    }

    static <T> T pick(List<T> choices) { return choices.get(random.nextInt(choices.size())); }
}
