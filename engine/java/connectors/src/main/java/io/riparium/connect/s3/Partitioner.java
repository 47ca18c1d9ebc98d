package io.riparium.connect.s3;

import io.riparium.connect.common.Fields;
import io.riparium.connect.common.Options;
import io.riparium.connect.common.Settings;
import java.util.Locale;
import java.util.stream.Collectors;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.joda.time.DateTimeZone;
import org.joda.time.format.DateTimeFormat;
import org.joda.time.format.DateTimeFormatter;
import org.joda.time.format.ISODateTimeFormat;

/**
 * Chooses a record's folder below that of its topic. A record without the needed field gives a DataException.
 */
final class Partitioner {
    private static final String CLASS = "partitioner.class";
    private static final String PACKAGE = "io.confluent.connect.storage.partitioner.";
    private static final long HOUR_MS = 3_600_000;

    private final Settings settings;
    private final String kind;
    private final String delimiter;
    private final DateTimeZone zone;
    private final long durationMs;
    private final DateTimeFormatter pathFormat; // Null unless the folders depend on time.

    static void define(Options options) {
        options.group("Partitioning")
                .choice(CLASS, "Partitioner", "Creates folders by Kafka partition, by fields or by time.",
                        PACKAGE + "DefaultPartitioner", PACKAGE + "FieldPartitioner",
                        PACKAGE + "TimeBasedPartitioner",
                        PACKAGE + "DailyPartitioner", PACKAGE + "HourlyPartitioner")
                .list("partition.field.name", "", "Partition fields",
                        "For FieldPartitioner, such as after.country.")
                .text("path.format", "", "Path format",
                        "For TimeBasedPartitioner: a Joda-Time pattern such as "
                                + "'year'=YYYY/'month'=MM/'day'=dd.",
                        DateTimeFormat::forPattern)
                .millis("partition.duration.ms", -1, -1, "Partition duration", "The time span of one folder.")
                .choice("timestamp.extractor", "Timestamp source",
                        "With Wallclock, a crash can cause duplicates.",
                        "Wallclock", "Record", "RecordField")
                .advanced()
                .text("timestamp.field", "timestamp", "Timestamp field",
                        "For RecordField, such as source.ts_ms.")
                .text("timezone", "UTC", "Time zone", "Applies to folders and scheduled rotation.",
                        DateTimeZone::forID)
                .text("locale", "en-US", "Locale", "The language of month and day names.")
                .rejectIf("partition.field.name",
                        s -> s.is(CLASS, "FieldPartitioner") && !s.has("partition.field.name"),
                        "Set partition.field.name for FieldPartitioner.")
                .rejectIf("path.format", s -> s.is(CLASS, "TimeBasedPartitioner") && !s.has("path.format"),
                        "Set path.format for TimeBasedPartitioner, such as 'year'=YYYY/'month'=MM/'day'=dd.")
                .rejectIf("partition.duration.ms",
                        s -> s.is(CLASS, "TimeBasedPartitioner") && s.getLong("partition.duration.ms") <= 0,
                        "Set partition.duration.ms for TimeBasedPartitioner, such as 86400000 for a day.");
    }

    static DateTimeZone zone(Settings settings) {
        return settings.has("timezone") ? DateTimeZone.forID(settings.getString("timezone"))
                : DateTimeZone.UTC;
    }

    Partitioner(Settings settings) {
        this.settings = settings;
        kind = settings.choice(CLASS);
        delimiter = settings.getString("directory.delim");
        zone = zone(settings);

        String daily = "'year='YYYY'" + delimiter + "month='MM'" + delimiter + "day='dd";
        String pattern = switch (kind) {
            case "dailypartitioner" -> daily;
            case "hourlypartitioner" -> daily + "'" + delimiter + "hour='HH";
            case "timebasedpartitioner" -> settings.getString("path.format");
            default -> null;
        };
        durationMs =
                kind.equals("timebasedpartitioner") ? settings.getLong("partition.duration.ms") : HOUR_MS;

        Locale locale = Locale.forLanguageTag(settings.getString("locale").replace('_', '-'));
        pathFormat =
                pattern == null ? null : DateTimeFormat.forPattern(pattern).withZone(zone).withLocale(locale);
    }

    boolean usesTime() {
        return pathFormat != null;
    }

    String folder(SinkRecord record, long timeMs) {
        if (usesTime()) {
            try {
                long localStart = Math.floorDiv(zone.convertUTCToLocal(timeMs), durationMs) * durationMs;
                return pathFormat.print(zone.convertLocalToUTC(localStart, false, timeMs)).replaceAll("^/|/$",
                        "");
            } catch (ArithmeticException | IllegalArgumentException e) {
                throw new DataException(
                        "Its time is out of range. Check timestamp.extractor and timestamp.field.");
            }
        }

        if (kind.equals("defaultpartitioner")) return "partition=" + record.originalKafkaPartition();
        return settings.getList("partition.field.name").stream()
                .map(name -> name + "=" + fieldText(record, name))
                .collect(Collectors.joining(delimiter));
    }

    /**
     * Returns the time that timestamp.extractor selects. A tombstone has no fields, so its timestamp applies.
     */
    long time(SinkRecord record, long nowMs) {
        if (settings.is("timestamp.extractor", "Wallclock")) return nowMs;
        if (settings.is("timestamp.extractor", "Record") || record.value() == null) {
            if (record.timestamp() != null) return record.timestamp();
            throw new DataException("It has no timestamp. Choose another timestamp.extractor.");
        }

        Object value = Fields.get(record.value(), settings.getString("timestamp.field"), "timestamp.field");
        if (value instanceof Number number) return number.longValue();
        if (value instanceof java.util.Date date) return date.getTime();

        try {
            return ISODateTimeFormat.dateTimeParser().withZone(zone).parseMillis(String.valueOf(value));
        } catch (IllegalArgumentException e) {
            throw new DataException("Set timestamp.field to a field with milliseconds or ISO 8601 text.");
        }
    }

    /** Escapes as Hive does, so that a value cannot add folders. */
    private static String fieldText(SinkRecord record, String name) {
        Object value = Fields.get(record.value(), name, "partition.field.name");
        if (value != null
                && !(value instanceof String || value instanceof Number || value instanceof Boolean)) {
            throw new DataException(
                    name + " is not a string, number or boolean. Change partition.field.name.");
        }

        StringBuilder text = new StringBuilder();
        for (char c : String.valueOf(value).toCharArray()) {
            text.append(c < ' ' || c == '/' || c == '%' ? "%%%02X".formatted((int) c) : c);
        }
        return text.toString();
    }
}
