package io.riparium.sql.plan;

import io.riparium.sql.catalog.Catalog;
import io.riparium.sql.catalog.PersistentQuery;
import io.riparium.sql.catalog.Source;

/**
 * The effects of a statement. A part that does not apply is null.
 *
 * @param catalog the catalog afterwards; the same instance if the statement does nothing
 * @param created a new or changed source, whose topic must be created if it is missing
 * @param stopQueryId equals startQueryId if a query is replaced and keeps its offsets and state
 */
public record CatalogChange(Catalog catalog, String message, Source created, Source dropped,
        boolean deleteTopic,
        String stopQueryId, String startQueryId, QueryPlan query) {
    static CatalogChange of(Catalog catalog, String message) {
        return new CatalogChange(catalog, message, null, null, false, null, null, null);
    }

    static CatalogChange creating(Catalog catalog, Source source, String message) {
        return new CatalogChange(catalog.with(source), message, source, null, false, null, null, null);
    }

    CatalogChange starting(PersistentQuery entry, QueryPlan plan) {
        String replaced = catalog.queries().containsKey(entry.id()) ? entry.id() : null;
        return new CatalogChange(catalog.with(entry), message, created, null, false, replaced, entry.id(),
                plan);
    }
}
