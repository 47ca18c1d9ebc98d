package io.riparium.sql.topology;

import io.riparium.sql.catalog.KeyWindow;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.format.Format;
import io.riparium.sql.format.FormatSpec;
import io.riparium.sql.format.InternalSerde;
import io.riparium.sql.plan.Planner;
import io.riparium.sql.plan.QueryPlan;
import io.riparium.sql.plan.Step;
import io.riparium.sql.syntax.Query.JoinType;
import io.riparium.sql.syntax.SqlFormatter;
import io.riparium.sql.types.RefusalException;
import io.riparium.sql.types.Row;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.processor.StreamPartitioner;

/**
 * Brings all rows of a key to one partition before a step with state, whichever partitioner their producers
 * used. A row that is at home stays there and keeps its order. Any other row takes a repartition topic.
 *
 * <p>A query of state version 3 has no such topics, and its state is wherever its rows were. It stops at a
 * row that is not at home. Source: decision 0096.
 */
final class Placement {
    /** Gives the partition for a key and the row's present partition. */
    private interface Route {
        int partition(Row key, int present);
    }

    /** A row, and whether it must change its partition. */
    private record Routed(Row row, boolean moves) {}

    private final BuildContext context;
    private final QueryPlan plan;
    private final SourceTopics topics;
    private final boolean version3;
    private final Map<String, SourcePartitioner> partitioners = new HashMap<>();
    private volatile int agreeingKeys;

    Placement(BuildContext context, QueryPlan plan, SourceTopics topics, int stateVersion) {
        this.context = context;
        this.plan = plan;
        this.topics = topics;
        version3 = stateVersion == Planner.OLDEST_VERSION;
        plan.sources().forEach(source -> partitioners.put(source.name(), createPartitioner(source)));
    }

    /** Places the rows of a query's only source. */
    KStream<Row, Row> ofSource(KStream<Row, Row> rows, String name) {
        Source source = plan.sources().get(0);
        KeyWindow window = source.encoding().window();
        if (version3 && usesRegistry(source)) {
            return rows;
        }

        Route route = partitioners.get(source.name())::settle;
        return ordered(rows, name, source, input -> bringHome(input, name, source, window, route));
    }

    /** Co-partitions an input of a join with the other one. */
    KStream<Row, Row> ofJoinInput(KStream<Row, Row> rows, String name, Step.Join join, Step.JoinInput side) {
        Source like = side.partitionedLike();
        if (!side.repartition() && like == null) {
            return rows;
        }

        boolean isLookedUp = join.kind() == Step.JoinKind.STREAM_TABLE && side == join.right();
        if (!side.repartition() && isLookedUp && !version3) {
            // A row that took a repartition topic could arrive after the rows of the stream that need it.
            return requireAtHome(rows, name, like, route(join, side), () -> false, cannotLookUp(like));
        }

        KeyWindow window = join.left().window();
        UnaryOperator<KStream<Row, Row>> place = side.repartition()
                ? input -> input.repartition(
                        context.repartitioned(name, window).withStreamPartitioner(partitioner(join, side)))
                : input -> bringHome(input, name, like, window, route(join, side));
        return side.step() instanceof Step.Scan scan ? ordered(rows, name, scan.source(), place)
                : place.apply(rows);
    }

    /** Returns the partitioner of records that are sent to this input's partitions. */
    <V> StreamPartitioner<Row, V> partitioner(Step.Join join, Step.JoinInput side) {
        if (side.partitionedLike() == null) {
            return new KeyCodec(InternalSerde.ROW, join.left().window()).partitioner();
        }
        return partitioner(route(join, side));
    }

    private static <V> StreamPartitioner<Row, V> partitioner(Route route) {
        return (topic, key, value, partitions) -> key == null ? Optional.empty()
                : Optional.of(Set.of(route.partition(key, SourcePartitioner.ANYWHERE) % partitions));
    }

    /**
     * The stream of a stream-table join leaves no state behind, so it need not guess the partitioner of a
     * table that is still empty. The exception is an aggregation of its unmatched rows.
     */
    private Route route(Step.Join join, Step.JoinInput side) {
        SourcePartitioner like = partitioners.get(side.partitionedLike().name());
        boolean aggregatesUnmatched = join.type() != JoinType.INNER
                && plan.root() instanceof Step.Aggregate aggregate && !aggregate.repartition();
        if (join.kind() != Step.JoinKind.STREAM_TABLE || side == join.right() || aggregatesUnmatched) {
            return like::settle;
        }

        return (key, present) -> {
            int partition = like.find(key, present);
            if (like.isUnknown() && (!version3 || side.repartition())) {
                throw new RefusalException(cannotLookUp(like.source()));
            }
            return partition;
        };
    }

    private KStream<Row, Row> ordered(KStream<Row, Row> rows, String name, Source source,
            UnaryOperator<KStream<Row, Row>> place) {
        boolean needsOrder =
                source.table() && source.encoding().window() == null && !version3 && partitions(source) > 1;
        return needsOrder ? LatestRow.after(context, rows, name, place) : place.apply(rows);
    }

    private KStream<Row, Row> bringHome(KStream<Row, Row> rows, String name, Source like, KeyWindow window,
            Route route) {
        if (version3) {
            return requireAtHome(rows, name, like, route, this::trustsCustomPartitioner,
                    "The producers of its sources use different partitioners or spellings of keys, so its "
                            + "results are incomplete. Drop the query and create it again, which "
                            + "repartitions the rows.");
        }
        if (partitions(like) == 1) {
            return rows;
        }

        KStream<Row, Routed> routed =
                context.process(rows, name + "-route", (record, task) -> task.forward(record,
                        new Routed(record.value(), !isAtHome(record.key(), task.partition(), route))));
        KStream<Row, Row> moved = branch(routed, name + "-moves", true)
                .repartition(context.repartitioned(name + "-moved", window)
                        .withNumberOfPartitions(partitions(like)).withStreamPartitioner(partitioner(route)));
        return branch(routed, name + "-stays", false).merge(moved, Named.as(name + "-placed"));
    }

    private KStream<Row, Row> branch(KStream<Row, Routed> routed, String name, boolean moves) {
        return context.process(routed, name, (record, task) -> {
            if (record.value().moves() == moves) {
                task.forward(record, record.value().row());
            }
        });
    }

    private KStream<Row, Row> requireAtHome(KStream<Row, Row> rows, String name, Source like, Route route,
            BooleanSupplier excused, String message) {
        if (partitions(like) == 1) {
            return rows;
        }

        return context.process(rows, name + "-check", (record, task) -> {
            if (!isAtHome(record.key(), task.partition(), route) && !excused.getAsBoolean()) {
                throw new RefusalException(message);
            }
            task.forward(record, record.value());
        });
    }

    private static boolean isAtHome(Row key, int partition, Route route) {
        return key == null || route.partition(key, partition) == partition;
    }

    /** A query that computes no partitions is right if all producers share a custom partitioner. */
    private boolean trustsCustomPartitioner() {
        return plan.root().chain().stream().noneMatch(Placement::computesPartitions)
                && partitioners.values().stream().allMatch(SourcePartitioner::mayBeCustom) && samplesAgree();
    }

    /** Any row may ask, so samples are compared again only when they have grown. */
    private boolean samplesAgree() {
        Collection<SourcePartitioner> all = partitioners.values();
        int keys = all.stream().mapToInt(SourcePartitioner::sampledKeys).sum();
        if (keys != agreeingKeys && !all.stream().allMatch(one -> all.stream().allMatch(one::agreesWith))) {
            return false;
        }

        agreeingKeys = keys;
        return true;
    }

    private static boolean computesPartitions(Step step) {
        return step instanceof Step.Join join && (join.kind() == Step.JoinKind.FOREIGN_KEY
                || join.left().repartition() || join.right().repartition());
    }

    private SourcePartitioner createPartitioner(Source source) {
        KeyWindow window = source.encoding().window();
        if (usesRegistry(source) && plan.sources().size() == 1) {
            // The schema ID in the keys may change, and no row needs to stay where it is.
            return new SourcePartitioner(source, new KeyCodec(InternalSerde.ROW, window), null, topics,
                    EnumSet.of(Partitioner.MURMUR2), false);
        }

        FormatSpec format = source.encoding().key();
        Function<FormatSpec, KeyCodec> codec =
                spec -> new KeyCodec(context.serdes.serde(spec, source.schema().key(), true), window);
        IntFunction<KeyCodec> bySchemaId =
                usesRegistry(source) ? id -> codec.apply(format.withSchemaId(id)) : null;

        // Version 3 has placed the state of such joins with murmur2.
        boolean hasHashedState = version3 && plan.root().chain().stream().anyMatch(
                step -> computesPartitions(step) && ((Step.Join) step).kind() != Step.JoinKind.STREAM_TABLE);
        return new SourcePartitioner(source, codec.apply(format), bySchemaId, topics,
                hasHashedState ? EnumSet.of(Partitioner.MURMUR2) : EnumSet.allOf(Partitioner.class),
                !version3 && window == null && format.format() == Format.JSON);
    }

    private int partitions(Source source) {
        return partitioners.get(source.name()).partitions();
    }

    private static boolean usesRegistry(Source source) {
        return source.encoding().key().format().usesRegistry();
    }

    private static String cannotLookUp(Source table) {
        return "The keys of " + table.name()
                + " were not all written with one known partitioner and in one spelling, "
                + "so the join would miss rows. Join a copy: CREATE TABLE "
                + SqlFormatter.name(table.name() + "_COPY")
                + " AS SELECT * FROM " + SqlFormatter.name(table.name()) + ";";
    }
}
