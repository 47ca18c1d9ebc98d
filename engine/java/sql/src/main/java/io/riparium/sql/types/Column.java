package io.riparium.sql.types;

/** A column, or a field of a struct. The name is case-sensitive and has no quotes. */
public record Column(String name, SqlType type) {
    @Override
    public String toString() {
        return "`" + name.replace("`", "``") + "` " + type;
    }
}
