package io.riparium.connect.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.riparium.connect.common.BaseSinkTask;
import io.riparium.connect.common.Json;
import io.riparium.connect.common.Options;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.LoggerFactory;

/**
 * Sends the records of each poll in order and in batches. Nothing stays buffered, so any offset can be
 * committed.
 */
public abstract class BatchingSinkTask extends BaseSinkTask {
    private static final int MAX_BATCH_BYTES = 5 << 20;

    /** Consecutive items with equal targets and equal batch keys can share a request. */
    public record Item(SinkRecord record, String target, byte[] payload, Object batchKey) {
        public Item(SinkRecord record, String target, byte[] payload) {
            this(record, target, payload, "");
        }
    }

    protected Json json = new Json("NUMERIC");
    private final String batchSizeKey;

    protected BatchingSinkTask(Options options, String batchSizeKey) {
        super(options);
        this.batchSizeKey = batchSizeKey;
    }

    /** Returns null to skip the record, or throws DataException to reject it. */
    protected abstract Item encode(SinkRecord record);

    /** Sends one batch. Before throwing RetriableException, it may complete the items that need no retry. */
    protected abstract void send(List<Item> batch);

    protected static byte[] join(List<Item> batch, String prefix, String separator, String suffix) {
        var body = new ByteArrayOutputStream();
        for (int i = 0; i < batch.size(); i++) {
            body.writeBytes((i == 0 ? prefix : separator).getBytes(UTF_8));
            body.writeBytes(batch.get(i).payload);
        }
        body.writeBytes(suffix.getBytes(UTF_8));
        return body.toByteArray();
    }

    /** Handles a bad record as a key such as behavior.on.error says: fail, ignore, or else log. */
    protected final void applyBehavior(String key, SinkRecord record, String reason) {
        if (settings.is(key, "fail")) {
            reject(record, reason + " Correct the data, or change " + key + ".");
        } else if (!settings.is(key, "ignore")) {
            LoggerFactory.getLogger(getClass()).warn("Skipped offset {} of {}-{}. {}",
                    record.originalKafkaOffset(),
                    record.originalTopic(), record.originalKafkaPartition(), reason);
        }
        complete(record);
    }

    @Override
    protected final void write(List<SinkRecord> records) {
        List<Item> batch = new ArrayList<>();
        long bytes = 0;
        for (SinkRecord record : records) {
            Item item = encodeOrReject(record);
            if (item == null) continue;

            if (!batch.isEmpty() && (batch.size() == settings.getInt(batchSizeKey) || bytes >= MAX_BATCH_BYTES
                    || !item.target.equals(batch.get(0).target)
                    || !item.batchKey.equals(batch.get(0).batchKey))) {
                drain(batch);
                bytes = 0;
            }

            batch.add(item);
            bytes += item.payload.length;
        }

        if (!batch.isEmpty()) drain(batch);
    }

    private Item encodeOrReject(SinkRecord record) {
        try {
            return encode(record);
        } catch (DataException e) {
            reject(record, e.getMessage());
            return null;
        }
    }

    private void drain(List<Item> batch) {
        send(batch);
        batch.forEach(item -> complete(item.record));
        batch.clear();
    }
}
