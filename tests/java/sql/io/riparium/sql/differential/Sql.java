package io.riparium.sql.differential;

import java.util.stream.Stream;

/** The same meaning in both dialects. */
record Sql(String ours, String sqlite) {
    /** Fills a template that is valid in both dialects. */
    static Sql of(String template, Sql... parts) {
        return new Sql(template, template).fill(parts);
    }

    Sql fill(Sql... parts) {
        return new Sql(ours.formatted(Stream.of(parts).map(Sql::ours).toArray()),
                sqlite.formatted(Stream.of(parts).map(Sql::sqlite).toArray()));
    }
}
