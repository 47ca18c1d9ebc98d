package io.riparium.sql.topology;

import io.riparium.sql.format.FormatException;
import io.riparium.sql.format.SerdeFactory;
import io.riparium.sql.plan.Formula;
import io.riparium.sql.plan.Planner;
import io.riparium.sql.plan.QueryPlan;
import io.riparium.sql.plan.Step;
import io.riparium.sql.types.Row;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.api.Record;

/** Builds the topology of a query. The configuration must include {@link QueryDiagnostics#streamsConfig}. */
public final class QueryTopology {
    /** The store of a table that is not an aggregate. It holds the selected columns. */
    static final String RESULT_STORE = "result";

    private final QueryPlan plan;
    private final BuildContext context;

    private QueryTopology(QueryPlan plan, BuildContext context) {
        this.plan = plan;
        this.context = context;
    }

    /**
     * The state version is the plan version with which the query first ran. The last argument is the
     * configuration of the sink's topic, as far as it is known.
     */
    public static Topology persistent(QueryPlan plan, SerdeFactory serdes, QueryDiagnostics diagnostics,
            StreamsConfig config, SourceTopics topics, int stateVersion,
            Map<String, String> sinkConfig) {
        QueryTopology query =
                new QueryTopology(plan,
                        new BuildContext(plan, serdes, diagnostics, config, topics, stateVersion, true));
        if (plan.sink() == null) {
            query.results().foreach((key, row) -> diagnostics.written.increment(), Named.as("count"));
        } else {
            query.write(query.results(), new SinkRules(sinkConfig, query.context.maxRequestSize));
        }
        return query.context.build();
    }

    /** The output is called on the stream threads, and may block them. The caller applies LIMIT. */
    public static Topology push(QueryPlan plan, SerdeFactory serdes, QueryDiagnostics diagnostics,
            StreamsConfig config, SourceTopics topics,
            Consumer<ResultRow> output) {
        QueryTopology query =
                new QueryTopology(plan,
                        new BuildContext(plan, serdes, diagnostics, config, topics, Planner.VERSION, false));
        query.context.process(query.results(), "push", (record, task) -> {
            if (record.value() == null && !plan.table()) {
                task.rows().dropNullValue(record.key());
                return;
            }

            diagnostics.written.increment();
            output.accept(record.value() == null ? query.tombstone(record.key())
                    : new ResultRow(record.value(), false));
        });

        return query.context.build();
    }

    private KStream<Row, Row> results() {
        List<Formula> columns = plan.projection().values();
        KStream<Row, Row> rows = context.process(new StepBuilder(context, plan).build(plan.root()), "select",
                (record, task) -> task.forward(record, task.rows().project(columns, record.value())));

        boolean plain = plan.root() instanceof Step.Scan;
        if (!plan.table() || plan.root() instanceof Step.Aggregate || (plain && !context.durable)) {
            return rows;
        }

        KTable<Row, Row> table = context.table(rows, RESULT_STORE, plan.window());
        // Any KTable.filter omits the tombstone of a key that was not in the table.
        return (plain ? table : table.filter((key, row) -> true, Named.as("known-keys")))
                .toStream(Named.as("result-changes"));
    }

    private ResultRow tombstone(Row key) {
        Object[] values =
                plan.projection().keyIndexes().stream().map(i -> i < 0 ? null : key.get(i)).toArray();
        return new ResultRow(new Row(values), true);
    }

    private void write(KStream<Row, Row> results, SinkRules rules) {
        SourceCodec codec = new SourceCodec(plan.sink(), context.serdes);
        Produced<byte[], byte[]> produced =
                Produced.with(Serdes.ByteArray(), Serdes.ByteArray()).withName("sink");
        if (plan.window() != null) {
            produced = produced.withStreamPartitioner(
                    (topic, key, value, partitions) -> codec.keys.partition(key, partitions));
        }
        context.map(results, "serialize", (record, rows) -> serialize(record, codec, rules, rows))
                .to(plan.sink().topic().name(), produced);
    }

    /** RecordErrorHandler reports a row for which this throws. */
    private Record<byte[], byte[]> serialize(Record<Row, Row> record, SourceCodec codec, SinkRules rules,
            RowEvaluator rows) {
        long time;
        try {
            time = codec.time(record.key(), record.value(), record.timestamp());
        } catch (RuntimeException e) {
            rows.drop(DropReason.INVALID_TIMESTAMP, record.value(), () -> Examples.message(e));
            return null;
        }

        String topic = plan.sink().topic().name();
        boolean inKey = true;
        byte[] key;
        byte[] value;
        try {
            key = codec.keys.write(topic, record.key());
            inKey = false;
            value = codec.values.serializer().serialize(topic, record.value());
        } catch (FormatException e) {
            rows.dropUnserializable(topic, inKey, inKey ? record.key() : record.value(), e);
            return null;
        }

        rules.check(key, SourceCodec.size(key, value, record.headers()), time);
        context.diagnostics.written.increment();
        return new Record<>(key, value, time, record.headers());
    }
}
