package io.riparium.sql.function;

import io.riparium.sql.types.RowBudget;
import io.riparium.sql.types.SqlType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** One signature of a function with its implementation. It is changed only while its category is declared. */
final class Overload {
    private final FunctionInfo info;
    private final Function<Call, Object> body;
    private final Function<Binding, AggregateFunction> aggregateFactory;
    private Function<Binding, SqlType> resultRule;
    private int firstNullable = Integer.MAX_VALUE;
    private boolean readsArguments = true;

    /** An aggregate has the factory, and other functions have the body. */
    Overload(FunctionInfo info, Function<Call, Object> body,
            Function<Binding, AggregateFunction> aggregateFactory) {
        this.info = info;
        this.body = body;
        this.aggregateFactory = aggregateFactory;
    }

    /** Passes NULL to the body, from this argument on. Any other NULL argument makes the result NULL. */
    Overload nullableFrom(int index) {
        firstNullable = index;
        return this;
    }

    /** Declares that the work does not grow with the arguments, so that RowBudget does not count them. */
    Overload inConstantTime() {
        readsArguments = false;
        return this;
    }

    /** Computes a result type that the signature cannot express. */
    Overload returning(Function<Binding, SqlType> rule) {
        resultRule = rule;
        return this;
    }

    /** Derives the overload for BYTES from one for STRING. The body sees one character for each byte. */
    Overload forBytes() {
        FunctionInfo bytesInfo = new FunctionInfo(info.name(), info.kind(), info.category(),
                info.signature().replace(" STRING", " BYTES").replace("<STRING", "<BYTES"),
                "Does the same with bytes.");

        return new Overload(bytesInfo, call -> {
            for (int i = 0; call.has(i); i++) {
                if (call.get(i) instanceof ByteBuffer) {
                    call.values()[i] = new String(call.bytes(i), StandardCharsets.ISO_8859_1);
                }
            }
            return stringsToBytes(body.apply(call));
        }, null).nullableFrom(firstNullable);
    }

    FunctionInfo info() {
        return info;
    }

    SqlType resultType(Binding binding, TypePattern declared, Map<String, SqlType> variables) {
        return resultRule != null ? resultRule.apply(binding) : declared.resolve(variables);
    }

    AggregateFunction aggregate(Binding binding) {
        return aggregateFactory.apply(binding);
    }

    Object evaluate(Binding binding, Object[] values) {
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null && i < firstNullable) {
                return null;
            }
            values[i] = binding.convert(i, values[i]);
        }

        // The arguments are charged first, because a call that fails has also read them.
        RowBudget budget = RowBudget.current();
        if (readsArguments) {
            budget.chargeArguments(values);
        }

        Object result = body.apply(new Call(binding, values));
        long size = Limits.checkSize(RowBudget.sizeOf(result));
        budget.chargeCall(size);
        budget.allocate(result, size);
        return result;
    }

    private static Object stringsToBytes(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(Overload::stringsToBytes).toList();
        }
        return value instanceof String text ? ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1))
                : value;
    }
}
