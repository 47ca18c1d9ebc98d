package io.riparium.sql.plan;

import io.riparium.sql.catalog.Catalog;
import io.riparium.sql.catalog.Source;
import io.riparium.sql.catalog.Topic;
import io.riparium.sql.syntax.Name;
import io.riparium.sql.syntax.SqlException;
import io.riparium.sql.syntax.Statement.SourceKind;
import java.util.Collections;
import java.util.Locale;
import java.util.Objects;

/** The rules for creating, replacing and writing a source that several statements share. */
final class SourceRules {
    private SourceRules() {}

    static void requireKind(Source source, SourceKind kind) {
        if (source.table() != kind.table()) {
            throw new SqlException(kind.position(), source.name() + " is a " + source.kind() + ".",
                    Corrections.otherKind(kind));
        }
    }

    /**
     * Answers a CREATE whose name is taken. Returns null if the statement goes on to create or replace the
     * source.
     */
    static CatalogChange ifNameTaken(Catalog catalog, Name name, boolean orReplace, boolean ifNotExists) {
        Source existing = catalog.sources().get(name.value());
        if (existing == null || (orReplace && !ifNotExists)) {
            return null;
        }

        String message = "The " + existing.kind().toLowerCase(Locale.ROOT) + " " + name + " already exists.";
        if (!ifNotExists) {
            throw new SqlException(name.position(),
                    message + " Drop it first, or use OR REPLACE or IF NOT EXISTS.",
                    Corrections.prepend(name.position(), "IF NOT EXISTS "));
        }
        return CatalogChange.of(catalog, message);
    }

    /** Checks that the records and the readers of an existing source stay valid. */
    static void requireCompatible(Source existing, Source replacement, Name name) {
        String problem = existing == null ? null : incompatibility(existing, replacement);
        if (problem != null) {
            throw cannotReplace(name, problem);
        }
    }

    static SqlException cannotReplace(Name name, String problem) {
        return new SqlException(name.position(),
                "Cannot replace " + name + ": " + problem + ". Drop it and create it again.");
    }

    /** Returns why no rows can be inserted into the source, or null. */
    static String whyReadOnly(Source source) {
        if (source.readOnly()) {
            return source.name() + " is read-only. Declare it without SOURCE to change its topic.";
        }
        if (Topic.isSystemTopic(source.topic().name())) {
            return source.name() + " is read-only, because '" + source.topic().name()
                    + "' is a system topic.";
        }
        return null;
    }

    static void requireWritable(Source source, Name name) {
        if (whyReadOnly(source) != null) {
            throw new SqlException(name.position(), whyReadOnly(source));
        }
    }

    private static String incompatibility(Source before, Source after) {
        if (before.readOnly() || after.readOnly()) {
            return "OR REPLACE does not apply to a SOURCE stream or table";
        } else if (before.table() != after.table()) {
            return "it is a " + before.kind();
        } else if (!before.topic().name().equals(after.topic().name())) {
            return "its topic would change";
        } else if (!before.encoding().equals(after.encoding())) {
            return "its formats or its window would change";
        } else if (!Objects.equals(before.timestamp(), after.timestamp())) {
            return "its TIMESTAMP column would change";
        }

        boolean extended = before.schema().key().equals(after.schema().key())
                && Collections.indexOfSubList(after.schema().value(), before.schema().value()) == 0
                && after.schema().headers().containsAll(before.schema().headers());
        return extended ? null : "columns can only be added after the present ones (" + before.schema() + ")";
    }
}
