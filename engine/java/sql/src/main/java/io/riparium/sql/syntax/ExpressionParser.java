package io.riparium.sql.syntax;

import io.riparium.sql.syntax.Expression.FieldAccess;
import io.riparium.sql.syntax.Expression.Literal;
import io.riparium.sql.syntax.Expression.Operation;
import io.riparium.sql.syntax.Token.Kind;
import io.riparium.sql.types.SqlType.Primitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Parses operators, with one method for each level of precedence, the loosest first. */
final class ExpressionParser {
    /** Bounds the parser's own recursion. */
    private static final int MAX_NESTING = 64;
    /**
     * Bounds the recursion of all code that reads the tree. A chain such as a + b + c has one level for each
     * operator.
     */
    private static final int MAX_DEPTH = 200;
    private static final Map<String, Operator> COMPARISONS = Map.of(
            "=", Operator.EQUAL, "<>", Operator.NOT_EQUAL, "!=", Operator.NOT_EQUAL, "<", Operator.LESS,
            "<=", Operator.LESS_OR_EQUAL, ">", Operator.GREATER, ">=", Operator.GREATER_OR_EQUAL);
    private static final List<Map<String, Operator>> BINARY_LEVELS = List.of(
            Map.of("||", Operator.CONCAT),
            Map.of("+", Operator.ADD, "-", Operator.SUBTRACT),
            Map.of("*", Operator.MULTIPLY, "/", Operator.DIVIDE, "%", Operator.MODULO));

    private final Tokens tokens;
    private final PrimaryParser primaries;
    private int nesting;

    ExpressionParser(Tokens tokens, TypeParser types) {
        this.tokens = tokens;
        primaries = new PrimaryParser(tokens, types, this::expression);
    }

    Expression expression() {
        Expression expression =
                nested(() -> junction(Operator.OR, () -> junction(Operator.AND, this::negation)));
        if (nesting == 0) {
            checkDepth(expression, 1);
        }
        return expression;
    }

    private Expression junction(Operator operator, Supplier<Expression> operand) {
        Position start = tokens.position();
        List<Expression> operands = new ArrayList<>();
        do {
            operands.add(operand.get());
        } while (tokens.accept(operator.symbol()));
        return operands.size() == 1 ? operands.get(0)
                : new Operation(tokens.since(start), operator, List.copyOf(operands));
    }

    private Expression negation() {
        Position start = tokens.position();
        return tokens.accept("NOT") ? operation(start, Operator.NOT, nested(this::negation)) : predicate();
    }

    private Expression predicate() {
        Position start = tokens.position();
        Expression value = binary(0);
        if (COMPARISONS.containsKey(tokens.peek().keyword())) {
            return operation(start, COMPARISONS.get(tokens.next().keyword()), value, binary(0));
        }

        boolean is = tokens.accept("IS");
        boolean negated = tokens.accept("NOT");
        if (!is && !negated && !tokens.at("BETWEEN") && !tokens.at("IN") && !tokens.at("LIKE")) {
            return value;
        }

        Expression test =
                switch (is ? tokens.oneOf("NULL", "DISTINCT") : tokens.oneOf("BETWEEN", "IN", "LIKE")) {
                    case "NULL" -> operation(start, Operator.IS_NULL, value);
                    case "DISTINCT" ->
                        operation(start, Operator.IS_DISTINCT_FROM, value, operandAfter("FROM"));
                    case "BETWEEN" ->
                        operation(start, Operator.BETWEEN, value, binary(0), operandAfter("AND"));
                    case "IN" -> in(start, value);
                    default -> like(start, value);
                };
        return negated ? operation(start, Operator.NOT, test) : test;
    }

    private Expression operandAfter(String keyword) {
        tokens.expect(keyword);
        return binary(0);
    }

    private Expression in(Position start, Expression value) {
        tokens.expect("(");
        List<Expression> operands = new ArrayList<>(List.of(value));
        operands.addAll(tokens.list(this::expression, ")"));
        return new Operation(tokens.since(start), Operator.IN, List.copyOf(operands));
    }

    private Expression like(Position start, Expression value) {
        Expression pattern = binary(0);
        if (!tokens.accept("ESCAPE")) {
            return operation(start, Operator.LIKE, value, pattern);
        }

        Position position = tokens.position();
        String escape = tokens.string("the escape character");
        if (escape.codePointCount(0, escape.length()) != 1) {
            throw new SqlException(position, "ESCAPE takes exactly one character, as in ESCAPE '!'.");
        }
        return operation(start, Operator.LIKE, value, pattern,
                new Literal(position, Primitive.STRING, escape));
    }

    private Expression binary(int level) {
        if (level == BINARY_LEVELS.size()) {
            return signed();
        }

        Position start = tokens.position();
        Map<String, Operator> operators = BINARY_LEVELS.get(level);
        Expression left = binary(level + 1);
        while (operators.containsKey(tokens.peek().keyword())) {
            left = operation(start, operators.get(tokens.next().keyword()), left, binary(level + 1));
        }
        return left;
    }

    private Expression signed() {
        Position start = tokens.position();
        if (tokens.peek(1).kind() != Kind.NUMBER && tokens.accept("-")) {
            return operation(start, Operator.NEGATE, nested(this::signed));
        }
        return tokens.accept("+") ? nested(this::signed) : postfix();
    }

    private Expression postfix() {
        Position start = tokens.position();
        Expression value = primaries.primary();

        while (true) {
            if (tokens.accept("[")) {
                Expression index = expression();
                tokens.expect("]");
                value = operation(start, Operator.SUBSCRIPT, value, index);
            } else if (!tokens.peek(1).is("*") && tokens.accept("->")) {
                Name field = tokens.anyName("a field name");
                value = new FieldAccess(tokens.since(start), value, field);
            } else if (tokens.peek().is("AT") && tokens.peek(1).is("TIME") && tokens.peek(2).is("ZONE")) {
                throw new SqlException(tokens.position(), "AT TIME ZONE is not supported. Use CONVERT_TZ.");
            } else if (tokens.at(".")) {
                throw new SqlException(tokens.position(),
                        "Use -> to read a field of a struct.", tokens.position().replacedBy("->"));
            } else {
                return value;
            }
        }
    }

    private Expression operation(Position start, Operator operator, Expression... operands) {
        return new Operation(tokens.since(start), operator, List.of(operands));
    }

    private Expression nested(Supplier<Expression> parser) {
        if (++nesting > MAX_NESTING) {
            throw new SqlException(tokens.position(),
                    "The expression is nested more than " + MAX_NESTING
                            + " levels deep. Split it over two queries.");
        }
        Expression expression = parser.get();
        nesting--;
        return expression;
    }

    private static void checkDepth(Expression expression, int depth) {
        if (depth > MAX_DEPTH) {
            throw new SqlException(expression.position(),
                    "The expression chains more than " + MAX_DEPTH
                            + " operands. Group them with parentheses.");
        }
        for (Expression child : expression.children()) {
            checkDepth(child, depth + 1);
        }
    }
}
