package io.riparium.sql.types;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Bounds the time and the memory that one row costs. There is one for each thread, and it counts only inside
 * row(). It counts bytes instead of time, so that a row has the same result when it is processed again. The
 * methods throw LimitExceededException.
 */
public final class RowBudget {
    private static final long MAX_WORK = 1_000_000_000;
    /** That limit, for messages. */
    public static final String WORK_LIMIT = MAX_WORK / 1_000_000_000 + " GB";
    private static final long MAX_LAMBDA_WORK = 100_000_000;
    /** The heap for the intermediate results of one expression. */
    private static final long MAX_MEMORY = 128 << 20;
    private static final long MAX_ROW_SIZE = 32 << 20;
    private static final int VALUE_OVERHEAD = 8;
    /** A small element takes about this many times its serialized size on the heap. */
    private static final int HEAP_FACTOR = 4;
    private static final ThreadLocal<RowBudget> CURRENT = ThreadLocal.withInitial(RowBudget::new);

    private int depth;
    private int lambdaDepth;
    private boolean sharesWork;
    private long work;
    private long lambdaWork;
    private long memory;
    private long rowSize;

    private RowBudget() {}

    public static RowBudget current() {
        return CURRENT.get();
    }

    /** Computes the columns of one row. Nested calls share the budget of the outermost one. */
    public <T> T row(Supplier<T> body) {
        if (depth++ == 0) {
            work = sharesWork ? work : 0;
            memory = 0;
            rowSize = 0;
        }
        try {
            return body.get();
        } finally {
            depth--;
        }
    }

    /**
     * Computes one column. It counts at its serialized size, because a few references to one value can be
     * gigabytes.
     */
    public Object column(SqlType type, Supplier<Object> body) {
        return row(() -> {
            Object value = temporarily(body);
            long size = sizeOf(type, value, MAX_ROW_SIZE - rowSize);
            charge(size);

            if (rowSize + size > MAX_ROW_SIZE) {
                throw new LimitExceededException(
                        "The row would be larger than " + (MAX_ROW_SIZE >> 20) + " MiB.");
            }
            rowSize += size;
            return value;
        });
    }

    /**
     * Computes the rows of a table function under one limit on work. Stops and returns false if they exceed
     * it.
     */
    public boolean fitsTogether(int rows, IntConsumer computeRow) {
        sharesWork = true;
        work = 0;

        try {
            for (int index = 0; index < rows && !isOutOfWork(); index++) {
                computeRow.accept(index);
            }
            return !isOutOfWork();
        } finally {
            sharesWork = false;
        }
    }

    private boolean isOutOfWork() {
        return work > MAX_WORK;
    }

    /** Runs a function that calls lambdas. Everything inside the outermost one has a lower limit. */
    public Object loop(Supplier<Object> body) {
        if (lambdaDepth++ == 0) {
            lambdaWork = 0;
        }
        try {
            return row(body);
        } finally {
            lambdaDepth--;
        }
    }

    /** Runs a computation whose intermediate results are garbage afterwards. The caller bounds its result. */
    public Object temporarily(Supplier<Object> body) {
        long before = memory;
        try {
            return body.get();
        } finally {
            memory = before;
        }
    }

    /** Counts bytes or steps. */
    public void charge(long amount) {
        work += amount;
        if (depth > 0 && isOutOfWork()) {
            throw new LimitExceededException(
                    "The query does too much work for one record: over " + WORK_LIMIT
                            + ". Use smaller values.");
        }
    }

    /** Counts the work of a function, which is also that of the lambdas around it. */
    public void chargeCall(long amount) {
        lambdaWork += amount;
        if (lambdaDepth > 0 && lambdaWork > MAX_LAMBDA_WORK) {
            throw new LimitExceededException(
                    "The lambdas do too much work for one row: over " + MAX_LAMBDA_WORK / 1_000_000
                            + " MB. Use smaller collections.");
        }
        charge(amount);
    }

    /** Counts the arguments of a function. Outside lambdas it takes constant time. */
    public void chargeArguments(Object[] values) {
        for (Object value : values) {
            chargeCall(lambdaDepth > 0 ? sizeOf(value) : length(value));
        }
    }

    /** Counts one pass over a value, and returns the value. */
    public Object read(Object value) {
        charge(length(value));
        return value;
    }

    /** Counts a new value whose parts may be new too, and returns it. */
    public <T> T allocate(T value) {
        allocate(value, sizeOf(value));
        return value;
    }

    /** Counts a new value that has this serialized size. */
    public void allocate(Object value, long size) {
        memory += value instanceof Collection || value instanceof Map ? HEAP_FACTOR * size : size;
        if (depth > 0 && memory > MAX_MEMORY) {
            throw new LimitExceededException(
                    "The expression needs more than " + (MAX_MEMORY >> 20) + " MiB of memory.");
        }
        charge(size);
    }

    /** Counts a converted value, whose parts are counted separately, and returns it. */
    Object allocateShallow(Object value) {
        allocate(value, value instanceof Collection || value instanceof Map ? VALUE_OVERHEAD * length(value)
                : sizeOf(value));
        return value;
    }

    /**
     * Estimates the serialized size without field names. A character counts as one byte. It stops above any
     * limit.
     */
    public static long sizeOf(Object value) {
        return sizeOf(null, value, MAX_LAMBDA_WORK);
    }

    /** Stops once the size exceeds the limit. If the type is not null, it also counts the names of fields. */
    public static long sizeOf(SqlType type, Object value, long limit) {
        long size = VALUE_OVERHEAD;
        if (value instanceof Map<?, ?> map) {
            size += sizeOf(null, map.keySet(), limit);
            return size + sizeOf(type instanceof SqlType.MapOf of ? new SqlType.ArrayOf(of.value()) : null,
                    map.values(),
                    limit - size);
        }
        if (!(value instanceof Collection<?> elements)) {
            return size + length(value);
        }

        List<Column> fields = type instanceof SqlType.Struct struct ? struct.fields() : null;
        SqlType part = type instanceof SqlType.ArrayOf array ? array.element() : null;
        int index = 0;

        for (Object element : elements) {
            if (size > limit) {
                break;
            }
            if (fields != null) {
                size += fields.get(index).name().length();
                part = fields.get(index++).type();
            }
            size += sizeOf(part, element, limit - size);
        }

        return size;
    }

    /** The number of characters, digits, bytes or elements. */
    private static long length(Object value) {
        if (value instanceof String text) {
            return text.length();
        } else if (value instanceof Number) {
            return value instanceof BigDecimal decimal ? decimal.precision() : 0;
        } else if (value instanceof ByteBuffer bytes) {
            return bytes.remaining();
        } else if (value instanceof Collection<?> elements) {
            return elements.size();
        }
        return value instanceof Map<?, ?> map ? map.size() : 0;
    }
}
