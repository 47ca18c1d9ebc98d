package io.riparium.sql.plan;

import io.riparium.sql.catalog.Schema;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.expression.Compiled;
import io.riparium.sql.expression.ExpressionCompiler;
import io.riparium.sql.expression.Scope;
import io.riparium.sql.function.FunctionConfig;
import io.riparium.sql.function.FunctionRegistry;
import io.riparium.sql.syntax.Expression.Call;
import io.riparium.sql.syntax.Expression.ColumnRef;
import io.riparium.sql.syntax.Expression;
import io.riparium.sql.syntax.Name;
import io.riparium.sql.syntax.Position;
import io.riparium.sql.syntax.Spelling;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.SqlFormatter;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.Types;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The layout of the rows that a step gives. Expressions are qualified first, so that {@code a} and {@code
 * s.a} are equal.
 *
 * @param computed the qualified expressions whose values earlier steps have put into the row
 */
record RowScope(List<Field> fields, Map<Expression, Compiled> computed, int width,
        FunctionConfig functionConfig) implements Scope {
    static RowScope of(Source source, String alias, FunctionConfig functionConfig) {
        List<Field> fields = new ArrayList<>();
        for (Column column : source.rowColumns()) {
            Field.Role role = Field.Role.VALUE;
            if (fields.size() < source.schema().key().size()) {
                role = Field.Role.KEY;
            } else if (Schema.isReserved(column.name())) {
                role = Schema.WINDOW_BOUNDS.contains(column) ? Field.Role.WINDOW_BOUND : Field.Role.PSEUDO;
            }
            fields.add(new Field(alias, column, role, fields.size()));
        }

        fields.sort(Comparator.comparing(Field::role));
        return new RowScope(fields, Map.of(), fields.size(), functionConfig);
    }

    /** Returns the layout of this row followed by the other. */
    RowScope concat(RowScope right) {
        List<Field> all = new ArrayList<>(fields);
        right.fields.forEach(field -> all
                .add(new Field(field.qualifier(), field.column(), field.role(), width + field.index())));
        return new RowScope(all, Map.of(), width + right.width, functionConfig);
    }

    /** Returns the layout with the value of an expression appended. */
    RowScope append(Expression expression, SqlType type) {
        Map<Expression, Compiled> all = new HashMap<>(computed);
        all.put(expression, Compiled.column(type, width));
        return new RowScope(fields, all, width + 1, functionConfig);
    }

    List<String> qualifiers() {
        return fields.stream().map(Field::qualifier).filter(Objects::nonNull).distinct().toList();
    }

    List<Field> named(String name) {
        return fields.stream().filter(field -> field.name().equals(name)).toList();
    }

    Expression qualify(Expression expression) {
        return expression.rewrite(
                part -> part instanceof ColumnRef column ? field(column).reference(part.position())
                        : withRowTime(part));
    }

    /**
     * An aggregate without arguments, such as MAX(*), reads ROWTIME. Returns null for any other expression.
     */
    Expression withRowTime(Expression expression) {
        if (!(expression instanceof Call call) || !call.arguments().isEmpty() || call.name().equals("COUNT")
                || !FunctionRegistry.isAggregate(call.name())) {
            return null;
        }

        List<Field> times = named(Schema.ROWTIME.name());
        Position at = call.position();
        ColumnRef time = times.get(0).reference(at);
        if (times.size() > 1) {
            throw new SqlException(at,
                    call.name() + " without an argument reads ROWTIME, which is ambiguous in a join.",
                    at.replacedBy(call.name() + "(" + SqlFormatter.format(time) + ")"));
        }

        return call.withChildren(List.of(time));
    }

    Formula compile(Expression qualified) {
        Compiled compiled = ExpressionCompiler.compile(qualified, this, functionConfig);
        return new Formula(text(qualified), compiled.type(), compiled.evaluator());
    }

    Formula compileCondition(Expression qualified) {
        return new Formula(text(qualified), Primitive.BOOLEAN,
                ExpressionCompiler.condition(qualified, this, functionConfig)::test);
    }

    Formula compileKey(Expression qualified) {
        Formula key = compile(qualified);
        if (key.type() == Primitive.NULL || Types.containsMap(key.type())) {
            throw new SqlException(qualified.position(),
                    "A key cannot be NULL or contain a MAP. Choose another expression.");
        }
        return key;
    }

    /** Formats an expression, with qualifiers only in a join. */
    String text(Expression expression) {
        return SqlFormatter.format(qualifiers().size() > 1 ? expression : expression.rewrite(
                part -> part instanceof ColumnRef column ? new ColumnRef(part.position(), null, column.name())
                        : null));
    }

    @Override
    public Compiled resolve(Expression expression) {
        Compiled known = computed.isEmpty() ? null : computed.get(expression);
        if (known == null && expression instanceof ColumnRef column) {
            Field field = field(column);
            return Compiled.column(field.column().type(), field.index());
        }
        return known;
    }

    /** Returns the fields of one source, or all fields if the qualifier is null. */
    List<Field> fieldsOf(String qualifier, Position position) {
        List<Field> found = fields.stream()
                .filter(field -> qualifier == null || qualifier.equals(field.qualifier())).toList();
        if (found.isEmpty()) {
            throw new SqlException(position, qualifier + " is not a source of this query. Use "
                    + String.join(" or ", qualifiers()) + ", or -> for a field of a struct.");
        }
        return found;
    }

    private Field field(ColumnRef column) {
        Position position = column.position();
        List<Field> visible = fieldsOf(column.qualifier(), position);
        List<Field> matches = visible.stream().filter(field -> field.name().equals(column.name())).toList();

        if (matches.isEmpty()) {
            throw unknown(column, visible.stream().map(Field::name).distinct().toList());
        }
        if (matches.size() > 1) {
            List<String> options =
                    matches.stream().map(field -> SqlFormatter.format(field.reference(position))).toList();
            throw new SqlException(position,
                    column.name() + " is ambiguous. Write " + String.join(" or ", options) + ".",
                    position.replacedBy(options.get(0)));
        }

        return matches.get(0);
    }

    private static SqlException unknown(ColumnRef column, List<String> known) {
        Position at = column.position();
        if (Schema.isReserved(column.name())) {
            return new SqlException(at, column.name()
                    + " is available only on a windowed source, and in the SELECT list of a "
                    + "windowed aggregation outside aggregate functions. Use it in a second query on "
                    + "the result.");
        }
        int nameStart = column.qualifier() == null ? at.start() : at.start() + at.text().indexOf('.') + 1;
        Name name = new Name(new Position(at.statement(), nameStart, at.end(), at.line(), at.column()),
                column.name());
        return Spelling.unknown("column", name, known, "The columns are " + String.join(", ", known) + ".");
    }
}
