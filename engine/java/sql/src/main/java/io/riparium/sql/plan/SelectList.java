package io.riparium.sql.plan;

import io.riparium.sql.catalog.Schema;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.syntax.Expression;
import io.riparium.sql.syntax.Expression.ColumnRef;
import io.riparium.sql.syntax.Position;
import io.riparium.sql.syntax.Query.SelectItem;
import io.riparium.sql.syntax.Query.SingleColumn;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.types.Casts;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.Types;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The compiled SELECT list of a query, and its division into key and value columns. */
final class SelectList {
    /** A column of the result. The expression is qualified. */
    record Item(SelectItem origin, Expression expression, String name) {}

    private final Relation input;
    private final List<Item> items;
    private final Map<String, Formula> formulas = new HashMap<>();

    SelectList(List<Item> items, Relation input) {
        this.items = items;
        this.input = input;

        for (Item item : items) {
            Formula formula = input.scope().compile(item.expression());
            SqlType typed = withoutNull(formula.type());
            if (!typed.equals(formula.type())) {
                Position at = item.expression().position();
                throw new SqlException(at, "NULL has no type. Use CAST.",
                        at.replacedBy("CAST(" + at.text() + " AS " + typed + ")"));
            }

            formulas.put(item.name(), formula);
        }
    }

    Relation input() {
        return input;
    }

    QueryPlan plan(Projection projection, Source sink, Long limit) {
        return new QueryPlan(input.step(), projection, input.table(), input.key().window(), sink, limit);
    }

    /** Returns all columns, for a push or pull query. */
    Projection transientProjection() {
        return project(items);
    }

    /** Returns the value columns of a persistent query. */
    Projection valueProjection() {
        List<Item> values = new ArrayList<>(items);
        values.removeAll(keyItems());

        if (values.isEmpty()) {
            Item last = items.get(items.size() - 1);
            Position at = last.origin().position();
            throw new SqlException(at,
                    "A persistent query must select a value column besides the key. AS_VALUE copies a key.",
                    Corrections.append(at, ", AS_VALUE(" + input.scope().text(last.expression()) + ")"));
        }

        return project(values);
    }

    /** Converts each value column that widens to the DECIMAL column of the same name. */
    void widenDecimals(List<Column> targets) {
        List<String> values = Schema.names(valueProjection().columns());
        for (Column target : targets) {
            Formula formula = formulas.get(target.name());

            if (values.contains(target.name()) && target.type() instanceof SqlType.Decimal
                    && Types.widens(formula.type(), target.type())) {
                UnaryOperator<Object> widen = Casts.converter(formula.type(), target.type());
                formulas.put(target.name(),
                        new Formula(formula.text(), target.type(),
                                row -> widen.apply(formula.evaluator().evaluate(row))));
            }
        }
    }

    Schema sinkSchema() {
        return new Schema(project(keyItems()).columns(), valueProjection().columns(), List.of());
    }

    /** Replaces the type of the literal NULL with STRING, at any depth. */
    private static SqlType withoutNull(SqlType type) {
        if (type instanceof SqlType.ArrayOf array) {
            return new SqlType.ArrayOf(withoutNull(array.element()));
        } else if (type instanceof SqlType.MapOf map) {
            return new SqlType.MapOf(withoutNull(map.key()), withoutNull(map.value()));
        } else if (type instanceof SqlType.Struct struct) {
            return new SqlType.Struct(
                    struct.fields().stream().map(field -> new Column(field.name(), withoutNull(field.type())))
                            .toList());
        }
        return type == Primitive.NULL ? Primitive.STRING : type;
    }

    private Projection project(List<Item> selected) {
        return new Projection(
                selected.stream().map(item -> new Column(item.name(), formulas.get(item.name()).type()))
                        .toList(),
                selected.stream().map(item -> formulas.get(item.name())).toList(),
                selected.stream().map(item -> keyIndex(item.expression())).toList());
    }

    private int keyIndex(Expression expression) {
        List<RelationKey.Part> parts = input.key().parts();
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i).selectable().contains(expression)) {
                return i;
            }
        }
        int bound = expression instanceof ColumnRef column
                ? Schema.names(Schema.WINDOW_BOUNDS).indexOf(column.name()) : -1;
        return bound < 0 || input.key().window() == null ? -1 : parts.size() + bound;
    }

    private List<Item> keyItems() {
        List<RelationKey.Part> parts = input.key().parts();
        String missing = parts.stream().filter(part -> keyItem(part) == null)
                .map(part -> input.scope().text(part.selectable().get(0))).collect(Collectors.joining(", "));
        if (!missing.isEmpty()) {
            Position first = items.get(0).origin().position();
            throw new SqlException(first,
                    "A persistent query must select the key of its result. Add " + missing + " to SELECT.",
                    Corrections.prepend(first, missing + ", "));
        }

        return parts.stream().map(this::keyItem).toList();
    }

    private Item keyItem(RelationKey.Part part) {
        for (Expression candidate : part.selectable()) {
            List<Item> matches = items.stream().filter(item -> item.expression().equals(candidate)).toList();
            if (matches.size() > 1) {
                Item copy = matches.get(matches.get(1).origin() instanceof SingleColumn ? 1 : 0);
                Position at = copy.expression().position();
                throw new SqlException(at,
                        "A key column can be selected only once. AS_VALUE copies it into the value.",
                        copy.origin() instanceof SingleColumn ? at.replacedBy("AS_VALUE(" + at.text() + ")")
                                : null);
            }

            if (matches.size() == 1) {
                return matches.get(0);
            }
        }
        return null;
    }
}
