package io.riparium.sql.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.SqlType.Primitive;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Finds the SQL type that fits all values seen at one place in JSON documents. Mixed kinds give STRING, which
 * reads any JSON.
 */
final class JsonShape {
    private enum Kind { UNKNOWN, BOOLEAN, EPOCH_MS, INTEGER, DOUBLE, TIMESTAMP, STRING, ARRAY, OBJECT }

    private static final int MAX_FIELDS = 500, MAX_DEPTH = 8;
    /** A nested object with more names than this is taken for a map. */
    private static final int MAX_STRUCT_FIELDS = 50;
    private static final int MAX_SHAPES = 2_000;
    private static final List<Kind> NUMBERS = List.of(Kind.EPOCH_MS, Kind.INTEGER, Kind.DOUBLE);
    private static final Pattern TIME_NAME = Pattern.compile("(?i:time|date|(^|_)(ts|at)$)|[a-z]At$");
    private static final Pattern COLUMN_NAME = Pattern.compile("(?!.*\\$\\{)\\P{Cntrl}{1,128}");

    private final JsonShape root;
    private final int depth;
    private final Map<String, JsonShape> members = new LinkedHashMap<>();
    private Kind kind = Kind.UNKNOWN;
    private int shapes;
    private boolean omitsFields;

    JsonShape() {
        root = this;
        depth = 0;
    }

    private JsonShape(JsonShape parent) {
        root = parent.root;
        depth = parent.depth + 1;
        root.shapes++;
    }

    /** Adds the value at the parser's current token, and returns this. */
    JsonShape add(JsonParser in) throws IOException {
        merge(depth == MAX_DEPTH ? Kind.STRING : kindOf(in));

        if (kind == Kind.ARRAY && in.isExpectedStartArrayToken()) {
            JsonShape elements = member("");
            while (in.nextToken() != JsonToken.END_ARRAY) {
                elements.add(in);
            }
        } else if (kind == Kind.OBJECT && in.isExpectedStartObjectToken()) {
            for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
                in.nextToken();
                addField(name, in);
            }
        }

        in.skipChildren();
        return this;
    }

    boolean omitsFields() {
        return omitsFields;
    }

    /** The name of the field tells a timestamp from another large number. */
    SqlType type(String name) {
        return switch (kind) {
            case UNKNOWN, STRING -> Primitive.STRING;
            case BOOLEAN -> Primitive.BOOLEAN;
            case EPOCH_MS -> TIME_NAME.matcher(name).find() ? Primitive.TIMESTAMP : Primitive.BIGINT;
            case INTEGER -> Primitive.BIGINT;
            case DOUBLE -> Primitive.DOUBLE;
            case TIMESTAMP -> Primitive.TIMESTAMP;
            case ARRAY -> new SqlType.ArrayOf(member("").type(name));
            case OBJECT -> members.isEmpty() || omitsFields && depth > 0
                    ? new SqlType.MapOf(Primitive.STRING, Primitive.STRING)
                    : new SqlType.Struct(FieldIndex.foldNames(
                            members.keySet().stream()
                                    .map(field -> new Column(field, member(field).type(field))).toList()));
        };
    }

    private void addField(String name, JsonParser in) throws IOException {
        boolean hasRoom =
                members.size() < (depth == 0 ? MAX_FIELDS : MAX_STRUCT_FIELDS) && root.shapes < MAX_SHAPES;
        if (members.containsKey(name) || hasRoom && COLUMN_NAME.matcher(name).matches()) {
            member(name).add(in);
        } else {
            omitsFields = true;
            in.skipChildren();
        }
    }

    private JsonShape member(String name) {
        return members.computeIfAbsent(name, absent -> new JsonShape(this));
    }

    private void merge(Kind seen) {
        if (NUMBERS.contains(kind) && NUMBERS.contains(seen)) {
            kind = Collections.max(List.of(kind, seen));
        } else if (seen != Kind.UNKNOWN && seen != kind) {
            kind = kind == Kind.UNKNOWN ? seen : Kind.STRING;
        }
    }

    private static Kind kindOf(JsonParser in) throws IOException {
        return switch (in.currentToken()) {
            case START_OBJECT -> Kind.OBJECT;
            case START_ARRAY -> Kind.ARRAY;
            case VALUE_TRUE, VALUE_FALSE -> Kind.BOOLEAN;
            case VALUE_NUMBER_FLOAT -> Kind.DOUBLE;
            case VALUE_NUMBER_INT -> in.getNumberType() == JsonParser.NumberType.BIG_INTEGER ? Kind.STRING
                    : Detection.isEpochMs(in.getLongValue()) ? Kind.EPOCH_MS : Kind.INTEGER;
            case VALUE_STRING -> Detection.isTimestamp(in.getText()) ? Kind.TIMESTAMP : Kind.STRING;
            default -> Kind.UNKNOWN;
        };
    }
}
