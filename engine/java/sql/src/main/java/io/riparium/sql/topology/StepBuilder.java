package io.riparium.sql.topology;

import io.riparium.sql.catalog.Source;
import io.riparium.sql.plan.QueryPlan;
import io.riparium.sql.plan.Step;
import io.riparium.sql.types.Row;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.RecordMetadata;

/**
 * Adds steps to a topology. A table flows as the stream of its changes, and gets a store only where a step
 * needs one.
 */
final class StepBuilder {
    private final BuildContext context;
    private final QueryPlan plan;
    private final boolean hasInternalTopics;
    private int scans;

    StepBuilder(BuildContext context, QueryPlan plan) {
        this.context = context;
        this.plan = plan;
        hasInternalTopics = plan.table() || plan.sources().size() > 1;
    }

    KStream<Row, Row> build(Step step) {
        if (step instanceof Step.Scan scan) {
            return storesOnlyTable() ? context.placement.ofSource(scan(scan), "source") : scan(scan);
        }

        KStream<Row, Row> input = build(step.input());
        if (step instanceof Step.Filter filter) {
            return filter(input, filter);
        } else if (step instanceof Step.Explode explode) {
            return explode(input, explode);
        } else if (step instanceof Step.PartitionBy partitionBy) {
            return partitionBy(input, partitionBy);
        } else if (step instanceof Step.Join join) {
            return new JoinBuilder(context, join).build(input, build(join.right().step()));
        }

        return new AggregateBuilder(context, (Step.Aggregate) step).build(input);
    }

    /** A join places its own inputs, and a push query without clauses only passes the changes on. */
    private boolean storesOnlyTable() {
        return plan.sources().size() == 1 && plan.sources().get(0).table()
                && (context.durable || !(plan.root() instanceof Step.Scan));
    }

    private KStream<Row, Row> scan(Step.Scan scan) {
        Source source = scan.source();
        SourceCodec codec = new SourceCodec(source, context.serdes);
        String name = "source" + ++scans;
        Consumed<Row, Row> consumed = Consumed.with(codec.keys.serde(), codec.values).withName(name)
                .withTimestampExtractor((record, partitionTime) -> time(codec, record));
        int[] unused = scan.unused().stream().mapToInt(Integer::intValue).toArray();

        return context.process(context.builder.stream(source.topic().name(), consumed), name + "-rows",
                (record, task) -> {
                    context.diagnostics.read.increment();
                    task.clock(0).advance(record.timestamp());

                    if (source.table() && record.key() == null) {
                        task.rows().drop(DropReason.NULL_KEY, record.value(),
                                () -> "A record of a table must have a key.");
                    } else if (record.value() == null) {
                        task.forward(limitHeaders(record, task.rows()), null);
                    } else {
                        RecordMetadata at = task.metadata();
                        Object[] row =
                                codec.row(record.key(), record.value(), record.headers(), record.timestamp(),
                                        at.partition(), at.offset());
                        for (int index : unused) {
                            row[index] = null;
                        }
                        task.forward(limitHeaders(record, task.rows()), new Row(row));
                    }
                });
    }

    /**
     * Headers travel with a row. Internal records leave them only the room that the largest key and value do
     * not need.
     */
    private FixedKeyRecord<Row, Row> limitHeaders(FixedKeyRecord<Row, Row> record, RowEvaluator rows) {
        long size = hasInternalTopics ? SourceCodec.size(null, null, record.headers()) : 0;
        int limit = context.maxRecordSize / 16;
        if (size <= limit) {
            return record;
        }

        boolean copiesHeaders = plan.sink() != null && !(plan.root() instanceof Step.Aggregate);
        if (copiesHeaders && !context.diagnostics.skipsUnwritableRows) {
            rows.refuse(null,
                    "The headers take " + size + " bytes, and a join or a table passes on only " + limit
                            + ". Increase max.request.size and topic.max.message.bytes in a new query.");
        }
        return record.withHeaders(new RecordHeaders());
    }

    /** A negative result makes Kafka Streams skip the record. */
    private long time(SourceCodec codec, ConsumerRecord<Object, Object> record) {
        try {
            return codec.time((Row) record.key(), (Row) record.value(), record.timestamp());
        } catch (RuntimeException e) {
            context.diagnostics.read.increment();
            context.diagnostics.skip(DropReason.INVALID_TIMESTAMP, record, e);
            return -1;
        }
    }

    private KStream<Row, Row> filter(KStream<Row, Row> input, Step.Filter filter) {
        return context.process(input, "where", (record, task) -> {
            if (record.value() != null
                    && task.rows().matches(filter.condition(), record.value(), DropReason.FILTERED)) {
                task.forward(record, record.value());
            } else if (filter.table()) {
                task.forward(record, null);
            } else if (record.value() == null) {
                task.rows().dropNullValue(record.key());
            }
        });
    }

    private KStream<Row, Row> explode(KStream<Row, Row> input, Step.Explode explode) {
        return context.process(input, "explode", (record, task) -> {
            if (record.value() == null) {
                task.rows().dropNullValue(record.key());
            } else {
                task.rows().explode(explode, plan.projection().values(), record.value(),
                        row -> task.forward(record, row));
            }
        });
    }

    private KStream<Row, Row> partitionBy(KStream<Row, Row> input, Step.PartitionBy step) {
        // Only a scan gives null values, and its rows start with the key columns.
        int keyCount = step.input() instanceof Step.Scan scan ? scan.source().schema().key().size() : 0;

        return context.map(input, "partition-by", (record, rows) -> {
            Row row = record.value();
            if (row == null) {
                row = new Row(new Object[step.width()]);
                Rows.copy(record.key(), row.values(), 0, keyCount);
            }

            Row columns = rows.project(step.key(), row);
            if (record.value() == null) {
                step.valueColumns().forEach(index -> columns.values()[index] = null);
            }

            Row key = Rows.keyOrNull(columns);
            if (step.windowed() && key != null) {
                Row former = record.key();
                key = former == null ? null
                        : Rows.append(key, Rows.windowStart(former), Rows.windowEnd(former));
            }

            return record.withKey(key)
                    .withValue(record.value() == null ? null : Rows.append(row, columns.values()));
        });
    }
}
