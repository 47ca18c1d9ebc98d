package io.riparium.sql.function;

import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.time.temporal.WeekFields;
import java.util.Locale;
import java.util.Objects;

/**
 * A pattern of DateTimeFormatter, with English names. Any thread. Errors are IllegalArgumentException or
 * DateTimeException.
 */
public final class TimePattern {
    private final DateTimeFormatter formatter;

    public TimePattern(String pattern) {
        formatter = new DateTimeFormatterBuilder().parseCaseInsensitive().appendPattern(pattern)
                .toFormatter(Locale.US);
    }

    public String format(TemporalAccessor value) {
        return formatter.format(value);
    }

    /**
     * Fields that the pattern lacks are those of 1970-01-01T00:00. A zone or offset in the text overrides the
     * default.
     */
    public ZonedDateTime parse(String text, ZoneId defaultZone) {
        TemporalAccessor parsed = formatter.parse(text);
        ZoneId zone = Objects.requireNonNullElse(parsed.query(TemporalQueries.zone()), defaultZone);
        LocalDateTime local = LocalDateTime.of(date(parsed), time(parsed)).truncatedTo(ChronoUnit.MILLIS);
        return ZonedDateTime.ofLocal(local, zone, parsed.query(TemporalQueries.offset()));
    }

    /** Parses the start of the text, and ignores the rest. */
    LocalDate parseDate(String text) {
        return date(formatter.parse(text, new ParsePosition(0)));
    }

    private static LocalDate date(TemporalAccessor parsed) {
        if (!parsed.isSupported(ChronoField.YEAR)
                && parsed.isSupported(WeekFields.SUNDAY_START.weekBasedYear())) {
            throw new DateTimeException("YYYY in a pattern is the week-based year. Use yyyy.");
        }
        int year = field(parsed, ChronoField.YEAR, 1970);
        if (parsed.isSupported(ChronoField.DAY_OF_YEAR)) {
            return LocalDate.ofYearDay(year, parsed.get(ChronoField.DAY_OF_YEAR));
        }
        return LocalDate.of(year, field(parsed, ChronoField.MONTH_OF_YEAR, 1),
                field(parsed, ChronoField.DAY_OF_MONTH, 1));
    }

    private static LocalTime time(TemporalAccessor parsed) {
        int hour = field(parsed, ChronoField.HOUR_OF_DAY, field(parsed, ChronoField.HOUR_OF_AMPM, 0));
        return LocalTime.of(hour, field(parsed, ChronoField.MINUTE_OF_HOUR, 0),
                field(parsed, ChronoField.SECOND_OF_MINUTE, 0), field(parsed, ChronoField.NANO_OF_SECOND, 0));
    }

    private static int field(TemporalAccessor parsed, ChronoField field, int fallback) {
        return parsed.isSupported(field) ? parsed.get(field) : fallback;
    }
}
