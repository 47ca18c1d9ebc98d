package io.riparium.sql.syntax;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class SyntaxErrorsTest {
    private static void parse(String script) {
        Script.split(script).forEach(text -> Parser.parse(text, Map.of(), Map.of()));
    }

    @TestFactory
    Stream<DynamicTest> correctsQueries() {
        return CaseTable.errors(
                """
                        ^SELCT a FROM s; | Did you mean SELECT? | SELECT a FROM s;
                        SELECT a ^FORM s | Did you mean FROM? | SELECT a FROM s
                        SELECT * ^FORM s | Did you mean FROM? | SELECT * FROM s
                        SELECT a FROM s ^WHER a > 1 | Did you mean WHERE? | SELECT a FROM s WHERE a > 1
                        SELECT a FROM s EMIT ^CHANGE | CHANGES? | SELECT a FROM s EMIT CHANGES
                        SELECT a FROM s EMIT^; | CHANGES or FINAL | SELECT a FROM s EMIT CHANGES;
                        SELECT a FROM s GROUP ^a | Expected BY | SELECT a FROM s GROUP BY a
                        SELECT a^, FROM s | comma | SELECT a FROM s
                        SELECT f(a ^FROM s | ')' | SELECT f(a) FROM s
                        SELECT a ^== 1 FROM s | not an operator | SELECT a = 1 FROM s
                        SELECT s.a^.b FROM s | -> | SELECT s.a->b FROM s
                        SELECT ^end FROM s | reserved | SELECT `END` FROM s
                        SELECT a AS ^'b' FROM s | back-ticks | SELECT a AS `b` FROM s
                        SELECT a FROM ^sensor-data | '-' | SELECT a FROM sensor_data
                        SELECT CASE WHEN a THEN b ^FROM s | Expected END | SELECT CASE WHEN a THEN b END FROM s
                        SELECT a FROM s LIMIT 1 ^EMIT CHANGES; | EMIT must come before LIMIT | SELECT a FROM s EMIT CHANGES LIMIT 1;
                        SELECT a FROM s GROUP BY (a) ^WINDOW SESSION (1 DAY) WHERE b | WINDOW must come before GROUP BY
                            | SELECT a FROM s WINDOW SESSION (1 DAY) WHERE b GROUP BY (a)
                        SELECT a FROM s WHERE a ^WHERE b | twice
                        SELECT a FROM s JOIN t ON a = b ^WITHIN 1 DAY | before ON | SELECT a FROM s JOIN t WITHIN 1 DAY ON a = b
                        SELECT a FROM s JOIN t ON ^a = b AND c = d | one equality
                        SELECT a FROM s ^SESSION (1 DAY) | WINDOW | SELECT a FROM s WINDOW SESSION (1 DAY)
                        SELECT a FROM s WINDOW TUMBLING (SIZE ^0 DAYS) | from 1
                        SELECT a FROM s WINDOW TUMBLING (SIZE 1 ^WEEK) | HOURS or DAYS
                        SELECT a FROM s WINDOW TUMBLING (SIZE ^99999999999999999 DAYS) | too long
                        SELECT a FROM s WINDOW HOPPING (SIZE 1 DAY^) | ADVANCE BY
                        SELECT a FROM s WINDOW HOPPING (SIZE 1 DAY, ADVANCE BY ^2 DAYS) | longer than SIZE
                        SELECT ^'a FROM s; | not closed
                        SELECT a ^/* FROM s; | not closed
                        SELECT ^${x} FROM s | DEFINE x
                        SELECT ^1E999 FROM s | too large
                        SELECT ^9223372036854775808 FROM s | BIGINT | SELECT 9223372036854775808.0 FROM s
                        """,
                SyntaxErrorsTest::parse);
    }

    @TestFactory
    Stream<DynamicTest> correctsOtherStatements() {
        return CaseTable.errors(
                """
                        CREATE ^STEAM s WITH (a=1) | STREAM? | CREATE STREAM s WITH (a=1)
                        CREATE STREAM s WITH (a=^"b") | single quotes | CREATE STREAM s WITH (a='b')
                        CREATE STREAM s WITH (a=^b-c) | single quotes | CREATE STREAM s WITH (a='b-c')
                        CREATE STREAM s WITH (a=1 ^b=2) | ',' | CREATE STREAM s WITH (a=1, b=2)
                        CREATE STREAM s WITH (a=1, ^A=2) | twice
                        CREATE STREAM s (a INT)^; | WITH | CREATE STREAM s (a INT) WITH (KAFKA_TOPIC = 's', VALUE_FORMAT = 'JSON');
                        CREATE STREAM s (a INT, ^from INT) WITH (a=1) | reserved | CREATE STREAM s (a INT, `FROM` INT) WITH (a=1)
                        CREATE STREAM s (a INT ^NOT NULL) WITH (a=1) | Remove | CREATE STREAM s (a INT) WITH (a=1)
                        CREATE STREAM s ^(a INT) AS SELECT a FROM t | columns | CREATE STREAM s AS SELECT a FROM t
                        CREATE STREAM s ^SELECT a FROM t | AS | CREATE STREAM s AS SELECT a FROM t
                        CREATE ^SOURCE STREAM s AS SELECT a FROM t | SOURCE | CREATE STREAM s AS SELECT a FROM t
                        CREATE TYPE t AS ^FLOAT | Use DOUBLE | CREATE TYPE t AS DOUBLE
                        CREATE TYPE t AS ^STRNG | STRING? | CREATE TYPE t AS STRING
                        CREATE TYPE t AS VARCHAR^(20) | no length | CREATE TYPE t AS VARCHAR
                        CREATE TYPE t AS DECIMAL(2, ^3) | from 0 to 2
                        CREATE TYPE t AS DECIMAL(^1001, 3) | from 1 to 1000
                        CREATE TYPE t AS STRUCT<a INT, ^a INT> | twice
                        CREATE TYPE ^int AS STRING | built-in
                        ALTER STREAM s ADD COLUMN a INT ^KEY | value columns | ALTER STREAM s ADD COLUMN a INT
                        INSERT INTO s VALUES (1)^, (2); | one row | INSERT INTO s VALUES (1);\\nINSERT INTO s VALUES (2);
                        SHOW STREAMS ^SHOW TABLES | semicolon | SHOW STREAMS; SHOW TABLES
                        DESCRIBE ^EXTENDED s | after the name | DESCRIBE s EXTENDED
                        SET ^auto.offset.reset='earliest' | single quotes | SET 'auto.offset.reset'='earliest'
                        EXPLAIN ^INSERT INTO s VALUES (1) | no query
                        """,
                SyntaxErrorsTest::parse);
    }

    @TestFactory
    Stream<DynamicTest> namesAlternativesToUnsupportedFeatures() {
        return CaseTable.errors(
                """
                        SELECT a FROM s ^ORDER BY a DESC LIMIT 1 | TOPK | SELECT a FROM s LIMIT 1
                        SELECT ^DISTINCT a FROM s | GROUP BY
                        SELECT ^COUNT(DISTINCT a) FROM s | COUNT_DISTINCT | SELECT COUNT_DISTINCT(a) FROM s
                        SELECT a FROM ^(SELECT a FROM s) | Subqueries
                        SELECT a FROM s WHERE a IN (^SELECT a FROM t) | Subqueries
                        ^WITH t AS (SELECT a FROM s) SELECT a FROM t | Subqueries
                        SELECT a FROM s ^UNION SELECT a FROM t | INSERT INTO
                        SELECT a FROM s^, t | JOIN
                        SELECT a FROM s ^CROSS JOIN t | ON
                        SELECT SUM(a) ^OVER () FROM s | WINDOW
                        SELECT ^DATE '2026-05-04' FROM s | CAST | SELECT CAST('2026-05-04' AS DATE) FROM s
                        ^DELETE FROM t | null value
                        ^UPDATE t SET a = 1 | INSERT
                        CREATE ^CONNECTOR c WITH ('a'=1) | SOURCE or SINK
                        CREATE SINK CONNECTOR c WITH (^tasks.max=1) | single quotes | CREATE SINK CONNECTOR c WITH ('tasks.max'=1)
                        CREATE SINK CONNECTOR c WITH ('a'=1, ^"a"=2) | twice
                        DROP CONNECTOR ^a-b | back-ticks | DROP CONNECTOR `a-b`
                        """,
                SyntaxErrorsTest::parse);
    }
}
