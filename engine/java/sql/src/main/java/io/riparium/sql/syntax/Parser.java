package io.riparium.sql.syntax;

import io.riparium.sql.syntax.Expression.Literal;
import io.riparium.sql.syntax.Token.Kind;
import io.riparium.sql.types.SqlType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** Parses statements. The methods work on any thread, use bounded time and stack, and throw SqlException. */
public final class Parser {
    private static final List<String> FIRST_WORDS =
            List.of("SELECT", "CREATE", "INSERT", "DROP", "ALTER", "SHOW", "LIST",
                    "DESCRIBE", "EXPLAIN", "PRINT", "TERMINATE", "PAUSE", "RESUME", "SET", "UNSET", "DEFINE",
                    "UNDEFINE");

    private final List<String> warnings = new ArrayList<>();
    private final Tokens tokens;
    private final TypeParser types;
    private final ExpressionParser expressions;
    private final DefinitionParser definitions;

    private Parser(StatementText text, Map<String, String> variables, Map<String, SqlType> customTypes) {
        tokens = new Tokens(new Substitution(text, variables));
        types = new TypeParser(tokens, customTypes);
        expressions = new ExpressionParser(tokens, types);
        definitions = new DefinitionParser(tokens, types, this::query);
    }

    /** Parses one result of {@link Script#split}. The names of variables match in any case. */
    public static ParsedStatement parse(StatementText text, Map<String, String> variables,
            Map<String, SqlType> customTypes) {
        Parser parser = new Parser(text, variables, customTypes);
        Position start = parser.tokens.position();
        Statement statement = parser.statement();
        parser.expectEnd();
        return new ParsedStatement(statement, parser.tokens.since(start), List.copyOf(parser.warnings));
    }

    /** Parses one statement without variables. */
    public static ParsedStatement parse(String text, Map<String, SqlType> customTypes) {
        return parse(new StatementText(text, 1, 1), Map.of(), customTypes);
    }

    public static Expression expression(String text) {
        return fragment(text, parser -> parser.expressions.expression());
    }

    public static SqlType type(String text) {
        return fragment(text, parser -> parser.types.type());
    }

    /** Parses a positive duration inside a string, such as the value of WINDOW_SIZE. */
    public static Duration duration(Literal literal) {
        try {
            return fragment(String.valueOf(literal.value()),
                    parser -> WindowParser.duration(parser.tokens, 1));
        } catch (SqlException error) {
            throw new SqlException(literal.position(),
                    "This is not a duration such as '5 MINUTES'. " + error.reason());
        }
    }

    private static <T> T fragment(String text, Function<Parser, T> rule) {
        Parser parser = new Parser(new StatementText(text, 1, 1), Map.of(), Map.of());
        T result = rule.apply(parser);
        parser.expectEnd();
        return result;
    }

    private void expectEnd() {
        if (!tokens.accept(";") && FIRST_WORDS.contains(tokens.peek().keyword())) {
            Position last = tokens.peek(-1).position();
            throw new SqlException(tokens.position(),
                    "End the statement before " + tokens.peek().value() + " with a semicolon.",
                    last.replacedBy(last.text() + ";"));
        }
        if (tokens.peek().kind() != Kind.END) {
            throw tokens.unexpected("the end of the statement");
        }
    }

    private Statement statement() {
        if (tokens.at("SELECT")) {
            return query();
        }
        if (tokens.peek().is("WITH")) {
            throw new SqlException(tokens.position(), SyntaxErrors.NO_SUBQUERIES);
        }

        String word = tokens.oneOf(FIRST_WORDS.toArray(String[]::new));
        return switch (word) {
            case "CREATE" -> definitions.create();
            case "DROP" -> definitions.drop();
            case "ALTER" -> definitions.alter();
            case "INSERT" -> insert();
            case "SHOW", "LIST" -> show();
            case "DESCRIBE" -> describe();
            case "EXPLAIN" -> explain();
            case "PRINT" -> print();
            case "SET" -> new Statement.SetProperty(propertyName(), assignedValue());
            case "UNSET" -> new Statement.SetProperty(propertyName(), null);
            case "DEFINE" -> new Statement.Define(variableName(), assignedValue());
            case "UNDEFINE" -> new Statement.Define(variableName(), null);
            default -> new Statement.ControlQuery(Statement.QueryAction.valueOf(word),
                    tokens.accept("ALL") ? null : tokens.name("a query ID or ALL"));
        };
    }

    private Query query() {
        return new QueryParser(tokens, expressions, new WindowParser(tokens, warnings)).query();
    }

    private Statement insert() {
        Position start = tokens.peek(-1).position();
        tokens.expect("INTO");
        Name target = DefinitionParser.sourceName(tokens);
        if (tokens.at("SELECT")) {
            return new Statement.InsertSelect(target, query());
        }

        Position listStart = tokens.position();
        List<Name> columns =
                tokens.accept("(") ? tokens.list(() -> tokens.name("a column name"), ")") : List.of();
        if (tokens.at("SELECT")) {
            throw new SqlException(listStart,
                    "INSERT ... SELECT takes no column list. Name the columns with AS in the query.",
                    tokens.since(listStart).removed());
        }

        tokens.expect("VALUES");
        String prefix = tokens.since(start).text();
        List<Expression> values = row();
        if (tokens.at(",") && tokens.peek(1).is("(")) {
            throw severalRows(prefix);
        }
        return new Statement.InsertValues(target, columns, values);
    }

    private List<Expression> row() {
        tokens.expect("(");
        return tokens.list(expressions::expression, ")");
    }

    private SqlException severalRows(String prefix) {
        Position comma = tokens.position();
        StringBuilder others = new StringBuilder();
        while (others.length() < Substitution.MAX_LENGTH && tokens.accept(",")) {
            Position start = tokens.position();
            row();
            others.append(";\n").append(prefix).append(' ').append(tokens.since(start).text());
        }

        return new SqlException(comma, "INSERT takes one row. Write a statement for each.",
                tokens.since(comma).replacedBy(others.toString()));
    }

    private Statement show() {
        if (tokens.accept("SOURCE", "CONNECTORS") || tokens.accept("SINK", "CONNECTORS")) {
            return new Statement.ShowConnectors(tokens.peek(-2).value());
        } else if (tokens.accept("CONNECTORS")) {
            return new Statement.ShowConnectors(null);
        } else if (tokens.accept("CONNECTOR", "PLUGINS")) {
            return new Statement.ShowConnectorPlugins();
        }

        String listing = tokens.accept("ALL", "TOPICS")
                ? "ALL_TOPICS"
                : tokens.oneOf("STREAMS", "TABLES", "QUERIES", "TOPICS", "FUNCTIONS", "PROPERTIES", "TYPES",
                        "VARIABLES");
        return new Statement.Show(Statement.Listing.valueOf(listing), tokens.accept("EXTENDED"));
    }

    private Statement describe() {
        Token first = tokens.peek();
        Token second = tokens.peek(1);
        if (first.is("STREAMS") || first.is("TABLES")) {
            tokens.next();
            tokens.accept("EXTENDED");
            return new Statement.Show(Statement.Listing.valueOf(first.value()), true);
        }

        if (second.isName() && !second.is("EXTENDED")) {
            if (tokens.accept("FUNCTION")) {
                return new Statement.DescribeFunction(tokens.name("a function name"));
            }
            if (first.is("EXTENDED")) {
                throw new SqlException(first.position(), "EXTENDED must come after the name.",
                        first.position().through(second.position())
                                .replacedBy(second.position().text() + " EXTENDED"));
            }
            if (first.is("STREAM") || first.is("TABLE")) {
                throw new SqlException(first.position(),
                        "DESCRIBE takes only the name. Remove " + first.value() + ".",
                        first.position().removed());
            }
            if (tokens.accept("CONNECTOR")) {
                return new Statement.DescribeConnector(DefinitionParser.connectorName(tokens));
            }
        }

        return new Statement.Describe(DefinitionParser.sourceName(tokens), tokens.accept("EXTENDED"));
    }

    private Statement explain() {
        if (!tokens.at("SELECT") && !tokens.at("CREATE") && !tokens.at("INSERT")) {
            return new Statement.Explain(tokens.name("a query ID or a query"), null);
        }

        Position start = tokens.position();
        Statement statement = statement();
        if (statement instanceof Query || statement instanceof Statement.CreateAsSelect
                || statement instanceof Statement.InsertSelect) {
            return new Statement.Explain(null, statement);
        }
        throw new SqlException(start,
                "This statement has no query to explain. Give a query ID, or a statement with SELECT.");
    }

    private Statement print() {
        Name topic = switch (tokens.peek().kind()) {
            case STRING, QUOTED_NAME -> new Name(tokens.position(), tokens.next().value());
            case WORD, NUMBER -> {
                Position text = tokens.unquotedText();
                yield new Name(text, text.text());
            }
            default -> throw tokens.unexpected("a topic name");
        };

        boolean fromBeginning = tokens.accept("FROM", "BEGINNING");
        long interval = tokens.accept("INTERVAL") ? tokens.integer("the interval", 1, Long.MAX_VALUE) : 1;
        Long limit =
                tokens.accept("LIMIT") ? tokens.integer("the number of records", 0, Long.MAX_VALUE) : null;
        return new Statement.Print(topic, fromBeginning, interval, limit);
    }

    private Name propertyName() {
        return new Name(tokens.position(), tokens.string("the property's name"));
    }

    private Name variableName() {
        Name name = tokens.anyName("a variable name");
        if (!name.value().matches("\\w+")) {
            throw new SqlException(name.position(),
                    "Use only the letters A to Z, digits and '_' in the name of a variable.");
        }
        return new Name(name.position(), name.value().toUpperCase(Locale.ROOT));
    }

    private String assignedValue() {
        tokens.expect("=");
        return tokens.string("the value");
    }
}
