package io.riparium.sql.plan;

import io.riparium.sql.catalog.Schema;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.catalog.TimestampColumn;
import io.riparium.sql.expression.Compiled;
import io.riparium.sql.expression.Evaluator;
import io.riparium.sql.expression.ExpressionCompiler;
import io.riparium.sql.expression.Scope;
import io.riparium.sql.syntax.Expression.ColumnRef;
import io.riparium.sql.syntax.Parser;
import io.riparium.sql.syntax.SqlFormatter;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.Row;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.SqlType.Primitive;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Reads the time of a row from its source's TIMESTAMP column. Any thread. */
public final class RowTime {
    private final String name;
    private final int index;
    private final int keyCount;
    private final Evaluator toMillis;

    /** The source must have a TIMESTAMP column. */
    public RowTime(Source source) {
        List<Column> columns = source.schema().columns();
        name = source.timestamp().name();
        index = Schema.names(columns).indexOf(name);
        keyCount = source.schema().key().size();
        SqlType type = columns.get(index).type();

        String conversion = switch ((Primitive) type) {
            case STRING -> "STRINGTOTIMESTAMP(t, " + SqlFormatter.string(source.timestamp().pattern()) + ")";
            case TIMESTAMP -> "UNIX_TIMESTAMP(t)";
            default -> "t";
        };
        Scope scope = expression -> expression instanceof ColumnRef ? Compiled.column(type, 0) : null;
        toMillis = ExpressionCompiler.compile(Parser.expression(conversion), scope).evaluator();
    }

    /**
     * Returns milliseconds since 1970. Throws a RuntimeException if the time is NULL, earlier or cannot be
     * parsed.
     */
    public long of(Row key, Row value) {
        Object time = index >= keyCount ? value.get(index - keyCount) : key == null ? null : key.get(index);
        if (time != null && toMillis.evaluate(new Object[]{time}) instanceof Long millis && millis >= 0) {
            return millis;
        }
        throw new IllegalArgumentException(
                "The TIMESTAMP column " + name + (time == null ? " is NULL." : " is before 1970."));
    }

    /** Returns the column that WITH declares, or null. */
    static TimestampColumn declared(WithClause with, Schema schema) {
        String text = with.text("TIMESTAMP");
        String pattern = with.text("TIMESTAMP_FORMAT");

        if (text == null) {
            if (pattern != null) {
                throw with.error("TIMESTAMP_FORMAT",
                        "TIMESTAMP_FORMAT needs a column. Add TIMESTAMP = 'column'.");
            }
            return null;
        }

        String name = text.matches("`.+`|\".+\"") ? text.substring(1, text.length() - 1)
                : text.toUpperCase(Locale.ROOT);
        SqlType type = schema.columns().stream().filter(column -> column.name().equals(name)).findFirst()
                .orElseThrow(() -> with.error("TIMESTAMP",
                        "There is no column " + name + ". The columns are " + schema + "."))
                .type();

        if (type == Primitive.STRING) {
            if (pattern == null) {
                throw with.error("TIMESTAMP_FORMAT", "A STRING column needs a TIMESTAMP_FORMAT.",
                        "'yyyy-MM-dd''T''HH:mm:ssX'");
            }
            with.check("TIMESTAMP_FORMAT", () -> DateTimeFormatter.ofPattern(pattern));
        } else if (type != Primitive.BIGINT && type != Primitive.TIMESTAMP) {
            throw with.error("TIMESTAMP",
                    name + " is " + type + ". Choose a BIGINT, TIMESTAMP or STRING column.");
        } else if (pattern != null) {
            throw with.error("TIMESTAMP_FORMAT",
                    "TIMESTAMP_FORMAT applies only to a STRING column. Remove it.");
        }

        return new TimestampColumn(name, pattern);
    }
}
