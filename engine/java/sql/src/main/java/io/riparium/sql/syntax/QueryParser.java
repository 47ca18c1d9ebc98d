package io.riparium.sql.syntax;

import io.riparium.sql.syntax.Expression.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Parses one SELECT. It reads the clauses in any order, so that it can suggest the right one. */
final class QueryParser {
    /** A record passes all joins in nested calls, so their number determines the stack that a query needs. */
    private static final int MAX_JOINS = 32;

    /** In the order that the grammar requires. */
    private enum Clause {
        JOIN, WINDOW, WHERE, GROUP_BY, PARTITION_BY, HAVING, EMIT, LIMIT;

        @Override
        public String toString() {
            return name().replace('_', ' ');
        }
    }

    private record ParsedClause(Clause clause, Position position) {}

    private final Tokens tokens;
    private final ExpressionParser expressions;
    private final WindowParser windows;
    private final List<Query.Join> joins = new ArrayList<>();
    private Query.Window window;
    private Expression where;
    private List<Expression> groupBy = List.of();
    private List<Expression> partitionBy = List.of();
    private Expression having;
    private Query.Emit emit;
    private Query.Limit limit;

    QueryParser(Tokens tokens, ExpressionParser expressions, WindowParser windows) {
        this.tokens = tokens;
        this.expressions = expressions;
        this.windows = windows;
    }

    Query query() {
        Position start = tokens.position();
        tokens.expect("SELECT");
        List<Query.SelectItem> items = tokens.list(this::item);
        if (!tokens.accept("FROM")) {
            throw tokens.unexpected("',' or FROM");
        }

        Query.Relation from = relation();
        if (tokens.at(",")) {
            throw new SqlException(tokens.position(),
                    "FROM takes one source. Add others with JOIN ... ON a.column = b.column.");
        }

        List<ParsedClause> clauses = new ArrayList<>();
        for (Clause clause = nextClause(); clause != null; clause = nextClause()) {
            Position clauseStart = tokens.position();
            parse(clause, clauseStart);
            clauses.add(new ParsedClause(clause, tokens.since(clauseStart)));
        }

        rejectOrderBy();
        checkOrder(clauses);
        return new Query(tokens.since(start), items, from, List.copyOf(joins), window, where, groupBy,
                partitionBy, having, emit,
                limit);
    }

    private Query.SelectItem item() {
        Position start = tokens.position();
        if (tokens.accept("*")) {
            return new Query.AllColumns(start, null);
        }
        if (tokens.peek(1).is(".") && tokens.peek(2).is("*")) {
            Name qualifier = tokens.name("a source");
            tokens.accept(".", "*");
            return new Query.AllColumns(tokens.since(start), qualifier.value());
        }

        Expression expression = expressions.expression();
        if (tokens.accept("->", "*")) {
            return new Query.AllFields(tokens.since(start), expression);
        }
        Name alias = tokens.alias();
        return new Query.SingleColumn(tokens.since(start), expression, alias);
    }

    private Query.Relation relation() {
        if (tokens.at("(")) {
            throw new SqlException(tokens.position(), SyntaxErrors.NO_SUBQUERIES);
        }

        Name name = DefinitionParser.sourceName(tokens);
        if (tokens.peek(1).is("(")
                && Set.of("TUMBLING", "HOPPING", "SESSION").contains(tokens.peek().keyword())) {
            Position type = tokens.position();
            throw new SqlException(type, "Add WINDOW before " + type.text() + ".",
                    type.replacedBy("WINDOW " + type.text()));
        }

        Name alias = tokens.alias();
        return new Query.Relation(tokens.since(name.position()), name,
                (alias == null ? name : alias).value());
    }

    private Clause nextClause() {
        for (Clause clause : Clause.values()) {
            if (tokens.at(clause.name().replace("_BY", ""))) {
                return clause;
            }
        }
        return Arrays.stream(Query.JoinType.values()).anyMatch(type -> tokens.at(type.name())) ? Clause.JOIN
                : null;
    }

    private void parse(Clause clause, Position start) {
        String firstWord = tokens.next().value();
        switch (clause) {
            case JOIN -> joins.add(join(start, joinType(firstWord)));
            case WINDOW -> window = windows.window(start);
            case WHERE -> where = expressions.expression();
            case GROUP_BY -> groupBy = keyExpressions();
            case PARTITION_BY -> partitionBy = keyExpressions();
            case HAVING -> having = expressions.expression();
            case EMIT -> {
                boolean isFinal = tokens.oneOf("CHANGES", "FINAL").equals("FINAL");
                emit = new Query.Emit(tokens.since(start), isFinal);
            }
            case LIMIT -> {
                long count = tokens.integer("the number of rows", 0, Long.MAX_VALUE);
                limit = new Query.Limit(tokens.since(start), count);
            }
        }
    }

    private List<Expression> keyExpressions() {
        tokens.expect("BY");
        return atParenthesizedList() && tokens.accept("(")
                ? tokens.list(expressions::expression, ")") : tokens.list(expressions::expression);
    }

    /**
     * Tells {@code (a, b)} from an expression that starts with a parenthesis, such as {@code (a + b) * 2}.
     */
    private boolean atParenthesizedList() {
        int depth = tokens.peek().is("(") ? 1 : 0;
        for (int i = 1; depth > 0 && tokens.peek(i).kind() != Token.Kind.END; i++) {
            Token token = tokens.peek(i);
            if (token.is("(") || token.is("[")) {
                depth++;
            } else if (token.is(")") || token.is("]")) {
                depth--;
            } else if (depth == 1 && token.is(",")) {
                return true;
            }
        }

        return false;
    }

    private Query.JoinType joinType(String firstWord) {
        if (firstWord.equals("JOIN")) {
            return Query.JoinType.INNER;
        }
        if (!firstWord.equals("INNER")) {
            tokens.accept("OUTER");
        }
        tokens.expect("JOIN");
        return Query.JoinType.valueOf(firstWord);
    }

    private Query.Join join(Position start, Query.JoinType type) {
        if (joins.size() == MAX_JOINS) {
            throw new SqlException(start,
                    "The query has more than " + MAX_JOINS + " joins. Split it into several.");
        }

        Query.Relation relation = relation();
        Query.Within within = windows.within();

        Position on = tokens.position();
        tokens.expect("ON");
        Expression condition = expressions.expression();
        if (!(condition instanceof Operation equality) || equality.operator() != Operator.EQUAL) {
            throw new SqlException(condition.position(),
                    "A join takes exactly one equality, as in ON a.id = b.id. Move other "
                            + "conditions to WHERE.");
        }

        if (within == null && tokens.at("WITHIN")) {
            String onText = tokens.since(on).text();
            Position late = windows.within().position();
            throw new SqlException(late, "WITHIN must come before ON.",
                    on.through(late).replacedBy(late.text() + " " + onText));
        }

        return new Query.Join(tokens.since(start), type, relation, within,
                equality.operands().get(0), equality.operands().get(1));
    }

    private void rejectOrderBy() {
        Position start = tokens.position();
        if (!tokens.peek().is("ORDER")) {
            return;
        }

        while (!tokens.atEnd() && nextClause() == null) {
            tokens.next();
        }
        throw new SqlException(start,
                "ORDER BY is not supported. Sort the result in the client, or use TOPK for the "
                        + "largest values.",
                tokens.since(start).removed());
    }

    private void checkOrder(List<ParsedClause> clauses) {
        Set<Clause> seen = new HashSet<>();
        for (ParsedClause parsed : clauses) {
            if (!seen.add(parsed.clause()) && parsed.clause() != Clause.JOIN) {
                throw new SqlException(parsed.position(),
                        parsed.clause() + " appears twice. Combine the clauses, or remove one.");
            }
        }

        for (int i = 1; i < clauses.size(); i++) {
            Clause previous = clauses.get(i - 1).clause();
            ParsedClause current = clauses.get(i);
            if (current.clause().compareTo(previous) < 0) {
                String ordered = clauses.stream()
                        .sorted(Comparator.comparing(ParsedClause::clause))
                        .map(parsed -> parsed.position().text())
                        .collect(Collectors.joining(" "));
                throw new SqlException(current.position(),
                        current.clause() + " must come before " + previous + ".",
                        tokens.since(clauses.get(0).position()).replacedBy(ordered));
            }
        }
    }
}
