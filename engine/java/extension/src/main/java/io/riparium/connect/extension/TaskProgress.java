package io.riparium.connect.extension;

/** The progress and the errors of one run of a task. Any thread. Times are milliseconds since the epoch. */
final class TaskProgress {
    record FailedRecord(String topic, int partition, long offset) {}

    /** Errors that stop sooner are routine, such as those during a leader election. */
    static final long MIN_RETRY_MS = 3_000;
    /**
     * An error expires after three of the longest retry intervals seen, since an idle task recovers without
     * progress.
     */
    private static final int EXPIRY_INTERVALS = 3;
    static final long MIN_EXPIRY_MS = 30_000;
    /** Errors that are further apart are not retries of one operation. */
    static final long MAX_INTERVAL_MS = 120_000;

    private long records;
    private Long lastRecordMs;
    private FailedRecord failedRecord;
    private String offsetReset;
    private String error;
    private long firstErrorMs, lastErrorMs, longestIntervalMs;

    synchronized void onSample(long totalRecords, long nowMs) {
        if (totalRecords > records) {
            records = totalRecords;
            lastRecordMs = nowMs;
            error = null;
        }
    }

    synchronized void onError(String text, long nowMs) {
        if (error == null || nowMs - lastErrorMs > MAX_INTERVAL_MS) {
            firstErrorMs = nowMs;
            longestIntervalMs = 0;
        } else {
            longestIntervalMs = Math.max(longestIntervalMs, nowMs - lastErrorMs);
        }
        error = text;
        lastErrorMs = nowMs;
    }

    synchronized void onFailure(FailedRecord record) {
        failedRecord = record;
    }

    synchronized void onOffsetReset(String description) {
        offsetReset = description;
    }

    synchronized String offsetReset() {
        return offsetReset;
    }

    synchronized long records() {
        return records;
    }

    synchronized Long lastRecordMs() {
        return lastRecordMs;
    }

    synchronized FailedRecord failedRecord() {
        return failedRecord;
    }

    /** Returns the last error while errors repeat without progress, and otherwise null. */
    synchronized String repeatingError(long nowMs) {
        boolean expired = nowMs - lastErrorMs > Math.max(MIN_EXPIRY_MS, EXPIRY_INTERVALS * longestIntervalMs);
        return expired || lastErrorMs - firstErrorMs < MIN_RETRY_MS ? null : error;
    }
}
