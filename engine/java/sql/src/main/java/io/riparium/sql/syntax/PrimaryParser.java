package io.riparium.sql.syntax;

import io.riparium.sql.syntax.Expression.Call;
import io.riparium.sql.syntax.Expression.Cast;
import io.riparium.sql.syntax.Expression.ColumnRef;
import io.riparium.sql.syntax.Expression.Lambda;
import io.riparium.sql.syntax.Expression.LambdaVariable;
import io.riparium.sql.syntax.Expression.Literal;
import io.riparium.sql.syntax.Expression.Operation;
import io.riparium.sql.syntax.Expression.StructConstructor;
import io.riparium.sql.syntax.Token.Kind;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.SqlType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/** Parses the operands of operators: literals, columns, calls, constructors, CASE and CAST. */
final class PrimaryParser {
    private static final Set<String> FUNCTIONS_WITH_TIME_UNIT =
            Set.of("TIMESTAMPADD", "TIMESTAMPSUB", "DATEADD", "DATESUB", "TIMEADD", "TIMESUB");

    private final Tokens tokens;
    private final TypeParser types;
    private final Supplier<Expression> expression;
    private Set<String> lambdaParameters = Set.of();

    PrimaryParser(Tokens tokens, TypeParser types, Supplier<Expression> expression) {
        this.tokens = tokens;
        this.types = types;
        this.expression = expression;
    }

    Expression primary() {
        Position start = tokens.position();
        Literal literal = Literals.accept(tokens);
        if (literal != null) {
            return literal;
        }

        rejectOtherDialects(start);
        if (tokens.accept("(")) {
            Expression inner = expression.get();
            tokens.expect(")");
            return inner;
        }
        if (tokens.accept("CASE")) {
            return caseExpression(start);
        }
        if (tokens.accept("CAST", "(")) {
            return cast(start);
        }
        if (tokens.peek(1).is("[") && tokens.accept("ARRAY", "[")) {
            List<Expression> elements = optionalList(expression, "]");
            return new Operation(tokens.since(start), Operator.ARRAY, elements);
        }

        Name name = tokens.name("an expression");
        if (!tokens.accept("(")) {
            return reference(name);
        }
        return switch (name.value()) {
            case "MAP" -> map(start);
            case "STRUCT" -> struct(start);
            default -> call(start, name.value().toUpperCase(Locale.ROOT));
        };
    }

    private void rejectOtherDialects(Position start) {
        String word = tokens.peek().keyword();
        Token following = tokens.peek(1);

        if (word.equals("SELECT")) {
            throw new SqlException(start, SyntaxErrors.NO_SUBQUERIES);
        }
        if (word.equals("DISTINCT")) {
            throw tokens.unexpected("an expression");
        }
        if (word.equals("INTERVAL") && (following.kind() == Kind.STRING || following.kind() == Kind.NUMBER)) {
            throw new SqlException(start,
                    "INTERVAL is not supported. Use TIMESTAMPADD(unit, count, timestamp) or TIMESTAMPSUB.");
        }
        if (following.kind() == Kind.STRING && TypeParser.NAMES.contains(word)) {
            throw new SqlException(start, "Typed literals are not supported. Use CAST.",
                    start.through(following.position())
                            .replacedBy("CAST(" + following.position().text() + " AS " + word + ")"));
        }
    }

    private Expression reference(Name name) {
        if (tokens.accept(".")) {
            Name column = tokens.anyName("a column name");
            return new ColumnRef(tokens.since(name.position()), name.value(), column.value());
        }
        return lambdaParameters.contains(name.value())
                ? new LambdaVariable(name.position(), name.value())
                : new ColumnRef(name.position(), null, name.value());
    }

    private Expression cast(Position start) {
        Expression value = expression.get();
        tokens.expect("AS");
        SqlType type = types.type();
        tokens.expect(")");
        return new Cast(tokens.since(start), value, type);
    }

    private Expression caseExpression(Position start) {
        List<Expression> operands = new ArrayList<>();
        boolean searched = tokens.at("WHEN");
        if (!searched) {
            operands.add(expression.get());
        }

        do {
            operands.add(expressionAfter("WHEN"));
            operands.add(expressionAfter("THEN"));
        } while (tokens.at("WHEN"));

        operands.add(tokens.accept("ELSE") ? expression.get()
                : new Literal(tokens.position(), Primitive.NULL, null));
        tokens.expect("END");
        return new Operation(tokens.since(start),
                searched ? Operator.SEARCHED_CASE : Operator.SIMPLE_CASE, List.copyOf(operands));
    }

    private Expression map(Position start) {
        List<List<Expression>> entries =
                optionalList(() -> List.of(expression.get(), expressionAfter(":=")), ")");
        return new Operation(tokens.since(start), Operator.MAP,
                entries.stream().flatMap(List::stream).toList());
    }

    private Expression struct(Position start) {
        List<Name> names = new ArrayList<>();
        List<Expression> values = optionalList(() -> {
            names.add(tokens.anyName("a field name"));
            return expressionAfter(":=");
        }, ")");
        SyntaxErrors.requireUnique("field", names);
        return new StructConstructor(tokens.since(start), names.stream().map(Name::value).toList(), values);
    }

    private Expression call(Position start, String name) {
        if (tokens.accept("*", ")")) {
            return new Call(tokens.since(start), name, List.of());
        }
        if (name.equals("COUNT") && tokens.accept("DISTINCT")) {
            throw new SqlException(start, "COUNT(DISTINCT ...) is not supported. Use COUNT_DISTINCT.",
                    start.through(tokens.position())
                            .replacedBy("COUNT_DISTINCT(" + tokens.position().text()));
        }

        List<Expression> arguments = new ArrayList<>();
        if (FUNCTIONS_WITH_TIME_UNIT.contains(name) && tokens.peek().kind() == Kind.WORD) {
            arguments.add(new Literal(tokens.position(), Primitive.STRING, WindowParser.unit(tokens).name()));
            tokens.expect(",");
        }
        arguments.addAll(optionalList(() -> atLambda() ? lambda() : expression.get(), ")"));
        return new Call(tokens.since(start), name, List.copyOf(arguments));
    }

    private boolean atLambda() {
        if (!tokens.peek().is("(")) {
            return tokens.peek(1).is("=>");
        }
        int distance = 2;
        while (tokens.peek(distance).is(",")) {
            distance += 2;
        }
        return tokens.peek(distance).is(")") && tokens.peek(distance + 1).is("=>");
    }

    private Expression lambda() {
        Position start = tokens.position();
        Supplier<Name> parameter = () -> tokens.name("a parameter name");
        List<Name> names = tokens.accept("(") ? tokens.list(parameter, ")") : List.of(parameter.get());
        SyntaxErrors.requireUnique("parameter", names);
        if (names.size() > 3) {
            throw new SqlException(start, "A lambda has at most three parameters. Remove the others.");
        }

        List<String> parameters = names.stream().map(Name::value).toList();
        Set<String> outer = lambdaParameters;
        lambdaParameters = new HashSet<>(outer);
        lambdaParameters.addAll(parameters);
        Expression body = expressionAfter("=>");
        lambdaParameters = outer;

        return new Lambda(tokens.since(start), parameters, body);
    }

    private Expression expressionAfter(String keyword) {
        tokens.expect(keyword);
        return expression.get();
    }

    private <T> List<T> optionalList(Supplier<T> element, String closing) {
        return tokens.accept(closing) ? List.of() : tokens.list(element, closing);
    }
}
