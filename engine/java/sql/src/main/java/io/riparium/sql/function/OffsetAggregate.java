package io.riparium.sql.function;

import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.SqlType.ArrayOf;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.SqlType.Struct;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** EARLIEST_BY_OFFSET and LATEST_BY_OFFSET. The state is a list of sequences and values, oldest first. */
record OffsetAggregate(SqlType valueType, boolean latest, boolean array, int count, boolean ignoreNulls)
        implements
            AggregateFunction {
    @Override
    public SqlType type() {
        return array ? new ArrayOf(valueType) : valueType;
    }

    @Override
    public SqlType stateType() {
        return new ArrayOf(new Struct(
                List.of(new Column("SEQUENCE", Primitive.BIGINT), new Column("VALUE", valueType))));
    }

    @Override
    public Object init() {
        return List.of();
    }

    /** The order of arrival decides here: after a join, the offsets are those of different topics. */
    @Override
    public Object add(Object state, Object[] arguments, long sequence) {
        if (arguments[0] == null && ignoreNulls) {
            return state;
        }
        return truncate(CollectionAggregates.concat(state, List.of(Arrays.asList(sequence, arguments[0]))));
    }

    @Override
    public Object merge(Object first, Object second) {
        List<Object> entries = CollectionAggregates.concat(first, second);
        entries.sort(Comparator.comparingLong(entry -> (Long) CollectionAggregates.element(entry, 0)));
        return truncate(entries);
    }

    @Override
    public Object result(Object state) {
        List<?> entries = (List<?>) state;
        if (array) {
            return entries.stream().map(entry -> CollectionAggregates.element(entry, 1)).toList();
        }
        return entries.isEmpty() ? null : CollectionAggregates.element(entries.get(0), 1);
    }

    private List<Object> truncate(List<Object> entries) {
        if (!latest) {
            return CollectionAggregates.truncate(entries, count);
        }
        Collections.reverse(entries);
        List<Object> kept = CollectionAggregates.truncate(entries, count);
        Collections.reverse(kept);
        return kept;
    }
}
