package io.riparium.connect.jdbc;

import io.riparium.connect.common.BaseSourceConnector;
import io.riparium.connect.common.Options;
import io.riparium.connect.common.Settings;
import io.riparium.connect.common.Topics;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.joda.time.DateTimeZone;

/** Polls tables or a query in PostgreSQL or MySQL. */
public final class JdbcSourceConnector extends BaseSourceConnector {
    static final Options OPTIONS = new Options()
            .group("Database")
            .text("connection.url", Options.REQUIRED, "JDBC URL",
                    "Such as jdbc:postgresql://localhost:5432/shop or "
                            + "jdbc:mysql://localhost:3306/shop. Other connection.* keys go to the driver.",
                    Database::checkUrl)
            .text("connection.user", "", "User", "The database user.")
            .password("connection.password", null, "Password", "The user's password.")
            .advanced()
            .integer("connection.attempts", 3, 1, "Connection attempts",
                    "Limits the attempts when a task starts.")
            .millis("connection.backoff.ms", 10_000, 1, "Retry backoff",
                    "The delay after a failed connection.")
            .text("db.timezone", "UTC", "Time zone", "The zone of timestamps that have none.",
                    DateTimeZone::forID)
            .choice("transaction.isolation.mode", "Isolation level", "Applies to each query.",
                    "DEFAULT", "READ_UNCOMMITTED", "READ_COMMITTED", "REPEATABLE_READ", "SERIALIZABLE")
            .choice("quote.sql.identifiers", "Quote identifiers", "Quoted names are case-sensitive.",
                    "always", "never")
            .choice("dialect.name", "Dialect", "It must agree with the URL, which selects the dialect.",
                    "", "PostgreSqlDatabaseDialect", "MySqlDatabaseDialect")
            .group("Tables")
            .list("table.whitelist", "", "Tables",
                    "Names such as orders or public.orders. If empty, all are read.")
            .text("query", "", "Query", "A SELECT statement to read instead of tables.")
            .text("topic.prefix", "", "Topic prefix", "Precedes a table's name. For a query, the topic.",
                    Topics::check)
            .advanced()
            .list("table.blacklist", "", "Excluded tables", "The names of tables to leave out.")
            .list("table.include.list", "", "Table patterns",
                    "Regular expressions for whole names, such as public.order.*")
            .list("table.exclude.list", "", "Excluded table patterns",
                    "Regular expressions for the tables to leave out.")
            .list("table.types", "TABLE", "Table types", "Such as TABLE and VIEW.")
            .text("catalog.pattern", "", "Catalog", "If empty, the URL's database applies.")
            .text("schema.pattern", "", "Schema pattern", "A LIKE pattern. If empty, all schemas are read.")
            .text("query.suffix", "", "Query suffix", "Ends each statement, such as LIMIT 1000.")
            .millis("table.poll.interval.ms", 60_000, 1, "Table discovery interval",
                    "The delay between table listings.")
            .choice("numeric.mapping", "Numeric mapping", "Maps NUMERIC and DECIMAL to integers and doubles.",
                    "none", "precision_only", "best_fit", "best_fit_eager_double")
            .group("Mode")
            .choice("mode", "Mode", "bulk copies all rows at each poll. The others copy new or changed rows.",
                    "bulk", "incrementing", "timestamp", "timestamp+incrementing")
            .text("incrementing.column.name", "", "Incrementing column",
                    "If empty, the auto-increment column applies.")
            .list("timestamp.column.name", "", "Timestamp columns", "The first one that is not null counts.")
            .millis("poll.interval.ms", 5000, 1, "Poll interval", "The delay between queries of a table.")
            .advanced()
            .list("incrementing.column.mapping", "", "Incrementing columns by table",
                    "Such as public.order.*:id,.*lines:no")
            .list("timestamp.columns.mapping", "", "Timestamp columns by table",
                    "Such as public.order.*:[changed|created]")
            .integer("batch.max.rows", 100, 1, "Batch size", "The maximum number of rows in one poll.")
            .millis("timestamp.initial", 0, -1, "Initial timestamp",
                    "The time since 1970 to start at, or -1 for now.")
            .millis("timestamp.delay.interval.ms", 0, 0, "Timestamp delay",
                    "Gives open transactions time to commit.")
            .flag("validate.non.null", true, "Require NOT NULL",
                    "Fail if the mode's columns can be null in a table.")
            .rejectIf("timestamp.column.name",
                    s -> s.choice("mode").contains("time") && !s.has("timestamp.column.name")
                            && !s.has("timestamp.columns.mapping"),
                    "Set timestamp.column.name for this mode.")
            .with(options -> ColumnMapping.ALL.forEach(each -> options.rejectIf(each.key(), each::isInvalid,
                    "Write each entry as REGEX:COLUMN, and do not set query or " + each.plainKey() + ".")))
            .rejectIf("query", s -> s.has("query") && (hasNames(s) || hasPatterns(s)),
                    "Set either query or a list of tables.")
            .rejectIf("table.include.list", s -> hasNames(s) && hasPatterns(s),
                    "Use either table.include.list and table.exclude.list, or table.whitelist and "
                            + "table.blacklist.")
            .rejectIf("table.include.list", s -> isMalformed(s, "table.include.list"),
                    "Use valid regular expressions.")
            .rejectIf("table.exclude.list", s -> isMalformed(s, "table.exclude.list"),
                    "Use valid regular expressions.")
            .rejectIf("topic.prefix", s -> s.has("query") && !s.has("topic.prefix"),
                    "Set the query's topic here.")
            .rejectIf("query.suffix", s -> s.is("mode", "timestamp")
                    && s.getString("query.suffix").matches("(?is).*\\b(limit|fetch)\\b.*"),
                    "A limit would lose rows with equal timestamps. Use mode=timestamp+incrementing.")
            .rejectIf("dialect.name", s -> s.has("dialect.name")
                    && s.is("dialect.name", "MySqlDatabaseDialect") != Database.isMySql(s),
                    "dialect.name does not match connection.url. Remove it.");

    public JdbcSourceConnector() {
        super(OPTIONS, JdbcSourceTask.class);
    }

    private static boolean hasNames(Settings settings) {
        return settings.has("table.whitelist") || settings.has("table.blacklist");
    }

    private static boolean hasPatterns(Settings settings) {
        return settings.has("table.include.list") || settings.has("table.exclude.list");
    }

    private static boolean isMalformed(Settings settings, String key) {
        try {
            settings.getList(key).forEach(Pattern::compile);
            return false;
        } catch (PatternSyntaxException e) {
            return true;
        }
    }
}
