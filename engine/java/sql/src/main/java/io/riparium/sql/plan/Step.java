package io.riparium.sql.plan;

import io.riparium.sql.catalog.KeyWindow;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.function.AggregateFunction;
import io.riparium.sql.syntax.Query.JoinType;
import io.riparium.sql.syntax.Query.Within;
import java.util.ArrayList;
import java.util.List;

/**
 * An operator of a query. Steps pass records of a key and a row. A key has the values of the key columns,
 * followed by the start and the end of its window if it has one. A row has every readable column, and is null
 * in a table's tombstone.
 */
public sealed interface Step {
    /** Returns the only input or the left one. A scan has none. */
    Step input();

    /** Returns the steps from the leftmost scan to this one. */
    default List<Step> chain() {
        List<Step> steps = input() == null ? new ArrayList<>() : input().chain();
        steps.add(this);
        return steps;
    }

    /**
     * Reads rows with the layout of Source.rowColumns(). Unused columns become NULL, so that joins do not
     * store them.
     */
    record Scan(Source source, List<Integer> unused) implements Step {
        @Override
        public Step input() {
            return null;
        }
    }

    /** Applies WHERE. In a table, a row that does not match becomes a tombstone. */
    record Filter(Step input, Formula condition, boolean table) implements Step {}

    /**
     * Makes a row for each index of the lists. It appends their elements, and then the shared values,
     * evaluated once.
     */
    record Explode(Step input, List<Formula> lists, List<Formula> shared) implements Step {}

    /**
     * Replaces the key columns and appends their values to the row, which has the given width before.
     *
     * @param valueColumns the indexes of the key columns that depend on the value, and are NULL without one
     */
    record PartitionBy(Step input, List<Formula> key, List<Integer> valueColumns, int width,
            boolean windowed) implements Step {}

    /** How two inputs are joined. */
    enum JoinKind { STREAM_TABLE, STREAM_STREAM, TABLE_TABLE, FOREIGN_KEY }

    /**
     * An input of a join.
     *
     * @param rekey whether the join key differs from the key that the records have
     * @param partitionedLike the source whose key format assigns the partitions in the join; null for the
     * internal format
     */
    record JoinInput(Step step, int width, Formula key, KeyWindow window, boolean rekey, boolean repartition,
            Source partitionedLike) {}

    /** Gives the left row, the right row and the first key column. Joins are numbered from 1. */
    record Join(int number, JoinKind kind, JoinType type, JoinInput left, JoinInput right,
            Within within) implements Step {
        @Override
        public Step input() {
            return left.step();
        }
    }

    /** A call of an aggregate function. */
    record AggregateCall(String text, AggregateFunction function, List<Formula> arguments) {}

    /** Gives the elements of the key, then the result of each call. The window and HAVING may be null. */
    record Aggregate(Step input, boolean ofTable, List<Formula> key, boolean repartition,
            List<AggregateCall> calls,
            WindowSpec window, Formula having) implements Step {}
}
