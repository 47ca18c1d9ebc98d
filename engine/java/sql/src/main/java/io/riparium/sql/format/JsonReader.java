package io.riparium.sql.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.SqlType.Primitive;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * Reads JSON as values of one SQL type, without building a tree. Immutable. A mismatch throws
 * FormatException.
 */
final class JsonReader {
    private final SqlType type;
    /** The readers of a struct's fields, of an array's elements, or of a map's keys and values. */
    private final JsonReader[] members;
    private final FieldIndex fieldIndex;

    JsonReader(SqlType type) {
        this.type = type;

        Stream<SqlType> memberTypes = Stream.empty();
        if (type instanceof SqlType.Struct struct) {
            memberTypes = struct.fields().stream().map(Column::type);
        } else if (type instanceof SqlType.ArrayOf array) {
            memberTypes = Stream.of(array.element());
        } else if (type instanceof SqlType.MapOf map) {
            memberTypes = Stream.of(map.key(), map.value());
        }
        members = memberTypes.map(JsonReader::new).toArray(JsonReader[]::new);

        fieldIndex = type instanceof SqlType.Struct struct ? new FieldIndex(struct.fields()) : null;
    }

    Object read(byte[] text) {
        return Json.parse(text, in -> read(in, new ValueBudget()));
    }

    Object read(JsonParser in, ValueBudget budget) throws IOException {
        JsonToken token = in.currentToken();
        budget.spend(1 + members.length);

        if (token == JsonToken.VALUE_NULL) {
            return null;
        } else if (type == Primitive.STRING) {
            return token.isScalarValue() ? in.getText() : Json.compactText(in);
        } else if (token.isScalarValue()) {
            return scalar(in, token);
        } else if (token == JsonToken.START_OBJECT && type instanceof SqlType.Struct struct) {
            return struct(in, struct.fields(), budget);
        } else if (token == JsonToken.START_OBJECT && type instanceof SqlType.MapOf) {
            return map(in, budget);
        } else if (token == JsonToken.START_ARRAY && type instanceof SqlType.ArrayOf) {
            return array(in, budget);
        }

        throw FormatException.mismatch(token == JsonToken.START_ARRAY ? "an array" : "an object", type);
    }

    private Object scalar(JsonParser in, JsonToken token) throws IOException {
        if (token == JsonToken.VALUE_STRING) {
            return Scalars.parse(type, in.getText());
        } else if (token.isBoolean()) {
            if (type != Primitive.BOOLEAN) {
                throw FormatException.mismatch(in.getText(), type);
            }
            return in.getBooleanValue();
        } else if (type == Primitive.DOUBLE) {
            return in.getDoubleValue();
        } else
            if (token == JsonToken.VALUE_NUMBER_INT
                    && in.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
                        return Scalars.fromLong(type, in.getLongValue());
                    }

        return Scalars.fromDecimal(type, in.getDecimalValue());
    }

    private List<Object> struct(JsonParser in, List<Column> fields, ValueBudget budget) throws IOException {
        Object[] values = new Object[members.length];
        for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
            in.nextToken();

            int index = fieldIndex.find(name);
            if (index < 0 || values[index] != null && !name.equals(fields.get(index).name())) {
                in.skipChildren();
                continue;
            }

            try {
                values[index] = members[index].read(in, budget);
            } catch (FormatException e) {
                throw e.in(fields.get(index).name());
            }
        }

        return Arrays.asList(values);
    }

    private List<Object> array(JsonParser in, ValueBudget budget) throws IOException {
        List<Object> elements = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            elements.add(members[0].read(in, budget));
        }
        return elements;
    }

    private Map<Object, Object> map(JsonParser in, ValueBudget budget) throws IOException {
        Map<Object, Object> entries = new LinkedHashMap<>();
        JsonReader keys = members[0];
        for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
            in.nextToken();
            Object key = Scalars.isScalar(keys.type) ? Scalars.parse(keys.type, name)
                    : keys.read(Utils.utf8(name));
            entries.put(key, members[1].read(in, budget));
        }
        return entries;
    }
}
