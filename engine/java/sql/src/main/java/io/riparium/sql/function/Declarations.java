package io.riparium.sql.function;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The functions of one category. The overloads of a name are tried in the order in which they were declared.
 */
final class Declarations {
    private final String category;
    private final Map<String, List<Overload>> byName = new LinkedHashMap<>();

    Declarations(String category) {
        this.category = category;
    }

    Overload scalar(String signature, String summary, Function<Call, Object> body) {
        return add(new Overload(info(FunctionInfo.Kind.SCALAR, signature, summary), body, null));
    }

    /** The body returns a List of the signature's result type. */
    Overload table(String signature, String summary, Function<Call, Object> body) {
        return add(new Overload(info(FunctionInfo.Kind.TABLE, signature, summary), body, null));
    }

    Overload aggregate(String signature, String summary, Function<Binding, AggregateFunction> factory) {
        return add(new Overload(info(FunctionInfo.Kind.AGGREGATE, signature, summary), null, factory));
    }

    /** Adds an overload for BYTES to each of these string functions. */
    void alsoForBytes(String... names) {
        for (String name : names) {
            add(byName.get(name).get(0).forBytes());
        }
    }

    Map<String, List<Overload>> byName() {
        return byName;
    }

    private Overload add(Overload overload) {
        byName.computeIfAbsent(overload.info().name(), name -> new ArrayList<>()).add(overload);
        return overload;
    }

    private FunctionInfo info(FunctionInfo.Kind kind, String signature, String summary) {
        return new FunctionInfo(signature.substring(0, signature.indexOf('(')), kind, category, signature,
                summary);
    }
}
