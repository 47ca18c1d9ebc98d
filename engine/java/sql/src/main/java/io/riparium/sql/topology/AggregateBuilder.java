package io.riparium.sql.topology;

import io.riparium.sql.plan.Step;
import io.riparium.sql.plan.WindowSpec;
import io.riparium.sql.types.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.function.Function;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.Record;

/**
 * Adds an aggregation to a topology. Only the grouping key and the arguments of the calls are repartitioned.
 */
final class AggregateBuilder {
    static final String STORE = "aggregate";
    private static final String GROUP = "group";
    private static final int CLOCK_STAGE = Integer.MAX_VALUE;
    /** The bytes that {@link #marksMatches} can add to a state. */
    private static final int MARK_SIZE = 2;
    private static final Input TICK = new Input(null, 0);
    /** No group has a NULL in its key. */
    private static final Row TICK_KEY = new Row((Object) null);

    /**
     * A row on its way to the aggregator. Kafka Streams drops a late row silently, which leaves it not
     * accepted.
     */
    private static final class Input {
        final Row arguments;
        final long offset;
        boolean accepted;

        Input(Row arguments, long offset) {
            this.arguments = arguments;
            this.offset = offset;
        }
    }

    private final BuildContext context;
    private final Step.Aggregate step;
    private final WindowSpec window;
    private final Aggregates aggregates;
    /**
     * Kafka Streams gives no old state when a session of a single instant gets another row. To write a
     * tombstone for it, a state has one more element if the state before it matched HAVING.
     */
    private final boolean marksMatches;

    AggregateBuilder(BuildContext context, Step.Aggregate step) {
        this.context = context;
        this.step = step;
        window = step.window();
        aggregates = new Aggregates(step);
        marksMatches = step.having() != null && window != null && window.session() && !window.emitFinal();
    }

    KStream<Row, Row> build(KStream<Row, Row> input) {
        if (step.ofTable()) {
            return results(aggregateTable(input), key -> key);
        }

        KStream<Row, Input> grouped = group(input);
        if (window != null && window.emitFinal()) {
            grouped = WindowCloser.insert(context, grouped, window, TICK);
            grouped = window.session() ? ClosedSessions.insert(context, grouped, window) : grouped;
        }

        KGroupedStream<Row, Input> groups = grouped.groupByKey();
        if (window == null) {
            KTable<Row, Row> states = groups.aggregate(aggregates::init, this::add, Named.as(STORE),
                    context.store(STORE, null));
            return results(states, key -> key);
        }
        return results(aggregateWindows(groups), Rows::windowedKey);
    }

    private KStream<Row, Input> group(KStream<Row, Row> input) {
        if (!step.repartition()) {
            KStream<Row, Row> arguments = context.process(input, "group-arguments", (record, task) -> {
                if (groupOf(record.key(), record.value(), task.rows()) != null) {
                    task.forward(record, aggregates.arguments(record.value(), task.rows()));
                }
            });

            boolean placedByJoin = step.chain().stream().anyMatch(Step.Join.class::isInstance);
            return context.process(placedByJoin ? arguments : context.placement.ofSource(arguments, GROUP),
                    GROUP,
                    (record, task) -> offer(record, record.value(), task));
        }

        KStream<Row, Row> keyed = context.map(input, "group-key", (record, rows) -> {
            Row key = groupOf(record.key(), record.value(), rows);
            return key == null ? null
                    : new Record<>(key, aggregates.arguments(record.value(), rows), record.timestamp());
        });
        return context.process(keyed.repartition(context.repartitioned(GROUP, null)), GROUP,
                (record, task) -> offer(record, record.value(), task));
    }

    /** Returns null, and counts the row, if it belongs to no group. */
    private Row groupOf(Row recordKey, Row row, RowEvaluator rows) {
        if (row == null) {
            rows.dropNullValue(recordKey);
            return null;
        }

        Row key = rows.project(step.key(), row);
        int missing = Arrays.asList(key.values()).indexOf(null);
        if (missing >= 0) {
            rows.drop(DropReason.NULL_GROUP, row,
                    () -> "The grouping expression " + step.key().get(missing) + " is NULL.");
        }
        return missing < 0 ? key : null;
    }

    private void offer(FixedKeyRecord<Row, Row> record, Row arguments, ValueProcessor<Row, Input> task) {
        long time = record.timestamp();
        if (window != null) {
            task.restoreStreamTime(CLOCK_STAGE, TICK_KEY, TICK);
            if (!task.checkWindowTime(time, record.key())) {
                return;
            }
        }

        Input input = new Input(arguments, task.metadata().offset());
        task.forward(record, input);
        if (window == null) {
            return;
        }

        TaskClock clock = task.clock(CLOCK_STAGE);
        long streamTime = task.advanceStreamTime(CLOCK_STAGE, time);

        // A row that is in time is also not accepted if the sessions that it would merge are too large.
        if (!input.accepted && time + window.grace() + (window.session() ? window.size() : 0) < streamTime) {
            task.rows().drop(DropReason.LATE, null,
                    () -> "A row of group " + Examples.content(record.key()) + " has the time "
                            + Instant.ofEpochMilli(time) + ". Its window is closed at stream time "
                            + Instant.ofEpochMilli(streamTime)
                            + ". Increase GRACE PERIOD to accept such rows.");
        } else if (window.session()) {
            clock.keepOpen(record.key(), time + window.size() + window.grace() + 1);
        } else {
            // The row's first open window is the first one that ends after both of these times.
            long after = Math.max(time, streamTime - window.grace());
            long start = Math.max(0, after - window.size() + window.advance()) / window.advance()
                    * window.advance();
            clock.keepOpen(start, start + window.size() + window.grace());
        }
    }

    private Row add(Row key, Input input, Row state) {
        if (input == TICK) {
            return null;
        }

        input.accepted = true;
        Row updated = aggregates.add(state, input.arguments, input.offset);

        if (window != null && window.session() && !state.equals(aggregates.init())) {
            try {
                BuildContext.serializeWithin(updated, context.maxValueSize - MARK_SIZE);
            } catch (RowTooLargeException e) {
                // Kafka Streams has already deleted the session's old key, so its state must be stored again.
                context.diagnostics.refuse(e.getMessage(), e);
                updated = state;
            }
        }

        boolean matched = marksMatches && !state.equals(aggregates.init())
                && passesHaving(Rows.append(key, 0L, 0L), state, RowEvaluator.SILENT);
        return matched ? Rows.append(updated, true) : updated;
    }

    /** Runs before Kafka Streams deletes the two sessions, so both remain if the result is too large. */
    private Row merge(Row key, Row first, Row second) {
        Row merged = aggregates.merge(first, second);
        BuildContext.serializeWithin(merged, context.maxValueSize - MARK_SIZE);
        return merged;
    }

    private boolean matchedBefore(Row key, Row state) {
        return marksMatches && state.values().length > step.calls().size()
                && Rows.windowStart(key).equals(Rows.windowEnd(key));
    }

    private KTable<Windowed<Row>, Row> aggregateWindows(KGroupedStream<Row, Input> groups) {
        Duration size = Duration.ofMillis(window.size());
        Duration grace = Duration.ofMillis(window.grace());
        EmitStrategy emit = window.emitFinal() ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();

        if (window.session()) {
            return groups.windowedBy(SessionWindows.ofInactivityGapAndGrace(size, grace)).emitStrategy(emit)
                    .aggregate(aggregates::init, this::add, this::merge, Named.as(STORE), windowStore());
        }
        return groups
                .windowedBy(TimeWindows.ofSizeAndGrace(size, grace)
                        .advanceBy(Duration.ofMillis(window.advance())))
                .emitStrategy(emit).aggregate(aggregates::init, this::add, Named.as(STORE), windowStore());
    }

    private <S extends StateStore> Materialized<Row, Row, S> windowStore() {
        Materialized<Row, Row, S> store =
                context.<S>store(STORE, null)
                        .withRetention(Duration.ofMillis(WindowStore.retentionMs(window)));
        return context.durable ? store.withLoggingEnabled(new HashMap<>(WindowStore.CHANGELOG_CONFIG))
                : store;
    }

    /** Stores the group and the arguments of each row, so that exactly what was added is retracted. */
    private KTable<Row, Row> aggregateTable(KStream<Row, Row> changes) {
        KStream<Row, Row> contributions =
                context.process(changes, "group-key",
                        (record, task) -> task.forward(record, contribution(record, task.rows())));
        return context.table(contributions, "group-input", null)
                .groupBy((key, row) -> KeyValue.pair((Row) row.get(0), (Row) row.get(1)),
                        Grouped.with(GROUP, context.keys(null), context.values))
                .aggregate(aggregates::init, (key, arguments, state) -> aggregates.add(state, arguments, 0),
                        (key, arguments, state) -> aggregates.retract(state, arguments), Named.as(STORE),
                        context.store(STORE, null));
    }

    /** Returns the group and the arguments of a table's row, or null if it counts in no group. */
    private Row contribution(FixedKeyRecord<Row, Row> record, RowEvaluator rows) {
        Row key = record.value() == null ? null : groupOf(record.key(), record.value(), rows);
        Row contribution = key == null ? null : new Row(key, aggregates.arguments(record.value(), rows));

        try {
            // An update within a group is repartitioned as one record, with the old and the new arguments.
            BuildContext.serializeWithin(contribution, context.maxValueSize / 2);
            return contribution;
        } catch (RowTooLargeException e) {
            rows.refuse(null, e.getMessage());
            return null;
        }
    }

    private <K> KStream<Row, Row> results(KTable<K, Row> states, Function<K, Row> toKey) {
        KTable<K, Row> matching = step.having() == null ? states : having(states, toKey);
        KStream<Row, Row> changes = matching.toStream(Named.as("aggregate-changes"))
                .selectKey((key, state) -> toKey.apply(key), Named.as("result-key"));

        return context.process(changes, "aggregate-rows", (record, task) -> {
            if (record.key().get(0) == null) {
                return; // The tombstone of TICK_KEY.
            }

            boolean deleted =
                    marksMatches && !passesHaving(record.key(), record.value(), RowEvaluator.SILENT);
            task.forward(record,
                    deleted ? null : aggregates.output(record.key(), record.value(), task.rows()));
        });
    }

    /**
     * KTable.filter also tests the old state, to omit needless tombstones, so a separate branch does the
     * counting.
     */
    private <K> KTable<K, Row> having(KTable<K, Row> states, Function<K, Row> toKey) {
        RowEvaluator counting = new RowEvaluator(context.diagnostics, () -> "");
        states.toStream(Named.as("having-changes"))
                .foreach((key, state) -> passesHaving(toKey.apply(key), state, counting),
                        Named.as("having-count"));
        return states.filter((key, state) -> passesHaving(toKey.apply(key), state, RowEvaluator.SILENT)
                || matchedBefore(toKey.apply(key), state), Named.as("having"));
    }

    private boolean passesHaving(Row key, Row state, RowEvaluator rows) {
        Row group = aggregates.output(key, state, RowEvaluator.SILENT);
        return group != null && rows.matches(step.having(), group, DropReason.HAVING);
    }
}
