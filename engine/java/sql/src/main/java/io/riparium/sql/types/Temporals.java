package io.riparium.sql.types;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** Dates and times as ISO 8601 text, to the millisecond. The parsers throw DateTimeException. */
public final class Temporals {
    private static final DateTimeFormatter OUTPUT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter INPUT = new DateTimeFormatterBuilder()
            .appendValue(ChronoField.YEAR, 4)
            .appendPattern("[-MM[-dd['T'HH[:mm[:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .optionalEnd().optionalEnd()
            .appendPattern("[xxx][X]")
            .optionalEnd().optionalEnd().optionalEnd()
            .parseDefaulting(ChronoField.MONTH_OF_YEAR, 1)
            .parseDefaulting(ChronoField.DAY_OF_MONTH, 1)
            .parseDefaulting(ChronoField.HOUR_OF_DAY, 0)
            .parseDefaulting(ChronoField.MINUTE_OF_HOUR, 0)
            .parseDefaulting(ChronoField.OFFSET_SECONDS, 0)
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private Temporals() {}

    /**
     * Reads 2026-05-04T12:30:01.123+02:00. Trailing parts are optional, the default zone is UTC, and T may be
     * a space.
     */
    public static Instant parseTimestamp(String text) {
        return Instant.from(INPUT.parse(text.replace(' ', 'T'))).truncatedTo(ChronoUnit.MILLIS);
    }

    /** Reads 2026-05-04. The month and the day are optional. */
    public static LocalDate parseDate(String text) {
        return text.length() < "2026-05-04".length() ? LocalDate.from(INPUT.parse(text))
                : checkRange(LocalDate.parse(text));
    }

    /** Formats store a DATE as 32 bits of days. Throws DateTimeException for one that needs more. */
    static LocalDate checkRange(LocalDate date) {
        if (date.toEpochDay() != (int) date.toEpochDay()) {
            throw new DateTimeException(date + " is out of the range of DATE.");
        }
        return date;
    }

    public static LocalTime parseTime(String text) {
        return LocalTime.parse(text).truncatedTo(ChronoUnit.MILLIS);
    }

    /** Writes 2026-05-04T12:30:01.123, in UTC. */
    public static String format(Instant timestamp) {
        return OUTPUT.format(timestamp);
    }
}
