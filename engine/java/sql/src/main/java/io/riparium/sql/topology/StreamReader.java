package io.riparium.sql.topology;

import io.riparium.sql.format.RegistryUnavailableException;
import io.riparium.sql.format.SerdeFactory;
import io.riparium.sql.plan.PullPlan;
import io.riparium.sql.types.Row;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Answers a pull query on a stream, one record at a time. */
public final class StreamReader {
    private final PullPlan plan;
    private final SourceCodec codec;
    private final QueryDiagnostics diagnostics;

    public StreamReader(PullPlan plan, SerdeFactory serdes, QueryDiagnostics diagnostics) {
        this.plan = plan;
        this.diagnostics = diagnostics;
        codec = new SourceCodec(plan.source(), serdes);
    }

    /**
     * Passes on the rows that the record gives. Skips an unreadable record, but throws if the schema registry
     * is down.
     */
    public void read(ConsumerRecord<byte[], byte[]> record, Consumer<Row> output) {
        diagnostics.read.increment();
        Row scanned = scan(record);
        if (scanned == null) {
            return;
        }

        RowEvaluator rows =
                new RowEvaluator(diagnostics,
                        () -> Examples.position(record.topic(), record.partition(), record.offset()));
        rows.run(plan.root(), plan.projection().values(), scanned, row -> {
            diagnostics.written.increment();
            output.accept(rows.project(plan.projection().values(), row));
        });
    }

    private Row scan(ConsumerRecord<byte[], byte[]> record) {
        DropReason failure = DropReason.UNREADABLE_RECORD;
        try {
            Row key = codec.keys.read(record.topic(), record.key());
            Row value = codec.values.deserializer().deserialize(record.topic(), record.value());
            if (value == null) {
                return null;
            }

            failure = DropReason.INVALID_TIMESTAMP;
            long time = codec.time(key, value, record.timestamp());
            return new Row(
                    codec.row(key, value, record.headers(), time, record.partition(), record.offset()));
        } catch (RuntimeException e) {
            if (RegistryUnavailableException.isCauseOf(e)) {
                throw e;
            }

            diagnostics.skip(failure, record, e);
            return null;
        }
    }
}
