package io.riparium.sql.plan;

import io.riparium.sql.catalog.KeyWindow;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.format.Format;
import io.riparium.sql.function.FunctionRegistry;
import io.riparium.sql.function.TableFunction;
import io.riparium.sql.syntax.Expression.Call;
import io.riparium.sql.syntax.Expression.ColumnRef;
import io.riparium.sql.syntax.Expression.Literal;
import io.riparium.sql.syntax.Expression;
import io.riparium.sql.syntax.Position;
import io.riparium.sql.syntax.Query.AllColumns;
import io.riparium.sql.syntax.Query.AllFields;
import io.riparium.sql.syntax.Query.SelectItem;
import io.riparium.sql.syntax.Query.SingleColumn;
import io.riparium.sql.syntax.Query;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.types.SqlType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Plans the clauses of a SELECT in the order of execution. */
final class QueryPlanner {
    private final PlanContext context;
    private final Query query;

    QueryPlanner(PlanContext context, Query query) {
        this.context = context;
        this.query = query;
    }

    SelectList plan(boolean persistent) {
        checkClauses();
        Relation relation = scan(query.from());
        for (int i = 0; i < query.joins().size(); i++) {
            Query.Join join = query.joins().get(i);
            checkJoinedSource(i);
            relation = new JoinPlanner(context, join, relation, scan(join.relation())).plan(i + 1);
        }

        if (query.where() != null) {
            RowScope scope = relation.scope();
            Formula condition = scope.compileCondition(scope.qualify(query.where()));
            Step filter = new Step.Filter(relation.step(), condition, relation.table());
            relation = new Relation(filter, scope, relation.key(), relation.table());
        }

        if (!query.partitionBy().isEmpty()) {
            relation = partitionBy(relation);
        }

        List<SelectList.Item> items = new SelectExpander(query, relation, persistent).expand();
        if (query.groupBy().isEmpty()) {
            return new SelectList(items, explode(relation, items));
        }
        return new SelectList(items, new AggregatePlanner(query, relation).plan(items));
    }

    private void checkClauses() {
        if (query.emit() != null && query.emit().isFinal() && query.window() == null) {
            Position emit = query.emit().position();
            throw new SqlException(emit, "EMIT FINAL needs a windowed aggregation.",
                    emit.replacedBy("EMIT CHANGES"));
        }

        if (query.groupBy().isEmpty() && query.window() != null) {
            throw new SqlException(query.window().position(),
                    "WINDOW needs GROUP BY. To have one group, add GROUP BY 1.");
        }
        if (query.groupBy().isEmpty() && query.having() != null) {
            throw new SqlException(query.having().position(),
                    "HAVING needs GROUP BY. To filter rows, use WHERE.");
        }
        if (!query.groupBy().isEmpty() && !query.partitionBy().isEmpty()) {
            throw new SqlException(query.partitionBy().get(0).position(),
                    "GROUP BY already sets the key. Remove PARTITION BY.");
        }
    }

    private void checkJoinedSource(int index) {
        Query.Relation added = query.joins().get(index).relation();
        String topic = context.catalog().require(added.name()).topic().name();

        for (int i = 0; i <= index; i++) {
            Query.Relation earlier = i == 0 ? query.from() : query.joins().get(i - 1).relation();
            if (context.catalog().require(earlier.name()).topic().name().equals(topic)) {
                throw new SqlException(added.position(),
                        "A query cannot read the same topic twice. Copy " + added.name()
                                + " with CREATE ... AS SELECT, and join the copy.");
            }
            if (earlier.alias().equals(added.alias())) {
                throw new SqlException(added.position(),
                        "The alias " + added.alias() + " is already used. Choose another.");
            }
        }
    }

    private Relation scan(Query.Relation relation) {
        Source source = context.catalog().require(relation.name());
        boolean joined = !query.joins().isEmpty();
        if (joined && source.encoding().value().format() == Format.KAFKA) {
            throw new SqlException(relation.position(),
                    "A source with the value format KAFKA cannot be joined. Copy "
                            + source.name()
                            + " with CREATE ... WITH (VALUE_FORMAT = 'JSON') AS SELECT, and join the copy.");
        }
        RowScope scope = RowScope.of(source, relation.alias(), context.functionConfig());
        List<Expression> key = scope.fields().stream().filter(field -> field.role() == Field.Role.KEY)
                .<Expression>map(field -> field.reference(relation.position())).toList();
        Step scan = new Step.Scan(source, joined ? unusedColumns(scope, relation.alias()) : List.of());
        return new Relation(scan, scope, RelationKey.of(key, source.encoding().window(), source),
                source.table());
    }

    private List<Integer> unusedColumns(RowScope scope, String alias) {
        Predicate<String> applies = qualifier -> qualifier == null || qualifier.equals(alias);
        boolean all = query.items().stream()
                .anyMatch(item -> item instanceof AllColumns star && applies.test(star.qualifier()));
        Set<String> named =
                columnsIn(query).filter(column -> applies.test(column.qualifier())).map(ColumnRef::name)
                        .collect(Collectors.toSet());
        return scope.fields().stream()
                .filter(field -> !named.contains(field.name()) && (!all || field.role() == Field.Role.PSEUDO))
                .map(Field::index).toList();
    }

    /** Returns the columns that any clause names. */
    static Stream<ColumnRef> columnsIn(Query query) {
        List<Expression> all = new ArrayList<>(Arrays.asList(query.where(), query.having()));
        all.addAll(query.groupBy());
        all.addAll(query.partitionBy());
        query.joins().forEach(join -> Collections.addAll(all, join.left(), join.right()));

        for (SelectItem item : query.items()) {
            if (item instanceof SingleColumn column) {
                all.add(column.expression());
            } else if (item instanceof AllFields fields) {
                all.add(fields.struct());
            }
        }

        return all.stream().filter(Objects::nonNull).flatMap(Expression::walk)
                .filter(ColumnRef.class::isInstance)
                .map(ColumnRef.class::cast);
    }

    /** Qualifies the expressions of GROUP BY or PARTITION BY. */
    static List<Expression> keyExpressions(List<Expression> expressions, RowScope scope) {
        Set<Expression> key = new LinkedHashSet<>();
        for (Expression expression : expressions) {
            if (!key.add(scope.qualify(expression))) {
                throw new SqlException(expression.position(),
                        "This expression is already part of the key. Remove it.");
            }
        }
        return List.copyOf(key);
    }

    private Relation partitionBy(Relation input) {
        Expression first = query.partitionBy().get(0);
        if (input.table()) {
            throw new SqlException(first.position(),
                    "PARTITION BY needs a stream. To give a table another key, use GROUP BY.");
        }

        boolean keyless = query.partitionBy().size() == 1 && first instanceof Literal literal
                && literal.value() == null;
        List<Expression> key = keyless ? List.of() : keyExpressions(query.partitionBy(), input.scope());
        List<Formula> formulas = key.stream().map(input.scope()::compileKey).toList();

        RowScope scope = input.scope();
        for (int i = 0; i < key.size(); i++) {
            scope = scope.append(key.get(i), formulas.get(i).type());
        }

        KeyWindow window = keyless ? null : input.key().window();
        boolean version3 = input.scope().functionConfig().version3();
        List<Integer> valueColumns = IntStream.range(0, key.size())
                .filter(i -> !version3 && readsValue(key.get(i), input.scope())).boxed().toList();
        Step step = new Step.PartitionBy(input.step(), formulas, valueColumns, input.scope().width(),
                window != null);
        return new Relation(step, scope, RelationKey.of(key, window, null), false);
    }

    private static boolean readsValue(Expression expression, RowScope scope) {
        return expression.walk().anyMatch(part -> part instanceof ColumnRef column
                && scope.named(column.name()).stream().anyMatch(field -> field.role() == Field.Role.VALUE));
    }

    private static Relation explode(Relation input, List<SelectList.Item> items) {
        List<Formula> lists = new ArrayList<>();
        RowScope scope = input.scope();
        for (Call call : FunctionCalls.find(items.stream().map(SelectList.Item::expression),
                FunctionRegistry::isTable)) {
            if (input.table()) {
                throw new SqlException(call.position(),
                        call.name() + " needs a stream, because a table has one row for each "
                                + "key. Declare a stream over the table's topic.");
            }

            List<Formula> arguments = call.arguments().stream().map(input.scope()::compile).toList();
            TableFunction function =
                    FunctionCalls.bind(call, arguments, scope.functionConfig(), FunctionRegistry::table);
            lists.add(new Formula(scope.text(call), new SqlType.ArrayOf(function.type()),
                    row -> function.apply(arguments.stream()
                            .map(argument -> argument.evaluator().evaluate(row)).toArray())));
            scope = scope.append(call, function.type());
        }

        if (lists.isEmpty()) {
            return input;
        }

        List<Formula> shared = new ArrayList<>();
        for (SelectList.Item item : items) {
            if (scope.resolve(item.expression()) == null && isSameInExplodedRows(item.expression())) {
                Formula formula = input.scope().compile(item.expression());
                shared.add(formula);
                scope = scope.append(item.expression(), formula.type());
            }
        }

        return new Relation(new Step.Explode(input.step(), lists, shared), scope, input.key(), false);
    }

    /**
     * Whether it reads columns and nothing that varies. A call without arguments, such as UUID(), can vary.
     */
    private static boolean isSameInExplodedRows(Expression expression) {
        return expression.walk().anyMatch(ColumnRef.class::isInstance) && expression.walk().noneMatch(
                part -> part instanceof Call call
                        && (call.arguments().isEmpty() || FunctionRegistry.isTable(call.name())));
    }
}
