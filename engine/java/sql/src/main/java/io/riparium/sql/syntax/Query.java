package io.riparium.sql.syntax;

import java.time.Duration;
import java.util.List;

/** A SELECT. An absent clause is null or an empty list. The position ends before the semicolon. */
public record Query(Position position, List<SelectItem> items, Relation from, List<Join> joins, Window window,
        Expression where,
        List<Expression> groupBy, List<Expression> partitionBy, Expression having, Emit emit,
        Limit limit) implements Statement {

    /** An entry of the SELECT list. */
    public sealed interface SelectItem {
        Position position();
    }

    /** {@code qualifier.*}, or {@code *} if the qualifier is null. */
    public record AllColumns(Position position, String qualifier) implements SelectItem {}

    /** {@code struct->*}. */
    public record AllFields(Position position, Expression struct) implements SelectItem {}

    /** An expression, whose alias may be null. */
    public record SingleColumn(Position position, Expression expression, Name alias) implements SelectItem {}

    /** A stream or table. Without an alias in the text, the alias is the name. */
    public record Relation(Position position, Name name, String alias) {}

    public enum JoinType { INNER, LEFT, RIGHT, FULL }

    /** A join on {@code left = right}, in the order of the text. WITHIN may be null. */
    public record Join(Position position, JoinType type, Relation relation, Within within, Expression left,
            Expression right) {}

    /** The window of a join. The grace period may be null. */
    public record Within(Position position, Duration before, Duration after, Duration grace) {}

    public enum WindowType { TUMBLING, HOPPING, SESSION }

    /**
     * The size is the gap of a session. The other durations may be null. The parser checks that 0 &lt;
     * advance &le; size.
     */
    public record Window(Position position, WindowType type, Duration size, Duration advance,
            Duration retention,
            Duration grace) {}

    /** EMIT FINAL or EMIT CHANGES. */
    public record Emit(Position position, boolean isFinal) {}

    /** A LIMIT clause. The count is not negative. */
    public record Limit(Position position, long count) {}
}
