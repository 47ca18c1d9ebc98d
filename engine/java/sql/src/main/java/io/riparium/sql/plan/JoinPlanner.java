package io.riparium.sql.plan;

import io.riparium.sql.catalog.KeyWindow;
import io.riparium.sql.catalog.Schema;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.syntax.Expression.ColumnRef;
import io.riparium.sql.syntax.Expression;
import io.riparium.sql.syntax.Position;
import io.riparium.sql.syntax.Query.JoinType;
import io.riparium.sql.syntax.Query.Within;
import io.riparium.sql.syntax.Query;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.SqlFormatter;
import io.riparium.sql.types.Casts;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Plans one JOIN: checks it, co-partitions its inputs and derives the key of its result. */
final class JoinPlanner {
    /** An input and its side of the equality. */
    private record Side(Relation relation, Expression expression, Formula formula) {
        Side(Relation relation, Expression expression) {
            this(relation, expression, relation.scope().compileKey(expression));
        }

        RelationKey key() {
            return relation.key();
        }

        boolean onKey() {
            return key().matches(List.of(expression));
        }

        RelationKey.Part part() {
            List<Expression> selectable = expression instanceof ColumnRef ? List.of(expression) : List.of();
            return onKey() ? key().parts().get(0) : new RelationKey.Part(selectable, List.of(expression));
        }

        /** Returns the source whose partitioning this side can keep, or null. */
        Source ownPartitioning() {
            return key().hasKnownPartitions() ? key().partitionedLike() : null;
        }

        Source source() {
            return ((Step.Scan) relation.step().chain().get(0)).source();
        }

        Step.JoinInput input(boolean rekey, Source partitionedLike) {
            return new Step.JoinInput(relation.step(), relation.scope().width(), formula, key().window(),
                    rekey,
                    rekey || !key().isPartitionedLike(partitionedLike), partitionedLike);
        }
    }

    private final PlanContext context;
    private final Query.Join join;
    private final RowScope both;
    private final Side left;
    private final Side right;

    JoinPlanner(PlanContext context, Query.Join join, Relation leftInput, Relation rightInput) {
        this.context = context;
        this.join = join;
        both = leftInput.scope().concat(rightInput.scope());

        Expression first = both.qualify(join.left());
        Expression second = both.qualify(join.right());
        boolean swapped = refersToRight(first);
        if (swapped == refersToRight(second)) {
            throw new SqlException(first.position(), "One side of ON must refer to " + join.relation().alias()
                    + ", and the other to an earlier source.");
        }

        left = new Side(leftInput, swapped ? second : first);
        right = new Side(rightInput, swapped ? first : second);
    }

    Relation plan(int number) {
        Step.JoinKind kind = kind();
        checkClauses(kind);
        checkKeys();
        checkWindows();

        if (kind == Step.JoinKind.FOREIGN_KEY) {
            Step step = new Step.Join(number, kind, join.type(), left.input(false, left.ownPartitioning()),
                    right.input(false, right.ownPartitioning()), null);
            RelationKey key = new RelationKey(left.key().parts(), null, left.ownPartitioning());
            return new Relation(step,
                    new RowScope(both.fields(), Map.of(), both.width() + 1, both.functionConfig()), key,
                    true);
        }

        checkPartitionCounts();
        // The right side stays in place if it can, because a table that is repartitioned lags behind the
        // stream.
        Source like =
                Stream.of(right, left).filter(Side::onKey).map(Side::ownPartitioning).filter(Objects::nonNull)
                        .findFirst().orElse(null);
        if (kind == Step.JoinKind.STREAM_TABLE && !context.functionConfig().version3()) {
            like = right.source(); // With a registry format, the query learns the keys' schema ID.
        }
        return result(new Step.Join(number, kind, join.type(), left.input(!left.onKey(), like),
                right.input(!right.onKey(), like),
                join.within()), like);
    }

    private Relation result(Step step, Source partitionedLike) {
        List<Expression> selectable = new ArrayList<>();
        List<Expression> equal = new ArrayList<>();
        if (join.type() != JoinType.FULL) {
            selectable.addAll(left.part().selectable());
            selectable.addAll(right.part().selectable());
            equal.addAll(join.type() == JoinType.RIGHT ? List.of() : left.part().equal());
            equal.addAll(join.type() == JoinType.LEFT ? List.of() : right.part().equal());
        }

        List<Field> fields = new ArrayList<>(both.fields());
        fields.removeIf(
                field -> field.qualifier() == null && !selectable.contains(field.reference(join.position())));
        equal.removeIf(expression -> expression instanceof ColumnRef && !selectable.contains(expression));

        if (selectable.isEmpty()) {
            Field rowKey = new Field(null, new Column(rowKeyName(fields), left.formula().type()),
                    Field.Role.KEY, both.width());
            fields.add(0, rowKey);
            selectable.add(rowKey.reference(join.position()));
            equal.addAll(selectable);
        }

        RelationKey key = new RelationKey(List.of(new RelationKey.Part(selectable, equal)),
                left.key().window(), partitionedLike);
        return new Relation(step, new RowScope(fields, Map.of(), both.width() + 1, both.functionConfig()),
                key,
                left.relation().table());
    }

    private static String rowKeyName(List<Field> fields) {
        List<String> taken = fields.stream().map(Field::name).toList();
        String name = "ROWKEY";
        for (int i = 1; taken.contains(name); i++) {
            name = "ROWKEY_" + i;
        }
        return name;
    }

    private boolean refersToRight(Expression expression) {
        List<String> sources = expression.walk().filter(ColumnRef.class::isInstance)
                .map(column -> ((ColumnRef) column).qualifier()).distinct().toList();
        if (sources.size() != 1) {
            throw new SqlException(expression.position(), "Each side of ON must refer to exactly one source. "
                    + "Move other conditions to WHERE.");
        }
        return join.relation().alias().equals(sources.get(0));
    }

    private Step.JoinKind kind() {
        if (!left.relation().table()) {
            return right.relation().table() ? Step.JoinKind.STREAM_TABLE : Step.JoinKind.STREAM_STREAM;
        }
        if (!right.relation().table()) {
            throw error("A table cannot be joined with a stream. Put the stream first.");
        }
        return left.onKey() ? Step.JoinKind.TABLE_TABLE : Step.JoinKind.FOREIGN_KEY;
    }

    private void checkClauses(Step.JoinKind kind) {
        Within within = join.within();
        if (kind == Step.JoinKind.STREAM_STREAM) {
            if (within == null) {
                throw new SqlException(join.position(),
                        "A join of two streams needs WITHIN, the longest time between rows that "
                                + "match.",
                        Corrections.append(join.relation().position(), " WITHIN 1 HOUR"));
            }
        } else if (within != null) {
            throw new SqlException(join.position(), "WITHIN applies only to a join of two streams.",
                    within.position().removed());
        } else
            if (kind != Step.JoinKind.TABLE_TABLE
                    && (join.type() == JoinType.RIGHT || join.type() == JoinType.FULL)) {
                        throw error((left.relation().table() ? "A foreign-key join" : "A stream-table join")
                                + " must be INNER or LEFT.");
                    }
    }

    private void checkKeys() {
        if (right.relation().table() && !right.onKey()) {
            throw new SqlException(right.expression().position(),
                    "A table on the right must be joined on its whole primary key, "
                            + String.join(", ", Schema.names(right.source().schema().key()))
                            + ". To join on something else, derive a table with that key by GROUP BY.");
        }

        SqlType from = left.formula().type();
        SqlType to = right.formula().type();
        if (!from.equals(to)) {
            Position at = left.expression().position();
            throw new SqlException(at,
                    "The sides of ON have different types, " + from + " and " + to + ". Use CAST.",
                    Casts.explicitConverter(from, to) == null ? null
                            : at.replacedBy("CAST(" + at.text() + " AS " + to + ")"));
        }
    }

    private void checkWindows() {
        KeyWindow first = left.key().window();
        KeyWindow second = right.key().window();
        if (first == null && second == null) {
            return;
        }

        if (first == null || second == null || first.session() != second.session()) {
            throw error(
                    "A windowed source can be joined only with a source that has the same kind of window.");
        }
        if (!left.onKey() || !right.onKey()) {
            throw error("Windowed sources can be joined only on their keys.");
        }
    }

    private void checkPartitionCounts() {
        int first = context.topicOf(left.source()).partitions();
        int second = context.topicOf(right.source()).partitions();
        if (first != second) {
            String name = right.source().name();
            throw error("The partition counts differ: " + left.source().name() + " has " + first + " and "
                    + name + " has "
                    + second + ". Join a copy: CREATE " + right.source().kind() + " "
                    + SqlFormatter.name(name + "_" + first)
                    + " WITH (PARTITIONS = " + first + ") AS SELECT * FROM " + SqlFormatter.name(name) + ";");
        }
    }

    private SqlException error(String reason) {
        return new SqlException(join.position(), reason);
    }
}
