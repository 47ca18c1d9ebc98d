package io.riparium.sql.types;

import io.riparium.sql.types.SqlType.ArrayOf;
import io.riparium.sql.types.SqlType.Decimal;
import io.riparium.sql.types.SqlType.MapOf;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.SqlType.Struct;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The relations between types. */
public final class Types {
    public static final int MAX_DEPTH = 64;
    public static final int MAX_PARTS = 10_000;
    /** Each struct of a list is padded to the fields of all, which takes quadratic memory. */
    private static final int MAX_MERGED_FIELDS = 100;

    private Types() {}

    public static boolean isNumeric(SqlType type) {
        return numericRank(type) > 0;
    }

    public static boolean isTemporal(SqlType type) {
        return type == Primitive.DATE || type == Primitive.TIME || type == Primitive.TIMESTAMP;
    }

    public static boolean containsMap(SqlType type) {
        return type instanceof MapOf || members(type).stream().anyMatch(Types::containsMap);
    }

    /** Whether values of the first type are converted to the second without a CAST. */
    public static boolean widens(SqlType from, SqlType to) {
        return to.equals(common(from, to));
    }

    /**
     * Returns the narrowest type that both widen to, or null. Numbers widen in the order INTEGER, BIGINT,
     * DECIMAL, DOUBLE.
     */
    public static SqlType common(SqlType a, SqlType b) {
        if (a.equals(b) || b == Primitive.NULL || (a == Primitive.TIMESTAMP && b == Primitive.DATE)) {
            return a;
        }
        if (a == Primitive.NULL || (a == Primitive.DATE && b == Primitive.TIMESTAMP)) {
            return b;
        }

        if (isNumeric(a) && isNumeric(b)) {
            SqlType wider = numericRank(a) > numericRank(b) ? a : b;
            return wider instanceof Decimal ? Decimals.common(Decimals.widen(a), Decimals.widen(b)) : wider;
        }

        if (a instanceof ArrayOf x && b instanceof ArrayOf y) {
            SqlType element = common(x.element(), y.element());
            return element == null ? null : new ArrayOf(element);
        }
        if (a instanceof MapOf x && b instanceof MapOf y) {
            SqlType key = common(x.key(), y.key());
            SqlType value = common(x.value(), y.value());
            return key == null || value == null ? null : new MapOf(key, value);
        }
        return a instanceof Struct x && b instanceof Struct y ? commonStruct(x, y) : null;
    }

    /** Returns the names of a struct's fields, in their order. */
    public static List<String> fieldNames(Struct struct) {
        return struct.fields().stream().map(Column::name).toList();
    }

    /**
     * Whether the type exceeds MAX_DEPTH or MAX_PARTS. Types can share members, so short text can describe a
     * huge one.
     */
    public static boolean isTooLarge(SqlType type) {
        return partsLeft(type, MAX_DEPTH, MAX_PARTS) < 0;
    }

    private static int partsLeft(SqlType type, int depthLeft, int budget) {
        int left = depthLeft == 0 ? -1 : budget - 1;
        for (SqlType member : members(type)) {
            if (left < 0) {
                break;
            }
            left = partsLeft(member, depthLeft - 1, left);
        }
        return left;
    }

    private static List<SqlType> members(SqlType type) {
        if (type instanceof ArrayOf array) {
            return List.of(array.element());
        }
        if (type instanceof MapOf map) {
            return List.of(map.key(), map.value());
        }
        return type instanceof Struct struct ? struct.fields().stream().map(Column::type).toList()
                : List.of();
    }

    /** Matches fields by name. The result has the fields of both, in the order in which they first appear. */
    private static SqlType commonStruct(Struct a, Struct b) {
        Map<String, SqlType> fields = new LinkedHashMap<>();
        a.fields().forEach(field -> fields.put(field.name(), field.type()));

        for (Column field : b.fields()) {
            if (fields.merge(field.name(), field.type(), Types::common) == null) {
                return null;
            }
        }

        if (fields.size() > MAX_MERGED_FIELDS && !fieldNames(a).equals(fieldNames(b))) {
            return null;
        }
        return new Struct(fields.entrySet().stream()
                .map(field -> new Column(field.getKey(), field.getValue())).toList());
    }

    private static int numericRank(SqlType type) {
        if (!(type instanceof Primitive primitive)) {
            return type instanceof Decimal ? 3 : 0;
        }
        return switch (primitive) {
            case INTEGER -> 1;
            case BIGINT -> 2;
            case DOUBLE -> 4;
            default -> 0;
        };
    }
}
