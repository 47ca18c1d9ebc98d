package io.riparium.connect.jdbc;

import io.riparium.connect.common.BaseSourceTask;
import io.riparium.connect.common.SourceReader;
import java.util.List;
import java.util.Map;

/** Polls the assigned tables, or the query. */
public final class JdbcSourceTask extends BaseSourceTask {
    private Database database;
    private Map<String, Relation> relations = Map.of();

    public JdbcSourceTask() {
        super(JdbcSourceConnector.OPTIONS);
    }

    @Override
    protected Intervals configure() {
        database = new Database(settings);
        return new Intervals(settings.getLong("table.poll.interval.ms"),
                settings.getLong("connection.backoff.ms"));
    }

    @Override
    protected List<String> discover() {
        relations = settings.has("query") ? Map.of("query", Relation.ofQuery(settings)) : database.tables();
        return List.copyOf(relations.keySet());
    }

    @Override
    protected SourceReader open(String name) {
        return new RelationReader(database, settings, relations.get(name), context.offsetStorageReader());
    }

    @Override
    protected String status() {
        if (!relations.isEmpty()) return null;
        return "No table matches yet. Check the lists of tables, schema.pattern and the user's privileges.";
    }
}
