package io.riparium.connect.jdbc;

import io.riparium.connect.common.Settings;
import io.riparium.connect.common.SourceReader;
import io.riparium.connect.common.Topics;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.slf4j.LoggerFactory;

/** Streams the new rows of a table or query. It holds a connection only while a result is open. */
final class RelationReader implements SourceReader {
    private final Database database;
    private final Settings settings;
    private final Relation relation;
    private final String topic;
    private Position position;
    private Connection connection;
    private IncrementalQuery query;
    private ResultSet rows;
    private RowMapper mapper;
    private boolean hasRow;

    RelationReader(Database database, Settings settings, Relation relation, OffsetStorageReader offsets) {
        this.database = database;
        this.settings = settings;
        this.relation = relation;
        topic = Topics.legalName(settings.getString("topic.prefix") + Objects.toString(relation.table(), ""));
        position = Position.of(offsets.offset(relation.partition()));
    }

    @Override
    public Page read() {
        try {
            if (connection == null) startQuery();
            List<SourceRecord> records = readRows();
            if (hasRow) return new Page(records, Page.CONTINUE);

            close();
            return new Page(records, settings.getLong("poll.interval.ms"));
        } catch (SQLException e) {
            close();
            ConnectException error = database.explain("read " + relation.label(), e);

            // The next discovery removes a dropped table.
            boolean isDropped =
                    relation.table() != null && Objects.toString(e.getSQLState()).matches("42P01|42S02");
            throw isDropped ? new RetriableException(error.getMessage()) : error;
        }
    }

    @Override
    public void close() {
        try (Connection closing = connection) {
            // MySQL's driver would otherwise read the rest of the result.
            if (closing != null && hasRow) closing.abort(Runnable::run);
        } catch (SQLException e) {
            LoggerFactory.getLogger(RelationReader.class).debug("Cannot close the connection", e);
        }
        connection = null;
    }

    private void startQuery() throws SQLException {
        connection = database.connect();
        query = new IncrementalQuery(database, settings, relation, connection);
        position = query.initial(position);
        rows = query.execute(position);
        mapper = new RowMapper(rows.getMetaData(), relation, settings.choice("numeric.mapping"),
                database.calendar());
        hasRow = rows.next();
    }

    private List<SourceRecord> readRows() throws SQLException {
        List<SourceRecord> records = new ArrayList<>();
        Position reached = position;

        while (hasRow && records.size() < settings.getInt("batch.max.rows")) {
            Struct value = mapper.read(rows);
            Position current = query.position(rows);
            hasRow = rows.next();

            // Rows can share a timestamp. Only the last of them advances the offset, so a restart loses none.
            if (!hasRow || !query.position(rows).equals(current)) reached = current;
            records.add(
                    new SourceRecord(relation.partition(), reached.toOffset(), topic, value.schema(), value));
        }

        position = reached;
        return records;
    }
}
