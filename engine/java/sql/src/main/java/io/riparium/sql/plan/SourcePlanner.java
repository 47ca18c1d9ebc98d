package io.riparium.sql.plan;

import io.riparium.sql.catalog.Catalog;
import io.riparium.sql.catalog.Encoding;
import io.riparium.sql.catalog.HeaderColumn;
import io.riparium.sql.catalog.Schema;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.catalog.Topic;
import io.riparium.sql.format.FormatException;
import io.riparium.sql.syntax.Name;
import io.riparium.sql.syntax.Parser;
import io.riparium.sql.syntax.Position;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.Statement.AlterSource;
import io.riparium.sql.syntax.Statement.ColumnDefinition;
import io.riparium.sql.syntax.Statement.ColumnRole;
import io.riparium.sql.syntax.Statement.CreateSource;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.SqlType.Primitive;
import io.riparium.sql.types.SqlType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Plans CREATE and ALTER for a stream or table that is declared over a topic. */
final class SourcePlanner {
    private static final SqlType ALL_HEADERS = Parser.type("ARRAY<STRUCT<KEY STRING, VALUE BYTES>>");

    private final PlanContext context;
    private final Catalog catalog;
    private final List<Column> key = new ArrayList<>();
    private final List<Column> value = new ArrayList<>();
    private final List<HeaderColumn> headers = new ArrayList<>();
    private final Set<String> names = new HashSet<>();

    SourcePlanner(PlanContext context) {
        this.context = context;
        catalog = context.catalog();
    }

    CatalogChange create(CreateSource create, long queryNumber) {
        CatalogChange unchanged =
                SourceRules.ifNameTaken(catalog, create.name(), create.orReplace(), create.ifNotExists());
        if (unchanged != null) {
            return unchanged;
        }

        Source source = define(create);
        SourceRules.requireCompatible(catalog.sources().get(source.name()), source, create.name());
        requireNoQuery(create.name());

        CatalogChange change =
                CatalogChange.creating(catalog, source, source.table() ? "Table created" : "Stream created");
        if (source.table() && source.readOnly()) {
            return new PersistentQueryPlanner(context, queryNumber).materialize(change);
        }
        return change;
    }

    CatalogChange alter(AlterSource alter) {
        Source source = catalog.require(alter.name());
        SourceRules.requireKind(source, alter.kind());
        SourceRules.requireWritable(source, alter.name());
        requireNoQuery(alter.name());
        if (source.encoding().value().schemaId() != null) {
            throw new SqlException(alter.name().position(),
                    "VALUE_SCHEMA_ID defines the columns of " + alter.name()
                            + ". Drop it, and create it with the ID of a schema that has the new ones.");
        }

        key.addAll(source.schema().key());
        value.addAll(source.schema().value());
        headers.addAll(source.schema().headers());
        names.addAll(Schema.names(source.schema().columns()));

        for (ColumnDefinition definition : alter.columns()) {
            declare(definition, source.table());
        }

        try {
            source.encoding().value().validate(value, false);
        } catch (FormatException e) {
            throw new SqlException(alter.columns().get(0).position(), e.getMessage());
        }

        Source altered =
                new Source(source.name(), source.table(), schema(), source.topic(), source.encoding(),
                        source.timestamp(), false, source.statement());
        return CatalogChange.creating(catalog, altered, source.table() ? "Table altered" : "Stream altered");
    }

    private Source define(CreateSource create) {
        Name name = create.name();
        boolean table = create.kind().table();
        create.columns().forEach(definition -> declare(definition, table));

        WithClause with = new WithClause(name, create.properties());
        if (!with.has("KAFKA_TOPIC")) {
            throw with.error("KAFKA_TOPIC",
                    "KAFKA_TOPIC is missing. Add WITH (KAFKA_TOPIC = 'topic', VALUE_FORMAT = 'JSON').");
        }

        FormatResolver formats = new FormatResolver(context, with);
        Encoding encoding =
                new Encoding(formats.key(null), formats.value(null, value.size()), formats.window());
        TopicResolver.checkRetention(with, table, encoding.window());
        Topic topic = TopicResolver.resolve(context, with, with.text("KAFKA_TOPIC"), null, 0);

        formats.requireUndeclared(true, key);
        formats.requireUndeclared(false, value);

        if (key.isEmpty() && encoding.key().format().usesRegistry()) {
            formats.registeredColumns(topic.name(), true, encoding.key())
                    .forEach(column -> key.add(unique(column, name)));
        }
        if (value.isEmpty() && encoding.value().format().usesRegistry()) {
            // Connectors often repeat the key in the value. The key column then stands for both.
            formats.registeredColumns(topic.name(), false, encoding.value()).stream()
                    .filter(column -> !Schema.names(key).contains(column.name()))
                    .forEach(column -> value.add(unique(column, name)));
        }

        requireColumns(create, encoding);
        Schema schema = schema();
        formats.validate(schema, encoding);
        return new Source(name.value(), table, schema, topic, encoding, RowTime.declared(with, schema),
                create.readOnly(),
                context.position().statement());
    }

    private void requireColumns(CreateSource create, Encoding encoding) {
        Position position = create.name().position();
        boolean keyOnlyStream =
                !create.kind().table() && !key.isEmpty() && !encoding.value().format().usesRegistry();
        if (value.isEmpty() && !keyOnlyStream) {
            throw new SqlException(position,
                    create.name() + " has no value columns. Declare at least one; only AVRO, PROTOBUF "
                            + "and JSON_SR take them from the schema registry.");
        }

        if (create.kind().table() && key.isEmpty()) {
            List<ColumnDefinition> columns = create.columns();
            throw new SqlException(position,
                    "A table needs a PRIMARY KEY column, which is read from the record's key.",
                    columns.size() < 2 ? null
                            : Corrections.append(columns.get(0).position(), " PRIMARY KEY"));
        }
    }

    private void declare(ColumnDefinition definition, boolean table) {
        Column column = unique(new Column(definition.name().value(), definition.type()), definition.name());
        switch (definition.role()) {
            case VALUE -> value.add(column);
            case HEADER, HEADERS -> declareHeader(definition, column);
            case KEY, PRIMARY_KEY -> {
                if (table != (definition.role() == ColumnRole.PRIMARY_KEY)) {
                    throw new SqlException(definition.rolePosition(),
                            "Streams have KEY columns, and tables PRIMARY KEY columns.",
                            definition.rolePosition().replacedBy(table ? "PRIMARY KEY" : "KEY"));
                }
                key.add(column);
            }
        }
    }

    private void declareHeader(ColumnDefinition definition, Column column) {
        String headerKey = definition.headerKey();
        SqlType expected = headerKey == null ? ALL_HEADERS : Primitive.BYTES;
        Position position = definition.position();

        if (!column.type().equals(expected)) {
            throw new SqlException(position,
                    "A " + definition.role() + " column must have the type " + expected + ".");
        }
        if (headers.stream().anyMatch(
                other -> headerKey == null || other.key() == null || other.key().equals(headerKey))) {
            throw new SqlException(position,
                    "Declare either one HEADERS column, or one HEADER column for each header key.");
        }

        headers.add(new HeaderColumn(column, headerKey));
    }

    private Column unique(Column column, Name at) {
        if (Schema.isReserved(column.name())) {
            throw new SqlException(at.position(),
                    column.name() + " is reserved for a pseudo column. Choose another name.");
        }
        if (!names.add(column.name())) {
            throw new SqlException(at.position(),
                    "There is already a column " + column.name() + ". Choose another name.");
        }
        return column;
    }

    private void requireNoQuery(Name name) {
        if (catalog.materializer(name.value()) != null) {
            throw new SqlException(name.position(),
                    name + " is the result of a query. Use CREATE OR REPLACE ... AS SELECT.");
        }
    }

    private Schema schema() {
        return new Schema(List.copyOf(key), List.copyOf(value), List.copyOf(headers));
    }
}
