package io.riparium.sql.format;

import com.fasterxml.jackson.core.JsonGenerator;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.Types;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;

/** Writes SQL values as JSON. */
enum JsonWriter {
    /** For topics: dates and times are numbers. */
    STORED,
    /** For clients: dates and times are text. */
    DISPLAYED;

    byte[] toBytes(SqlType type, Object value) {
        return Json.generate(out -> write(out, type, value));
    }

    void write(JsonGenerator out, SqlType type, Object value) throws IOException {
        if (value == null) {
            out.writeNull();
        } else if (type instanceof Primitive primitive) {
            writePrimitive(out, primitive, value);
        } else if (type instanceof SqlType.Struct struct) {
            out.writeStartObject();
            for (int i = 0; i < struct.fields().size(); i++) {
                Column field = struct.fields().get(i);
                out.writeFieldName(field.name());
                write(out, field.type(), ((List<?>) value).get(i));
            }
            out.writeEndObject();
        } else if (type instanceof SqlType.ArrayOf array) {
            out.writeStartArray();
            for (Object element : (List<?>) value) {
                write(out, array.element(), element);
            }
            out.writeEndArray();
        } else if (type instanceof SqlType.MapOf map) {
            out.writeStartObject();
            for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
                out.writeFieldName(keyText(map.key(), entry.getKey()));
                write(out, map.value(), entry.getValue());
            }
            out.writeEndObject();
        } else {
            out.writeNumber(((BigDecimal) value).toPlainString());
        }
    }

    private String keyText(SqlType type, Object key) {
        return key != null && Scalars.isScalar(type) ? Scalars.displayText(key)
                : Utils.utf8(toBytes(type, key));
    }

    private void writePrimitive(JsonGenerator out, Primitive type, Object value) throws IOException {
        switch (type) {
            case STRING -> out.writeString((String) value);
            case BOOLEAN -> out.writeBoolean((Boolean) value);
            case INTEGER, BIGINT -> out.writeNumber(((Number) value).longValue());
            case DOUBLE -> out.writeNumber((Double) value);
            default -> {
                if (this == STORED && Types.isTemporal(type)) {
                    out.writeNumber(Scalars.temporalNumber(value));
                } else {
                    out.writeString(Scalars.displayText(value));
                }
            }
        }
    }
}
