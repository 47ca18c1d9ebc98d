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

    static Compiled junction(Operator operator, List<Operand> operands) {
        List<Predicate<Object[]>> conditions = operands.stream().map(Operand::condition).toList();
        boolean decisive = operator == Operator.OR;
        return new Compiled(Primitive.BOOLEAN,
                row -> indexOf(conditions, decisive, row) < conditions.size() ? decisive : !decisive);
    }

    static Compiled not(Operand operand) {
        Predicate<Object[]> condition = operand.condition();
        return new Compiled(Primitive.BOOLEAN, row -> !condition.test(row));
    }

    static Compiled searchedCase(List<Operand> branches) {
        List<Predicate<Object[]>> conditions =
                Containers.ofPairs(branches, 0).stream().map(Operand::condition).toList();
        return choice(branches, row -> indexOf(conditions, true, row));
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

    /** Returns the index of the first condition with this outcome, or the number of conditions. */
    private static int indexOf(List<Predicate<Object[]>> conditions, boolean outcome, Object[] row) {
        int index = 0;
        while (index < conditions.size() && conditions.get(index).test(row) != outcome) {
            index++;
        }
        return index;
    }
}
