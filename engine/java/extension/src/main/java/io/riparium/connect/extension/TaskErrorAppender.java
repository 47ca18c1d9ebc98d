package io.riparium.connect.extension;

import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.util.ConnectorTaskId;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.appender.AbstractAppender;

/**
 * Attributes logged errors to tasks. The log is the only place where Connect and its clients report retries
 * and offset resets.
 */
final class TaskErrorAppender extends AbstractAppender {
    /** The logging context of a task (KIP-449). */
    private static final Pattern TASK_CONTEXT = Pattern.compile("\\[(.+)\\|task-(\\d{1,9})(?:\\|offsets)?] ");
    private static final Pattern CLIENT_THREAD =
            Pattern.compile(".*? \\| connector-(?:dlq-)?(?:producer|adminclient)-(.+)-(\\d{1,9})");
    /** The warnings of these loggers are errors even without an exception. */
    private static final Pattern RETRY_LOGGER =
            Pattern.compile("org\\.apache\\.kafka\\.clients\\..*(NetworkClient|Sender)");
    /** FetchCollector logs this at the level INFO. */
    private static final Pattern OFFSET_RESET =
            Pattern.compile(
                    "FetchPosition\\{offset=(\\d+),.* is out of range for partition (\\S+), "
                            + "resetting offset");
    private static final int MAX_CAUSES = 10;
    private static final int MAX_MESSAGE_CHARS = 2_000;

    private final BiConsumer<ConnectorTaskId, String> onError, onOffsetReset;

    private TaskErrorAppender(BiConsumer<ConnectorTaskId, String> onError,
            BiConsumer<ConnectorTaskId, String> onOffsetReset) {
        super("riparium-task-errors", null, null, true, null);
        this.onError = onError;
        this.onOffsetReset = onOffsetReset;
    }

    /** The callbacks run on the thread that logs. */
    static void install(BiConsumer<ConnectorTaskId, String> onError,
            BiConsumer<ConnectorTaskId, String> onOffsetReset) {
        TaskErrorAppender appender = new TaskErrorAppender(onError, onOffsetReset);
        appender.start();
        LoggerContext.getContext(false).getConfiguration().getRootLogger().addAppender(appender, Level.INFO,
                null);
    }

    @Override
    public void append(LogEvent event) {
        if (event.getLevel() != Level.INFO) {
            reportError(event);
        } else if (event.getLoggerName().endsWith(".FetchCollector")) {
            reportOffsetReset(event);
        }
    }

    private void reportOffsetReset(LogEvent event) {
        Matcher reset = OFFSET_RESET.matcher(event.getMessage().getFormattedMessage());
        if (reset.find()) {
            task(event).ifPresent(task -> onOffsetReset.accept(task, "Offset " + reset.group(1) + " of "
                    + reset.group(2)
                    + " does not exist (OFFSET_OUT_OF_RANGE), so the task applied auto.offset.reset. Records "
                    + "are skipped if they were"
                    + " deleted, or repeated if the offset was past the end. Check the topic's retention and "
                    + "the connector's offsets."));
        }
    }

    private void reportError(LogEvent event) {
        boolean isError = event.getThrown() != null || event.getLevel() != Level.WARN
                || RETRY_LOGGER.matcher(event.getLoggerName()).matches();
        // LogReporter logs skipped records, which are not retried.
        if (isError && !event.getLoggerName().endsWith(".LogReporter")) {
            task(event).ifPresent(
                    task -> onError.accept(task,
                            describe(event.getMessage().getFormattedMessage(), event.getThrown())));
        }
    }

    private static Optional<ConnectorTaskId> task(LogEvent event) {
        return task(event.getContextData().getValue("connector.context"), event.getThreadName());
    }

    static Optional<ConnectorTaskId> task(String loggingContext, String thread) {
        return Stream.of(TASK_CONTEXT.matcher(String.valueOf(loggingContext)), CLIENT_THREAD.matcher(thread))
                .filter(Matcher::matches).findFirst()
                .map(id -> new ConnectorTaskId(id.group(1), Integer.parseInt(id.group(2))));
    }

    /** Formats an error like a stack trace without frames. The cause may be null. */
    static String describe(String message, Throwable cause) {
        Stream<String> causes =
                Stream.iterate(cause, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES)
                        .map(Throwable::toString);
        return Stream.concat(Stream.of(message), causes)
                .map(text -> text.substring(0, Math.min(text.length(), MAX_MESSAGE_CHARS)))
                .collect(Collectors.joining("\nCaused by: "));
    }
}
