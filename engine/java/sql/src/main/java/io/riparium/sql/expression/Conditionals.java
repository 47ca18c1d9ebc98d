package io.riparium.sql.expression;

import io.riparium.sql.syntax.Operator;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** AND, OR, NOT and CASE. They evaluate from left to right, and only as far as needed. */
final class Conditionals {
    private Conditionals() {}

    /** NULL is unknown: it gives NULL unless another operand decides the result. */
    static Compiled junction(Operator operator, List<Evaluator> conditions) {
        boolean decisive = operator == Operator.OR;

        return new Compiled(Primitive.BOOLEAN, row -> {
            boolean unknown = false;
            for (Evaluator condition : conditions) {
                Object value = condition.evaluate(row);
                if (value == null) {
                    unknown = true;
                } else if (value.equals(decisive)) {
                    return decisive;
                }
            }
            return unknown ? null : !decisive;
        });
    }

    static Compiled not(Evaluator condition) {
        return new Compiled(Primitive.BOOLEAN,
                row -> condition.evaluate(row) instanceof Boolean value ? !value : null);
    }

    static Compiled searchedCase(List<Operand> branches) {
        List<Predicate<Object[]>> conditions =
                Containers.ofPairs(branches, 0).stream().map(Operand::condition).toList();
        return choice(branches, row -> firstTrue(conditions, row));
    }

    static Compiled simpleCase(List<Operand> operands) {
        List<Operand> branches = operands.subList(1, operands.size());
        Predicates.Test[] tests = Predicates.equalities(operands.get(0), Containers.ofPairs(branches, 0));
        Evaluator value = operands.get(0).evaluator();
        return choice(branches, row -> Predicates.firstMatch(tests, value.evaluate(row), row));
    }

    private static Compiled choice(List<Operand> branches, ToIntFunction<Object[]> selector) {
        List<Operand> results = new ArrayList<>(Containers.ofPairs(branches, 1));
        results.add(branches.get(branches.size() - 1));
        SqlType type = Operand.commonType(results, "The results of CASE");
        Evaluator[] evaluators = Operand.evaluators(results, type);
        return new Compiled(type, row -> evaluators[selector.applyAsInt(row)].evaluate(row));
    }

    /** Returns the index of the first true condition, or the number of conditions. */
    private static int firstTrue(List<Predicate<Object[]>> conditions, Object[] row) {
        int index = 0;
        while (index < conditions.size() && !conditions.get(index).test(row)) {
            index++;
        }
        return index;
    }
}
