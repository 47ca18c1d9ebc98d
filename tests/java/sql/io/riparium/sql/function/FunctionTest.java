package io.riparium.sql.function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.riparium.sql.expression.Compiled;
import io.riparium.sql.expression.ExpressionCompiler;
import io.riparium.sql.expression.Scope;
import io.riparium.sql.function.FunctionCases.Case;
import io.riparium.sql.syntax.Expression;
import io.riparium.sql.syntax.Parser;
import io.riparium.sql.types.SqlType.ArrayOf;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class FunctionTest {
    /** These can give a value for a NULL argument. Their cases say which. */
    private static final Pattern NULL_AWARE =
            Pattern.compile("COALESCE|IFNULL|NULLIF|GREATEST|LEAST|ELT|FIELD|CONCAT(_WS)?|INSTR"
                    + "|GEO_DISTANCE|MASK|ARRAY_(CONTAINS|JOIN|CONCAT|REMOVE)|MAP_UNION|REDUCE"
                    + "|(IS|TO)_JSON_STRING|JSON_ARRAY_CONTAINS");

    @TestFactory
    Stream<DynamicTest> callsGiveTheExpectedResults() throws IOException {
        return DynamicTest.stream(FunctionCases.load("scalar.txt"), Case::sql,
                test -> FunctionCases.check(test.sql(), FunctionTest::tableFunctionAsArray, test.expected()));
    }

    @TestFactory
    Stream<DynamicTest> aNullArgumentGivesNullAndNeverFails() throws IOException {
        return DynamicTest.stream(FunctionCases.load("scalar.txt").filter(Case::succeeds), Case::sql,
                test -> {
                    if (Parser.expression(test.sql()) instanceof Expression.Call call
                            && !FunctionRegistry.isTable(call.name())) {
                        call.arguments().stream().filter(argument -> !(argument instanceof Expression.Lambda))
                                .forEach(argument -> checkWithNull(call, argument));
                    }
                });
    }

    @Test
    void everyFunctionHasACase() throws IOException {
        Set<String> untested =
                new TreeSet<>(FunctionRegistry.list().stream().map(FunctionInfo::name).toList());
        Stream.concat(FunctionCases.load("scalar.txt"), FunctionCases.load("aggregate.txt"))
                .filter(Case::succeeds)
                .forEach(test -> untested.remove(test.sql().substring(0, test.sql().indexOf('('))));
        assertEquals(Set.of("STDDEV_SAMP"), untested); // Only stored statements may call it.
    }

    @Test
    void theGuideListsExactlyTheRegisteredOverloads() throws IOException {
        List<String> guide = FunctionCases.read("resources/guide/sql-functions.md").lines()
                .filter(line -> line.startsWith("| `") && line.contains(") -> ")).toList();
        List<String> rows = FunctionRegistry.list().stream()
                .flatMap(function -> FunctionRegistry.describe(function.name()).stream())
                .map(overload -> "| `" + overload.signature() + "` | " + overload.summary() + " |").toList();
        assertEquals(List.of(), rows.stream().filter(row -> !guide.contains(row)).toList(),
                "Add to the guide");
        assertEquals(List.of(), guide.stream().filter(row -> !rows.contains(row)).toList(),
                "Remove from the guide");
    }

    private static void checkWithNull(Expression.Call call, Expression argument) {
        Compiled typedNull =
                new Compiled(ExpressionCompiler.compile(argument, Scope.EMPTY).type(), row -> null);
        Object result = FunctionCases
                .evaluate(ExpressionCompiler.compile(call, part -> part == argument ? typedNull : null));
        if (!NULL_AWARE.matcher(call.name()).matches()) {
            assertNull(result);
        }
    }

    private static Compiled tableFunctionAsArray(Expression expression) {
        if (!(expression instanceof Expression.Call call) || !FunctionRegistry.isTable(call.name())) {
            return null;
        }
        TableFunction function =
                FunctionRegistry.table(call.name(), FunctionCases.arguments(call, Scope.EMPTY),
                        FunctionConfig.DEFAULT);
        Object array =
                FunctionCases.evaluate(ExpressionCompiler.compile(call.arguments().get(0), Scope.EMPTY));
        return new Compiled(new ArrayOf(function.type()), row -> function.apply(new Object[]{array}));
    }
}
