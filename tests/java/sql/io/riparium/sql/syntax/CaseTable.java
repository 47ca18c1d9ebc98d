package io.riparium.sql.syntax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Turns a text table into tests. */
public final class CaseTable {
    private CaseTable() {}

    /** Cells are separated by " | ". A line that starts with "|" continues the case above it. */
    public static Stream<DynamicTest> cases(String table, Consumer<List<String>> check) {
        return table.replaceAll("\n +\\| ", " | ").lines()
                .map(line -> DynamicTest.dynamicTest(line,
                        () -> check.accept(List.of(line.split(" +\\| ")))));
    }

    /**
     * Each case has the text with ^ at the error, a part of the message and optionally the correction, which
     * must be valid.
     */
    public static Stream<DynamicTest> errors(String table, Consumer<String> action) {
        return cases(table, cells -> {
            SqlException error =
                    assertThrows(SqlException.class, () -> action.accept(cells.get(0).replace("^", "")));
            assertTrue(error.getMessage().startsWith("line 1:" + (cells.get(0).indexOf('^') + 1) + ": "),
                    error.getMessage());
            assertTrue(error.reason().contains(cells.get(1)), error.reason());
            assertEquals(cells.size() > 2 ? cells.get(2).replace("\\n", "\n") : null,
                    error.correctedStatement());

            if (error.correctedStatement() != null) {
                action.accept(error.correctedStatement());
            }
        });
    }
}
