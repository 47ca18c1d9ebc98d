package io.riparium.sql.function;

import java.util.Comparator;
import java.util.function.BinaryOperator;

/**
 * The aggregates. Their states are stored in changelog topics, so a change to one needs a new plan version.
 */
final class AggregateFunctions {
    private AggregateFunctions() {}

    static void declare(Declarations functions) {
        functions.aggregate("COUNT([value ANY]) -> BIGINT",
                "Counts the values that are not NULL. COUNT(*) counts rows.",
                NumericAggregates::count);
        functions.aggregate("COUNT_DISTINCT(value ANY) -> BIGINT",
                "Counts distinct values: exactly up to 1,024, and beyond that with a typical error of 1 %.",
                DistinctCount::aggregate);
        functions.aggregate("SUM(value NUMBER) -> NUMBER",
                "Adds the values. It is 0 without values. An overflow stops the query.",
                NumericAggregates::sum);
        functions.aggregate("AVG(value DOUBLE) -> DOUBLE", "Returns the mean, or 0 without values.",
                NumericAggregates::average);
        functions.aggregate("MIN(value SCALAR) -> SCALAR", "Returns the smallest value.",
                binding -> NumericAggregates.extreme(binding,
                        BinaryOperator.minBy(Comparator.nullsLast(binding.order()))));
        functions.aggregate("MAX(value SCALAR) -> SCALAR", "Returns the largest value.",
                binding -> NumericAggregates.extreme(binding,
                        BinaryOperator.maxBy(Comparator.nullsFirst(binding.order()))));

        functions.aggregate("STDDEV_SAMPLE(value DOUBLE) -> DOUBLE",
                "Returns the sample standard deviation, or 0 for fewer than two values.",
                binding -> Moments.aggregate(binding, moments -> Math.sqrt(moments.variance())));
        functions.aggregate("STDDEV_SAMP(value DOUBLE) -> DOUBLE",
                "Is refused, because ksqlDB returns the variance under this name. Use STDDEV_SAMPLE.",
                binding -> {
                    if (!binding.functionConfig().version3()) {
                        throw new FunctionException("In ksqlDB, STDDEV_SAMP returns the variance. Use "
                                + "STDDEV_SAMPLE, or POWER(STDDEV_SAMPLE(x), 2) for the variance.");
                    }
                    return Moments.aggregate(binding, Moments::variance);
                });
        functions.aggregate("CORRELATION(x DOUBLE, y DOUBLE) -> DOUBLE",
                "Returns the Pearson correlation coefficient, or NaN if x or y does not vary.",
                binding -> Moments.aggregate(binding, Moments::correlation));

        declareByOffset(functions, "EARLIEST_BY_OFFSET", "first", false);
        declareByOffset(functions, "LATEST_BY_OFFSET", "last", true);
        declareCollections(functions);
    }

    private static void declareByOffset(Declarations functions, String name, String which, boolean latest) {
        functions.aggregate(name + "(value T [, ignore_nulls BOOLEAN]) -> T",
                "Returns the " + which
                        + " value in offset order. It skips NULL unless ignore_nulls is false.",
                binding -> CollectionAggregates.byOffset(binding, latest, false));
        functions.aggregate(name + "(value T, n INT [, ignore_nulls BOOLEAN]) -> ARRAY<T>",
                "Returns the " + which + " n values, oldest first.",
                binding -> CollectionAggregates.byOffset(binding, latest, true));
    }

    private static void declareCollections(Declarations functions) {
        functions.aggregate("COLLECT_LIST(value T) -> ARRAY<T>",
                "Collects the first 1,000 values, including NULL.",
                CollectionAggregates::list);
        functions.aggregate("COLLECT_SET(value T) -> ARRAY<T>",
                "Collects the first 1,000 distinct values, including NULL.",
                CollectionAggregates::set);

        functions.aggregate("TOPK(value SCALAR, k INT) -> ARRAY<SCALAR>",
                "Returns the k largest values, largest first.",
                binding -> CollectionAggregates.top(binding, false));
        functions.aggregate("TOPK(value SCALAR, others ANY..., k INT) -> ARRAY<STRUCT>",
                "Returns the k largest values with other columns of their rows, in the fields sort_col, "
                        + "col0, col1 and so on.",
                binding -> CollectionAggregates.top(binding, false))
                .returning(CollectionAggregates::topRowsType);
        functions.aggregate("TOPKDISTINCT(value SCALAR, k INT) -> ARRAY<SCALAR>",
                "Returns the k largest distinct values.",
                binding -> CollectionAggregates.top(binding, true));

        functions.aggregate("HISTOGRAM(value STRING) -> MAP<STRING, BIGINT>",
                "Counts how often each of the first 1,000 distinct values occurs.",
                CollectionAggregates::histogram);
    }
}
