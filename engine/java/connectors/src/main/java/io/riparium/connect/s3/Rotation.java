package io.riparium.connect.s3;

import io.riparium.connect.common.Options;
import io.riparium.connect.common.Settings;
import org.joda.time.DateTime;
import org.joda.time.DateTimeZone;

/** The rules for when a partition's records are uploaded. An interval is off unless it is positive. */
record Rotation(int flushSize, long intervalMs, long scheduleMs, DateTimeZone zone) {
    static void define(Options options) {
        options.group("Rotation")
                .integer("flush.size", 1000, 1, "Flush size",
                        "Upload when a partition has this many records.")
                .millis("rotate.schedule.interval.ms", -1, -1, "Scheduled rotation",
                        "Upload at this interval, counted from midnight, even if no record arrives. -1 "
                                + "disables it.")
                .advanced()
                .millis("rotate.interval.ms", -1, -1, "Rotation interval",
                        "Upload when a record's time is this much after the first one's. -1 disables it.");
    }

    Rotation(Settings settings) {
        this(settings.getInt("flush.size"), settings.getLong("rotate.interval.ms"),
                settings.getLong("rotate.schedule.interval.ms"), Partitioner.zone(settings));
    }

    /** Returns the time of the next scheduled upload, or Long.MAX_VALUE. */
    long deadline(long nowMs) {
        if (scheduleMs <= 0) return Long.MAX_VALUE;
        DateTime midnight = new DateTime(nowMs, zone).withTimeAtStartOfDay();
        long next = nowMs + scheduleMs - (nowMs - midnight.getMillis()) % scheduleMs;
        return Math.min(next, midnight.plusDays(1).withTimeAtStartOfDay().getMillis());
    }

    String describe(long buffered, long nowMs) {
        String text = (buffered == 1 ? "1 record is" : buffered + " records are")
                + " buffered. A partition is uploaded at " + flushSize + " records (flush.size)";
        if (intervalMs > 0) text += ", or when its records span " + intervalMs + " ms (rotate.interval.ms)";
        if (scheduleMs <= 0) return text + ". To upload on a timer, set rotate.schedule.interval.ms.";
        return text + ", or at " + new DateTime(deadline(nowMs), zone).toString("HH:mm:ss ZZZ")
                + " (rotate.schedule.interval.ms).";
    }
}
