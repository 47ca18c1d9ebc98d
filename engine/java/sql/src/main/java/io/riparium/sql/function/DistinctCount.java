package io.riparium.sql.function;

import io.riparium.sql.types.SqlType.Primitive;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * COUNT_DISTINCT in 8 KiB. The state is the sorted 64-bit hashes of the values while they fit. After that it
 * is the registers of a HyperLogLog sketch (Flajolet et al., 2007), and one more byte, so that its length
 * tells the two forms apart.
 */
final class DistinctCount {
    private static final int INDEX_BITS = 13;
    private static final int REGISTERS = 1 << INDEX_BITS;

    private DistinctCount() {}

    static AggregateFunction aggregate(Binding binding) {
        return MergingAggregate.of(Primitive.BYTES, ByteBuffer.allocate(0),
                (row, sequence) -> row[0] == null ? null
                        : ByteBuffer.allocate(Long.BYTES).putLong(0, hash(row[0])),
                (first, second) -> merge(((ByteBuffer) first).slice(), ((ByteBuffer) second).slice()))
                .withResult(binding.resultType(), state -> count(((ByteBuffer) state).slice()));
    }

    private static boolean isSketch(ByteBuffer state) {
        return state.limit() > REGISTERS;
    }

    private static ByteBuffer merge(ByteBuffer first, ByteBuffer second) {
        if (!isSketch(first) && !isSketch(second)) {
            ByteBuffer hashes = union(first.duplicate(), second.duplicate());
            if (hashes.limit() <= REGISTERS) {
                return hashes;
            }
        }

        byte[] registers = new byte[REGISTERS + 1];
        if (isSketch(first)) {
            first.get(registers);
        } else {
            addTo(registers, first);
        }
        addTo(registers, second);
        return ByteBuffer.wrap(registers);
    }

    private static ByteBuffer union(ByteBuffer first, ByteBuffer second) {
        ByteBuffer union = ByteBuffer.allocate(first.limit() + second.limit());
        while (first.hasRemaining() && second.hasRemaining()) {
            int order = Long.compare(first.getLong(first.position()), second.getLong(second.position()));
            union.putLong(order <= 0 ? first.getLong() : second.getLong());
            if (order == 0) {
                second.getLong();
            }
        }

        return union.put(first).put(second).flip();
    }

    private static void addTo(byte[] registers, ByteBuffer state) {
        if (isSketch(state)) {
            for (int i = 0; i < REGISTERS; i++) {
                registers[i] = (byte) Math.max(registers[i], state.get(i));
            }
            return;
        }

        while (state.hasRemaining()) {
            long hash = state.getLong();
            int index = (int) (hash >>> (Long.SIZE - INDEX_BITS));
            int rank = Long.numberOfLeadingZeros(hash << INDEX_BITS | (REGISTERS - 1)) + 1;
            registers[index] = (byte) Math.max(registers[index], rank);
        }
    }

    private static long count(ByteBuffer state) {
        if (!isSketch(state)) {
            return state.limit() / Long.BYTES;
        }

        byte[] registers = new byte[REGISTERS];
        state.get(registers);
        int[] byRank = new int[Long.SIZE];
        for (byte rank : registers) {
            byRank[rank]++;
        }

        double sum = 0;
        for (int rank = 0; rank < byRank.length; rank++) {
            sum += Math.scalb((double) byRank[rank], -rank);
        }

        double estimate = 0.7213 / (1 + 1.079 / REGISTERS) * REGISTERS * REGISTERS / sum;
        if (estimate <= 3.0 * REGISTERS && byRank[0] > 0) {
            // Linear counting is more accurate while many registers are empty.
            estimate = REGISTERS * StrictMath.log((double) REGISTERS / byRank[0]);
        }
        return Math.max(REGISTERS / Long.BYTES + 1, Math.round(estimate));
    }

    /** Unlike hashCode(), this has 64 bits and is the same in every version of Java. */
    private static long hash(Object value) {
        long hash = 1;
        if (value == null) {
            return 0;
        } else if (value instanceof Double number) {
            hash = Double.doubleToLongBits(number + 0.0); // The addition turns -0.0 into 0.0.
        } else if (value instanceof List<?> list) {
            for (Object element : list) {
                hash = mix(hash + hash(element));
            }
        } else if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                hash += hash(Arrays.asList(entry.getKey(), entry.getValue()));
            }
        } else {
            CharSequence text = value instanceof ByteBuffer bytes
                    ? StandardCharsets.ISO_8859_1.decode(bytes.duplicate()) : value.toString();
            for (int i = 0; i < text.length(); i++) {
                hash = mix(hash + text.charAt(i));
            }
        }

        return mix(hash);
    }

    /** One step of SplitMix64. */
    private static long mix(long seed) {
        long bits = seed + 0x9e3779b97f4a7c15L;
        bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }
}
