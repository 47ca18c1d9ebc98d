package io.riparium.sql.function;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Functions on TIMESTAMP, DATE and TIME. The default zone is UTC on every server. */
final class TimeFunctions {
    private static final long DAY_MS = 86_400_000;

    private TimeFunctions() {}

    static void declare(Declarations functions) {
        functions.scalar("UNIX_TIMESTAMP([timestamp TIMESTAMP]) -> BIGINT",
                "Returns a timestamp, or the current time, in milliseconds since 1970.",
                call -> call.has(0) ? call.get(0, Instant.class).toEpochMilli() : System.currentTimeMillis());
        functions.scalar("UNIX_DATE([date DATE]) -> INT",
                "Returns a date, or the current date, in days since 1970.",
                call -> days(call.has(0) ? call.get(0, LocalDate.class) : LocalDate.now(ZoneOffset.UTC)));
        functions.scalar("FROM_UNIXTIME(milliseconds BIGINT) -> TIMESTAMP",
                "Converts milliseconds since 1970 to a timestamp.",
                call -> Instant.ofEpochMilli(call.bigint(0)));
        functions.scalar("FROM_DAYS(days INT) -> DATE", "Converts days since 1970 to a date.",
                call -> LocalDate.ofEpochDay(call.integer(0)));
        functions.scalar("CONVERT_TZ(timestamp TIMESTAMP, from ZONE, to ZONE) -> TIMESTAMP",
                "Converts a local time in one zone to the local time in another.",
                TimeFunctions::convertZone);

        declareArithmetic(functions, "ADD", "Adds an interval to", 1);
        declareArithmetic(functions, "SUB", "Subtracts an interval from", -1);
        declareFormatting(functions);
    }

    private static void declareArithmetic(Declarations functions, String suffix, String action, int sign) {
        functions.scalar("TIMESTAMP" + suffix + "(unit UNIT, n BIGINT, timestamp TIMESTAMP) -> TIMESTAMP",
                action + " a timestamp.",
                call -> Instant.ofEpochMilli(shift(call, sign, call.get(2, Instant.class).toEpochMilli())));
        functions.scalar("DATE" + suffix + "(unit UNIT, n BIGINT, date DATE) -> DATE",
                action + " the start of a date.", call -> {
                    long milliseconds = shift(call, sign, days(call.get(2, LocalDate.class)) * DAY_MS);
                    return LocalDate.ofEpochDay(Math.toIntExact(Math.floorDiv(milliseconds, DAY_MS)));
                });
        functions.scalar("TIME" + suffix + "(unit UNIT, n BIGINT, time TIME) -> TIME",
                action + " a time, wrapping at midnight.",
                call -> call.get(2, LocalTime.class).plus(shift(call, sign, 0), ChronoUnit.MILLIS));
    }

    private static void declareFormatting(Declarations functions) {
        functions.scalar("FORMAT_TIMESTAMP(timestamp TIMESTAMP, pattern PATTERN [, zone ZONE]) -> STRING",
                "Formats a timestamp.",
                call -> format(call, call.get(0, Instant.class).atZone(zone(call))));
        functions.scalar("FORMAT_DATE(date DATE, pattern PATTERN) -> STRING", "Formats a date.",
                call -> format(call, call.get(0, LocalDate.class)));
        functions.scalar("FORMAT_TIME(time TIME, pattern PATTERN) -> STRING", "Formats a time.",
                call -> format(call, call.get(0, LocalTime.class)));

        functions.scalar("PARSE_TIMESTAMP(text STRING, pattern PATTERN [, zone ZONE]) -> TIMESTAMP",
                "Parses a timestamp.",
                call -> storable(parse(call)));
        functions.scalar("PARSE_DATE(text STRING, pattern PATTERN) -> DATE",
                "Parses a date, and ignores any text after it.",
                call -> LocalDate.ofEpochDay(days(call.get(1, TimePattern.class).parseDate(call.string(0)))));
        functions.scalar("PARSE_TIME(text STRING, pattern PATTERN) -> TIME", "Parses a time.",
                call -> parse(call).toLocalTime());

        functions.scalar("TIMESTAMPTOSTRING(milliseconds BIGINT, pattern PATTERN [, zone ZONE]) -> STRING",
                "Formats milliseconds since 1970, such as ROWTIME or WINDOWSTART.",
                call -> format(call, Instant.ofEpochMilli(call.bigint(0)).atZone(zone(call))));
        functions.scalar("STRINGTOTIMESTAMP(text STRING, pattern PATTERN [, zone ZONE]) -> BIGINT",
                "Parses a timestamp into milliseconds since 1970.",
                call -> parse(call).toInstant().toEpochMilli());
        functions.scalar("DATETOSTRING(days INT, pattern PATTERN) -> STRING", "Formats days since 1970.",
                call -> format(call, LocalDate.ofEpochDay(call.integer(0))));
        functions.scalar("STRINGTODATE(text STRING, pattern PATTERN) -> INT",
                "Parses a date into days since 1970.",
                call -> days(parse(call).toLocalDate()));
    }

    static TimeUnit unit(String name) {
        return switch (name.toUpperCase(Locale.ROOT)) {
            case "MILLISECOND", "MILLISECONDS" -> TimeUnit.MILLISECONDS;
            case "SECOND", "SECONDS" -> TimeUnit.SECONDS;
            case "MINUTE", "MINUTES" -> TimeUnit.MINUTES;
            case "HOUR", "HOURS" -> TimeUnit.HOURS;
            case "DAY", "DAYS" -> TimeUnit.DAYS;
            default -> throw new IllegalArgumentException(
                    "The unit must be MILLISECONDS, SECONDS, MINUTES, HOURS or DAYS.");
        };
    }

    private static long shift(Call call, int sign, long milliseconds) {
        return Math.addExact(milliseconds,
                Math.multiplyExact(call.bigint(1), call.get(0, TimeUnit.class).toMillis(sign)));
    }

    private static int days(LocalDate date) {
        return Math.toIntExact(date.toEpochDay());
    }

    /** Throws for a time beyond 64 bits of milliseconds, which would otherwise fail later in a serializer. */
    private static Instant storable(ZonedDateTime time) {
        return Instant.ofEpochMilli(time.toInstant().toEpochMilli());
    }

    private static ZoneId zone(Call call) {
        return call.has(2) ? call.get(2, ZoneId.class) : ZoneOffset.UTC;
    }

    private static String format(Call call, TemporalAccessor value) {
        return call.get(1, TimePattern.class).format(value);
    }

    private static ZonedDateTime parse(Call call) {
        return call.get(1, TimePattern.class).parse(call.string(0), zone(call));
    }

    private static Object convertZone(Call call) {
        ZonedDateTime source = call.get(0, Instant.class).atZone(ZoneOffset.UTC)
                .withZoneSameLocal(call.get(1, ZoneId.class));
        return storable(source.withZoneSameInstant(zone(call)).withZoneSameLocal(ZoneOffset.UTC));
    }
}
