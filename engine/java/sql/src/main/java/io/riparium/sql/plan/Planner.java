package io.riparium.sql.plan;

import io.riparium.sql.catalog.Catalog;
import io.riparium.sql.syntax.Name;
import io.riparium.sql.syntax.ParsedStatement;
import io.riparium.sql.syntax.Query;
import io.riparium.sql.syntax.Spelling;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.Statement.AlterSource;
import io.riparium.sql.syntax.Statement.CreateAsSelect;
import io.riparium.sql.syntax.Statement.CreateSource;
import io.riparium.sql.syntax.Statement.CreateType;
import io.riparium.sql.syntax.Statement.DropSource;
import io.riparium.sql.syntax.Statement.DropType;
import io.riparium.sql.syntax.Statement.InsertSelect;
import io.riparium.sql.syntax.Statement.InsertValues;
import io.riparium.sql.syntax.Statement;
import io.riparium.sql.types.RowBudget;
import java.util.Map;

/** Plans one statement. Every method throws SqlException to reject it. Equal inputs give equal plans. */
public final class Planner {
    /**
     * Must increase when a stored statement would get other results, columns, stores, internal topics or
     * state layouts. A statement is always planned with the version that it was stored with, and its
     * query keeps the stores and topics of the version with which it first ran. Two kinds of change apply to
     * every version. One is a check that stops a query instead of a wrong result or a loss: for an
     * overflowing SUM, for a row or a state that cannot be written, and for a key in several partitions. So
     * no version cuts a collection off by its size. The other corrects a result that contradicts the guide,
     * with the same stores, topics and layouts, as ClosedSessions does. resources/guide/sql-rest.md tells
     * users what a stored query keeps.
     */
    public static final int VERSION = 4;
    /** The version of the first release. */
    public static final int OLDEST_VERSION = 3;

    private final Catalog catalog;
    private final Map<String, ?> properties;
    private final ParsedStatement parsed;
    private final int version;

    public Planner(Catalog catalog, Map<String, ?> properties, ParsedStatement parsed) {
        this(catalog, properties, parsed, VERSION);
    }

    public Planner(Catalog catalog, Map<String, ?> properties, ParsedStatement parsed, int version) {
        this.version = version;
        this.catalog = catalog;
        this.properties = properties;
        this.parsed = parsed;
    }

    /**
     * Plans CREATE, INSERT ... SELECT, ALTER or DROP. The ID of a new query ends with the number, which must
     * be unique.
     */
    public CatalogChange change(ClusterFacts facts, long queryNumber) {
        PlanContext context = context(facts);
        Statement statement = parsed.statement();

        if (statement instanceof CreateSource create) {
            return new SourcePlanner(context).create(create, queryNumber);
        } else if (statement instanceof AlterSource alter) {
            return new SourcePlanner(context).alter(alter);
        } else if (statement instanceof CreateAsSelect create) {
            return new PersistentQueryPlanner(context, queryNumber).create(create);
        } else if (statement instanceof InsertSelect insert) {
            return new PersistentQueryPlanner(context, queryNumber).insert(insert);
        } else if (statement instanceof DropSource drop) {
            return new DropPlanner(context).drop(drop);
        } else if (statement instanceof CreateType create) {
            return createType(create);
        } else if (statement instanceof DropType drop) {
            return dropType(drop);
        }
        throw new SqlException(parsed.position(), "Expected CREATE, INSERT ... SELECT, ALTER or DROP.");
    }

    public QueryPlan push(Query query, ClusterFacts facts) {
        SelectList select = new QueryPlanner(context(facts), query).plan(false);
        return select.plan(select.transientProjection(), null,
                query.limit() == null ? null : query.limit().count());
    }

    public PullPlan pull(Query query) {
        return RowBudget.current().row(new PullPlanner(context(null), query)::plan);
    }

    public InsertedRow insertValues() {
        return RowBudget.current()
                .row(() -> InsertValuesPlanner.plan(catalog, (InsertValues) parsed.statement()));
    }

    private PlanContext context(ClusterFacts facts) {
        return new PlanContext(catalog, properties, parsed.position(), facts, version);
    }

    private CatalogChange createType(CreateType create) {
        Name name = create.name();
        if (!catalog.types().containsKey(name.value())) {
            return CatalogChange.of(catalog.withType(name.value(), create.type()), "Type created");
        }
        if (!create.ifNotExists()) {
            throw new SqlException(name.position(),
                    "The type " + name + " already exists. Drop it, or choose another name.");
        }
        return CatalogChange.of(catalog, "The type " + name + " already exists.");
    }

    private CatalogChange dropType(DropType drop) {
        Name name = drop.name();
        if (catalog.types().containsKey(name.value())) {
            return CatalogChange.of(catalog.withoutType(name.value()), "Type dropped");
        }
        if (!drop.ifExists()) {
            throw Spelling.unknown("type", name, catalog.types().keySet(), "SHOW TYPES lists the types.");
        }
        return CatalogChange.of(catalog, "The type " + name + " does not exist.");
    }
}
