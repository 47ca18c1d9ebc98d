package io.riparium.sql.function;

import io.riparium.sql.function.FunctionInfo.Kind;
import io.riparium.sql.syntax.Spelling;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds functions by their upper-case names, and binds them to the arguments of a call. Any thread.
 * Binding and describe() throw {@link FunctionException}.
 */
public final class FunctionRegistry {
    /** What other SQL dialects call our functions. Used only to suggest a correction. */
    private static final Map<String, String> FOREIGN_NAMES = Map.ofEntries(
            Map.entry("UPPER", "UCASE"), Map.entry("LOWER", "LCASE"), Map.entry("LENGTH", "LEN"),
            Map.entry("CHAR_LENGTH", "LEN"), Map.entry("SUBSTR", "SUBSTRING"), Map.entry("NVL", "IFNULL"),
            Map.entry("CEILING", "CEIL"), Map.entry("POW", "POWER"), Map.entry("RAND", "RANDOM"),
            Map.entry("NOW", "UNIX_TIMESTAMP"), Map.entry("DATE_FORMAT", "FORMAT_TIMESTAMP"),
            Map.entry("TO_TIMESTAMP", "PARSE_TIMESTAMP"), Map.entry("JSON_VALUE", "EXTRACTJSONFIELD"),
            Map.entry("JSON_EXTRACT", "EXTRACTJSONFIELD"), Map.entry("CARDINALITY", "ARRAY_LENGTH"),
            Map.entry("UNNEST", "EXPLODE"), Map.entry("ARRAY_AGG", "COLLECT_LIST"),
            Map.entry("AVERAGE", "AVG"),
            Map.entry("STDDEV", "STDDEV_SAMPLE"), Map.entry("CORR", "CORRELATION"),
            Map.entry("FIRST_VALUE", "EARLIEST_BY_OFFSET"), Map.entry("LAST_VALUE", "LATEST_BY_OFFSET"));

    private FunctionRegistry() {}

    public static ScalarFunction scalar(String name, List<Argument> arguments,
            FunctionConfig functionConfig) {
        Binding binding = bind(name, Kind.SCALAR, arguments, functionConfig);
        return new ScalarFunction(binding.resultType(),
                values -> binding.overload().evaluate(binding, values));
    }

    public static TableFunction table(String name, List<Argument> arguments, FunctionConfig functionConfig) {
        Binding binding = bind(name, Kind.TABLE, arguments, functionConfig);
        return new TableFunction(binding.resultType(),
                values -> binding.overload().evaluate(binding, values));
    }

    /** COUNT(*) has no arguments. */
    public static AggregateFunction aggregate(String name, List<Argument> arguments,
            FunctionConfig functionConfig) {
        Binding binding = bind(name, Kind.AGGREGATE, arguments, functionConfig);
        return binding.overload().aggregate(binding);
    }

    public static boolean isAggregate(String name) {
        return Category.AGGREGATE.functions().containsKey(name);
    }

    public static boolean isTable(String name) {
        return Category.TABLE.functions().containsKey(name);
    }

    /** Returns the first overload of each function, sorted by name. */
    public static List<FunctionInfo> list() {
        return Stream.of(Category.values())
                .flatMap(category -> category.functions().values().stream())
                .map(overloads -> overloads.get(0).info())
                .sorted(Comparator.comparing(FunctionInfo::name))
                .toList();
    }

    /** Returns every overload of a function. */
    public static List<FunctionInfo> describe(String name) {
        return require(name).stream().map(Overload::info).toList();
    }

    private static Binding bind(String name, Kind kind, List<Argument> arguments,
            FunctionConfig functionConfig) {
        List<Overload> overloads = require(name);
        Kind actual = overloads.get(0).info().kind();
        if (actual != kind) {
            throw new FunctionException(name + switch (actual) {
                case AGGREGATE ->
                    " is an aggregate function. Use it in SELECT or HAVING of a query with GROUP BY.";
                case TABLE -> " is a table function. Use it in SELECT of a query on a stream.";
                case SCALAR -> " is a scalar function.";
            });
        }

        for (Overload overload : overloads) {
            Binding binding = Binding.match(overload, arguments, functionConfig);
            if (binding != null) {
                return binding;
            }
        }

        String given = arguments.stream()
                .map(argument -> argument instanceof Argument.Value value ? value.type().toString()
                        : "lambda")
                .collect(Collectors.joining(", "));
        String expected =
                describe(name).stream().map(FunctionInfo::signature).collect(Collectors.joining(" or "));
        throw new FunctionException(
                name + " does not accept the arguments (" + given + "). Expected " + expected + ".");
    }

    private static List<Overload> require(String name) {
        List<Overload> overloads = find(name);
        if (overloads != null) {
            return overloads;
        }
        String suggestion = FOREIGN_NAMES.containsKey(name)
                ? FOREIGN_NAMES.get(name)
                : Spelling.closest(name, list().stream().map(FunctionInfo::name).toList());
        String hint = suggestion != null ? "Did you mean " + suggestion + "?"
                : "SHOW FUNCTIONS lists all functions.";
        throw new FunctionException("Unknown function " + name + ". " + hint, suggestion);
    }

    private static List<Overload> find(String name) {
        for (Category category : Category.values()) {
            List<Overload> overloads = category.functions().get(name);
            if (overloads != null) {
                return overloads;
            }
        }
        return null;
    }
}
