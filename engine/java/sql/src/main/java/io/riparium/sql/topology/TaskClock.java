package io.riparium.sql.topology;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/** Follows the stream time of one task and a bounded sample of its open windows. Any thread. */
final class TaskClock {
    private static final int MAX_WINDOWS = 64;

    private final Map<Object, Long> closeTimes = new HashMap<>();
    private long streamTime = -1;
    private long nextClose = Long.MAX_VALUE;

    /** Returns the stream time after a row with this time. */
    synchronized long advance(long time) {
        streamTime = Math.max(streamTime, time);
        if (streamTime >= nextClose) {
            closeTimes.values().removeIf(close -> close <= streamTime);
            nextClose = closeTimes.isEmpty() ? Long.MAX_VALUE : Collections.min(closeTimes.values());
        }
        return streamTime;
    }

    /** Notes that the window, which any value can identify, stays open until the given stream time. */
    synchronized void keepOpen(Object window, long closeTime) {
        if (closeTime > streamTime && (closeTimes.size() < MAX_WINDOWS || closeTimes.containsKey(window))) {
            closeTimes.merge(window, closeTime, Math::max);
            nextClose = Math.min(nextClose, closeTime);
        }
    }

    synchronized TaskTime snapshot(int partition) {
        return new TaskTime(partition, streamTime,
                closeTimes.isEmpty() ? null : Collections.min(closeTimes.values()));
    }
}
