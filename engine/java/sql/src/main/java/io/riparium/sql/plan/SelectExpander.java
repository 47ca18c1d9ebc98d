package io.riparium.sql.plan;

import io.riparium.sql.catalog.Schema;
import io.riparium.sql.expression.Compiled;
import io.riparium.sql.expression.ExpressionCompiler;
import io.riparium.sql.function.FunctionRegistry;
import io.riparium.sql.syntax.Expression.Call;
import io.riparium.sql.syntax.Expression.ColumnRef;
import io.riparium.sql.syntax.Expression.FieldAccess;
import io.riparium.sql.syntax.Expression;
import io.riparium.sql.syntax.Name;
import io.riparium.sql.syntax.Query.AllColumns;
import io.riparium.sql.syntax.Query.AllFields;
import io.riparium.sql.syntax.Query.SelectItem;
import io.riparium.sql.syntax.Query.SingleColumn;
import io.riparium.sql.syntax.Query;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.SqlFormatter;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Replaces the asterisks of a SELECT list, qualifies its expressions and names its columns. */
final class SelectExpander {
    private final Query query;
    private final Relation input;
    private final RowScope scope;
    private final boolean persistent;
    private final List<SelectList.Item> items = new ArrayList<>();
    private final Set<String> names = new HashSet<>();
    private int nextGeneratedName;

    SelectExpander(Query query, Relation input, boolean persistent) {
        this.query = query;
        this.input = input;
        this.persistent = persistent;
        scope = input.scope();
    }

    List<SelectList.Item> expand() {
        for (SelectItem item : query.items()) {
            if (item instanceof AllColumns star) {
                addColumns(star);
            } else if (item instanceof AllFields fields) {
                addFields(fields);
            } else if (item instanceof SingleColumn column) {
                Expression expression = qualify(column.expression());
                add(item, expression,
                        column.alias() == null ? defaultName(expression, false) : column.alias().value());
            }
        }
        return items;
    }

    /** The bounds of the query's own windows belong to no source, and have no qualifier. */
    private Expression qualify(Expression expression) {
        return expression.rewrite(part -> {
            if (!(part instanceof ColumnRef column)) {
                return scope.withRowTime(part);
            }
            boolean ownBound =
                    query.window() != null && Schema.names(Schema.WINDOW_BOUNDS).contains(column.name());
            return ownBound ? new ColumnRef(part.position(), null, column.name()) : scope.qualify(part);
        });
    }

    private void addColumns(AllColumns star) {
        List<Field> fields = new ArrayList<>(scope.fieldsOf(star.qualifier(), star.position()));
        // A join prefixes the names of window bounds, so a persistent query can store them.
        boolean omitsBounds = persistent && (query.joins().isEmpty() || scope.functionConfig().version3());
        fields.removeIf(field -> field.role() == Field.Role.PSEUDO
                || (omitsBounds && field.role() == Field.Role.WINDOW_BOUND));

        Set<Expression> expressions = new LinkedHashSet<>();
        if (!query.partitionBy().isEmpty() && star.qualifier() == null) {
            // The new key comes first, and the former key becomes the end of the value.
            input.key().parts().forEach(part -> expressions.add(part.selectable().get(0)));
            fields.sort(Comparator.comparing(field -> field.role() == Field.Role.KEY));
        }
        fields.forEach(field -> expressions.add(field.reference(star.position())));

        for (Expression expression : expressions) {
            // PARTITION BY can make a pseudo column the key, and a stored column cannot have its name.
            String name = defaultName(expression, true);
            add(star, expression, persistent && Schema.isReserved(name) ? generatedName() : name);
        }
    }

    private void addFields(AllFields item) {
        Expression expression = qualify(item.struct());
        SqlType type =
                ExpressionCompiler.compile(expression, this::resolveType, scope.functionConfig()).type();
        if (!(type instanceof SqlType.Struct struct)) {
            throw new SqlException(item.position(), "->* needs a STRUCT, but this is " + type + ".",
                    item.position().replacedBy(item.struct().position().text()));
        }

        for (Column field : struct.fields()) {
            Expression access =
                    new FieldAccess(item.position(), expression, new Name(item.position(), field.name()));
            add(item, access, defaultName(access, true));
        }
    }

    /**
     * A scope that is good only for types, as aggregate and table functions do not have their place in the
     * row yet.
     */
    private Compiled resolveType(Expression expression) {
        if (!(expression instanceof Call call)) {
            return scope.resolve(expression);
        }

        boolean aggregate = FunctionRegistry.isAggregate(call.name());
        if (!aggregate && !FunctionRegistry.isTable(call.name())) {
            return null;
        }

        List<Formula> arguments = call.arguments().stream().map(scope::compile).toList();
        return Compiled.column(aggregate
                ? FunctionCalls.bind(call, arguments, scope.functionConfig(), FunctionRegistry::aggregate)
                        .type()
                : FunctionCalls.bind(call, arguments, scope.functionConfig(), FunctionRegistry::table).type(),
                0);
    }

    private String defaultName(Expression expression, boolean underStar) {
        if (expression instanceof ColumnRef column) {
            boolean prefixed = underStar ? !query.joins().isEmpty() : scope.named(column.name()).size() > 1;
            return prefixed && column.qualifier() != null ? column.qualifier() + "_" + column.name()
                    : column.name();
        }
        if (expression instanceof FieldAccess access) {
            return fieldName(access.field().value(), underStar);
        }
        return generatedName();
    }

    /** As in ksqlDB, a selected field does not take the name of a source's column. */
    private String fieldName(String field, boolean underStar) {
        boolean avoidsColumns = !underStar && !scope.functionConfig().version3();
        String name = field;
        for (int i = 1; names.contains(name) || avoidsColumns && !scope.named(name).isEmpty(); i++) {
            name = field + "_" + i;
        }
        return name;
    }

    private String generatedName() {
        String name;
        do {
            name = "KSQL_COL_" + nextGeneratedName++;
        } while (names.contains(name) || !scope.named(name).isEmpty());
        return name;
    }

    private String unusedName(String base) {
        String name = base;
        for (int i = 1; names.contains(name); i++) {
            name = base + "_" + i;
        }
        return name;
    }

    private void add(SelectItem item, Expression expression, String name) {
        if (persistent && Schema.isReserved(name)) {
            throw needsAlias(item, name + " is reserved for a pseudo column.",
                    name.replaceFirst("ROW|WINDOW", "$0_"));
        }
        if (!names.add(name)) {
            throw needsAlias(item, "There is already a column " + name + ".", name);
        }
        items.add(new SelectList.Item(item, expression, name));
    }

    private SqlException needsAlias(SelectItem item, String problem, String suggestion) {
        String alias = SqlFormatter.name(unusedName(suggestion));
        String corrected = null;
        if (item instanceof SingleColumn column) {
            corrected = column.alias() == null
                    ? Corrections.append(item.position(), " AS " + alias)
                    : column.alias().position().replacedBy(alias);
        }
        return new SqlException(item.position(), problem + " Choose another name with AS.", corrected);
    }
}
