package io.riparium.sql.expression;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.sql.syntax.Parser;
import io.riparium.sql.syntax.Query;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.StatementText;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class HostileInputTest {
    private static String nest(String before, String core, String after, int levels) {
        return before.repeat(levels) + core + after.repeat(levels);
    }

    private static String evaluate(String text) {
        return SampleRow.evaluate(SampleRow.compile(text));
    }

    @TestFactory
    Stream<DynamicTest> rejectsOversizedExpressions() {
        return Stream.of(
                Map.entry("nested", nest("(", "1", ")", 20_000)),
                Map.entry("nested", nest("NOT ", "TRUE", "", 20_000)),
                Map.entry("nested", nest("- ", "i", "", 20_000)),
                Map.entry("chains", nest("", "1", " + 1", 20_000)),
                Map.entry("chains", nest("", "p", "->x", 20_000)),
                Map.entry("chains", nest("(", "1", " + 1".repeat(50) + ")", 50)),
                Map.entry("levels", "CAST(NULL AS " + nest("ARRAY<", "INT", ">", 20_000) + ")"),
                Map.entry("too large", nest("TRANSFORM(", "a", ", x => STRUCT(l := x, r := x))", 50)),
                Map.entry("tokens", "i IN (1" + ",1".repeat(60_000) + ")"),
                Map.entry("Round", "0." + "1".repeat(500_000)))
                .map(entry -> DynamicTest.dynamicTest(entry.getValue().substring(0, 20), () -> {
                    SqlException error =
                            assertThrows(SqlException.class, () -> SampleRow.compile(entry.getValue()));
                    assertTrue(error.reason().contains(entry.getKey()), error.reason());
                }));
    }

    @Test
    void acceptsLongListsAndTheGreatestDepth() {
        assertEquals("true", evaluate("i = 0 OR ".repeat(10_000) + "i = 7"));
        assertEquals("7", evaluate(nest("ABS(", "i", ")", 63)));
        String chain = "1" + " + 1".repeat(199);
        assertEquals("200", evaluate(chain));
        assertEquals(Parser.expression(chain), Parser.expression(chain).rewrite(expression -> null));
    }

    @Test
    void boundsVariableExpansion() {
        StatementText text = new StatementText("PRINT '" + "${x}".repeat(100_000) + "'", 1, 1);
        assertThrows(SqlException.class,
                () -> Parser.parse(text, Map.of("x", "x".repeat(100_000)), Map.of()));
    }

    @Test
    void boundsTheWorkForOneRow() {
        assertEquals("false", evaluate("'" + "a".repeat(5000) + "' LIKE '" + "%a".repeat(100) + "b'"));
        assertEquals("fails", evaluate("'" + "a".repeat(400_000) + "' LIKE '%" + "a".repeat(200_000) + "b'"));
        assertEquals("fails", evaluate(nest("REDUCE(a, 0, (x, y) => ", "1", ")", 40)));
        assertEquals("fails", evaluate("REDUCE(ARRAY[1" + ",1".repeat(60) + "], s, (x, y) => x + x)"));
    }

    @TestFactory
    Stream<DynamicTest> aLimitEndsTheWholeExpression() {
        String loop = "TRANSFORM(GENERATE_SERIES(1, 20000), x => %s)";
        return Stream.of(
                Map.entry("8 MiB", "LPAD(s, 9000000, s)"),
                Map.entry("backtracks", "REGEXP_EXTRACT('(.*a){20}b', LPAD('', 60, 'a'))"),
                Map.entry("Lambdas were called", nest("REDUCE(a, 0, (x, y) => ", "1", ")", 40)),
                Map.entry("errors for one row", loop.formatted("CAST(s AS INT)")),
                Map.entry("too much work",
                        loop.formatted("INT_FROM_BYTES(TO_BYTES('" + "z".repeat(99_999) + "', 'hex'))")))
                .map(entry -> DynamicTest.dynamicTest(entry.getKey(), () -> {
                    String result = SampleRow.recover("ARRAY[" + entry.getValue() + " IS NULL]");
                    assertTrue(result.startsWith("null: ") && result.contains(entry.getKey()), result);
                }));
    }

    @Test
    void mutatedStatementsFailOnlyWithSqlException() {
        List<String> seeds = List.of(
                "SELECT CASE i WHEN 1 THEN a [ - l ] ELSE p -> x % d END , CAST ( t AS STRING ) || s NOT "
                        + "LIKE 'a' FROM s",
                "SELECT TRANSFORM ( a , x => x / 1E0 ) , MAP ( s := NULL ) , rowtime BETWEEN '2026' AND "
                        + "1.5 FROM s ;",
                "SELECT * FROM s LEFT JOIN t WITHIN 1 DAY ON s . i = l WINDOW SESSION ( 1 DAY ) GROUP BY i "
                        + "EMIT FINAL",
                "CREATE TABLE t ( i DECIMAL ( 2 , 1 ) PRIMARY KEY , p STRUCT < `x` INT > ) WITH ( a = TRUE )",
                "INSERT INTO s ( i ) VALUES ( 1 )", "PRINT a FROM BEGINNING", "DESCRIBE s EXTENDED");
        String[] words = (String.join(" ", seeds) + " ' \" /* ${x} + IN IS ARRAY ORDER").split(" ");

        Random random = new Random(1);
        int compiled = 0;
        for (int i = 0; i < 10_000; i++) {
            String[] tokens = seeds.get(i % seeds.size()).split(" ");
            for (int edits = random.nextInt(1, 3); edits > 0; edits--) {
                tokens[random.nextInt(tokens.length)] =
                        random.nextInt(4) == 0 ? "" : words[random.nextInt(words.length)];
            }

            compiled += compileItems(String.join(" ", tokens));
        }

        assertTrue(compiled > 50, "Only " + compiled + " expressions were valid.");
    }

    private static int compileItems(String text) {
        int compiled = 0;
        try {
            if (Parser.parse(text, Map.of()).statement() instanceof Query query) {
                for (Query.SelectItem item : query.items()) {
                    evaluate(item.position().text());
                    compiled++;
                }
            }
        } catch (SqlException error) {
            assertTrue(text.contains(error.position().text()), text);
        } catch (RuntimeException error) {
            throw new AssertionError(text, error);
        }

        return compiled;
    }
}
