package io.riparium.sql.function;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Functions that make several rows from one. */
final class TableFunctions {
    private TableFunctions() {}

    static void declare(Declarations functions) {
        functions.table("EXPLODE(array ARRAY<T>) -> T", "Makes a row for each element, and none for NULL.",
                call -> call.get(0));
        functions.table("CUBE_EXPLODE(array ARRAY<T>) -> ARRAY<T>",
                "Makes a row for each way to replace some of the elements with NULL.",
                call -> cube(call.list(0)));
    }

    private static List<List<Object>> cube(List<?> array) {
        List<List<Object>> rows = new ArrayList<>();
        rows.add(Collections.nCopies(array.size(), null));

        for (int i = array.size() - 1; i >= 0; i--) {
            if (array.get(i) == null) {
                continue;
            }

            Limits.checkElements(2.0 * rows.size() * array.size());
            for (List<Object> without : List.copyOf(rows)) {
                List<Object> with = new ArrayList<>(without);
                with.set(i, array.get(i));
                rows.add(with);
            }
        }

        return rows;
    }
}
