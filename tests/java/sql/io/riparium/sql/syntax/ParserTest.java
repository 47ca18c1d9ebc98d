package io.riparium.sql.syntax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.sql.syntax.Expression.ColumnRef;
import io.riparium.sql.types.SqlType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class ParserTest {
    private static final Map<String, SqlType> TYPES = Map.of("POINT", Parser.type("STRUCT<x INT>"));

    private static Statement parse(String text) {
        return Parser.parse(text, TYPES).statement();
    }

    /** Each cell after the first is a part of the tree's text, without the positions. */
    private static Stream<DynamicTest> trees(String table) {
        return CaseTable.cases(table, cells -> {
            String tree =
                    parse(cells.get(0)).toString().replaceAll("\\w*[pP]osition=(line \\d+:\\d+|null), ", "");
            cells.stream().skip(1).forEach(part -> assertTrue(tree.contains(part), part + " in " + tree));
        });
    }

    @TestFactory
    Stream<DynamicTest> parsesDefinitions() {
        return trees(
                """
                        create stream s (key varchar key, `a b` int) with (kafka_topic='T', 'partitions'=2);
                            | table=false], name=S, orReplace=false, ifNotExists=false, readOnly=false
                            | name=KEY, type=STRING, role=KEY | name=a b, type=INTEGER, role=VALUE
                            | KAFKA_TOPIC, value=Literal[type=STRING, value=T] | PARTITIONS, value=Literal[type=INTEGER, value=2]
                        CREATE OR REPLACE SOURCE TABLE IF NOT EXISTS "t" (id BIGINT PRIMARY KEY) WITH (retention_ms=-1)
                            | table=true], name=t, orReplace=true, ifNotExists=true, readOnly=true | role=PRIMARY_KEY | value=-1
                        CREATE STREAM s (h ARRAY<STRUCT<key STRING, value BYTES>> HEADERS, a BYTES HEADER('x')) WITH (a=true)
                            | ARRAY<STRUCT<`KEY` STRING, `VALUE` BYTES>>, role=HEADERS | role=HEADER, headerKey=x
                        CREATE STREAM source (time TIME, date DATE, timestamp TIMESTAMP, type point, 1st VARCHAR(STRING)) WITH (a=1)
                            | name=SOURCE | name=TIME, type=TIME | name=TYPE, type=STRUCT<`X` INTEGER> | name=1ST, type=STRING
                        CREATE TABLE t WITH (format='AVRO') AS SELECT * FROM s | CreateAsSelect | name=FORMAT
                        CREATE TYPE IF NOT EXISTS m AS MAP<STRING, DECIMAL(4,2)> | ifNotExists=true, type=MAP<STRING, DECIMAL(4, 2)>
                        DROP TYPE IF EXISTS m | DropType[name=M, ifExists=true]
                        DROP STREAM s | table=false], name=S, ifExists=false, deleteTopic=false
                        DROP TABLE IF EXISTS t DELETE TOPIC | table=true], name=T, ifExists=true, deleteTopic=true
                        ALTER STREAM s ADD COLUMN a INT, ADD b STRUCT<> | name=A, type=INTEGER | name=B, type=STRUCT<>
                        INSERT INTO s SELECT * FROM t | InsertSelect[target=S
                        INSERT INTO s (a, b) VALUES ('it''s', NULL) | columns=[A, B] | value=it's | type=NULL
                        """);
    }

    @TestFactory
    Stream<DynamicTest> parsesCommands() {
        return trees("""
                TERMINATE ALL | action=TERMINATE, queryId=null
                PAUSE csas_s_1 | action=PAUSE, queryId=CSAS_S_1
                RESUME `CSAS_s_1` | action=RESUME, queryId=CSAS_s_1
                LIST STREAMS | listing=STREAMS, extended=false
                SHOW QUERIES EXTENDED | listing=QUERIES, extended=true
                SHOW /* ; */ ALL TOPICS -- all | listing=ALL_TOPICS
                SHOW TYPES | listing=TYPES
                DESCRIBE TABLES | listing=TABLES, extended=true
                DESCRIBE function EXTENDED | Describe[name=FUNCTION, extended=true]
                DESCRIBE FUNCTION ucase | DescribeFunction[name=UCASE]
                EXPLAIN q_1 | queryId=Q_1, statement=null
                EXPLAIN SELECT a FROM s | queryId=null, statement=Query
                PRINT Sensor-data.v1-2 | topic=Sensor-data.v1-2, fromBeginning=false, interval=1, limit=null
                PRINT 'a' FROM BEGINNING INTERVAL 2 LIMIT 3 | topic=a, fromBeginning=true, interval=2, limit=3
                SET 'a.b'='c' | SetProperty[name=a.b, value=c]
                UNSET 'a.b' | SetProperty[name=a.b, value=null]
                DEFINE x = 'v' | Define[name=X, value=v]
                UNDEFINE x | Define[name=X, value=null]
                """);
    }

    @TestFactory
    Stream<DynamicTest> parsesQueries() {
        return trees(
                """
                        SELECT *, a.*, b->*, c d, a.1x AS f FROM s a EMIT CHANGES LIMIT 0
                            | AllColumns[qualifier=null], AllColumns[qualifier=A], AllFields | name=C], alias=D
                            | qualifier=A, name=1X], alias=F | Relation[name=S, alias=A] | isFinal=false | count=0
                        SELECT a FROM s WHERE w GROUP BY g, h HAVING v EMIT FINAL
                            | alias=S | name=W], groupBy | name=H]], partitionBy=[] | name=V], emit=Emit[isFinal=true]
                        SELECT a FROM s PARTITION BY p | name=P]], having=null, emit=null, limit=null
                        SELECT a FROM s WINDOW TUMBLING (SIZE 1 HOUR) | TUMBLING, size=PT1H, advance=null, retention=null, grace=null
                        SELECT a FROM s WINDOW HOPPING (SIZE 2 MINUTES, ADVANCE BY 5 SECONDS, RETENTION 1 DAY, GRACE PERIOD 0 DAYS)
                            | HOPPING, size=PT2M, advance=PT5S, retention=PT24H, grace=PT0S
                        SELECT a FROM s WINDOW SESSION (1 MILLISECOND) | SESSION, size=PT0.001S
                        SELECT a FROM s JOIN t ON (x = y) LEFT OUTER JOIN u AS v ON x = z RIGHT JOIN w WITHIN 1 HOUR ON x = q
                            | INNER, relation=Relation[name=T | LEFT, relation=Relation[name=U, alias=V], within=null
                            | RIGHT | before=PT1H, after=PT1H, grace=null
                        SELECT a FROM s FULL JOIN t WITHIN (1 SECOND, 2 SECONDS) GRACE PERIOD 3 SECONDS ON x = y
                            | FULL | before=PT1S, after=PT2S, grace=PT3S
                        """);
    }

    @TestFactory
    Stream<DynamicTest> followsPrecedenceAndFormatsReversibly() {
        return CaseTable.cases("""
                a OR b AND NOT c = d OR e         | A OR (B AND (NOT (C = D))) OR E
                a != b || c + d * -e[1]->f        | A <> (B || (C + (D * (-E[1]->F))))
                a - b - c / d % e                 | (A - B) - ((C / D) % E)
                a -1 - -2 - - -3 + +4             | (((A - 1) - -2) - (-(-3))) + 4
                a NOT BETWEEN 1 AND 2 AND b       | (NOT (A BETWEEN 1 AND 2)) AND B
                a IS NOT NULL                     | NOT (A IS NULL)
                a IS NOT DISTINCT FROM b + 1      | NOT (A IS DISTINCT FROM (B + 1))
                a NOT IN (1., .5, 1e3, 2E-9)      | NOT (A IN (1., 0.5, 1000.0E0, 2.0E-9))
                a LIKE 'x''' ESCAPE '!'           | A LIKE 'x''' ESCAPE '!'
                CASE a WHEN 1 THEN b END          | CASE A WHEN 1 THEN B ELSE NULL END
                CASE WHEN a THEN true ELSE c END  | CASE WHEN A THEN TRUE ELSE C END
                struct(a := map('k' := array[1])) | STRUCT(A := MAP('k' := ARRAY[1]))
                cast("a`b".end AS int)            | CAST(`a``b`.`END` AS INTEGER)
                reduce(a, (b), (s, x) => s + x)   | REDUCE(A, B, (S, X) => S + X)
                timestampadd(day, count(*), t)    | TIMESTAMPADD('DAYS', COUNT(*), T)
                """, cells -> {
            assertEquals(cells.get(1), SqlFormatter.format(Parser.expression(cells.get(0))));
            assertEquals(Parser.expression(cells.get(0)), Parser.expression(cells.get(1)));
        });
    }

    @Test
    void warnsAboutAMissingSize() {
        ParsedStatement lenient = Parser.parse("SELECT a FROM s WINDOW TUMBLING (5 MINUTES)", TYPES);
        ParsedStatement strict = Parser.parse("SELECT a FROM s WINDOW TUMBLING (SIZE 5 MINUTES)", TYPES);
        assertEquals(strict.statement(), lenient.statement());
        assertEquals(List.of(), strict.warnings());
        assertTrue(lenient.warnings().get(0).matches("line 1:34: .*SIZE 5 MINUTES."));
    }

    @Test
    void rewritesColumnsButNotLambdaParameters() {
        Expression original = Parser.expression("F(x, x => x + y, CAST(STRUCT(a := x)->a AS INT))");
        Expression rewritten = original
                .rewrite(new HashMap<>(Map.of(Parser.expression("x"), Parser.expression("s.x")))::get);
        assertEquals(Parser.expression("F(s.x, x => x + y, CAST(STRUCT(a := s.x)->a AS INT))"), rewritten);
        assertNotEquals(original, rewritten);
        assertEquals(3, original.walk().filter(ColumnRef.class::isInstance).count());
    }

    @Test
    void splitsAtSemicolonsOutsideQuotesAndComments() {
        assertEquals(
                List.of(new StatementText("A ';\uD83D\uDE00' `;`;", 2, 2),
                        new StatementText("B /*;*/ C", 2, 15)),
                Script.split("-- ;\n A ';\uD83D\uDE00' `;`;; B /*;*/ C -- ;"));
    }

    @Test
    void substitutesVariablesOnceAndKeepsThePositionsOfTheRequest() {
        Map<String, String> variables = Map.of("V", "it's ${v}", "list", "a,\nb", "two", "s; DROP STREAM s");
        Function<String, ParsedStatement> parse =
                text -> Parser.parse(new StatementText(text, 3, 5), variables, TYPES);
        assertEquals("SELECT a,\nb, 'it''s ${v} ${w}' /* ${v} */ FROM s",
                parse.apply("SELECT ${LIST}, '${v} ${w}' /* ${v} */ FROM s").text());

        SqlException error = assertThrows(SqlException.class, () -> parse.apply("SELECT ${list} FORM s"));
        assertEquals("line 3:20", error.position().toString());
        assertEquals("SELECT a,\nb FROM s", error.correctedStatement());
        assertThrows(SqlException.class, () -> parse.apply("DESCRIBE ${two}"));
    }
}
