package io.riparium.sql.topology;

import io.riparium.sql.catalog.KeyWindow;
import io.riparium.sql.plan.Step;
import io.riparium.sql.syntax.Query.JoinType;
import io.riparium.sql.types.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.kstream.TableJoined;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;

/**
 * Adds a join to a topology. Kafka Streams has no RIGHT join, so that is a LEFT join with the inputs swapped.
 */
final class JoinBuilder {
    /** Two rows with the same join key. In an outer join one may be null. */
    private record Match(Row left, Row right) {}

    private static final ValueJoiner<Row, Row, Match> MATCH = Match::new;
    private static final ValueJoiner<Row, Row, Match> SWAPPED = (right, left) -> new Match(left, right);

    private final BuildContext context;
    private final Step.Join join;
    private final String name;
    private final KeyWindow window;

    JoinBuilder(BuildContext context, Step.Join join) {
        this.context = context;
        this.join = join;
        name = "join" + join.number();
        window = join.left().window();
    }

    KStream<Row, Row> build(KStream<Row, Row> left, KStream<Row, Row> right) {
        KStream<Row, Match> matches = switch (join.kind()) {
            // An INNER join also runs as a LEFT join, so that unmatched rows can be counted.
            case STREAM_TABLE ->
                stream(left, join.left()).leftJoin(table(right, join.right()), MATCH, Joined.as(name));
            case STREAM_STREAM -> joinStreams(stream(left, join.left()), stream(right, join.right()));
            case TABLE_TABLE -> changes(joinTables(table(left, join.left()), table(right, join.right())));
            case FOREIGN_KEY -> changes(
                    joinOnForeignKey(table(withForeignKey(left), join.left()), table(right, join.right())));
        };
        return context.process(matches, name + "-rows", this::merge);
    }

    private void merge(FixedKeyRecord<Row, Match> record, ValueProcessor<Match, Row> task) {
        Match match = record.value();
        if (match == null) {
            task.forward(record, null);
            return;
        }

        if (join.kind() == Step.JoinKind.STREAM_TABLE && match.right() == null) {
            task.rows().drop(DropReason.NO_JOIN_MATCH, null, () -> "At "
                    + Instant.ofEpochMilli(record.timestamp())
                    + " the table had no row with " + join.right().key() + " = "
                    + Examples.content(record.key() == null ? null : record.key().get(0))
                    + ". Check that the table's row is "
                    + "older, and that the key formats are right.");
            if (join.type() == JoinType.INNER) {
                return;
            }
        }

        Object[] row = new Object[join.left().width() + join.right().width() + 1];
        Rows.copy(match.left(), row, 0, join.left().width());
        Rows.copy(match.right(), row, join.left().width(), join.right().width());
        Rows.copy(record.key(), row, row.length - 1, 1);

        task.forward(record, new Row(row));
    }

    private KStream<Row, Row> stream(KStream<Row, Row> input, Step.JoinInput side) {
        KStream<Row, Row> keyed = !side.rekey() ? input : context.map(input, name(side) + "-key",
                (record, rows) -> record
                        .withKey(Rows.keyOrNull(rows.project(List.of(side.key()), record.value()))));
        boolean outer = join.type() == JoinType.FULL
                || join.type() == (side == join.left() ? JoinType.LEFT : JoinType.RIGHT);

        return copartition(context.process(keyed, name(side) + "-nulls", (record, task) -> {
            if (record.value() == null) {
                task.rows().dropNullValue(record.key());
            } else if (record.key() == null && !outer) {
                task.rows().drop(DropReason.NULL_KEY, record.value(),
                        () -> "The join key " + side.key() + " is NULL.");
            } else {
                task.forward(record, record.value());
            }
        }), side);
    }

    private KTable<Row, Row> table(KStream<Row, Row> changes, Step.JoinInput side) {
        return context.table(copartition(changes, side), name(side), window);
    }

    private KStream<Row, Row> copartition(KStream<Row, Row> input, Step.JoinInput side) {
        return context.placement.ofJoinInput(input, name(side), join, side);
    }

    private KStream<Row, Match> joinStreams(KStream<Row, Row> leftInput, KStream<Row, Row> rightInput) {
        JoinWindows fromLeft = windows(join.within().before(), join.within().after());
        JoinWindows fromRight = windows(join.within().after(), join.within().before());
        KStream<Row, Row> left = followTime(leftInput, join.left(), fromLeft);
        KStream<Row, Row> right = followTime(rightInput, join.right(), fromRight);

        StreamJoined<Row, Row, Row> stores =
                StreamJoined.with(context.keys(window), context.values, context.values).withName(name)
                        .withStoreName(name);
        stores = context.durable
                ? stores.withLoggingEnabled(new HashMap<>(WindowStore.CHANGELOG_CONFIG))
                : stores.withLoggingDisabled();

        return switch (join.type()) {
            case INNER -> left.join(right, MATCH, fromLeft, stores);
            case LEFT -> left.leftJoin(right, MATCH, fromLeft, stores);
            case RIGHT -> right.leftJoin(left, SWAPPED, fromRight, stores);
            case FULL -> left.outerJoin(right, MATCH, fromLeft, stores);
        };
    }

    /** Only the deprecated JoinWindows.of emits unmatched rows at once. */
    @SuppressWarnings("deprecation")
    private JoinWindows windows(Duration before, Duration after) {
        Duration longer = before.compareTo(after) > 0 ? before : after;
        Duration grace = join.within().grace();
        JoinWindows windows =
                grace == null ? JoinWindows.of(longer) : JoinWindows.ofTimeDifferenceAndGrace(longer, grace);
        return windows.before(before).after(after);
    }

    /** A late row is counted but passed on, because an outer join still emits it. */
    private KStream<Row, Row> followTime(KStream<Row, Row> input, Step.JoinInput side, JoinWindows windows) {
        return context.process(input, name(side) + "-time", (record, task) -> {
            long time = record.timestamp();
            if (!task.checkWindowTime(time, record.value())) {
                return;
            }

            TaskClock clock = task.clock(join.number());
            long streamTime = task.advanceStreamTime(join.number(), time);
            long close = time + windows.afterMs + windows.gracePeriodMs() + 1;
            clock.keepOpen(close, close);

            if (close + windows.size() <= streamTime) {
                task.rows().drop(DropReason.LATE, record.value(),
                        () -> "The row's time is " + Instant.ofEpochMilli(time)
                                + ". At stream time " + Instant.ofEpochMilli(streamTime)
                                + " its matches may have expired.");
            }
            task.forward(record, record.value());
        });
    }

    private KTable<Row, Match> joinTables(KTable<Row, Row> left, KTable<Row, Row> right) {
        Named named = Named.as(name);
        return switch (join.type()) {
            case INNER -> left.join(right, MATCH, named);
            case LEFT -> left.leftJoin(right, MATCH, named);
            case RIGHT -> right.leftJoin(left, SWAPPED, named);
            case FULL -> left.outerJoin(right, MATCH, named);
        };
    }

    /** Stores the foreign key with the row, so that the old one is known exactly when the row changes. */
    private KStream<Row, Row> withForeignKey(KStream<Row, Row> left) {
        return context.process(left, name + "-foreign-key", (record, task) -> {
            Row row = record.value();
            task.forward(record,
                    row == null ? null : Rows.append(row, task.rows().value(join.left().key(), row)));
        });
    }

    private KTable<Row, Match> joinOnForeignKey(KTable<Row, Row> left, KTable<Row, Row> right) {
        // A NULL foreign key is looked up like any other and finds nothing, which retracts the row's earlier
        // result.
        Function<Row, Row> foreignKey = row -> new Row(row.get(join.left().width()));
        TableJoined<Row, Row> joined =
                TableJoined
                        .<Row, Row>with(context.placement.partitioner(join, join.left()),
                                context.placement.partitioner(join, join.right()))
                        .withName(name);
        return join.type() == JoinType.INNER
                ? left.join(right, foreignKey, MATCH, joined)
                : left.leftJoin(right, foreignKey, MATCH, joined);
    }

    private KStream<Row, Match> changes(KTable<Row, Match> table) {
        return table.toStream(Named.as(name + "-changes"));
    }

    private String name(Step.JoinInput side) {
        return name + (side == join.left() ? "-left" : "-right");
    }
}
