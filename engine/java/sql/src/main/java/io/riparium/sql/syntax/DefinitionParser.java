package io.riparium.sql.syntax;

import io.riparium.sql.syntax.Expression.Literal;
import io.riparium.sql.syntax.Token.Kind;
import io.riparium.sql.types.SqlType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Parses what follows the words CREATE, DROP and ALTER. */
final class DefinitionParser {
    private final Tokens tokens;
    private final TypeParser types;
    private final Supplier<Query> query;

    DefinitionParser(Tokens tokens, TypeParser types, Supplier<Query> query) {
        this.tokens = tokens;
        this.types = types;
        this.query = query;
    }

    /** Parses the name of a stream or table, which users tend to confuse with that of its topic. */
    static Name sourceName(Tokens tokens) {
        if (tokens.peek().kind() == Kind.WORD && (tokens.peek(1).is("-") || tokens.peek(1).is("."))) {
            Position text = tokens.unquotedText();
            throw new SqlException(text,
                    "The name of a stream or table cannot contain '-' or '.' without back-ticks. "
                            + "Use '_', and name the topic in KAFKA_TOPIC.",
                    text.replacedBy(text.text().replaceAll("[-.]", "_")));
        }
        return tokens.name("the name of a stream or table");
    }

    static Name connectorName(Tokens tokens) {
        if (tokens.peek().kind() == Kind.WORD && (tokens.peek(1).is("-") || tokens.peek(1).is("."))) {
            Position text = tokens.unquotedText();
            throw new SqlException(text, "A name with '-' or '.' needs back-ticks.",
                    text.replacedBy('`' + text.text() + '`'));
        }
        return tokens.name("the name of a connector");
    }

    Statement create() {
        if (tokens.accept("TYPE")) {
            return createType();
        }
        if (tokens.peek().is("CONNECTOR")) {
            throw new SqlException(tokens.position(), "Write SOURCE or SINK before CONNECTOR.");
        }
        if (tokens.accept("SINK", "CONNECTOR")
                || tokens.peek(1).is("CONNECTOR") && tokens.accept("SOURCE", "CONNECTOR")) {
            return createConnector();
        }

        boolean orReplace = tokens.accept("OR", "REPLACE");
        Position source = tokens.position();
        boolean readOnly = tokens.accept("SOURCE");
        Statement.SourceKind kind = kind();
        boolean ifNotExists = tokens.accept("IF", "NOT", "EXISTS");
        Name name = sourceName(tokens);

        Position columnsStart = tokens.position();
        List<Statement.ColumnDefinition> columns =
                tokens.accept("(") ? tokens.list(this::column, ")") : List.of();
        Position columnList = tokens.since(columnsStart);
        List<Statement.Property> properties = tokens.accept("WITH", "(") ? properties(false) : List.of();

        if (columns.isEmpty() && tokens.peek().is("SELECT")) {
            throw new SqlException(tokens.position(), "Add AS before SELECT.",
                    tokens.position().replacedBy("AS SELECT"));
        }
        if (!tokens.accept("AS")) {
            if (properties.isEmpty()) {
                throw missingProperties(name);
            }
            return new Statement.CreateSource(kind, name, orReplace, ifNotExists, readOnly, columns,
                    properties);
        }

        if (readOnly) {
            throw new SqlException(source, "A query cannot write to a SOURCE stream or table. Remove SOURCE.",
                    source.removed());
        }
        if (!columns.isEmpty()) {
            throw new SqlException(columnList, "The query defines the columns. Remove this list.",
                    columnList.removed());
        }

        return new Statement.CreateAsSelect(kind, name, orReplace, ifNotExists, properties, query.get());
    }

    Statement drop() {
        if (tokens.accept("CONNECTOR")) {
            boolean ifExists = tokens.accept("IF", "EXISTS");
            return new Statement.DropConnector(connectorName(tokens), ifExists);
        }

        Statement.SourceKind kind = tokens.accept("TYPE") ? null : kind();
        boolean ifExists = tokens.accept("IF", "EXISTS");
        if (kind == null) {
            return new Statement.DropType(tokens.name("a type name"), ifExists);
        }
        return new Statement.DropSource(kind, sourceName(tokens), ifExists, tokens.accept("DELETE", "TOPIC"));
    }

    Statement alter() {
        return new Statement.AlterSource(kind(), sourceName(tokens), tokens.list(this::addedColumn));
    }

    private SqlException missingProperties(Name name) {
        if (!tokens.atEnd()) {
            return tokens.unexpected("WITH or AS SELECT");
        }
        Position last = tokens.peek(-1).position();
        String topic = SqlFormatter.string(name.value().toLowerCase(Locale.ROOT));
        return new SqlException(tokens.position(),
                "A stream or table needs a topic. Add WITH, with KAFKA_TOPIC and VALUE_FORMAT.",
                last.replacedBy(last.text() + " WITH (KAFKA_TOPIC = " + topic + ", VALUE_FORMAT = 'JSON')"));
    }

    private Statement createConnector() {
        boolean ifNotExists = tokens.accept("IF", "NOT", "EXISTS");
        Name name = connectorName(tokens);
        tokens.expect("WITH");
        tokens.expect("(");
        Map<String, String> config = properties(true).stream()
                .collect(Collectors.toUnmodifiableMap(entry -> entry.name().value(),
                        entry -> entry.value().value().toString()));
        return new Statement.CreateConnector(name, ifNotExists, config);
    }

    private Statement createType() {
        boolean ifNotExists = tokens.accept("IF", "NOT", "EXISTS");
        Name name = tokens.name("a type name");
        if (TypeParser.NAMES.contains(name.value())) {
            throw new SqlException(name.position(), name + " is a built-in type. Choose another name.");
        }
        tokens.expect("AS");
        return new Statement.CreateType(name, ifNotExists, types.type());
    }

    private Statement.SourceKind kind() {
        return new Statement.SourceKind(tokens.position(), tokens.oneOf("STREAM", "TABLE").equals("TABLE"));
    }

    private Statement.ColumnDefinition addedColumn() {
        tokens.expect("ADD");
        tokens.accept("COLUMN");
        Statement.ColumnDefinition column = column();
        Position role = column.rolePosition();
        if (role != null) {
            throw new SqlException(role, "ALTER can add only value columns. Remove " + role.text() + ".",
                    role.removed());
        }
        return column;
    }

    private Statement.ColumnDefinition column() {
        if (tokens.peek().is("PRIMARY") && tokens.peek(1).is("KEY")) {
            throw new SqlException(tokens.position(), "Write PRIMARY KEY after the type of each key column.");
        }

        Name name = tokens.name("a column name");
        SqlType type = types.type();

        Position roleStart = tokens.position();
        Statement.ColumnRole role = Statement.ColumnRole.VALUE;
        String headerKey = null;
        if (tokens.accept("KEY")) {
            role = Statement.ColumnRole.KEY;
        } else if (tokens.accept("PRIMARY", "KEY")) {
            role = Statement.ColumnRole.PRIMARY_KEY;
        } else if (tokens.accept("HEADERS")) {
            role = Statement.ColumnRole.HEADERS;
        } else if (tokens.accept("HEADER", "(")) {
            role = Statement.ColumnRole.HEADER;
            headerKey = tokens.string("the header's key");
            tokens.expect(")");
        }

        if (tokens.peek().is("NOT") && tokens.peek(1).is("NULL")) {
            Position constraint = tokens.position().through(tokens.peek(1).position());
            throw new SqlException(constraint, "Every column can be NULL. Remove NOT NULL.",
                    constraint.removed());
        }

        Position rolePosition = role == Statement.ColumnRole.VALUE ? null : tokens.since(roleStart);
        return new Statement.ColumnDefinition(tokens.since(name.position()), name, type, role, rolePosition,
                headerKey);
    }

    private List<Statement.Property> properties(boolean ofConnector) {
        List<Statement.Property> properties = tokens.list(() -> property(ofConnector), ")");
        SyntaxErrors.requireUnique("property", properties.stream().map(Statement.Property::name).toList());
        return properties;
    }

    /**
     * A connector's keys are case-sensitive. Without quotes they would become upper case, and Connect would
     * ignore them.
     */
    private Statement.Property property(boolean ofConnector) {
        Position start = tokens.position();
        if (ofConnector && tokens.peek().kind() == Kind.WORD) {
            throw SyntaxErrors.notAString(tokens, "the name of a connector's property");
        }
        String name = tokens.peek().kind() == Kind.STRING ? tokens.next().value()
                : tokens.anyName("a property name").value();

        tokens.expect("=");
        Literal value = Literals.accept(tokens);
        if (value == null) {
            throw SyntaxErrors.notAString(tokens, "the value of " + name);
        }
        if (value.value() == null) {
            throw new SqlException(value.position(),
                    name + " cannot be NULL. Give it a value, or remove it.");
        }

        return new Statement.Property(new Name(start, ofConnector ? name : name.toUpperCase(Locale.ROOT)),
                value);
    }
}
