package io.riparium.sql.function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.sql.expression.Compiled;
import io.riparium.sql.expression.ExpressionCompiler;
import io.riparium.sql.expression.Scope;
import io.riparium.sql.syntax.Expression;
import io.riparium.sql.syntax.Parser;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.types.Decimals;
import io.riparium.sql.types.SqlType.Decimal;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads and checks the tables of cases. An expected result is a SQL expression, TYPE 'text' as short for a
 * CAST, "rejected: MESSAGE" for an error in the statement, or "fails: MESSAGE" for an error in a row.
 */
final class FunctionCases {
    record Case(String sql, String expected) {
        boolean succeeds() {
            return !expected.startsWith("rejected: ") && !expected.startsWith("fails: ");
        }
    }

    private FunctionCases() {}

    /** Reads a file of the repository, from any working directory inside it. */
    static String read(String path) throws IOException {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.exists(root.resolve("CMakePresets.json"))) {
            root = root.getParent();
        }
        return Files.readString(root.resolve(path));
    }

    static Stream<Case> load(String name) throws IOException {
        return read("tests/java/sql/io/riparium/sql/function/" + name).lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> line.split(" ==> "))
                .map(parts -> new Case(parts[0], parts[1]));
    }

    static Compiled compile(String sql, Scope scope) {
        return ExpressionCompiler.compile(Parser.expression(sql), scope);
    }

    static Object evaluate(Compiled compiled, Object... row) {
        return compiled.evaluator().evaluate(row);
    }

    static List<Argument> arguments(Expression.Call call, Scope scope) {
        return call.arguments().stream()
                .<Argument>map(
                        argument -> new Argument.Value(ExpressionCompiler.compile(argument, scope).type(),
                                argument instanceof Expression.Literal literal ? literal.value() : null))
                .toList();
    }

    static void check(String sql, Scope scope, String expected) {
        String message = expected.substring(expected.indexOf(' ') + 1);
        if (expected.startsWith("rejected: ")) {
            Exception error = assertThrows(RuntimeException.class, () -> compile(sql, scope));
            assertTrue(error instanceof SqlException || error instanceof FunctionException, error::toString);
            assertTrue(error.getMessage().contains(message), error::toString);
            return;
        }

        Compiled compiled = compile(sql, scope);
        if (expected.startsWith("fails: ")) {
            Exception error = assertThrows(RuntimeException.class, () -> evaluate(compiled));
            assertTrue(error.getMessage().contains(message), error::toString);
            return;
        }

        Compiled wanted = compile(
                expected.replaceFirst("^([A-Z]+|DECIMAL\\(.*\\)) ('.*')$", "CAST($2 AS $1)"), Scope.EMPTY);
        Object actual = evaluate(compiled);
        if (actual instanceof Double number) {
            assertEquals((Double) evaluate(wanted), number, 1e-6);
        } else {
            assertEquals(evaluate(wanted), actual);
        }

        if (actual instanceof BigDecimal number) {
            assertEquals(Decimals.fit(number, (Decimal) compiled.type()), number);
        } else if (actual != null && !actual.equals(List.of())) {
            assertEquals(wanted.type(), compiled.type());
        }
    }
}
