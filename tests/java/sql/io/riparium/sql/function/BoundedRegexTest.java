package io.riparium.sql.function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.riparium.sql.types.LimitExceededException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class BoundedRegexTest {
    private static final List<String> PARTS =
            List.of("a", "b", "1", ".", "(", "(", ")", ")", ")", "|", "?", "*", "+", "{2}",
                    "{0,1}", "^", "$", "\\b", "\\1", "\\z", "(?:", "(?=", "(?!", "(?<!", "(?<=", "(?>",
                    "(?i)", "[", "[^", "]", "[a|)]",
                    "\\(", "\\Q(|\\E", "\\p{L}", "\\x{61}", "}");

    private static Object matches(Matcher matcher) {
        return matcher.results().map(match -> IntStream.rangeClosed(0, match.groupCount())
                .mapToObj(group -> match.start(group) + "-" + match.end(group)).toList()).toList();
    }

    private static void assertMatchesLikeJava(String regex) {
        Pattern plain = Pattern.compile(regex);
        BoundedRegex bounded = new BoundedRegex(regex);
        for (String text : List.of("", "aab1 aa11(|Ab}}]#")) {
            assertEquals(matches(plain.matcher(text)), bounded.match(text, BoundedRegexTest::matches), regex);
        }
    }

    @TestFactory
    Stream<DynamicTest> stopsPatternsThatReadNothing() {
        Stream<String> repeated = Stream.of("()", "^", "\\G", "()\\1", "(?<n>)\\k<n>", "(?!a)", "(?<!a)", "",
                "a{0}", "(\\Q\\E)", "(?x) #[\n( )", "[]a]?()")
                .map(atom -> "(?:" + atom + "{2000000000}){2000000000}");
        Stream<String> branching =
                Stream.of("(|)", "(a*|b*)", "^?", "(?<!a)?").map(atom -> atom.repeat(60) + "(?<=a)");
        return DynamicTest.stream(Stream.concat(repeated, branching), regex -> regex,
                regex -> assertTimeoutPreemptively(Duration.ofSeconds(20),
                        () -> assertThrows(LimitExceededException.class,
                                () -> new BoundedRegex(regex).match("", Matcher::find))));
    }

    @Test
    void repeatsABackReferenceWithoutRecursion() {
        assertEquals(true, new BoundedRegex("(.)\\1+").match("a".repeat(100_000), Matcher::matches));
    }

    @Test
    void keepsTheMeaningOfComments() {
        List.of("(?x) a+ # one [ or (\n b", "(?x: a ) ?#?", "(?x)1 (?-x) a", "(?x)\\  [a #]\n b]{1, 2} | \\#")
                .forEach(BoundedRegexTest::assertMatchesLikeJava);
    }

    @Test
    void keepsTheMeaningOfRandomPatterns() {
        Random random = new Random(1);
        int valid = 0;
        for (int i = 0; i < 30_000; i++) {
            String regex =
                    random.ints(random.nextInt(1, 9), 0, PARTS.size()).mapToObj(PARTS::get)
                            .collect(Collectors.joining());
            try {
                assertMatchesLikeJava(regex);
                valid++;
            } catch (PatternSyntaxException e) {
                assertThrows(IllegalArgumentException.class, () -> new BoundedRegex(regex));
            }
        }

        assertTrue(valid > 2_000, "Only " + valid + " patterns were valid.");
    }
}
