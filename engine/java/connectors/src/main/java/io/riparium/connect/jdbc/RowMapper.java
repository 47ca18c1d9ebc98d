package io.riparium.connect.jdbc;

import java.math.RoundingMode;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.List;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Maps the rows of a result to structs. A type that Connect lacks, such as JSON, UUID or an array, becomes
 * text.
 */
final class RowMapper {
    private static final long DAY_MS = 86_400_000;
    private static final int MAX_INT64_DIGITS = 18;

    private interface Getter {
        Object get(ResultSet row, int column) throws SQLException;
    }

    private record Mapping(SchemaBuilder schema, Getter getter) {}

    private final List<Getter> getters = new ArrayList<>();
    private final String numericMapping;
    private final Calendar calendar;
    private final Schema schema;

    RowMapper(ResultSetMetaData columns, Relation relation, String numericMapping, Calendar calendar)
            throws SQLException {
        this.numericMapping = numericMapping;
        this.calendar = calendar;

        SchemaBuilder struct = SchemaBuilder.struct().name(relation.table());
        for (int i = 1; i <= columns.getColumnCount(); i++) {
            String name = columns.getColumnLabel(i);
            if (struct.field(name) != null) {
                throw new ConnectException(
                        "The query has two columns named " + name + ". Rename one with AS.");
            }

            Mapping mapping = mapping(columns, i);
            // An outer join gives nulls even for columns that the driver reports as NOT NULL.
            boolean isRequired =
                    relation.table() != null && columns.isNullable(i) == ResultSetMetaData.columnNoNulls;
            struct.field(name, (isRequired ? mapping.schema : mapping.schema.optional()).build());
            getters.add(mapping.getter);
        }

        schema = struct.build();
    }

    Struct read(ResultSet row) throws SQLException {
        Struct struct = new Struct(schema);
        for (Field field : schema.fields()) {
            int column = field.index() + 1;
            if (row.getBytes(column) != null) struct.put(field, getters.get(field.index()).get(row, column));
        }
        return struct;
    }

    private Mapping mapping(ResultSetMetaData columns, int column) throws SQLException {
        boolean isSigned = columns.isSigned(column);
        int precision = columns.getPrecision(column);

        return switch (columns.getColumnType(column)) {
            case Types.BOOLEAN, Types.BIT ->
                precision > 1 ? text() : new Mapping(SchemaBuilder.bool(), ResultSet::getBoolean);
            case Types.TINYINT -> integer(isSigned ? 2 : 3);
            case Types.SMALLINT -> integer(isSigned ? 4 : 5);
            case Types.INTEGER -> integer(isSigned ? 9 : 10);
            case Types.BIGINT -> isSigned ? integer(MAX_INT64_DIGITS) : numeric(20, 0);
            case Types.REAL -> new Mapping(SchemaBuilder.float32(), ResultSet::getFloat);
            case Types.FLOAT, Types.DOUBLE ->
                columns.getColumnTypeName(column).equals("money") ? text() : float64();
            case Types.NUMERIC, Types.DECIMAL -> numeric(precision, columns.getScale(column));
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB ->
                new Mapping(SchemaBuilder.bytes(), ResultSet::getBytes);
            case Types.DATE -> new Mapping(Date.builder(),
                    (row, i) -> new java.util.Date(row.getObject(i, LocalDate.class).toEpochDay() * DAY_MS));
            case Types.TIME -> new Mapping(Time.builder(),
                    (row, i) -> new java.util.Date(
                            Math.floorMod(row.getTime(i, calendar).getTime(), DAY_MS)));
            case Types.TIMESTAMP -> new Mapping(Timestamp.builder(),
                    (row, i) -> new java.util.Date(row.getTimestamp(i, calendar).getTime()));
            default -> text();
        };
    }

    private Mapping numeric(int precision, int scale) {
        boolean isSmall = precision > 0 && precision <= MAX_INT64_DIGITS;
        if (isSmall && scale == 0 && !numericMapping.equals("none")) return integer(precision);
        if (isSmall && numericMapping.equals("best_fit")) return float64();
        if ((scale > 0 || precision == 0) && numericMapping.equals("best_fit_eager_double")) return float64();
        if (precision == 0) return text(); // PostgreSQL's unconstrained NUMERIC has no fixed scale.
        return new Mapping(
                Decimal.builder(scale).parameter("connect.decimal.precision", Integer.toString(precision)),
                (row, i) -> row.getBigDecimal(i).setScale(scale, RoundingMode.HALF_UP));
    }

    /** Returns the narrowest type that holds every number with this many digits. */
    private static Mapping integer(int digits) {
        if (digits <= 2) return new Mapping(SchemaBuilder.int8(), ResultSet::getByte);
        if (digits <= 4) return new Mapping(SchemaBuilder.int16(), ResultSet::getShort);
        if (digits <= 9) return new Mapping(SchemaBuilder.int32(), ResultSet::getInt);
        return new Mapping(SchemaBuilder.int64(), ResultSet::getLong);
    }

    private static Mapping float64() {
        return new Mapping(SchemaBuilder.float64(), ResultSet::getDouble);
    }

    private static Mapping text() {
        return new Mapping(SchemaBuilder.string(), ResultSet::getString);
    }
}
