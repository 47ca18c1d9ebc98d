package io.riparium.sql.topology;

/**
 * The stream time of a task, and the stream time at which its next window closes, which is null without
 * windows.
 */
public record TaskTime(int partition, long streamTimeMs, Long windowCloseMs) {}
