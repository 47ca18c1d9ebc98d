package io.riparium.sql.plan;

import io.riparium.sql.catalog.Source;
import io.riparium.sql.syntax.Query.WindowType;
import io.riparium.sql.syntax.Query.Within;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Describes plans for EXPLAIN and for comparing their state. */
final class PlanText {
    private PlanText() {}

    static String explain(Step root, Projection projection) {
        StringBuilder text = new StringBuilder();
        for (Step step : root.chain()) {
            text.append(describe(step)).append('\n');
            if (step instanceof Step.Aggregate aggregate && aggregate.having() != null) {
                text.append("Filter groups ").append(aggregate.having()).append('\n');
            }
        }
        return text + "Select " + list(projection.values()) + "\n";
    }

    /** Leaves out what can change without invalidating offsets and stores: filters and projections. */
    static String stateLayout(Step root) {
        StringBuilder text = new StringBuilder();
        List<Step> steps = root.chain();

        for (Step step : steps) {
            if (!(step instanceof Step.Filter || step instanceof Step.Explode)) {
                text.append(describe(step)).append('\n');
            }
            if (step instanceof Step.Join join) {
                text.append(storedColumns(join.right().step()));
                if (join.kind() != Step.JoinKind.STREAM_TABLE || join.left().repartition()) {
                    text.append(storedColumns(steps.get(0)));
                }
            }
        }

        return text.toString();
    }

    static String describe(Source source) {
        return source.kind() + " " + source.name() + " (topic " + source.topic().name() + ")";
    }

    private static String storedColumns(Step step) {
        Step.Scan scan = (Step.Scan) step;
        return scan.source().schema() + " without " + scan.unused() + "\n";
    }

    private static String describe(Step step) {
        if (step instanceof Step.Scan scan) {
            return "Read " + describe(scan.source());
        } else if (step instanceof Step.Filter filter) {
            return "Filter " + filter.condition();
        } else if (step instanceof Step.Explode explode) {
            return "Expand " + list(explode.lists());
        } else if (step instanceof Step.PartitionBy partitionBy) {
            return "Partition by " + (partitionBy.key().isEmpty() ? "NULL" : list(partitionBy.key()));
        }
        return step instanceof Step.Join join ? join(join) : aggregate((Step.Aggregate) step);
    }

    private static String join(Step.Join join) {
        String kind = join.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
        String text = "Join (" + join.type() + ", " + kind + ") on " + join.left().key() + " = "
                + join.right().key();
        Within within = join.within();
        if (within != null) {
            text += ", from " + within.before().toMillis() + " ms before to " + within.after().toMillis()
                    + " ms after"
                    + (within.grace() == null ? "" : ", grace " + within.grace().toMillis() + " ms");
        }
        return text + "\n  " + describe(join.right().step()) + repartition(join.left())
                + repartition(join.right());
    }

    private static String repartition(Step.JoinInput input) {
        String like = input.partitionedLike() == null ? "" : ", like " + input.partitionedLike().name();
        return input.repartition() ? "\n  Repartition by " + input.key() + like : "";
    }

    private static String aggregate(Step.Aggregate aggregate) {
        String text = (aggregate.repartition() ? "Repartition by " + list(aggregate.key()) + "\n" : "")
                + "Aggregate "
                + list(aggregate.calls().stream().map(Step.AggregateCall::text).toList()) + " by "
                + list(aggregate.key());

        WindowSpec window = aggregate.window();
        if (window == null) {
            return text;
        }
        return text + "\n  " + window.type() + " window of " + window.size() + " ms"
                + (window.type() == WindowType.HOPPING ? " every " + window.advance() + " ms" : "")
                + ", grace " + window.grace()
                + " ms, retention " + window.retention() + " ms"
                + (window.emitFinal() ? ", final results only" : "");
    }

    private static String list(List<?> items) {
        return items.stream().map(Object::toString).collect(Collectors.joining(", "));
    }
}
