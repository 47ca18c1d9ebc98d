package io.riparium.sql.syntax;

/**
 * What an Operation does with its operands. A negated form such as NOT IN is NOT applied to the plain form.
 */
public enum Operator {
    /** Two or more operands. */
    OR("OR"), AND("AND"),
    /** One operand. */
    NOT("NOT"), NEGATE("-"), IS_NULL("IS NULL"),
    /** Two operands. */
    EQUAL("="), NOT_EQUAL("<>"), LESS("<"), LESS_OR_EQUAL("<="), GREATER(">"), GREATER_OR_EQUAL(">="),
    IS_DISTINCT_FROM("IS DISTINCT FROM"), CONCAT("||"),
    ADD("+"), SUBTRACT("-"), MULTIPLY("*"), DIVIDE("/"), MODULO("%"), SUBSCRIPT("[]"),
    /** The value, the lower bound and the upper bound. */
    BETWEEN("BETWEEN"),
    /** The value, then the candidates. */
    IN("IN"),
    /** The value, the pattern and optionally the escape character as a string literal. */
    LIKE("LIKE"),
    /** Pairs of a condition and a result, then the result of ELSE, which defaults to the literal NULL. */
    SEARCHED_CASE("CASE"),
    /** The value, pairs of a candidate and a result, then the result of ELSE. */
    SIMPLE_CASE("CASE"),
    /** The elements. */
    ARRAY("ARRAY"),
    /** Pairs of a key and a value. */
    MAP("MAP");

    private final String symbol;

    Operator(String symbol) {
        this.symbol = symbol;
    }

    public String symbol() {
        return symbol;
    }
}
