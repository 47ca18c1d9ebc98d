package io.riparium.sql.syntax;

import io.riparium.sql.types.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An immutable expression. equals() and hashCode() ignore positions. The parser bounds the depth, so
 * recursion is safe.
 */
public sealed interface Expression {
    Position position();

    default List<Expression> children() {
        return List.of();
    }

    /** Returns a copy with the same number of other children. */
    default Expression withChildren(List<Expression> children) {
        return this;
    }

    /** Returns this expression and all its descendants, parents first. */
    default Stream<Expression> walk() {
        Stream.Builder<Expression> all = Stream.builder();
        visit(all);
        return all.build();
    }

    private void visit(Consumer<Expression> visitor) {
        visitor.accept(this);
        for (Expression child : children()) {
            child.visit(visitor);
        }
    }

    /** Rewrites from the top down. The rule returns a final replacement, or null to rewrite the children. */
    default Expression rewrite(UnaryOperator<Expression> rule) {
        Expression replacement = rule.apply(this);
        if (replacement != null) {
            return replacement;
        }

        List<Expression> rewritten = new ArrayList<>();
        for (Expression child : children()) {
            rewritten.add(child.rewrite(rule));
        }
        return withChildren(List.copyOf(rewritten));
    }

    /**
     * A constant. A minus sign before a number is part of it. A time unit as an argument is a string such as
     * 'DAYS'.
     */
    record Literal(Position position, SqlType type, Object value) implements Expression {}

    /** A column. The qualifier is a source's name or alias, or null. */
    record ColumnRef(Position position, String qualifier, String name) implements Expression {}

    /** A use of a parameter of an enclosing lambda. */
    record LambdaVariable(Position position, String name) implements Expression {}

    /**
     * A call of a scalar, aggregate or table function, whose name is in upper case. An asterisk is no
     * argument.
     */
    record Call(Position position, String name, List<Expression> arguments) implements Expression {
        @Override
        public List<Expression> children() {
            return arguments;
        }

        @Override
        public Expression withChildren(List<Expression> children) {
            return new Call(position, name, children);
        }
    }

    /** An operator applied to the operands that its documentation lists. */
    record Operation(Position position, Operator operator, List<Expression> operands) implements Expression {
        @Override
        public List<Expression> children() {
            return operands;
        }

        @Override
        public Expression withChildren(List<Expression> children) {
            return new Operation(position, operator, children);
        }
    }

    /** {@code CAST(value AS type)}. */
    record Cast(Position position, Expression value, SqlType type) implements Expression {
        @Override
        public List<Expression> children() {
            return List.of(value);
        }

        @Override
        public Expression withChildren(List<Expression> children) {
            return new Cast(position, children.get(0), type);
        }
    }

    /** {@code struct->field}. */
    record FieldAccess(Position position, Expression struct, Name field) implements Expression {
        @Override
        public List<Expression> children() {
            return List.of(struct);
        }

        @Override
        public Expression withChildren(List<Expression> children) {
            return new FieldAccess(position, children.get(0), field);
        }
    }

    /** {@code STRUCT(name := value, ...)}. */
    record StructConstructor(Position position, List<String> names,
            List<Expression> children) implements Expression {
        @Override
        public Expression withChildren(List<Expression> values) {
            return new StructConstructor(position, names, values);
        }
    }

    /** {@code (parameter, ...) => body}, as an argument of a call. */
    record Lambda(Position position, List<String> parameters, Expression body) implements Expression {
        @Override
        public List<Expression> children() {
            return List.of(body);
        }

        @Override
        public Expression withChildren(List<Expression> children) {
            return new Lambda(position, parameters, children.get(0));
        }
    }
}
