package io.riparium.sql.differential;

import java.util.List;
import java.util.Random;

/**
 * Generates expressions that cannot fail. DOUBLE values are multiples of a power of two, so their sums are
 * exact.
 */
record RandomExpressions(Random random, List<String> aliases) {
    Sql any(int depth) {
        return switch (random.nextInt(3)) {
            case 0 -> number(depth);
            case 1 -> string(depth);
            default -> condition(depth);
        };
    }

    Sql integer(int depth) {
        int below = depth - 1;
        return switch (random.nextInt(depth <= 0 ? 3 : 10)) {
            case 0, 1 -> column(pick("i", "b"));
            case 2 -> Sql.of(Integer.toString(random.nextInt(-3, 4)));
            case 3 -> Sql.of(pick("(%s + %s)", "(%s - %s)", "(%s * %s)", "COALESCE(%s, %s)"), integer(below),
                    integer(below));
            case 4 ->
                Sql.of(pick("(%s - %s * %s)", "(%s - %s - %s)"), integer(below), integer(0), integer(0));
            case 5 -> Sql.of(pick("(%s / 2)", "(%s / -3)", "(%s %% 3)", "(- %s)", "ABS(%s)"), integer(below));
            case 6 ->
                Sql.of("CASE WHEN %s THEN %s ELSE %s END", condition(below), integer(below), integer(below));
            case 7 -> new Sql("LEN(%s)", "LENGTH(%s)").fill(string(below));
            case 8 -> Sql.of("NULLIF(%s, %s)", integer(below), integer(below));
            default -> Sql.of("CAST(%s AS BIGINT)", number(below));
        };
    }

    Sql number(int depth) {
        return switch (random.nextInt(depth <= 0 ? 3 : 4)) {
            case 0, 1 -> integer(depth);
            case 2 -> column("d");
            default -> Sql.of(pick("(%s + %s)", "(%s * %s)", "(%s - %s * 0.5)"), number(depth - 1),
                    number(depth - 1));
        };
    }

    Sql string(int depth) {
        int below = depth - 1;
        return switch (random.nextInt(depth <= 0 ? 3 : 8)) {
            case 0, 1 -> column(pick("k", "s"));
            case 2 -> Sql.of(pick("''", "'a'", "'ab'"));
            case 3 -> new Sql("(%s + %s)", "(%s || %s)").fill(string(below), string(below));
            case 4 -> new Sql("(%s || %s)", "CONCAT(%s, %s)").fill(string(below), string(below));
            case 5 -> new Sql("UCASE(%s)", "UPPER(%s)").fill(string(below));
            case 6 -> Sql.of("CASE %s WHEN %s THEN %s END", integer(below), integer(0), string(below));
            default -> Sql.of("CAST(%s AS VARCHAR)", integer(below));
        };
    }

    Sql condition(int depth) {
        int below = depth - 1;
        return switch (random.nextInt(depth <= 0 ? 6 : 9)) {
            case 0 -> comparison(number(below), number(below));
            case 1 -> comparison(string(below), string(below));
            case 2 -> twoValued(Sql.of(pick("%s BETWEEN %s AND %s", "%s IN (%s, %s, 1)"), number(below),
                    number(0), number(0)));
            case 3 ->
                twoValued(Sql.of("%s LIKE " + pick("'a%%'", "'%%b'", "'_'", "'%%a_%%'"), string(below)));
            case 4 -> Sql.of(pick("(%s IS NULL)", "(%s IS NOT NULL)"), number(below));
            case 5 -> Sql.of(pick("(%s IS DISTINCT FROM %s)", "(%s IS NOT DISTINCT FROM %s)"), number(below),
                    number(below));
            case 6 -> Sql.of("(NOT %s)", condition(below));
            default -> Sql.of(pick("(%s OR %s AND %s)", "(NOT %s AND %s OR %s)"),
                    condition(below), condition(below), condition(0));
        };
    }

    /** Only some functions can retract the rows of a table. */
    Sql aggregate(boolean ofTable) {
        return switch (random.nextInt(ofTable ? 4 : 6)) {
            case 0 -> Sql.of("COUNT(*)");
            case 1 -> Sql.of("COUNT(%s)", any(1));
            case 2 -> new Sql("SUM(%s)", "TOTAL(%s)").fill(number(1));
            case 3 -> Sql.of("AVG(COALESCE(%s, 1))", number(1));
            case 4 -> Sql.of(pick("MIN(%s)", "MAX(%s)"), number(1));
            default -> new Sql("COUNT_DISTINCT(%s)", "COUNT(DISTINCT %s)").fill(string(1));
        };
    }

    Sql comparison(Sql left, Sql right) {
        return twoValued(Sql.of("%s " + pick("=", "<>", "<", "<=", ">", ">=") + " %s", left, right));
    }

    Sql column(String name) {
        return Sql.of(aliases.get(random.nextInt(aliases.size())) + "." + name);
    }

    String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static Sql twoValued(Sql predicate) {
        return new Sql("(%s)", "COALESCE(%s, 0)").fill(predicate);
    }
}
