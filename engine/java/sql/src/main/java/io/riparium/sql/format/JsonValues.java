package io.riparium.sql.format;

import com.fasterxml.jackson.core.JsonParser;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.Row;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;

/**
 * Values in the REST API. Dates and times are ISO 8601 text in UTC, and are also read from numbers. NaN and
 * the infinities are strings. Any thread. Bad input throws FormatException.
 */
public final class JsonValues {
    private JsonValues() {}

    /** Returns an array with one element for each column. */
    public static String toJson(List<Column> columns, Row row) {
        return Utils.utf8(Json.generate(out -> {
            out.writeStartArray();
            for (int i = 0; i < columns.size(); i++) {
                JsonWriter.DISPLAYED.write(out, columns.get(i).type(), row.get(i));
            }
            out.writeEndArray();
        }));
    }

    /**
     * Returns an object's values by column name. A field names a column in any case, with or without
     * back-ticks.
     */
    public static Map<String, Object> readObject(List<Column> columns, byte[] json) {
        FieldIndex fields = new FieldIndex(columns);
        return Json.parse(json, in -> {
            if (!in.isExpectedStartObjectToken()) {
                throw new FormatException("A row must be a JSON object.");
            }

            Map<String, Object> values = new LinkedHashMap<>();
            ValueBudget budget = new ValueBudget();
            for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
                boolean quoted = name.length() > 2 && name.startsWith("`") && name.endsWith("`");
                int index = fields.find(quoted ? name.substring(1, name.length() - 1) : name);
                if (index < 0) {
                    throw new FormatException(
                            "Unknown column " + name + ". The columns are " + columns + ".");
                }

                in.nextToken();
                values.put(columns.get(index).name(), read(in, columns.get(index), budget));
            }

            return values;
        });
    }

    private static Object read(JsonParser in, Column column, ValueBudget budget) throws IOException {
        try {
            return new JsonReader(column.type()).read(in, budget);
        } catch (FormatException e) {
            throw e.in(column.name());
        }
    }
}
