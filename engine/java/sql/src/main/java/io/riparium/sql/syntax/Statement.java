package io.riparium.sql.syntax;

import io.riparium.sql.syntax.Expression.Literal;
import io.riparium.sql.types.SqlType;
import java.util.List;
import java.util.Map;

/** An immutable statement. An absent part is null or empty. */
public sealed interface Statement
        permits Query, Statement.CreateSource, Statement.CreateAsSelect, Statement.InsertSelect,
        Statement.InsertValues, Statement.DropSource, Statement.AlterSource, Statement.CreateType,
        Statement.DropType,
        Statement.ControlQuery, Statement.Show, Statement.Describe, Statement.DescribeFunction,
        Statement.Explain,
        Statement.Print, Statement.SetProperty, Statement.Define, Statement.ConnectorStatement {

    /** The word STREAM or TABLE. */
    record SourceKind(Position position, boolean table) {}

    /** HEADERS holds all headers, and HEADER the last one with a given key. */
    enum ColumnRole {
        VALUE, KEY, PRIMARY_KEY, HEADERS, HEADER
    }

    /** A declared column. The role's position is null for VALUE, and only HEADER has a header key. */
    record ColumnDefinition(Position position, Name name, SqlType type, ColumnRole role,
            Position rolePosition,
            String headerKey) {}

    /** An entry of WITH. Names are unique, and in upper case except for a connector. */
    record Property(Name name, Literal value) {}

    /** CREATE STREAM or TABLE over a topic. The word SOURCE makes it read-only. */
    record CreateSource(SourceKind kind, Name name, boolean orReplace, boolean ifNotExists, boolean readOnly,
            List<ColumnDefinition> columns, List<Property> properties) implements Statement {}

    record CreateAsSelect(SourceKind kind, Name name, boolean orReplace, boolean ifNotExists,
            List<Property> properties,
            Query query) implements Statement {}

    record InsertSelect(Name target, Query query) implements Statement {}

    record InsertValues(Name target, List<Name> columns, List<Expression> values) implements Statement {}

    record DropSource(SourceKind kind, Name name, boolean ifExists,
            boolean deleteTopic) implements Statement {}

    /** ALTER ... ADD COLUMN. All columns have the role VALUE. */
    record AlterSource(SourceKind kind, Name name, List<ColumnDefinition> columns) implements Statement {}

    record CreateType(Name name, boolean ifNotExists, SqlType type) implements Statement {}

    record DropType(Name name, boolean ifExists) implements Statement {}

    enum QueryAction { TERMINATE, PAUSE, RESUME }

    /** The query ID is null for ALL. */
    record ControlQuery(QueryAction action, Name queryId) implements Statement {}

    enum Listing { STREAMS, TABLES, QUERIES, TOPICS, ALL_TOPICS, FUNCTIONS, PROPERTIES, TYPES, VARIABLES }

    /** SHOW or LIST. DESCRIBE STREAMS and DESCRIBE TABLES are the extended listings. */
    record Show(Listing listing, boolean extended) implements Statement {}

    record Describe(Name name, boolean extended) implements Statement {}

    record DescribeFunction(Name name) implements Statement {}

    /** Has either a query ID, or a Query, CreateAsSelect or InsertSelect. */
    record Explain(Name queryId, Statement statement) implements Statement {}

    /** The topic keeps its case. An interval of n shows every nth record, and defaults to 1. */
    record Print(Name topic, boolean fromBeginning, long interval, Long limit) implements Statement {}

    /** SET, or UNSET if the value is null. */
    record SetProperty(Name name, String value) implements Statement {}

    /** DEFINE, or UNDEFINE if the value is null. */
    record Define(Name name, String value) implements Statement {}

    /** A request to Kafka Connect. It is never stored, so a record in the command topic cannot make one. */
    sealed interface ConnectorStatement extends Statement {}

    record CreateConnector(Name name, boolean ifNotExists,
            Map<String, String> config) implements ConnectorStatement {}

    record DropConnector(Name name, boolean ifExists) implements ConnectorStatement {}

    record DescribeConnector(Name name) implements ConnectorStatement {}

    /** The type is SOURCE, SINK or null. */
    record ShowConnectors(String type) implements ConnectorStatement {}

    record ShowConnectorPlugins() implements ConnectorStatement {}
}
