package io.riparium.sql.topology;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs the .cases files; see CaseRunner. A case starts with "== name". The lines before the first case begin
 * every case.
 */
class SemanticsTest {
    @TestFactory
    List<DynamicTest> cases() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (String file : List.of("statements", "streams", "tables", "windows", "joins", "recipes",
                "version3")) {
            try (InputStream input = getClass().getResourceAsStream(file + ".cases")) {
                String[] sections = Utils.utf8(input.readAllBytes()).replaceAll("\n +", " ").split("\n== ");
                for (int i = 1; i < sections.length; i++) {
                    String[] nameAndLines = sections[i].split("\n", 2);
                    tests.add(DynamicTest.dynamicTest(file + ": " + nameAndLines[0],
                            () -> run(sections[0] + nameAndLines[1])));
                }
            }
        }

        return tests;
    }

    private static void run(String script) {
        try (SqlDriver sql = new SqlDriver()) {
            CaseRunner runner = new CaseRunner(sql);
            for (String line : script.lines().filter(text -> !text.isBlank()).toList()) {
                try {
                    runner.run(line);
                } catch (AssertionError e) {
                    throw new AssertionError("At '" + line + "': " + e.getMessage());
                }
            }

            runner.requireNothingPending();
            if (sql.latest != null) {
                // A generated name contains a number that depends on the other steps.
                assertFalse(sql.latest.internalNames().toString().contains("0000"),
                        sql.latest.internalNames().toString());
            }
        }
    }
}
