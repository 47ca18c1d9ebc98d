package io.riparium.sql.syntax;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Parses durations, and the windows of aggregations and joins. */
final class WindowParser {
    /** Keeps sums of timestamps and durations far from overflow. */
    private static final Duration MAX_DURATION = Duration.ofDays(365_000);
    private static final List<TimeUnit> UNITS =
            List.of(TimeUnit.MILLISECONDS, TimeUnit.SECONDS, TimeUnit.MINUTES, TimeUnit.HOURS, TimeUnit.DAYS);

    private final Tokens tokens;
    private final List<String> warnings;

    WindowParser(Tokens tokens, List<String> warnings) {
        this.tokens = tokens;
        this.warnings = warnings;
    }

    static TimeUnit unit(Tokens tokens) {
        for (TimeUnit unit : UNITS) {
            String plural = unit.name();
            if (tokens.accept(plural) || tokens.accept(plural.substring(0, plural.length() - 1))) {
                return unit;
            }
        }
        throw tokens.unexpected("MILLISECONDS, SECONDS, MINUTES, HOURS or DAYS");
    }

    static Duration duration(Tokens tokens, long minCount) {
        Position start = tokens.position();
        long count = tokens.integer("a duration", minCount, Long.MAX_VALUE);
        Duration duration = Duration.ofMillis(unit(tokens).toMillis(count));
        if (duration.compareTo(MAX_DURATION) > 0) {
            throw new SqlException(start,
                    "The duration is too long. Use at most " + MAX_DURATION.toDays() + " DAYS.");
        }
        return duration;
    }

    /** Parses what follows the word WINDOW at the start. */
    Query.Window window(Position start) {
        Query.WindowType type = Query.WindowType.valueOf(tokens.oneOf("TUMBLING", "HOPPING", "SESSION"));
        tokens.expect("(");
        Duration size = size(type);
        Duration advance = type == Query.WindowType.HOPPING ? advance(size) : null;

        Duration retention = null;
        Duration grace = null;
        while (tokens.accept(",")) {
            if (retention == null && tokens.accept("RETENTION")) {
                retention = duration(tokens, 0);
            } else if (grace == null && tokens.accept("GRACE", "PERIOD")) {
                grace = duration(tokens, 0);
            } else {
                throw tokens.unexpected("RETENTION or GRACE PERIOD, each at most once");
            }
        }

        if (tokens.peek().is("GRACE") || tokens.peek().is("RETENTION")) {
            throw missingComma();
        }
        tokens.expect(")");
        return new Query.Window(tokens.since(start), type, size, advance, retention, grace);
    }

    /** Parses a WITHIN clause, or returns null. */
    Query.Within within() {
        Position start = tokens.position();
        if (!tokens.accept("WITHIN")) {
            return null;
        }

        boolean pair = tokens.accept("(");
        Duration before = duration(tokens, 0);
        Duration after = before;
        if (pair) {
            tokens.expect(",");
            after = duration(tokens, 0);
            tokens.expect(")");
        }

        Duration grace = tokens.accept("GRACE", "PERIOD") ? duration(tokens, 0) : null;
        return new Query.Within(tokens.since(start), before, after, grace);
    }

    private Duration size(Query.WindowType type) {
        Position start = tokens.position();
        boolean named = tokens.accept("SIZE");
        Duration size = duration(tokens, 1);

        if (named && type == Query.WindowType.SESSION) {
            throw new SqlException(start, "A session has an inactivity gap, not a size. Remove SIZE.",
                    start.removed());
        }
        if (!named && type != Query.WindowType.SESSION) {
            warnings.add(start + ": The keyword SIZE is missing, which ksqlDB requires. Write SIZE "
                    + tokens.since(start).text() + ".");
        }
        return size;
    }

    private Duration advance(Duration size) {
        if (tokens.peek().is("ADVANCE")) {
            throw missingComma();
        }
        if (!tokens.accept(",", "ADVANCE", "BY")) {
            throw new SqlException(tokens.position(),
                    "A hopping window needs ADVANCE BY after its size. Add it, or use TUMBLING.");
        }

        Position start = tokens.position();
        Duration advance = duration(tokens, 1);
        if (advance.compareTo(size) > 0) {
            throw new SqlException(start,
                    "ADVANCE BY is longer than SIZE, which would skip rows. Shorten it.");
        }
        return advance;
    }

    private SqlException missingComma() {
        Position previous = tokens.peek(-1).position();
        return new SqlException(tokens.position(), "Add a comma before " + tokens.peek().value() + ".",
                previous.replacedBy(previous.text() + ","));
    }
}
