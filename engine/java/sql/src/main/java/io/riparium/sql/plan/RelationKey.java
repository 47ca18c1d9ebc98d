package io.riparium.sql.plan;

import io.riparium.sql.catalog.KeyWindow;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.syntax.Expression;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What planning knows about the keys of a step's records.
 *
 * @param window null unless the keys are windowed
 * @param partitionedLike the source whose key format assigns the partitions; null for the internal format
 */
record RelationKey(List<Part> parts, KeyWindow window, Source partitionedLike) {
    /**
     * A key column.
     *
     * @param selectable the expressions that stand for the column in SELECT, the preferred one first
     * @param equal the expressions that have its value in every row, which excludes the optional side of an
     * outer join
     */
    record Part(List<Expression> selectable, List<Expression> equal) {}

    static RelationKey of(List<Expression> expressions, KeyWindow window, Source partitionedLike) {
        List<Part> parts = expressions.stream()
                .map(expression -> new Part(List.of(expression), List.of(expression))).toList();
        return new RelationKey(parts, window, partitionedLike);
    }

    /** Whether the qualified expressions give the key columns in their order. */
    boolean matches(List<Expression> expressions) {
        return parts.size() == expressions.size()
                && IntStream.range(0, parts.size())
                        .allMatch(i -> parts.get(i).equal().contains(expressions.get(i)));
    }

    /**
     * Whether the partition of a key can be computed. A registry format's bytes contain the producer's schema
     * ID.
     */
    boolean hasKnownPartitions() {
        return partitionedLike == null || !partitionedLike.encoding().key().format().usesRegistry();
    }

    boolean isPartitionedLike(Source source) {
        if (partitionedLike == null || source == null) {
            return partitionedLike == source;
        }
        return partitionedLike.encoding().key().equals(source.encoding().key());
    }
}
