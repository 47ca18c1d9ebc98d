package io.riparium.connect.extension;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Optional;
import org.apache.kafka.connect.util.ConnectorTaskId;
import org.junit.jupiter.api.Test;

class TaskProgressTest {
    private final TaskProgress progress = new TaskProgress();

    @Test
    void anErrorIsReportedFromItsRepetitionUntilProgress() {
        progress.onError("first", 0);
        assertNull(progress.repeatingError(4_000));

        progress.onError("second", 5_000);
        progress.onSample(0, 6_000);
        assertEquals("second", progress.repeatingError(6_000));

        progress.onSample(1, 7_000);
        assertNull(progress.repeatingError(7_000));
        assertEquals(7_000, progress.lastRecordMs());
    }

    @Test
    void anErrorOutlastsItsBackoffAndThenExpires() {
        progress.onError("down", 0);
        progress.onError("down", 60_000);
        assertEquals("down", progress.repeatingError(180_000));
        assertNull(progress.repeatingError(300_000));
        progress.onError("unrelated", 400_000);
        assertNull(progress.repeatingError(400_000));
    }

    @Test
    void logEventsAreAttributedByContextOrThread() {
        Optional<ConnectorTaskId> task = Optional.of(new ConnectorTaskId("a-1", 2));
        assertEquals(task, TaskErrorAppender.task("[a-1|task-2|offsets] ", "pool-1"));
        assertEquals(task,
                TaskErrorAppender.task(null, "kafka-producer-network-thread | connector-producer-a-1-2"));
        assertEquals(Optional.empty(), TaskErrorAppender.task("[a-1|worker] ", "main"));
    }
}
