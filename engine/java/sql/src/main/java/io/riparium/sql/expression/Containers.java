package io.riparium.sql.expression;

import io.riparium.sql.syntax.Expression;
import io.riparium.sql.syntax.Name;
import io.riparium.sql.syntax.Spelling;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.RowBudget;
import io.riparium.sql.types.SqlType.ArrayOf;
import io.riparium.sql.types.SqlType.MapOf;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.SqlType.Struct;
import io.riparium.sql.types.SqlType;
import io.riparium.sql.types.Types;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Builds and reads arrays, maps and structs. A missing element is NULL. */
final class Containers {
    private Containers() {}

    /** Returns the first (0) or second (1) member of each complete pair. */
    static List<Operand> ofPairs(List<Operand> operands, int member) {
        return IntStream.range(0, operands.size() / 2).mapToObj(pair -> operands.get(2 * pair + member))
                .toList();
    }

    static Compiled array(List<Operand> operands) {
        List<Operand> elements = Operand.coerceLiterals(operands);
        SqlType type = Operand.commonType(elements, "The elements of an array");
        return list(new ArrayOf(type), Operand.evaluators(elements, type));
    }

    static Compiled struct(List<String> names, List<Operand> values) {
        List<Column> fields =
                IntStream.range(0, names.size()).mapToObj(i -> new Column(names.get(i), values.get(i).type()))
                        .toList();
        return list(new Struct(fields), values.stream().map(Operand::evaluator).toArray(Evaluator[]::new));
    }

    /** Returns the entries of a map, unless a key is written as NULL. */
    static List<Operand> requireKeys(List<Operand> entries) {
        for (Operand key : ofPairs(entries, 0)) {
            Expression written =
                    key.syntax() instanceof Expression.Cast cast ? cast.children().get(0) : key.syntax();
            if (written instanceof Expression.Literal literal && literal.value() == null) {
                throw new SqlException(key.syntax().position(),
                        "The key of a map cannot be NULL. Remove the entry.");
            }
        }
        return entries;
    }

    static Compiled map(List<Operand> entries) {
        List<Operand> keyOperands = Operand.coerceLiterals(ofPairs(entries, 0));
        List<Operand> valueOperands = Operand.coerceLiterals(ofPairs(entries, 1));
        MapOf type = new MapOf(Operand.commonType(keyOperands, "The keys of a map"),
                Operand.commonType(valueOperands, "The values of a map"));

        Evaluator[] keys = Operand.evaluators(keyOperands, type.key());
        Evaluator[] values = nullOnError(Operand.evaluators(valueOperands, type.value()));

        return new Compiled(type, row -> {
            Map<Object, Object> map = new LinkedHashMap<>();
            for (int i = 0; i < keys.length; i++) {
                Object key = keys[i].evaluate(row);
                if (key == null) {
                    throw new IllegalArgumentException("The key of a map cannot be NULL.");
                }
                map.put(key, values[i].evaluate(row));
            }

            return RowBudget.current().allocate(map);
        });
    }

    static Compiled subscript(Operand container, Operand index) {
        if (container.type() instanceof ArrayOf array) {
            return Arithmetic.nullIfEitherIs(array.element(), container.evaluator(),
                    index.require(Primitive.BIGINT, "The index"),
                    (elements, position) -> element((List<?>) elements, (long) position));
        }
        if (container.type() instanceof MapOf map) {
            return Arithmetic.nullIfEitherIs(map.value(), container.evaluator(),
                    index.require(map.key(), "The key"),
                    (entries, key) -> ((Map<?, ?>) entries).get(key));
        }

        throw notAContainer(container, "[] needs an ARRAY or a MAP");
    }

    static Compiled field(Operand container, Name field) {
        if (!(container.type() instanceof Struct struct)) {
            throw notAContainer(container, "-> needs a STRUCT");
        }

        List<String> names = Types.fieldNames(struct);
        int index = names.indexOf(field.value());
        if (index < 0) {
            throw Spelling.unknown("field", field, names,
                    "The fields are: " + String.join(", ", names) + ".");
        }

        Evaluator evaluator = container.evaluator();
        return new Compiled(struct.fields().get(index).type(),
                row -> evaluator.evaluate(row) instanceof List<?> values ? values.get(index) : null);
    }

    private static Compiled list(SqlType type, Evaluator[] elements) {
        Evaluator[] recovering = nullOnError(elements);
        return new Compiled(type,
                row -> RowBudget.current().allocate(Arrays.asList(Operand.evaluateAll(recovering, row))));
    }

    private static Evaluator[] nullOnError(Evaluator[] elements) {
        return Arrays.stream(elements).map(ErrorRecovery::nullOnError).toArray(Evaluator[]::new);
    }

    /** Positions count from 1, and negative ones from the end. */
    private static Object element(List<?> elements, long position) {
        long index = position < 0 ? elements.size() + position : position - 1;
        return index >= 0 && index < elements.size() ? elements.get((int) index) : null;
    }

    private static SqlException notAContainer(Operand operand, String rule) {
        String nextStep = operand.type() == Primitive.STRING
                ? "To read JSON text, use EXTRACTJSONFIELD."
                : "Write array[1], map['key'] or struct->field.";
        return new SqlException(operand.syntax().position(),
                rule + ", but this is " + operand.type() + ". " + nextStep);
    }
}
