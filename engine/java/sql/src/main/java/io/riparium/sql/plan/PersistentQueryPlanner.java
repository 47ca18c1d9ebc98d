package io.riparium.sql.plan;

import io.riparium.sql.catalog.Catalog;
import io.riparium.sql.catalog.Encoding;
import io.riparium.sql.catalog.PersistentQuery;
import io.riparium.sql.catalog.Schema;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.catalog.Topic;
import io.riparium.sql.format.Format;
import io.riparium.sql.format.FormatSpec;
import io.riparium.sql.syntax.Position;
import io.riparium.sql.syntax.Query;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.Statement.CreateAsSelect;
import io.riparium.sql.syntax.Statement.InsertSelect;
import io.riparium.sql.types.Column;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;

/** Plans the statements that start a persistent query, and the sinks that they create. */
final class PersistentQueryPlanner {
    /** A query ID is part of the names of internal topics, which have at most 249 characters. */
    private static final int MAX_ID_PREFIX_LENGTH = 100;

    private final PlanContext context;
    private final Catalog catalog;
    private final long queryNumber;

    PersistentQueryPlanner(PlanContext context, long queryNumber) {
        this.context = context;
        this.queryNumber = queryNumber;
        catalog = context.catalog();
    }

    CatalogChange create(CreateAsSelect create) {
        CatalogChange unchanged =
                SourceRules.ifNameTaken(catalog, create.name(), create.orReplace(), create.ifNotExists());
        if (unchanged != null) {
            return unchanged;
        }

        SelectList select = select(create.query());
        boolean table = select.input().table();
        if (table != create.kind().table()) {
            throw new SqlException(create.kind().position(), table
                    ? "The result of GROUP BY, or of a query on tables, is a table. Use CREATE TABLE."
                    : "The result of this query is a stream. Use CREATE STREAM, or add GROUP BY.",
                    Corrections.otherKind(create.kind()));
        }

        Source sink = sink(create, select);
        SourceRules.requireCompatible(catalog.sources().get(sink.name()), sink, create.name());
        QueryPlan plan = plan(create.query(), select, sink);

        PersistentQuery replaced = catalog.materializer(sink.name());
        String id = replaced == null ? queryId((table ? "CTAS_" : "CSAS_") + sink.name()) : replaced.id();
        PersistentQuery entry = entry(id, plan, sink, true);
        if (replaced != null && !replaced.stateLayout().equals(entry.stateLayout())) {
            throw SourceRules.cannotReplace(create.name(),
                    "the stored state would not fit, because the sources, joins, joined "
                            + "columns, keys, aggregates or windows differ");
        }

        String message = (replaced == null ? "Created" : "Replaced") + " query with ID " + id;
        return CatalogChange.creating(catalog, sink, message).starting(entry, plan);
    }

    CatalogChange insert(InsertSelect insert) {
        Source target = catalog.require(insert.target());
        Position position = insert.target().position();
        SourceRules.requireWritable(target, insert.target());

        SelectList select = select(insert.query());
        if (target.table() || select.input().table()) {
            throw new SqlException(position,
                    "INSERT ... SELECT only copies a stream into a stream. Use CREATE TABLE AS SELECT.");
        }
        if (!target.schema().headers().isEmpty()) {
            throw new SqlException(position,
                    "Header columns are read-only. Insert into a stream that has none.");
        }

        select.widenDecimals(target.schema().value());
        if (!select.sinkSchema().equals(target.schema())) {
            throw new SqlException(position,
                    "The query gives (" + select.sinkSchema() + "), but " + target.name() + " has ("
                            + target.schema() + "). Match the columns with AS, CAST and PARTITION BY.");
        }
        if (!Objects.equals(select.input().key().window(), target.encoding().window())) {
            throw new SqlException(position,
                    "The keys of the query and of " + target.name() + " must have the same window.");
        }

        QueryPlan plan = plan(insert.query(), select, target);
        String id = queryId("INSERTQUERY");
        return CatalogChange.of(catalog, "Created query with ID " + id)
                .starting(entry(id, plan, target, false), plan);
    }

    /** Adds the query that keeps a new SOURCE table in a store. */
    CatalogChange materialize(CatalogChange change) {
        Source table = change.created();
        List<Column> columns = table.schema().columns();
        int keyCount = table.schema().key().size();
        List<Formula> values = IntStream.range(keyCount, columns.size())
                .mapToObj(i -> new Formula(columns.get(i).name(), columns.get(i).type(), row -> row[i]))
                .toList();
        Projection projection = new Projection(columns.subList(keyCount, columns.size()), values, List.of());
        QueryPlan plan = new QueryPlan(new Step.Scan(table, List.of()), projection, true,
                table.encoding().window(), null, null);
        return change.starting(entry(queryId("CST_" + table.name()), plan, table, true), plan);
    }

    private SelectList select(Query query) {
        if (query.limit() != null) {
            Position limit = query.limit().position();
            throw new SqlException(limit, "A persistent query runs until it is terminated. Remove LIMIT.",
                    limit.removed());
        }
        return new QueryPlanner(context, query).plan(true);
    }

    private static QueryPlan plan(Query query, SelectList select, Source sink) {
        QueryPlan plan = select.plan(select.valueProjection(), sink, null);
        String topic = sink.topic().name();
        if (query.where() == null
                && plan.sources().stream().anyMatch(source -> source.topic().name().equals(topic))) {
            throw new SqlException(query.from().position(),
                    "The query would read its own output from '" + topic
                            + "' for ever. Write to another topic.");
        }
        return plan;
    }

    private Source sink(CreateAsSelect create, SelectList select) {
        WithClause with = new WithClause(create.name(), create.properties());
        FormatResolver formats = new FormatResolver(context, with);
        if (formats.window() != null) {
            throw with.error("WINDOW_TYPE",
                    "The window of a result comes from its query. Remove WINDOW_TYPE and WINDOW_SIZE.");
        }

        Source leftmost = catalog.require(create.query().from().name());
        Schema schema = select.sinkSchema();
        FormatSpec key = leftmost.encoding().key();
        if (schema.key().isEmpty() && !create.query().partitionBy().isEmpty()) {
            key = FormatSpec.of(Format.NONE);
        } else if (!schema.key().isEmpty() && key.format() == Format.NONE) {
            key = null;
        }

        Encoding encoding = new Encoding(formats.key(key),
                formats.value(leftmost.encoding().value(), schema.value().size()),
                select.input().key().window());
        formats.validate(schema, encoding);
        TopicResolver.checkRetention(with, create.kind().table(), encoding.window());

        Topic topic = sinkTopic(create, with, leftmost);
        formats.requireFit(topic.name(), true, encoding.key(), schema.key());
        formats.requireFit(topic.name(), false, encoding.value(), schema.value());

        return new Source(create.name().value(), create.kind().table(), schema, topic, encoding,
                RowTime.declared(with, schema), false, context.position().statement());
    }

    private Topic sinkTopic(CreateAsSelect create, WithClause with, Source leftmost) {
        Topic template = context.topicOf(leftmost);
        Query.Window window = create.query().window();
        long windowRetentionMs = 0;
        if (window != null && window.retention() != null) {
            windowRetentionMs = window.retention().toMillis();
            template =
                    new Topic(template.name(), template.partitions(), template.replicas(), windowRetentionMs);
        }

        String byDefault = context.property("ksql.output.topic.name.prefix", "") + create.name();
        return TopicResolver.resolve(context, with,
                Objects.requireNonNullElse(with.text("KAFKA_TOPIC"), byDefault), template,
                windowRetentionMs);
    }

    private PersistentQuery entry(String id, QueryPlan plan, Source sink, boolean ownsSink) {
        List<String> sources = plan.sources().stream().map(Source::name).toList();
        return new PersistentQuery(id, context.position().statement(), sources, sink.name(), ownsSink,
                PlanText.stateLayout(plan.root()));
    }

    private String queryId(String prefix) {
        String safe = prefix.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9_]", "_");
        return safe.substring(0, Math.min(safe.length(), MAX_ID_PREFIX_LENGTH)) + "_" + queryNumber;
    }
}
