package io.riparium.sql.function;

/**
 * The properties of a statement that configure its functions. Immutable.
 *
 * @param collectListLimit how many values COLLECT_LIST keeps
 * @param collectSetLimit how many values COLLECT_SET keeps
 * @param version3 whether the statement was stored with plan version 3, whose rules it keeps
 */
public record FunctionConfig(int collectListLimit, int collectSetLimit, boolean version3) {
    public static final String COLLECT_LIST_LIMIT = "ksql.functions.collect_list.limit";
    public static final String COLLECT_SET_LIMIT = "ksql.functions.collect_set.limit";
    /** So many numbers still fit in the state of an aggregate. */
    public static final int MAX_COLLECT_LIMIT = 30_000;
    public static final FunctionConfig DEFAULT =
            new FunctionConfig(Limits.MAX_STATE_ENTRIES, Limits.MAX_STATE_ENTRIES, false);
}
