package io.riparium.sql.runtime.query;

import io.riparium.sql.runtime.command.QueryDefinition;
import io.riparium.sql.topology.QueryTopology;
import io.riparium.sql.topology.ResultRow;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A topology that lives as long as its client reads. A failure ends it, because a restart would repeat rows.
 */
record PushQuery(QueryDefinition definition, StreamsApplication application) implements RunningQuery {
    /** Blocks until the query has ended and stopped. */
    void run(QueryContext context, QueryOutput output) {
        Consumer<ResultRow> callback = row -> output.emit(row.values(), row.tombstone());

        context.cleaner().retain(application.id());
        try {
            output.open();
            if (!output.isDone()) {
                context.cluster().groups().initialize(application.id(), definition.startOffsets());
                LiveSourceTopics topics = LiveSourceTopics.inMemory(context.cluster());
                application
                        .create(context.streams().push(application.id(), definition.properties()), Map.of(),
                                topics, null,
                                config -> QueryTopology.push(definition.plan(), context.serdes(),
                                        application.diagnostics(), config, topics,
                                        callback),
                                output::fail)
                        .start();
            }

            output.awaitEnd();
        } finally {
            application.stop();
            context.cleaner().release(application.id());
        }
    }

    @Override
    public boolean isPersistent() {
        return false;
    }

    @Override
    public State state() {
        return State.RUNNING;
    }

    @Override
    public Optional<Failure> failure() {
        return Optional.empty();
    }
}
