package io.riparium.sql.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A generated query. If its result is a table, the first keyColumns columns are the key; otherwise that
 * number is 0.
 */
record RandomQuery(Sql text, int keyColumns) {
    /** A FROM clause over the relations of {@link Oracle}. The key is null if the result is a stream. */
    record From(Sql text, List<String> aliases, Sql key) {}

    static List<From> fromClauses() {
        List<String> two = List.of("x", "y");
        List<String> three = List.of("x", "y", "z");
        Sql key = Sql.of("x.k");

        List<From> all = new ArrayList<>();
        all.add(new From(Sql.of("s1 x"), List.of("x"), null));
        all.add(new From(Sql.of("t1 x"), List.of("x"), key));

        for (String join : List.of("JOIN", "LEFT JOIN")) {
            for (String column : List.of("x.k", "x.s")) {
                all.add(new From(Sql.of("s1 x " + join + " %s", lookup("t1", "y", column)), two, null));
                all.add(new From(Sql.of("t1 x " + join + " t2 y ON " + column + " = y.k"), two, key));
            }
            all.add(new From(
                    Sql.of("s1 x LEFT JOIN %s " + join + " %s", lookup("t1", "y", "x.k"),
                            lookup("t2", "z", "y.s")),
                    three, null));
        }

        all.add(new From(Sql.of("t1 x RIGHT JOIN t2 y ON x.k = y.k"), two, Sql.of("y.k")));
        all.add(new From(Sql.of("t1 x FULL JOIN t2 y ON y.k = x.k"), two,
                new Sql("ROWKEY", "COALESCE(x.k, y.k)")));

        Sql within = new Sql("s1 x JOIN s2 y WITHIN 9 MILLISECONDS ON %s",
                "s1 x JOIN s2 y ON ABS(x.time - y.time) <= 9 AND %s");
        for (String condition : List.of("x.k = y.k", "x.i + 1 = ABS(y.i)")) {
            all.add(new From(within.fill(Sql.of(condition)), two, null));
        }

        return all;
    }

    static RandomQuery projection(From from, Random random) {
        RandomExpressions generate = new RandomExpressions(random, from.aliases());
        Sql first = from.key() == null ? generate.any(1) : from.key();
        Sql where = random.nextInt(4) == 0 ? Sql.of("") : Sql.of("WHERE %s", generate.condition(2));
        return new RandomQuery(
                Sql.of("SELECT %s AS c1, %s AS c2, %s AS c3, %s AS c4, %s AS c5 FROM %s %s", first,
                        generate.number(3), generate.string(3), generate.condition(3), generate.condition(1),
                        from.text(), where),
                from.key() == null ? 0 : 1);
    }

    static RandomQuery aggregation(From from, Random random) {
        RandomExpressions generate = new RandomExpressions(random, from.aliases());
        boolean ofTable = from.key() != null;

        Sql string = generate.column(generate.pick("k", "s"));
        Sql number = Sql.of(generate.pick("%s", "%s %% 2", "COALESCE(%s, 0)"), generate.column("i"));
        List<Sql> keys =
                List.of(List.of(string), List.of(number), List.of(number, string)).get(random.nextInt(3));
        Sql groupBy = keys.stream().reduce((a, b) -> Sql.of("%s, %s", a, b)).orElseThrow();

        Sql where = random.nextBoolean() ? Sql.of("TRUE") : generate.condition(1);
        for (Sql key : keys) {
            // Streaming SQL drops a row with a NULL grouping expression.
            where = new Sql(where.ours(), where.sqlite() + " AND " + key.sqlite() + " IS NOT NULL");
        }

        Sql having = random.nextBoolean() ? Sql.of("TRUE")
                : generate.comparison(generate.aggregate(ofTable), Sql.of("2"));
        Sql aggregates = Sql.of("%s AS c1, %s + %s AS c2",
                generate.aggregate(ofTable), generate.aggregate(ofTable), generate.aggregate(ofTable));

        // A group remains after all its rows were retracted, so COUNT(*) > 0 removes it.
        return new RandomQuery(Sql.of("SELECT %s, %s FROM %s WHERE %s GROUP BY %s HAVING COUNT(*) > 0 AND %s",
                groupBy, aggregates, from.text(), where, groupBy, having), keys.size());
    }

    /** A stream's row joins the version of a table's row that was current at its time. */
    private static Sql lookup(String table, String alias, String column) {
        return new Sql("%s %s ON %s = %2$s.k",
                "%s_history %s ON %s = %2$s.k AND x.time BETWEEN %2$s.time AND %2$s.until")
                .fill(Sql.of(table), Sql.of(alias), Sql.of(column));
    }
}
