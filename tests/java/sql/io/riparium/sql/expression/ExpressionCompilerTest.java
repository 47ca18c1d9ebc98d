package io.riparium.sql.expression;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.sql.syntax.CaseTable;
import io.riparium.sql.syntax.Expression;
import io.riparium.sql.syntax.Parser;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.SqlType;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class ExpressionCompilerTest {
    private static Stream<DynamicTest> typesAndValues(String table) {
        return CaseTable.cases(table, cells -> {
            Compiled compiled = SampleRow.compile(cells.get(0));
            assertEquals(Parser.type(cells.get(1)), compiled.type());
            assertEquals(cells.get(2), SampleRow.evaluate(compiled));
        });
    }

    @TestFactory
    Stream<DynamicTest> computesNumbersAndStrings() {
        return typesAndValues("""
                -2147483648          | INT            | -2147483648
                2147483648           | BIGINT         | 2147483648
                2.345                | DECIMAL(4, 3)  | 2.345
                0.05                 | DECIMAL(2, 2)  | 0.05
                1E3                  | DOUBLE         | 1000.0
                -i / 2               | INT            | -3
                -i % 4               | INT            | -3
                i * l - 1            | BIGINT         | 69
                d + 0.125            | DECIMAL(6, 3)  | 12.625
                -d - i               | DECIMAL(13, 2) | -19.50
                d + l                | DECIMAL(22, 2) | 22.50
                d * 1.5              | DECIMAL(7, 3)  | 18.750
                d / 3.0              | DECIMAL(9, 6)  | 4.166667
                d / d                | DECIMAL(11, 7) | 1.0000000
                d % 5                | DECIMAL(4, 2)  | 2.50
                d * 2E0              | DOUBLE         | 25.0
                i / 0E0              | DOUBLE         | Infinity
                i / 0                | INT            | fails
                d / 0.0              | DECIMAL(9, 6)  | fails
                2147483647 + i       | INT            | stops
                -2147483648 / -1     | INT            | stops
                rowtime * rowtime    | BIGINT         | stops
                -no_i + l            | BIGINT         | null
                i + NULL             | INT            | null
                s + 'd'              | STRING         | abcd
                s + no_s             | STRING         | null
                s || no_s || 'd'     | STRING         | abcd
                """);
    }

    @TestFactory
    Stream<DynamicTest> casts() {
        return typesAndValues("""
                CAST(-d AS INT)                             | INT           | -12
                CAST(1.9E0 AS BIGINT)                       | BIGINT        | 1
                CAST(rowtime AS INT)                        | INT           | stops
                CAST(0E0 / 0 AS BIGINT)                     | BIGINT        | fails
                CAST(d AS DECIMAL(2, 0))                    | DECIMAL(2, 0) | 13
                CAST(0.005 AS DECIMAL(2, 2))                | DECIMAL(2, 2) | 0.01
                CAST(9.99 AS DECIMAL(2, 1))                 | DECIMAL(2, 1) | fails
                CAST('1E999999999' AS DECIMAL(2, 1))        | DECIMAL(2, 1) | fails
                CAST('1E-999999999' AS DECIMAL(2, 1))       | DECIMAL(2, 1) | 0.0
                CAST(' 49 ' AS INT)                         | INT           | 49
                CAST(s AS DOUBLE)                           | DOUBLE        | fails
                CAST('tRUE' AS BOOLEAN)                     | BOOLEAN       | true
                CAST(no_s AS BOOLEAN)                       | BOOLEAN       | null
                CAST(ARRAY['yes', s, ' true'] AS ARRAY<BOOLEAN>) | ARRAY<BOOLEAN> | [false, false, false]
                CAST(no_i AS STRING)                        | STRING        | null
                CAST(NULL AS ARRAY<INT>)                    | ARRAY<INT>    | null
                CAST(0.00000001 AS STRING)                  | STRING        | 0.00000001
                CAST(t AS STRING)                           | STRING        | 2026-05-04T12:00:00.000
                CAST(CAST(t AS TIME) AS STRING)             | STRING        | 12:00:00
                CAST(CAST(t AS DATE) AS TIMESTAMP)          | TIMESTAMP     | 2026-05-04T00:00:00Z
                CAST('2026-05-04 01:02:03.4567' AS TIMESTAMP) | TIMESTAMP   | 2026-05-04T01:02:03.456Z
                CAST('2026-05-04T12:00-0330' AS TIMESTAMP)  | TIMESTAMP     | 2026-05-04T15:30:00Z
                CAST('2026-02-30' AS TIMESTAMP)             | TIMESTAMP     | fails
                CAST('2026-05' AS DATE)                     | DATE          | 2026-05-01
                CAST(TRUE AS STRING)                        | STRING        | true
                CAST(MAP(1 := ARRAY[p, NULL]) AS STRING)    | STRING        | {1=[Struct{X=1,name=n}, null]}
                CAST(a AS ARRAY<DOUBLE>)                    | ARRAY<DOUBLE> | [1.0, 2.0, 3.0]
                CAST(p AS STRUCT<y INT, x DOUBLE>)          | STRUCT<y INT, x DOUBLE> | [null, 1.0]
                """);
    }

    @TestFactory
    Stream<DynamicTest> coercesListsToACommonType() {
        return typesAndValues(
                """
                        ARRAY[s, 1, 2.50, TRUE]                    | ARRAY<STRING>         | [abc, 1, 2.50, true]
                        MAP(s := s, 5 := FALSE)                    | MAP<STRING, STRING>   | {abc=abc, 5=false}
                        ARRAY[TRUE, 'Ye', 'tr', 'FA', 'n']         | ARRAY<BOOLEAN>        | [true, true, true, false, false]
                        ARRAY[1., '.5', '2.']                      | ARRAY<DECIMAL(2, 1)>  | [1.0, 0.5, 2.0]
                        ARRAY[i, '4e1']                            | ARRAY<DOUBLE>         | [7.0, 40.0]
                        ARRAY[i, '9223372036854775808']            | ARRAY<DECIMAL(19, 0)> | [7, 9223372036854775808]
                        ARRAY[STRUCT(a := i), STRUCT(b := s, a := l)] | ARRAY<STRUCT<a BIGINT, b STRING>> | [[7, null], [10, abc]]
                        p = STRUCT(`name` := 'n', x := 1.0)        | BOOLEAN               | true
                        """);
    }

    @TestFactory
    Stream<DynamicTest> evaluatesContainersCaseAndLambdas() {
        return typesAndValues(
                """
                        ARRAY[a[1], a[-1], a[0], a[4], a[-4], a[no_i], no_a[1]] | ARRAY<INT> | [1, 3, null, null, null, null, null]
                        ARRAY[1.5, d, NULL]                                | ARRAY<DECIMAL(4, 2)> | [1.50, 12.50, null]
                        MAP(s := 1, 'b' := 2E0)                            | MAP<STRING, DOUBLE>  | {abc=1.0, b=2.0}
                        ARRAY[NULL, i, '-2.5']                             | ARRAY<DECIMAL(11, 1)> | [null, 7.0, -2.5]
                        MAP(i := TRUE, '8' := 'false')                     | MAP<INT, BOOLEAN>    | {7=true, 8=false}
                        MAP(l := s)[10]                                    | STRING               | abc
                        MAP(s := 1)['x']                                   | INT                  | null
                        MAP(no_s := 1)                                     | MAP<STRING, INT>     | fails
                        STRUCT(q := p)->q->`name`                          | STRING               | n
                        no_p->x                                            | INT                  | null
                        CASE WHEN no_b THEN 1 / 0 WHEN i > 1 THEN 2 ELSE 3E0 END | DOUBLE         | 2.0
                        CASE WHEN i < 1 THEN s END                         | STRING               | null
                        CASE l WHEN 1 THEN 'a' WHEN 10.0 THEN 'b' END      | STRING               | b
                        CASE no_i WHEN NULL THEN 'a' ELSE 'b' END          | STRING               | b
                        TRANSFORM(a, s => s * i)                           | ARRAY<INT>           | [7, 14, 21]
                        TRANSFORM(a, x => REDUCE(a, i, (t, y) => t + x * y)) | ARRAY<INT>         | [13, 19, 25]
                        TRANSFORM(a, x => FILTER(a, x => x > 2)[1] + x)    | ARRAY<INT>           | [4, 5, 6]
                        TIMESTAMPADD(MINUTE, i, t)                         | TIMESTAMP            | 2026-05-04T12:07:00Z
                        """);
    }

    @TestFactory
    Stream<DynamicTest> replacesOnlyTheFailingPartWithNull() {
        return CaseTable.cases("""
                IFNULL(CAST(s AS INT), i)                      | 7: 'abc' is not a valid INTEGER.
                JSON_KEYS(s) IS NULL                           | true: The text is not valid JSON
                COALESCE(i / 0, CAST(s AS INT), 2)             | 2: / by zero
                ARRAY[i, i / 0]                                | [7, null]: / by zero
                MAP('a' := i / 0, 'b' := i)                    | {a=null, b=7}: / by zero
                STRUCT(x := i / 0, y := s)                     | [null, abc]: / by zero
                TRANSFORM(ARRAY[s, '4'], x => CAST(x AS INT))  | [null, 4]: 'abc'
                i / 0 IS NULL                                  | null: / by zero
                """, cells -> {
            String result = SampleRow.recover(cells.get(0));
            assertTrue(result.startsWith(cells.get(1)), result);
        });
    }

    /** Each case has a true condition and a false one. */
    @TestFactory
    Stream<DynamicTest> evaluatesConditions() {
        return CaseTable.cases(
                """
                        NOT no_i = 1                          | no_i <> 1
                        (NOT no_b) IS NULL                    | NULL = NULL
                        no_b OR TRUE OR i / 0 = 1             | no_b AND FALSE AND i / 0 = 1
                        no_i IS NULL                          | no_i IS NOT NULL
                        i IS DISTINCT FROM no_i               | no_i IS DISTINCT FROM NULL
                        i IS DISTINCT FROM l                  | i IS DISTINCT FROM 7.0
                        d = 12.5                              | d <= 12
                        0E0 = -0E0                            | 9007199254740993 = 9007199254740992.0
                        s >= 'abc'                            | s < 'B'
                        i BETWEEN 7 AND 7E0                   | i BETWEEN 8 AND 6
                        no_i NOT BETWEEN 1 AND 2              | i BETWEEN 1 AND no_i
                        l IN (1, 10)                          | no_i IN (1, NULL)
                        i IN ('1', '7')                       | i IN ('7.5', '3000000000')
                        TRUE IN ('true')                      | rowtime IN ('2026')
                        rowtime IN ('2026-05-04T12:00:00')    | s IN ('7')
                        i IN (NULL, l - 3)                    | d NOT IN (12.5)
                        a = ARRAY[1.0, 2, 3]                  | p <> STRUCT(x := 1, `name` := 'n')
                        t = '2026-05-04T14:00:00+02:00'       | '2026' > t
                        t > CAST(t AS DATE)                   | CAST(t AS TIME) IN ('12:01')
                        rowtime = '2026-05-04T12:00:00'       | '2026-05-05' < rowtime
                        rowtime BETWEEN '2026' AND '2027'     | rowtime > no_s
                        TO_BYTES('ff', 'hex') > TO_BYTES('01', 'hex') | TO_BYTES('01', 'hex') >= TO_BYTES('0102', 'hex')
                        '1.50' IN (1, 1.50)                   | s IN (7, TRUE)
                        s LIKE 'a_c%%'                        | s LIKE 'A%'
                        'aabab' LIKE '%ab'                    | s LIKE '%b'
                        '\uD83D\uDE00' LIKE '_'               | s LIKE 'a.c'
                        '5%!' LIKE '_!%!!' ESCAPE '!'         | s LIKE 'a!%' ESCAPE '!'
                        s LIKE '%' + s                        | s LIKE no_s
                        '' LIKE '%'                           | no_s LIKE '%'
                        """,
                cells -> assertEquals(List.of("true", "false"),
                        cells.stream().map(SampleRow::compile).map(SampleRow::evaluate).toList()));
    }

    @TestFactory
    Stream<DynamicTest> rejectsWrongTypes() {
        return CaseTable.errors(
                """
                        s = ^"abc" | single quotes | s = 'abc'
                        i = ^'7' | Cannot compare INTEGER with STRING | i = 7
                        s = ^7 | Add quotes | s = '7'
                        ARRAY[s, ^i] | one type | ARRAY[s, CAST(i AS STRING)]
                        ARRAY[STRUCT(x := a), ^STRUCT(x := s)] | one type
                        CAST(^s AS BYTES) | Cannot cast | CAST(TO_BYTES(s, 'base64') AS BYTES)
                        CAST(^TO_BYTES(s, 'hex') AS STRING) | Cannot cast | CAST(FROM_BYTES(TO_BYTES(s, 'hex'), 'base64') AS STRING)
                        t ^AT TIME ZONE 'UTC' | CONVERT_TZ
                        i IN (^'seven') | Cannot compare
                        ARRAY[TRUE, ^'maybe'] | not a valid BOOLEAN
                        l > ^'2026-05-04' | Cannot compare
                        t > ^rowtime | FROM_UNIXTIME | t > FROM_UNIXTIME(rowtime)
                        t > ^'noon' | not a valid TIMESTAMP
                        s + ^i | must be STRING | s + CAST(i AS STRING)
                        ^s * 2 | needs numbers | CAST(s AS DOUBLE) * 2
                        ^t + 1 | TIMESTAMPADD
                        TRUE AND ^i | BOOLEAN
                        ^a < a | no order
                        ^i LIKE '1%' | STRING | CAST(i AS STRING) LIKE '1%'
                        s LIKE ^'a!' ESCAPE '!' | ends with the escape
                        CASE WHEN TRUE THEN 1 ELSE ^a END | one type
                        CAST(^a AS INT) | Cannot cast
                        p->^name | back-ticks | p->`name`
                        ^s->x | EXTRACTJSONFIELD
                        ^p['x'] | struct->field
                        ^upper(s) | Unknown function | UCASE(s)
                        1 + ^SUM(i) | GROUP BY
                        ^EXPLODE(a) | table function
                        CAST(d AS DECIMAL(999, 0)) * ^d | 1000 digits | CAST(d AS DECIMAL(999, 0)) * CAST(d AS DOUBLE)
                        """,
                SampleRow::compile);
    }

    @TestFactory
    Stream<DynamicTest> convertsValuesForColumns() {
        return CaseTable.cases("""
                1                     | DECIMAL(3, 2)           | 1.00
                10                    | DECIMAL(3, 2)           | rejected
                1.5                   | INT                     | rejected
                1                     | STRING                  | rejected
                ARRAY['2026-05-04']   | ARRAY<TIMESTAMP>        | [2026-05-04T00:00:00Z]
                MAP()                 | MAP<STRING, INT>        | {}
                STRUCT(b := 1)        | STRUCT<a INT, b DOUBLE> | [null, 1.0]
                STRUCT(c := 1)        | STRUCT<a INT>           | [null]
                STRUCT(a := 'x')      | STRUCT<a INT>           | rejected
                """, cells -> {
            Expression value = Parser.expression(cells.get(0));
            SqlType type = Parser.type(cells.get(1));

            if (cells.get(2).equals("rejected")) {
                assertThrows(SqlException.class,
                        () -> ExpressionCompiler.compileAs(value, Scope.EMPTY, type));
            } else {
                assertEquals(cells.get(2),
                        SampleRow.evaluate(ExpressionCompiler.compileAs(value, Scope.EMPTY, type)));
            }
        });
    }

    @Test
    void takesWholeSubExpressionsFromTheScope() {
        Scope scope = Map.of(Parser.expression("x + y"), Compiled.column(Primitive.INTEGER, 0),
                Parser.expression("SUM(z)"), Compiled.column(Primitive.BIGINT, 1))::get;
        assertEquals(70L, ExpressionCompiler.compile(Parser.expression("sum(z) * (X+Y)"), scope)
                .evaluator().evaluate(SampleRow.VALUES));
    }
}
